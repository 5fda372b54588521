import type { ReactNode } from 'react'
import { formatMemory, formatPercent, sum } from '../../../basics/amounts.ts'
import type { ClusterNode } from '../../../swarm/cluster/cluster.ts'
import type { Usage } from '../../../swarm/nodes/usage.ts'
import { type Area, BORDER_COLUMNS, BORDER_ROWS } from '../../components/area.ts'
import { type LegendEntry, layOutLegend } from '../../components/chart/legend.ts'
import { BYTES, NANO_CPUS, PERCENT } from '../../components/chart/value-axis.ts'
import { useDashboardState, useTypesetter } from '../../components/contexts.ts'
import { type Row, span } from '../../components/text/row.ts'
import { DANGER, type Look, PLAIN, QUIET, SERIES, WARNING } from '../../components/theme/theme.ts'
import { findNodeProblem } from '../../state/node-reports.ts'
import type { UsageSample } from '../../state/observations.ts'
import type { State } from '../../state/state.ts'
import { readUsed } from '../../state/usage-sample.ts'
import { type ChartPlace, TrendChart } from './trend-chart.tsx'
import { describeMarks } from './trend-marks.ts'
import { usagePoints } from './usage-points.ts'

type UsageChartProps = ChartPlace & { readonly resource: keyof Usage }

const RESOURCES = {
  nanoCpus: {
    nodesTitle: 'CPU used by node',
    servicesTitle: 'CPU cores used by service',
    quantity: NANO_CPUS,
    other: 'memoryBytes',
    format: (used: number) => (used / 1e9).toFixed(2),
  },
  memoryBytes: {
    nodesTitle: 'Memory used by node',
    servicesTitle: 'Memory used by service',
    quantity: BYTES,
    other: 'nanoCpus',
    format: formatMemory,
  },
} as const

/** The share of each node that its tasks use. The busiest nodes have lines, and the legend lists as many as fit. */
export function NodesChart({ resource, ...place }: UsageChartProps): ReactNode {
  const state = useDashboardState()
  const typesetter = useTypesetter()
  const { trends, reading } = state.swarm
  const nodes = reading?.cluster.nodes ?? []
  const read = (id: string, usage: UsageSample) => readUsed(usage.nodes, id, resource)
  const { nodesTitle, other } = RESOURCES[resource]
  const findName = (id: string) => reading?.cluster.nodeById.get(id)?.name
  const ranked = rankByUse(state, 'nodes', resource, findName)
  const isShown = ({ id, used }: Ranked) => used !== null && isReporting(state, id)
  const measured = ranked.filter(isShown)
  // A node that has stopped reporting keeps its line while colours are left.
  const lines = [...measured, ...ranked.filter(one => !isShown(one))].slice(0, SERIES.length)
  const looks = chooseLooks(lines, rankByUse(state, 'nodes', other, findName), id =>
    nodes.findIndex(({ node }) => node.id === id),
  )
  const measuredIds = new Set(measured.map(({ id }) => id))
  const others = nodes.filter(({ node }) => !measuredIds.has(node.id))
  const entries = [
    ...measured.map(({ id, name, used }): LegendEntry => {
      const share = used ?? 0
      const textLook = share > 0.9 ? WARNING : PLAIN
      return { name, lineLook: looks.get(id) ?? null, share, text: formatPercent(share).padStart(4), textLook }
    }),
    ...[...others.filter(isDown), ...others.filter(entry => !isDown(entry))].map(
      (entry): LegendEntry => ({
        name: entry.name,
        lineLook: looks.get(entry.node.id) ?? null,
        share: null,
        text: isDown(entry) ? DOWN : 'unmeasured',
        textLook: isDown(entry) ? DANGER : QUIET,
      }),
    ),
  ]
  const capacityOf = ({ id }: Ranked) => reading?.cluster.nodeById.get(id)?.node.capacity[resource] ?? 0
  const total = sum(measured.map(one => (one.used ?? 0) * capacityOf(one))) / sum(measured.map(capacityOf))
  const coverage = formatCoverage(state)
  const notes = Number.isNaN(total) ? [] : [[span(formatPercent(total)), span(` ${coverage || 'of all nodes'}`, QUIET)]]
  return (
    <TrendChart
      {...place}
      title={nodesTitle}
      notes={[...notes, ...(coverage === '' ? [] : [[span(coverage, QUIET)]])]}
      quantity={PERCENT}
      findLowest={findLowestUse}
      legend={{
        ...layOutLegend(typesetter, entries, measureLegend(place), formatHiddenNodes),
        footnotes: describeMarks(state, place.range, 'leader'),
      }}
      listCurves={columns =>
        lines.map(({ id }) => ({
          values: usagePoints(trends, place.range, columns, usage => read(id, usage)).map(
            share => share && share * 100,
          ),
          look: looks.get(id) ?? PLAIN,
        }))
      }
    />
  )
}

const DOWN = 'down'
const isDown = ({ node }: ClusterNode): boolean => node.state === 'down'

/** The last measurement of a node stays in the trends for some seconds after it has failed. */
const isReporting = (state: State, nodeId: string): boolean =>
  state.swarm.reading?.cluster.nodeById.get(nodeId)?.node.state !== 'down' &&
  findNodeProblem(state, nodeId, 'usage') === null

function formatHiddenNodes(hidden: readonly LegendEntry[]): string {
  const downCount = hidden.filter(({ text }) => text === DOWN).length
  return `${hidden.length} more${downCount === 0 ? '' : `, ${downCount} down`}`
}

/** The five services that use the most, each summed over its measured tasks. The gauges compare them with the largest. */
export function ServicesChart({ resource, ...place }: UsageChartProps): ReactNode {
  const state = useDashboardState()
  const typesetter = useTypesetter()
  const { trends, reading } = state.swarm
  const services = reading?.cluster.services ?? []
  const { servicesTitle, quantity, format, other } = RESOURCES[resource]
  const findName = (id: string) => reading?.cluster.serviceById.get(id)?.service.name
  const largest = rankByUse(state, 'services', resource, findName).slice(0, LARGEST_SERVICES)
  const looks = chooseLooks(largest, rankByUse(state, 'services', other, findName), id =>
    services.findIndex(({ service }) => service.id === id),
  )
  const entries = largest.map(
    ({ id, name, used }): LegendEntry => ({
      name,
      lineLook: looks.get(id) ?? null,
      share: used && used / (largest[0]?.used ?? used),
      text: used === null ? '?' : format(used),
      textLook: used === null ? QUIET : PLAIN,
    }),
  )
  const coverage = formatCoverage(state)
  const count = largest.length < services.length ? `${largest.length} largest` : ''
  const notes: readonly Row[] =
    coverage === ''
      ? [[span(count && `${count} of ${services.length}`, QUIET)]]
      : [`${count} ${coverage}`.trim(), coverage, coverage.replace(/^on (\d+) of /, '$1/')].map(text => [
          span(text, WARNING),
        ])
  return (
    <TrendChart
      {...place}
      title={servicesTitle}
      notes={notes.filter(([first]) => first?.text !== '')}
      quantity={quantity}
      findLowest={findLowestUse}
      legend={{
        ...layOutLegend(typesetter, entries, measureLegend(place), ({ length }) => `${length} more`),
        footnotes: describeMarks(state, place.range, 'services'),
      }}
      listCurves={columns =>
        largest.map(({ id }) => ({
          values: usagePoints(trends, place.range, columns, usage => readUsed(usage.services, id, resource)),
          look: looks.get(id) ?? PLAIN,
        }))
      }
    />
  )
}

const LARGEST_SERVICES = 5

/** `used`: `null` if the latest measurement has no number. */
type Ranked = { readonly id: string; readonly name: string; readonly used: number | null }

/** The nodes or services that were measured and still exist: the largest first, then those of earlier measurements. */
function rankByUse(
  { swarm: { trends } }: State,
  table: 'nodes' | 'services',
  resource: keyof Usage,
  findName: (id: string) => string | undefined,
): readonly Ranked[] {
  const present = trends.at(-1)?.usage?.[table]
  const latest = trends.findLast(({ usage }) => usage !== undefined)?.usage?.[table]
  if (latest === undefined) return []
  const sizeOf = (id: string) => readUsed(latest, id, resource) ?? -1
  const ids = new Set(latest.ids.toSorted((one, other) => sizeOf(other) - sizeOf(one)))
  for (let index = trends.length - 1; index >= 0 && ids.size < SERIES.length; index -= 1) {
    for (const id of trends[index]?.usage?.[table].ids ?? []) ids.add(id)
  }
  return [...ids].flatMap(id => {
    const name = findName(id)
    return name === undefined ? [] : { id, name, used: present === undefined ? null : readUsed(present, id, resource) }
  })
}

/**
 * A colour follows from the place in the swarm's list, so it stays when the ranking changes. `beside`: the ranking of
 * the other chart. Lines of both charts choose first, so they get the same colour in both.
 */
function chooseLooks(
  lines: readonly Ranked[],
  beside: readonly Ranked[],
  findPlace: (id: string) => number,
): ReadonlyMap<string, Look> {
  const looks = new Map<string, Look>()
  const shared = new Set(beside.slice(0, lines.length).map(({ id }) => id))
  const places = lines
    .map(({ id }) => ({ id, place: findPlace(id) }))
    .sort((one, other) => Number(shared.has(other.id)) - Number(shared.has(one.id)) || one.place - other.place)
  for (const { id, place } of places) {
    const preferred = [...SERIES.slice(place % SERIES.length), ...SERIES]
    looks.set(id, preferred.find(look => ![...looks.values()].includes(look)) ?? PLAIN)
  }
  return looks
}

/** `on 3 of 5 nodes`, or nothing if all nodes that are up are measured. */
function formatCoverage(state: State): string {
  const { trends, reading } = state.swarm
  const measured = new Set(trends.at(-1)?.usage?.nodes.ids)
  const up = reading?.cluster.nodes.filter(entry => !isDown(entry)) ?? []
  const count = up.filter(({ node }) => measured.has(node.id) && isReporting(state, node.id)).length
  return count < up.length ? `on ${count} of ${up.length} nodes` : ''
}

/** Lines in the upper half get the whole height. The axis keeps a third of the highest value, so that noise stays small. */
const findLowestUse = (lowest: number, highest: number): number =>
  lowest > highest / 2 ? Math.min(lowest, (highest * 2) / 3) : 0

/** The most room that a legend may take. */
function measureLegend({ width, height }: Area): Area {
  const inner = width - BORDER_COLUMNS
  return {
    width: Math.max(Math.floor(inner * LEGEND_SHARE), inner - WIDE_CHART_COLUMNS),
    height: Math.max(1, height - BORDER_ROWS),
  }
}

const LEGEND_SHARE = 0.45
const WIDE_CHART_COLUMNS = 44
