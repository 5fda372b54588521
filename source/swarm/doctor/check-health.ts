import { DAY_MS } from '../../basics/time-units.ts'
import { memoizeUntilChanged } from '../cluster/build-cluster.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { findNodesWithoutMemoryCgroup } from '../cluster/engines/memory-cgroup.ts'
import { findNodeClock } from '../life/node-times.ts'
import {
  formatClockOffset,
  formatDiskSpace,
  formatUnusedImages,
  isClockOff,
  isDiskLow,
  isWorthPruning,
  type NodeHealth,
} from '../nodes/health.ts'
import { type CheckResult, type DiagnosisContext, type Explanations, groupIntoFinding } from './finding.ts'
import { formatSubjects, nodeSubject, type Subject } from './subject.ts'

/** Finds problems in the data that the engines of the nodes have reported themselves. */
export function checkHealth(cluster: Cluster, context: DiagnosisContext): readonly CheckResult[] {
  const findSubjects = (findDetail: (health: NodeHealth) => string | false): readonly Subject[] =>
    [...context.health].flatMap(([id, health]) => {
      const [entry, detail] = [cluster.nodeById.get(id), findDetail(health)]
      return entry === undefined || detail === false ? [] : [nodeSubject(entry, { detail })]
    })
  return [
    ...groupIntoFinding(
      findSubjects(({ disk }) => disk !== null && isDiskLow(disk) && formatDiskSpace(disk)),
      { kind: 'low-disk', severity: 'degraded' },
    ),
    ...groupIntoFinding(
      [
        ...findSubjects(({ clock }) => clock !== null && isClockOff(clock) && formatClockOffset(clock)),
        ...findMisdatingNodes(cluster, context),
      ],
      { kind: 'clock-off', severity: 'advice' },
    ),
    ...groupIntoFinding(
      findSubjects(({ images }) => images !== null && isWorthPruning(images) && formatUnusedImages(images)),
      { kind: 'unused-images', severity: 'advice' },
    ),
    ...groupIntoFinding(
      findNodesWithoutMemoryCgroup(cluster, context.health).map(entry => nodeSubject(entry)),
      { kind: 'no-memory-cgroup', severity: 'advice' },
    ),
  ]
}

/** The tasks of a node show its clock without a login. A measurement is newer, so it takes precedence. */
const findMisdatingNodes = (cluster: Cluster, { health }: DiagnosisContext): readonly Subject[] =>
  listWrongClocks(cluster).flatMap(({ entry, clock: { minMs, maxMs, provenAt } }) => {
    if (health.get(entry.node.id)?.clock != null || cluster.snapshot.takenAt - provenAt > MAX_PROOF_AGE_MS) return []
    const offset = formatClockOffset({ offsetMs: minMs > 0 ? minMs : maxMs, errorMs: 0 })
    return [nodeSubject(entry, { detail: minMs === maxMs ? offset : `at least ${offset}` })]
  })

const listWrongClocks = memoizeUntilChanged(({ nodes, tasksByNode }) =>
  nodes.flatMap(entry => {
    const clock = findNodeClock(tasksByNode.get(entry.node.id) ?? [])
    return clock === null ? [] : [{ entry, clock }]
  }),
)

/** The clock may have been set since the node last started a task. */
const MAX_PROOF_AGE_MS = DAY_MS

export const HEALTH_EXPLANATIONS = {
  'low-disk': ({ subjects }) => ({
    text: formatSubjects(subjects, 'node', `is low on disk: ${subjects[0].detail}`, 'are low on disk'),
    why: "With a full disk, a node can't pull images or start tasks, and a manager can't write the raft log",
  }),
  'clock-off': ({ subjects }) => ({
    text: formatSubjects(subjects, 'node', `has a clock that is ${subjects[0].detail}`, 'have clocks that are off'),
    why: 'Its clock differs from that of the managers. Its times in docker service ps and in logs are then wrong, and a node whose clock is behind rejects new certificates',
  }),
  'unused-images': ({ subjects }) => ({
    text: formatSubjects(subjects, 'node', `has ${subjects[0].detail}`, 'have many unused images'),
    why: 'Swarm never deletes images, so each update takes more of the disk',
  }),
  'no-memory-cgroup': ({ subjects }) => ({
    text: formatSubjects(subjects, 'node', 'has memory cgroups turned off', 'have memory cgroups turned off'),
    why: "Memory limits are not enforced there, so one task can take all memory. The memory use of tasks can't be measured",
  }),
} satisfies Partial<Explanations>
