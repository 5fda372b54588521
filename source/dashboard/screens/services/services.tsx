import type { ReactNode } from 'react'
import { formatCount } from '../../../basics/text.ts'
import { MINUTE_MS } from '../../../basics/time-units.ts'
import type { ClusterService } from '../../../swarm/cluster/cluster.ts'
import {
  findServiceIdleReason,
  formatCompletions,
  formatEachPort,
  formatIdleReason,
  formatImage,
  formatPorts,
  formatPublishedPorts,
  formatRatio,
  formatServiceMode,
} from '../../../swarm/cluster/docker-format.ts'
import { endsByItself } from '../../../swarm/cluster/service-kind.ts'
import { servicesByStack } from '../../../swarm/cluster/stacks.ts'
import { hasUnfinishedUpdate } from '../../../swarm/cluster/updates/update-progress.ts'
import { describeUpdate } from '../../../swarm/cluster/updates/updates.ts'
import { stackOf } from '../../../swarm/snapshot/service.ts'
import { type Row, type Span, span } from '../../../text/row.ts'
import { GOOD, type Look, PLAIN, QUIET, updateLook, WARNING } from '../../../text/theme/theme.ts'
import { useDashboardState } from '../../components/contexts.ts'
import { levelSign } from '../../components/level.ts'
import { Panel } from '../../components/panel.tsx'
import { Table } from '../../components/table/table.tsx'
import { swarmNow } from '../../state/clock.ts'
import { keyHint } from '../../state/key-hints.ts'
import { isStale } from '../../state/last-known.ts'
import { lacksTasks } from '../../state/live-state.ts'
import { canChangeSwarm } from '../../state/read-only-reason.ts'
import { currentView, screenOf } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { type CellContext, MIN_WIDTH_FOR_DOCKER_TITLES, nameColumn } from '../panels/column.ts'
import { createLabelsColumn, labelField } from '../panels/labels.ts'
import type { PanelDefinition, PaneProps } from '../panels/panel.ts'
import { useTable } from '../panels/use-list.ts'
import { formatProblem } from '../problems/explain-problem.ts'
import { MAX_FIXED_ROWS, problemLook, problemsOf, putProblemsFirst } from '../problems/problems.ts'
import { drawServiceSigns } from './service-signs.ts'
import { isGroupedByStack, listGroupedServices, listStackGroups } from './stack-groups.ts'

/** The services as `docker service ls` lists them. On the screen of a stack, only those of the stack. */
export const SERVICES: PanelDefinition<ClusterService, 'services'> = {
  name: 'services',
  worksWithoutTasks: true,
  title: 'Services',
  isCounted: true,
  command: { aliases: ['service', 'svc'], argument: ['service'], description: 'services, or one by name' },
  keys: ['service'],
  rows: listServices,
  idOf: idOfService,
  fieldsOf: ({ service }, state) => ({
    name: service.name,
    service: service.name,
    stack: stackOf(service),
    mode: service.mode.kind,
    image: service.image,
    state: service.update?.state ?? '',
    port: formatEachPort(service),
    label: labelField(service.labels),
    problem: formatProblem(state, service.id),
  }),
  columns: [
    {
      ...nameColumn('name', 12, ({ service }) => service.name),
      cell: ({ service }, { state }) => span(service.name, lookOfService(state, service.id)),
    },
    {
      name: 'mode',
      title: 'MODE',
      rank: 4,
      minWidth: 10,
      isMinor: true,
      isShown: hasModeColumn,
      sortBy: ({ service }) => service.mode.kind,
      cell: ({ service }) => span(formatServiceMode(service)),
    },
    {
      name: 'replicas',
      title: '  REPLICAS',
      rank: 1,
      sortBy: ({ running, desired, idle }) => (desired <= idle ? 1 : running / (desired - idle)),
      cell: drawReplicas,
    },
    {
      name: 'signs',
      rank: 5,
      isMinor: true,
      isOptional: true,
      cell: (entry, { state }) => drawServiceSigns(state, entry, MAX_SIGNS),
    },
    {
      name: 'image',
      title: 'IMAGE',
      rank: 3,
      minWidth: 10,
      isImage: true,
      yieldsToNames: true,
      sortBy: ({ service }) => service.image,
      cell: ({ service }) => span(formatImage(service.image)),
    },
    {
      name: 'ports',
      title: 'PORTS',
      rank: 5,
      minWidth: state => (isOwnScreen(state) ? '*:15672->15672/tcp'.length : 14),
      separator: ', ',
      isOptional: true,
      isMinor: state => !isOwnScreen(state) || state.ui.size.columns < MIN_WIDTH_FOR_DOCKER_TITLES,
      yieldsToNames: true,
      sortBy: ({ service }) => service.ports[0]?.published ?? 0,
      cell: ({ service }, { state }) => span(isOwnScreen(state) ? formatPorts(service) : formatPublishedPorts(service)),
    },
    {
      name: 'update',
      title: 'UPDATE',
      rank: 2,
      isOptional: true,
      isMinor: state =>
        isOwnScreen(state) &&
        listServices(state).every(({ service }) => (service.update?.state ?? 'completed') === 'completed'),
      sortBy: ({ service }) => service.update?.state ?? '~',
      cell: drawUpdate,
    },
    {
      name: 'changing',
      title: 'CHANGING',
      rank: 4,
      isOptional: true,
      isMinor: true,
      sortBy: (entry, state) => formatChangingTasks(entry, state) || '~',
      cell: (entry, { state }) => span(formatChangingTasks(entry, state), GOOD),
    },
    {
      name: 'run',
      title: 'RUN',
      rank: 4,
      isOptional: true,
      yieldsToNames: true,
      sortBy: entry => findServiceIdleReason(entry)?.at ?? 0,
      cell: (entry, { state }) => span(formatIdleState(entry, state), QUIET),
    },
    {
      name: 'limit',
      title: 'PER NODE',
      rank: 6,
      isOptional: true,
      isMinor: true,
      cell: ({ service: { maxReplicasPerNode } }) => span(maxReplicasPerNode === 0 ? '' : `max ${maxReplicasPerNode}`),
    },
    { ...createLabelsColumn<ClusterService>(6, ({ service }) => service.labels), isShown: isOwnScreen },
  ],
  preselected: state => (isOverview(state) ? findWorstServiceId(state) : null),
  opens: ({ service }) => screenOf({ kind: 'service', id: service.id }),
  inspects: ({ service }) => ({ kind: 'service', id: service.id }),
  empty: state =>
    `No services yet${canChangeSwarm(state) ? keyHint(state, 'create-service', key => `: ${key} creates one`) : ''}`,
  Component: Services,
}

const MAX_SIGNS = 10

function Services(pane: PaneProps): ReactNode {
  const note = noteProblems(useDashboardState())
  const table = useTable(SERVICES, pane)
  return (
    <Panel {...pane} note={note} position={table.position}>
      <Table {...table} />
    </Panel>
  )
}

function listServices(state: State): readonly ClusterService[] {
  const cluster = state.swarm.reading?.cluster
  if (cluster === undefined) return NONE
  const { screen } = currentView(state)
  if (screen.ref?.kind === 'stack') return servicesByStack(cluster).get(screen.ref.id) ?? NONE
  const { services } = cluster
  if (isGroupedByStack(state)) return listGroupedServices(listStackGroups(services, problemsOf(state)))
  return isOverview(state) && services.length > MAX_FIXED_ROWS
    ? putProblemsFirst(services, idOfService, state)
    : services
}

const isOverview = (state: State): boolean => currentView(state).screen.kind === 'overview'

const findWorstServiceId = (state: State): string | null =>
  [...problemsOf(state).values()].find(({ kind }) => kind === 'service')?.id ?? null

export function idOfService({ service }: ClusterService): string {
  return service.id
}

const NONE: readonly ClusterService[] = []

function isOwnScreen(state: State): boolean {
  return currentView(state).screen.kind === 'services'
}

/** Almost all services are replicated. Without the column, the others have their mode beside their replicas. */
function hasModeColumn(state: State): boolean {
  const isSortedByMode = currentView(state).sorts.services?.column === 'mode'
  return isSortedByMode || (state.ui.preferences.columns.services?.includes('mode') ?? false)
}

function noteProblems(state: State): Row {
  if (isStale(state)) return [span('last known', QUIET)]
  const problems = problemsOf(state)
  if (problems.size === 0) return []
  const count = SERVICES.rows(state).filter(({ service }) => problems.has(service.id)).length
  const hint = keyHint(state, 'filter', key => `  ${key}problem`)
  return count === 0 ? [] : [span(`▲ ${formatCount(count, 'problem')}`, WARNING), span(hint, QUIET)]
}

export function lookOfService(state: State, id: string): Look {
  const problem = problemsOf(state).get(id)
  return problem === undefined ? PLAIN : problemLook(problem)
}

/** A job has its completions. A service whose tasks are only starting gets no warning. */
function drawReplicas(entry: ClusterService, { state }: CellContext): Row {
  const { service } = entry
  const mode = formatKind(entry, hasModeColumn(state))
  const isGood = entry.desired > 0 && !entry.isBelowTarget && !problemsOf(state).has(service.id)
  const mark = problemsOf(state).has(service.id) ? levelSign(lookOfService(state, service.id)) : ' '
  const counts = formatCompletions(entry) ?? formatRatio(entry)
  return [span(`${mark} ${counts}`, isGood ? GOOD : lookOfService(state, service.id)), span(mode, QUIET)]
}

/** Most services are replicated servers, which need no word. */
function formatKind(entry: ClusterService, hasMode: boolean): string {
  const { service, kind } = entry
  if (endsByItself(kind)) return ` ${kind}`
  if (hasMode || service.mode.kind === 'replicated') return ''
  if (kind !== 'job') return ' global'
  return isJobDone(entry) ? ' job done' : ' job'
}

export function isJobDone({ service, dockerCounts: { completed, desired } }: ClusterService): boolean {
  const isDone = service.mode.kind === 'replicated-job' ? completed >= service.mode.totalCompletions : desired === 0
  return isDone && completed > 0
}

/** `completed 2 h ago` or `next run in 40 min`; `''` for a service that runs or should run. */
export function formatIdleState(entry: ClusterService, state: State, width?: number): string {
  const reason = findServiceIdleReason(entry)
  return reason === null || problemsOf(state).has(entry.service.id)
    ? ''
    : formatIdleReason(reason, swarmNow(state), width)
}

/** The overview shows a completed update only for some minutes. */
export function drawUpdate(entry: ClusterService, { state }: CellContext): Span {
  const { update } = entry.service
  const cluster = state.swarm.reading?.cluster
  const described = cluster === undefined || lacksTasks(state) ? null : describeUpdate(entry, cluster)
  if (cluster === undefined || update === null || described === null) return span('')
  const look = updateLook(update.state, described.problem)
  if (described.problem === 'failing') return span(update.state === 'completed' ? 'tasks fail' : described.text, look)
  const isOld =
    !hasUnfinishedUpdate(entry.service) &&
    described.problem === null &&
    cluster.snapshot.takenAt - (update.completedAt ?? 0) > RECENT_UPDATE_MS
  if (isOld) return span(update.state === 'completed' && !isOwnScreen(state) ? '' : described.text, QUIET)
  return span(`${described.text}${described.counts}`, look)
}

const RECENT_UPDATE_MS = 15 * MINUTE_MS

/** `1 starting`, `96 stopping`: the tasks that REPLICAS does not count. Updates and problems have their own words. */
export function formatChangingTasks(entry: ClusterService, state: State): string {
  const { service, kind, running, stopping, desired, isBelowTarget } = entry
  if (kind !== 'server' || hasUnfinishedUpdate(service) || problemsOf(state).has(service.id)) return ''
  if (stopping > 0) return `${stopping} stopping`
  return isBelowTarget ? `${desired - running} starting` : ''
}
