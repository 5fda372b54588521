import pMap from 'p-map'
import { type Clock, sleep } from '../../basics/clock.ts'
import { MINUTE_MS } from '../../basics/time-units.ts'
import { type ApiCpuStats, type ApiStats, calculateUsage, readSystemTime, type Usage } from '../../swarm/nodes/usage.ts'
import { type EngineResult, okResult } from '../engine.ts'
import type { EngineClient } from '../http/client.ts'
import { AN_OBJECT, requestTyped } from '../http/request.ts'

export type TaskContainer = { readonly taskId: string; readonly containerId: string }

type Measurement = { readonly at: number; readonly cpu: ApiCpuStats | undefined; readonly usage: Usage }

const PARALLEL_CALLS = 16
/** An older measurement would give the average of a long time. */
const MAX_AGE_MS = 2 * MINUTE_MS

/**
 * Creates the function that measures containers through the Engine API. `one-shot` answers at once, and the CPU use
 * follows from two such answers. The first call for a container waits for the engine's own two measurements instead.
 *
 * `isShared`: readings of the swarm use the same single connection. Engines before version 25 take up to a second even
 * for `one-shot`. So no call waits for two measurements, and each one is followed by a pause of its own length.
 */
export function createStatsReader(client: EngineClient, clock: Clock, { isShared }: { readonly isShared: boolean }) {
  let earlier: ReadonlyMap<string, Measurement> = new Map()

  async function measure(containerId: string, signal: AbortSignal): Promise<EngineResult<Measurement>> {
    const at = clock.monotonicNow()
    const known = earlier.get(containerId)
    const before = known !== undefined && at - known.at < MAX_AGE_MS ? known : undefined
    const id = encodeURIComponent(containerId)
    const answer = await requestTyped<ApiStats>(client, {
      path: `/containers/${id}/stats`,
      run: docker => docker.getContainer(id).stats({ stream: false, 'one-shot': isShared || before !== undefined }),
      shape: AN_OBJECT,
      signal,
    })
    if (isShared) await sleep(clock, clock.monotonicNow() - at, signal)
    if (!answer.ok) return answer
    const cpu = answer.value.cpu_stats
    // No time has passed in a paused simulation.
    if (before !== undefined && readSystemTime(cpu) === readSystemTime(before.cpu) && readSystemTime(cpu) > 0)
      return okResult({ ...before, at })
    return okResult({ at, cpu, usage: calculateUsage(answer.value, before?.cpu) })
  }

  return async (
    tasks: readonly TaskContainer[],
    signal: AbortSignal,
  ): Promise<EngineResult<ReadonlyMap<string, Usage>>> => {
    const measured = new Map<string, Measurement>()
    const failures: (EngineResult<never> & { readonly ok: false })[] = []
    const measureTask = async ({ containerId }: TaskContainer): Promise<void> => {
      if (failures.length > 0) return
      const result = await measure(containerId, signal)
      if (result.ok) measured.set(containerId, result.value)
      // The engine refuses the call for a container that has just stopped.
      else if (result.problem.kind !== 'http' || ![404, 409].includes(result.problem.status)) failures.push(result)
    }
    await pMap(tasks, measureTask, { concurrency: isShared ? 1 : PARALLEL_CALLS })
    earlier = measured
    // A partial result has no notice, and would repeat an endless answer every few seconds.
    const failure = failures.find(({ problem }) => problem.kind === 'over-limit' || measured.size === 0)
    if (failure !== undefined) return failure
    return okResult(
      new Map(
        tasks.flatMap(({ taskId, containerId }) => {
          const usage = measured.get(containerId)?.usage
          return usage === undefined ? [] : [[taskId, usage]]
        }),
      ),
    )
  }
}
