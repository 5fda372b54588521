import { assertNever } from '../basics/assert-never.ts'
import { visibleText } from '../dashboard/components/text/visible-text.ts'
import { loadScenario } from '../dashboard/runtime/load-scenario.ts'
import { type Cast, formatCast } from '../demo/cast/cast.ts'
import { type PlayedTape, playTape, type TypedCommand } from '../demo/play-tape.ts'
import { startProgramOnSimulator } from '../demo/program-on-simulator.ts'
import { castToSvg } from '../demo/svg/cast-to-svg.ts'
import { type ParsedTape, parseTape, type ReadTape } from '../demo/tape/parse-tape.ts'
import { outputKindOf } from '../demo/tape/read-command.ts'
import { formatTapeMessage, type OutputKind, type Tape, type TapePlace, type TapeSettings } from '../demo/tape/tape.ts'
import type { VirtualTimeProgram } from '../demo/virtual-time-program.ts'
import { readTextFile } from '../files/read-text-file.ts'
import { replaceFile } from '../files/write-file.ts'
import type { ParsedCommand } from './parsed-command.ts'
import { readTapeStart } from './typed-command.ts'

const EXIT_CODES = { failed: 1, usage: 64, input: 66 } as const satisfies Record<RenderError['errorKind'], number>
type RenderError = RenderedTape & { readonly ok: false }

/** Runs a tape, writes its files and prints their names and sizes. Resolves with the exit code. */
export async function runRender({ tape, outputs }: ParsedCommand & { kind: 'render' }): Promise<number> {
  const rendered = await renderTape(tape, outputs)
  if (!rendered.ok) {
    printError(rendered.text)
    return EXIT_CODES[rendered.errorKind]
  }
  for (const notice of rendered.notices) printError(notice)
  for (const { file, content } of rendered.files) {
    const reason = await replaceFile(file, content)
    if (reason !== null) {
      printError(`Can't write ${file}: ${reason}`)
      return EXIT_CODES.input
    }
    process.stdout.write(`${visibleText(file)} ${formatFileSize(Buffer.byteLength(content))}\n`)
  }
  return 0
}

function formatFileSize(bytes: number): string {
  return bytes < 1024 ? `${bytes} bytes` : `${(bytes / 1024).toFixed(1)} KiB`
}

function printError(text: string): void {
  const lines = text.split('\n').map(line => visibleText(line))
  process.stderr.write(`swarmtop: ${lines.join('\n')}\n`)
}

export type RenderedTape =
  /** `notices`: a sentence for each command or setting of the tape that has no effect, and each unread part of its recording. */
  | { readonly ok: true; readonly files: readonly OutputFile[]; readonly notices: readonly string[] }
  /**
   * `usage`: invalid options. `input`: an error in the tape, its scenario or its recording. `failed`: a command failed.
   */
  | { readonly ok: false; readonly errorKind: 'usage' | 'input' | 'failed'; readonly text: string }

/** A file to write. `file`: the name from the tape or the command line. */
export type OutputFile = { readonly file: string; readonly content: string }

/**
 * Runs a tape and returns the files to write. `outputs` replaces the `Output` commands of the tape, but not its
 * screenshots. The same tape results in the same bytes.
 */
export async function renderTape(file: string, outputs: readonly string[] = []): Promise<RenderedTape> {
  const unknown = outputs.find(output => outputKindOf(output) === null)
  if (unknown !== undefined) {
    return {
      ok: false,
      errorKind: 'usage',
      text: `--output must end in .cast, .svg or .txt, as in --output demo.svg, not "${unknown}"`,
    }
  }
  const read = await readTape(file)
  if (!read.ok) return { ok: false, errorKind: 'input', text: read.text }
  const parsed = await parseWithIncludedTapes(read.text, file)
  if (!parsed.ok) return { ok: false, errorKind: 'input', text: parsed.text }
  const start = readTapeStart(parsed.tape)
  if (!start.ok) return { ok: false, errorKind: 'input', text: formatTapeMessage(start.error) }
  const { tape, typedCommand } = start
  const fileNames = outputs.length > 0 ? outputs : tape.outputs.map(output => output.file)
  if (fileNames.length === 0 && !tape.commands.some(({ kind }) => kind === 'screenshot')) {
    const text = `${file} has no output file: add a line such as Output demo.svg, or use --output demo.svg`
    return { ok: false, errorKind: 'input', text: [...parsed.notices.map(formatTapeMessage), text].join('\n') }
  }
  const started = await startProgramFor(tape.settings, typedCommand)
  if (!started.ok) return { ok: false, errorKind: 'input', text: started.text }
  const played = await playTape(tape, started.program, typedCommand)
  if (!played.ok) return { ok: false, errorKind: 'failed', text: played.text }
  const notices = [...parsed.notices, ...start.notices, ...played.notices].map(formatTapeMessage)
  return { ok: true, files: await createFiles(tape, played, fileNames), notices: [...started.notices, ...notices] }
}

type StartedProgram =
  | { readonly ok: true; readonly program: VirtualTimeProgram; readonly notices: readonly string[] }
  | { readonly ok: false; readonly text: string }

/** Starts the dashboard on the recording or on the scenario that the tape has chosen. */
async function startProgramFor(settings: TapeSettings, typedCommand: TypedCommand | null): Promise<StartedProgram> {
  const { scenario, scenarioPlace, recording, recordingPlace, theme } = settings
  const { isReadOnly = false, intervalMs = null } = typedCommand?.options ?? {}
  const options = { ...settings, isReadOnly, intervalMs, preferences: { theme } }
  if (recording !== null) {
    const { openReplay } = await import('../dashboard/runtime/open-replay.ts')
    const opened = await openReplay(recording)
    if (!opened.ok) return { ok: false, text: atPlace(recordingPlace, opened.text) }
    const { startProgramOnRecording } = await import('../demo/program-on-recording.ts')
    const { replay } = opened
    const notices = replay.notices.filter(notice => !replay.printedNotices.has(notice))
    return { ok: true, program: startProgramOnRecording({ ...options, replay }), notices }
  }
  const loaded = await loadScenario(scenario)
  if (loaded.ok)
    return { ok: true, program: await startProgramOnSimulator({ ...options, scenario: loaded.scenario }), notices: [] }
  // An error in the scenario's file already contains its place in that file.
  return { ok: false, text: loaded.isUsage ? atPlace(scenarioPlace, loaded.text) : loaded.text }
}

const atPlace = (place: TapePlace | null, text: string): string =>
  place === null ? text : formatTapeMessage({ place, text })

async function readTape(file: string): Promise<ReturnType<ReadTape>> {
  const read = await readTextFile(file, { maxBytes: MAX_TAPE_BYTES })
  return read.ok ? read : { ok: false, text: `Can't read ${file}: ${read.reason}` }
}

/** No tape is this long. The limit is for pipes that never end. */
const MAX_TAPE_BYTES = 1024 * 1024

/**
 * Parses the tape to find the tapes that it includes with `Source`, reads these, and parses it again with their text.
 */
async function parseWithIncludedTapes(text: string, file: string): Promise<ParsedTape> {
  const included = new Map<string, ReturnType<ReadTape>>()
  for (;;) {
    const missing = new Set<string>()
    const parsed = parseTape(text, file, name => {
      const found = included.get(name)
      if (found === undefined) missing.add(name)
      return found ?? { ok: true, text: '' }
    })
    if (missing.size === 0) return parsed
    for (const name of missing) included.set(name, await readTape(name))
  }
}

async function createFiles(
  { settings }: Tape,
  { cast, lastScreen, screenshots }: PlayedTape & { ok: true },
  fileNames: readonly string[],
): Promise<readonly OutputFile[]> {
  const outputs = fileNames.map(file => ({ file, kind: outputKindOf(file) ?? 'cast', cast, text: lastScreen }))
  const stills = screenshots.map(({ output: { file, kind }, ...content }) => ({ file, kind, ...content }))
  return Promise.all(
    [...outputs, ...stills].map(async ({ file, ...source }) => ({
      file,
      content: await formatContent(source, settings),
    })),
  )
}

type ContentSource = { readonly kind: OutputKind; readonly cast: Cast; readonly text: string }

async function formatContent(
  { kind, cast, text }: ContentSource,
  { stillFraction, hasTitleBar }: TapeSettings,
): Promise<string> {
  switch (kind) {
    case 'cast':
      return formatCast(cast)
    case 'txt':
      return `${text}\n`
    case 'svg': {
      const stillAt =
        stillFraction === null ? {} : { stillAt: Math.round((cast.events.at(-1)?.at ?? 0) * stillFraction) }
      return castToSvg(cast, { ...stillAt, hasTitleBar })
    }
    default:
      return assertNever(kind)
  }
}
