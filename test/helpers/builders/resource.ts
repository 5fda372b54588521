import { resourceKey } from '../../../source/dashboard/state/resource.ts'
import type { SwarmState } from '../../../source/dashboard/state/state.ts'
import type { ResourceRef } from '../../../source/swarm/api/references.ts'
import type { EngineProblem } from '../../../source/swarm/connection/engine-problem.ts'
import { NOW } from './api.ts'

/** An answer to a request apart from the reading, received `readAgoMs` ago. Without `value`, there is no answer yet. */
export function resourcesWith(
  ref: ResourceRef,
  fields: { readonly value?: unknown; readonly readAgoMs?: number; readonly problem?: EngineProblem },
): Pick<SwarmState, 'resources'> {
  const { value = null, readAgoMs = 1000, problem = null } = fields
  const receivedAt = value === null ? null : NOW - readAgoMs
  return {
    resources: {
      [resourceKey(ref)]: {
        ref,
        requestId: problem === null ? 1 : null,
        requestedAt: NOW - 1000,
        value,
        receivedAt,
        problem,
      },
    },
  }
}
