import { MAX_SHOWN_NAMES } from '../../../basics/name-lists.ts'
import { explainFinding, explainSubject } from '../../../swarm/doctor/explain-finding.ts'
import { type Span, span } from '../../../text/row.ts'
import { KEY } from '../../../text/theme/theme.ts'
import { listWidth } from '../../components/table/list-size.ts'
import { COLUMN_GAP } from '../../components/table/place-columns.ts'
import { keyHint } from '../../state/key-hints.ts'
import type { State } from '../../state/state.ts'
import { typesetterOf } from '../../state/typesetting.ts'
import type { CellContext } from '../panels/column.ts'
import { type DoctorRow, findRowRemedies, takenAt } from './doctor-rows.ts'

/** A row for each line of the findings. They wrap from the top until they have `maxLines`, and the others are cut. */
export function wrapFindings(
  state: State,
  rows: readonly DoctorRow[],
  panelWidth: number,
  maxLines: number,
): readonly DoctorRow[] {
  const { wrap, measure, fitDomain } = typesetterOf(state)
  let spare = maxLines - rows.length
  if (spare <= 0) return rows
  const keysWidth = Math.max(0, ...rows.map(row => measure([drawKey(row, { state })])))
  const width = listWidth({ width: panelWidth }) - '✗'.length - keysWidth - 2 * COLUMN_GAP
  return rows.flatMap(row => {
    if (row.isPart) return row
    const lines = wrap(fitDomain([drawFinding(state, row)], width), width, { maxRows: Math.min(3, 1 + spare) })
    spare -= lines.length - 1
    return lines.map((line, index) => ({ ...row, line, isContinuation: index > 0 }))
  })
}

export function drawFinding(state: State, row: DoctorRow): Span {
  const { finding, subject, isPart } = row
  if (isPart && subject !== null) return span(`  ${subject.name}  ${explainSubject(finding, subject, takenAt(state))}`)
  const { text } = explainFinding(finding, takenAt(state))
  const names = listSubjectNames(row)
  return span(names.length === 0 || names.length > MAX_SHOWN_NAMES ? text : `${text}: ${names.join(', ')}`)
}

/** The subjects that the text of a row only counts. The row names a few, and its details name many. */
export const listSubjectNames = ({ finding, subject }: DoctorRow): readonly string[] =>
  subject !== null || finding.kind === 'network-fault' ? [] : finding.subjects.map(({ name }) => name)

/** The key of the first remedy. A later remedy is no substitute: a node that is down should be started, not removed. */
export function drawKey(row: DoctorRow, { state }: Pick<CellContext, 'state'>): Span {
  if (row.isContinuation) return span('')
  const [first, ...others] = findRowRemedies(row, state)
  const action = first?.keyAction || (others.some(({ keyAction }) => keyAction === 'why') ? 'why' : '')
  const hint = keyHint(state, action, key => `${key} ${action.replaceAll('-', ' ')}`)
  return span(hint, KEY)
}
