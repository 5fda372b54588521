import { type BarKey, listBackKey, listBarKeys, listFixedKeys, listPastKeys } from './bar-keys.ts'
import { commandInRow } from './drawing/command-rows.ts'
import { joinRows, justifyRows, type Row, rowWidth, span, takeFitting } from './drawing/row.ts'
import { glyphsOf, KEY, type Looks, QUIET, weightLook } from './drawing/theme.ts'
import { helpSearch, maxHelpOffset } from './help-lines.ts'
import { promptRow } from './prompt-row.ts'
import { visibleRecoveryCard } from './recovery/recovery.ts'
import type { Notice, State } from './state/state.ts'

/** The last line of the screen: the open prompt, else the notice, else the keys that are useful here. */
export function keyBarRow(state: State, looks: Looks): Row {
  const { prompt, notice } = state.ui.navigation
  const width = state.ui.size.columns
  const row =
    prompt !== null
      ? promptRow(state, prompt, width - 2, looks)
      : notice !== null
        ? addFixedKeys(state, lastNoticeRow(notice, width - 2, looks), looks)
        : keysRow(state, looks)
  return [span(' '), ...row]
}

/** A notice that is too long hides the fixed keys, and so does a question. A command stands alone, to be copied. */
function addFixedKeys(state: State, row: Row, looks: Looks): Row {
  const width = state.ui.size.columns - 2
  const fixed = [GAP, ...keyRows(listFixedKeys(state))]
  const isAlone = state.swarm.operations.question !== null || state.ui.navigation.notice?.command !== undefined
  return isAlone || rowWidth([...row, ...fixed], looks) > width ? row : justifyRows(row, fixed, width, looks)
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

/** The keys of the top layer: the help, the recovery card or the screen. A question has its keys in its card. */
function keysRow(state: State, looks: Looks): Row {
  const { navigation } = state.ui
  if (state.swarm.operations.question !== null) return []
  if (navigation.isHelpOpen) {
    const scroll: readonly BarKey[] = maxHelpOffset(state) > 0 ? [['j k', 'scroll']] : []
    return barRow(state, scroll, [['Esc', helpSearch(state) === '' ? 'close' : 'clear']], looks)
  }
  if (visibleRecoveryCard(state) === null) return barRow(state, listBarKeys(state), listBackKey(state), looks)
  return barRow(state, state.past === null ? [['Ctrl+C', 'quit']] : listPastKeys(state), [['Esc', 'close']], looks)
}

/** As many of `keys` as fit at the left. `back` and the fixed keys are at the right, and are never left out. */
function barRow(state: State, keys: readonly BarKey[], back: readonly BarKey[], looks: Looks): Row {
  const width = state.ui.size.columns - 2
  const right = [GAP, ...keyRows([...back, ...listFixedKeys(state)])]
  const left = takeFitting(keys.map(keyRow), GAP, width - rowWidth(right, looks), looks)
  return justifyRows(left, right, width, looks)
}

const keyRows = (keys: readonly BarKey[]): Row => joinRows(keys.map(keyRow), GAP)

const keyRow = ([keys, label]: BarKey): Row => [span(keys, KEY), span(` ${label}`)]

const GAP = span('  ')
