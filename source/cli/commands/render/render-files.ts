import { basename } from 'node:path'
import { listNames } from '../../../basics/name-lists.ts'
import { formatShellCommand } from '../../../basics/shell-command.ts'
import { measureCast } from '../../../demo/cast/cast.ts'
import { CastSpool } from '../../../demo/cast/cast-spool.ts'
import {
  findOutputKind,
  formatOutput,
  formatOutputKinds,
  hasPixels,
  isVideo,
  OUTPUT_KINDS,
} from '../../../demo/output-files.ts'
import type { FallbackFont } from '../../../demo/pixels/font.ts'
import { isGifForVideo } from '../../../demo/pixels/gif-format.ts'
import { RenderFailed } from '../../../demo/render-failed.ts'
import { explainFileError } from '../../../files/file-error.ts'
import { type FileStream, openFile, readFirstChunk } from '../../../files/open-file.ts'
import { decodeText } from '../../../files/read-text-file.ts'
import { isNameTaken } from '../../../files/write-file.ts'
import type { ShowProgress } from '../../../process/progress-line.ts'
import type { RenderOptions } from '../../parser/parsed-command.ts'
import type { OutputName, PreparedFile, PreparedRender, RenderError, RenderInput } from './prepared-render.ts'
import { formatRenderProgress } from './prepared-render.ts'
import { renderCast } from './render-cast.ts'
import { renderTape } from './render-tape.ts'

/** `checkFile` and `saveFile` resolve with null, or with a clause that says why the file can't be written. */
type RenderTarget = {
  readonly checkFile: (output: OutputName) => Promise<string | null>
  readonly saveFile: (output: PreparedFile, content: AsyncIterable<string | Uint8Array>) => Promise<string | null>
  readonly showNotice: (text: string) => void
  readonly showProgress: ShowProgress
}

/** Renders a tape or a cast. Resolves with null if all files are saved. The same input results in the same bytes. */
export async function renderFiles(options: RenderOptions, target: RenderTarget): Promise<RenderError | null> {
  const outputs: OutputName[] = []
  for (const file of options.outputs) {
    const kind = findOutputKind(file)
    if (kind === null)
      return refuseFlags(
        `--output must end in ${formatOutputKinds(OUTPUT_KINDS)}, as in --output demo.gif, not "${file}"`,
      )
    outputs.push({ file, kind, isFromTape: false })
  }
  const spools: CastSpool[] = []
  const createSpool = () => {
    const spool = new CastSpool()
    spools.push(spool)
    return spool
  }
  const checkOutputs = async (names: readonly OutputName[]): Promise<void> => {
    for (const output of names) throwIfUnwritable(output, await target.checkFile(output))
  }
  try {
    const font = options.fontFile === null ? undefined : await loadFont(options.fontFile)
    const prepared = await prepareFiles(options, {
      outputs,
      createSpool,
      checkOutputs,
      showProgress: target.showProgress,
    })
    if (!prepared.ok) return prepared
    prepared.notices.forEach(target.showNotice)
    await saveFiles(prepared.files, font, target)
    return null
  } catch (error) {
    if (error instanceof RenderFailed) return { ok: false, errorKind: 'input', text: error.message }
    throw error
  } finally {
    await Promise.all(spools.map(spool => spool.close()))
  }
}

export const isCastName = (file: string): boolean => /\.cast$/i.test(file)

const refuseFlags = (text: string): RenderError => ({ ok: false, errorKind: 'usage', text })

/** The parser is large, so only `--font` loads it. */
const loadFont = async (file: string): Promise<FallbackFont> =>
  (await import('../../../demo/pixels/fallback-font.ts')).readFallbackFont(file)

function throwIfUnwritable({ file }: OutputName, reason: string | null): void {
  if (reason !== null) throw new RenderFailed(`Can't write ${file}: ${reason}`)
}

async function prepareFiles(options: RenderOptions, input: Omit<RenderInput, 'bytes'>): Promise<PreparedRender> {
  const { file, fromMs, toMs, speed, maxPauseMs } = options
  const kind = findOutputKind(file)
  if (kind !== null && hasPixels(kind))
    return refuseFlags(`${file} is neither a tape nor a cast: to write it, use --output ${file}`)
  const { start, bytes, close } = await openInput(file)
  try {
    // A pipe has no extension, so the content decides too: a tape can't begin with a brace.
    if (isCastName(file) || start.startsWith('{')) return await renderCast(options, { ...input, bytes })
    if ((fromMs ?? toMs ?? speed ?? maxPauseMs) === null) return await renderTape(options, { ...input, bytes })
    return refuseFlags(
      '--from, --to, --speed and --max-pause only work with a cast: a tape has Hide, Show and Set PlaybackSpeed',
    )
  } finally {
    close()
  }
}

/** Opens a file or a pipe, and reads the start of its text. `bytes` has all of it, and throws `RenderFailed`. */
async function openInput(file: string) {
  let stream: FileStream | undefined
  async function* readChunks(): AsyncGenerator<Buffer> {
    try {
      stream = await openFile(file)
      yield* stream
    } catch (error) {
      throw new RenderFailed(`Can't read ${file}: ${explainFileError(error)}`)
    }
  }
  const chunks = readChunks()
  const first: Buffer = (await chunks.next()).value ?? Buffer.alloc(0)
  async function* readAll(): AsyncGenerator<Buffer> {
    yield first
    yield* chunks
  }
  return { start: decodeText(first).trimStart(), bytes: readAll(), close: () => stream?.destroy() }
}

async function saveFiles(
  files: readonly PreparedFile[],
  font: FallbackFont | undefined,
  { saveFile, showNotice, showProgress }: RenderTarget,
): Promise<void> {
  const missing = new Set<string>()
  const onMissingCharacter = (character: string) => void (missing.size < MAX_MISSING && missing.add(character))
  const save = async (output: PreparedFile): Promise<PreparedFile> => {
    const { file, kind, demo } = output
    const { durationMs } = await measureCast(demo.cast)
    const onPlayed = (at: number): void =>
      showProgress(formatRenderProgress(`Writing ${basename(file)}`, at, durationMs))
    const content = formatOutput(kind, { ...demo, cast: { ...demo.cast, onPlayed } }, { font, onMissingCharacter })
    throwIfUnwritable(output, await saveFile(output, content))
    return output
  }
  const videos = files.filter(({ kind }) => isVideo(kind))
  for (const output of files.filter(({ kind }) => !isVideo(kind))) await save(output)
  let gif = files.find(({ kind, demo }) => kind === 'gif' && demo === videos[0]?.demo)
  for (const video of videos) {
    gif ??= await save({ ...video, file: await nameGifFor(video.file) })
    showNotice(`To make ${video.file}, run: ${formatConversion(gif.file, video.file)}`)
  }
  if (missing.size > 0) {
    const characters = listNames([...missing], MAX_LISTED_MISSING)
    showNotice(
      font === undefined
        ? `Drew a box for characters that the font lacks: ${characters}. Add a font with --font FILE, or write an SVG`
        : `Drew a box for characters that ${font.file} lacks too: ${characters}. Choose another --font, or write an SVG`,
    )
  }
}

const MAX_LISTED_MISSING = 8
/** Limits the memory: a damaged cast can have endless combinations of letters and accents. */
const MAX_MISSING = 100_000

/** The user has not named this GIF, so it replaces only an earlier GIF for a video. */
async function nameGifFor(video: string): Promise<string> {
  for (let number = 1; ; number += 1) {
    const gif = video.replace(/\.\w+$/, number === 1 ? '.gif' : `-${number}.gif`)
    if (!(await isNameTaken(gif)) || isGifForVideo(await readFirstChunk(gif))) return gif
  }
}

/** Players need this pixel format, and it needs an even width and height. */
const formatConversion = (gif: string, video: string): string =>
  formatShellCommand(['ffmpeg', '-i', gif, '-vf', 'fps=30,pad=ceil(iw/2)*2:ceil(ih/2)*2', '-pix_fmt', 'yuv420p', video])
