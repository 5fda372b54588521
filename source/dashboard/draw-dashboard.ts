import { questionCard } from './actions/question-card.ts'
import { noDataCard } from './connection/no-data-card.ts'
import type { Area } from './drawing/area.ts'
import { type Card, coverWithCard } from './drawing/card.ts'
import { paintRow } from './drawing/paint.ts'
import { type Row, span } from './drawing/row.ts'
import { nodeDomain } from './drawing/short-names.ts'
import { type Looks, QUIET, STRONG, type TerminalLooks } from './drawing/theme.ts'
import { eventStripRows } from './event-strip.ts'
import { isFormPrompt } from './forms/form.ts'
import { formCard } from './forms/form-card.ts'
import { drawHeader } from './header.ts'
import { helpPanelRows } from './help.ts'
import { pastBarRow } from './history/past-bar.ts'
import { keyBarRow } from './key-bar.ts'
import { layoutDashboard } from './layout-dashboard.ts'
import { drawPanels } from './place-panels.ts'
import { visibleRecoveryCard } from './recovery/recovery.ts'
import { recoveryCard } from './recovery/recovery-card.ts'
import { lacksTasks } from './state/live-state.ts'
import { currentView } from './state/screen.ts'
import type { State } from './state/state.ts'
import { isTerminalTooSmall, MIN_TERMINAL_SIZE, type TerminalSize } from './state/terminal-size.ts'

/** The lines of the screen with their colours. It is exactly as large as the terminal, so nothing wraps or scrolls. */
export type Frame = readonly string[]

/** Draws one frame from the state alone, without a clock or effects. */
export function drawDashboard(state: State, terminal: TerminalLooks): Frame {
  const cluster = state.swarm.reading?.cluster
  const looks: Looks = {
    ...terminal,
    theme: state.ui.preferences.theme,
    nodeDomain: cluster === undefined ? '' : nodeDomain(cluster),
  }
  const { size } = state.ui
  const rows = isTerminalTooSmall(size) ? tooSmallRows(size) : dashboardRows(state, looks)
  return rows.map(row => paintRow(row, size.columns, looks))
}

function dashboardRows(state: State, looks: Looks): readonly Row[] {
  const { banner, isFullScreen, body, stripRows } = layoutDashboard(state, looks)
  return [
    ...(isFullScreen ? [] : [drawHeader(state, looks)]),
    ...(banner === null ? [] : [banner]),
    ...bodyRows(state, body, looks),
    ...(isFullScreen ? [] : eventStripRows(state, stripRows, looks)),
    ...(state.past === null ? [] : [pastBarRow(state, state.past, looks)]),
    keyBarRow(state, looks),
  ]
}

/** The screen, and over it the cards. The last card receives the keys. */
function bodyRows(state: State, body: Area, looks: Looks): readonly Row[] {
  if (state.ui.navigation.isHelpOpen && state.swarm.operations.question === null) {
    return helpPanelRows(state, body, looks)
  }
  const screen = hasScreen(state) ? screenRows(state, body, looks) : []
  return listCards(state, body, looks).reduce<readonly Row[]>(
    (below, card) => coverWithCard(below, card, body, looks),
    Array.from({ length: body.height }, (_, index) => screen[index] ?? []),
  )
}

const hasScreen = (state: State): boolean =>
  state.swarm.reading !== null || currentView(state).screen.kind === 'contexts'

/** Without a live connection, the data is stale and loses its colours. */
function screenRows(state: State, body: Area, looks: Looks): readonly Row[] {
  const rows = drawPanels(state, body, looks)
  return state.swarm.polling.link.kind === 'live' || lacksTasks(state)
    ? rows
    : rows.map(row => row.map(({ text }) => span(text, QUIET)))
}

function listCards(state: State, body: Area, looks: Looks): readonly Card[] {
  const { prompt } = state.ui.navigation
  const { question } = state.swarm.operations
  if (!hasScreen(state) && question === null && !isFormPrompt(prompt)) return [noDataCard(state, body, looks)]
  const recovery = visibleRecoveryCard(state)
  return [
    ...(recovery === null ? [] : [recoveryCard(state, recovery, body, looks)]),
    ...(isFormPrompt(prompt) ? [formCard(state, prompt, body, looks)] : []),
    ...(question === null ? [] : [questionCard(state, question, body, looks)]),
  ]
}

const tooSmallRows = ({ columns, rows }: TerminalSize): readonly Row[] =>
  [
    [span('The terminal is too small', STRONG)],
    [span(`it has ${columns}x${rows},`)],
    [span(`swarmtop needs ${MIN_TERMINAL_SIZE.columns}x${MIN_TERMINAL_SIZE.rows}`)],
    [span('q quits')],
    ...Array.from({ length: rows }, () => []),
  ].slice(0, rows)
