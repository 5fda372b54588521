import { memoizeLast } from '../../../basics/memoize.ts'
import { findRemedies } from '../../../operations/remedies/find-remedies.ts'
import { mergeRemedies, type Remedy } from '../../../operations/remedies/remedy.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import { CHECKED_TOPICS } from '../../../swarm/doctor/diagnose.ts'
import { explainFinding } from '../../../swarm/doctor/explain-finding.ts'
import type { Finding } from '../../../swarm/doctor/finding.ts'
import type { Subject } from '../../../swarm/doctor/subject.ts'
import { type Area, BORDER_ROWS } from '../../components/area.ts'
import { useDashboardState, useTypesetter } from '../../components/contexts.ts'
import { listWidth } from '../../components/table/list-size.ts'
import { cutRows } from '../../components/text/command.ts'
import type { Passage } from '../../components/text/passage.ts'
import { type Row, span } from '../../components/text/row.ts'
import { typesetterOf } from '../../components/text/typesetter.ts'
import { FAINT, KEY, QUIET, STRONG } from '../../components/theme/theme.ts'
import { keyHint } from '../../state/key-hints.ts'
import type { State } from '../../state/state.ts'
import { drawWarnings } from '../problems/remedy-lines.ts'

/** A finding, or one of its subjects. */
export type DoctorRow = {
  readonly id: string
  readonly finding: Finding
  /** The object that Enter opens and that keys act on. `null` for a finding with several subjects. */
  readonly subject: Subject | null
  /** Whether the row is one of several subjects, below their finding. */
  readonly isPart: boolean
}

/**
 * The rows below a list of `count` findings: why the selected one matters, and its remedies. Their number is the same
 * for every finding, so that the list does not move with the selection.
 */
export function useExplanation(selected: DoctorRow | null, count: number, area: Area): readonly Row[] {
  const state = useDashboardState()
  const width = listWidth(area)
  const rule = { line: [span(typesetterOf(state).glyphs.rule.repeat(width), FAINT)] }
  const passages = selected === null ? CHECKED : [rule, ...explainDoctorRow(state, selected, width)]
  const room = area.height - BORDER_ROWS
  const unused = Math.min(ROWS_FOR_COMMANDS, room - TITLE_ROWS - count)
  const height = Math.max(0, unused, Math.min(MAX_USUAL_ROWS, Math.floor(room * MAX_SHARE)))
  const rows = cutRows(useTypesetter().layOut(passages, width), height)
  return Array.from({ length: height }, (_, index) => rows[index] ?? [])
}

const MAX_USUAL_ROWS = 9
const ROWS_FOR_COMMANDS = 12
const MAX_SHARE = 0.4
const TITLE_ROWS = 1

export const CHECKED: readonly Passage[] = ['Checked:', ...CHECKED_TOPICS.map(topic => `· ${topic}`)].map(text => ({
  text,
  look: QUIET,
}))

export function explainDoctorRow(state: State, row: DoctorRow, width: number): readonly Passage[] {
  const cluster = state.swarm.reading?.cluster
  if (cluster === undefined) return []
  const { finding, subject } = row
  const { text, why } = explainFinding(finding, cluster.snapshot.takenAt)
  const title = row.isPart && subject !== null ? `${subject.name}: ${text}` : text
  const remedies = subject === null ? findAllRemedies(finding, cluster) : findRemedies(finding, subject, cluster)
  return [
    { text: title.replace(LAST_LINE_ENDS, ''), look: STRONG },
    { text: `${why}.` },
    ...remedies.flatMap(remedy => explainRemedy(state, remedy, subject, width)),
  ]
}

const findAllRemedies = memoizeLast((finding: Finding, cluster: Cluster): readonly Remedy[] =>
  mergeRemedies(finding.subjects.flatMap(subject => findRemedies(finding, subject, cluster))),
)

/** Errors often end with a line break, which would be shown as `␊`. */
const LAST_LINE_ENDS = /[\n\r\u2028](?= |$)/g

/** Puts the command into the same row if it fits. Several subjects get none: it would name only the first. */
function explainRemedy(state: State, remedy: Remedy, subject: Subject | null, width: number): readonly Passage[] {
  const { keyAction, instruction, command } = remedy
  const { measure, toPrintable } = typesetterOf(state)
  const isElsewhere = subject === null || subject.kind === 'managers'
  const key = keyAction === null ? '' : keyOf(state, keyAction)
  const pressed = key !== '' && isElsewhere ? formatKeyAfterOpen(state, key) : key
  const text = [pressed === '' ? span('· ', QUIET) : span(`${pressed}  `, KEY), span(instruction)]
  const warnings = drawWarnings(remedy).map(row => ({ text: row, sign: '  ' }))
  if (command === '' || subject === null) return [{ text }, ...warnings]
  const line = [...text, span(`  ${toPrintable(command)}`, QUIET)]
  return warnings.length === 0 && measure(line) <= width
    ? [{ line }]
    : [{ text }, ...warnings, { command, look: QUIET }]
}

export const keyOf = (state: State, name: string): string => keyHint(state, name, key => key)

const formatKeyAfterOpen = (state: State, key: string): string =>
  [keyOf(state, 'open'), key].filter(Boolean).join(', then ')
