import { memoize, memoizeLast } from '../../../basics/memoize.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import { explainNetworkFault, listFaultLines } from '../../../swarm/network/explain-fault.ts'
import {
  CHECK_PARTS,
  type CheckPart,
  createCheckScope,
  EMPTY_PART,
  type PortResult,
} from '../../../swarm/network/network-check.ts'
import type { NetworkFault } from '../../../swarm/network/network-fault.ts'
import {
  createNetworkReport,
  formatNetworkVerdict,
  type NetworkReport,
  summarisePart,
} from '../../../swarm/network/network-report.ts'
import { formatPortAnswers, ratePort } from '../../../swarm/network/published-ports.ts'
import { DEFAULT_PROBE_IMAGE } from '../../../swarm/rules/images.ts'
import { VERDICT_LOOKS } from '../../../text/pair-picture.ts'
import { joinRows, type Row, type Span, span } from '../../../text/row.ts'
import { DANGER, QUIET, WARNING } from '../../../text/theme/theme.ts'
import { commandLine, type Fact, type FactLine, fact, factList } from '../../components/facts/fact.ts'
import { formatClockTime } from '../../state/calendar.ts'
import { keyHint } from '../../state/key-hints.ts'
import type { NetworkCheck, PartRun } from '../../state/network-check.ts'
import { currentView, screenOf } from '../../state/screen.ts'
import type { Preferences, State } from '../../state/state.ts'
import { advicePanel } from '../panels/advice-panel.tsx'
import { findSelectedRow } from '../panels/rows.ts'
import { troubleFacts, troubleHeading } from '../problems/advice-facts.ts'

/** A line for each part of the check, then the faults, then everything that was not tested. */
export const CHECK_RESULTS = advicePanel({
  name: 'network-results',
  title: 'Result',
  longTitle: ({ swarm: { networkCheck: check } }) =>
    check === null
      ? 'Result'
      : isCheckRunning(check)
        ? 'Checking…'
        : `Result: ${formatNetworkVerdict(reportOfCheck(check))}`,
  facts: state => {
    const { timeZone } = state.ui.preferences
    const key = keyHint(state, 'open', own => own)
    const check = findShownCheck(state)
    return check === null ? NO_FACTS : listFacts(check, timeZone, key)
  },
  empty: 'Network checks are not recorded',
})

const NO_FACTS: readonly Fact[] = []

/** Before the first check, an empty one offers its parts. `null` in the past. */
export const findShownCheck = ({ swarm: { networkCheck, reading }, past }: State): NetworkCheck | null =>
  networkCheck ?? (reading === null || past !== null ? null : createEmptyCheck(reading.cluster))

const createEmptyCheck = memoize(
  (cluster: Cluster): NetworkCheck => ({
    scope: createCheckScope(cluster, null),
    image: DEFAULT_PROBE_IMAGE,
    runs: {},
  }),
)

export const reportOfCheck = memoize(({ scope, runs }: NetworkCheck): NetworkReport => {
  const results = CHECK_PARTS.flatMap(part => (runs[part]?.phase === 'done' ? [[part, runs[part].result]] : []))
  return createNetworkReport(scope, Object.fromEntries(results))
})

export const isCheckRunning = ({ runs }: NetworkCheck): boolean =>
  CHECK_PARTS.some(part => runs[part]?.phase === 'running')

/** The part whose line has the focus. */
export function findSelectedPart(state: State): CheckPart | null {
  const row = currentView(state).focus === CHECK_RESULTS.name ? findSelectedRow(state, CHECK_RESULTS) : null
  return CHECK_PARTS.find(part => part === row?.id) ?? null
}

/** For the page of a service, with failed ports first. `null` if its ports were not tried. */
export function drawTriedPorts({ swarm, ui }: State, serviceId: string): Row | null {
  const run = swarm.networkCheck?.runs.ports
  if (run?.phase !== 'done') return null
  const ports = run.result.ports
    .filter(port => port.serviceId === serviceId)
    .toSorted((one, other) => Number(ratePort(other) === 'fault') - Number(ratePort(one) === 'fault'))
  const time = span(`${formatClockTime(run.endedAt, ui.preferences.timeZone)} `, QUIET)
  return ports.length === 0 ? null : [time, ...joinRows(ports.map(port => [drawPort(port)]))]
}

const drawPort = (port: PortResult): Span =>
  span(`port ${port.port} ${formatPortAnswers(port)}`, VERDICT_LOOKS[ratePort(port)])

const listFacts = memoizeLast((check: NetworkCheck, zone: Preferences['timeZone'], key: string): readonly Fact[] => {
  const { faults, parts } = reportOfCheck(check)
  const gaps = CHECK_PARTS.flatMap(part =>
    (parts[part] ?? EMPTY_PART).gaps.flatMap(({ text, command }, index): readonly FactLine[] => [
      { name: `${part} ${index}`, parts: [span(`${part}: `, WARNING), span(text)] },
      ...(command === '' ? [] : [{ name: `${part} ${index} command`, ...commandLine('', command) }]),
    ]),
  )
  const ports = (parts.ports ?? EMPTY_PART).ports.map(port => ({
    name: `${port.serviceId} ${port.port}`,
    parts: [span(`${port.service}: `), drawPort(port)],
    opens: screenOf({ kind: 'service', id: port.serviceId }),
  }))
  return [
    ...CHECK_PARTS.map(part => fact(part, ...drawRun(part, check.runs[part], zone, key))),
    ...faults.flatMap(listFaultFacts),
    ...factList('untested', gaps),
    ...factList('tried', ports),
  ]
})

const OFFERS: Readonly<Record<CheckPart, string>> = {
  tables: 'reads the tables of the nodes',
  traffic: 'sends test packets, after a confirmation',
  ports: 'tries the published TCP ports',
}

function drawRun(part: CheckPart, run: PartRun | undefined, zone: Preferences['timeZone'], key: string): Row {
  if (run === undefined) return [span('not tested', WARNING), span(key && `  ${key} ${OFFERS[part]}`, QUIET)]
  if (run.phase === 'running') return [span(`${run.progress}…`)]
  const { verdict, text } = summarisePart(part, run.result)
  return [span(text, VERDICT_LOOKS[verdict]), span(`  at ${formatClockTime(run.endedAt, zone)}`, QUIET)]
}

function listFaultFacts(fault: NetworkFault): readonly Fact[] {
  const { text: title } = explainNetworkFault(fault)
  const id = `${title} ${fault.nodes.map(node => node.id)}`
  const opens = screenOf({ kind: 'node', id: fault.nodes[0]?.id ?? '' })
  return [{ ...troubleHeading(id, DANGER, title), opens }, ...troubleFacts(id, listFaultLines(fault))]
}
