import assert from 'node:assert/strict'
import { KEY_ACTIONS } from '../../../source/dashboard/input/key-actions.ts'
import { guardOperations } from '../../../source/operations/guard-operation.ts'
import { OPERATIONS, type Operation } from '../../../source/operations/operation.ts'
import { findRemedies } from '../../../source/operations/remedies/find-remedies.ts'
import { diagnoseWithMaintenance } from '../../../source/operations/remedies/judge-cluster.ts'
import { formatRemedy } from '../../../source/operations/remedies/remedy.ts'
import type { Cluster } from '../../../source/swarm/cluster/cluster.ts'
import { findNodeLocalMounts, formatMountName } from '../../../source/swarm/cluster/data/local-data.ts'
import { EMPTY_CONTEXT } from '../../../source/swarm/doctor/diagnose.ts'
import { reportAdvice } from '../builders/cluster.ts'
import { ADVISED_COMMANDS } from './advised-commands.ts'
import { readDockerCommand } from './read-docker-command.ts'

/** Problems that are over need no remedy. */
const PAST_KINDS = ['recovered', 'agent-was-stuck']

/** The fixes of these tips are left out while they are not safe. */
const OPTIONAL_KINDS = ['all-on-one-node', 'single-replica', 'mixed-digests', 'moved-tag']

const KEYS = new Set(KEY_ACTIONS.map(({ name }) => name))

/** Checks that the swarm would accept each command that the doctor and `status` advise. */
export function checkAdvice(moment: string, cluster: Cluster): void {
  for (const finding of diagnoseWithMaintenance(cluster, EMPTY_CONTEXT)) {
    for (const subject of finding.subjects) {
      const remedies = findRemedies(finding, subject, cluster)
      const where = `${moment}: ${finding.kind} ${subject.name}`
      const mayLackFix = [...PAST_KINDS, ...OPTIONAL_KINDS].includes(finding.kind)
      assert.ok(remedies.length > 0 || mayLackFix, `${where}: nothing helps`)
      for (const remedy of remedies) {
        const { keyAction, command, changes } = remedy
        const instruction = formatRemedy(remedy)
        const operations = changes.flatMap(change => change.operations ?? (change.kind in OPERATIONS ? change : []))
        assert.ok(keyAction === null || KEYS.has(keyAction), `${where}: no key is called ${keyAction}`)
        assert.equal(refusalOf(operations, cluster), null, `${where}: ${instruction}`)
        for (const operation of operations) checkData(`${where}: ${instruction}`, operation, instruction, cluster)
        checkCommand(where, command, cluster)
      }
    }
  }
  for (const { kind, commands } of reportAdvice(cluster)) {
    for (const command of commands) checkCommand(`${moment}: status, ${kind}`, command, cluster)
  }
}

export const refusalOf = (operations: readonly Operation[], cluster: Cluster) =>
  guardOperations(operations, cluster, { isReadOnly: false })

/** Reads the command itself. The operation that the product stores next to it is not used. */
function checkCommand(where: string, command: string, cluster: Cluster): void {
  if (command === '' || ADVISED_COMMANDS.some(({ pattern }) => pattern.test(command))) return
  const operations = readDockerCommand(command, cluster)
  assert.ok(operations !== null, `${where}: ${command} is neither an operation nor in ADVISED_COMMANDS`)
  assert.equal(refusalOf(operations, cluster), null, `${where}: ${command}`)
}

const MOVES_TASKS: readonly Operation['kind'][] = [
  'scale',
  'force-update',
  'change-image',
  'roll-back',
  'resume-update',
]

function checkData(where: string, operation: Operation, words: string, cluster: Cluster): void {
  const service = 'serviceId' in operation ? cluster.serviceById.get(operation.serviceId)?.service : undefined
  if (service === undefined || !MOVES_TASKS.includes(operation.kind)) return
  for (const mount of findNodeLocalMounts(service))
    assert.ok(words.includes(formatMountName(mount)), `${where} leaves data behind`)
}
