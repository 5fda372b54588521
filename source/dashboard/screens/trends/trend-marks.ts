import { memoize } from '../../../basics/memoize.ts'
import type { Cluster, ClusterService } from '../../../swarm/cluster/cluster.ts'
import { countsAsFailure } from '../../../swarm/cluster/service-kind.ts'
import type { ObservedTask } from '../../../swarm/life/task-life.ts'
import { formatTaskName, type Task } from '../../../swarm/snapshot/task.ts'
import { joinRows, type Row, span } from '../../../text/row.ts'
import type { Glyphs } from '../../../text/theme/glyphs.ts'
import { DANGER, type Look, PLAIN, QUIET, WARNING } from '../../../text/theme/theme.ts'
import type { Mark } from '../../components/chart/marks.ts'
import { displayNow, swarmNow } from '../../state/clock.ts'
import type { JournalEntry } from '../../state/observations.ts'
import { observedTasksBySlot } from '../../state/slot-tasks.ts'
import type { State } from '../../state/state.ts'
import { findPointIndex, type TimeRange } from './trend-points.ts'

/** An event that charts mark. `name`: of the service, the task or the node. `at`: by the clock of the trends. */
export type Incident = { readonly at: number; readonly kind: keyof typeof KINDS; readonly name: string }

/** In a column with several kinds, the first keeps its place. */
const KINDS = {
  leader: { glyph: 'star', look: WARNING },
  'no leader': { glyph: 'circle', look: DANGER },
  'node down': { glyph: 'cross', look: DANGER },
  rollback: { glyph: 'descending', look: WARNING },
  update: { glyph: 'ascending', look: PLAIN },
  failure: { glyph: 'cross', look: DANGER },
} as const satisfies Record<string, { glyph: keyof Glyphs; look: Look }>

const KINDS_BY_RANK = Object.keys(KINDS) as readonly Incident['kind'][]

export const listSwarmIncidents = ({ swarm: { journal, trends } }: State): readonly Incident[] => [
  ...listChanges(journal),
  ...trends.flatMap(({ at, failures }): Incident | [] => (failures === 0 ? [] : { at, kind: 'failure', name: '' })),
]

/** Changes of the leader, the failures on this node, and the updates of the services that have tasks on it. */
export function listNodeIncidents(state: State, nodeId: string): readonly Incident[] {
  const { journal, reading, taskHistory } = state.swarm
  const node = reading?.cluster.nodeById.get(nodeId)
  if (reading === null || node === undefined) return []
  const ids = new Set([...node.tasks.map(({ serviceId }) => serviceId), ...taskHistory.services.keys()])
  const services = reading.cluster.services
    .filter(({ service }) => ids.has(service.id))
    .map(entry => ({ entry, tasks: groupByNode(observedTasksBySlot(taskHistory, entry)).get(nodeId) ?? [] }))
    .filter(({ tasks }) => tasks.length > 0)
  const names = new Set(services.map(({ entry }) => entry.service.name))
  const isRelated = (change: Incident) =>
    change.kind === 'node down' ? change.name === node.name : isOfLeader(change) || names.has(change.name)
  return [
    ...listChanges(journal).filter(isRelated),
    ...services.flatMap(({ entry, tasks }) => listFailures(state, reading.cluster, entry, tasks)),
  ]
}

/** Changes of the leader, and the updates and failures of this service, including those of its nodes. */
export function listServiceIncidents(state: State, serviceId: string): readonly Incident[] {
  const { journal, reading, taskHistory } = state.swarm
  const entry = reading?.cluster.serviceById.get(serviceId)
  if (reading === null || entry === undefined) return []
  const byNode = groupByNode(observedTasksBySlot(taskHistory, entry))
  const nodeNames = new Set(Array.from(byNode.keys(), id => reading.cluster.nodeById.get(id)?.name))
  const isRelated = (change: Incident) =>
    change.kind === 'node down' ? nodeNames.has(change.name) : isOfLeader(change) || change.name === entry.service.name
  return [
    ...listChanges(journal)
      .filter(isRelated)
      .map(change => (isUpdate(change) ? { ...change, name: '' } : change)),
    ...listFailures(state, reading.cluster, entry, [...byNode.values()].flat()),
  ]
}

const isUpdate = ({ kind }: Incident): boolean => kind === 'update' || kind === 'rollback'
const isOfLeader = ({ kind }: Incident): boolean => kind === 'leader' || kind === 'no leader'

const groupByNode = memoize(
  (bySlot: ReadonlyMap<string, readonly ObservedTask[]>): ReadonlyMap<string, readonly Task[]> => {
    const tasks = [...bySlot.values()].flat().map(({ task }) => task)
    return Map.groupBy(tasks, ({ nodeId }) => nodeId)
  },
)

/** From the tasks, because the journal has only the last time of a repeated failure. */
function listFailures(
  state: State,
  cluster: Cluster,
  { kind }: ClusterService,
  tasks: readonly Task[],
): readonly Incident[] {
  const offsetMs = displayNow(state) - swarmNow(state)
  return tasks
    .filter(task => countsAsFailure(task, kind))
    .map(task => ({ at: task.stateAt + offsetMs, kind: 'failure', name: formatTaskName(task, cluster) }))
}

const listChanges = memoize((journal: readonly JournalEntry[]): readonly Incident[] =>
  journal.flatMap((entry): Incident | [] => {
    if (entry.kind !== 'happening') return []
    const { at, happening } = entry
    if (happening.kind === 'leader-changed')
      return { at, kind: happening.to === null ? 'no leader' : 'leader', name: happening.to ?? '' }
    if (happening.kind === 'node-state-changed' && happening.to === 'down')
      return { at, kind: 'node down', name: happening.node }
    if (happening.kind !== 'update-changed') return []
    if (happening.to === 'updating') return { at, kind: 'update', name: happening.service }
    return happening.to === 'rollback_started' ? { at, kind: 'rollback', name: happening.service } : []
  }),
)

/**
 * One mark for each kind in a column. A mark whose column is taken moves aside by one, because a failure often follows
 * an update within seconds. `incidents`: not before the range.
 */
export function placeMarks(
  incidents: readonly Incident[],
  range: TimeRange,
  columns: number,
  glyphs: Glyphs,
): readonly Mark[] {
  const placed = new Map<number, Mark & { readonly at: number }>()
  for (const kind of KINDS_BY_RANK) {
    const { glyph, look } = KINDS[kind]
    const ofKind = incidents.filter(incident => incident.kind === kind)
    for (const [own, group] of Map.groupBy(ofKind, ({ at }) => findPointIndex(range, columns, at))) {
      const at = group[0]?.at ?? 0
      const side = at < (placed.get(own)?.at ?? 0) ? -1 : 1
      const column = [own, own + side, own - side].find(one => one >= 0 && one < columns && !placed.has(one))
      if (column !== undefined)
        placed.set(column, { at, column, sign: glyphs[glyph], labels: listLabels(kind, group), look })
    }
  }
  return [...placed.values()].sort((one, other) => one.column - other.column)
}

function listLabels(kind: Incident['kind'], group: readonly Incident[]): readonly string[] {
  const count = new Set(group.map(({ name }) => name)).size
  const name = group.at(-1)?.name ?? ''
  if (kind === 'node down') return count > 1 ? [`${count} nodes down`] : [`${name} down`, name]
  if (name === '') return kind === 'failure' ? [] : [kind]
  return count > 1 && kind !== 'leader' ? [`${group.length} ${kind}s`] : [name, name.replace(STACK_PREFIX, ''), kind]
}

const STACK_PREFIX = /^[^_]+_/

/** `★ leader  ↑ update`: the signs that are in use. */
export function explainMarks(incidents: readonly Incident[], glyphs: Glyphs): Row {
  const used = new Set<string>(incidents.map(({ kind }) => (kind === 'node down' ? 'failure' : kind)))
  const entries = KINDS_BY_RANK.filter(kind => used.has(kind)).map(kind => [
    span(glyphs[KINDS[kind].glyph], KINDS[kind].look),
    span(` ${kind}`, QUIET),
  ])
  return joinRows(entries, span('  '))
}
