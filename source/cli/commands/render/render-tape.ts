import { dirname, isAbsolute, join } from 'node:path'
import { isSameData } from '../../../basics/objects.ts'
import { isScenarioFile, loadSimulationStart } from '../../../connections/load-scenario.ts'
import { isTerminalTooSmall, MIN_TERMINAL_SIZE, type TerminalSize } from '../../../dashboard/state/terminal-size.ts'
import type { TypedCommand } from '../../../demo/cast-builder.ts'
import { type Demo, hasPixels, type OutputKind } from '../../../demo/output-files.ts'
import { type PlayedTape, playTape } from '../../../demo/play-tape.ts'
import { startProgramOnSimulator } from '../../../demo/program-on-simulator.ts'
import { type ParsedTape, parseTape, type ReadTape } from '../../../demo/tape/parse-tape.ts'
import { formatTapeMessage, type Tape, type TapePlace } from '../../../demo/tape/tape.ts'
import { findPixelSize, findTerminalSize } from '../../../demo/tape/tape-size.ts'
import type { VirtualTimeProgram } from '../../../demo/virtual-time-program.ts'
import { readTextFile } from '../../../files/read-text-file.ts'
import { isNameTaken } from '../../../files/write-file.ts'
import type { RenderOptions } from '../../parser/parsed-command.ts'
import type { OutputName, PreparedFile, PreparedRender, RenderError, RenderInput } from './prepared-render.ts'
import { formatRenderProgress } from './prepared-render.ts'
import { readTapeStart } from './typed-command.ts'

/** Runs a tape. The outputs of the command line replace its `Output` commands, but not its screenshots. */
export async function renderTape(options: RenderOptions, input: RenderInput): Promise<PreparedRender> {
  const { file } = options
  const { bytes, outputs, checkOutputs } = input
  const read = await readTape(file, bytes)
  if (!read.ok) return refuse(read.text)
  const parsed = await parseWithIncludedTapes(read.text, file)
  if (!parsed.ok) return refuse(parsed.text)
  const start = readTapeStart(parsed.tape)
  if (!start.ok) return refuse(formatTapeMessage(start.error))
  const tape = applyFlags(start.tape, options)
  const names = outputs.length > 0 ? outputs : tape.outputs.map(output => ({ ...output, isFromTape: true }))
  const screenshots = tape.commands
    .filter(command => command.kind === 'screenshot')
    .map(({ output }) => ({ ...output, isFromTape: true }))
  const kinds = [...names, ...screenshots].map(({ kind }) => kind)
  const notices = [...parsed.notices, ...start.notices].map(formatTapeMessage)
  const noOutput = `${file} has no output file: add a line such as Output demo.gif, or use --output demo.gif`
  if (kinds.length === 0) return refuse([...notices, noOutput].join('\n'))
  await checkOutputs([...names, ...screenshots])
  const play = (size: TerminalSize) => runTape(tape, start.typedCommand, size, input)
  const prepared = await runInEachSize(tape, { names, kinds }, play)
  return prepared.ok ? { ...prepared, notices: [...notices, ...prepared.notices] } : prepared
}

/** `kinds`: of all files, with the screenshots. */
async function runInEachSize(
  tape: Tape,
  { names, kinds }: { readonly names: readonly OutputName[]; readonly kinds: readonly OutputKind[] },
  play: (size: TerminalSize) => Promise<TapeRun | RenderError>,
): Promise<PreparedRender> {
  const { file } = tape
  const notices: string[] = []
  // `Width` and `Height` change the terminal only for GIF and PNG, so these can need a run of their own.
  const size = findTerminalSize(tape)
  if (isTerminalTooSmall(size))
    notices.push(
      `${file}: The dashboard has no room: set Columns and Rows to at least ${formatSize(MIN_TERMINAL_SIZE)}`,
    )
  let pixels = findPixelSize(tape)
  let pixelRun = kinds.some(hasPixels) && !isSameData(pixels.size, size) ? await play(pixels.size) : null
  if (pixelRun?.ok === false && pixelRun.errorKind === 'failed') {
    // A text that the tape waits for may have no room in the other terminal.
    notices.push(
      `${file}: Used ${formatSize(size)} characters for GIF and PNG: the tape fails at ${formatSize(pixels.size)}, the size from Width and Height`,
    )
    pixels = findPixelSize({ ...tape, settings: { ...tape.settings, ...size } })
    pixelRun = null
  }
  if (pixelRun?.ok === false) return pixelRun
  const run = pixelRun !== null && kinds.every(hasPixels) ? pixelRun : await play(size)
  if (!run.ok) return run

  const appearance = { settings: pixels.settings, stillFraction: tape.settings.stillFraction }
  const files = [
    ...listFiles(pixelRun ?? run, names, appearance).filter(({ kind }) => hasPixels(kind)),
    ...listFiles(run, names, appearance).filter(({ kind }) => !hasPixels(kind)),
  ].map(output => ({ ...output, hasRealData: run.hasRealData }))
  notices.push(...run.notices, ...(pixelRun?.notices ?? []))
  if (pixels.notice !== null && kinds.some(hasPixels)) notices.push(`${file}: ${pixels.notice}`)
  return { ok: true, files, notices: [...new Set(notices)] }
}

const refuse = (text: string): RenderError => ({ ok: false, errorKind: 'input', text })

const formatSize = ({ columns, rows }: TerminalSize): string => `${columns}x${rows}`

const applyFlags = ({ settings, ...tape }: Tape, { showsKeys, fontSize }: RenderOptions): Tape => ({
  ...tape,
  settings: { ...settings, showsKeys: showsKeys || settings.showsKeys, fontSize: fontSize ?? settings.fontSize },
})

type TapeRun = Omit<PlayedTape & { ok: true }, 'notices'> & {
  readonly notices: readonly string[]
  readonly hasRealData: boolean
}

async function runTape(
  tape: Tape,
  typedCommand: TypedCommand | null,
  size: TerminalSize,
  { createSpool, showProgress }: RenderInput,
): Promise<TapeRun | RenderError> {
  const started = await startProgramFor(tape, typedCommand, size)
  if (!started.ok) return refuse(started.text)
  const played = await playTape(tape, started.program, typedCommand, createSpool(), (doneMs, totalMs) =>
    showProgress(formatRenderProgress('Running the tape', doneMs, totalMs)),
  )
  showProgress(null)
  if (!played.ok) return { ok: false, errorKind: 'failed', text: played.text }
  const notices = [...started.notices, ...played.notices.map(formatTapeMessage)]
  return { ...played, notices, hasRealData: started.program.hasRealData }
}

function listFiles(
  { cast, lastScreen, screenshots }: TapeRun,
  names: readonly OutputName[],
  appearance: Pick<Demo, 'settings' | 'stillFraction'>,
): readonly Omit<PreparedFile, 'hasRealData'>[] {
  const demo = { ...appearance, cast, readLastScreen: async () => lastScreen }
  return [
    ...names.map(name => ({ ...name, demo })),
    ...screenshots.map(({ output, text, cast }) => ({
      ...output,
      isFromTape: true,
      demo: { ...appearance, cast, readLastScreen: async () => text },
    })),
  ]
}

type StartedProgram =
  | { readonly ok: true; readonly program: VirtualTimeProgram; readonly notices: readonly string[] }
  | { readonly ok: false; readonly text: string }

/** Starts the dashboard on the recording or on the scenario that the tape has chosen. */
async function startProgramFor(
  { file, settings }: Tape,
  typedCommand: TypedCommand | null,
  size: TerminalSize,
): Promise<StartedProgram> {
  const { scenario, scenarioPlace, recording, recordingPlace, theme } = settings
  const { isReadOnly = false, intervalMs = null } = typedCommand?.options ?? {}
  const options = { ...settings, ...size, isReadOnly, intervalMs, preferences: { theme } }
  if (recording !== null) {
    const { openReplay } = await import('../../../dashboard/entry-points/open-replay.ts')
    const opened = await openReplay(await findFile(recording, file))
    if (!opened.ok) return { ok: false, text: atPlace(recordingPlace, opened.text) }
    const { startProgramOnRecording } = await import('../../../demo/program-on-recording.ts')
    const { replay } = opened
    const notices = replay.notices.filter(notice => !replay.printedNotices.has(notice))
    return { ok: true, program: startProgramOnRecording({ ...options, replay }), notices }
  }
  const loaded = await loadSimulationStart(isScenarioFile(scenario) ? await findFile(scenario, file) : scenario)
  if (loaded.ok)
    return { ok: true, program: await startProgramOnSimulator({ ...options, start: loaded.start }), notices: [] }
  // An error in the scenario's file already contains its place in that file.
  return { ok: false, text: loaded.isUsage ? atPlace(scenarioPlace, loaded.text) : loaded.text }
}

const atPlace = (place: TapePlace | null, text: string): string =>
  place === null ? text : formatTapeMessage({ place, text })

async function readTape(file: string, source?: AsyncIterable<Buffer>): Promise<ReturnType<ReadTape>> {
  const read = await readTextFile(file, { maxBytes: MAX_TAPE_BYTES, source })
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
    for (const name of missing) included.set(name, await readTape(await findFile(name, file)))
  }
}

/** A file that a tape reads is in the current folder, or else next to the tape, as in the installed package. */
async function findFile(name: string, tapeFile: string): Promise<string> {
  if (isAbsolute(name) || (await isNameTaken(name))) return name
  const nextToTape = join(dirname(tapeFile), name)
  return (await isNameTaken(nextToTape)) ? nextToTape : name
}
