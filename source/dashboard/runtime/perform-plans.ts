import { assertNever } from '../../basics/assert-never.ts'
import type { Clock } from '../../basics/clock.ts'
import type { Engines } from '../../connections/engines.ts'
import { readExistingIds, type WorkerPool } from '../../planning/worker-pool.ts'
import type { Effect } from '../state/effect.ts'
import type { Event } from './program.ts'

type PlanEffect = Effect & { readonly kind: 'request-plan' | 'plan-maintenance' | 'what-if' }

type PlanContext = { readonly workers: WorkerPool; readonly engines: Engines; readonly clock: Clock }

/** Performs the effects that simulate a change on the last reading. A replaced request gets no answer. */
export async function performPlan(
  effect: PlanEffect,
  { workers, engines, clock }: PlanContext,
  dispatch: (event: Event) => void,
): Promise<void> {
  const { requestId, host } = effect
  switch (effect.kind) {
    case 'request-plan': {
      const plan = await workers.plan(effect, signal =>
        readExistingIds(engines.at(host), effect.operations, signal, clock),
      )
      if (typeof plan === 'string') dispatch({ kind: 'plan-failed', requestId, text: plan })
      else if (plan !== null) dispatch({ kind: 'plan-received', requestId, plan })
      return
    }
    case 'plan-maintenance': {
      const result = await workers.planMaintenance(host, effect.request)
      if (result !== null) dispatch({ kind: 'maintenance-planned', requestId, result })
      return
    }
    case 'what-if': {
      const text = await workers.findCases(host, effect.request, part =>
        dispatch({ kind: 'cases-found', requestId, part }),
      )
      if (text !== null) dispatch({ kind: 'what-if-failed', requestId, text })
      return
    }
    default:
      return assertNever(effect)
  }
}
