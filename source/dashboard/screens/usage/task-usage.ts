import { formatMemory } from '../../../basics/amounts.ts'
import { formatShortDuration } from '../../../basics/durations.ts'
import { adviseMemoryCgroup } from '../../../operations/remedies/remedies-for-nodes.ts'
import type { Usage } from '../../../swarm/nodes/usage.ts'
import type { Task } from '../../../swarm/snapshot/task.ts'
import type { Passage } from '../../../text/passage.ts'
import { type Row, type Span, span } from '../../../text/row.ts'
import { CPU_LOOK, MEMORY_LOOK, PLAIN, QUIET, WARNING } from '../../../text/theme/theme.ts'
import { formatBars } from '../../components/chart/bars.ts'
import { measureDisplayMs } from '../../state/clock.ts'
import { findAllHealth, findTaskUsage, lacksMemoryCgroup, readTaskUsage } from '../../state/node-reports.ts'
import type { State } from '../../state/state.ts'
import { typesetterOf } from '../../state/typesetting.ts'
import { MAX_REPORT_AGE_MS } from '../../state/usage-sample.ts'

/** As in `docker stats`, 100% is one core. */
function formatCpu(nanoCpus: number): string {
  const percent = nanoCpus / 1e7
  return `${percent < 9.95 ? percent.toFixed(1) : Math.round(percent)}%`
}

/** `212M`, `1.5G`. */
const formatShortMemory = (bytes: number): string => formatMemory(bytes).replace(/ (.)(?:iB)?$/, '$1')

const FORMATS = { nanoCpus: formatCpu, memoryBytes: formatShortMemory } as const

/** `212M/256M`. A running task without a number has `?`, and other tasks have nothing. */
export function drawTaskUsage(state: State, task: Task, name: keyof Usage): Span {
  if (task.state !== 'running') return span('')
  const [used, limit] = [findTaskUsage(state, task)[name], task.limit[name]]
  const text = `${used === null ? '?' : FORMATS[name](used)}${limit === 0 ? '' : `/${FORMATS[name](limit)}`}`
  return used !== null && limit > 0 && used >= 0.9 * limit ? span(`! ${text}`, WARNING) : span(text, PLAIN)
}

/** Says why a running task has no number for its memory. A node's cgroups are known only after its health was read. */
export function explainMissingMemory(state: State, task: Task): readonly Passage[] {
  const cluster = state.swarm.reading?.cluster
  const entry = cluster?.nodeById.get(task.nodeId)
  if (cluster === undefined || entry === undefined || task.state !== 'running') return []
  if (lacksMemoryCgroup(state, task.nodeId)) {
    const limit = task.limit.memoryBytes === 0 ? '' : ', and the limit is not enforced'
    const text = `Memory cgroups are off on ${entry.name}: the use is unknown${limit}. There, ${adviseMemoryCgroup(entry, cluster)}.`
    return [{ text, look: WARNING }]
  }
  const { nanoCpus, memoryBytes } = findTaskUsage(state, task)
  return nanoCpus !== null && memoryBytes === null && !findAllHealth(state).has(task.nodeId)
    ? [{ text: `${entry.name} reports no memory use. Its page shows whether memory cgroups are off.`, look: QUIET }]
    : []
}

/** One row with the CPU and memory of the last minutes. The top of the bars is the limit, or else twice the peak. */
export function describeTaskTrend(state: State, task: Task, width: number): readonly Passage[] {
  const { nodeReports, nodeRequests } = state.swarm
  const isShown = state.past !== null || nodeRequests.needs.usage.includes(task.nodeId)
  const all = (isShown && nodeReports.usage.get(task.nodeId)) || []
  const measured = all.filter(({ value }) => readTaskUsage(value, task).memoryBytes !== null)
  const [first, last] = [measured[0], measured.at(-1)]
  if (first === undefined || last === undefined) return []
  const cellCount = Math.max(1, Math.floor((width - TEXT_COLUMNS) / 2))
  const cellMs = Math.max(MIN_CELL_MS, (last.at - first.at + 1) / cellCount)
  const cells = Map.groupBy(measured, ({ at }) => Math.min(cellCount - 1, Math.floor((at - first.at) / cellMs)))
  // Other screens measure less than once in a cell.
  const listValidAt = (time: number) =>
    measured.filter(({ at }) => at <= time && time - at < MAX_REPORT_AGE_MS).slice(-1)
  const drawPart = (label: string, name: keyof Usage): Row => {
    const values = Array.from({ length: Math.max(...cells.keys()) + 1 }, (_, index) => {
      const reports = cells.get(index) ?? listValidAt(first.at + index * cellMs)
      const numbers = reports.flatMap(({ value }) => readTaskUsage(value, task)[name] ?? [])
      return numbers.length === 0 ? null : Math.max(...numbers)
    })
    const known = values.filter(value => value !== null)
    const peak = Math.max(0, ...known)
    const top = Math.max(peak, task.limit[name] || 2 * peak, name === 'nanoCpus' ? MIN_CPU_TOP : 0)
    const text = known.length === 0 ? '?' : `peak ${FORMATS[name](peak)}`
    const bars = values.length < 2 ? '' : `${formatBars(values, top, typesetterOf(state).isCoarse)} `
    return [span(`${label} used `, QUIET), span(bars, name === 'nanoCpus' ? CPU_LOOK : MEMORY_LOOK), span(`${text}   `)]
  }
  const during = last.at === first.at ? '' : `in ${formatShortDuration(measureDisplayMs(state, first.at, last.at))}`
  return [{ line: [...drawPart('CPU', 'nanoCpus'), ...drawPart('MEM', 'memoryBytes'), span(during, QUIET)] }]
}

const TEXT_COLUMNS = 56
/** Longer than the time between two measurements, so that a late one leaves no gap. */
const MIN_CELL_MS = 15_000
/** The noise of an idle task must not fill the bars. */
const MIN_CPU_TOP = 1e8
