import type { EventData } from 'node:test'
import type { TestEvent } from 'node:test/reporters'
import { quoteForShell } from '../../source/basics/shell-command.ts'

/** `reason`: why the test has failed. It is missing if only tests inside it have failed. */
export type SentEvent = TestEvent & { readonly reason?: string }

export type Outcome = 'ended' | 'hung' | 'was interrupted'

/** A file, and the suites and tests in it that lead to one test. */
type Path = readonly string[]

/** These variables choose the cases of the property tests. */
export const PROPERTY_VARIABLES = ['SEED', 'RUNS'] as const

/** Prints each file when it ends, and finally the failures and the counts of all phases. */
export class Results {
  readonly #fileCount: number
  /** Shows what the tests print. */
  readonly #isVerbose: boolean
  readonly #print: (text: string) => void
  readonly #startedAt = performance.now()
  /** The suites and tests that run, by their batch and ID. */
  readonly #running = new Map<string, Path>()
  readonly #failures: string[] = []
  readonly #skipNotes = new Set<string>()
  readonly #counts = { files: 0, passed: 0, skipped: 0 }

  constructor(fileCount: number, isVerbose: boolean, print: (text: string) => void) {
    this.#fileCount = fileCount
    this.#isVerbose = isVerbose
    this.#print = print
  }

  add({ type, data, reason }: SentEvent): void {
    if (this.#isVerbose && (type === 'test:stdout' || type === 'test:stderr')) this.#print(data.message.trimEnd())
    // Node reports an error after the end of its test as a diagnostic.
    if (type === 'test:diagnostic' && data.message.startsWith('Error: ')) this.#fail([], data.message)
    else if (type === 'test:diagnostic' && this.#isVerbose && data.entryFile) this.#print(`ℹ ${data.message}`)
    if (type === 'test:dequeue' && data.entryFile) this.#running.set(keyOf(data), this.#pathOf(data))
    if (type === 'test:complete') this.#complete(data, reason)
    const isUnexplained = type === 'test:summary' && !data.success && this.#failures.length === 0
    if (isUnexplained) this.#fail([], 'Node reports a failure outside of the tests.')
  }

  /** Fails each file that has begun and not ended, and names its last test. */
  endPhase(outcome: Outcome): void {
    const innermost = new Map(this.#running.values().map(path => [path[0], path]))
    const cause = outcome === 'ended' ? 'ended its process' : outcome
    for (const path of innermost.values()) this.#fail(path, `The file ${cause}.`)
    if (innermost.size === 0 && outcome !== 'ended') this.#fail([], `The process ${cause}.`)
    this.#running.clear()
  }

  /** Prints `notes` before the counts. Returns whether all files ended, some tests ran, and none failed. */
  close(notes: readonly string[]): boolean {
    const { files, passed, skipped } = this.#counts
    const failed = this.#failures.length
    const lines = [
      ...(failed > 0 ? ['\nFailures:\n', ...this.#failures] : []),
      `Ran ${files} of ${this.#fileCount} files in ${formatSeconds(performance.now() - this.#startedAt)}.`,
      ...(passed + failed === 0 ? ['No test ran.'] : []),
      ...this.#skipNotes,
      ...notes,
      `${passed} passed, ${failed} failed, ${skipped} skipped`,
    ]
    this.#print(lines.join('\n'))
    return files === this.#fileCount && passed > 0 && failed === 0
  }

  /** Only the event of a whole batch has no entry file. A test file is two suites with the same name. */
  #pathOf({ entryFile, parentId, nesting, name }: EventData.TestDequeue): Path {
    const parent = this.#running.get(keyOf({ entryFile, testId: parentId })) ?? []
    return nesting === 1 || !entryFile ? parent : [...parent, name]
  }

  #complete(data: EventData.TestComplete, reason?: string): void {
    const { entryFile, name, nesting, skip, details } = data
    if (reason !== undefined) this.#fail(this.#pathOf(data), reason)
    if (!entryFile) return
    this.#running.delete(keyOf(data))
    if (typeof skip === 'string') this.#skipNotes.add(`Skipped: ${skip}`)
    if (skip) this.#counts.skipped += 1
    else if (details.passed && details.type === 'test') this.#counts.passed += 1
    if (nesting > 0) return
    this.#counts.files += 1
    const progress = `${this.#counts.files}/${this.#fileCount}`
    this.#print(`${details.passed ? '✔' : '✖'} ${progress} ${formatSeconds(details.duration_ms)} ${name}`)
  }

  #fail(path: Path, reason: string): void {
    const lines = path.length === 0 ? ['a batch of files', reason] : [path.join(' › '), reason, formatRepeat(path)]
    const failure = `✖ ${lines.join('\n').replaceAll('\n', '\n  ')}\n`
    this.#failures.push(failure)
    this.#print(failure)
  }
}

const keyOf = ({ entryFile, testId }: EventData.TestDequeue): string => `${entryFile} ${testId}`

const formatSeconds = (ms: number): string => `${(ms / 1000).toFixed(1)} s`

/** The command runs the outermost suite or test, because a subtest can't run alone. */
function formatRepeat([file = '', outermost]: Path): string {
  const variables = PROPERTY_VARIABLES.filter(name => process.env[name]).map(name => `${name}=${process.env[name]} `)
  // With `=`, the name can begin with a dash.
  const only = outermost === undefined ? '' : ` --name=${quoteForShell(outermost)}`
  return `Repeat it: ${variables.join('')}npm test -- ${quoteForShell(file)}${only}`
}
