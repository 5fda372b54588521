import { formatBars } from './chart/bars.ts'
import type { Row } from './text/row.ts'
import { span } from './text/row.ts'
import type { Typesetter } from './text/typesetter.ts'
import type { Look } from './theme/theme.ts'
import { DANGER, FAINT, PLAIN, WARNING } from './theme/theme.ts'

/** `■■■■···· 31%`, in `width` cells. Without room for a bar, the height of one block shows the share. */
export function meterRow({ glyphs, isCoarse }: Typesetter, { share, label, look }: Meter, width: number): Row {
  const barLook = share >= DANGER_SHARE ? DANGER : share >= WARNING_SHARE ? WARNING : look
  const labelLook = barLook === look ? PLAIN : barLook
  if (label.length >= width) return [span(label, labelLook)]
  const cells = width - Math.max(LABEL_WIDTH, label.length)
  const filled = Math.min(cells, Math.max(share > 0 ? 1 : 0, Math.round(share * cells)))
  const bar =
    cells < MIN_BAR_CELLS
      ? [span(formatBars([share], 1, isCoarse), barLook)]
      : [span(glyphs.meter.full.repeat(filled), barLook), span(glyphs.meter.empty.repeat(cells - filled), FAINT)]
  const rest = width - (cells < MIN_BAR_CELLS ? 1 : cells)
  return [...bar, span(label.padStart(rest), labelLook)]
}

/** `share`: 1 fills the bar. `look`: of a bar that is not nearly full. */
export type Meter = { readonly share: number; readonly label: string; readonly look: Look }

const WARNING_SHARE = 0.8
const DANGER_SHARE = 0.95
/** Fits ` 100%`. */
const LABEL_WIDTH = 5
export const MIN_BAR_CELLS = 4
