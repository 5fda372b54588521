import assert from 'node:assert/strict'
import { test } from 'node:test'
import { hasRollbackFix } from '../../source/dashboard/screens/doctor/diagnosis.ts'
import { guardOperation } from '../../source/operations/guard-operation.ts'
import { parseCreateArguments } from '../../source/operations/new-service/parse-arguments.ts'
import { gracefulDrain } from '../../source/operations/questions/graceful-drain.ts'
import type { ApiService } from '../../source/swarm/api/service.ts'
import { apiManager, apiNode, apiService, apiTasks } from '../helpers/builders/api.ts'
import { clusterOf, nodeNamed } from '../helpers/builders/cluster.ts'
import { serviceRef } from '../helpers/builders/operation.ts'
import { appWith } from '../helpers/dashboard/app.ts'
import { listRemedies } from './remedies/list-remedies.ts'

const readingOn = (ApiVersion: string, update?: ApiService['UpdateStatus']) => ({
  version: { ApiVersion },
  nodes: [apiManager('m1', { isLeader: true }), apiNode({ name: 'w1' })],
  services: [apiService({ name: 'api', image: 'api:2', previous: {}, updateOrder: 'start-first', update })],
  tasks: apiTasks('api', ['w1']),
})

test('an operation that the engine would accept and get wrong is refused', () => {
  const table = [
    ['roll-back', '1.29', 'A rollback may lose the previous spec on API 1.29: upgrade to Docker 17.06'],
    ['roll-back', '1.30', null],
    ['roll-back', '1.100', null],
    ['roll-back', '', null],
    ['force-update', '1.24', 'A force update does nothing on API 1.24: upgrade to Docker 1.13'],
    ['force-update', '1.25', null],
  ] as const
  for (const [kind, version, reason] of table) {
    const cluster = clusterOf(readingOn(version))
    assert.equal(guardOperation({ kind, ...serviceRef('api') }, cluster, { isReadOnly: false }), reason)
  }
})

test('neither the doctor nor the page of the service proposes a refused rollback', () => {
  for (const [version, isProposed] of [
    ['1.29', false],
    ['1.30', true],
  ] as const) {
    const reading = readingOn(version, { State: 'paused' })
    const cluster = clusterOf(reading)
    assert.equal(listRemedies('update-paused', reading).includes('roll-back: docker service rollback api'), isProposed)
    assert.equal(hasRollbackFix(cluster.services[0].service.id, appWith(reading).state), isProposed)
  }
})

test('a graceful drain is a plain one without force updates', () => {
  const listSteps = (version: string) => {
    const cluster = clusterOf(readingOn(version))
    return gracefulDrain(nodeNamed(cluster, 'w1'), cluster).sequence.operations.map(({ kind }) => kind)
  }
  assert.deepEqual(['1.24', '1.25'].map(listSteps), [['drain'], ['pause', 'force-update', 'drain']])
})

test('a new service is refused with an option that the engine would drop', () => {
  const { operation } = parseCreateArguments('--replicas-max-per-node 1 redis')
  const guardOn = version => guardOperation(operation, clusterOf(readingOn(version)), { isReadOnly: false })
  assert.equal(guardOn('1.39'), '--replicas-max-per-node needs API 1.40, and this engine has 1.39: leave it out')
  assert.equal(guardOn('1.40'), null)
})
