import assert from 'node:assert/strict'
import { test } from 'node:test'
import { apiManager, apiNode, apiService, apiTask } from '../../helpers/builders/api.ts'
import { clusterOf, reportAdvice } from '../../helpers/builders/cluster.ts'
import { bind, volume } from '../../helpers/builders/mounts.ts'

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

test('a host port is named only with the services that hold it', () => {
  const publishing = (name: string, ports: readonly number[], replicas = 1) => {
    const Ports = ports.map(
      port => ({ Protocol: 'tcp', TargetPort: port, PublishedPort: port, PublishMode: 'host' }) as const,
    )
    const service = apiService({ name, replicas, ports: Ports, constraints: ['node.role==worker'] })
    return { ...service, Spec: { ...service.Spec, EndpointSpec: { Ports } } }
  }
  const advise = (onW1: string, replicas: number) => {
    const services = [publishing('proxy', [80, 443], replicas), publishing('web', [80]), publishing('vpn', [443])]
    const running = [apiTask({ service: onW1, slot: 1, node: 'w1' }), apiTask({ service: 'vpn', slot: 1, node: 'w2' })]
    return listHelps({ nodes: [m1, ...workers], services, tasks: [...running, pendingTask('proxy', replicas)] })[1]
  }
  assert.equal(advise('web', 1), 'Publish another port than 80/tcp, which is in use by web')
  assert.equal(advise('proxy', 2), 'Publish another port than 443/tcp, which is in use by vpn')
})

test('a new node is advised once if one node lacks CPU and another memory', () => {
  const reservations = { NanoCPUs: 2e9, MemoryBytes: 2 ** 32 }
  const nodes = [
    m1,
    apiNode({ name: 'w1', resources: { NanoCPUs: 3e9, MemoryBytes: 2 ** 34 } }),
    apiNode({ name: 'w2', resources: { NanoCPUs: 8e9, MemoryBytes: 6 * 2 ** 30 } }),
  ]
  const constraints = ['node.role==worker']
  const services = [apiService({ name: 'db', replicas: 3, reservations, constraints, mounts: [volume('data')] })]
  const running = ['w1', 'w2'].map((node, index) => apiTask({ service: 'db', slot: index + 1, node, reservations }))
  const waiting = apiTask({ service: 'db', slot: 3, state: 'pending', error: 'no suitable node', reservations })
  assert.deepEqual(listHelps({ nodes, services, tasks: [...running, waiting] }).slice(1), [
    'Add a node that can run it. Warning: db starts empty unless that node has its data (data)',
  ])
})
