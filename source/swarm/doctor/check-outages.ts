import { MINUTE_MS } from '../../basics/time-units.ts'
import { compareNodes } from '../cluster/build-nodes.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { type CheckResult, type DiagnosisContext, type Explanations, groupIntoFinding } from './finding.ts'
import { formatSubjects, nodeSubject } from './subject.ts'

/** Finds nodes that go down again and again. A drained node is left out, because a maintenance may restart it often. */
export function checkOutages({ nodeById, snapshot }: Cluster, { outages }: DiagnosisContext): readonly CheckResult[] {
  const now = snapshot.takenAt
  const subjects = [...outages.keys()]
    .flatMap(id => nodeById.get(id) ?? [])
    .filter(({ node }) => node.availability !== 'drain')
    .toSorted(compareNodes)
    .flatMap(entry => {
      const recent = outages.get(entry.node.id)?.filter(at => now - at < WINDOW_MS) ?? []
      const [since = now] = recent
      const detail = `${recent.length} times in ${Math.ceil((now - since) / MINUTE_MS)} min`
      return recent.length < MIN_OUTAGES ? [] : nodeSubject(entry, { since, detail })
    })
  return groupIntoFinding(subjects, { kind: 'node-flapping', severity: 'degraded' })
}

const MIN_OUTAGES = 3
const WINDOW_MS = 30 * MINUTE_MS

export const OUTAGE_EXPLANATIONS = {
  'node-flapping': ({ subjects }) => ({
    text: formatSubjects(subjects, 'node', `was down ${subjects[0].detail}`, 'were down several times'),
    why: 'Swarm replaces all tasks of a node whenever it misses three heartbeats. Usual causes: packet loss on the way to the managers, too little memory or CPU, a virtual machine that pauses for backups, or an engine that restarts',
  }),
} satisfies Partial<Explanations>
