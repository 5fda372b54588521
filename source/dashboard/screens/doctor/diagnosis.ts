/*
 * Runs the doctor on the state. Three caches avoid needless work, from the outside in:
 * - `diagnosisOf` caches by the state, because one frame asks many times.
 * - `diagnoseCached` caches by the cluster and the other arguments, so a key press or a tick runs no check.
 * - `reuserOf` returns the previous list if a new reading has equal findings, so the screen needs no new frame.
 */

import { createReuser, memoize, memoizeLast } from '../../../basics/memoize.ts'
import { findRemedies } from '../../../operations/remedies/find-remedies.ts'
import { diagnoseWithMaintenance } from '../../../operations/remedies/judge-cluster.ts'
import type { Remedy } from '../../../operations/remedies/remedy.ts'
import { memoizeUntilChanged } from '../../../swarm/cluster/build-cluster.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import type { DiagnosisContext, Finding } from '../../../swarm/doctor/finding.ts'
import { findServiceId, type Subject } from '../../../swarm/doctor/subject.ts'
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

/** The fixes for a subject of a finding. They also rest on the tasks that Swarm has deleted since the dashboard saw them. */
export function findShownRemedies(finding: Finding, subject: Subject, state: State): readonly Remedy[] {
  const cluster = state.swarm.reading?.cluster
  return cluster === undefined ? [] : findRemediesCached(subject, finding, cluster)
}

const findRemediesCached = memoizeLast((subject: Subject, finding: Finding, cluster: Cluster) =>
  findRemedies(finding, subject, cluster),
)

/** Whether a fix for a problem of the service is its rollback. Otherwise, neither the key bar nor a page suggests that key. */
export const hasRollbackFix = (serviceId: string, state: State): boolean =>
  diagnosisOf(state).some(
    finding =>
      finding.severity !== 'advice' &&
      findServiceId(finding.subjects[0]) === serviceId &&
      findShownRemedies(finding, finding.subjects[0], state).some(({ keyAction }) => keyAction === 'roll-back'),
  )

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
