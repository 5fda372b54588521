import type { ReactNode } from 'react'
import { Bar } from '../../components/bar.tsx'
import { useDashboardState, useLooks, useWidth } from '../../components/contexts.ts'
import { addMargins, type Row, rowWidth, type Span, span } from '../../components/text/row.ts'
import {
  BADGE,
  DANGER,
  glyphsOf,
  KEY,
  type Look,
  type Looks,
  PLAIN,
  QUIET,
  WARNING,
} from '../../components/theme/theme.ts'
import { formatClockTime } from '../../state/calendar.ts'
import { toDisplayTime } from '../../state/display-clock.ts'
import type { PastState, State } from '../../state/state.ts'
import { PAST_SIGNS, type PastCell, type PastSign, pastCells } from './past-cells.ts'
import { liveStatusRow } from './past-text.ts'

/**
 * The bar above the keys: playback, the recorded period with the current moment and all problems, and the live
 * connection. A legend explains the signs if there is room.
 */
export function PastBar({ past }: { readonly past: PastState }): ReactNode {
  const state = useDashboardState()
  const looks = useLooks()
  const playback = addMargins([playSpan(past, looks)])
  const present = liveStatusRow(past, looks)
  const connection = present.length === 0 ? [span(' ')] : addMargins([span(' '), ...present])
  const room = useWidth() - rowWidth([...playback, ...connection], looks)
  return <Bar left={[...playback, ...spanRow(state, past, room, looks)]} right={connection} />
}

function playSpan({ isPlaying, speed }: PastState, looks: Looks): Span {
  const { times } = glyphsOf(looks)
  return isPlaying ? span(` PLAYING ${times}${speed} `, BADGE) : span(`paused ${times}${speed} `, WARNING)
}

/** The time line with its start, its end and its legend, as far as they fit. */
function spanRow(state: State, { outline }: PastState, room: number, looks: Looks): Row {
  if (outline === null) return []
  const cells = (width: number) => pastCells(outline, state.now, width)
  const { barStart, barEnd } = glyphsOf(looks)
  const clock = (at: number) => formatClockTime(toDisplayTime(outline.clock, at), state.ui.preferences.timeZone)
  const [first, last] = [span(`${clock(outline.from)} `, QUIET), span(` ${clock(outline.to)}`, QUIET)]
  const legend = legendRow(cells(room), looks)
  const detailsWidth = rowWidth([first, last, ...legend], looks)
  const hasLegend = room - detailsWidth >= MIN_LINE_WIDTH
  const hasTimes = room - rowWidth([first, last], looks) >= MIN_LINE_WIDTH
  const usedWidth = hasLegend ? detailsWidth : hasTimes ? rowWidth([first, last], looks) : 0
  const line = [span(barStart, QUIET), ...joinCells(cells(room - usedWidth - 2), looks), span(barEnd, QUIET)]
  if (hasLegend) return [first, ...line, last, ...legend]
  return hasTimes ? [first, ...line, last] : line
}

const MIN_LINE_WIDTH = 30

/** Joins neighbouring cells with the same look. */
function joinCells(cells: readonly PastCell[], looks: Looks): Row {
  const row: Span[] = []
  for (const cell of cells) {
    const { text, look } = cell.isCursor ? { text: cursorSign(looks), look: KEY } : signLook(cell.sign, looks)
    const last = row.at(-1)
    if (last?.look === look) row[row.length - 1] = span(last.text + text, look)
    else row.push(span(text, look))
  }
  return row
}

const cursorSign = (looks: Looks): string => glyphsOf(looks).focusedBorder.left

export function signLook(sign: PastSign, looks: Looks): { readonly text: string; readonly look: Look } {
  const { rule, starting, failed, unknown, waiting } = glyphsOf(looks)
  const SIGNS: Readonly<Record<PastSign, readonly [string, Look]>> = {
    'no-quorum': ['Q', DANGER],
    election: ['L', DANGER],
    'no-answer': ['?', DANGER],
    failure: [failed, DANGER],
    'below-desired': [starting, WARNING],
    warning: [waiting, WARNING],
    unseen: [unknown === rule ? ' ' : unknown, QUIET],
    quiet: [rule, QUIET],
  }
  const [text, look] = SIGNS[sign]
  return { text, look }
}

/** Explains only the signs on the bar. */
function legendRow(cells: readonly PastCell[], looks: Looks): Row {
  const signsOnBar = new Set(cells.map(({ sign }) => sign))
  return PAST_SIGNS.filter(([sign]) => signsOnBar.has(sign)).flatMap(([sign, name]) => {
    const { text, look } = signLook(sign, looks)
    return [span('  '), span(text, look), span(` ${name}`, PLAIN)]
  })
}
