import { formatShortDuration } from '../../../basics/durations.ts'
import type { ConnectionStatus } from '../../../recording/entry.ts'
import { type Row, type Span, span } from '../../../text/row.ts'
import type { Glyphs } from '../../../text/theme/glyphs.ts'
import { BADGE, DANGER, GOOD, WARNING } from '../../../text/theme/theme.ts'
import { formatClockTime, formatDate } from '../../state/calendar.ts'
import { displayNow } from '../../state/clock.ts'
import { liveStateOf } from '../../state/live-state.ts'
import type { PastState, State } from '../../state/state.ts'

/** ` PAST 12:03:11, 4 min ago ` or ` REPLAY 2026-11-27 12:03:11 `, by the same clock as all times on the screen. */
export function pastBadge(state: State, past: PastState): Span {
  const { timeZone } = state.ui.preferences
  const at = displayNow(state)
  const time = formatClockTime(at, timeZone)
  if (past.live === null)
    return span(past.moment === null ? ' REPLAY ' : ` REPLAY ${formatDate(at, timeZone)} ${time} `, BADGE)
  return span(` PAST ${time}, ${formatShortDuration(displayNow(liveStateOf(state)) - at)} ago `, BADGE)
}

/** The live connection, which the rest of the screen does not show while the user looks at the past. */
export function liveStatusRow({ live }: PastState, { dot, circle }: Glyphs): Row {
  if (live === null) return []
  const { link } = live.polling
  const look = link.kind === 'live' ? GOOD : link.kind === 'late' || link.kind === 'connecting' ? WARNING : DANGER
  return [span(`now: ${link.kind === 'live' ? dot : circle} ${formatLink(link)}`, look)]
}

const formatLink = (link: ConnectionStatus): string =>
  link.kind === 'no-leader' && link.phase === 'election' ? 'no leader' : LINK_WORDS[link.kind]

const LINK_WORDS: Readonly<Record<ConnectionStatus['kind'], string>> = {
  connecting: 'connecting',
  live: 'live',
  late: 'no answer',
  'no-leader': 'no quorum',
  failed: 'no answer',
}
