import { isTypedInto } from './actions/ask-question.ts'
import { commandInRow } from './drawing/command-rows.ts'
import { Line } from './drawing/lines.tsx'
import { joinRows, type Row, rowWidth, span, takeFitting } from './drawing/row.ts'
import { glyphsOf, KEY, type Looks, PLAIN, QUIET, weightLook } from './drawing/theme.ts'
import { actionOf, isUseful } from './key-actions.ts'
import { activeKeyGroups } from './navigation/active-keys.ts'
import { promptRow } from './prompt-row.ts'
import { visibleRecoveryCard } from './recovery/recovery.ts'
import { isEventSearch } from './search.ts'
import type { KeyBinding } from './state/key-bindings.ts'
import { formatKey, type KeyGroup } from './state/key-groups.ts'
import { keyHint } from './state/key-hints.ts'
import type { Notice, State } from './state/state.ts'

type Props = { readonly state: State; readonly looks: Looks }

/** The last line of the screen: the open prompt, else the notice, else the keys that are useful here. */
export function KeyBar({ state, looks }: Props) {
  const { prompt, notice } = state.ui.navigation
  const width = state.ui.size.columns
  const row =
    prompt !== null
      ? promptRow(state, prompt, width - 2, looks)
      : notice !== null
        ? lastNoticeRow(notice, width - 2, looks)
        : keysRow(state, looks)
  return <Line row={[span(' '), ...row]} width={width} looks={looks} />
}

/** A command is shown whole or not at all. */
function lastNoticeRow(notice: Notice, width: number, looks: Looks): Row {
  if (notice.command === undefined) return noticeRow(notice, looks)
  const command = commandInRow(notice.command, width - 2, looks)
  return [command === null ? span('make the window wider to see the command', QUIET) : span(`$ ${command}`)]
}

export function noticeRow(notice: Notice, looks: Looks): Row {
  const sign = notice.weight === 'info' ? '' : `${glyphsOf(looks).warning} `
  return [span(sign + notice.text, weightLook(notice.weight))]
}

/** The keys of the top layer: the question, the help, the recovery card or the screen. */
function keysRow(state: State, looks: Looks): Row {
  const { navigation } = state.ui
  const { operations } = state.swarm
  if (operations.question?.question.obstacle !== undefined) return keyRows([['Esc', 'close']])
  if (operations.question?.isConfirmed === true) return keyRows([['Esc', 'take back']])
  if (operations.question?.question.confirmation.kind === 'type')
    return keyRows([
      ['Enter', 'confirm'],
      ['Esc', 'cancel'],
    ])
  if (operations.question !== null && isTypedInto(operations.question))
    return keyRows([
      ['y', 'twice for yes'],
      ['Esc', 'no'],
    ])
  if (operations.question !== null)
    return keyRows([
      ['y', 'yes'],
      ['n', 'no'],
      ['Esc', 'no'],
    ])
  if (navigation.isHelpOpen)
    return keyRows([
      ['j k', 'scroll'],
      ['Esc', 'close'],
    ])
  if (state.past !== null) return pastRow(state, looks)
  return visibleRecoveryCard(state) === null
    ? barRow(state, looks)
    : keyRows([
        ['Esc', 'close'],
        ['Ctrl+C', 'quit'],
      ])
}

const keyRows = (keys: readonly (readonly [key: string, words: string])[]): Row =>
  joinRows(
    keys.map(([key, label]) => [span(key, KEY), span(` ${label}`)]),
    GAP,
  )

/**
 * The keys of the selected object come first, then the common ones. If the screen is about another object than the
 * selected task, the keys of the task come last. Read-only mode leaves out the keys that change the swarm. Keys with
 * `isAlwaysInBar` are never cut off, because users need them at once.
 */
function barRow(state: State, looks: Looks): Row {
  const groups = activeKeyGroups(state)
  const isAllowed = (group: KeyGroup) => !state.settings.isReadOnly || !CHANGING_GROUPS.includes(group)
  const own = groups.filter(group => !COMMON_GROUPS.includes(group) && isAllowed(group))
  const common = groups.filter(group => COMMON_GROUPS.includes(group)).toReversed()
  const isForTask = (group: KeyGroup) => group === 'task' && own.length > 1
  const bindings = [...own.filter(group => !isForTask(group)), ...common, ...own.filter(isForTask)]
    .flatMap(group => state.settings.bindings.filter(binding => binding.group === group))
    .filter(binding => binding.barLabel !== undefined && binding.keys.length > 0 && isUseful(state, binding))
  const rowOf = (binding: KeyBinding) => bindingRow(binding, state)
  const width = state.ui.size.columns - 2
  const all = joinRows(bindings.map(rowOf), GAP)
  if (rowWidth(all, looks) <= width) return all
  const isKept = (binding: KeyBinding) => actionOf(binding).isAlwaysInBar === true
  const kept = joinRows(bindings.filter(isKept).map(rowOf), GAP)
  const room = width - (kept.length === 0 ? 0 : rowWidth([GAP, ...kept], looks))
  const others = takeFitting(bindings.filter(binding => !isKept(binding)).map(rowOf), GAP, room, looks)
  return kept.length === 0 ? others : [...others, GAP, ...kept]
}

/** The keys for history come first, then those that only show something. */
function pastRow(state: State, looks: Looks): Row {
  const own = pastKeys(state).map(({ keys, words }): Row => [span(keys, KEY), span(` ${words}`, PLAIN)])
  const groups: readonly KeyGroup[] = [
    'everywhere',
    ...activeKeyGroups(state).filter(group => GROUPS_IN_PAST.includes(group)),
  ]
  const others = groups
    .flatMap(group => state.settings.bindings.filter(binding => binding.group === group))
    .filter(binding => binding.barLabel !== undefined && binding.keys.length > 0 && isUseful(state, binding))
    .filter(({ name }) => name !== 'filter' || !isEventSearch(state))
  return takeFitting(
    [...own, ...others.map(binding => bindingRow(binding, state))],
    GAP,
    state.ui.size.columns - 2,
    looks,
  )
}

const GROUPS_IN_PAST: readonly KeyGroup[] = ['task', 'inspect']

const GAP = span('  ')

const COMMON_GROUPS: readonly KeyGroup[] = ['everywhere', 'time']

const CHANGING_GROUPS: readonly KeyGroup[] = ['node', 'service', 'machine']

function bindingRow(binding: KeyBinding, state: State): Row {
  const keys = actionOf(binding).barKeys?.(state) ?? formatKey(binding.keys[0] ?? '')
  return [span(keys, KEY), span(` ${binding.barLabel}`, PLAIN)]
}

/** The keys for the past, with related keys together. */
function pastKeys(state: State): readonly { readonly keys: string; readonly words: string }[] {
  const { past } = state
  if (past === null) return []
  const parts: readonly (readonly [names: readonly string[], words: string, isAvailable?: boolean])[] = [
    [['pause-time'], past.isPlaying ? 'pause' : 'play'],
    [['step-back', 'step'], 'step'],
    [['last-event', 'next-event'], 'events'],
    [['slower', 'faster'], 'speed'],
    [['filter'], 'find', isEventSearch(state)],
    [['next-hit', 'previous-hit'], 'hits', isEventSearch(state) && past.searchText !== ''],
    [['now'], past.live === null ? 'last' : 'now'],
  ]
  return parts
    .filter(([, , isAvailable = true]) => isAvailable)
    .map(([names, words]) => ({
      keys: names
        .map(name => keyHint(state, name, key => key))
        .filter(Boolean)
        .join(' '),
      words,
    }))
    .filter(({ keys }) => keys !== '')
}
