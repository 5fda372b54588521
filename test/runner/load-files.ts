import { after, afterEach, beforeEach, describe } from 'node:test'
import { pathToFileURL } from 'node:url'
import { ALWAYS_SELECTED, claimFile, sendMessage } from './messages.ts'
import { collectReactWarnings } from './react-warnings.ts'

/*
 * Runs the test files of its arguments in one process, each as a suite: loading React, Ink and the source takes longer than
 * the tests of most files. A file is loaded when the previous one has ended, so a hang or a crash belongs to one file.
 */

/** Without a size Ink starts another program for each frame, to ask for that of the terminal. */
Object.assign(process.stdout, { columns: 80, rows: 24 })

/** Ends what the tests have started, which a signal alone would leave running. */
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.once(signal, () => process.exit(1))

const throwReactWarnings = collectReactWarnings()

/** Copied before a test can mock it. */
const { setImmediate } = globalThis

/** The reporter receives results through a stream, which needs a turn of the event loop. */
const flushResults = (): Promise<void> => new Promise(resolve => setImmediate(resolve))

// Node cancels all tests if the event loop is empty, as it is while a test awaits a process or a timer after `unref()`.
const keepAlive = setInterval(() => {}, 60_000)
for (const file of process.argv.slice(2)) {
  if (!claimFile(file)) continue
  await runFile(file)
  await flushResults()
  sendMessage({ kind: 'file-ended' })
}
clearInterval(keepAlive)

/** The process ends after its last test, also when a test has left something running. */
setTimeout(() => process.exit(), 5_000).unref()

/**
 * With `--name`, Node drops a suite that has no matching test when it starts. The outer suite always has a match, and
 * starts the inner one when the file is loaded.
 */
function runFile(file: string): Promise<void> {
  return describe(file, () => {
    const loaded = Promise.withResolvers<void>()
    describe(ALWAYS_SELECTED)
    describe(file, () => {
      beforeEach(async ({ name }) => {
        await flushResults()
        sendMessage({ kind: 'test-began', name })
      })
      afterEach(throwReactWarnings)
      after(throwReactWarnings)
      return import(pathToFileURL(file).href).finally(loaded.resolve)
    })
    return loaded.promise.then(flushResults)
  })
}
