import { formatNames } from '../../basics/name-lists.ts'
import type { Cluster } from '../../swarm/cluster/cluster.ts'
import { formatDockerCommand, type Operation, type OperationKind } from '../operation.ts'

export type Remedy = {
  /** The name of the key binding that starts the operation or opens the view; `null` if there is no such key. */
  readonly keyAction: OperationKind | 'open' | 'why' | 'logs' | 'maintenance' | null
  /** `Activate w1`. */
  readonly instruction: string
  /** The equivalent shell command; `''` if no command does the same. */
  readonly command: string
  /** The operations of the command, in order. Empty if the command changes nothing. */
  readonly operations: readonly Operation[]
  /** The names in the instruction, and the same instruction for other names. `mergeRemedies` needs them. */
  readonly listing?: { readonly names: readonly string[]; readonly format: (names: readonly string[]) => string }
}

/** The part of a remedy that a page without keys shows. */
export type Advice = Pick<Remedy, 'instruction' | 'command'>

/** Words for the subject of a finding: its name, or `it` and `its` if several subjects share one sentence. */
export type Pronouns = { readonly it: string; readonly its: string }

/** A remedy without a key in swarmtop. */
export const manualRemedy = (instruction: string, command = ''): Remedy => ({
  keyAction: null,
  instruction,
  command,
  operations: [],
})

/** A remedy whose key opens a view. */
export const viewRemedy = (
  keyAction: 'open' | 'why' | 'logs' | 'maintenance',
  instruction: string,
  command = '',
): Remedy => ({
  keyAction,
  instruction,
  command,
  operations: [],
})

/** A remedy whose key starts an operation. */
export const operationRemedy = (instruction: string, operation: Operation, cluster: Cluster): Remedy => ({
  keyAction: operation.kind,
  instruction,
  command: formatDockerCommand(operation, cluster),
  operations: [operation],
})

/** A remedy whose instruction differs between the subjects of a finding only in these names. */
export function listingRemedy(names: readonly string[], create: (names: string, count: number) => Remedy): Remedy {
  const createFor = (listed: readonly string[]): Remedy => create(formatNames(listed), new Set(listed).size)
  return { ...createFor(names), listing: { names, format: listed => createFor(listed).instruction } }
}

/** The remedies for several subjects, with each instruction once. A merged remedy keeps the command of its first subject. */
export function mergeRemedies(remedies: readonly Remedy[]): readonly Remedy[] {
  const groups = Map.groupBy(remedies, ({ instruction, listing }) => listing?.format([]) ?? instruction)
  return [...groups.values()].flatMap(group => {
    const [first] = group
    if (first?.listing === undefined) return first ?? []
    return { ...first, instruction: first.listing.format(group.flatMap(({ listing }) => listing?.names ?? [])) }
  })
}
