import type { Action } from '../../state/action.ts'
import { notify, notifyNoEffect } from '../../state/change-state.ts'
import { andThen, type Step, stay } from '../../state/effect.ts'
import { keyHint } from '../../state/key-hints.ts'
import type { SeekTarget } from '../../state/observations.ts'
import { canControlClock } from '../../state/simulation.ts'
import type { State } from '../../state/state.ts'
import { changeSimulationSpeed, pauseOrResumeSimulation, stepSimulation } from '../connection/simulated-time.ts'
import { changePlaybackSpeed, playOrPause } from './playback.ts'
import { returnToNow } from './present.ts'
import { lookBack, seek, withPast } from './seek.ts'

const canChangeTime = (state: State): boolean =>
  state.past !== null || (canControlClock(state) && state.swarm.simulation?.status != null)

export const isClockPaused = ({ swarm: { simulation } }: State): boolean => simulation?.status?.isPaused === true

export const TIME_KEYS: readonly Action[] = [
  {
    name: 'pause-time',
    keys: ['\\'],
    group: 'time',
    description: 'pause or resume; on a real swarm, freeze the screen',
    barLabel: 'pause time',
    formatBarLabel: state => (isClockPaused(state) ? 'resume time' : 'pause time'),
    isUrgent: isClockPaused,
    isUseful: canChangeTime,
    run: pauseTime,
  },
  {
    name: 'slower',
    keys: ['['],
    group: 'time',
    description: 'slower',
    barLabel: 'slower',
    isUseful: canChangeTime,
    run: state => changeSpeed(state, -1),
  },
  {
    name: 'faster',
    keys: [']'],
    group: 'time',
    description: 'faster',
    barLabel: 'faster',
    isUseful: canChangeTime,
    run: state => changeSpeed(state, 1),
  },
  {
    name: 'step',
    keys: ['.'],
    group: 'time',
    description: 'step forward in time',
    barLabel: 'step',
    isUseful: canChangeTime,
    run: state => stepTime(state, 1),
  },
  {
    name: 'step-back',
    keys: [','],
    group: 'time',
    description: 'step back in time',
    barLabel: 'look back',
    isUseful: state => state.swarm.reading !== null,
    run: state => stepTime(state, -1),
  },
]

export const PAST_KEYS: readonly Action[] = [
  {
    name: 'last-event',
    keys: ['left'],
    group: 'past',
    description: 'previous event',
    run: state => goToEvent(state, -1),
  },
  { name: 'next-event', keys: ['right'], group: 'past', description: 'next event', run: state => goToEvent(state, 1) },
  {
    name: 'now',
    menuLabel: 'back to now',
    keys: ['end'],
    group: 'past',
    description: 'back to now; in a replay, to the end',
    run: goToNow,
    command: { name: 'now', aliases: ['live'], description: 'back to now; in a replay, to the end' },
  },
]

/** Pauses the playback or the simulation. On a real swarm, it freezes the screen. */
function pauseTime(state: State): Step {
  if (state.past !== null) return playOrPause(state)
  return canControlClock(state) ? pauseOrResumeSimulation(state) : lookBackTo(state, { kind: 'time', at: state.now })
}

/** Changes the speed of the playback or of the simulation. */
function changeSpeed(state: State, direction: 1 | -1): Step {
  if (state.past !== null) return stay(changePlaybackSpeed(state, direction))
  return canControlClock(state) ? changeSimulationSpeed(state, direction) : stay(notifyIsPresent(state))
}

/** Goes to the next or previous reading, and pauses the playback. On a real swarm, a step back opens the history. */
function stepTime(state: State, direction: 1 | -1): Step {
  if (state.past === null && direction === 1)
    return canControlClock(state) ? stepSimulation(state) : stay(notifyIsPresent(state))
  const from = state.now
  if (state.past === null) return lookBackTo(state, { kind: 'reading', from, direction })
  return seek(withPast(state, { isPlaying: false }), { kind: 'reading', from, direction })
}

function goToEvent(state: State, direction: 1 | -1): Step {
  return seek(state, { kind: 'event', from: state.now, direction })
}

/** Returns to the present, or to the end of a replayed recording. */
export function goToNow(state: State): Step {
  const { past } = state
  if (past === null) return stay(notify(state, 'info', 'You are looking at the present'))
  return past.live === null ? seek(withPast(state, { isPlaying: false }), { kind: 'last' }) : stay(returnToNow(state))
}

/** Goes to a moment, from the past or from the present. */
export function lookBackTo(state: State, target: SeekTarget): Step {
  const isNewSearch = target.kind === 'find'
  return state.past === null ? seek(lookBack(state), target, isNewSearch) : seek(state, target, isNewSearch)
}

/** Goes to the next event with this text. From the present, to the latest one. */
export function findEvent(state: State, text: string): Step {
  const target = { kind: 'find', text, from: state.now, direction: state.past === null ? -1 : 1 } as const
  return andThen(lookBackTo(state, target), next => stay(withPast(next, { searchText: text })))
}

/** Repeats the search, forwards or backwards. */
export function findAgain(state: State, direction: 1 | -1): Step {
  const text = state.past?.searchText ?? ''
  if (text === '') {
    const hint = keyHint(state, 'filter', key => `: press ${key} first`)
    return stay(notifyNoEffect(state, `No search yet${hint}`))
  }
  return seek(state, { kind: 'find', text, from: state.now, direction })
}

const notifyIsPresent = (state: State): State =>
  notify(
    state,
    'info',
    `You are looking at the present${keyHint(state, 'step-back', key => `: ${key} goes back in time`)}`,
  )
