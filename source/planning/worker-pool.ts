import QuickLRU from 'quick-lru'
import { type Clock, SYSTEM_CLOCK, withTimeout } from '../basics/clock.ts'
import { LIMITS } from '../basics/limits.ts'
import { MINUTE_MS, SECOND_MS } from '../basics/time-units.ts'
import type { Engine } from '../engine/engine.ts'
import type { MaintenancePlan, MaintenancePlanRequest } from '../operations/maintenance/maintenance-plan.ts'
import { type Operation, updatesService } from '../operations/operation.ts'
import type { Plan } from '../operations/plan/plan.ts'
import type { WhatIfPart, WhatIfRequest } from '../operations/what-if/what-if-case.ts'
import type { ApiReading } from '../swarm/api/info.ts'
import type { WatchedReading } from '../swarm/snapshot/seen-state.ts'
import type { ExistingIds } from './initial-swarm.ts'
import {
  findCasesInWorker,
  type PlanWorker,
  planMaintenanceInWorker,
  type StartPlanWorker,
  sendReading,
  startWorker,
} from './worker-calls.ts'
import type { PlanWorkerMessage } from './worker-messages.ts'

const IDLE_MS = MINUTE_MS
/** The worker may finish an unwanted plan within this time, because a new worker starts slowly. */
const UNWANTED_PLAN_MS = SECOND_MS

type PlanRequest = { readonly host: number; readonly operations: readonly Operation[] }

/** A string says why there is no plan. `null`: a newer request or a reset has dropped this one. */
type PoolAnswer<T> = T | string | null

/**
 * Plans operations on the last reading of each host. The simulation runs in a worker thread, which starts when it is
 * needed.
 */
export type WorkerPool = {
  readonly setReading: (host: number, reading: WatchedReading) => void
  /** `readExistingIds`: asks a manager for the secrets, configs and networks, if the plan depends on them. */
  readonly plan: (request: PlanRequest, readExistingIds?: ReadExistingIds) => Promise<PoolAnswer<Plan>>
  /** Drops the request of `plan`. */
  readonly cancelPlan: () => void
  /** Uses a worker of its own, so that the plan of a question neither waits for it nor replaces it. */
  readonly planMaintenance: (host: number, request: MaintenancePlanRequest) => Promise<PoolAnswer<MaintenancePlan>>
  /** Uses a worker of its own too. Resolves with its error, or with null. */
  readonly findCases: (
    host: number,
    request: WhatIfRequest,
    onPart: (part: WhatIfPart) => void,
  ) => Promise<string | null>
  readonly readingOf: (host: number) => WatchedReading | undefined
  /** Drops all readings and requests, because the hosts have changed. */
  readonly reset: () => void
}

/** `signal` aborts when the plan is not needed any more. */
export type ReadExistingIds = (signal: AbortSignal) => Promise<ExistingIds | null>

/** A request without an answer. */
type PendingPlan = {
  readonly request: PlanRequest
  readonly reading: ApiReading
  readonly readExistingIds: ReadExistingIds
  readonly settle: (answer: PoolAnswer<Plan>) => void
  /** Aborted when the request is settled. */
  readonly settled: AbortSignal
}

/** A request can be for the host before a failover. */
const MAX_HOSTS = 7
const NO_READING = 'no data yet'

export function createWorkerPool(
  clock: Clock = SYSTEM_CLOCK,
  startPlanWorker: StartPlanWorker = startWorker,
): WorkerPool {
  const readings = new QuickLRU<number, WatchedReading>({ maxSize: MAX_HOSTS })
  let worker: PlanWorker | null = null
  /** The reading that the worker has or is receiving. */
  let sentReading: ApiReading | null = null
  let current: PendingPlan | null = null
  let next: PendingPlan | null = null
  let maintenancePlan = new AbortController()
  let whatIf = new AbortController()
  let endTimer = { cancel: () => {} }

  return {
    setReading: (host, reading) => void readings.set(host, reading),
    plan: (request, readExistingIds = async () => null) =>
      new Promise(resolve => {
        const controller = new AbortController()
        const settle = (answer: PoolAnswer<Plan>): void => {
          controller.abort()
          resolve(answer)
        }
        const reading = readings.get(request.host)
        settleAll()
        if (reading === undefined) return settle(NO_READING)
        next = { request, reading, readExistingIds, settle, settled: controller.signal }
        if (current === null) startNext()
      }),
    cancelPlan: settleAll,
    planMaintenance: async (host, request) => {
      maintenancePlan.abort()
      maintenancePlan = new AbortController()
      const { signal } = maintenancePlan
      const reading = readings.get(host)
      if (reading === undefined) return NO_READING
      const result = await planMaintenanceInWorker(startPlanWorker(), reading, request, signal)
      return signal.aborted ? null : result
    },
    findCases: async (host, request, onPart) => {
      whatIf.abort()
      whatIf = new AbortController()
      const reading = readings.get(host)
      if (reading === undefined) return NO_READING
      return findCasesInWorker(startPlanWorker(), reading, request, onPart, whatIf.signal)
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

  /** Settles all requests without an answer. The worker is ended unless it finishes the current one soon. */
  function settleAll(): void {
    next?.settle(null)
    next = null
    if (current === null || current.settled.aborted) return
    current.settle(null)
    endTimer = clock.after(UNWANTED_PLAN_MS, () => {
      endWorker()
      startNext()
    })
  }

  function startNext(): void {
    endTimer.cancel()
    if (next === null) {
      worker?.unref()
      endTimer = clock.after(IDLE_MS, endWorker)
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
    newWorker.on('message', ({ plan }) => {
      if (worker === newWorker) finishCurrent(plan)
    })
    newWorker.on('error', error => {
      if (worker !== newWorker) return
      worker = null
      if (current !== null) finishCurrent(error.message)
    })
    return newWorker
  }

  function finishCurrent(answer: PoolAnswer<Plan>): void {
    current?.settle(answer)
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
    const { operations } = request
    if (settled.aborted) finishCurrent(null)
    else receiver.postMessage({ kind: 'request-plan', operations, existingIds } satisfies PlanWorkerMessage)
  }

  function endWorker(): void {
    endTimer.cancel()
    void worker?.terminate()
    worker = null
    current = null
  }
}

/**
 * The objects that decide how an operation on a service ends. A rollback can return to a spec that names removed
 * objects. After such a rollback, the swarm refuses every change of the service.
 */
export async function readExistingIds(
  engine: Engine,
  operations: readonly Operation[],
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
