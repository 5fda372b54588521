import type { Worker } from 'node:worker_threads'
import { type Clock, SYSTEM_CLOCK, withTimeout } from '../../basics/clock.ts'
import { LimitedMap } from '../../basics/limited-map.ts'
import { LIMITS } from '../../basics/limits.ts'
import { MINUTE_MS } from '../../basics/time-units.ts'
import type { Engine } from '../../engine/engine.ts'
import type { MaintenancePlan, MaintenancePlanRequest } from '../../operations/maintenance/maintenance-plan.ts'
import { updatesService } from '../../operations/operation.ts'
import type { WhatIfPart, WhatIfRequest } from '../../operations/what-if/what-if-case.ts'
import type { ExistingIds } from '../../planning/initial-swarm.ts'
import type { PlanWorkerAnswer, PlanWorkerMessage, ReadingList } from '../../planning/worker-messages.ts'
import type { ApiReading } from '../../swarm/api/info.ts'
import type { Effect } from '../state/effect.ts'
import type { Event } from './program.ts'

/** Sending this many objects to the worker takes one or two milliseconds. Keys are handled between two slices. */
const SLICE_SIZE = 100
const IDLE_MS = MINUTE_MS
/** Ten thousand tasks need a quarter of this. Above it, the worker ends and the dashboard continues. */
const WORKER_LIMITS = { maxOldGenerationSizeMb: 2_048 }
const LISTS: readonly ReadingList[] = ['nodes', 'services', 'tasks']

/** The part of a worker thread that the planner uses. */
export type PlanWorker = Pick<Worker, 'postMessage' | 'ref' | 'unref' | 'terminate'> & {
  readonly on: {
    (event: 'message', listener: (answer: PlanWorkerAnswer) => void): unknown
    (event: 'error', listener: (error: Error) => void): unknown
  }
}

export type StartPlanWorker = () => PlanWorker

type PlanEffect = Pick<Effect & { readonly kind: 'request-plan' }, 'requestId' | 'host' | 'operations'>

/**
 * Plans operations on the last reading of each host. The simulation runs in a worker thread, which starts when it is
 * needed.
 */
type Planner = {
  readonly setReading: (host: number, reading: ApiReading) => void
  /**
   * Resolves when the request was answered or replaced by a newer one. `readExistingIds`: asks a manager for the
   * secrets, configs and networks, if the plan depends on them.
   */
  readonly plan: (
    request: PlanEffect,
    dispatch: (event: Event) => void,
    readExistingIds?: ReadExistingIds,
  ) => Promise<void>
  /** Uses a worker of its own, so that the plan of a question neither waits for it nor replaces it. */
  readonly planMaintenance: (
    effect: Effect & { kind: 'plan-maintenance' },
    dispatch: (event: Event) => void,
  ) => Promise<void>
  /** Uses a worker of its own too. */
  readonly findCases: (effect: Effect & { kind: 'what-if' }, dispatch: (event: Event) => void) => Promise<void>
  readonly readingOf: (host: number) => ApiReading | undefined
  /** Drops all readings and requests, because the hosts have changed. */
  readonly reset: () => void
}

/** `signal` aborts when the plan is not needed any more. */
export type ReadExistingIds = (signal: AbortSignal) => Promise<ExistingIds | null>

/** A request without an answer. `settle` gets the event with the answer, or null if there will be none. */
type PendingPlan = {
  readonly request: PlanEffect
  readonly reading: ApiReading
  readonly readExistingIds: ReadExistingIds
  readonly settle: (event: Event | null) => void
  /** Aborted when the request is settled. */
  readonly settled: AbortSignal
}

/** A request can be for the host before a failover. */
const MAX_HOSTS = 7

export function createPlanner(clock: Clock = SYSTEM_CLOCK, startPlanWorker: StartPlanWorker = startWorker): Planner {
  const readings = new LimitedMap<number, ApiReading>(MAX_HOSTS)
  let worker: PlanWorker | null = null
  /** The reading that the worker has or is receiving. */
  let sentReading: ApiReading | null = null
  let current: PendingPlan | null = null
  let next: PendingPlan | null = null
  let maintenancePlan = new AbortController()
  let whatIf = new AbortController()
  let idleTimer = { cancel: () => {} }

  return {
    setReading: (host, reading) => void readings.set(host, reading),
    plan: (request, dispatch, readExistingIds = async () => null) =>
      new Promise(resolve => {
        const controller = new AbortController()
        const settled = controller.signal
        const settle = (event: Event | null) => {
          if (!settled.aborted && event !== null) dispatch(event)
          controller.abort()
          resolve()
        }
        const reading = readings.get(request.host)
        settleAll()
        if (reading === undefined) settle(planFailed(request, 'no data yet'))
        else {
          next = { request, reading, readExistingIds, settle, settled }
          if (current === null) startNext()
        }
      }),
    planMaintenance: async ({ requestId, host, request }, dispatch) => {
      maintenancePlan.abort()
      maintenancePlan = new AbortController()
      const { signal } = maintenancePlan
      const reading = readings.get(host)
      const result =
        reading === undefined ? 'no data yet' : await planInOwnWorker(startPlanWorker(), reading, request, signal)
      if (!signal.aborted) dispatch({ kind: 'maintenance-planned', requestId, result })
    },
    findCases: async ({ requestId, host, request }, dispatch) => {
      whatIf.abort()
      whatIf = new AbortController()
      const reading = readings.get(host)
      const onPart = (part: WhatIfPart) => dispatch({ kind: 'cases-found', requestId, part })
      const text =
        reading === undefined
          ? 'no data yet'
          : await findCasesInWorker(startPlanWorker(), reading, request, onPart, whatIf.signal)
      if (text !== null) dispatch({ kind: 'what-if-failed', requestId, text })
    },
    readingOf: host => readings.get(host),
    reset: () => {
      whatIf.abort()
      maintenancePlan.abort()
      readings.clear()
      settleAll()
      endWorker()
    },
  }

  /** Settles all requests without an answer. The worker must still finish the current one. */
  function settleAll(): void {
    next?.settle(null)
    next = null
    current?.settle(null)
  }

  function startNext(): void {
    idleTimer.cancel()
    if (next === null) {
      worker?.unref()
      idleTimer = clock.after(IDLE_MS, endWorker)
      return
    }
    current = next
    next = null
    const activeWorker = worker ?? openWorker()
    activeWorker.ref()
    void sendRequest(current, activeWorker)
  }

  function openWorker(): PlanWorker {
    const newWorker = startPlanWorker()
    worker = newWorker
    sentReading = null
    newWorker.on('message', ({ number: requestId, plan }) => {
      if (worker === newWorker) finishCurrent({ kind: 'plan-received', requestId, plan })
    })
    newWorker.on('error', error => {
      if (worker !== newWorker) return
      worker = null
      if (current !== null) finishCurrent(planFailed(current.request, error.message))
    })
    return newWorker
  }

  function finishCurrent(event: Event | null): void {
    current?.settle(event)
    current = null
    startNext()
  }

  /** A worker that has ended ignores the messages. */
  async function sendRequest(
    { request, reading, readExistingIds, settled }: PendingPlan,
    receiver: PlanWorker,
  ): Promise<void> {
    if (sentReading !== reading) {
      sentReading = reading
      await sendReading(receiver, reading)
    }
    const existingIds = settled.aborted ? null : await readExistingIds(settled)
    if (worker !== receiver) return
    const { requestId, operations } = request
    if (settled.aborted) finishCurrent(null)
    else
      receiver.postMessage({
        kind: 'request-plan',
        number: requestId,
        operations,
        existingIds,
      } satisfies PlanWorkerMessage)
  }

  function endWorker(): void {
    idleTimer.cancel()
    void worker?.terminate()
    worker = null
    current = null
  }
}

/** Resolves with the reason if there is no plan. */
async function planInOwnWorker(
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

function planFailed({ requestId }: PlanEffect, text: string): Event {
  return { kind: 'plan-failed', requestId, text }
}

export async function sendReading(worker: PlanWorker, reading: ApiReading): Promise<void> {
  for (const message of splitReading(reading)) {
    worker.postMessage(message)
    await new Promise(resolve => setImmediate(resolve))
  }
}

function* splitReading(reading: ApiReading): Generator<PlanWorkerMessage> {
  const { info, version, clusterVolumes, sharedPaths, restartedTaskIds } = reading
  yield {
    kind: 'begin',
    info,
    version,
    ...(clusterVolumes && { clusterVolumes }),
    ...(sharedPaths && { sharedPaths }),
    ...(restartedTaskIds && { restartedTaskIds }),
  }
  for (const list of LISTS) {
    for (let from = 0; from < reading[list].length; from += SLICE_SIZE) {
      yield { kind: 'add', list, items: reading[list].slice(from, from + SLICE_SIZE) }
    }
  }
}

/**
 * In the bundle, the worker is next to this file. `readCode` reads it as it was before an upgrade. `worker_threads` is
 * loaded here because that takes as long as one or two frames, and the first frame must not wait for it.
 */
export function startWorker(readCode?: (name: string) => string): Worker {
  const { Worker } = process.getBuiltinModule('node:worker_threads')
  const name = import.meta.url.endsWith('.ts') ? '../../planning/worker.ts' : './plan-worker.js'
  // Without a function around it, the code would have slow global variables.
  const code = readCode === undefined ? new URL(name, import.meta.url) : `(() => {${readCode(name)}\n})()`
  return new Worker(code, { eval: readCode !== undefined, resourceLimits: WORKER_LIMITS })
}

/**
 * The objects that decide how an operation on a service ends. A rollback can return to a spec that names removed
 * objects. After such a rollback, the swarm refuses every change of the service.
 */
export async function readExistingIds(
  engine: Engine,
  { operations }: Effect & { kind: 'request-plan' },
  signal: AbortSignal,
  clock: Clock,
): Promise<ExistingIds | null> {
  if (!operations.some(updatesService)) return null
  const readIds = async (kind: keyof ExistingIds): Promise<readonly string[] | null> => {
    const answer = await withTimeout(clock, LIMITS.callsMs.planIds, limit =>
      engine.listIds(kind, AbortSignal.any([signal, limit])),
    )
    return answer.ok ? answer.value : null
  }
  const [networks, secrets, configs] = await Promise.all([readIds('networks'), readIds('secrets'), readIds('configs')])
  return { networks, secrets, configs }
}
