import { Box } from 'ink'
import type { ReactNode } from 'react'
import { Bar } from '../components/bar.tsx'
import { useDashboardState, useTypesetter, useWidth, WidthContext } from '../components/contexts.ts'
import type { KeyHint } from '../components/key-hints.tsx'
import { keyHintsRow } from '../components/key-hints.tsx'
import { Line } from '../components/line.tsx'
import { type Row, span } from '../components/text/row.ts'
import { QUIET, weightLook } from '../components/theme/theme.ts'
import { visibleRecoveryCard } from '../features/recovery/recovery.ts'
import { listBackKey, listBarKeys, listFixedKeys, listPastKeys } from '../input/bar-keys.ts'
import { helpSearch, maxHelpOffset } from '../input/help-lines.ts'
import type { Notice } from '../state/state.ts'

/** The last line of the screen while no prompt is open: the notice, else the keys that are useful here. */
export function KeyBar(): ReactNode {
  const { notice } = useDashboardState().ui.navigation
  return <LastLine>{notice === null ? <UsefulKeys /> : <NoticeWithKeys notice={notice} />}</LastLine>
}

/** Leaves a margin at the left. Only a text that is too long uses the last column. */
export function LastLine({ children }: { readonly children: ReactNode }): ReactNode {
  return (
    <Box height={1} paddingLeft={1}>
      <WidthContext value={useWidth() - 1}>{children}</WidthContext>
    </Box>
  )
}

/** A notice that is too long hides the fixed keys, and so does a question. A command stands alone, to be copied. */
function NoticeWithKeys({ notice }: { readonly notice: Notice }): ReactNode {
  const state = useDashboardState()
  const { measure, toPrintable } = useTypesetter()
  const width = useWidth() - 1
  if (notice.command !== undefined) {
    const command = `$ ${toPrintable(notice.command)}`
    if (measure(command) > width) return <Line look={QUIET}>make the window wider to see the command</Line>
    return <Line>{command}</Line>
  }
  const text = noticeRow(notice)
  const keys = [GAP, ...keyHintsRow(listFixedKeys(state))]
  const isAlone = state.swarm.operations.question !== null || measure([...text, ...keys]) > width
  return isAlone ? <Line>{text}</Line> : <Bar left={text} right={keys} width={width} />
}

export function noticeRow(notice: Notice): Row {
  const sign = notice.weight === 'info' ? '' : '▲ '
  return [span(sign + notice.text, weightLook(notice.weight))]
}

/** The keys of the top layer: the help, the recovery card or the screen. A question has its keys in its card. */
function UsefulKeys(): ReactNode {
  const state = useDashboardState()
  if (state.swarm.operations.question !== null) return null
  if (state.ui.navigation.isHelpOpen) {
    const scroll: readonly KeyHint[] = maxHelpOffset(state) > 0 ? [['j k', 'scroll']] : []
    return <Keys keys={scroll} back={[['Esc', helpSearch(state) === '' ? 'close' : 'clear']]} />
  }
  if (visibleRecoveryCard(state) === null) return <Keys keys={listBarKeys(state)} back={listBackKey(state)} />
  return <Keys keys={state.past === null ? [['Ctrl+C', 'quit']] : listPastKeys(state)} back={[['Esc', 'close']]} />
}

/** As many of `keys` as fit at the left. `back` and the fixed keys are at the right, and are never left out. */
function Keys({ keys, back }: { readonly keys: readonly KeyHint[]; readonly back: readonly KeyHint[] }): ReactNode {
  const { measure, takeFitting } = useTypesetter()
  const width = useWidth() - 1
  const right = [GAP, ...keyHintsRow([...back, ...listFixedKeys(useDashboardState())])]
  const hints = keys.map(key => keyHintsRow([key]))
  return <Bar left={takeFitting(hints, GAP, width - measure(right))} right={right} width={width} />
}

const GAP = span('  ')
