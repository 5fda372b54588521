import assert from 'node:assert/strict'
import { test } from 'node:test'
import { DAY_MS } from '../../../../source/basics/time-units.ts'
import { findBindings } from '../../../../source/swarm/cluster/placement/node-bindings.ts'
import { apiManager, apiNode, apiService, apiTask } from '../../../helpers/builders/api.ts'
import { clusterOf, serviceNamed } from '../../../helpers/builders/cluster.ts'

const SOCKET = { Type: 'bind', Source: '/var/run/docker.sock', Target: '/var/run/docker.sock' }

for (const [state, needsManager] of [
  ['shutdown', false],
  ['failed', true],
  ['rejected', true],
] as const)
  test(`a ${state} task on a worker ${needsManager ? 'does not prove' : 'proves'} that its socket is enough`, () => {
    const cluster = clusterOf({
      nodes: [apiManager('m1', { isLeader: true }), apiNode({ name: 'w1' })],
      services: [apiService({ name: 'panel', mounts: [SOCKET], createdAgoMs: DAY_MS })],
      tasks: [
        apiTask({ service: 'panel', slot: 1, node: 'w1', state, createdAgoMs: DAY_MS }),
        apiTask({ service: 'panel', slot: 1, node: 'm1' }),
      ],
    })
    assert.equal(findBindings(serviceNamed(cluster, 'panel'), cluster).needsManager, needsManager)
  })
