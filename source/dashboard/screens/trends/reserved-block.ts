import { formatCores } from '../../../basics/amounts.ts'
import { memoize } from '../../../basics/memoize.ts'
import type { Cluster, ClusterNode } from '../../../swarm/cluster/cluster.ts'
import type { Resources } from '../../../swarm/snapshot/node.ts'
import type { Area } from '../../components/area.ts'
import { drawingRows } from '../../components/chart/drawing-rows.ts'
import type { Charts } from '../../components/chart/load-charts.ts'
import { fitRow, type Row, rowWidth, span } from '../../components/text/row.ts'
import { shortenNames } from '../../components/text/short-names.ts'
import {
  DANGER,
  glyphsOf,
  type Look,
  type Looks,
  nodeStateLook,
  PLAIN,
  QUIET,
  SERIES,
  STRONG,
  WARNING,
} from '../../components/theme/theme.ts'

const [CPU_LOOK, MEMORY_LOOK = PLAIN] = SERIES

/** The reserved resources and the capacity of all nodes that are up. */
export type ReservedResources = { readonly reserved: Resources; readonly capacity: Resources; readonly nodes: number }

const reservedOf = memoize((cluster: Cluster): ReservedResources => {
  const readyNodes = cluster.nodes.filter(hasCapacity)
  const sum = (of: (node: ClusterNode) => number) => readyNodes.reduce((total, node) => total + of(node), 0)
  return {
    reserved: {
      nanoCpus: sum(({ reserved }) => reserved.nanoCpus),
      memoryBytes: sum(({ reserved }) => reserved.memoryBytes),
    },
    capacity: {
      nanoCpus: sum(({ node }) => node.capacity.nanoCpus),
      memoryBytes: sum(({ node }) => node.capacity.memoryBytes),
    },
    nodes: readyNodes.length,
  }
})

export function hasReservations(cluster: Cluster): boolean {
  const { nanoCpus, memoryBytes } = reservedOf(cluster).reserved
  return nanoCpus + memoryBytes > 0
}

export function reservedTitle(cluster: Cluster): Row {
  const { reserved, capacity, nodes } = reservedOf(cluster)
  return [
    span('Reserved  ', STRONG),
    span(`CPU ${formatCores(reserved.nanoCpus)} of ${formatCores(capacity.nanoCpus)} cores`),
    span(`   memory ${formatGibibytes(reserved.memoryBytes)} of ${formatGibibytes(capacity.memoryBytes)} GiB`),
    span(`   ${nodes} ${nodes === 1 ? 'node' : 'nodes'} up`, QUIET),
  ]
}

/** Two rings for the whole swarm: CPU and memory. */
export function ringRows(charts: Charts, [cpu, memory]: Percents, rows: number, looks: Looks): readonly Row[] {
  const drawing = charts.drawDonuts(
    [
      { label: 'CPU', share: cpu / 100 },
      { label: 'memory', share: memory / 100 },
    ],
    { width: charts.donutsWidth(2, rows), height: rows },
  )
  return drawingRows(
    drawing,
    ink => {
      if (ink === 'axis') return { look: QUIET, sign: glyphsOf(looks).dotted }
      if (ink === 'first') return { look: CPU_LOOK }
      return { look: ink === 'second' ? MEMORY_LOOK : STRONG }
    },
    looks,
  )
}

export type Percents = readonly [cpu: number, memory: number]

/** For the whole swarm, rounded. */
export function sharePercents(cluster: Cluster): Percents {
  const { reserved, capacity } = reservedOf(cluster)
  return [
    percentOf(reserved.nanoCpus, capacity.nanoCpus) ?? 0,
    percentOf(reserved.memoryBytes, capacity.memoryBytes) ?? 0,
  ]
}

/** A row for each node, in several columns if there are more nodes than rows. Counts the nodes that do not fit. */
export function nodeGauges(charts: Charts, nodes: readonly ClusterNode[], area: Area, looks: Looks): readonly Row[] {
  const columns = Math.max(
    1,
    Math.min(Math.floor(area.width / MIN_GAUGE_COLUMNS), Math.ceil(nodes.length / area.height)),
  )
  const width = Math.min(MAX_GAUGE_COLUMNS, Math.floor(area.width / columns))
  const cellCount = columns * area.height
  const shown = nodes.slice(0, nodes.length > cellCount ? cellCount - 1 : cellCount)
  const cells = [
    ...gaugeRows(charts, shown, width - COLUMN_GAP, looks),
    ...(shown.length < nodes.length ? [[span(`and ${nodes.length - shown.length} more`, QUIET)]] : []),
  ]
  return Array.from({ length: area.height }, (_, index) =>
    Array.from({ length: columns }, (__, column) =>
      fitRow(cells[column * area.height + index] ?? [], width, looks),
    ).flat(),
  )
}

const COLUMN_GAP = 2
const MIN_GAUGE_COLUMNS = 52
const MAX_GAUGE_COLUMNS = 84

function gaugeRows(charts: Charts, nodes: readonly ClusterNode[], width: number, looks: Looks): readonly Row[] {
  const widest = Math.max(0, ...nodes.map(({ name }) => rowWidth([span(name)], looks)))
  const nameWidth = Math.min(widest, Math.max(8, Math.floor(width / 4)))
  const shortName = shortenNames(
    nodes.map(({ name }) => name),
    nameWidth,
    looks,
  )
  const barWidth = Math.max(4, Math.floor((width - nameWidth - 2 * GAUGE_TEXT_COLUMNS) / 2))
  const shares = nodes.map(({ node, reserved }): readonly (number | null)[] => [
    percentOf(reserved.nanoCpus, node.capacity.nanoCpus),
    percentOf(reserved.memoryBytes, node.capacity.memoryBytes),
  ])
  const filled = charts.drawGauges(
    shares.flat().map(share => (share ?? 0) / 100),
    barWidth,
  )
  return nodes.map((entry, index) => {
    const name = fitRow([span(shortName(entry.name))], nameWidth, looks)
    if (!hasCapacity(entry)) return [...name, ...unavailableSpans(entry)]
    const [cpu = null, memory = null] = shares[index] ?? []
    return [
      ...name,
      ...gaugeSpans(' CPU ', cpu, filled[2 * index] ?? 0, barWidth, CPU_LOOK, looks),
      ...gaugeSpans(' mem ', memory, filled[2 * index + 1] ?? 0, barWidth, MEMORY_LOOK, looks),
    ]
  })
}

/** The label and the percentage take five cells each. */
const GAUGE_TEXT_COLUMNS = 10

function gaugeSpans(
  label: string,
  share: number | null,
  filled: number,
  width: number,
  normalLook: Look,
  looks: Looks,
): Row {
  const { running, rest } = glyphsOf(looks)
  const look = share !== null && share > 100 ? DANGER : share !== null && share > 90 ? WARNING : normalLook
  return [
    span(label, QUIET),
    span(running.repeat(filled), look),
    span(rest.repeat(width - filled), QUIET),
    span(` ${share === null ? '?' : `${share}%`}`.padEnd(5)),
  ]
}

function unavailableSpans({ node }: ClusterNode): Row {
  return node.state === 'ready'
    ? [span(' resources unknown', QUIET)]
    : [span(` ${node.state}`, nodeStateLook(node.state))]
}

const hasCapacity = ({ node }: ClusterNode): boolean =>
  node.state === 'ready' && (node.capacity.nanoCpus > 0 || node.capacity.memoryBytes > 0)

const percentOf = (reserved: number, capacity: number): number | null =>
  capacity === 0 ? null : Math.round((reserved / capacity) * 100)

const formatGibibytes = (bytes: number): string => (bytes / 2 ** 30).toFixed(1)
