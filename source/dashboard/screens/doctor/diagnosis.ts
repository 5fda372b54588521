/*
 * Runs the doctor on the state. Three caches avoid needless work, from the outside in:
 * - `diagnosisOf` caches by the state, because one frame asks many times.
 * - `diagnoseCached` caches by the cluster and the other arguments, so a key press or a tick runs no check.
 * - `reuserOf` returns the previous list if a new reading has equal findings, so the screen needs no new frame.
 */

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
    liveStateOf(state).swarm.networkFaults,
    state.past !== null,
    state.swarm.operations.sequences.some(({ sequence }) => sequence.title.action.startsWith('rotate-')),
  )
})

const NO_FINDINGS: readonly Finding[] = []

const diagnoseCached = memoizeLast(
  (
    cluster: Cluster,
    observed: ObservedContext,
    addressUse: DiagnosisContext['addressUse'],
    networks: DiagnosisContext['networks'],
    health: DiagnosisContext['health'],
    liveFaults: DiagnosisContext['networkFaults'],
    isPast: boolean,
    isRotating: boolean,
  ) => {
    // The past has no faults of its own. It gets the present ones that were known at its time.
    const networkFaults = liveFaults.filter(({ since }) => !isPast || since <= cluster.snapshot.takenAt)
    const findings = diagnoseWithMaintenance(cluster, { ...observed, addressUse, networks, health, networkFaults })
    const isExpected = ({ kind, phase }: Finding): boolean =>
      phase === 'starting' || (isRotating && kind === 'mixed-versions')
    return reuserOf(cluster)(findings.filter(finding => !isExpected(finding)))
  },
)

/** Findings refer to tasks and slots, so they are reused only until a node, a service or a task changes. */
const reuserOf = memoizeUntilChanged(createReuser<readonly Finding[]>)
