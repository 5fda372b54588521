import { type ChildProcess, spawn } from 'node:child_process'
import { addAbortListener } from 'node:events'
import { mkdtempDisposableSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { signalGroup } from '../../source/engine/stop-process.ts'
import { waitFor } from '../helpers/process/wait-for.ts'
import { ALWAYS_SELECTED } from './load-files.ts'
import type { Outcome, Results, SentEvent } from './results.ts'
import type { Batch, Phase } from './schedule-batches.ts'

type Settings = {
  /** Only tests and suites with this name. It may begin with the names of their suites. */
  readonly name: string | undefined
  readonly signal: AbortSignal
  readonly results: Results
}

/** Runs `node --test` in a process group of its own, which is killed at the end, at a hang and at an interruption. */
export async function runBatches(phase: Phase, { name, signal, results }: Settings): Promise<void> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'swarmtop-tests-'))
  const names = name === undefined ? [] : [name, ALWAYS_SELECTED]
  const args = [
    '--test',
    `--import=${import.meta.resolve('../../source/build/load-jsx.ts')}`,
    `--test-concurrency=${phase.processes}`,
    `--test-reporter=${import.meta.resolve('./reporter.ts')}`,
    // Node also matches a name after the names of all its suites. The first two suites have the name of the file.
    ...names.map(selected => `--test-name-pattern=^(?:(\\S+) \\1 )?${RegExp.escape(selected)}$`),
    ...phase.batches.map((batch, index) => writeBatch(batch, index, folder.path)),
  ]
  // With NODE_TEST_CONTEXT, which the tests of this file have, `node --test` would run nothing.
  const env = { ...process.env, NODE_TEST_CONTEXT: undefined, SWARMTOP_TEST_WAIT_MS: String(phase.waitMs) }
  const child = spawn(process.execPath, args, { env, stdio: ['ignore', 'ignore', 'inherit', 'ipc'], detached: true })
  const ended = Promise.withResolvers<Outcome>()
  const hangTimer = setTimeout(() => ended.resolve('hung'), phase.hangMs)
  using _ = addAbortListener(signal, () => ended.resolve('was interrupted'))
  child.on('exit', () => ended.resolve('ended'))
  child.on('message', (event: SentEvent) => {
    hangTimer.refresh()
    results.add(event)
    if (event.type === 'test:summary' && event.data.file === undefined) ended.resolve('ended')
  })

  const outcome = await ended.promise
  clearTimeout(hangTimer)
  child.removeAllListeners('message')
  results.endPhase(outcome)
  // At SIGTERM, a process removes its lab. SIGKILL also ends a blocked thread, and programs that a test has left.
  if (outcome !== 'ended') await endGroup(child, 'SIGTERM')
  await endGroup(child, 'SIGKILL')
}

/** `node --test` starts a process for each file, so a batch needs a file of its own. */
function writeBatch(batch: Batch, index: number, folder: string): string {
  const file = join(folder, `batch-${String(index).padStart(3, '0')}.mjs`)
  const loader = JSON.stringify(import.meta.resolve('./load-files.ts'))
  const code = `import { loadFiles } from ${loader}\nawait loadFiles(${JSON.stringify(batch)}, import.meta.dirname)`
  writeFileSync(file, code)
  return file
}

/** Gives the processes of the group five seconds to end. */
async function endGroup(child: ChildProcess, signal: NodeJS.Signals): Promise<void> {
  signalGroup(child, signal)
  const isAlive = () => Promise.try(() => process.kill(-Number(child.pid), 0)).catch(() => false)
  await waitFor('the tests to end', isAlive, { until: alive => !alive, limitMs: 5_000 }).catch(() => {})
}
