import { formatNames } from '../../basics/name-lists.ts'
import type { ShellWord } from '../../basics/shell-command.ts'
import type { Cluster, NodeIdentity } from '../../swarm/cluster/cluster.ts'
import type { Service } from '../../swarm/snapshot/service.ts'
import { formatServiceCommand } from '../changes/docker-command.ts'
import type { Consequence } from '../consequences/consequence.ts'
import type { Change } from '../consequences/explain-change.ts'
import type { ServiceUpdate } from '../consequences/service-update.ts'
import { formatDockerCommand, type Operation, type OperationKind } from '../operation.ts'
import type { Risk } from '../risks/risk.ts'
import { summariseByWeight } from '../risks/summarise-risks.ts'

/** A remedy that has not passed `guardRemedies` yet. It must not be shown. */
export type Proposal = {
  /** The name of the key binding that starts the operation or opens the view; `null` if there is no such key. */
  readonly keyAction: OperationKind | ViewAction | null
  /** `Activate w1`. */
  readonly instruction: string
  /** The equivalent shell command; `''` if no command does the same. */
  readonly command: string
  /** Empty if the remedy neither changes the swarm nor restarts an engine. */
  readonly changes: readonly Change[]
  /** Omitted if `changes` says it, or if swarmtop can't do it. */
  readonly action?: RemedyAction | undefined
  /** It improves something that works, so it is not worth a danger. */
  readonly isOptional?: true
  /** Its finding is a tip, so it must leave no running service down. */
  readonly isTip?: true
  /** It replaces a removed secret or config. The swarm refuses every other change of such a service. */
  readonly replacesReference?: true
  /** The names in the instruction, and the same instruction for other names. `mergeRemedies` needs them. */
  readonly listing?: { readonly names: readonly string[]; readonly format: (names: readonly string[]) => string }
}

type ViewAction = 'open' | 'why' | 'logs' | 'maintenance' | 'rebalance' | 'join'

/** The step that swarmtop takes when the user chooses a remedy. It always asks before a change. */
export type RemedyAction =
  | { readonly kind: 'operations'; readonly operations: readonly Operation[] }
  | { readonly kind: 'update'; readonly serviceId: string; readonly flags: readonly string[] }
  | { readonly kind: 'prune' | 'maintenance'; readonly nodeId: string }
  | { readonly kind: 'rebalance' }

export function findRemedyAction({ action, changes }: Remedy): RemedyAction | undefined {
  const operations = listChangeOperations(changes)
  return action ?? (operations.length === 0 ? undefined : { kind: 'operations', operations })
}

export const listChangeOperations = (changes: readonly Change[]): readonly Operation[] =>
  changes.flatMap(change => {
    if (change.kind === 'sequence') return change.operations
    return change.kind === 'update-service' || change.kind === 'restart-engine' ? [] : change
  })

/** Whether the remedy only shows more about the problem. */
export const isDiagnostic = ({ keyAction }: Remedy): boolean =>
  keyAction === 'why' || keyAction === 'logs' || keyAction === 'open'

/** `risks`: shown between the instruction and the command. */
export type Remedy = Proposal & { readonly risks: readonly Risk[] }

/** Words for the subject of a finding: its name, or `it` and `its` if several subjects share one sentence. */
export type Pronouns = { readonly it: string; readonly its: string }

/** A remedy without a key in swarmtop. */
export const manualRemedy = (instruction: string, command = '', ...changes: readonly Change[]): Proposal => ({
  keyAction: null,
  instruction,
  command,
  changes,
})

/** A remedy whose key opens a view. */
export const viewRemedy = (keyAction: ViewAction, instruction: string, command = ''): Proposal => ({
  keyAction,
  instruction,
  command,
  changes: [],
})

/** A remedy whose key starts an operation. */
export const operationRemedy = (instruction: string, operation: Operation, cluster: Cluster): Proposal => ({
  keyAction: operation.kind,
  instruction,
  command: formatDockerCommand(operation, cluster),
  changes: [operation],
})

/** `tasks`: the effect of the flags on the tasks of the service. */
type UpdateFlags = { readonly flags: readonly ShellWord[]; readonly tasks: ServiceUpdate['tasks'] }

/** A remedy that is a `docker service update`. The user has to insert a masked value, so it leaves no action. */
export const updateRemedy = (
  instruction: string,
  service: Service,
  { flags, tasks }: UpdateFlags,
  cluster: Cluster,
): Proposal => ({
  ...manualRemedy(
    instruction,
    formatServiceCommand(['update', ...flags], service.id, cluster),
    describeUpdateOf(service, tasks),
  ),
  ...(flags.every(flag => typeof flag === 'string') && { action: { kind: 'update', serviceId: service.id, flags } }),
})

export const pruneRemedy = (instruction: string, nodeId: string): Proposal => ({
  ...manualRemedy(instruction),
  action: { kind: 'prune', nodeId },
})

export const describeUpdateOf = ({ id, name }: Service, tasks: ServiceUpdate['tasks']): ServiceUpdate => ({
  kind: 'update-service',
  serviceId: id,
  name,
  tasks,
})

/**
 * A remedy that restarts an engine or a machine. It points to the maintenance of the node, unless the node is not ready.
 * `word`: for the node in that command, if several nodes share the instruction.
 */
export function restartRemedy(instruction: string, node: NodeIdentity, cluster: Cluster, word = node.name): Proposal {
  const restart = manualRemedy(instruction, '', { kind: 'restart-engine', ...node })
  const { nodeId } = node
  if (cluster.nodeById.get(nodeId)?.node.state !== 'ready') return restart
  return {
    ...restart,
    instruction: `${instruction} (use :maintenance ${word})`,
    action: { kind: 'maintenance', nodeId },
  }
}

export const optional = (proposal: Proposal): Proposal => ({ ...proposal, isOptional: true })

export const asTip = (proposal: Proposal): Proposal => ({ ...proposal, isTip: true })

/** `status` prints all instructions as one paragraph, where they would read as steps. */
export function asAlternative(remedy: Proposal): Proposal {
  const { instruction } = remedy
  if (instruction.startsWith('Or ')) return remedy
  return { ...remedy, instruction: `Or ${instruction.slice(0, 1).toLowerCase()}${instruction.slice(1)}` }
}

/** A remedy whose instruction differs between the subjects of a finding only in these names. */
export function listingRemedy(names: readonly string[], create: (names: string, count: number) => Proposal): Proposal {
  const createFor = (listed: readonly string[]): Proposal => create(formatNames(listed), new Set(listed).size)
  return { ...createFor(names), listing: { names, format: listed => createFor(listed).instruction } }
}

/** The remedies for several subjects, with each instruction once. A merged remedy has the risks and the commands of all. */
export function mergeRemedies(
  remedies: readonly Remedy[],
): readonly (Remedy & { readonly commands: readonly string[] })[] {
  const groups = Map.groupBy(remedies, ({ instruction, listing }) => listing?.format([]) ?? instruction)
  return [...groups.values()].flatMap(group =>
    group.slice(0, 1).map(first => ({
      ...first,
      instruction: first.listing?.format(group.flatMap(({ listing }) => listing?.names ?? [])) ?? first.instruction,
      risks: [...new Set(group.flatMap(({ risks }) => risks))],
      commands: [...new Set(group.map(({ command }) => command))].filter(Boolean),
    })),
  )
}

/** The risks of a remedy as sentences without a full stop, the worst first. Untrusted text. */
export function listWarnings({ risks }: Pick<Remedy, 'risks'>): readonly Consequence[] {
  const all = summariseByWeight(risks).map(line => ({ ...line, text: line.text.replace(/\.$/, '') }))
  const hidden = all.length - MAX_WARNINGS
  return hidden > 1 ? [...all.slice(0, MAX_WARNINGS), { text: `${hidden} more warnings`, weight: 'warning' }] : all
}

const MAX_WARNINGS = 4

/** The instruction with its warnings, for a place that has one line or paragraph. */
export function formatRemedy(remedy: Remedy): string {
  const warnings = listWarnings(remedy).map(({ text }) => text)
  return warnings.length === 0 ? remedy.instruction : `${remedy.instruction}. Warning: ${warnings.join('. ')}`
}
