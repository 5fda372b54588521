import { notify, warn } from '../../state/change-state.ts'
import { andThen, type Step, stay } from '../../state/effect.ts'
import { keyHint } from '../../state/key-hints.ts'
import type { State } from '../../state/state.ts'
import { changeClock, SIMULATION_NOT_RESPONDING } from './simulation.ts'

const SPEEDS = [0.1, 0.2, 0.5, 1, 2, 5, 10, 20, 50, 100, 200, 500, 1000]
const STEP_MS = 1000

export function pauseOrResumeSimulation(state: State): Step {
  const isPaused = !(state.swarm.simulation?.status?.isPaused ?? true)
  const resumeHint = keyHint(state, 'pause-time', key => `; ${key} resumes`)
  const stepHint = keyHint(state, 'step', key => `, ${key} steps one second`)
  const text = isPaused ? `Paused${resumeHint}${stepHint}` : 'Resumed'
  return changeClockAndNotify(state, { isPaused }, text)
}

/** Selects the next speed in the list. A paused simulation stays paused. */
export function changeSimulationSpeed(state: State, direction: 1 | -1): Step {
  const status = state.swarm.simulation?.status ?? null
  if (status === null) return warn(state, SIMULATION_NOT_RESPONDING)
  const next =
    direction === 1 ? SPEEDS.find(speed => speed > status.speed) : SPEEDS.findLast(speed => speed < status.speed)
  if (next === undefined) {
    return stay(
      notify(state, 'info', `Speed: ${formatSpeed(status.speed)} (${direction === 1 ? 'maximum' : 'minimum'})`),
    )
  }
  return changeClockAndNotify(
    state,
    { speed: next },
    `Speed: ${formatSpeed(next)}${status.isPaused ? ' when resumed' : ''}`,
  )
}

/** Advances the simulation by one second and pauses it. */
export function stepSimulation(state: State): Step {
  return changeClockAndNotify(
    state,
    { isPaused: true, stepMs: STEP_MS },
    `One second later${keyHint(state, 'pause-time', key => `; ${key} resumes`)}`,
  )
}

function changeClockAndNotify(state: State, change: Parameters<typeof changeClock>[1], text: string): Step {
  if ((state.swarm.simulation?.status ?? null) === null) return changeClock(state, change)
  return andThen(changeClock(state, change), changed => stay(notify(changed, 'info', text)))
}

const formatSpeed = (speed: number): string => (speed === 1 ? 'real time' : `×${speed}`)
