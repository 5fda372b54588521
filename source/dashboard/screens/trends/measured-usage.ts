import { formatCores, formatMemory } from '../../../basics/amounts.ts'
import { memoizeLast } from '../../../basics/memoize.ts'
import { formatCount } from '../../../basics/text.ts'
import type { Usage } from '../../../swarm/nodes/usage.ts'
import { CPU_LOOK, type Look, MEMORY_LOOK } from '../../../text/theme/theme.ts'
import { BYTES, NANO_CPUS, type Quantity } from '../../components/chart/value-axis.ts'
import { findNodeProblem } from '../../state/node-reports.ts'
import type { TrendSample } from '../../state/observations.ts'
import type { State } from '../../state/state.ts'
import { fixedWindowMs } from '../../state/time-window.ts'
import type { Column } from '../panels/column.ts'
import { listAllNodes } from '../usage/usage-table.ts'
import type { TrendRow } from './series.ts'
import { type TimeRange, trendRange } from './trend-points.ts'

/** `name`: of its column, for `:sort`. `formatRound`: for capacities and for the ends of scales. */
export type UsedResource = {
  readonly resource: keyof Usage
  readonly name: string
  readonly title: string
  readonly heading: string
  readonly quantity: Quantity
  readonly look: Look
  readonly format: (amount: number) => string
  readonly formatRound: (amount: number) => string
}

export const USED_RESOURCES: readonly UsedResource[] = [
  {
    resource: 'nanoCpus',
    name: 'cpu',
    title: 'CPU used',
    heading: 'CPU',
    quantity: NANO_CPUS,
    look: CPU_LOOK,
    format: amount => (amount / 1e9).toFixed(2),
    formatRound: amount => `${formatCores(amount)} ${amount === 1e9 ? 'core' : 'cores'}`,
  },
  {
    resource: 'memoryBytes',
    name: 'mem',
    title: 'Memory used',
    heading: 'MEM',
    quantity: BYTES,
    look: MEMORY_LOOK,
    format: formatMemory,
    formatRound: formatMemory,
  },
]

/** The orders of a list: by name, and by each present value. */
export const listUsageSorts = (
  findPresent: (state: State, id: string, resource: keyof Usage) => number | null,
): readonly Column<TrendRow>[] => [
  { name: 'name', sortBy: ({ name }) => name },
  ...USED_RESOURCES.map(
    ({ name, resource }): Column<TrendRow> => ({
      name,
      isUsage: true,
      sortBy: ({ id }, state) => findPresent(state, id, resource) ?? -1,
    }),
  ),
]

export const findUsageRange = (state: State): TimeRange | null =>
  findMeasuredRange(state.swarm.trends, fixedWindowMs(state))

const findMeasuredRange = memoizeLast((samples: readonly TrendSample[], windowMs: number | null) =>
  trendRange(samples, windowMs, ({ usage }) => usage !== undefined),
)

/** No measurement is there to show, and none is on its way. */
export function isUnmeasured(state: State): boolean {
  const { nodeRequests, polling } = state.swarm
  if (findUsageRange(state) !== null) return false
  if (state.past !== null || polling.link.kind !== 'live') return true
  return nodeRequests.needs.usage.every(id => findNodeProblem(state, id, 'usage') !== null)
}

/** The last measurement of a node stays in the trends until the reading after its failure. */
export const isReporting = (state: State, nodeId: string): boolean =>
  state.swarm.reading?.cluster.nodeById.get(nodeId)?.node.state !== 'down' &&
  findNodeProblem(state, nodeId, 'usage') === null

/** `on 3 of 5 nodes`, or nothing if all nodes that are up are measured. */
export function formatCoverage(state: State): string {
  const measured = new Set(state.swarm.trends.at(-1)?.usage?.nodes.ids)
  const up = listAllNodes(state)
  const count = up.filter(id => measured.has(id) && isReporting(state, id)).length
  return count < up.length ? `on ${count} of ${formatCount(up.length, 'node')}` : ''
}
