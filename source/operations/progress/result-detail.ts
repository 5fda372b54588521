import { formatAlternatives, formatClause, formatList, formatNameCounts } from '../../basics/name-lists.ts'
import { formatCount } from '../../basics/text.ts'
import { formatPinnedImage } from '../../swarm/cluster/docker-format.ts'
import { formatUpdateStop } from '../../swarm/cluster/updates/update-progress.ts'
import { explainEngineProblem } from '../../swarm/connection/engine-problem.ts'
import { formatTolerance, toleranceOf } from '../consequences/tolerance.ts'
import { explainRefusal } from './explain-refusal.ts'
import type { RecordedTypes } from './recorded-fields.ts'
import type { CallRefusal, SlotState } from './recorded-values.ts'
import { formatSlotState } from './slot-state.ts'

type FieldWords = Readonly<Record<string, keyof RecordedTypes>>
type DataOf<Fields extends FieldWords> = { readonly [Name in keyof Fields]: RecordedTypes[Fields[Name]] }

/** `fields`: the recorded data. `format`: writes the sentence when it is shown. */
const detail = <const Fields extends FieldWords>(fields: Fields, format: (data: DataOf<Fields>) => string) => ({
  fields,
  format,
})

/** All kinds of results of operations. Texts contain names and errors from the cluster: untrusted. */
export const RESULT_DETAILS = {
  // Changes of successful operations
  removed: detail({ name: 'name' }, ({ name }) => `${name} is removed`),
  'gets-tasks': detail({ node: 'node' }, ({ node }) => `${node} gets new tasks`),
  'gets-no-tasks': detail({ node: 'node' }, ({ node }) => `${node} gets no new tasks`),
  /** For an operation whose name already has its value. Such an operation needs no result of its own. */
  'value-set': detail({}, () => 'done'),
  'labels-changed': detail({}, () => 'labels changed'),
  'images-deleted': detail({ images: 'count' }, ({ images }) => `${formatCount(images, 'image')} deleted`),
  'history-limit': detail({ limit: 'count' }, ({ limit }) => `${formatCount(limit, 'task')} kept per slot`),
  running: detail({ running: 'count' }, ({ running }) =>
    running === 0 ? 'no tasks left' : `${running} of ${running} running`,
  ),
  'tasks-replaced': detail({ tasks: 'count' }, ({ tasks }) => `${formatCount(tasks, 'task')} replaced`),
  'task-restarted': detail({ node: 'node' }, ({ node }) => `runs on ${node}`),
  'services-stopped': detail({ services: 'count' }, ({ services }) => `${formatCount(services, 'service')} stopped`),
  'tasks-completed': detail({ tasks: 'count' }, ({ tasks }) => `${formatCount(tasks, 'task')} completed`),
  'job-completed': detail(
    { done: 'count', desired: 'count' },
    ({ done, desired }) => `ran again: ${done} of ${desired} completed`,
  ),
  'services-run': detail({ services: 'count' }, ({ services }) =>
    services === 0 ? 'done' : `${formatCount(services, 'service')} ${services === 1 ? 'runs' : 'run'} as planned`,
  ),
  /** `completed`: the services that are not meant to keep running. `running`: the others. */
  'services-completed': detail({ running: 'count', completed: 'count' }, ({ running, completed }) =>
    running === 0
      ? `${formatCount(completed, 'service')} completed`
      : `${formatCount(running, 'service')} ${running === 1 ? 'runs' : 'run'} as planned, ${completed} completed`,
  ),
  'node-drained': detail({ moved: 'count', places: 'places', stopped: 'count', jobs: 'count' }, drained =>
    formatDrained(drained),
  ),
  /**
   * A drain is over, but services lack tasks. `down`: all of them. `short`: some of them. `stuck`: a slot whose task an
   * error holds on its new node.
   */
  'node-emptied': detail(
    { node: 'node', down: 'services', short: 'services', failing: 'services', stuck: 'slot-state?' },
    ({ node, stuck, ...services }) =>
      [`${node} is empty`, ...formatHaltedServices(services), ...(stuck ? [formatSlotState(stuck)] : [])].join('; '),
  ),
  managers: detail({ members: 'count', reachable: 'count' }, ({ members, reachable }) =>
    formatTolerance(toleranceOf(members, reachable)),
  ),
  /** The node is listed as a manager, and its engine may be in the state `error`. `waitsFor`: unreachable managers. */
  'joined-in-doubt': detail(
    { members: 'count', reachable: 'count', node: 'node', waitsFor: 'nodes' },
    ({ members, reachable, node, waitsFor }) =>
      `${formatTolerance(toleranceOf(members, reachable))}; if docker info on ${node} says Swarm: error, restart its engine when ${formatAlternatives(waitsFor)} is back or demoted`,
  ),

  // Reasons why an accepted operation has failed
  'not-shown': detail({}, () => 'accepted, but the swarm does not show it: was the swarm restored from a backup?'),
  'node-removed': detail({ node: 'node' }, ({ node }) => `${node} was removed from the swarm`),
  'service-removed': detail({ service: 'service' }, ({ service }) => `service ${service} was removed`),
  'availability-changed': detail(
    { node: 'node', availability: 'availability' },
    ({ node, availability }) => `${node} was set to ${availability} by someone else`,
  ),
  'role-changed': detail(
    { node: 'node', role: 'role' },
    ({ node, role }) => `${node} was made a ${role} by someone else`,
  ),
  'node-labels-changed': detail({ node: 'node' }, ({ node }) => `the labels of ${node} were changed by someone else`),
  'service-labels-changed': detail({}, () => 'the labels were changed by someone else'),
  'history-limit-changed': detail({ limit: 'integer' }, ({ limit }) => `set to ${limit} by someone else`),
  'replicas-changed': detail({ replicas: 'count' }, ({ replicas }) => `scaled to ${replicas} by someone else`),
  'image-changed': detail(
    { image: 'image' },
    ({ image }) => `the image was changed to ${formatPinnedImage(image)} by someone else`,
  ),
  /** The counterpart of `value-set`. */
  'value-changed': detail({}, () => 'set to another value by someone else'),
  'update-replaced': detail({}, () => 'replaced by another update'),
  'update-paused': detail(
    { stop: 'update-stop' },
    ({ stop }) => `${stop.kind === 'task' ? 'paused: ' : ''}${formatUpdateStop(stop)}`,
  ),
  'rolled-back': detail({ stop: 'update-stop' }, ({ stop }) => `rolled back: ${formatUpdateStop(stop)}`),
  'update-incomplete': detail(
    { isRollback: 'flag', slot: 'slot-state' },
    ({ isRollback, slot }) => `the ${isRollback ? 'rollback' : 'update'} is completed, but ${formatSlotState(slot)}`,
  ),
  'not-resumed': detail(
    { done: 'count', total: 'count', slot: 'slot-state?' },
    ({ slot, ...progress }) => `the swarm did not resume it (${formatReplaced(progress, slot)}): use a force update`,
  ),
  'task-failed': detail({ slot: 'slot-state' }, ({ slot }) => formatSlotState(slot)),
  'fewer-tasks': detail(
    { running: 'count', before: 'count' },
    ({ running, before }) => `its working tasks fell from ${before} to ${running}`,
  ),
  'update-stopped': detail(
    { service: 'service', stop: 'update-stop' },
    ({ service, stop }) => `Swarm stopped the update of ${service}: ${formatUpdateStop(stop)}`,
  ),
  'started-without-data': detail(
    { service: 'service', node: 'node', dataNodes: 'nodes' },
    ({ service, node, dataNodes }) => `${service} starts on ${node}, but its data is on ${formatList(dataNodes)}`,
  ),
  'tasks-lost': detail(
    { node: 'node', slot: 'slot-state' },
    ({ node, slot }) => `${node} is empty, but ${formatSlotState(slot)}`,
  ),

  // Reasons why an operation was not carried out
  'node-locked': detail({ node: 'node' }, ({ node }) => `a maintenance of ${node} has begun`),
  'service-changed': detail({}, () => 'changed by someone else since the confirmation'),
  'other-update-paused': detail(
    { stop: 'update-stop' },
    ({ stop }) => `another update is paused: ${formatUpdateStop(stop)}`,
  ),
  'other-update-fails': detail({}, () => 'its tasks fail since another update'),
  'new-deploy': detail({}, () => 'deployed since the confirmation, and another update would lose its rollback'),
  refused: detail({ text: 'engine-text' }, ({ text }) => explainRefusal(text)),
  'refused-after-demotion': detail(
    { reason: 'call-refusal', node: 'node' },
    ({ reason, node }) => `${formatCallRefusal(reason)} (but ${node} was demoted)`,
  ),
  'still-a-manager': detail(
    { node: 'node' },
    ({ node }) => `${node} is demoted, but still counts as a manager: remove it again in a moment`,
  ),
  /** In the docker CLI's words, since the engine accepts the unchanged spec. */
  'not-scalable': detail({}, () => 'scale can only be used with replicated or replicated-job mode'),
  'edit-conflict': detail({}, () => 'someone else has just changed the same setting: edit the service again'),
  'stack-not-found': detail({ stack: 'stack' }, ({ stack }) => `nothing found in stack: ${stack}`),
  'stack-in-use': detail({ removed: 'count', total: 'count', refusals: 'refusals' }, ({ removed, total, refusals }) =>
    explainRefusal(
      `${removed} of ${total} removed; ${refusals.map(({ kind, name, reason }) => `${kind} ${name}: ${formatCallRefusal(reason)}`).join('; ')}`,
    ),
  ),
  'partly-scaled': detail(
    { done: 'count', total: 'count', service: 'service', reason: 'call-refusal' },
    ({ done, total, service, reason }) =>
      `${done} of ${total} services scaled; ${service}: ${formatCallRefusal(reason)}; the same command continues`,
  ),
  'images-kept': detail(
    { deleted: 'count', total: 'count', reason: 'call-refusal' },
    ({ deleted, total, reason }) =>
      `${deleted} of ${formatCount(total, 'image')} deleted; ${formatCallRefusal(reason)}`,
  ),
  'command-failed': detail(
    { exitCode: 'count', text: 'engine-text' },
    ({ exitCode, text }) => `exit code ${exitCode}${text === '' ? '' : `: ${text}`}`,
  ),
  'not-run': detail({ text: 'engine-text' }, ({ text }) => `${text} (nothing was changed)`),
  'not-sent': detail({ problem: 'problem' }, ({ problem }) => `${explainEngineProblem(problem)} (nothing was changed)`),
  forbidden: detail({ problem: 'problem' }, ({ problem }) => explainEngineProblem(problem)),
  'no-answer': detail(
    { problem: 'problem' },
    ({ problem }) => `no answer; check whether it was done before you repeat it (${explainEngineProblem(problem)})`,
  ),
  /** From recordings of versions that stored the sentence. */
  text: detail({ text: 'engine-text' }, ({ text }) => text),
} as const

type Details = typeof RESULT_DETAILS

/** The result of an operation as data: the change, or the reason for the failure. */
export type ResultDetail = {
  [Kind in keyof Details]: { readonly kind: Kind } & DataOf<Details[Kind]['fields']>
}[keyof Details]

export function formatResultDetail(detail: ResultDetail): string {
  const { format } = RESULT_DETAILS[detail.kind] as { readonly format: (data: ResultDetail) => string }
  return format(detail)
}

/** Shorter texts for a line that lacks room, the longest first. Each leaves out whole parts. */
export function listShortResults(detail: ResultDetail): readonly string[] {
  if (detail.kind === 'managers') {
    const { reachable, members, canLose } = toleranceOf(detail.members, detail.reachable)
    return canLose < 0 ? [] : [`${reachable} of ${members} managers reachable, can lose ${canLose}`]
  }
  if (detail.kind !== 'node-drained' || detail.moved === 0) return []
  const nodes = formatCount(detail.places.length, 'node')
  return [formatDrained(detail, nodes), formatDrained({ ...detail, stopped: 0 }, nodes)]
}

/** `web: replaced by another update`. Leaves out the name if the sentence has it. */
export function formatNamedDetail(name: string | null, detail: ResultDetail): string {
  const text = formatResultDetail(detail)
  const isNamed = ('node' in detail && detail.node === name) || ('service' in detail && detail.service === name)
  return name === null || isNamed ? text : `${name}: ${text}`
}

const formatCallRefusal = (reason: CallRefusal): string =>
  reason.kind === 'refused' ? reason.text : explainEngineProblem(reason.problem)

/** `2 of 3 tasks replaced, api.2 pending 5 seconds: no suitable node`. */
export function formatReplaced(
  { done, total }: { readonly done: number; readonly total: number },
  slot: SlotState | null,
  verb: 'replaced' | 'completed' = 'replaced',
): string {
  const reason = slot === null ? '' : `, ${formatSlotState(slot)}`
  return `${done} of ${formatCount(total, 'task')} ${verb}${reason}`
}

/** The names of the services that a drain has left without their tasks. */
export type HaltedServices = Readonly<Record<'down' | 'short' | 'failing', readonly string[]>>

export const formatHaltedServices = ({ down, short, failing }: HaltedServices): readonly string[] => [
  ...formatClause(down, 'stays down', 'stay down'),
  ...formatClause(failing, 'keeps failing', 'keep failing'),
  ...formatClause(short, 'runs with fewer tasks', 'run with fewer tasks'),
]

function formatDrained(
  {
    moved,
    places,
    stopped,
    jobs,
  }: {
    readonly moved: number
    readonly places: RecordedTypes['places']
    readonly stopped: number
    readonly jobs: number
  },
  nodes: string = formatNameCounts(places),
): string {
  const nowOn = places.length > 0 ? `, now on ${nodes}` : ''
  const parts = [
    ...(moved > 0 ? [`${formatCount(moved, 'task')} moved${nowOn}`] : []),
    ...(stopped > 0 ? [`${formatCount(stopped, 'task')} stopped`] : []),
    ...(jobs > 0 ? [`${formatCount(jobs, 'task')} of jobs still there`] : []),
  ]
  return parts.length === 0 ? 'no tasks to move' : parts.join('; ')
}
