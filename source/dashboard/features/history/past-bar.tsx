import type { ReactNode } from 'react'
import { addMargins, mergeSpans, type Row, type Span, span } from '../../../text/row.ts'
import type { Glyphs } from '../../../text/theme/glyphs.ts'
import { BADGE, DANGER, KEY, type Look, PLAIN, QUIET, WARNING } from '../../../text/theme/theme.ts'
import { Bar } from '../../components/bar.tsx'
import { useDashboardState, useTypesetter, useWidth } from '../../components/contexts.ts'
import { formatClockTime } from '../../state/calendar.ts'
import { toDisplayTime } from '../../state/display-clock.ts'
import type { PastState, State } from '../../state/state.ts'
import { typesetterOf } from '../../state/typesetting.ts'
import { PAST_SIGNS, type PastCell, type PastSign, pastCells } from './past-cells.ts'
import { liveStatusRow } from './past-text.ts'

/**
 * The bar above the keys: playback, the recorded period with the current moment and all problems, and the live
 * connection. A legend explains the signs if there is room.
 */
export function PastBar({ past }: { readonly past: PastState }): ReactNode {
  const state = useDashboardState()
  const { measure, glyphs } = useTypesetter()
  const playback = addMargins([playSpan(past, glyphs)])
  const present = liveStatusRow(past, glyphs)
  const connection = present.length === 0 ? [span(' ')] : addMargins([span(' '), ...present])
  const room = useWidth() - measure([...playback, ...connection])
  return <Bar left={[...playback, ...spanRow(state, past, room)]} right={connection} />
}

function playSpan({ isPlaying, speed }: PastState, { times }: Glyphs): Span {
  return isPlaying ? span(` PLAYING ${times}${speed} `, BADGE) : span(`paused ${times}${speed} `, WARNING)
}

/** The time line with its start, its end and its legend, as far as they fit. */
function spanRow(state: State, { outline }: PastState, room: number): Row {
  if (outline === null) return []
  const cells = (width: number) => pastCells(outline, state.now, width)
  const { measure, glyphs } = typesetterOf(state)
  const { barStart, barEnd } = glyphs
  const clock = (at: number) => formatClockTime(toDisplayTime(outline.clock, at), state.ui.preferences.timeZone)
  const [first, last] = [span(`${clock(outline.from)} `, QUIET), span(` ${clock(outline.to)}`, QUIET)]
  const legend = legendRow(cells(room), glyphs)
  const detailsWidth = measure([first, last, ...legend])
  const hasLegend = room - detailsWidth >= MIN_LINE_WIDTH
  const hasTimes = room - measure([first, last]) >= MIN_LINE_WIDTH
  const usedWidth = hasLegend ? detailsWidth : hasTimes ? measure([first, last]) : 0
  const line = [span(barStart, QUIET), ...joinCells(cells(room - usedWidth - 2), glyphs), span(barEnd, QUIET)]
  if (hasLegend) return [first, ...line, last, ...legend]
  return hasTimes ? [first, ...line, last] : line
}

const MIN_LINE_WIDTH = 30

const joinCells = (cells: readonly PastCell[], glyphs: Glyphs): Row =>
  mergeSpans(
    cells.map(({ sign, isCursor }) => (isCursor ? span(glyphs.heavyBorder.left, KEY) : signSpan(sign, glyphs))),
  )

export function signSpan(sign: PastSign, { rule, starting, cross, unknown, waiting }: Glyphs): Span {
  const SIGNS: Readonly<Record<PastSign, readonly [string, Look]>> = {
    'no-quorum': ['Q', DANGER],
    election: ['L', DANGER],
    'no-answer': ['?', DANGER],
    failure: [cross, DANGER],
    'below-desired': [starting, WARNING],
    warning: [waiting, WARNING],
    unseen: [unknown === rule ? ' ' : unknown, QUIET],
    quiet: [rule, QUIET],
  }
  return span(...SIGNS[sign])
}

/** Explains only the signs on the bar. */
function legendRow(cells: readonly PastCell[], glyphs: Glyphs): Row {
  const signsOnBar = new Set(cells.map(({ sign }) => sign))
  return PAST_SIGNS.filter(([sign]) => signsOnBar.has(sign)).flatMap(([sign, name]) => {
    return [span('  '), signSpan(sign, glyphs), span(` ${name}`, PLAIN)]
  })
}
