import type { ReactNode } from 'react'
import { sum } from '../../../basics/amounts.ts'
import { memoizeLast } from '../../../basics/memoize.ts'
import { compareNaturally } from '../../../basics/text.ts'
import type { Cluster, ClusterService } from '../../../swarm/cluster/cluster.ts'
import { dropStackName, servicesByStack } from '../../../swarm/cluster/stacks.ts'
import { hasUnfinishedUpdate } from '../../../swarm/cluster/updates/update-progress.ts'
import { describeUpdate } from '../../../swarm/cluster/updates/updates.ts'
import { decideActivity } from '../../../swarm/rules/task-activity.ts'
import { readNetworkList } from '../../../swarm/snapshot/network.ts'
import { isJob, readStackLabel } from '../../../swarm/snapshot/service.ts'
import { type Span, span } from '../../../text/row.ts'
import { GOOD, QUIET, WARNING } from '../../../text/theme/theme.ts'
import { useDashboardState } from '../../components/contexts.ts'
import { drawLevel } from '../../components/level.ts'
import { Panel } from '../../components/panel.tsx'
import { Table } from '../../components/table/table.tsx'
import { isStale } from '../../state/last-known.ts'
import type { Resource } from '../../state/observations.ts'
import { findResource } from '../../state/resource.ts'
import { screenOf } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import type { CellContext } from '../panels/column.ts'
import { nameColumn } from '../panels/column.ts'
import type { PanelDefinition, PaneProps } from '../panels/panel.ts'
import { useTable } from '../panels/use-list.ts'
import { formatProblem } from '../problems/explain-problem.ts'
import { findTroubleLook, formatStopped } from '../services/stack-health.ts'

/** The services with the same stack label. Swarm itself has no stacks. */
export type StackRow = {
  /** The name of the stack. `''` for the services that are in no stack. */
  readonly id: string
  readonly services: readonly ClusterService[]
  /** Without jobs, like `Cluster.running` and `.desired`. */
  readonly running: number
  readonly desired: number
  /** All tasks that Swarm lists, as in the table of tasks. `ended`: a part of them. */
  readonly tasks: number
  readonly ended: number
  readonly belowTarget: readonly ClusterService[]
  /** Services with an unfinished update or rollback. */
  readonly unfinishedUpdates: readonly ClusterService[]
  /** `null` until the networks have been read. */
  readonly networks: number | null
}

/** The stacks by name, then the services that are in no stack. */
export const STACKS: PanelDefinition<StackRow, 'stacks'> = {
  name: 'stacks',
  title: 'Stacks',
  isCounted: true,
  command: { aliases: ['stack', 'st'], argument: ['stack'], description: 'stacks, or one by name' },
  keys: ['stack'],
  needs: [{ kind: 'networks' }],
  rows: listStacks,
  idOf: ({ id }) => id,
  fieldsOf: ({ id, services }, state) => ({
    name: id,
    stack: id,
    service: services.map(({ service }) => service.name).join(' '),
    image: services.map(({ service }) => service.image).join(' '),
    problem: services
      .map(({ service }) => formatProblem(state, service.id))
      .join(' ')
      .trim(),
  }),
  columns: [
    { ...nameColumn('name', 12, ({ id }) => id), cell: ({ id }) => (id === '' ? span('(no stack)', QUIET) : span(id)) },
    {
      name: 'services',
      title: 'SERVICES',
      rank: 2,
      isRight: true,
      sortBy: ({ services }) => services.length,
      cell: ({ services }) => span(String(services.length)),
    },
    {
      name: 'running',
      title: 'RUNNING',
      rank: 1,
      isRight: true,
      sortBy: ({ running, desired }) => (desired === 0 ? 1 : running / desired),
      cell: drawRunning,
    },
    {
      name: 'tasks',
      title: 'TASKS',
      rank: 5,
      isMinor: true,
      isRight: true,
      sortBy: ({ tasks }) => tasks,
      cell: ({ tasks }) => span(String(tasks)),
    },
    {
      name: 'networks',
      title: 'NETWORKS',
      rank: 6,
      isMinor: true,
      isRight: true,
      sortBy: ({ networks }) => networks ?? -1,
      cell: ({ networks }) => (networks === null ? span('…', QUIET) : span(String(networks))),
    },
    {
      name: 'short',
      title: 'BELOW TARGET',
      rank: 3,
      minWidth: 10,
      separator: ', ',
      isOptional: true,
      sortBy: ({ belowTarget }) => belowTarget.length,
      cell: ({ id, belowTarget }) => span(belowTarget.map(entry => formatShortage(entry, id)).join(', '), WARNING),
    },
    {
      name: 'updating',
      title: 'UPDATES',
      rank: 4,
      minWidth: 10,
      separator: ', ',
      isOptional: true,
      sortBy: ({ unfinishedUpdates }) => unfinishedUpdates.length,
      cell: ({ id, unfinishedUpdates }, { state }) =>
        span(unfinishedUpdates.map(entry => formatUpdate(entry, id, state.swarm.reading?.cluster)).join(', '), WARNING),
    },
  ],
  opens: ({ id }) => screenOf({ kind: 'stack', id }),
  empty: 'No stacks yet: docker stack deploy makes one',
  Component: Stacks,
}

function Stacks(pane: PaneProps): ReactNode {
  const table = useTable(STACKS, pane)
  const count = table.rows.filter(({ belowTarget }) => belowTarget.length > 0).length
  const warning = count === 0 ? [] : [span(`▲ ${count} below target`, WARNING)]
  const note = isStale(useDashboardState()) ? [span('last known', QUIET)] : warning
  return (
    <Panel {...pane} note={note} position={table.position}>
      <Table {...table} />
    </Panel>
  )
}

/** Also finds stacks that a filter hides. */
export const findStack = (state: State, stack: string): StackRow | null =>
  allStacks(state).find(({ id }) => id === stack) ?? null

function listStacks(state: State): readonly StackRow[] {
  const rows = allStacks(state)
  return rows.length === 1 && rows[0]?.id === '' ? NONE : rows
}

const NONE: readonly StackRow[] = []

function allStacks(state: State): readonly StackRow[] {
  const cluster = state.swarm.reading?.cluster
  return cluster === undefined ? NONE : groupByStack(cluster, findResource(state, { kind: 'networks' }))
}

const groupByStack = memoizeLast((cluster: Cluster, resource: Resource | null): readonly StackRow[] => {
  const networks =
    resource === null || resource.receivedAt === null
      ? null
      : Map.groupBy(readNetworkList(resource.value), ({ labels }) => readStackLabel(labels))
  return [...servicesByStack(cluster)]
    .map(([id, services]) => createStackRow(id, services, networks === null ? null : (networks.get(id)?.length ?? 0)))
    .toSorted((one, other) => Number(one.id === '') - Number(other.id === '') || compareNaturally(one.id, other.id))
})

function createStackRow(id: string, services: readonly ClusterService[], networks: number | null): StackRow {
  const withoutJobs = services.filter(({ service }) => !isJob(service))
  const tasks = services.flatMap(({ slots }) => slots.flatMap(slot => slot.tasks))
  return {
    id,
    services,
    running: sum(withoutJobs.map(({ running }) => running)),
    desired: sum(withoutJobs.map(({ desired, idle }) => desired - idle)),
    tasks: tasks.length,
    ended: tasks.filter(task => decideActivity(task, false) === 'ended').length,
    belowTarget: services.filter(({ isBelowTarget }) => isBelowTarget),
    unfinishedUpdates: services.filter(({ service }) => hasUnfinishedUpdate(service)),
    networks,
  }
}

const formatShortage = ({ service, running, desired }: ClusterService, stack: string): string =>
  `${dropStackName(service.name, stack)} ${running}/${desired}`

const formatUpdate = (entry: ClusterService, stack: string, cluster: Cluster | undefined): string =>
  `${dropStackName(entry.service.name, stack)} ${(cluster && describeUpdate(entry, cluster)?.text) ?? ''}`

function drawRunning({ services, running, desired, belowTarget }: StackRow, { state }: CellContext): Span {
  const text = `${running}/${desired}`
  const stopped = formatStopped(services)
  if (belowTarget.length === 0) return stopped === '' ? span(text, GOOD) : span(`${stopped}  ${text}`, QUIET)
  return drawLevel(findTroubleLook(state, services) ?? WARNING, text)
}
