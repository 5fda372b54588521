import type { ReactNode } from 'react'
import { formatShortDuration, SHORT_DURATION_WIDTH } from '../../../basics/durations.ts'
import { formatList } from '../../../basics/name-lists.ts'
import type { BrokenObject } from '../../../swarm/doctor/broken-objects.ts'
import type { Area } from '../../components/area.ts'
import { BORDER_COLUMNS, BORDER_ROWS } from '../../components/area.ts'
import { useDashboardState } from '../../components/contexts.ts'
import { Lines } from '../../components/line.tsx'
import { Panel } from '../../components/panel.tsx'
import { type Row, span } from '../../components/text/row.ts'
import { typesetterOf } from '../../components/text/typesetter.ts'
import { QUIET } from '../../components/theme/theme.ts'
import { keyHint } from '../../state/key-hints.ts'
import { findManagerMachines, type ManagerMachine, measureLeaderlessMs } from '../../state/lost-quorum.ts'
import type { State } from '../../state/state.ts'
import type { Cause } from '../problems/cause.ts'
import { explainProblem } from '../problems/explain-problem.ts'
import { problemLook, problemsOf } from '../problems/problems.ts'

/** Names each broken service and node, with the age and the cause of its problem. The panel cannot have the focus. */
export function ProblemsPanel(area: Area): ReactNode {
  const state = useDashboardState()
  const entries = listEntries(state)
  const title = [span(`Problems ${entries.length}`, entries[0] === undefined ? QUIET : problemLook(entries[0]))]
  return (
    <Panel {...area} title={title} note={`${keyHint(state, 'filter', key => `${key}problem  `)}:doctor`}>
      <Lines rows={problemRows(state, entries, area)} isTable />
    </Panel>
  )
}

/** The height that the panel needs within `area`; 0 for a healthy swarm. */
export function measureProblemsHeight(state: State, area: Area): number {
  const { length } = problemRows(state, listEntries(state), area)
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

/** Each entry gets one row. Rows that are left wrap the causes of the first entries. The last row names the others. */
function problemRows(state: State, entries: readonly Entry[], area: Area): readonly Row[] {
  const { measure, fitDomain, wrap } = typesetterOf(state)
  const room = Math.max(1, area.height - BORDER_ROWS)
  const width = area.width - BORDER_COLUMNS
  const shown = chooseEntries(entries, entries.length <= room || room === 1 ? room : room - 1)
  const others = room === 1 ? [] : entries.filter(entry => !shown.includes(entry))
  const names = alignNames(state, shown, Math.max(Math.floor(width / 4), width - MIN_WIDTH_BESIDE_NAME))
  // The causes begin in the same column at every age.
  const timeWidth = measure('≥ ') + SHORT_DURATION_WIDTH
  let spare = room - shown.length - Math.min(1, others.length)
  const rows = shown.flatMap((entry, index) => {
    const { text, age } = entry.explain()
    const time = age === null ? '?' : `${age.isMinimum ? '≥ ' : ''}${formatShortDuration(age.ms)}`
    const start = [...(names[index] ?? []), span(`${' '.repeat(Math.max(0, timeWidth - measure(time)))}${time}  `)]
    const indent = measure(start)
    const cause = fitDomain([span(text.slice(0, MAX_CAUSE_LENGTH))], width - indent)
    const lines = wrap(cause, width - indent, { maxRows: Math.min(MAX_CAUSE_ROWS, spare + 1) })
    spare -= lines.length - 1
    return lines.map((line, number) => [...(number === 0 ? start : [span(' '.repeat(indent))]), ...line])
  })
  if (others.length === 0) return rows
  const otherNames = others.slice(0, width).map(({ name }) => name)
  return [...rows, fitDomain([span(`  and ${others.length} more: ${otherNames.join(', ')}`)], width)]
}

/** Errors can have thousands of characters. */
const MAX_CAUSE_LENGTH = 1_000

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

function alignNames(state: State, entries: readonly Entry[], maxWidth: number): readonly Row[] {
  const { measure, fit, shorten } = typesetterOf(state)
  const shortName = shorten(
    entries.map(({ name }) => name),
    maxWidth,
  )
  const rows = entries.map(entry => [span(`▲ ${shortName(entry.name)} `, problemLook(entry))])
  const width = Math.max(...rows.map(measure))
  return rows.map(row => fit(row, width))
}
