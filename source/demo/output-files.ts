import { assertNever } from '../basics/assert-never.ts'
import { formatAlternatives } from '../basics/name-lists.ts'
import { type Cast, formatCast, measureCast } from './cast/cast.ts'
import { DARK_WINDOW, LIGHT_WINDOW } from './picture/palette.ts'
import { castToGif, castToPng } from './pixels/cast-to-pixels.ts'
import type { PixelSettings } from './pixels/picture-layout.ts'
import type { PaintOptions } from './pixels/window-painter.ts'
import { castToSvg } from './svg/cast-to-svg.ts'

export type OutputKind = (typeof OUTPUT_KINDS)[number]

/** For a video, swarmtop writes the GIF from which ffmpeg makes it. */
export const OUTPUT_KINDS = ['gif', 'png', 'svg', 'cast', 'txt', 'mp4', 'webm'] as const

export const isVideo = (kind: OutputKind): boolean => kind === 'mp4' || kind === 'webm'
export const hasPixels = (kind: OutputKind): boolean => kind === 'gif' || kind === 'png' || isVideo(kind)

/** Returns the kind for the file's extension. Null if it is not supported. */
export function findOutputKind(file: string): OutputKind | null {
  return OUTPUT_KINDS.find(kind => file.toLowerCase().endsWith(`.${kind}`) && file.length > kind.length + 1) ?? null
}

/** `.gif, .png or .svg`: those that swarmtop writes itself. */
export const formatOutputKinds = (kinds: readonly OutputKind[]): string =>
  formatAlternatives(kinds.filter(kind => !isVideo(kind)).map(kind => `.${kind}`))

/** The content of files: a whole demo, or one screenshot. `stillFraction`: as in the settings of a tape. */
export type Demo = {
  readonly cast: Cast
  readonly readLastScreen: () => Promise<string>
  readonly settings: PixelSettings
  readonly stillFraction: number | null
}

/** Yields the content of a file in parts. Throws `RenderFailed` if it exceeds a limit. */
export async function* formatOutput(
  kind: OutputKind,
  { cast, readLastScreen, settings, stillFraction }: Demo,
  { font, onMissingCharacter }: Omit<PaintOptions, 'window'>,
): AsyncGenerator<string | Uint8Array> {
  const stillAt = stillFraction === null ? null : Math.round((await measureCast(cast)).durationMs * stillFraction)
  const window = cast.isLight ? LIGHT_WINDOW : DARK_WINDOW
  const options = { ...settings, window, stillAt, font, onMissingCharacter }
  const painted = font === undefined ? cast : composeLetters(cast)
  switch (kind) {
    case 'gif':
    case 'mp4':
    case 'webm':
      return yield* castToGif(painted, { ...options, isForVideo: isVideo(kind) })
    case 'png':
      return yield await castToPng(painted, options)
    case 'svg':
      return yield await castToSvg(cast, {
        hasTitleBar: settings.hasTitleBar,
        window,
        ...(stillAt !== null && { stillAt }),
      })
    case 'cast':
      return yield* formatCast(cast)
    case 'txt':
      return yield `${await readLastScreen()}\n`
    default:
      return assertNever(kind)
  }
}

/** Joins the parts of decomposed Hangul syllables, as in the file names of macOS. Each part would get its own cell. */
function composeLetters(cast: Cast): Cast {
  async function* listEvents() {
    for await (const event of cast.events)
      yield event.kind === 'output' ? { ...event, data: event.data.normalize('NFC') } : event
  }
  return { ...cast, events: { [Symbol.asyncIterator]: listEvents } }
}
