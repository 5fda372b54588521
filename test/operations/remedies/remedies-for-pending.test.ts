import assert from 'node:assert/strict'
import { test } from 'node:test'
import { apiManager, apiNode, apiService, apiTask } from '../../helpers/builders/api.ts'
import { clusterOf, reportAdvice } from '../../helpers/builders/cluster.ts'
import { bind } from '../../helpers/builders/mounts.ts'

const m1 = apiManager('m1', { isLeader: true, availability: 'drain' })
const workers = ['w1', 'w2'].map(name => apiNode({ name }))
const pendingTask = (service: string, slot = 1) =>
  apiTask({ service, slot, state: 'pending', error: 'no suitable node' })
const listHelps = reading => reportAdvice(clusterOf(reading)).find(({ kind }) => kind === 'pending').helps

test('a service with the Docker socket keeps its constraint on the role, in any letter case', () => {
  for (const key of ['node.role', 'Node.Role']) {
    const services = [
      apiService({ name: 'panel', constraints: [`${key}==managers`], mounts: [bind('/var/run/docker.sock')] }),
    ]
    const helps = listHelps({ nodes: [m1, ...workers], services, tasks: [pendingTask('panel')] })
    assert.deepEqual(helps.slice(1), [`Add a node that meets ${key}==managers`])
  }
})
