import { memoizeLast } from '../../../basics/memoize.ts'
import { listNames, MAX_SHOWN_NAMES } from '../../../basics/name-lists.ts'
import { findRemedies } from '../../../operations/remedies/find-remedies.ts'
import { isDiagnostic, manualRemedy, mergeRemedies, type Remedy } from '../../../operations/remedies/remedy.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import { CHECKED_TOPICS } from '../../../swarm/doctor/diagnose.ts'
import { explainFinding } from '../../../swarm/doctor/explain-finding.ts'
import { listFaultLines } from '../../../swarm/network/explain-fault.ts'
import { span } from '../../../text/row.ts'
import { QUIET, SEVERITY_LOOKS } from '../../../text/theme/theme.ts'
import { type Fact, factList } from '../../components/facts/fact.ts'
import type { KeyBinding } from '../../state/key-bindings.ts'
import { findKeyName } from '../../state/key-hints.ts'
import type { State } from '../../state/state.ts'
import { advicePanel } from '../panels/advice-panel.tsx'
import { findSelectedRow } from '../panels/rows.ts'
import { remedyFacts, troubleFacts, troubleHeading } from '../problems/advice-facts.ts'
import { DOCTOR, listDoctorKeys } from './doctor.tsx'
import { type DoctorRow, findRowRemedies } from './doctor-rows.ts'
import { listSubjectNames } from './draw-finding.ts'

/** Explains the selected finding. Keys still act on its subject. */
export const FINDING_ADVICE = advicePanel({
  name: 'finding',
  title: 'Details',
  detailsOf: DOCTOR.name,
  facts: listFacts,
  preselected: state => listFacts(state).find(({ action }) => action !== undefined)?.id ?? null,
  keys: listDoctorKeys,
  inspects: (_, state) => askSelectedRow(state, DOCTOR.inspects),
  taskOf: (_, state) => askSelectedRow(state, DOCTOR.taskOf),
  empty: '',
})

function askSelectedRow<T>(state: State, ask?: (row: DoctorRow, state: State) => T | null): T | null {
  const row = findSelectedRow(state, DOCTOR)
  return row === null ? null : (ask?.(row, state) ?? null)
}

function listFacts(state: State): readonly Fact[] {
  const [row, { reading }] = [findSelectedRow(state, DOCTOR), state.swarm]
  if (row === null || reading === null) return CHECKED
  return explainRow(row, findRowRemedies(row, state), reading.cluster, state.settings.bindings)
}

const CHECKED = factList(
  'checked',
  CHECKED_TOPICS.map(name => ({ name, parts: [span(name, QUIET)], hasBullet: true })),
)

const explainRow = memoizeLast(
  (row: DoctorRow, own: readonly Remedy[], cluster: Cluster, keys: readonly KeyBinding[]): readonly Fact[] => {
    const { finding, subject, isPart } = row
    const { text, why } = explainFinding(finding, cluster.snapshot.takenAt)
    const title = (isPart ? `${subject?.name}: ${text}` : text).replace(LAST_LINE_ENDS, '')
    const heading = troubleHeading('finding', SEVERITY_LOOKS[finding.severity], title)
    if (finding.kind === 'network-fault') {
      const repeat = { label: 'then', text: `check the ${finding.part} again, in the tab Network` }
      return [heading, ...troubleFacts('fault', [...listFaultLines(finding.fault), repeat])]
    }
    const remedies = listRemedies(row, own, cluster, keys)
    const names = listSubjectNames(row)
    const affected = { label: 'affects', text: names.length > MAX_SHOWN_NAMES ? listNames(names, MAX_AFFECTED) : '' }
    return [
      heading,
      ...troubleFacts('finding', [{ label: 'why', text: why }]),
      ...remedyFacts(remedies.filter(isDiagnostic), 'confirm'),
      ...remedyFacts(remedies.filter(remedy => !isDiagnostic(remedy))),
      ...troubleFacts('subjects', [affected]),
    ]
  },
)

/** Enter lists all of them. */
const MAX_AFFECTED = 40

/** Errors often end with a line break, which would be shown as `␊`. */
const LAST_LINE_ENDS = /[\n\r\u2028](?= |$)/g

/** Each with its key. `own`: the remedies of a row with one subject. Several subjects get only the instructions: a command would name only the first. */
function listRemedies(
  row: DoctorRow,
  own: readonly Remedy[],
  cluster: Cluster,
  keys: readonly KeyBinding[],
): readonly Remedy[] {
  const { finding, subject } = row
  if (subject === null)
    return mergeRemedies(finding.subjects, one => findRemedies(finding, one, cluster)).map(
      ({ effect, instruction, risks }) => ({ ...manualRemedy(effect, instruction), risks }),
    )
  return own.map(remedy => {
    const key = findKeyName(keys, remedy.keyAction ?? '')
    return key === '' ? remedy : { ...remedy, instruction: `${remedy.instruction} (${key})` }
  })
}
