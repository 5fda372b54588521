import type { Area } from '../area.ts'
import { type Row, span } from '../text/row.ts'
import type { Typesetter } from '../text/typesetter.ts'
import { FAINT, type Look, PLAIN, QUIET } from '../theme/theme.ts'
import type { Charts } from './load-charts.ts'

/** The present value of a node or a service. */
export type LegendEntry = {
  readonly name: string
  /** The look of its line. `null` if it has none. */
  readonly lineLook: Look | null
  /** 1 fills the gauge. `null`: `text` says why there is no number. */
  readonly share: number | null
  readonly text: string
  readonly textLook: Look
}

/** The entries that fit, and a last row that counts the others. */
export type Legend = {
  readonly entries: readonly LegendEntry[]
  readonly rest: string
  /** Fill the rows that the entries leave. */
  readonly footnotes?: readonly Row[]
  readonly rows: number
  readonly nameWidth: number
  readonly gaugeWidth: number
  readonly textWidth: number
  /** Of one column, and of all. Each begins with a gap. */
  readonly columnWidth: number
  readonly width: number
}

/** Takes several columns if the entries need them. Gauges are left out before names are cut. */
export function layOutLegend(
  { measure, shorten }: Typesetter,
  all: readonly LegendEntry[],
  { width, height: rows }: Area,
  formatRest: (hidden: readonly LegendEntry[]) => string,
): Legend {
  const candidates = all.slice(0, rows * MAX_COLUMNS)
  const longest = (texts: readonly string[]) => Math.max(0, ...texts.map(measure))
  const textWidth = longest(candidates.flatMap(({ share, text }) => (share === null ? [] : text)))
  const reasonWidth = longest(candidates.flatMap(({ share, text }) => (share === null ? text : [])))
  const leastValueWidth = Math.max(textWidth, reasonWidth)
  const fullNameWidth = longest(candidates.map(({ name }) => name))
  const nameWidth = Math.min(fullNameWidth, Math.max(MIN_NAME_WIDTH, width - MARGINS - leastValueWidth))
  const leastWidth = MARGINS + nameWidth + Math.max(reasonWidth, textWidth + MIN_GAUGE_WIDTH + 1)
  const columns = Math.max(1, Math.min(MAX_COLUMNS, Math.ceil(all.length / rows), Math.floor(width / leastWidth)))
  const spare = Math.floor(width / columns) - MARGINS - nameWidth - textWidth - 1
  const gaugeWidth = spare < MIN_GAUGE_WIDTH ? 0 : Math.min(MAX_GAUGE_WIDTH, spare)
  const columnWidth = MARGINS + nameWidth + Math.max(reasonWidth, textWidth + (gaugeWidth && gaugeWidth + 1))
  const shown = all.slice(0, all.length > columns * rows ? columns * rows - 1 : all.length)
  const shortName = shorten(
    shown.map(({ name }) => name),
    nameWidth,
  )
  return {
    entries: shown.map(entry => ({ ...entry, name: shortName(entry.name) })),
    rest: shown.length < all.length ? formatRest(all.slice(shown.length)) : '',
    ...{ rows, nameWidth, gaugeWidth, textWidth, columnWidth },
    width: all.length === 0 ? 0 : columns * columnWidth,
  }
}

const GAP = '  '
/** The gap, the dot, and a blank on each side of the name. */
const MARGINS = GAP.length + 3
const MAX_COLUMNS = 3
const MIN_NAME_WIDTH = 6
const MIN_GAUGE_WIDTH = 4
const MAX_GAUGE_WIDTH = 12

/** `● node4 ■■■■·· 63%`, from top to bottom and then in the next column. */
export function drawLegend(charts: Charts, { fit, glyphs }: Typesetter, legend: Legend): readonly Row[] {
  const { entries, rest, footnotes = [], rows, nameWidth, gaugeWidth, textWidth, columnWidth } = legend
  const shares = entries.map(({ share }) => share ?? 0)
  const filled = gaugeWidth === 0 ? [] : charts.drawGauges(shares, gaugeWidth)
  const cells = entries.map(({ name, lineLook, share, text, textLook }, index): Row => {
    const full = filled[index] ?? 0
    const gauge = [
      span(glyphs.meter.full.repeat(full), lineLook ?? QUIET),
      span(`${glyphs.meter.empty.repeat(gaugeWidth - full)}${gaugeWidth === 0 ? '' : ' '}`, FAINT),
    ]
    return [
      span(`${GAP}${lineLook === null ? ' ' : glyphs.dot} `, lineLook ?? PLAIN),
      ...fit([span(name, lineLook ?? PLAIN)], nameWidth),
      span(' '),
      ...(share === null ? [span(text, textLook)] : [...gauge, span(text.padStart(textWidth), textLook)]),
    ]
  })
  const listed = rest === '' ? cells : [...cells, [span(GAP + rest, QUIET)]]
  const notes = [[], ...footnotes].slice(0, Math.max(0, rows - listed.length)).map(row => [span(GAP), ...row])
  const all = [...listed, ...notes]
  return Array.from({ length: rows }, (_, row) =>
    all.filter((_cell, index) => index % rows === row).flatMap(cell => fit(cell, columnWidth)),
  )
}
