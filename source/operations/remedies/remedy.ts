import { formatNames } from '../../basics/name-lists.ts'
import { isSameList } from '../../basics/objects.ts'
import type { ShellWord } from '../../basics/shell-command.ts'
import type { AdviceEffect } from '../../swarm/cluster/advice-effect.ts'
import type { Cluster, ClusterNode, NodeIdentity } from '../../swarm/cluster/cluster.ts'
import { isTiedToNode } from '../../swarm/cluster/placement/placement.ts'
import type { Subject } from '../../swarm/doctor/subject.ts'
import type { Service } from '../../swarm/snapshot/service.ts'
import { formatNodeConstraint, formatServiceCommand } from '../changes/docker-command.ts'
import type { Consequence } from '../consequences/consequence.ts'
import type { Change } from '../consequences/explain-change.ts'
import type { ServiceUpdate } from '../consequences/service-update.ts'
import { formatDockerCommand, type Operation, type OperationKind } from '../operation.ts'
import type { Risk } from '../risks/risk.ts'
import { summariseByWeight } from '../risks/summarise-risks.ts'

/** A step that helps against a problem, with the risks that `guardRemedies` has found. Screens show only these. */
export type Remedy = Proposal & { readonly risks: readonly Risk[] }

/** A remedy that has not passed `guardRemedies` yet. The functions named `…Remedy` create it. */
export type Proposal = {
  readonly effect: AdviceEffect
  /** The name of the key binding that starts the operation or opens the view; `null` if there is no such key. */
  readonly keyAction: OperationKind | ViewAction | null
  /** The sentence for the user: `Activate w1`. */
  readonly instruction: string
  /** The equivalent shell command; `''` if no command does the same. */
  readonly command: string
  /** The changes of the swarm and the restarts of engines. The guards find the risks from these. */
  readonly changes: readonly Change[]
  /** Starts when the user chooses the remedy. Defaults to the operations in `changes`: see `findRemedyAction`. */
  readonly action?: RemedyAction | undefined
  /** It improves something that works, so it is not worth a danger. */
  readonly isOptional?: true
  /** It is shown only if no other fix remains. */
  readonly isLastResort?: true
  /** The nodes of which it brings back one or all, or the node to which it limits a service. */
  readonly nodeIds?: readonly string[]
  /** The constraints that one more node meets afterwards. Other services may have them too. */
  readonly meets?: readonly string[]
  /** Afterwards, two tasks of the service may run on one node. */
  readonly joinsReplicas?: boolean
  /** It replaces a removed secret or config. The swarm refuses every other change of such a service. */
  readonly replacesReference?: true
  /** It returns to an image that has worked. */
  readonly isEarlierImage?: true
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
export const isDiagnostic = ({ keyAction }: Proposal): boolean =>
  keyAction === 'why' || keyAction === 'logs' || keyAction === 'open'

/** Words for the subject of a finding: its name, or `it` and `its` if several subjects share one sentence. */
export type Pronouns = { readonly it: string; readonly its: string }

/** A remedy without a key in swarmtop. */
export const manualRemedy = (
  effect: AdviceEffect,
  instruction: string,
  command = '',
  ...changes: readonly Change[]
): Proposal => ({ effect, keyAction: null, instruction, command, changes })

/** The next step for a failure without a fix. */
export const FIX_THE_CAUSE: Proposal = {
  ...manualRemedy('other', 'Fix the cause, then deploy again if needed'),
  isLastResort: true,
}

/** A remedy whose key opens a view. */
export const viewRemedy = (
  effect: AdviceEffect,
  keyAction: ViewAction,
  instruction: string,
  command = '',
): Proposal => ({ effect, keyAction, instruction, command, changes: [] })

/** A remedy whose key starts an operation. */
export const operationRemedy = (
  effect: AdviceEffect,
  instruction: string,
  operation: Operation,
  cluster: Cluster,
): Proposal => ({
  effect,
  keyAction: operation.kind,
  instruction,
  command: formatDockerCommand(operation, cluster),
  changes: [operation],
})

/** `applyRollbackVerdict` replaces the instruction if the rollback needs a condition. */
export const rollbackRemedy = (instruction: string, { id, name }: Service, cluster: Cluster): Proposal =>
  operationRemedy('go-back', instruction, { kind: 'roll-back', serviceId: id, name }, cluster)

export const isRollback = ({ effect }: Proposal): boolean => effect === 'go-back'

/** Advises to bring back one of these nodes by hand. That is called a *return*. */
export const returnRemedy = (instruction: string, ...nodeIds: readonly string[]): Proposal => ({
  ...manualRemedy('bring-back', instruction),
  nodeIds,
})

/** Activates a node. A manager gets a caveat, because managers are often drained on purpose. */
export function activationRemedy({ node, name }: ClusterNode, cluster: Cluster, nodeWord = name): Proposal {
  const condition = node.availability === 'drain' ? ' if its work is finished' : ''
  const caveat = node.role === 'manager' ? ', unless it should only manage the swarm' : ''
  const words = `Activate ${nodeWord}${condition}${caveat}`
  return {
    ...operationRemedy('bring-back', words, { kind: 'activate', nodeId: node.id, name }, cluster),
    nodeIds: [node.id],
  }
}

/**
 * The steps after which a node takes tasks again. `reason` is appended to the last one.
 * They have no key: a key acts on the selected row, which is a service here.
 */
export function listReturnSteps(entry: ClusterNode, cluster: Cluster, reason = ''): readonly Proposal[] {
  const { node, name } = entry
  const steps = [
    ...(node.state === 'down' ? [returnRemedy(`Start ${name}`, node.id)] : []),
    ...(node.availability === 'active' ? [] : [{ ...activationRemedy(entry, cluster), keyAction: null }]),
  ]
  return steps.map(step => (step === steps.at(-1) ? reword(step, words => `${words}${reason}`) : step))
}

/** A remedy that gives a service one more node. `meets`: the constraints that this node then meets. */
export const newNodeRemedy = (instruction: string, meets: readonly string[]): Proposal => ({
  ...manualRemedy('run-elsewhere', instruction),
  meets,
})

/** Empty if a constraint names the node of the service, because a new one could not run it. */
export const offerNewNode = (service: Service, instruction = 'Add a node'): readonly Proposal[] =>
  isTiedToNode(service) ? [] : [newNodeRemedy(instruction, service.constraints)]

/** `tasks`: the effect of the flags on the tasks of the service. */
type UpdateFlags = { readonly flags: readonly ShellWord[]; readonly tasks: ServiceUpdate['tasks'] }

/** A remedy that is a `docker service update`. It has no action if a flag has a masked value, which the user must insert. */
export const updateRemedy = (
  effect: AdviceEffect,
  instruction: string,
  service: Service,
  { flags, tasks }: UpdateFlags,
  cluster: Cluster,
): Proposal => ({
  ...manualRemedy(
    effect,
    instruction,
    formatServiceCommand(['update', ...flags], service.id, cluster),
    describeUpdateOf(service, tasks),
  ),
  ...(flags.every(isUnmasked) && { action: { kind: 'update', serviceId: service.id, flags } }),
})

const isUnmasked = (flag: ShellWord): flag is string => typeof flag === 'string'

/** Ties a service: limits it to one node by a constraint. */
export function tieRemedy(instruction: string, service: Service, { nodeId, tasks }: Tie, cluster: Cluster): Proposal {
  const flags = ['--constraint-add', formatNodeConstraint(nodeId, cluster)]
  return { ...updateRemedy('tie', instruction, service, { flags, tasks }, cluster), nodeIds: [nodeId] }
}

type Tie = Pick<UpdateFlags, 'tasks'> & { readonly nodeId: string }

export const pruneRemedy = (instruction: string, nodeId: string): Proposal => ({
  ...manualRemedy('other', instruction),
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
 * `nodeWord`: the argument of `:maintenance`, which is a placeholder if several nodes share the instruction.
 */
export function restartRemedy(
  instruction: string,
  node: NodeIdentity,
  cluster: Cluster,
  nodeWord = node.name,
): Proposal {
  const restart = manualRemedy('other', instruction, '', { kind: 'restart-engine', ...node })
  const { nodeId } = node
  if (cluster.nodeById.get(nodeId)?.node.state !== 'ready') return restart
  return {
    ...restart,
    instruction: `${instruction} (use :maintenance ${nodeWord})`,
    action: { kind: 'maintenance', nodeId },
  }
}

export const optional = (proposal: Proposal): Proposal => ({ ...proposal, isOptional: true })

/** Begins the instruction with `Or`. `status` prints all instructions as one paragraph, where they would read as steps. */
export const asAlternative = <R extends Proposal>(remedy: R): R =>
  reword(remedy, words => (words.startsWith('Or ') ? words : `Or ${lowerFirstLetter(words)}`))

export const asFirstChoice = (remedy: Remedy): Remedy =>
  reword(remedy, words => words.replace(/^Or (.)/, (_, letter: string) => letter.toUpperCase()))

function reword<R extends Proposal>(remedy: R, change: (instruction: string) => string): R {
  const { instruction, listing } = remedy
  return {
    ...remedy,
    instruction: change(instruction),
    ...(listing && { listing: { ...listing, format: names => change(listing.format(names)) } }),
  }
}

const lowerFirstLetter = (text: string): string => `${text.slice(0, 1).toLowerCase()}${text.slice(1)}`

/** A remedy whose instruction differs between the subjects of a finding only in these names. */
export function listingRemedy(names: readonly string[], create: (names: string, count: number) => Proposal): Proposal {
  const createFor = (listed: readonly string[]): Proposal => create(formatNames(listed), new Set(listed).size)
  return { ...createFor(names), listing: { names, format: listed => createFor(listed).instruction } }
}

/**
 * The remedies for several subjects, with each instruction once. A merged remedy has the risks and the commands of all, and is
 * only for display: its changes and action are those of the first. If it is for only some of the services, it names them.
 */
export function mergeRemedies(
  subjects: readonly Subject[],
  findRemedies: (subject: Subject) => readonly Remedy[],
): readonly (Remedy & { readonly commands: readonly string[] })[] {
  const remedies = subjects.flatMap(subject => findRemedies(subject).map(remedy => ({ ...remedy, subject })))
  return [...Map.groupBy(remedies, formatWithoutNames).values()].flatMap(group => {
    const [first] = group
    if (first === undefined) return []
    const listedNames = group.flatMap(({ listing }) => listing?.names ?? [])
    const hasNothingToMerge = subjects.length === 1 && group.length === 1
    const words =
      first.listing === undefined || hasNothingToMerge ? first.instruction : first.listing.format(listedNames)
    const subjectNames = group.map(({ subject }) => subject.name)
    const isForSomeServices = first.subject.kind === 'service' && subjectNames.length < subjects.length
    const namesItsSubjects = isSameList(listedNames, subjectNames)
    return {
      ...first,
      instruction: isForSomeServices && !namesItsSubjects ? addSubjects(words, formatNames(subjectNames)) : words,
      risks: [...new Set(group.flatMap(({ risks }) => risks))],
      commands: [...new Set(group.map(({ command }) => command))].filter(Boolean),
    }
  })
}

const formatWithoutNames = ({ instruction, listing }: Proposal): string => listing?.format([]) ?? instruction

const addSubjects = (words: string, names: string): string =>
  words.startsWith('Or ')
    ? `Or, for ${names}, ${words.slice('Or '.length)}`
    : `For ${names}, ${lowerFirstLetter(words)}`

/** The risks of a remedy as sentences without a full stop, the worst first. They contain untrusted text from the swarm. */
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
