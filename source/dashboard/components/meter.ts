import { type Row, span } from '../../text/row.ts'
import { FAINT, type Look, levelLook, PLAIN } from '../../text/theme/theme.ts'
import type { Typesetter } from '../../text/typesetter.ts'

/** `■■■■···· 31%`, in `width` cells. Without room for a bar, only the label. */
export function meterRow(typesetter: Typesetter, { share, label, look }: Meter, width: number): Row {
  const labelLook = levelLook(share, PLAIN)
  const cells = width - Math.max(LABEL_WIDTH, label.length)
  if (cells < MIN_BAR_CELLS) return [span(label.padStart(width), labelLook)]
  return [...drawShareBar(typesetter, share, look, cells), span(label.padStart(width - cells), labelLook)]
}

/** The bar of a used share, which warns when it is nearly full. */
export const drawShareBar = (typesetter: Typesetter, share: number, look: Look, cells: number): Row =>
  drawMeterBar(typesetter, share, levelLook(share, look), cells)

/** `■■■■····`. A cell is lit if the share covers at least half of it. */
export function drawMeterBar({ glyphs }: Typesetter, share: number, look: Look, cells: number): Row {
  const filled = Math.min(cells, Math.round(share * cells))
  return [span(glyphs.meter.full.repeat(filled), look), span(glyphs.meter.empty.repeat(cells - filled), FAINT)]
}

/** `share`: 1 fills the bar. `look`: of a bar that is not nearly full. */
export type Meter = { readonly share: number; readonly label: string; readonly look: Look }

/** Fits ` 100%`. */
const LABEL_WIDTH = 5
export const MIN_BAR_CELLS = 4
