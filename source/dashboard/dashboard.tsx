import { Box } from 'ink'
import { isArmed } from './actions/ask-question.ts'
import { isPlanAwaited } from './actions/plan-question.ts'
import { QuestionCard } from './actions/question-card.tsx'
import { NoDataCard } from './connection/no-data-card.tsx'
import type { Area } from './drawing/area.ts'
import { Line } from './drawing/lines.tsx'
import { type Row, span } from './drawing/row.ts'
import { nodeDomain } from './drawing/short-names.ts'
import { asOld, type Looks, PLAIN, STRONG, type TerminalLooks } from './drawing/theme.ts'
import { EventStrip } from './event-strip.tsx'
import { isFormPrompt } from './forms/form.ts'
import { FormCard } from './forms/form-card.tsx'
import { Header } from './header.tsx'
import { Help } from './help.tsx'
import { PastBar } from './history/past-bar.tsx'
import { KeyBar } from './key-bar.tsx'
import { layoutDashboard } from './layout-dashboard.ts'
import { Panels } from './panels.tsx'
import { visibleRecoveryCard } from './recovery/recovery.ts'
import { RecoveryCard } from './recovery/recovery-card.tsx'
import { currentView } from './state/screen.ts'
import type { State } from './state/state.ts'
import { isTerminalTooSmall, MIN_TERMINAL_SIZE, type TerminalSize } from './state/terminal-size.ts'

/**
 * Draws one frame from the state alone, without a clock or effects. The frame is exactly as large as the terminal, so
 * that nothing wraps or scrolls.
 */
export function Dashboard({ state, looks: terminal }: { readonly state: State; readonly looks: TerminalLooks }) {
  const cluster = state.swarm.reading?.cluster
  const looks: Looks = {
    ...terminal,
    theme: state.ui.preferences.theme,
    nodeDomain: cluster === undefined ? '' : nodeDomain(cluster),
  }
  const { columns, rows } = state.ui.size
  if (isTerminalTooSmall(state.ui.size)) return <TooSmall size={state.ui.size} looks={looks} />
  const { banner, isFullScreen, body, stripRows } = layoutDashboard(state, looks)
  return (
    <Box flexDirection="column" width={columns} height={rows}>
      {!isFullScreen && <Header state={state} looks={looks} />}
      {banner !== null && <Line row={banner} width={columns} looks={looks} />}
      <Box flexDirection="column" width={body.width} height={body.height}>
        <Body state={state} body={body} looks={looks} />
      </Box>
      {!isFullScreen && <EventStrip state={state} rows={stripRows} looks={looks} />}
      {state.past !== null && <PastBar state={state} past={state.past} looks={looks} />}
      <KeyBar state={state} looks={looks} />
    </Box>
  )
}

type BodyProps = { readonly state: State; readonly body: Area; readonly looks: Looks }

/**
 * Draws the screen, and over it the layer that receives the keys. Without a live connection, the screen is drawn as
 * old.
 */
function Body({ state, body, looks }: BodyProps) {
  const { navigation } = state.ui
  const { operations } = state.swarm
  if (navigation.isHelpOpen && operations.question === null) {
    return <Help state={state} body={body} looks={looks} />
  }
  const { prompt } = navigation
  const hasScreen = state.swarm.reading !== null || currentView(state).screen.kind === 'contexts'
  if (!hasScreen && operations.question === null && !isFormPrompt(prompt)) {
    return <NoDataCard state={state} body={body} looks={looks} />
  }
  const isLive = state.swarm.polling.link.kind === 'live'
  const recovery = visibleRecoveryCard(state)
  return (
    <>
      {hasScreen && <Panels state={state} body={body} looks={isLive ? looks : asOld(looks)} />}
      {recovery !== null && <RecoveryCard state={state} card={recovery} body={body} looks={looks} />}
      {isFormPrompt(prompt) && <FormCard state={state} prompt={prompt} body={body} looks={looks} />}
      {operations.question !== null && (
        <QuestionCard
          openQuestion={operations.question}
          isArmed={isArmed(state)}
          isPlanAwaited={isPlanAwaited(state)}
          body={body}
          looks={looks}
        />
      )}
    </>
  )
}

type Props = { readonly size: TerminalSize; readonly looks: Looks }

/** Shows the required size. */
function TooSmall({ size, looks }: Props) {
  const { columns, rows } = size
  const lines: readonly Row[] = [
    [span('The terminal is too small', STRONG)],
    [span(`it has ${columns}x${rows},`, PLAIN)],
    [span(`swarmtop needs ${MIN_TERMINAL_SIZE.columns}x${MIN_TERMINAL_SIZE.rows}`, PLAIN)],
    [span('q quits', PLAIN)],
  ]
  return lines.slice(0, rows).map((row, index) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: these lines never change their places.
    <Line key={index} row={row} width={columns} looks={looks} />
  ))
}
