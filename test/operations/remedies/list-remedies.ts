import assert from 'node:assert/strict'
import { findRemedies } from '../../../source/operations/remedies/find-remedies.ts'
import type { ApiReading } from '../../../source/swarm/api/info.ts'
import { diagnose } from '../../../source/swarm/doctor/diagnose.ts'
import { clusterOf } from '../../helpers/builders/cluster.ts'

/** Lists the remedies for all subjects of the first finding of a kind: `activate: docker node …`. */
export function listRemedies(kind: string, fields: Partial<ApiReading>): readonly string[] {
  const cluster = clusterOf(fields)
  const finding = diagnose(cluster).find(entry => entry.kind === kind)
  assert.ok(finding, `${kind} is not found`)
  return finding.subjects.flatMap(subject =>
    findRemedies(finding, subject, cluster).map(
      ({ keyAction, instruction, command }) => `${keyAction ?? instruction}: ${command}`,
    ),
  )
}
