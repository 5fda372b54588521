import { createReuser, memoize, memoizeLast } from '../../../basics/memoize.ts'
import { diagnoseWithMaintenance } from '../../../operations/remedies/judge-cluster.ts'
import { memoizeUntilChanged } from '../../../swarm/cluster/build-cluster.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import type { DiagnosisContext, Finding } from '../../../swarm/doctor/finding.ts'
import { addressUseOf, knownNetworksOf } from '../../state/address-use.ts'
import { type ObservedContext, observedContextOf } from '../../state/diagnosis-context.ts'
import { lacksTasks, liveStateOf } from '../../state/live-state.ts'
import { findAllHealth } from '../../state/node-reports.ts'
import type { State } from '../../state/state.ts'

/** The doctor's findings in the last reading. Empty before the first one. The same list while nothing changes. */
export const diagnosisOf = memoize((state: State): readonly Finding[] => {
  const { reading } = state.swarm
  if (reading === null || lacksTasks(state)) return NO_FINDINGS
  return diagnoseCached(
    reading.cluster,
    observedContextOf(state),
    addressUseOf(state),
    knownNetworksOf(state),
    findAllHealth(state),
    listFaultsUntil(liveStateOf(state).swarm.networkFaults, state.past && reading.cluster.snapshot.takenAt),
    state.swarm.operations.sequences.some(({ sequence }) => sequence.title.action.startsWith('rotate-')),
  )
})

/** The past has no faults of its own. It gets the present ones that were known at its time. */
const listFaultsUntil = memoizeLast((faults: DiagnosisContext['networkFaults'], pastTime: number | null) =>
  faults.filter(({ since }) => pastTime === null || since <= pastTime),
)

const NO_FINDINGS: readonly Finding[] = []

const diagnoseCached = memoizeLast(
  (
    cluster: Cluster,
    observed: ObservedContext,
    addressUse: DiagnosisContext['addressUse'],
    networks: DiagnosisContext['networks'],
    health: DiagnosisContext['health'],
    networkFaults: DiagnosisContext['networkFaults'],
    isRotating: boolean,
  ) => {
    const findings = diagnoseWithMaintenance(cluster, { ...observed, addressUse, networks, health, networkFaults })
    const isExpected = ({ kind, phase }: Finding): boolean =>
      phase === 'starting' || (isRotating && kind === 'mixed-versions')
    return reuserOf(cluster)(findings.filter(finding => !isExpected(finding)))
  },
)

/** Findings refer to tasks and slots, so they are reused only while those are the same objects. */
const reuserOf = memoizeUntilChanged(createReuser<readonly Finding[]>)
