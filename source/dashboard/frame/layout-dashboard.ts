import type { Row } from '../../text/row.ts'
import type { Area } from '../components/area.ts'
import { isFormPrompt } from '../features/forms/form.ts'
import { visibleRecoveryCard } from '../features/recovery/recovery.ts'
import { isLogFullScreen } from '../screens/logs/log-options.ts'
import { currentView } from '../state/screen.ts'
import type { State } from '../state/state.ts'
import { bodySize } from '../state/terminal-size.ts'
import { typesetterOf } from '../state/typesetting.ts'
import { BANNER_SIGN } from './banner.tsx'
import { bannerRow } from './connection-text.ts'

/** The parts of a frame. `bodyTop`: the first row of the body. The event strip follows the body. */
export type DashboardLayout = {
  readonly banner: Row | null
  /** The rows below the header. The overview has the banner among its problems, unless something covers them. */
  readonly bannerRows: readonly Row[]
  /** A log fills the screen: there is no header and no event strip. */
  readonly isFullScreen: boolean
  readonly body: Area
  readonly bodyTop: number
}

/** Used for drawing and for mouse events. */
export function layoutDashboard(state: State): DashboardLayout {
  const banner = state.swarm.reading === null ? null : bannerRow(state)
  const isFullScreen = isLogFullScreen(state)
  const bannerRows = banner === null ? [] : layOutBanner(state, banner)
  const { columns, rows } = bodySize(state.ui.size, isFullScreen, bannerRows.length + countPastBarRows(state))
  return {
    banner,
    bannerRows,
    isFullScreen,
    body: { width: columns, height: rows },
    bodyTop: (isFullScreen ? 0 : 1) + bannerRows.length,
  }
}

/** The screen of the swarm has the whole text. */
function layOutBanner(state: State, banner: Row): readonly Row[] {
  const { kind } = currentView(state).screen
  if (isBodyCovered(state) || (kind !== 'overview' && kind !== 'swarm')) return [banner]
  const { columns, rows } = state.ui.size
  const maxRows = Math.ceil(rows / 3)
  return kind === 'overview' ? [] : typesetterOf(state).wrap(banner, columns - BANNER_SIGN.length, { maxRows })
}

function isBodyCovered(state: State): boolean {
  const { isHelpOpen, prompt } = state.ui.navigation
  return (
    isHelpOpen ||
    isFormPrompt(prompt) ||
    state.swarm.operations.question !== null ||
    visibleRecoveryCard(state) !== null
  )
}

/** In history, the time bar takes one row above the keys. */
const countPastBarRows = ({ past }: State): number => (past === null ? 0 : 1)
