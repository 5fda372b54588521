import { assertNever } from '../../../basics/assert-never.ts'
import { formatList, MAX_SHOWN_NAMES } from '../../../basics/name-lists.ts'
import { askAboutCommand } from '../../../operations/commands/ask-command.ts'
import { addInventoryProblems } from '../../../operations/commands/inventory-problems.ts'
import { toOperation } from '../../../operations/commands/user-command.ts'
import { type Consequence, compareBySeverity } from '../../../operations/consequences/consequence.ts'
import { READ_ONLY } from '../../../operations/guard-operation.ts'
import {
  isAlreadyDone,
  listTargetServices,
  type Operation,
  type OperationOf,
  targetKeyOf,
} from '../../../operations/operation.ts'
import { listOperations } from '../../../operations/plan/explain-plan.ts'
import { explainOldApiVersion } from '../../../operations/questions/api-version-consequences.ts'
import { stricterConfirmation } from '../../../operations/questions/confirmation.ts'
import { createQuestion } from '../../../operations/questions/create-question.ts'
import { gracefulDrain } from '../../../operations/questions/graceful-drain.ts'
import { askAboutImage, type ImageChange, resolveOperation } from '../../../operations/questions/image-question.ts'
import { askBeforeProbes } from '../../../operations/questions/probe-question.ts'
import type { Fault, NewCluster, Question, RequestedAction } from '../../../operations/questions/question.ts'
import { askBeforeFault, askBeforeNewCluster } from '../../../operations/questions/quorum-questions.ts'
import { type Risk, warning } from '../../../operations/risks/risk.ts'
import { createSequence, type Sequence } from '../../../operations/sequence.ts'
import { createStackStart } from '../../../operations/stacks/start-stack.ts'
import { createStackStop } from '../../../operations/stacks/stop-stack.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import { findLostAddressRisk, isPromotion } from '../../state/lost-address.ts'
import { findManagerMachines, isQuorumLost } from '../../state/lost-quorum.ts'
import type { ChangeRequest, CommandRequest, OperationsState, SpecFingerprints } from '../../state/operations.ts'
import { canChangeSwarm, explainNoChangeNow, NO_DATA_YET } from '../../state/read-only-reason.ts'
import type { State } from '../../state/state.ts'
import { SIMULATION_NOT_RESPONDING, socketFolderOf } from '../connection/simulation.ts'
import { findEditRisks } from './review-edit.ts'
import { reviewMaintenance } from './review-maintenance.ts'
import { reviewMembership } from './review-membership.ts'
import { findObstacle } from './send-operation.ts'

/** The question about a request, or why it is impossible. `no-question`: it is harmless, and runs at once. */
export type Review =
  | { readonly kind: 'question'; readonly question: Question }
  | { readonly kind: 'refused'; readonly reason: string }
  | { readonly kind: 'no-question'; readonly action: RequestedAction }

/** Reviews a request when the user makes it, after each reading, and when the user confirms. */
export function reviewRequest(state: State, request: ChangeRequest): Review {
  const review = reviewByKind(state, request)
  if (review.kind !== 'question' || state.swarm.reading === null) return review
  const { question } = review
  const { apiVersion: asked = null } = state.settings
  const engine = state.swarm.reading.cluster.snapshot.apiVersion
  const lostAddress = isPromotion(request) ? findLostAddressRisk(state) : null
  const added = [
    ...(asked === null ? [] : explainOldApiVersion(listOperations(question.action), { asked, engine })),
    ...findEditRisks(state, request),
    ...(lostAddress === null ? [] : [lostAddress]),
  ]
  return { kind: 'question', question: addRisks(question, added) }
}

export function addRisks(question: Question, added: readonly Risk[]): Question {
  if (added.length === 0) return question
  const { summary, confirmation, extraConsequences = [] } = question
  const isDangerous = added.some(({ weight }) => weight === 'danger')
  return {
    ...question,
    risks: [...added, ...question.risks],
    consequences: [...added, ...question.consequences].toSorted(compareBySeverity),
    extraConsequences: [...added, ...extraConsequences],
    ...(summary !== undefined && {
      summary: { ...summary, risks: [...summary.risks, ...added].toSorted(compareBySeverity) },
    }),
    confirmation: isDangerous ? stricterConfirmation({ kind: 'default-no' }, confirmation) : confirmation,
  }
}

function reviewByKind(state: State, request: ChangeRequest): Review {
  const refusal = explainNoChangeNow(state)
  if (refusal !== null) return refused(refusal)
  switch (request.kind) {
    case 'operations':
      return reviewOperations(state, request.operations)
    case 'sequence':
      return reviewSequence(state, request.sequence, request.extraConsequences)
    case 'graceful-drain':
      return reviewGracefulDrain(state, { kind: 'drain', nodeId: request.nodeId, name: request.name })
    case 'stacks':
      return reviewStacks(state, request)
    case 'fault':
      return reviewFault(state, request)
    case 'new-cluster':
      return reviewNewCluster(state, request)
    case 'membership':
      return askOrRefuse(reviewMembership(state, request.change))
    case 'maintenance': {
      const question = reviewMaintenance(state)
      if (question === null) return { kind: 'no-question', action: { kind: 'maintenance', action: 'start', risks: [] } }
      return askOrRefuse(question)
    }
    case 'probes':
      return reviewProbes(state, request)
    case 'image':
      return reviewImage(state, request)
    case 'command':
      return reviewCommand(state, request)
    default:
      return assertNever(request)
  }
}

function reviewOperations(state: State, operations: readonly Operation[]): Review {
  const { reading } = state.swarm
  const candidates = operations.map(operation => ({ operation, reason: findSkipReason(state, operation) }))
  const [first, ...others] = candidates.flatMap(({ operation, reason }) => (reason === null ? [operation] : []))
  const reasons = [...new Set(candidates.flatMap(({ reason }) => reason ?? []))]
  if (first === undefined || reading === null) return refused(listReasons(reasons))
  const action = others.length === 0 ? first : createSequence([first, ...others])
  const skipped = candidates.flatMap(({ operation, reason }) =>
    reason === null ? [] : { id: targetKeyOf(operation), name: operation.name },
  )
  const extraConsequences =
    skipped.length === 0 ? [] : [warning('skipped', skipped, max => `skipped: ${listReasons(reasons, max)}`)]
  return { kind: 'question', question: createQuestion(action, reading.cluster, extraConsequences) }
}

function reviewStacks(state: State, { action, stacks }: ChangeRequest & { readonly kind: 'stacks' }): Review {
  const cluster = state.swarm.reading?.cluster
  if (cluster === undefined) return refused(NO_DATA_YET)
  const create = action === 'stop' ? createStackStop : createStackStart
  return reviewOperations(
    state,
    stacks.map(stack => create(stack, cluster)),
  )
}

function reviewImage(state: State, change: ImageChange): Review {
  const reason = findObstacle(state, resolveOperation(change))
  const cluster = state.swarm.reading?.cluster
  if (reason !== null || cluster === undefined) return refused(reason ?? '')
  return { kind: 'question', question: askAboutImage(change, cluster) }
}

/** Skips steps that are already done. */
function reviewSequence(state: State, sequence: Sequence, extraConsequences: readonly Consequence[]): Review {
  const { reading } = state.swarm
  if (reading === null) return refused(findSkipReason(state, sequence.operations[0]) ?? '')
  const remaining = sequence.operations.filter(operation => !isAlreadyDone(operation, reading.cluster))
  const reason = remaining.map(operation => findSkipReason(state, operation)).find(reason => reason !== null)
  if (reason !== undefined) return refused(reason)
  return { kind: 'question', question: createQuestion(sequence, reading.cluster, extraConsequences) }
}

/** A graceful drain is impossible whenever a plain one is. */
function reviewGracefulDrain(state: State, drain: OperationOf<'drain'>): Review {
  const reason = findSkipReason(state, drain)
  const cluster = state.swarm.reading?.cluster
  const entry = cluster?.nodeById.get(drain.nodeId)
  if (reason !== null || cluster === undefined || entry === undefined) return refused(reason ?? '')
  return { kind: 'question', question: createQuestion(gracefulDrain(entry, cluster).sequence, cluster) }
}

/** A fault needs no reading, so the user can start a machine while the swarm does not respond. */
function reviewFault({ settings, swarm: { simulation, reading } }: State, fault: Fault): Review {
  if (settings.isReadOnly) return refused(READ_ONLY)
  if (simulation === null || simulation.status === null) return refused(SIMULATION_NOT_RESPONDING)
  const { machines } = simulation.status
  const directory = settings.source.kind === 'simulator' ? null : socketFolderOf(simulation)
  const question = reading === null ? null : askBeforeFault(fault, { cluster: reading.cluster, machines, directory })
  return question === null ? { kind: 'no-question', action: fault } : { kind: 'question', question }
}

/** Refuses to split a swarm that has a quorum. The machine that becomes the only manager must be up. */
function reviewNewCluster(state: State, newCluster: NewCluster): Review {
  const { settings } = state
  const { simulation, reading } = state.swarm
  if (settings.isReadOnly) return refused(READ_ONLY)
  if (simulation === null || simulation.status === null || reading === null) return refused(SIMULATION_NOT_RESPONDING)
  if (!isQuorumLost(state)) return refused('No new cluster is needed: the swarm has a quorum')
  const { present, absent } = findManagerMachines(state)
  if (!present.some(({ machine }) => machine === newCluster.machine)) {
    return refused(`${newCluster.machine} isn't up, so it can't become the only manager`)
  }
  const returning = absent.flatMap(manager => (manager.state === 'left' ? [] : manager.name))
  const startable = present.length + returning.length < reading.cluster.quorum.majority ? [] : returning
  return { kind: 'question', question: askBeforeNewCluster(newCluster, reading.cluster, startable) }
}

function reviewProbes(state: State, request: ChangeRequest & { readonly kind: 'probes' }): Review {
  const { reading } = state.swarm
  if (state.settings.isReadOnly) return refused(READ_ONLY)
  if (reading === null || !canChangeSwarm(state)) return refused("The swarm isn't responding, so no probes can start")
  return { kind: 'question', question: askBeforeProbes(request, reading.cluster) }
}

function reviewCommand(state: State, { command, result }: CommandRequest): Review {
  const reason = findObstacle(state, toOperation(command, null))
  if (reason !== null) return refused(reason)
  const { reading, inventory } = state.swarm
  const completed =
    result?.kind === 'plan' && reading !== null
      ? { ...result, plan: addInventoryProblems(result.plan, reading.cluster, inventory) }
      : result
  return { kind: 'question', question: askAboutCommand(command, completed) }
}

const refused = (reason: string): Review => ({ kind: 'refused', reason })

const askOrRefuse = (result: Question | string): Review =>
  typeof result === 'string' ? refused(result) : { kind: 'question', question: result }

/** Why an operation is left out. A renamed node is left out too, so that the question always names the right one. */
function findSkipReason(state: State, operation: Operation): string | null {
  const reason = findObstacle(state, operation)
  return reason ?? (state.swarm.reading === null ? null : explainNewName(operation, state.swarm.reading.cluster))
}

function explainNewName(operation: Operation, { nodeById }: Cluster): string | null {
  if (!('nodeId' in operation)) return null
  const name = nodeById.get(operation.nodeId)?.name ?? operation.name
  return name === operation.name ? null : `Node ${operation.name} is now called ${name}: use the new name`
}

/** The first reasons. `reasons` has no duplicates, so a reason that all operations share appears once. */
function listReasons(reasons: readonly string[], max = MAX_SHOWN_NAMES): string {
  const shown = reasons.slice(0, max)
  const more = reasons.length - shown.length
  return [...shown, ...(more === 0 ? [] : [`and ${more} more`])].join('; ')
}

/** Stores the specs of the targets as texts, to detect later whether someone else changed them. */
export function fingerprintSpecs(operations: readonly Operation[], cluster: Cluster): SpecFingerprints {
  return Object.fromEntries(operations.map(operation => [targetKeyOf(operation), fingerprintSpec(operation, cluster)]))
}

function fingerprintSpec(operation: Operation, { nodeById, serviceById }: Cluster): string {
  if ('nodeId' in operation) {
    const node = nodeById.get(operation.nodeId)?.node
    return JSON.stringify([node?.availability, node?.role, node?.labels])
  }
  return JSON.stringify(
    listTargetServices(operation).map(({ serviceId }) => serviceById.get(serviceId)?.service.specs.present),
  )
}

/**
 * The names of targets that someone else changed, as `api and db`; `''` if there are none. Changes by our own `running`
 * operations do not count.
 */
export function findOutsideChanges(
  operations: readonly Operation[],
  before: SpecFingerprints,
  now: SpecFingerprints,
  running: OperationsState['running'],
): string {
  const ours = new Set(running.map(({ operation }) => targetKeyOf(operation)))
  const changed = operations.filter(operation => {
    const target = targetKeyOf(operation)
    return !ours.has(target) && before[target] !== undefined && before[target] !== now[target]
  })
  return formatList([...new Set(changed.map(({ name }) => name))])
}
