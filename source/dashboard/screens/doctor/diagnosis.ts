import { createReuser, memoizeLast } from '../../../basics/memoize.ts'
import { getField } from '../../../basics/objects.ts'
import { diagnoseWithMaintenance } from '../../../operations/remedies/judge-cluster.ts'
import { memoizeUntilChanged } from '../../../swarm/cluster/build-cluster.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import type { DiagnosisContext, Finding } from '../../../swarm/doctor/finding.ts'
import { addressUseOf } from '../../state/address-use.ts'
import { isReadFromSimulation } from '../../state/clock.ts'
import { lacksTasks } from '../../state/live-state.ts'
import { findAllHealth } from '../../state/node-reports.ts'
import type { StatusTimes } from '../../state/observations.ts'
import type { State } from '../../state/state.ts'

/** The doctor's findings in the last reading. Empty before the first one. The same list while nothing changes. */
export function diagnosisOf(state: State): readonly Finding[] {
  const { reading, statusTimes } = state.swarm
  if (reading === null || lacksTasks(state)) return NO_FINDINGS
  return diagnoseCached(
    reading.cluster,
    statusTimes,
    isReadFromSimulation(state) ? 0 : reading.clockOffsetMs,
    addressUseOf(state),
    findAllHealth(state),
  )
}

const NO_FINDINGS: readonly Finding[] = []

/** Converts the times that swarmtop observed to the swarm's clock, which all times in a reading use. */
const diagnoseCached = memoizeLast(
  (
    cluster: Cluster,
    { nodes }: StatusTimes,
    clockOffsetMs: number,
    addressUse: DiagnosisContext['addressUse'],
    health: DiagnosisContext['health'],
  ) => {
    const get = (id: string) => {
      const times = getField(nodes, id)
      return times === undefined ? undefined : times.availabilitySince - clockOffsetMs
    }
    const findings = diagnoseWithMaintenance(cluster, { addressUse, health, availabilitySince: { get } })
    return reuserOf(cluster)(findings.filter(({ phase }) => phase !== 'starting'))
  },
)

/** Findings refer to tasks and slots, so they are reused only while those are the same objects. */
const reuserOf = memoizeUntilChanged(createReuser<readonly Finding[]>)
