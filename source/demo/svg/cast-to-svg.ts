import { memoize } from '../../basics/memoize.ts'
import type { Cast } from '../cast/cast.ts'
import type { ScreenRow } from '../cast/headless-screen.ts'
import { playCast, type ScreenFrame } from '../cast/play-cast.ts'
import { DARK_WINDOW, type WindowColours } from '../picture/palette.ts'
import { RenderFailed } from '../render-failed.ts'
import { animateRows, drawAnimatedRow, nameRepeatedBlocks } from './animated-row.ts'
import { drawRow } from './draw-row.ts'
import { CELL_HEIGHT, CELL_WIDTH, escapeXml, FONT_SIZE, ShortNames } from './svg-markup.ts'

type SvgOptions = {
  /**
   * The time of the frame that is shown without animation, in milliseconds since the start. Some viewers cannot play
   * animations, and some users have turned them off. Default: the end.
   */
  readonly stillAt?: number
  readonly hasTitleBar?: boolean
  readonly window?: WindowColours
}

/**
 * Draws a recording as an animated SVG that repeats forever. It has no scripts and loads no other files. The same
 * recording gives the same bytes.
 *
 * All contents that a row ever has are drawn side by side on one strip, and a CSS animation moves the strip so that the
 * current one is visible. Rows that never change have no animation. Repeated parts are in the file only once.
 */
export async function castToSvg(cast: Cast, options: SvgOptions = {}): Promise<string> {
  const { stillAt = Number.POSITIVE_INFINITY, hasTitleBar = true, window = DARK_WINDOW } = options
  const frames = await collectFrames(cast)
  const classes = new ShortNames()
  const defaultDeclarations = `fill:${window.ink}`
  const getClass = (css: string) => (css === defaultDeclarations ? '' : ` class="${classes.assign(css)}"`)
  const animatedRows = animateRows(frames, row => drawRow(row, getClass, window))
  const columns = frames.reduce((most, { rows }) => Math.max(most, rows[0]?.length ?? 0), 0)
  const screen = { width: columns * CELL_WIDTH, height: animatedRows.length * CELL_HEIGHT }
  const windowSize = measureWindow(screen, hasTitleBar)

  const durationMs = Math.max(...animatedRows.map(({ timeline }) => timeline.at(-1)?.at ?? 0)) + LAST_FRAME_MS
  const layout = { variantOffset: Math.ceil(screen.width / 1000) * 1000, durationMs, stillAt }
  const animations = new ShortNames()
  const sharedBlocks = nameRepeatedBlocks(animatedRows)
  const rows = animatedRows.map((row, index) => drawAnimatedRow({ row, index, layout, animations, sharedBlocks }))

  return [
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${windowSize.width} ${windowSize.height}" width="${windowSize.width}" height="${windowSize.height}" role="img">`,
    `<title>${escapeXml(cast.title)}</title>`,
    `<style>\n${TEXT_STYLE}\nsvg{${defaultDeclarations}}`,
    // If the user prefers reduced motion, this rule does not apply: the animations have no duration, and nothing moves.
    `@media not (prefers-reduced-motion:reduce){.strip{animation:${durationMs}ms step-end infinite}}`,
    ...classes.entries().map(([css, name]) => `.${name}{${css}}`),
    ...animations.entries().map(([keyframes, name]) => `@keyframes ${name}{${keyframes}}`),
    '</style>',
    '<defs>',
    ...sharedBlocks.entries().map(([block, name]) => `<g id="${name}">${block}</g>`),
    '</defs>',
    drawWindow(windowSize, hasTitleBar ? cast.title : null, window),
    // The inner SVG hides everything outside of its area, such as the other parts of the strips.
    `<svg x="${windowSize.left}" y="${windowSize.top}" width="${screen.width}" height="${screen.height}" xml:space="preserve">`,
    ...rows,
    '</svg>',
    '</svg>',
    '',
  ].join('\n')
}

/** Returns all frames. Rows with the same content are the same object. */
async function collectFrames(cast: Cast): Promise<readonly ScreenFrame[]> {
  const frames: ScreenFrame[] = []
  const rowsByContent = new Map<string, ScreenRow>()
  let cellCount = 0
  const shareRow = memoize((row: ScreenRow): ScreenRow => {
    const content = JSON.stringify(row.map(cell => Object.values(cell)))
    const earlier = rowsByContent.get(content)
    if (earlier !== undefined) return earlier
    rowsByContent.set(content, row)
    cellCount += row.length
    return row
  })
  for await (const { at, rows } of playCast(cast)) {
    frames.push({ at, rows: rows.map(shareRow) })
    if (cellCount > MAX_CELLS)
      throw new RenderFailed('The demo has too many changes for an SVG: shorten it, or write a GIF')
  }
  return frames
}

/** In all different rows. They are in memory at the same time, and need about 2 GB. */
const MAX_CELLS = 8_000_000

/** The time that the last frame stays before the animation starts again. */
const LAST_FRAME_MS = 3000

const TEXT_STYLE = `text{font:${FONT_SIZE}px ui-monospace,SFMono-Regular,Menlo,Consolas,"DejaVu Sans Mono","Liberation Mono",monospace}`

type Size = { readonly width: number; readonly height: number }

/** `left` and `top`: the position of the screen in the window. */
type WindowSize = Size & { readonly left: number; readonly top: number }

const PADDING = 12
const TITLE_BAR_HEIGHT = 30

function measureWindow(screen: Size, hasTitleBar: boolean): WindowSize {
  const top = hasTitleBar ? TITLE_BAR_HEIGHT + 6 : PADDING
  return { left: PADDING, top, width: screen.width + 2 * PADDING, height: screen.height + top + PADDING }
}

/** Draws an empty window. `title`: `null` for a window without a title bar. */
function drawWindow({ width, height }: WindowSize, title: string | null, window: WindowColours): string {
  const frame = `<rect x=".5" y=".5" width="${width - 1}" height="${height - 1}" rx="8" style="fill:${window.paper};stroke:${window.border}"/>`
  return title === null ? frame : frame + drawTitleBar(width, title, window)
}

function drawTitleBar(width: number, title: string, window: WindowColours): string {
  const centreY = TITLE_BAR_HEIGHT / 2
  return [
    `<path d="M1 ${TITLE_BAR_HEIGHT}V8.5A7.5 7.5 0 0 1 8.5 1H${width - 8.5}A7.5 7.5 0 0 1 ${width - 1} 8.5V${TITLE_BAR_HEIGHT}z" style="fill:${window.bar}"/>`,
    ...[18, 36, 54].map(x => `<circle cx="${x}" cy="${centreY}" r="5" style="fill:${window.border}"/>`),
    `<text x="${width / 2}" y="${centreY + 4.5}" text-anchor="middle" style="fill:${window.title}">${escapeXml(title)}</text>`,
  ].join('')
}
