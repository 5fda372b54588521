import { Box } from 'ink'
import { type ReactNode, useMemo } from 'react'
import { type Palette, STRONG } from '../text/theme/theme.ts'
import { type Area, BORDER_ROWS } from './components/area.ts'
import {
  CardSubjectsContext,
  PaletteContext,
  StateContext,
  TypesetterContext,
  useDashboardState,
  WidthContext,
} from './components/contexts.ts'
import { Line } from './components/line.tsx'
import { NoDataCard } from './features/connection/no-data-card.tsx'
import { isFormPrompt } from './features/forms/form.ts'
import { FormCard } from './features/forms/form-card.tsx'
import { PastBar } from './features/history/past-bar.tsx'
import { QuestionCard } from './features/operations/question-card.tsx'
import { explainHarmlessRecovery } from './features/recovery/explain-recovery.ts'
import { visibleRecoveryCard } from './features/recovery/recovery.ts'
import { RecoveryCard } from './features/recovery/recovery-card.tsx'
import { Banner } from './frame/banner.tsx'
import { listCardSubjects } from './frame/card-subjects.ts'
import { EventStrip } from './frame/event-strip.tsx'
import { Header } from './frame/header.tsx'
import { Help } from './frame/help.tsx'
import { KeyBar } from './frame/key-bar.tsx'
import { layoutDashboard } from './frame/layout-dashboard.ts'
import { PromptLine } from './frame/prompt.tsx'
import { Screen } from './frame/screen.tsx'
import { findFormDefinition } from './input/forms.ts'
import { findHelpPage } from './input/help-keys.ts'
import { BannerContext } from './screens/overview/problems-panel.tsx'
import { currentView } from './state/screen.ts'
import type { State } from './state/state.ts'
import { isTerminalTooSmall, MIN_TERMINAL_SIZE, type TerminalSize } from './state/terminal-size.ts'
import { findShownTheme, typesetterOf } from './state/typesetting.ts'

/**
 * The frame for a state, without a clock or effects. It is exactly as large as the terminal, so nothing wraps or
 * scrolls.
 */
export function Dashboard({ state }: { readonly state: State }): ReactNode {
  const { size } = state.ui
  return (
    <DashboardProvider state={state}>
      <Box flexDirection="column" width={size.columns} height={size.rows} overflowY="hidden">
        {isTerminalTooSmall(size) ? <TooSmall size={size} /> : <Frame />}
      </Box>
    </DashboardProvider>
  )
}

type ProviderProps = { readonly state: State; readonly children: ReactNode }

/** The palette stays the same object, because a new one renders every line again. */
export function DashboardProvider({ state, children }: ProviderProps): ReactNode {
  const { depth } = state.ui.terminal
  const theme = findShownTheme(state)
  const palette = useMemo((): Palette => ({ theme, depth }), [theme, depth])
  return (
    <StateContext value={state}>
      <PaletteContext value={palette}>
        <TypesetterContext value={typesetterOf(state)}>
          <WidthContext value={state.ui.size.columns}>{children}</WidthContext>
        </TypesetterContext>
      </PaletteContext>
    </StateContext>
  )
}

function Frame(): ReactNode {
  const state = useDashboardState()
  const { banner, bannerRows, isFullScreen, body } = layoutDashboard(state)
  const { prompt, isHelpOpen } = state.ui.navigation
  return (
    <>
      {!isFullScreen && <Header />}
      <Banner rows={bannerRows} />
      <Box flexDirection="column" flexShrink={0} height={body.height} overflowY="hidden">
        <BannerContext value={bannerRows.length > 0 ? null : banner}>
          {isHelpOpen && state.swarm.operations.question === null ? <BodyWithHelp body={body} /> : <Body body={body} />}
        </BannerContext>
      </Box>
      {!isFullScreen && <EventStrip />}
      {state.past !== null && <PastBar past={state.past} />}
      {prompt === null ? <KeyBar /> : !isFormPrompt(prompt) && <PromptLine prompt={prompt} />}
    </>
  )
}

/** The screen stays visible around the menu, unless only a border of it would. */
function BodyWithHelp({ body }: { readonly body: Area }): ReactNode {
  const state = useDashboardState()
  const { isMenu, lines } = findHelpPage(state)
  const hasRoom = body.height - BORDER_ROWS - lines.length > BORDER_ROWS
  return (
    <>
      {isMenu && hasRoom && state.swarm.reading !== null && <Screen body={body} hasCard />}
      <Help body={body} />
    </>
  )
}

/** The screen, and over it the card that receives the keys. */
function Body({ body }: { readonly body: Area }): ReactNode {
  const state = useDashboardState()
  const hasScreen = state.swarm.reading !== null || currentView(state).screen.kind === 'contexts'
  const card = drawFrontCard(state, body)
  if (!hasScreen) return card ?? <NoDataCard body={body} recoverySteps={explainHarmlessRecovery(state)} />
  return (
    <>
      <CardSubjectsContext value={card === null ? null : listCardSubjects(state)}>
        <Screen body={body} hasCard={card !== null} />
      </CardSubjectsContext>
      {card}
    </>
  )
}

function drawFrontCard(state: State, body: Area): ReactNode {
  const { prompt } = state.ui.navigation
  const { question } = state.swarm.operations
  if (question !== null) return <QuestionCard body={body} openQuestion={question} />
  if (isFormPrompt(prompt)) return <FormCard body={body} prompt={prompt} definition={findFormDefinition(prompt)} />
  const recovery = visibleRecoveryCard(state)
  return recovery === null ? null : <RecoveryCard body={body} content={recovery} />
}

function TooSmall({ size }: { readonly size: TerminalSize }): ReactNode {
  return (
    <Box flexDirection="column" flexShrink={0}>
      <Line look={STRONG}>The terminal is too small</Line>
      <Line>{`it has ${size.columns}x${size.rows},`}</Line>
      <Line>{`swarmtop needs ${MIN_TERMINAL_SIZE.columns}x${MIN_TERMINAL_SIZE.rows}`}</Line>
      <Line>q quits. Try:</Line>
      <Line look={STRONG}>swarmtop status</Line>
    </Box>
  )
}
