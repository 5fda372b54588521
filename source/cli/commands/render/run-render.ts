import { stat } from 'node:fs/promises'
import { EXIT_FAILED, EXIT_INPUT, EXIT_OK, EXIT_USAGE } from '../../../basics/exit-codes.ts'
import { visibleText } from '../../../basics/visible-text.ts'
import { isRenderedHeader } from '../../../demo/cast/cast.ts'
import { readFirstChunk } from '../../../files/open-file.ts'
import { checkReplaceable, replaceFile } from '../../../files/write-file.ts'
import { exitOnSignals } from '../../../process/exit-process.ts'
import { limitHeapGrowth } from '../../../process/limit-memory.ts'
import { printMessage } from '../../../process/messages.ts'
import { createProgressLine } from '../../../process/progress-line.ts'
import type { SaveCompileCache } from '../../loader/compile-cache.ts'
import type { RenderOptions } from '../../parser/parsed-command.ts'
import type { OutputName, PreparedFile, RenderError } from './prepared-render.ts'
import { isCastName, renderFiles } from './render-files.ts'

const EXIT_CODES = { failed: EXIT_FAILED, usage: EXIT_USAGE, input: EXIT_INPUT } as const satisfies Record<
  RenderError['errorKind'],
  number
>

/** A tape runs this long before the heap is limited. V8 refuses a compile cache that is saved after that. */
const WARM_UP_MS = 2000

const showProgress = createProgressLine(process.stderr)
const eraseProgress = (): void => showProgress(null)

/** Renders a tape or a cast, writes its files and prints their names and sizes. Resolves with the exit code. */
export async function runRender(options: RenderOptions, saveCompileCache: SaveCompileCache): Promise<number> {
  const endWarmUp = () => {
    saveCompileCache(false)
    limitHeapGrowth()
  }
  if (isCastName(options.file)) limitHeapGrowth()
  else setTimeout(endWarmUp, WARM_UP_MS).unref()
  // Ctrl+C must remove the progress line and the draft of a file.
  exitOnSignals()
  process.once('exit', eraseProgress)
  const target = { checkFile, saveFile, showNotice: printError, showProgress }
  const error = await renderFiles(options, target).finally(eraseProgress)
  if (error === null) return EXIT_OK
  printError(error.text)
  return EXIT_CODES[error.errorKind]
}

/** A tape can write its files again. The cast of a real terminal can't be made again, so it is never replaced. */
async function checkFile({ file, kind, isFromTape }: OutputName): Promise<string | null> {
  const reason = await checkReplaceable(file, { makesFolder: isFromTape })
  const isExistingCast = kind === 'cast' && (await stat(file).catch(() => null))?.isFile()
  if (reason !== null || !isExistingCast) return reason
  const [header = ''] = String(await readFirstChunk(file)).split('\n', 1)
  return isRenderedHeader(header) ? null : 'it exists, and render has not written it; choose another name'
}

/** A picture of real data is private even if it replaces a public one, which may have shown a simulation. */
async function saveFile(
  { file, isFromTape, hasRealData }: PreparedFile,
  content: AsyncIterable<string | Uint8Array>,
): Promise<string | null> {
  const reason = await replaceFile(file, content, { makesFolder: isFromTape, isPublic: !hasRealData })
  eraseProgress()
  if (reason === null) process.stdout.write(`${visibleText(file)} ${formatFileSize((await stat(file)).size)}\n`)
  return reason
}

function formatFileSize(bytes: number): string {
  return bytes < 1024 ? `${bytes} bytes` : `${(bytes / 1024).toFixed(1)} KiB`
}

function printError(text: string): void {
  eraseProgress()
  printMessage(text.split('\n'))
}
