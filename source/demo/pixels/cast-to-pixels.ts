import { encode as encodePng } from 'fast-png'
import { formatMemory } from '../../basics/amounts.ts'
import { isSameList } from '../../basics/objects.ts'
import { type Cast, measureCast } from '../cast/cast.ts'
import type { ScreenRow } from '../cast/headless-screen.ts'
import { findScreenAt, playCast } from '../cast/play-cast.ts'
import { RenderFailed } from '../render-failed.ts'
import { encodeGifFrame, encodeGifStart, GIF_END, MAX_GIF_DELAY, MIN_GIF_DELAY } from './gif-format.ts'
import { layOutPicture, type PixelSettings } from './picture-layout.ts'
import { type PaintOptions, WindowPainter } from './window-painter.ts'

/** `stillAt`: the moment that stands for the demo, in milliseconds since its start; null if none is chosen. */
type PixelOptions = PixelSettings & PaintOptions & { readonly stillAt: number | null }

/**
 * Draws the screen at `stillAt`, or the last one. The library compresses in JavaScript: the bytes of Node's zlib depend
 * on its version and on the processor.
 */
export async function castToPng(cast: Cast, options: PixelOptions): Promise<Uint8Array> {
  const rows = (await findScreenAt(cast, options.stillAt ?? Number.POSITIVE_INFINITY)).cells()
  const layout = layOutPicture({ columns: rows[0]?.length ?? 0, rows: rows.length }, options)
  const painter = new WindowPainter(layout, cast.title, options)
  const { width, height, pixels, palette } = painter.paint(rows)
  const image = { width, height, data: pixels, channels: 1, palette: palette.map(colour => [...colour]) }
  return encodePng(image, { zlib: { level: 9 } })
}

/**
 * Draws a GIF that repeats forever, frame by frame. It begins at `stillAt`, because viewers that do not play it show
 * its first frame.
 */
export async function* castToGif(
  cast: Cast,
  options: PixelOptions & { readonly isForVideo?: boolean },
): AsyncGenerator<Uint8Array> {
  const { durationMs, ...size } = await measureCast(cast)
  const layout = layOutPicture(size, options)
  const painter = new WindowPainter(layout, cast.title, options)
  yield encodeGifStart(layout.width, layout.height, options.isForVideo)
  let byteCount = 0
  for await (const { rows, delay } of listScreens(cast, durationMs, options.stillAt ?? 0)) {
    if (delay < MIN_GIF_DELAY) continue
    for (let rest = delay; rest > 0; rest -= MAX_GIF_DELAY) {
      const frame = encodeGifFrame(painter.paint(rows), Math.min(rest, MAX_GIF_DELAY))
      byteCount += frame.length
      if (byteCount > MAX_GIF_BYTES)
        throw new RenderFailed(
          `The GIF would be larger than ${formatMemory(MAX_GIF_BYTES)}: shorten the demo, or use a smaller font`,
        )
      yield frame
    }
  }
  yield GIF_END
}

const MAX_GIF_BYTES = 256 * 2 ** 20

/** `delay`: how long it is visible, in hundredths of a second. */
type TimedScreen = { readonly rows: readonly ScreenRow[]; readonly delay: number }

/** Yields the screens from `startAt` to the end, and then those before it. */
async function* listScreens(cast: Cast, durationMs: number, startAt: number): AsyncGenerator<TimedScreen> {
  yield* listScreensBetween(cast, durationMs, startAt, Number.POSITIVE_INFINITY)
  if (startAt > 0) yield* listScreensBetween(cast, durationMs, 0, startAt)
}

async function* listScreensBetween(
  cast: Cast,
  durationMs: number,
  from: number,
  to: number,
): AsyncGenerator<TimedScreen> {
  // The moments are rounded instead of the delays, so that the errors do not add up.
  const toDelay = (start: number, end: number) =>
    Math.round(Math.min(end, to) / 10) - Math.round(Math.max(start, from) / 10)
  let shown = { at: 0, rows: [] as readonly ScreenRow[] }
  for await (const frame of playCast(cast)) {
    if (frame.at > 0 && isSameList(frame.rows, shown.rows)) continue
    yield { rows: shown.rows, delay: toDelay(shown.at, frame.at) }
    if (frame.at >= to) return
    shown = frame
  }
  yield { rows: shown.rows, delay: toDelay(shown.at, Math.max(durationMs, shown.at + MIN_LAST_SCREEN_MS)) }
}

/** A cast can end with its last change. The GIF must not start again before a viewer has seen that screen. */
const MIN_LAST_SCREEN_MS = 1000
