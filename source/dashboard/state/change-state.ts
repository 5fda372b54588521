import { type Step, stay } from './effect.ts'
import { realNow } from './live-state.ts'
import type { OpenQuestion, OperationsState, RunningSequence } from './operations.ts'
import type { Polling } from './polling.ts'
import { currentView, type View } from './screen.ts'
import type { Navigation, Notice, RecoveryState, State, SwarmState, UiState } from './state.ts'

export const withSwarm = (state: State, change: Partial<SwarmState>): State => ({
  ...state,
  swarm: { ...state.swarm, ...change },
})

export const withUi = (state: State, change: Partial<UiState>): State => ({ ...state, ui: { ...state.ui, ...change } })

/** Changes the current view. */
export function withView(state: State, change: Partial<View>): State {
  const view = { ...currentView(state), ...change }
  return withNavigation(state, { stack: [...state.ui.navigation.stack.slice(0, -1), view] })
}

export function withNavigation(state: State, change: Partial<Navigation>): State {
  return withUi(state, { navigation: { ...state.ui.navigation, ...change } })
}

export function addToCommandHistory(state: State, text: string): State {
  if (text.trim() === '') return state
  const others = state.ui.navigation.commandHistory.filter(other => other !== text)
  return withNavigation(state, { commandHistory: [...others.slice(1 - MAX_COMMAND_HISTORY), text] })
}

const MAX_COMMAND_HISTORY = 50

/** Shows a one-line message until the next key press, or for some time. `command`: shown in a line below it. */
export function notify(state: State, weight: Notice['weight'], text: string, command = ''): State {
  return showNotice(state, { weight, text, ...(command !== '' && { command }) })
}

/** A step that only shows a warning. */
export const warn = (state: State, text: string): Step => stay(notify(state, 'warning', text))

/**
 * Says why a requested change was not made, or what is left to do. The user may have looked away after the yes, so
 * neither time nor another notice removes this one.
 */
export function notifyNotDone(state: State, weight: Notice['weight'], text: string, command = ''): State {
  return showNotice(state, { weight, text, ...(command !== '' && { command }), isPinned: true })
}

/** Says why a key or command had no effect, where that is too harmless for a warning. */
export const notifyNoEffect = (state: State, text: string): State =>
  showNotice(state, { weight: 'info', text, isRefusal: true })

const showNotice = (state: State, notice: Notice): State =>
  state.ui.navigation.notice?.isPinned && !notice.isPinned
    ? state
    : withNavigation(state, { notice, noticeShownAt: realNow(state) })

const MAX_NOTICE_AGE_MS = 10_000

/** Removes a notice that was visible long enough to be read. A command stays, because copying it takes longer. */
export function dropOldNotice(state: State): State {
  const { notice, noticeShownAt } = state.ui.navigation
  const isKept = notice?.isPinned === true || notice?.command !== undefined || state.ui.nodeCall !== null
  return notice !== null && !isKept && realNow(state) - noticeShownAt > MAX_NOTICE_AGE_MS
    ? withNavigation(state, { notice: null })
    : state
}

export function withPolling(state: State, change: Partial<Polling>): State {
  return withSwarm(state, { polling: { ...state.swarm.polling, ...change } })
}

export function withOperations(state: State, change: Partial<OperationsState>): State {
  return withSwarm(state, { operations: { ...state.swarm.operations, ...change } })
}

export function withQuestion(state: State, question: OpenQuestion | null): State {
  return withOperations(state, { question })
}

export function withRecovery(state: State, change: Partial<RecoveryState>): State {
  return withSwarm(state, { recovery: { ...state.swarm.recovery, ...change } })
}

export function withSequence(state: State, running: RunningSequence): State {
  return withOperations(state, {
    sequences: state.swarm.operations.sequences.map(other => (other.id === running.id ? running : other)),
  })
}
