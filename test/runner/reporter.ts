import { Transform } from 'node:stream'
import type { TestEvent } from 'node:test/reporters'
import { toFailedTest } from './format-failures.ts'
import { sendMessage } from './messages.ts'

/** Sends the results of a batch to the runner. */
// biome-ignore lint/style/noDefaultExport: `--test-reporter` loads the default export.
export default new Transform({
  writableObjectMode: true,
  transform: (event: TestEvent, _, done) => {
    sendEvent(event)
    done()
  },
})

/** Node's own counts for the process. */
const COUNT = /^(tests|suites|pass|fail|cancelled|skipped|todo|duration_ms) [\d.]+$/

function sendEvent({ type, data }: TestEvent): void {
  if (type === 'test:diagnostic' && !COUNT.test(data.message)) sendMessage({ kind: 'diagnostic', text: data.message })
  if (type !== 'test:pass' && type !== 'test:fail') return
  const { name, skip, todo, details } = data
  if (type === 'test:fail') sendMessage({ kind: 'failed', test: toFailedTest(data) })
  else if (skip || todo) sendMessage({ kind: 'skipped', reason: typeof skip === 'string' ? skip : null })
  else if (details.type === 'test') sendMessage({ kind: 'passed', name, durationMs: details.duration_ms })
}
