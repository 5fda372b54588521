import type { Worker } from 'node:worker_threads'
import type { CommandPlan } from '../operations/commands/command-plan.ts'
import type { MaintenancePlan, MaintenancePlanRequest } from '../operations/maintenance/maintenance-plan.ts'
import type { WhatIfPart, WhatIfRequest } from '../operations/what-if/what-if-case.ts'
import type { ApiReading } from '../swarm/api/info.ts'
import type { WatchedReading } from '../swarm/snapshot/seen-state.ts'
import type { WhatIfOptions } from './commands/command-copy.ts'
import type { CopyAnswer } from './commands/command-trial.ts'
import type { InitialSwarm } from './initial-swarm.ts'
import type { RemoteCopy } from './sandbox/plan-command.ts'
import type { PlanWorkerAnswer, PlanWorkerMessage, ReadingList } from './worker-messages.ts'

/** The part of a worker thread that plans use. */
export type PlanWorker = Pick<Worker, 'postMessage' | 'ref' | 'unref' | 'terminate'> & {
  readonly on: {
    (event: 'message', listener: (answer: PlanWorkerAnswer) => void): unknown
    (event: 'error', listener: (error: Error) => void): unknown
  }
}

export type StartPlanWorker = () => PlanWorker

/** Ten thousand tasks need a quarter of this. Above it, the worker ends and the dashboard continues. */
const WORKER_LIMITS = { maxOldGenerationSizeMb: 2_048 }

/**
 * In the bundle, the worker is next to this file. `readCode` reads it as it was before an upgrade. `worker_threads` is
 * loaded here because that takes as long as one or two frames, and the first frame must not wait for it.
 */
export function startWorker(readCode?: (name: string) => string): Worker {
  const { Worker } = process.getBuiltinModule('node:worker_threads')
  const name = import.meta.url.endsWith('.ts') ? './worker.ts' : './plan-worker.js'
  // Without a function around it, the code would have slow global variables.
  const code = readCode === undefined ? new URL(name, import.meta.url) : `(() => {${readCode(name)}\n})()`
  return new Worker(code, { eval: readCode !== undefined, resourceLimits: WORKER_LIMITS })
}

/** Resolves with the reason if there is no plan. */
export async function planMaintenanceInWorker(
  worker: PlanWorker,
  reading: ApiReading,
  request: MaintenancePlanRequest,
  signal: AbortSignal,
): Promise<MaintenancePlan | string> {
  const { promise, resolve } = Promise.withResolvers<MaintenancePlan | string>()
  worker.on('message', (answer: unknown) => resolve(answer as MaintenancePlan))
  worker.on('error', ({ message }) => resolve(message))
  signal.addEventListener('abort', () => resolve('it was cancelled'))
  await sendReading(worker, reading)
  worker.postMessage({ kind: 'plan-maintenance', request } satisfies PlanWorkerMessage)
  return promise.finally(() => void worker.terminate())
}

/** Ends the worker after the last part, or when `signal` aborts. Resolves with its error, or with null. */
export async function findCasesInWorker(
  worker: PlanWorker,
  reading: ApiReading,
  request: WhatIfRequest,
  onPart: (part: WhatIfPart) => void,
  signal?: AbortSignal,
): Promise<string | null> {
  const { promise, resolve } = Promise.withResolvers<string | null>()
  worker.on('message', (answer: unknown) => {
    const part = answer as WhatIfPart
    onPart(part)
    if (part.presumptions !== null) resolve(null)
  })
  worker.on('error', ({ message }) => resolve(message))
  signal?.addEventListener('abort', () => resolve(null))
  await sendReading(worker, reading)
  worker.postMessage({ kind: 'what-if', request } satisfies PlanWorkerMessage)
  return promise.finally(() => void worker.terminate())
}

/** `signal` rejects the calls that wait for the worker. */
export async function openCopyInWorker(
  worker: PlanWorker,
  { reading, ...objects }: InitialSwarm,
  signal: AbortSignal,
  whatIf?: WhatIfOptions,
): Promise<RemoteCopy> {
  const waiting: ((answer: unknown) => void)[] = []
  const ended = Promise.withResolvers<never>()
  ended.promise.catch(() => {})
  worker.on('message', (answer: unknown) => waiting.shift()?.(answer))
  worker.on('error', ended.reject)
  signal.addEventListener('abort', () => ended.reject(signal.reason), { once: true })
  const ask = (message: PlanWorkerMessage): Promise<unknown> => {
    const answered = new Promise(resolve => waiting.push(resolve))
    worker.postMessage(message)
    return Promise.race([answered, ended.promise])
  }
  await sendReading(worker, reading)
  worker.postMessage({ kind: 'open-copy', objects } satisfies PlanWorkerMessage)
  return {
    answer: request => ask({ kind: 'answer', request }) as Promise<CopyAnswer | null>,
    finish: end => ask({ kind: 'finish', end, whatIf }) as Promise<CommandPlan>,
  }
}

export async function sendReading(worker: PlanWorker, reading: ApiReading): Promise<void> {
  for (const message of splitReading(reading)) {
    worker.postMessage(message)
    await new Promise(resolve => setImmediate(resolve))
  }
}

/** Sending this many objects to the worker takes one or two milliseconds. Keys are handled between two slices. */
const SLICE_SIZE = 100

const LISTS: readonly ReadingList[] = ['nodes', 'services', 'tasks']

function* splitReading(reading: WatchedReading): Generator<PlanWorkerMessage> {
  const { info, version, clusterVolumes, nodeVolumes, sharedPaths, restartedTaskIds, seenStates } = reading
  yield {
    kind: 'begin',
    info,
    version,
    ...(clusterVolumes && { clusterVolumes }),
    ...(nodeVolumes && { nodeVolumes }),
    ...(sharedPaths && { sharedPaths }),
    ...(restartedTaskIds && { restartedTaskIds }),
    ...(seenStates && { seenStates }),
  }
  for (const list of LISTS) {
    for (let from = 0; from < reading[list].length; from += SLICE_SIZE) {
      yield { kind: 'add', list, items: reading[list].slice(from, from + SLICE_SIZE) }
    }
  }
}
