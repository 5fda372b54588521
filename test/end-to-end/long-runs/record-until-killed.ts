import assert from 'node:assert/strict'
import { openFlightRecorder } from '../../../source/dashboard/features/history/recorder/flight-recorder.ts'
import { apiService, apiTask, NOW } from '../../helpers/builders/api.ts'
import { recordedApp } from '../../helpers/dashboard/app.ts'

/** Records to all the files at once, and says of each which reading was written last, until somebody kills it. */
async function recordTo(file: string, index: number, first: number): Promise<never> {
  const opened = await openFlightRecorder({ file, sizeBytes: 120_000, tool: '0.1.0' })
  assert.ok(opened.ok, opened.ok ? '' : opened.text)
  const { recorder } = opened
  void recorder.whenStopped.then(({ text }) => assert.fail(text))
  const app = recordedApp((event, before, after) => recorder.observe(event, before, after))
  for (let number = first; ; number += 1) {
    app.readNext(readingNumbered(number))
    await recorder.whenWritten()
    await new Promise(resolve => process.stdout.write(`${index} ${number}\n`, resolve))
  }
}

function readingNumbered(number: number) {
  const count = 3 + (number % 5)
  return {
    info: { SystemTime: new Date(NOW + number * 1000).toISOString() },
    services: [apiService({ name: 'web', replicas: count, status: [count, count] })],
    tasks: Array.from({ length: count }, (_, index) => apiTask({ service: 'web', slot: index + 1, node: 'w1' })),
  }
}

const [first = '0', ...files] = process.argv.slice(2)
await Promise.all(files.map((file, index) => recordTo(file, index, Number(first))))
