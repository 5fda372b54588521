import { memoizeLast } from '../../basics/memoize.ts'
import { getField } from '../../basics/objects.ts'
import type { ForcedCluster } from '../../swarm/cluster/managers/recovery.ts'
import type { DiagnosisContext } from '../../swarm/doctor/finding.ts'
import { isReadFromSimulation } from './clock.ts'
import { listOutages, type NodeAbsences } from './node-absences.ts'
import type { StatusTimes } from './observations.ts'
import type { State } from './state.ts'

export type ObservedContext = Pick<DiagnosisContext, 'availabilitySince' | 'roleSince' | 'outages' | 'formerManagerIds'>

/** The facts for the doctor that only earlier readings show. The same object while they do not change. */
export function observedContextOf(state: State): ObservedContext {
  const { reading, statusTimes, recovery, taskHistory } = state.swarm
  const clockOffsetMs = isReadFromSimulation(state) ? 0 : (reading?.clockOffsetMs ?? 0)
  return createContext(statusTimes, clockOffsetMs, recovery.forcedCluster, taskHistory.nodeAbsences)
}

/** Converts the times that swarmtop observed to the swarm's clock, which all times in a reading use. */
const createContext = memoizeLast(
  (
    { nodes }: StatusTimes,
    clockOffsetMs: number,
    forced: ForcedCluster | null,
    absences: NodeAbsences,
  ): ObservedContext => {
    const lookUp = (field: 'availabilitySince' | 'roleSince') => ({
      get: (id: string) => {
        const times = getField(nodes, id)
        return times === undefined ? undefined : times[field] - clockOffsetMs
      },
    })
    return {
      availabilitySince: lookUp('availabilitySince'),
      roleSince: lookUp('roleSince'),
      outages: listOutages(absences),
      formerManagerIds: forced?.lost.map(({ nodeId }) => nodeId) ?? [],
    }
  },
)
