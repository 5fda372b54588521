import { type Row, type Span, span } from '../../text/row.ts'
import type { Glyphs } from '../../text/theme/glyphs.ts'
import { FAINT, gradientLook, type Look, levelLook, PLAIN, QUIET } from '../../text/theme/theme.ts'
import type { Typesetter } from '../../text/typesetter.ts'

/** `■■■■···· 31%`, in `width` cells. Without room for a bar, only the label. */
export function meterRow(typesetter: Typesetter, { share, label, look, isLowerBound }: Meter, width: number): Row {
  const labelLook = levelLook(share, PLAIN)
  const labelWidth = typesetter.measure(label)
  const alignRight = (cells: number): string => ' '.repeat(Math.max(0, cells - labelWidth)) + label
  if (width - LABEL_WIDTH < MIN_BAR_CELLS) return [span(alignRight(width), labelLook)]
  const cells = width - Math.max(LABEL_WIDTH + (isLowerBound ? typesetter.measure('≥') : 0), labelWidth)
  return [...drawShareBar(typesetter, share, look, cells), span(alignRight(width - cells), labelLook)]
}

/** The bar of a share, which warns when it is nearly full. A quiet one, for reserved resources, has no gradient. */
export const drawShareBar = ({ glyphs }: Typesetter, share: number, look: Look, cells: number): Row =>
  drawMeterBar(glyphs, { share, look: levelLook(share, look), hasGradient: look !== QUIET }, cells)

/**
 * `■■■■····`. Unless `litCount` is given, a cell is lit if the share covers at least half of it. In a gradient, the last
 * lit cell has the colour of the share itself, so that the bar warns exactly when its label does.
 */
export function drawMeterBar(
  { meter: { full, empty } }: Glyphs,
  { share, look, hasGradient }: MeterBar,
  cells: number,
  litCount = Math.min(cells, Math.round(share * cells)),
): Row {
  const drawCell = (number: number): Span =>
    span(full, gradientLook(number === litCount ? share : number / cells, look))
  const lit = hasGradient
    ? Array.from({ length: litCount }, (_, index) => drawCell(index + 1))
    : [span(full.repeat(litCount), look)]
  return [...lit, span(empty.repeat(cells - litCount), FAINT)]
}

/** `share`: 1 fills the bar. */
export type MeterBar = { readonly share: number; readonly look: Look; readonly hasGradient?: boolean }

export type Meter = {
  /** 1 fills the bar. */
  readonly share: number
  readonly label: string
  /** Of a bar that is not nearly full. */
  readonly look: Look
  /** The bar leaves room for the `≥` of the label. */
  readonly isLowerBound?: boolean
}

/** Fits ` 100%`. */
const LABEL_WIDTH = 5
export const MIN_BAR_CELLS = 4
