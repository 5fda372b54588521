import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import type { Readable, Writable } from 'node:stream'
import { releaseProcess, signalGroup } from '../../source/engine/stop-process.ts'
import { type FailedTest, formatCommand, listFailures } from './format-failures.ts'
import { type Limits, limitsOf, testsComponent } from './kinds.ts'
import {
  ALWAYS_SELECTED,
  ANSWER_DESCRIPTOR,
  answerClaim,
  MESSAGE_DESCRIPTOR,
  type Message,
  readMessages,
} from './messages.ts'
import type { Output } from './output.ts'

/** Test files that one process runs, one after the other. It skips those that another batch has claimed. */
export type Batch = readonly string[]

export type Settings = {
  /** Only tests and suites with this name. It may begin with the names of their suites. */
  readonly name: string | undefined
  readonly signal: AbortSignal
  readonly output: Output
  /** The files of the run that no batch has claimed yet. */
  readonly waitingFiles: Set<string>
}

/** If a file hangs or ends its process, it fails, and the files after it run in a new process. */
export async function runBatch(batch: Batch, settings: Settings): Promise<void> {
  const { signal, output, waitingFiles } = settings
  const hasWaitingFiles = (): boolean => batch.some(file => waitingFiles.has(file))
  if (!hasWaitingFiles() || signal.aborted) return
  const progress = new BatchProgress(output)
  const fault = await runProcess(batch, limitsOf(batch), settings, progress)
  const { file, test, lastText } = progress
  progress.endFile()
  if (signal.aborted) return
  if (file !== null) {
    const place = test === null ? 'before its first test' : `in or after the test "${test}"`
    const reason = `The file ${fault ?? 'ended its process'}, ${place}.\n${lastText}`
    output.onFailure({ title: file, reason, command: formatCommand([file]) })
    return runBatch(batch, settings)
  }
  if (fault !== null || hasWaitingFiles()) {
    const reason = `The batch ${fault ?? 'ended its process'}.\n${lastText}`
    output.onFailure({ title: 'a failure outside of the tests', reason, command: formatCommand(batch) })
  }
}

const LOADER = join(import.meta.dirname, 'load-files.ts')
const REPORTER = join(import.meta.dirname, 'reporter.ts')

/** The time between SIGTERM, at which a process removes its lab, and SIGKILL, which also ends a blocked thread. */
export const KILL_DELAY_MS = 5_000

/** Runs the batch in a process group of its own. Returns what went wrong with the process, or `null`. */
async function runProcess(
  batch: Batch,
  { waitMs, hangMs }: Limits,
  { name, signal, waitingFiles }: Settings,
  progress: BatchProgress,
): Promise<string | null> {
  const names = name === undefined ? [] : [name, ALWAYS_SELECTED]
  // Node also matches a name after the names of all its suites. The first two suites have the name of the file.
  const only = names.map(selected => `--test-name-pattern=^(?:(\\S+) \\1 )?${RegExp.escape(selected)}$`)
  const child = spawn(process.execPath, ['--import', 'tsx', `--test-reporter=${REPORTER}`, ...only, LOADER, ...batch], {
    env: {
      ...process.env,
      SWARMTOP_TEST_WAIT_MS: String(waitMs),
      ...(batch.some(testsComponent) && { NODE_ENV: 'development' }),
    },
    stdio: ['ignore', 'pipe', 'pipe', 'pipe', 'pipe'],
    detached: true,
  })
  let killTimer: NodeJS.Timeout | undefined
  const stop = (): void => {
    signalGroup(child, 'SIGTERM')
    killTimer ??= setTimeout(() => signalGroup(child, 'SIGKILL'), KILL_DELAY_MS)
  }
  const hangTimer = setTimeout(stop, hangMs)
  signal.addEventListener('abort', stop)

  for (const stream of [child.stdout, child.stderr])
    stream?.setEncoding('utf8').on('data', text => progress.onText(text))
  // Ends the programs that the tests have left running.
  const exited = once(child, 'exit').then(() => signalGroup(child, 'SIGKILL'))
  // A write fails only if the process has ended, which is reported below.
  const answers = (child.stdio[ANSWER_DESCRIPTOR] as Writable).on('error', () => {})
  for await (const message of readMessages(child.stdio[MESSAGE_DESCRIPTOR] as Readable)) {
    hangTimer.refresh()
    if (message.kind === 'file-claimed') {
      const isGranted = waitingFiles.delete(message.file)
      answerClaim(answers, isGranted)
      if (!isGranted) continue
    }
    progress.onMessage(message)
  }
  await exited
  clearTimeout(hangTimer)
  clearTimeout(killTimer)
  signal.removeEventListener('abort', stop)
  releaseProcess(child)

  if (killTimer !== undefined) return `hung for ${hangMs / 1000} s and was killed`
  if (child.signalCode !== null) return `was ended by ${child.signalCode}`
  const isExplained = child.exitCode === 0 || (child.exitCode === 1 && progress.hasFailed)
  return isExplained ? null : `ended its process with exit code ${child.exitCode}`
}

/** This much of its output helps to see why a process has ended. */
const LAST_TEXT_LENGTH = 4000

/** Follows the messages of one process, and passes the results on. */
class BatchProgress {
  /** The file that runs, and the last of its tests that began. */
  file: string | null = null
  test: string | null = null
  hasFailed = false
  lastText = ''
  readonly #output: Output
  readonly #failed: FailedTest[] = []

  constructor(output: Output) {
    this.#output = output
  }

  onText(text: string): void {
    this.lastText = (this.lastText + text).slice(-LAST_TEXT_LENGTH)
    this.#output.onText(text)
  }

  onMessage(message: Message): void {
    switch (message.kind) {
      case 'file-claimed':
        this.file = message.file
        this.#output.onFileBegan(message.file)
        break
      case 'test-began':
        this.test = message.name
        break
      case 'passed':
        this.#output.onPassed(`${this.file}: ${message.name}`, message.durationMs)
        break
      case 'skipped':
        this.#output.onSkipped(message.reason)
        break
      case 'failed':
        this.#failed.push(message.test)
        break
      case 'diagnostic':
        this.onText(`ℹ ${message.text}\n`)
        break
      case 'file-ended':
        this.endFile()
    }
  }

  /** Node reports a suite after its tests, so the full name of a failed test is known only here. */
  endFile(): void {
    if (this.file === null) return
    this.hasFailed ||= this.#failed.length > 0
    for (const failure of listFailures(this.file, this.#failed.splice(0))) this.#output.onFailure(failure)
    this.#output.onFileEnded(this.file)
    this.file = null
    this.test = null
  }
}
