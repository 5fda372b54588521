import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { createSwarmBaseline } from '../../../source/operations/maintenance/find-changes.ts'
import { changeMaintainedNode, proposeMaintenance } from '../../../source/operations/maintenance/maintenance.ts'
import { formatMaintenanceFile } from '../../../source/operations/maintenance/maintenance-file.ts'
import { parseMaintenanceFile } from '../../../source/operations/maintenance/parse-maintenance-file.ts'
import { NOW, nodeIdOf, serviceIdOf } from '../../helpers/builders/api.ts'
import { clusterOf, nodeNamed, wellReading } from '../../helpers/builders/cluster.ts'

const BY = { clusterId: 'cluster', by: 'ops@bastion', startedAt: NOW, manner: 'graceful' } as const
const healthy = clusterOf(wellReading)
const proposed = proposeMaintenance(
  ['w1', 'm2'].map(name => nodeNamed(healthy, name)),
  BY,
)
const started = changeMaintainedNode(
  { ...proposed, held: { by: 'check', reason: 'no room \u001b[31m', accepts: ['room'] } },
  nodeIdOf('w1'),
  {
    step: 'moving',
    before: 'active',
    accepted: ['way'],
    renewing: { serviceId: serviceIdOf('api'), name: 'api', forceUpdate: 3 },
    handedOver: { at: NOW, version: 7, sawDownAt: null, sawBackAt: NOW },
    steadySince: NOW,
  },
)
const SESSION = { pid: 4711, host: 'bastion' }

describe('the file of a maintenance', () => {
  test('is read as it was written', () => {
    for (const maintenance of [proposed, started]) {
      assert.deepEqual(parseMaintenanceFile(formatMaintenanceFile(maintenance, SESSION)), {
        ok: true,
        maintenance,
        session: SESSION,
      })
    }
  })

  const content = formatMaintenanceFile(started, SESSION)
  const faults: readonly (readonly [string, string, RegExp])[] = [
    ['without content', '', /^it is not a JSON object$/],
    ['that was cut off', content.slice(0, -20), /^it is not a JSON object$/],
    ['with a list', '[]', /^it is not a JSON object$/],
    [
      'of a later version',
      content.replace('"version": 2', '"version": 3'),
      /^it has version 3, and this swarmtop reads up to version 2$/,
    ],
    ['without a version', '{}', /^it has version undefined/],
    [
      'with an unknown step',
      content.replace('"moving"', '"dancing"'),
      /^its field maintenance\.nodes\[0]\.step is invalid/,
    ],
    ['without nodes', content.replace('"nodes"', '"knots"'), /^its field maintenance\.nodes is invalid/],
    [
      'with a string in place of a number',
      content.replace('"forceUpdate": 3', '"forceUpdate": "3"'),
      /^its field maintenance\.nodes\[0]\.renewing\.forceUpdate/,
    ],
    ['with a wrong value in a list', content.replace('"way"', '7'), /^its field maintenance\.nodes\[0]\.accepted\[0]/],
    ['without a session', content.replace('"session"', '"sitting"'), /^its field session is invalid/],
  ]
  for (const [name, text, expected] of faults) {
    test(`a file ${name} is refused with the position of the error`, () => {
      const read = parseMaintenanceFile(text)
      assert.ok(!read.ok)
      assert.match(read.reason, expected)
    })
  }

  test('files of older versions have no `standing`', () => {
    const inHand = changeMaintainedNode(proposed, nodeIdOf('w1'), { step: 'in-hand', before: 'active' })
    const read = parseMaintenanceFile(formatMaintenanceFile(inHand, SESSION))
    assert.ok(read.ok)
    const standing = createSwarmBaseline(healthy)
    assert.deepEqual(parseMaintenanceFile(formatMaintenanceFile({ ...inHand, standing }, SESSION)), {
      ...read,
      maintenance: { ...inHand, standing },
    })
  })
})
