import { pressKeyDuringCall } from '../features/connection/node-calls.ts'
import { pressSwitchKey } from '../features/deploy/plan-command.ts'
import { withdrawAbort } from '../features/maintenance/maintenance-keys.ts'
import { pressMaintenanceKey } from '../features/maintenance/open-maintenance.ts'
import { findActiveBinding } from '../features/navigation/active-keys.ts'
import { OWN_ALT_KEYS } from '../features/navigation/line-edit.ts'
import { storeSelections } from '../features/navigation/views.ts'
import { answerQuestion, pasteIntoQuestion } from '../features/operations/answer-question.ts'
import { pressOtherTargetKey } from '../features/operations/other-target.ts'
import { pressLoginKey } from '../features/operations/resolve-image.ts'
import { pressDelayKey } from '../features/operations/switch-delay.ts'
import { closeRecoveryCard, pressRecoveryKey, visibleRecoveryCard } from '../features/recovery/recovery.ts'
import { FIRST_SCREENS } from '../screens/registry.ts'
import type { Action } from '../state/action.ts'
import { notify, notifyNoEffect, warn, withNavigation } from '../state/change-state.ts'
import { andThen, type Step, stay } from '../state/effect.ts'
import { newestEntryNumber } from '../state/journal.ts'
import { findKeyBinding } from '../state/key-bindings.ts'
import { keyHint } from '../state/key-hints.ts'
import { LAYOUT_NOTICE } from '../state/keyboard-layout.ts'
import { lacksLeader } from '../state/lost-quorum.ts'
import type { State } from '../state/state.ts'
import { isTerminalTooSmall } from '../state/terminal-size.ts'
import { isDockerCommand } from './docker-commands.ts'
import { addOtherMeaning, explainUnboundKey, formatNoEffect } from './explain-key.ts'
import { findForeignAction } from './foreign-keys.ts'
import type { HelpChoice } from './help-entry.ts'
import { findHelpPage, findMenuChoice, moveInHelp, switchHelpPage } from './help-keys.ts'
import { actionOf } from './key-actions.ts'
import { pressPromptKey, typeIntoPrompt } from './prompt.ts'
import { quit } from './quit.ts'
import { runTypedCommand } from './run-command.ts'
import { reopenPrompt, searchHelp } from './search.ts'

/**
 * Sends a key to the top layer: the question, the help, the prompt, the recovery card, or the screen. A key that has no
 * meaning there never reaches the layer below, where it could change a hidden node.
 */
export function pressKey(before: State, key: string, isBatched = false): Step {
  if (isBatched && endsComposition(before, key)) return stay(before)
  if (key === REDRAW_KEY && isScreenCovered(before)) return stay(before)
  const lastSeenEntry =
    before.past === null ? newestEntryNumber(before.swarm.journal) : before.ui.navigation.lastSeenEntry
  const state = withNavigation(storeSelections(before), { notice: null, lastSeenEntry })
  const { navigation } = state.ui
  const { operations } = state.swarm
  if (state.ui.nodeCall !== null) return pressKeyDuringCall(state, state.ui.nodeCall, key)
  if (key === 'ctrl+c' || (key === 'q' && isTerminalTooSmall(state.ui.size))) return quit(state)
  if (isTerminalTooSmall(state.ui.size)) return stay(state)
  if (operations.question !== null)
    return (
      pressSwitchKey(state, key) ??
      pressLoginKey(state, key) ??
      pressDelayKey(state, key) ??
      pressMaintenanceKey(state, key, isBatched) ??
      pressOtherTargetKey(state, key) ??
      answerQuestion(state, key, isBatched)
    )
  if (navigation.isHelpOpen) return pressInHelp(state, key)
  if (navigation.prompt !== null) return pressPromptKey(state, navigation.prompt, key, isBatched)
  const card = visibleRecoveryCard(state)
  if (card === null) return pressBoundKey(state, key)
  const pressed = pressRecoveryKey(state, card, key) ?? pressUnderCard(state, key)
  return pressed ?? stay(notifyNoEffect(state, formatNoEffect(state, key, 'Esc closes this card, Ctrl+C quits.')))
}

/** The terminal draws everything again for this key. So it is no wrong key in a confirmation or on a card. */
export const REDRAW_KEY = 'ctrl+l'

const isScreenCovered = (state: State): boolean =>
  state.swarm.operations.question !== null || state.ui.navigation.isHelpOpen || visibleRecoveryCard(state) !== null

/** An input method sends its text together with the Space or Enter that ends it. That key must not act on a row. */
const endsComposition = ({ ui }: State, key: string): boolean =>
  (key === 'space' || key === 'enter') && ui.navigation.notice?.text === LAYOUT_NOTICE

/**
 * The keys that a pressed key stands for. Terminals send Alt as an Esc before the key, and so does a slow connection
 * for two separate keys. In a text field, Alt is the safe meaning: Esc would close the field, and the letter would
 * start an operation. Everywhere else it is Esc and the key.
 */
export function resolveAltKey(state: State, key: string): readonly string[] {
  if (!key.startsWith('alt+')) return [key]
  const plainKey = key.slice('alt+'.length)
  if (isTyping(state) && !LEAVES_FIELD.test(plainKey)) return [key]
  return OWN_ALT_KEYS.includes(plainKey) ? [plainKey] : ['esc', plainKey]
}

/** These keys only open a screen or another field. Users press them right after Esc, and tmux joins the two. */
const LEAVES_FIELD = /^[\d:/?]$/

/** Whether a text field has the keys. */
export function isTyping({ ui, swarm: { operations } }: State): boolean {
  if (ui.nodeCall !== null) return false
  const { question } = operations
  return question === null ? ui.navigation.prompt !== null : question.question.confirmation.kind === 'type'
}

/**
 * The help opens over the recovery card. A filter or a command closes the card, so that its result is visible. In the
 * past, the card can move through time like any screen. Keys that only change the screen below are ignored, because the
 * card hides it.
 */
function pressUnderCard(state: State, key: string): Step | null {
  const action = findGeneralAction(state, key)
  if (action?.name === 'help' || action?.name === 'quit') return action.run(state)
  // Without a leader, this key opens the card.
  if (action?.name === 'why' && lacksLeader(state)) return stay(state)
  if (state.past === null) {
    const isPrompt = action?.name === 'filter' || action?.name === 'command'
    return isPrompt ? action.run(closeRecoveryCard(state)) : null
  }
  const next = pressBoundKey(state, key)
  const isHidden = next.state.past === state.past && next.state.ui.navigation.stack !== state.ui.navigation.stack
  return isHidden ? null : next
}

/**
 * The key that opens the help also closes it, and so does Enter until an entry is selected. While a search is typed,
 * arrow keys still move.
 */
function pressInHelp(state: State, key: string): Step {
  const { prompt, helpSearch, helpSelection } = state.ui.navigation
  if (key === 'enter' && helpSelection !== null) return runHelpChoice(state, findHelpPage(state).selected?.entry.choice)
  if (prompt !== null && !VERTICAL_KEYS.includes(key)) return pressPromptKey(state, prompt, key)
  const choice = findMenuChoice(state, key)
  const moved = choice === null ? moveInHelp(state, key) : null
  if (moved !== null) return stay(moved)
  const action = findGeneralAction(state, key)
  const closed = withNavigation(state, { isHelpOpen: false })
  if (action?.name === 'command' || action?.name === 'quit') return pressKey(closed, key)
  if (action?.name === 'filter') return stay(reopenPrompt(state, 'search', helpSearch))
  if (key === 'esc' && helpSearch !== '') return stay(searchHelp(state, ''))
  if (action?.name === 'help' || ['esc', 'q', 'enter'].includes(key)) return stay(closed)
  if (key === 'tab' || key === 'shift+tab') return stay(switchHelpPage(state))
  // The tabs of the header stay in sight above the menu.
  if (choice === null && action !== null && FIRST_SCREENS.includes(action.name) && findHelpPage(state).isMenu)
    return runHelpChoice(state, { command: action.name })
  return choice === null
    ? stay(notifyNoEffect(state, formatNoEffect(state, key, 'Esc closes the help.')))
    : runHelpChoice(state, choice)
}

/** Closes the help, and the recovery card, which would hide the result. */
function runHelpChoice(state: State, choice: HelpChoice = { refusal: 'That is no longer possible' }): Step {
  if ('refusal' in choice) return stay(notifyNoEffect(state, choice.refusal))
  const uncovered = visibleRecoveryCard(state) === null ? state : closeRecoveryCard(state)
  const closed = withNavigation(uncovered, { isHelpOpen: false, prompt: null })
  if ('typed' in choice)
    return andThen(runTypedCommand(closed, choice.after ?? ''), next =>
      stay(withNavigation(next, { prompt: { kind: 'command', text: choice.typed } })),
    )
  return 'key' in choice ? pressBoundKey(closed, choice.key) : runTypedCommand(closed, choice.command)
}

const VERTICAL_KEYS: readonly string[] = ['up', 'down', 'pageup', 'pagedown']

/** The action of a key that works on every screen. */
function findGeneralAction(state: State, key: string): Action | null {
  const binding = findKeyBinding(state.settings.bindings, key, ['everywhere'])
  return binding === null ? findForeignAction(state, key) : actionOf(binding)
}

/** Pasted text is only accepted where text is typed. It must never run as keys. */
export function onPasted(state: State, text: string): Step {
  const { prompt } = state.ui.navigation
  if (state.swarm.operations.question !== null) return stay(pasteIntoQuestion(state, text))
  if (prompt !== null) return typeIntoPrompt(state, prompt, text)
  const hint =
    isDockerCommand(text) || text.startsWith(':')
      ? keyHint(state, 'command', key => `; press ${key} first to run it`)
      : keyHint(state, 'filter', key => `; press ${key} first to filter by it`)
  return stay(notifyNoEffect(state, `Pasted text is ignored here${hint}`))
}

/** Runs the action that the key has on this screen. */
function pressBoundKey(state: State, key: string): Step {
  const binding = findActiveBinding(state, key)
  // While an abort waits for its confirmation, keys of other groups only cancel it.
  const withoutAbort = binding?.group === 'maintenance' ? state : withdrawAbort(state)
  if (withoutAbort !== state) return stay(notify(withoutAbort, 'info', 'The maintenance was not aborted'))
  const action = binding === null ? findForeignAction(state, key) : actionOf(binding)
  if (action === null) return stay(notifyNoEffect(state, explainUnboundKey(state, key)))
  const reason = action.whyNot?.(state) ?? null
  const next = reason === null ? action.run(state) : warn(state, reason)
  // Esc gets no notice, because users press it several times to reach the overview.
  if (next.state === state && next.effects.length === 0 && action.name !== 'back')
    return stay(notify(state, 'info', formatNoEffect(state, key)))
  return { ...next, state: addOtherMeaning(next.state, key, action) }
}
