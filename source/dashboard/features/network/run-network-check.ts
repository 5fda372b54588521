import type { CheckRequest, SendProbes } from '../../../operations/questions/question.ts'
import { updateKnownFaults } from '../../../swarm/network/known-faults.ts'
import { CHECK_PARTS, type CheckPart, createCheckScope, type PartChoice } from '../../../swarm/network/network-check.ts'
import { formatNetworkVerdict } from '../../../swarm/network/network-report.ts'
import { listRemovalCommands } from '../../../swarm/network/probes.ts'
import { findChecksTab, NETWORK_TAB } from '../../screens/checks/checks.ts'
import { findShownCheck, isCheckRunning, reportOfCheck } from '../../screens/network-check/check-results.ts'
import { notify, notifyNotDone, withSwarm } from '../../state/change-state.ts'
import { displayNow, isReadFromSimulation, swarmNow } from '../../state/clock.ts'
import { andThen, type Step, stay } from '../../state/effect.ts'
import type { NetworkCheckEvent, PartRun } from '../../state/network-check.ts'
import type { State } from '../../state/state.ts'
import { openChecksAtTop } from '../navigation/open-checks.ts'

/** Replaces the last check, and opens its screen. */
export function startNetworkCheck(state: State, { network, image, triesPorts }: CheckRequest): Step {
  const { reading } = state.swarm
  if (reading === null) return stay(state)
  const networkCheck = { scope: createCheckScope(reading.cluster, network), image, runs: {} }
  return [
    ...CHECK_PARTS.map(part => (next: State) => stopPart(next, part)),
    (next: State) => stay(openChecksAtTop(withSwarm(next, { networkCheck }), NETWORK_TAB)),
    (next: State) => startPart(next, { part: 'tables' }),
    (next: State) => (triesPorts ? startPart(next, { part: 'ports' }) : stay(next)),
  ].reduce(andThen, stay(state))
}

/** Starts the probes that the user has confirmed. */
export function sendProbes(state: State, action: SendProbes): Step {
  const { image, expired, isNewCheck } = action
  const started = isNewCheck ? startNetworkCheck(state, action) : stay(state)
  return andThen(started, next => startPart(next, { part: 'traffic', image, expired }))
}

/** Runs one part of the present check. The other parts keep their results. */
export function startPart(state: State, choice: PartChoice): Step {
  const [shown, { reading, operations }] = [findShownCheck(state), state.swarm]
  if (shown === null || reading === null) return stay(state)
  // Nodes may have joined or left since the other parts ran.
  const networkCheck = { ...shown, scope: createCheckScope(reading.cluster, shown.scope.network) }
  const requestId = operations.lastId + 1
  const numbered = withSwarm(state, { networkCheck, operations: { ...operations, lastId: requestId } })
  const request = { ...choice, host: reading.host, isSimulated: isReadFromSimulation(state), scope: networkCheck.scope }
  return {
    state: withPartRun(numbered, choice.part, { phase: 'running', requestId, progress: 'reading the swarm' }),
    effects: [{ kind: 'check-network', requestId, request }],
  }
}

export function stopPart(state: State, part: CheckPart): Step {
  if (state.swarm.networkCheck?.runs[part]?.phase !== 'running') return stay(state)
  return { state: withPartRun(state, part, undefined), effects: [{ kind: 'stop-network-check', part }] }
}

export function onNetworkCheckEvent(state: State, event: NetworkCheckEvent): State {
  if (event.kind === 'probes-left')
    return notifyNotDone(
      state,
      'danger',
      'The probes could not be removed. Run:',
      listRemovalCommands(event.objects).join('; '),
    )
  const run = state.swarm.networkCheck?.runs[event.part]
  if (run?.phase !== 'running' || run.requestId !== event.requestId) return state
  if (event.kind === 'network-check-progressed')
    return run.progress === event.text ? state : withPartRun(state, event.part, { ...run, progress: event.text })
  const network = state.swarm.networkCheck?.scope.network ?? null
  const networkFaults = updateKnownFaults(state.swarm.networkFaults, { ...event, network }, swarmNow(state))
  const ended = withPartRun(state, event.part, { phase: 'done', result: event.result, endedAt: displayNow(state) })
  return announceEnd(withSwarm(ended, { networkFaults }))
}

/** A check continues while the user is on another screen. */
function announceEnd(state: State): State {
  const check = state.swarm.networkCheck
  if (check === null || isCheckRunning(check) || findChecksTab(state) === NETWORK_TAB) return state
  const report = reportOfCheck(check)
  const text = `Network check: ${formatNetworkVerdict(report)}. :check-network shows it`
  return notify(state, report.verdict === 'fine' ? 'info' : 'warning', text)
}

function withPartRun(state: State, part: CheckPart, run: PartRun | undefined): State {
  const check = state.swarm.networkCheck
  return check === null ? state : withSwarm(state, { networkCheck: { ...check, runs: { ...check.runs, [part]: run } } })
}
