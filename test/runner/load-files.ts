import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { after, afterEach, beforeEach, describe } from 'node:test'
import { pathToFileURL } from 'node:url'
import { testsComponent } from './kinds.ts'
import { collectReactWarnings } from './react-warnings.ts'

/** The name of an empty suite, which is selected together with any `--name`. */
export const ALWAYS_SELECTED = '(always selected)'

/** Copied before a test can mock it. */
const { setImmediate } = globalThis

/** Events leave the process through a stream, which needs a turn of the event loop. */
const flushEvents = (): Promise<void> => new Promise(resolve => setImmediate(resolve))

/**
 * Runs the files of a batch in this process, each as a suite: with `--test-isolation=none`, they would share their
 * top-level hooks. A file is loaded when the previous one has ended, so a hang or a crash belongs to one file.
 */
export async function loadFiles(files: readonly string[], claimsFolder: string): Promise<void> {
  process.env.NODE_ENV = files.some(testsComponent) ? 'development' : 'production'
  // Without a size Ink starts another program for each frame, to ask for that of the terminal.
  Object.assign(process.stdout, { columns: 80, rows: 24 })
  // Ends what the tests have started, which a signal alone would leave running.
  process.once('SIGTERM', () => process.exit(1))
  const throwReactWarnings = collectReactWarnings()
  // Node cancels a test if the event loop is empty, as it is while the test awaits a timer after `unref()`.
  const keepAlive = setInterval(() => {}, 60_000)
  for (const file of files) {
    if (claim(file, claimsFolder)) await runFile(file, throwReactWarnings)
  }
  clearInterval(keepAlive)
  // The process ends after its last test, also when a test has left something running.
  setTimeout(() => process.exit(), 5_000).unref()
}

/** Only the first process that claims a file runs it. */
function claim(file: string, folder: string): boolean {
  try {
    writeFileSync(join(folder, encodeURIComponent(file)), '', { flag: 'wx' })
    return true
  } catch {
    return false
  }
}

/**
 * With `--name`, Node drops a suite that has no matching test when it starts. The outer suite always has a match, and
 * starts the inner one when the file is loaded.
 */
function runFile(file: string, throwReactWarnings: () => void): Promise<void> {
  return describe(file, () => {
    const loaded = Promise.withResolvers<void>()
    describe(ALWAYS_SELECTED)
    describe(file, async () => {
      beforeEach(flushEvents)
      afterEach(throwReactWarnings)
      after(throwReactWarnings)
      await flushEvents()
      await import(pathToFileURL(file).href).finally(loaded.resolve)
    })
    return loaded.promise.then(flushEvents)
  })
}
