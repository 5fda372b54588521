import { memoizeLast, memoizePair } from '../../../basics/memoize.ts'
import type { ClusterService } from '../../../swarm/cluster/cluster.ts'
import type { Usage } from '../../../swarm/nodes/usage.ts'
import { span } from '../../../text/row.ts'
import { QUIET, WARNING } from '../../../text/theme/theme.ts'
import { roundScale } from '../../components/chart/value-axis.ts'
import { MAX_READ_NODES } from '../../state/node-requests.ts'
import type { TrendSample, UsageSample, UsageTable } from '../../state/observations.ts'
import { currentView, screenOf } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { KEPT_SERVICES, readUsed } from '../../state/usage-sample.ts'
import { listAllNodes } from '../usage/usage-table.ts'
import {
  findUsageRange,
  formatCoverage,
  isUnmeasured,
  listUsageSorts,
  USED_RESOURCES,
  type UsedResource,
} from './measured-usage.ts'
import { colourValues, HEADROOM, type Series, type TrendList, type TrendRow } from './series.ts'
import { listServiceIncidents } from './trend-marks.ts'
import type { TimeRange } from './trend-points.ts'
import { usagePoints } from './usage-points.ts'

/** The use of the largest services, each summed over its measured tasks. The small graphs share their scales. */
export const SERVICE_TRENDS: TrendList = {
  title: 'Services',
  rows: listServiceRows,
  columns: listUsageSorts(findPresentUse),
  isUnsettled: state => currentView(state).focus !== 'service-trends',
  opens: ({ id }) => screenOf({ kind: 'service', id }),
  inspects: ({ id }) => ({ kind: 'service', id }),
  empty: state => (state.swarm.reading?.cluster.services.length === 0 ? 'No services yet' : 'No service is measured'),
  findRange: findUsageRange,
  listSeries: (state, id, range) => USED_RESOURCES.map(used => createServiceSeries(state, id, range, used)),
  listIncidents: listServiceIncidents,
  listHeadings: state =>
    USED_RESOURCES.map(({ name, heading, resource, quantity, formatRound }) => {
      const { top } = roundScale(quantity, { base: 0, top: HEADROOM * findHighest(findPeaks(state), resource) })
      return { name, title: heading, top, topLabel: formatRound(top) }
    }),
  drawNote: state => {
    const [count, total] = [listServiceRows(state).length, state.swarm.reading?.cluster.services.length ?? 0]
    const coverage = formatCoverage(state)
    if (count === 0) return []
    return [
      ...(count < total ? [span(`the largest of ${total} services${coverage && ' '}`, QUIET)] : []),
      ...(coverage === '' ? [] : [span(count < total ? coverage : `only tasks ${coverage}`, WARNING)]),
    ]
  },
}

function createServiceSeries(state: State, id: string, range: TimeRange, used: UsedResource): Series {
  const { resource, title, quantity, look, format } = used
  const { trends, reading } = state.swarm
  const amount = findPresentUse(state, id, resource)
  const hasNoTasks = reading?.cluster.serviceById.get(id)?.running === 0
  const read = (usage: UsageSample) => (isComparable(state, usage) ? readUsed(usage.services, id, resource) : null)
  // A service without a number had no task if all nodes were measured.
  const nodeCount = listAllNodes(state).length
  const readMeasured = (usage: UsageSample) => (usage.nodes.ids.length >= nodeCount ? 0 : read(usage))
  return {
    title,
    present: amount === null ? span(hasNoTasks ? 'no task' : '?', QUIET) : span(format(amount)),
    detail: amount !== null && resource === 'nanoCpus' ? 'cores' : '',
    quantity,
    shape: 'area',
    createCurve: columns => ({
      ...colourValues(usagePoints(trends, range, columns, read), () => look),
      measured: usagePoints(trends, range, columns, readMeasured),
    }),
    formatPeak: format,
  }
}

/** In a large swarm, the measured nodes follow the selection. Sums over other nodes would look like a rise or a fall. */
function isComparable({ swarm: { trends, reading } }: State, { nodes }: UsageSample): boolean {
  if ((reading?.cluster.nodes.length ?? 0) <= MAX_READ_NODES) return true
  return measureOverlap(trends.at(-1)?.usage?.nodes.ids ?? nodes.ids, nodes.ids) >= MIN_OVERLAP
}

const measureOverlap = memoizePair(
  (ids: readonly string[], others: readonly string[]): number =>
    ids.filter(id => others.includes(id)).length / Math.max(ids.length, others.length),
)
const MIN_OVERLAP = 0.9

function findPresentUse({ swarm: { trends } }: State, id: string, resource: keyof Usage): number | null {
  const usage = trends.at(-1)?.usage
  return usage === undefined ? null : readUsed(usage.services, id, resource)
}

function listServiceRows(state: State): readonly TrendRow[] {
  const { trends, reading } = state.swarm
  const latest = trends.findLast(({ usage }) => usage !== undefined)?.usage?.services
  if (reading === null || latest === undefined || isUnmeasured(state)) return NO_SERVICES
  const selectedId = currentView(state).selection['service-trends']
  return selectServices(reading.cluster.services, findPeaks(state), latest, selectedId)
}

const NO_SERVICES: readonly TrendRow[] = []

/** Of many services, only the largest are measured. One of these stays in the list when it loses all its tasks. */
const selectServices = memoizeLast(
  (services: readonly ClusterService[], peaks: Peaks, latest: UsageTable, selectedId: string | undefined) => {
    const isListed = ({ service: { id }, running }: ClusterService) =>
      services.length <= KEPT_SERVICES || id === selectedId || (running === 0 ? peaks.has(id) : latest.ids.includes(id))
    return services.filter(isListed).map(({ service: { id, name } }): TrendRow => ({ id, name }))
  },
)

/** By service ID. */
type Peaks = ReadonlyMap<string, Readonly<Record<keyof Usage, number>>>

const findPeaks = (state: State): Peaks =>
  collectPeaks(state.swarm.trends, findUsageRange(state)?.from ?? Number.POSITIVE_INFINITY)

const collectPeaks = memoizeLast((samples: readonly TrendSample[], from: number): Peaks => {
  const peaks = new Map<string, Record<keyof Usage, number>>()
  for (const table of new Set(samples.flatMap(({ at, usage }) => (at > from && usage?.services) || []))) {
    for (const [index, id] of table.ids.entries()) {
      const raise = (resource: keyof Usage) => Math.max(peaks.get(id)?.[resource] ?? 0, table[resource][index] || 0)
      peaks.set(id, { nanoCpus: raise('nanoCpus'), memoryBytes: raise('memoryBytes') })
    }
  }
  return peaks
})

const findHighest = (peaks: Peaks, resource: keyof Usage): number =>
  Math.max(0, ...Array.from(peaks.values(), peak => peak[resource]))
