import { memoizeLast } from '../../../basics/memoize.ts'
import { diagnoseWithMaintenance } from '../../../operations/remedies/report-advice.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import type { DiagnosisContext, Finding } from '../../../swarm/doctor/finding.ts'
import { addressUseOf } from '../../state/address-use.ts'
import { isReadFromSimulation } from '../../state/clock.ts'
import { findAllHealth } from '../../state/node-reports.ts'
import type { StatusTimes } from '../../state/observations.ts'
import type { State } from '../../state/state.ts'

/** The doctor's findings in the last reading. Empty before the first one. */
export function diagnosisOf(state: State): readonly Finding[] {
  const { reading, statusTimes } = state.swarm
  if (reading === null) return NO_FINDINGS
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
  ) =>
    diagnoseWithMaintenance(cluster, {
      addressUse,
      health,
      availabilitySince: new Map(
        Object.entries(nodes).map(([id, { availabilitySince }]) => [id, availabilitySince - clockOffsetMs]),
      ),
    }),
)
