import type { TestEvent } from 'node:test/reporters'
import { inspect } from 'node:util'

/** Passes the events of `node --test` to the launcher, which adds up those of all phases. */
// biome-ignore lint/style/noDefaultExport: `--test-reporter` loads the default export.
export default async function sendEvents(events: AsyncIterable<TestEvent>): Promise<void> {
  // Ends the process group if the launcher was killed.
  process.on('disconnect', () => process.kill(0, 'SIGKILL'))
  for await (const { type, data } of events) {
    const { error, ...details } = data.details ?? {}
    const hasOwnFailure = type === 'test:complete' && error && error.failureType !== 'subtestsFailed'
    process.send?.({ type, data: { ...data, details }, reason: hasOwnFailure ? formatReason(error) : undefined })
  }
}

/** Node wraps what a test has thrown. The message of an assertion already has the values of its properties. */
function formatReason(error: Error): string | undefined {
  const thrown = error.cause instanceof Error ? error.cause : error
  return 'operator' in thrown ? thrown.stack : inspect(thrown)
}
