import { formatShortDuration, SHORT_DURATION_WIDTH } from '../../../basics/durations.ts'
import { formatList } from '../../../basics/name-lists.ts'
import type { BrokenObject } from '../../../swarm/doctor/broken-objects.ts'
import { BORDER_COLUMNS, BORDER_ROWS, type DrawnPanel, drawPanel } from '../../components/drawn-panel.ts'
import { fitRow, type Row, rowWidth, span, wrapText } from '../../components/text/row.ts'
import { removeNodeDomain, shortenNames } from '../../components/text/short-names.ts'
import { glyphsOf, type Looks, QUIET } from '../../components/theme/theme.ts'
import { keyHint } from '../../state/key-hints.ts'
import { findManagerMachines, type ManagerMachine, measureLeaderlessMs } from '../../state/lost-quorum.ts'
import type { State } from '../../state/state.ts'
import { type PanelContext, type PanelDefinition, type PanelPlace, WITHOUT_ROWS } from '../panel.ts'
import type { Cause } from './cause.ts'
import { explainProblem } from './explain-problem.ts'
import { problemLook, problemsOf } from './problems.ts'

/** Names each broken service and node, with the age and the cause of its problem. The panel cannot have the focus. */
export const PROBLEMS: PanelDefinition<never, 'problems'> = {
  name: 'problems',
  title: 'Problems',
  ...WITHOUT_ROWS,
  draw: drawProblems,
}

/** The height that the panel needs within `area`; 0 for a healthy swarm. */
export function measureProblemsHeight(place: PanelPlace): number {
  const { length } = drawRows(place, listEntries(place.state))
  return length === 0 ? 0 : length + BORDER_ROWS
}

/** Causes are explained only for the entries that are drawn. */
type Entry = Pick<BrokenObject, 'kind' | 'name' | 'severity'> & { readonly explain: () => Cause }

function listEntries(state: State): readonly Entry[] {
  const broken = [...problemsOf(state).values()].map(problem => ({
    kind: problem.kind,
    name: problem.name,
    severity: problem.severity,
    explain: () => explainProblem(state, problem),
  }))
  const { link } = state.swarm.polling
  if (link.kind !== 'no-leader') return broken
  const severity = link.phase === 'no-quorum' ? 'critical' : 'degraded'
  return [{ kind: 'swarm', name: 'managers', severity, explain: () => explainMissingLeader(state) }, ...broken]
}

/** Only a simulation reports its machines. A real swarm without a leader reports nothing. */
function explainMissingLeader(state: State): Cause {
  const { absent } = findManagerMachines(state)
  const last = state.swarm.reading?.cluster.quorum.leader?.name
  const machines = [...Map.groupBy(absent, machine => machine.state)].map(
    ([key, all]) =>
      `${formatList(all.map(({ name }) => name))} ${all.length === 1 ? 'is' : 'are'} ${MACHINE_STATES[key]}`,
  )
  const reason = machines.join(', ') || (last === undefined ? '' : `the last one was ${last}`)
  return { text: `no leader${reason && `: ${reason}`}`, age: { ms: measureLeaderlessMs(state), isMinimum: false } }
}

const MACHINE_STATES: Readonly<Record<ManagerMachine['state'], string>> = {
  up: 'up',
  booting: 'booting',
  off: 'off',
  cut: 'cut off',
  left: 'outside the swarm',
  locked: 'locked',
}

function drawProblems(context: PanelContext): DrawnPanel {
  const { state, area } = context
  const entries = listEntries(state)
  const title = [span(`Problems ${entries.length}`, entries[0] === undefined ? QUIET : problemLook(entries[0]))]
  const note = [span(`${keyHint(state, 'filter', key => `${key}problem  `)}:doctor`, QUIET)]
  return drawPanel({ area, title, note, rows: drawRows(context, entries) })
}

/** Each entry gets one row. Rows that are left wrap the causes of the first entries. The last row names the others. */
function drawRows({ area, looks }: PanelPlace, entries: readonly Entry[]): readonly Row[] {
  const room = Math.max(1, area.height - BORDER_ROWS)
  const width = area.width - BORDER_COLUMNS
  const shown = chooseEntries(entries, entries.length <= room || room === 1 ? room : room - 1)
  const others = room === 1 ? [] : entries.filter(entry => !shown.includes(entry))
  const names = drawNames(shown, Math.max(Math.floor(width / 4), width - MIN_WIDTH_BESIDE_NAME), looks)
  let spare = room - shown.length - Math.min(1, others.length)
  const rows = shown.flatMap((entry, index) => {
    const { text, age } = entry.explain()
    const time = age === null ? '?' : `${age.isMinimum ? '≥ ' : ''}${formatShortDuration(age.ms)}`
    const start = [...(names[index] ?? []), span(`${alignRight(time, looks)}  `)]
    const indent = rowWidth(start, looks)
    const lines = wrapCause(text, width - indent, Math.min(MAX_CAUSE_ROWS, spare + 1), looks)
    spare -= lines.length - 1
    return lines.map((line, number) => [...(number === 0 ? start : [span(' '.repeat(indent))]), span(line)])
  })
  return others.length === 0 ? rows : [...rows, drawOthers(others, width, looks)]
}

const MAX_CAUSE_ROWS = 3
/** The cause matters more than the middle of a long name. */
const MIN_WIDTH_BESIDE_NAME = 76

/** Services and nodes take turns, so that many broken services do not hide the node that broke them. */
function chooseEntries(entries: readonly Entry[], count: number): readonly Entry[] {
  const chosen = [...Map.groupBy(entries, ({ kind }) => kind).values()]
    .flatMap(alike => alike.slice(0, count).map((entry, turn) => ({ entry, turn })))
    .toSorted((one, other) => one.turn - other.turn)
    .slice(0, count)
  return entries.filter(entry => chosen.some(one => one.entry === entry))
}

function drawNames(entries: readonly Entry[], maxWidth: number, looks: Looks): readonly Row[] {
  const shorten = shortenNames(
    entries.map(({ name }) => name),
    maxWidth,
    looks,
  )
  const rows = entries.map(entry => [span(`${glyphsOf(looks).warning} ${shorten(entry.name)} `, problemLook(entry))])
  const width = Math.max(...rows.map(row => rowWidth(row, looks)))
  return rows.map(row => fitRow(row, width, looks))
}

/** The causes begin in the same column at every age. */
const alignRight = (time: string, looks: Looks): string =>
  ' '.repeat(Math.max(0, SHORT_DURATION_WIDTH + (looks.isAscii ? 3 : 2) - rowWidth([span(time)], looks))) + time

/** The last line has the rest of the text, which the panel cuts. */
function wrapCause(text: string, width: number, maxLines: number, looks: Looks): readonly string[] {
  const [short] = removeNodeDomain([span(text.slice(0, MAX_CAUSE_LENGTH))], width, looks)
  const lines = wrapText(short?.text ?? '', width, looks)
  return lines.length <= maxLines ? lines : [...lines.slice(0, maxLines - 1), lines.slice(maxLines - 1).join(' ')]
}

/** Errors can have thousands of characters. */
const MAX_CAUSE_LENGTH = 1_000

function drawOthers(others: readonly Entry[], width: number, looks: Looks): Row {
  const names = others.slice(0, width).map(({ name }) => name)
  return removeNodeDomain([span(`  and ${others.length} more: ${names.join(', ')}`)], width, looks)
}
