import { answerQuestion, pasteIntoQuestion } from './actions/answer-question.ts'
import { pressSwitchKey } from './deploy/plan-command.ts'
import { pressHelpKey } from './help-lines.ts'
import { actionOf } from './key-actions.ts'
import { withdrawAbort } from './maintenance/maintenance-keys.ts'
import { activeKeyGroups } from './navigation/active-keys.ts'
import { pageStep } from './navigation/page-step.ts'
import { storeSelections } from './navigation/views.ts'
import { pressKeyDuringCall } from './nodes/node-calls.ts'
import { pressPromptKey, typeIntoPrompt } from './prompt.ts'
import { quit } from './quit.ts'
import { pressRecoveryKey, visibleRecoveryCard } from './recovery/recovery.ts'
import type { Action } from './state/action.ts'
import { notify, withNavigation } from './state/change-state.ts'
import { type Step, stay } from './state/effect.ts'
import { newestEntryNumber } from './state/journal.ts'
import { findKeyBinding } from './state/key-bindings.ts'
import { formatKey, formatKeyGroup, type KeyGroup } from './state/key-groups.ts'
import { keyHint } from './state/key-hints.ts'
import { isSimulated } from './state/simulation.ts'
import type { State } from './state/state.ts'
import { isTerminalTooSmall } from './state/terminal-size.ts'

/**
 * Sends a key to the top layer: the question, the prompt, the help, the recovery card, or the screen. A key that has no
 * meaning there never reaches the layer below, where it could change a hidden node.
 */
export function pressKey(before: State, key: string, isBatched = false): Step {
  const lastSeenEntry =
    before.past === null ? newestEntryNumber(before.swarm.journal) : before.ui.navigation.lastSeenEntry
  const state = withNavigation(storeSelections(before), { notice: null, lastSeenEntry })
  const { navigation } = state.ui
  const { operations } = state.swarm
  if (state.ui.nodeCall !== null) return pressKeyDuringCall(state, state.ui.nodeCall, key)
  if (key === 'ctrl+c' || (key === 'q' && isTerminalTooSmall(state.ui.size))) return quit(state)
  if (isTerminalTooSmall(state.ui.size)) return stay(state)
  if (operations.question !== null) return pressSwitchKey(state, key) ?? answerQuestion(state, key, isBatched)
  if (navigation.prompt !== null) return pressPromptKey(state, navigation.prompt, key)
  if (navigation.isHelpOpen) return stay(helpOrExplain(state, isHelpKey(state, key) ? 'esc' : key))
  const card = visibleRecoveryCard(state)
  if (card === null) return pressBoundKey(state, key)
  const pressed = pressRecoveryKey(state, card, key) ?? pressUnderCard(state, key)
  return (
    pressed ?? stay(notify(state, 'info', `${formatKey(key)} does nothing here. Esc closes this card, Ctrl+C quits.`))
  )
}

/**
 * In the past, the recovery card can move through time like any screen. Keys that only change the screen below are
 * ignored, because the card hides it.
 */
function pressUnderCard(state: State, key: string): Step | null {
  if (state.past === null) return null
  const next = pressBoundKey(state, key)
  const isHidden = next.state.past === state.past && next.state.ui.navigation.stack !== state.ui.navigation.stack
  return isHidden ? null : next
}

function helpOrExplain(state: State, key: string): State {
  const next = pressHelpKey(state, key)
  const isUnknown = next.ui.navigation.isHelpOpen && pageStep(key, 1) === null
  return isUnknown ? notify(next, 'info', `${formatKey(key)} does nothing here. Esc closes the help.`) : next
}

/** The key that opens the help also closes it. */
function isHelpKey(state: State, key: string): boolean {
  return findKeyBinding(state.settings.bindings, key, ['everywhere'])?.name === 'help'
}

/** Pasted text is only accepted where text is typed. It must never run as keys. */
export function onPasted(state: State, text: string): Step {
  const { prompt } = state.ui.navigation
  if (state.swarm.operations.question !== null) return stay(pasteIntoQuestion(state, text))
  if (prompt !== null) return typeIntoPrompt(state, prompt, text)
  return stay(
    notify(
      state,
      'info',
      `Pasted text is ignored here${keyHint(state, 'filter', key => `; press ${key} first to filter by it`)}`,
    ),
  )
}

function pressBoundKey(before: State, key: string): Step {
  const binding = findKeyBinding(before.settings.bindings, key, activeKeyGroups(before))
  const state = binding?.group === 'maintenance' ? before : withdrawAbort(before)
  if (state !== before) return stay(notify(state, 'info', 'The maintenance was not aborted'))
  if (binding !== null) return run(state, actionOf(binding))
  const hint = explainMisplacedKey(state, key)
  return stay(hint === null ? state : notify(state, 'info', hint))
}

function run(state: State, action: Action): Step {
  const reason = action.whyNot?.(state) ?? null
  return reason === null ? action.run(state) : stay(notify(state, 'warning', reason))
}

/** Explains where a key works that does nothing here. `null` if it works nowhere. */
function explainMisplacedKey(state: State, key: string): string | null {
  const actions = state.settings.bindings.filter(({ keys }) => keys.includes(key)).map(actionOf)
  const [first] = actions
  if (first === undefined) return null
  const reason = actions.map(({ whyNot }) => whyNot?.(state) ?? null).find(text => text !== null)
  if (reason !== undefined) return reason
  if (first.group === 'machine' && !isSimulated(state)) {
    return `${formatKey(key)} only works in simulations. This is a real swarm.`
  }
  if (first.effect !== undefined) {
    return `${formatKey(key)} ${first.effect}. Select a ${first.group === 'machine' ? 'node' : first.group} first.`
  }
  const places = [...new Set(actions.map(({ group }) => formatKeyGroup(group)))]
  return `${formatKey(key)} only works ${places.join(' and ')}${places.length === 1 ? formatOpeningKey(state, first.group) : ''}`
}

/** The key that opens the screens of this group. */
function formatOpeningKey(state: State, where: KeyGroup): string {
  switch (where) {
    case 'logs':
      return keyHint(state, 'logs', key => `; ${key} opens them`)
    case 'inspect':
      return keyHint(state, 'inspect', key => `; ${key} opens it`)
    case 'swarm':
      return keyHint(state, 'swarm', key => `; ${key} opens it`)
    default:
      return ''
  }
}
