import type { ReactNode } from 'react'
import { memo } from 'react'
import { formatCores } from '../../../basics/amounts.ts'
import { memoize } from '../../../basics/memoize.ts'
import type { Cluster, ClusterNode } from '../../../swarm/cluster/cluster.ts'
import type { Resources } from '../../../swarm/snapshot/node.ts'
import type { ChartInk, Pen } from '../../components/chart/drawing-rows.ts'
import { drawingRows } from '../../components/chart/drawing-rows.ts'
import { useCharts } from '../../components/chart/with-charts.tsx'
import { Columns } from '../../components/columns.tsx'
import { useTypesetter, useWidth } from '../../components/contexts.ts'
import { Line, Lines } from '../../components/line.tsx'
import { type Row, span } from '../../components/text/row.ts'
import {
  CPU_LOOK,
  DANGER,
  type Look,
  MEMORY_LOOK,
  nodeStateLook,
  QUIET,
  STRONG,
  WARNING,
} from '../../components/theme/theme.ts'

type ReservedProps = {
  readonly cluster: Cluster
  /** Without the title. */
  readonly height: number
  /** 0 without rings. */
  readonly ringRows: number
}

/** The reserved CPU and memory: two rings for the whole swarm, and gauges for each node. */
export const Reserved = memo(function Reserved({ cluster, height, ringRows }: ReservedProps): ReactNode {
  const { donutsWidth } = useCharts()
  const width = useWidth()
  const ringsWidth = ringRows === 0 ? 0 : donutsWidth(2, ringRows)
  const [cpu, memory] = sharePercents(cluster)
  return (
    <>
      <Line>{reservedTitle(cluster)}</Line>
      {height > 0 && (
        <Columns widths={[ringsWidth, width - ringsWidth]}>
          <Rings cpu={cpu} memory={memory} height={ringRows} />
          <NodeGauges nodes={cluster.nodes} height={height} />
        </Columns>
      )}
    </>
  )
})

/** The reserved resources and the capacity of all nodes that are up. */
type ReservedResources = { readonly reserved: Resources; readonly capacity: Resources; readonly nodes: number }

const reservedOf = ({ nodes }: Cluster): ReservedResources => sumReservations(nodes)

const sumReservations = memoize((nodes: Cluster['nodes']): ReservedResources => {
  const readyNodes = nodes.filter(hasCapacity)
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

function reservedTitle(cluster: Cluster): Row {
  const { reserved, capacity, nodes } = reservedOf(cluster)
  return [
    span('Reserved  ', STRONG),
    span(`CPU ${formatCores(reserved.nanoCpus)} of ${formatCores(capacity.nanoCpus)} cores`),
    span(`   memory ${formatGibibytes(reserved.memoryBytes)} of ${formatGibibytes(capacity.memoryBytes)} GiB`),
    span(`   ${nodes} ${nodes === 1 ? 'node' : 'nodes'} up`, QUIET),
  ]
}

type RingsProps = { readonly cpu: number; readonly memory: number; readonly height: number }

/** Memoized, because most readings change the cluster, but not what is reserved. */
const Rings = memo(function Rings({ cpu, memory, height }: RingsProps): ReactNode {
  const { glyphs, isCoarse } = useTypesetter()
  const shares = [
    { label: 'CPU', share: cpu / 100 },
    { label: 'memory', share: memory / 100 },
  ]
  const drawing = useCharts().drawDonuts(shares, { width: useWidth(), height })
  const penOf = (ink: ChartInk): Pen => {
    if (ink === 'axis') return { look: QUIET, sign: glyphs.dotted }
    return { look: ink === 'first' ? CPU_LOOK : ink === 'second' ? MEMORY_LOOK : STRONG }
  }
  return <Lines rows={drawingRows(drawing, penOf, isCoarse)} isTable />
})

type Percents = readonly [cpu: number, memory: number]

/** For the whole swarm, rounded. */
export function sharePercents(cluster: Cluster): Percents {
  const { reserved, capacity } = reservedOf(cluster)
  return [
    percentOf(reserved.nanoCpus, capacity.nanoCpus) ?? 0,
    percentOf(reserved.memoryBytes, capacity.memoryBytes) ?? 0,
  ]
}

/** A row for each node, in several columns if there are more nodes than rows. Counts the nodes that do not fit. */
function NodeGauges({ nodes, height }: { readonly nodes: readonly ClusterNode[]; readonly height: number }): ReactNode {
  const available = useWidth()
  const count = Math.max(1, Math.min(Math.floor(available / MIN_GAUGE_COLUMNS), Math.ceil(nodes.length / height)))
  const width = Math.min(MAX_GAUGE_COLUMNS, Math.floor(available / count))
  const shown = nodes.slice(0, nodes.length > count * height ? count * height - 1 : count * height)
  const rows = [
    ...useGaugeRows(shown, width - COLUMN_GAP),
    ...(shown.length < nodes.length ? [[span(`and ${nodes.length - shown.length} more`, QUIET)]] : []),
  ]
  const firstRows = Array.from({ length: count }, (_, column) => column * height)
  return (
    <Columns widths={firstRows.map(() => width)}>
      {firstRows.map(first => (
        <Lines key={first} rows={rows.slice(first, first + height)} isTable />
      ))}
    </Columns>
  )
}

const COLUMN_GAP = 2
const MIN_GAUGE_COLUMNS = 52
const MAX_GAUGE_COLUMNS = 84

function useGaugeRows(nodes: readonly ClusterNode[], width: number): readonly Row[] {
  const { measure, fit, shorten, glyphs } = useTypesetter()
  const names = nodes.map(({ name }) => name)
  const nameWidth = Math.min(Math.max(0, ...names.map(measure)), Math.max(8, Math.floor(width / 4)))
  const shortName = shorten(names, nameWidth)
  const barWidth = Math.max(4, Math.floor((width - nameWidth - 2 * GAUGE_TEXT_COLUMNS) / 2))
  const percents = nodes.flatMap(({ node, reserved }) => [
    percentOf(reserved.nanoCpus, node.capacity.nanoCpus),
    percentOf(reserved.memoryBytes, node.capacity.memoryBytes),
  ])
  const filled = useCharts().drawGauges(
    percents.map(percent => (percent ?? 0) / 100),
    barWidth,
  )
  function gaugeSpans(label: string, index: number, normalLook: Look): Row {
    const [percent = null, cells = 0] = [percents[index], filled[index]]
    const look = percent === null || percent <= 90 ? normalLook : percent > 100 ? DANGER : WARNING
    return [
      span(label, QUIET),
      span(glyphs.running.repeat(cells), look),
      span(glyphs.rest.repeat(barWidth - cells), QUIET),
      span(` ${percent === null ? '?' : `${percent}%`}`.padEnd(5)),
    ]
  }
  return nodes.map((entry, index) => {
    const name = fit([span(shortName(entry.name))], nameWidth)
    if (!hasCapacity(entry)) return [...name, ...unavailableSpans(entry)]
    return [...name, ...gaugeSpans(' CPU ', 2 * index, CPU_LOOK), ...gaugeSpans(' mem ', 2 * index + 1, MEMORY_LOOK)]
  })
}

/** The label and the percentage take five cells each. */
const GAUGE_TEXT_COLUMNS = 10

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
