import { moveLinkBack } from '../../state/clock.ts'
import type { MaintenanceState } from '../../state/maintenance.ts'
import type { Resource } from '../../state/observations.ts'
import type { OpenQuestion, OperationsState } from '../../state/operations.ts'
import type { State } from '../../state/state.ts'

/**
 * Sets `State.now`. If the clock was set back, by NTP or by hand, all stored times move with it. Otherwise nothing
 * would be due until the clock reaches its old time again, and old readings would look new.
 */
export function setClock(before: State, now: number): State {
  const back = before.now - now
  return back > 0 ? { ...moveTimesBack(before, back), now } : { ...before, now }
}

function moveTimesBack(state: State, byMs: number): State {
  const { polling, reading, simulation, operations, log, inspectBaseline } = state.swarm
  const { contexts, contextChange, navigation } = state.ui
  const { inFlight, leaderless, pause } = polling
  return {
    ...state,
    swarm: {
      ...state.swarm,
      polling: {
        ...polling,
        nextReadingAt: polling.nextReadingAt - byMs,
        lastStartedAt: polling.lastStartedAt - byMs,
        fullReadingAt: polling.fullReadingAt - byMs,
        nextWatchAt: polling.nextWatchAt - byMs,
        nextProbeAt: polling.nextProbeAt - byMs,
        link: moveLinkBack(polling.link, byMs),
        leaderless: leaderless && { ...leaderless, lastSignAt: leaderless.lastSignAt - byMs },
        pause: pause && { ...pause, endedAt: pause.endedAt - byMs },
        inFlight:
          inFlight === null
            ? null
            : {
                ...inFlight,
                startedAt: inFlight.startedAt - byMs,
                lastDataAt: inFlight.lastDataAt - byMs,
                pingAt: inFlight.pingAt - byMs,
              },
      },
      reading:
        reading === null
          ? null
          : { ...reading, receivedAt: reading.receivedAt - byMs, clockOffsetMs: reading.clockOffsetMs - byMs },
      resources: Object.fromEntries(
        Object.entries(state.swarm.resources).map(([key, resource]) => [key, moveResourceBack(resource, byMs)]),
      ),
      log: log === null ? null : { ...log, openedAt: log.openedAt - byMs },
      inspectBaseline:
        inspectBaseline === null ? null : { ...inspectBaseline, openedAt: inspectBaseline.openedAt - byMs },
      simulation: simulation && {
        ...simulation,
        nextRequestAt: simulation.nextRequestAt - byMs,
        clock: simulation.clock.map(point => ({ ...point, at: point.at - byMs })),
      },
      maintenance: moveMaintenanceBack(state.swarm.maintenance, byMs),
      operations: moveOperationsBack(operations, byMs),
    },
    ui: {
      ...state.ui,
      contexts: contexts === null ? null : { ...contexts, requestedAt: contexts.requestedAt - byMs },
      contextChange:
        contextChange?.kind === 'warned' ? { ...contextChange, at: contextChange.at - byMs } : contextChange,
      navigation: { ...navigation, noticeShownAt: navigation.noticeShownAt - byMs },
    },
  }
}

export function moveOperationsBack(operations: OperationsState, byMs: number): OperationsState {
  return {
    ...operations,
    question: operations.question === null ? null : moveQuestionBack(operations.question, byMs),
    running: operations.running.map(running => ({ ...running, startedAt: running.startedAt - byMs })),
    sequences: operations.sequences.map(running => ({ ...running, startedAt: running.startedAt - byMs })),
    quitWarnedAt: operations.quitWarnedAt === null ? null : operations.quitWarnedAt - byMs,
  }
}

function moveMaintenanceBack(maintenance: MaintenanceState, byMs: number): MaintenanceState {
  const { run } = maintenance
  const planRequest = run?.planRequest ?? null
  return {
    ...maintenance,
    requestedAt: maintenance.requestedAt - byMs,
    run: run && {
      ...run,
      session: { ...run.session, wait: { ...run.session.wait, since: run.session.wait.since - byMs } },
      changedAt: run.changedAt - byMs,
      planRequest: planRequest && { ...planRequest, requestedAt: planRequest.requestedAt - byMs },
    },
  }
}

function moveQuestionBack(openQuestion: OpenQuestion, byMs: number): OpenQuestion {
  const { openedAt, planRequest, newRisks } = openQuestion
  return {
    ...openQuestion,
    openedAt: openedAt - byMs,
    newRisks: newRisks && { ...newRisks, at: newRisks.at - byMs },
    planRequest:
      planRequest === null
        ? null
        : {
            ...planRequest,
            firstRequestedAt: planRequest.firstRequestedAt - byMs,
            requestedAt: planRequest.requestedAt - byMs,
          },
  }
}

function moveResourceBack(resource: Resource, byMs: number): Resource {
  const { requestedAt, receivedAt } = resource
  return { ...resource, requestedAt: requestedAt - byMs, receivedAt: receivedAt === null ? null : receivedAt - byMs }
}
