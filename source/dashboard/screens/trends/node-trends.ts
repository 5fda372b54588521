import { memoize } from '../../../basics/memoize.ts'
import type { ClusterNode } from '../../../swarm/cluster/cluster.ts'
import { formatUsedShare, type Usage, type UsedShare } from '../../../swarm/nodes/usage.ts'
import { type Row, span } from '../../../text/row.ts'
import { DANGER, type Look, levelLook, QUIET } from '../../../text/theme/theme.ts'
import { SHARE } from '../../components/chart/value-axis.ts'
import { findNodeUsage } from '../../state/node-reports.ts'
import type { UsageSample } from '../../state/observations.ts'
import { currentView, screenOf } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { readUsed } from '../../state/usage-sample.ts'
import { drawUsedShare } from '../usage/node-usage.ts'
import { listAllNodes } from '../usage/usage-table.ts'
import {
  findUsageRange,
  formatCoverage,
  isReporting,
  isUnmeasured,
  listUsageSorts,
  USED_RESOURCES,
  type UsedResource,
} from './measured-usage.ts'
import { colourValues, type Series, type TrendList, type TrendRow } from './series.ts'
import { listNodeIncidents } from './trend-marks.ts'
import type { TimeRange } from './trend-points.ts'
import { usagePoints } from './usage-points.ts'

/** The used share of each node. */
export const NODE_TRENDS: TrendList = {
  title: 'Nodes',
  rows: state => (isUnmeasured(state) ? NO_NODES : listNodeRows(state.swarm.reading?.cluster.nodes ?? [])),
  columns: listUsageSorts((state, id, resource) => findPresentShare(state, id, resource)?.share ?? null),
  preselected: findFirstReporting,
  isUnsettled: state => findNodeUsage(state, findFirstReporting(state) ?? '') === null,
  opens: ({ id }) => screenOf({ kind: 'node', id }),
  inspects: ({ id }) => ({ kind: 'node', id }),
  empty: 'Used CPU and memory were not measured',
  findRange: findUsageRange,
  listSeries: (state, id, range) => USED_RESOURCES.map(used => createNodeSeries(state, id, range, used)),
  listIncidents: listNodeIncidents,
  listHeadings: () => USED_RESOURCES.map(({ name, heading }) => ({ name, title: heading, top: 1, topLabel: '100%' })),
  drawNote: drawTotals,
}

/** Often only the connected node can be measured. An order of the user begins with its own first row. */
function findFirstReporting(state: State): string | null {
  if (currentView(state).sorts.trends !== undefined) return null
  return listAllNodes(state).find(id => isReporting(state, id)) ?? null
}

const NO_NODES: readonly TrendRow[] = []
const listNodeRows = memoize((nodes: readonly ClusterNode[]): readonly TrendRow[] =>
  nodes.map(({ node, name }) => ({ id: node.id, name })),
)

/** The share of all measured nodes together. */
export function createTotalSeries(state: State, range: TimeRange, { resource, title, look }: UsedResource): Series {
  return {
    ...createShareSeries(state, range, look, usage => sumShares(state, usage, resource)),
    title,
    present: drawUsedShare(sumPresentShares(state, resource)),
    detail: formatCoverage(state),
  }
}

function createNodeSeries(state: State, id: string, range: TimeRange, used: UsedResource): Series {
  const { resource, title, look, formatRound } = used
  const node = state.swarm.reading?.cluster.nodeById.get(id)?.node
  const share = findPresentShare(state, id, resource)
  return {
    ...createShareSeries(state, range, look, usage => readShare(usage, id, resource)),
    title,
    present: node?.state === 'down' ? span('down', DANGER) : drawUsedShare(share),
    detail: share === null || !node?.capacity[resource] ? '' : `of ${formatRound(node.capacity[resource])}`,
  }
}

function createShareSeries(
  { swarm: { trends } }: State,
  range: TimeRange,
  look: Look,
  read: (usage: UsageSample) => UsedShare | null,
): Omit<Series, 'title' | 'present'> {
  const listPoints = (columns: number) => usagePoints(trends, range, columns, usage => read(usage)?.share ?? null)
  const hasLowerBound = (): boolean =>
    trends.some(({ at, usage }) => at >= range.from && usage !== undefined && read(usage)?.isLowerBound)
  return {
    quantity: SHARE,
    shape: 'area',
    createCurve: columns => colourValues(listPoints(columns), share => levelLook(share, look)),
    widenScale: () => ({ base: 0, top: 1 }),
    formatPeak: share => formatUsedShare({ share, isLowerBound: hasLowerBound() }),
  }
}

function readShare({ nodes, lowerBoundIds }: UsageSample, id: string, resource: keyof Usage): UsedShare | null {
  const share = readUsed(nodes, id, resource)
  return share === null ? null : { share, isLowerBound: lowerBoundIds.includes(id) }
}

function findPresentShare(state: State, id: string, resource: keyof Usage): UsedShare | null {
  const usage = state.swarm.trends.at(-1)?.usage
  return usage === undefined || !isReporting(state, id) ? null : readShare(usage, id, resource)
}

function sumPresentShares(state: State, resource: keyof Usage): UsedShare | null {
  const usage = state.swarm.trends.at(-1)?.usage
  return usage === undefined ? null : sumShares(state, usage, resource, id => isReporting(state, id))
}

/** Each node counts by its capacity. */
function sumShares(
  { swarm: { reading } }: State,
  { nodes, lowerBoundIds }: UsageSample,
  resource: keyof Usage,
  isCounted: (id: string) => boolean = () => true,
): UsedShare | null {
  let [used, total] = [0, 0]
  for (const [index, id] of nodes.ids.entries()) {
    const share = nodes[resource][index] ?? Number.NaN
    if (Number.isNaN(share) || !isCounted(id)) continue
    const capacity = reading?.cluster.nodeById.get(id)?.node.capacity[resource] ?? 0
    used += share * capacity
    total += capacity
  }
  return total === 0 ? null : { share: used / total, isLowerBound: lowerBoundIds.some(isCounted) }
}

/** `CPU 54%, memory 41% of all`. */
function drawTotals(state: State): Row {
  const usage = state.swarm.trends.at(-1)?.usage
  if (usage === undefined || state.swarm.reading?.cluster.nodes.length === 1) return []
  return [
    span('CPU ', QUIET),
    drawUsedShare(sumPresentShares(state, 'nanoCpus')),
    span(', memory ', QUIET),
    drawUsedShare(sumPresentShares(state, 'memoryBytes')),
    span(` ${formatCoverage(state) || 'of all nodes'}`, QUIET),
  ]
}
