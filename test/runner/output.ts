import { type Failure, formatFailure } from './format-failures.ts'

type Options = {
  readonly fileCount: number
  /** Shows what the tests print. */
  readonly isVerbose: boolean
  /** Ends with the files and the tests that took longest. */
  readonly hasTimes: boolean
}

type Duration = readonly [what: string, ms: number]

/** A terminal has one line of progress, which is replaced. A log gets a new line each time. */
const PROGRESS_INTERVAL_MS = { terminal: 500, log: 15_000 }
const CLEAR_LINE = '\r\u001b[K'

/** Counts the results of a run. Prints the progress, the failures as they come, and the summary. */
export class Output {
  readonly #stdout: NodeJS.WriteStream
  readonly #options: Options
  readonly #timer: NodeJS.Timeout
  readonly #startedAt = performance.now()
  /** The files that run, and when they began. */
  readonly #running = new Map<string, number>()
  readonly #endedFiles: Duration[] = []
  readonly #passed: Duration[] = []
  readonly #failures: Failure[] = []
  readonly #skipNotes = new Set<string>()
  #skipped = 0
  #isLineOpen = false

  constructor(stdout: NodeJS.WriteStream, options: Options) {
    this.#stdout = stdout
    this.#options = options
    this.#timer = setInterval(() => this.#showProgress(), PROGRESS_INTERVAL_MS[stdout.isTTY ? 'terminal' : 'log'])
  }

  onFileBegan(file: string): void {
    this.#running.set(file, performance.now())
  }

  onFileEnded(file: string): void {
    this.#endedFiles.push([file, performance.now() - (this.#running.get(file) ?? 0)])
    this.#running.delete(file)
  }

  onPassed(title: string, durationMs: number): void {
    this.#passed.push([title, durationMs])
  }

  onSkipped(reason: string | null): void {
    if (reason !== null) this.#skipNotes.add(`Skipped: ${reason}`)
    this.#skipped += 1
  }

  onFailure(failure: Failure): void {
    this.#failures.push(failure)
    this.#print(formatFailure(failure))
  }

  onText(text: string): void {
    if (!this.#options.isVerbose) return
    if (this.#isLineOpen) this.#stdout.write(text)
    else this.#print(text)
    this.#isLineOpen = !text.endsWith('\n')
  }

  /** Prints the summary, with `notes` before the counts. Returns whether tests ran and none failed. */
  close(notes: readonly string[]): boolean {
    clearInterval(this.#timer)
    const hasResults = this.#passed.length + this.#failures.length > 0
    const lines = [
      ...(this.#options.hasTimes ? [this.#endedFiles, this.#passed].flatMap(formatLongest) : []),
      ...(this.#failures.length > 0 ? ['Failures:'] : []),
      ...this.#failures.map(failure => formatFailure({ ...failure, reason: firstLineOf(failure.reason) }).trimEnd()),
      `Ran ${this.#formatFiles()}.`,
      ...(hasResults ? [] : ['No test ran.']),
      ...this.#skipNotes,
      ...notes,
      `${this.#passed.length} passed, ${this.#failures.length} failed, ${this.#skipped} skipped`,
    ]
    this.#print(`${lines.join('\n')}\n`)
    return hasResults && this.#failures.length === 0
  }

  #showProgress(): void {
    const [oldest] = this.#running.keys()
    const counts = `${this.#formatFiles()}: ${this.#passed.length} passed, ${this.#failures.length} failed`
    const line = oldest === undefined ? counts : `${counts}; running ${oldest}`
    const { isTTY, columns } = this.#stdout
    this.#print(isTTY ? line.slice(0, (columns || 80) - 1) : `${line}\n`)
  }

  #formatFiles(): string {
    const seconds = Math.round((performance.now() - this.#startedAt) / 1000)
    return `${this.#endedFiles.length}/${this.#options.fileCount} files in ${seconds} s`
  }

  /** Begins on an empty line. */
  #print(text: string): void {
    this.#stdout.write((this.#isLineOpen ? '\n' : '') + (this.#stdout.isTTY ? CLEAR_LINE : '') + text)
    this.#isLineOpen = false
  }
}

const firstLineOf = (text: string): string => text.split('\n')[0] ?? ''

function formatLongest(durations: readonly Duration[]): readonly string[] {
  const longest = durations.toSorted(([, one], [, other]) => other - one).slice(0, 40)
  return longest.map(([what, ms]) => `${(ms / 1000).toFixed(1).padStart(6)} s  ${what}`)
}
