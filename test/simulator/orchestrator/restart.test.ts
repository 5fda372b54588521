import { test } from 'node:test'
import { stage } from '../conformance/harness.ts'

/*
 * Cases that Swarm's own tests do not cover.
 */

test('the replacement of a drained task waits up to one minute for the old task to stop', () => {
  const swarm = stage({ nodes: { n1: {}, n2: { availability: 'pause' } }, images: { v: { stopMs: 'ignores-signal' } } })
  swarm.create('web', { replicas: 1, container: { StopGracePeriod: 600e9 } })
  swarm.pass(1)
  swarm.changeNode('n2', { availability: 'active' })
  swarm.changeNode('n1', { availability: 'drain' })
  swarm.pass(59.9)
  swarm.expect('web', ['web.1@n2 Ready/Ready', 'web.1@n1 Shutdown/Running'])
  swarm.pass(0.5)
  swarm.expect('web', ['web.1@n2 Running/Running', 'web.1@n1 Shutdown/Running'])
})

test('the replacement of a drained task counts as an attempt', () => {
  const swarm = stage({ nodes: { n1: {}, n2: {} } })
  swarm.create('web', { replicas: 1, restart: { attempts: 1 } })
  swarm.pass(1)
  for (const _ of ['first', 'second']) {
    const node = Object.keys(swarm.runningOn('web'))[0] ?? ''
    swarm.changeNode(node, { availability: 'drain' })
    swarm.pass(3)
    swarm.changeNode(node, { availability: 'active' })
  }
  swarm.expect('web', ['web.1@* Shutdown/Shutdown', 'web.1@* Shutdown/Shutdown'])
})

test('a new leader rebuilds the restart history of a slot', () => {
  const swarm = stage({ nodes: { n1: {} } })
  swarm.setOutcomes('v:1', Array(9).fill('fails'))
  swarm.create('web', { replicas: 1, restart: { delay: 1, attempts: 2 } })
  swarm.passUntil(() => swarm.tasks('web').length === 2)
  swarm.startLeader()
  swarm.pass(20)
  swarm.expect('web', Array(3).fill('web.1@n1 Shutdown/Failed'))
})

test('a new leader continues a restart delay that has already begun', () => {
  const swarm = stage({
    nodes: { n1: {} },
    services: { web: { replicas: 1, restart: { delay: 10 } } },
    tasks: [{ row: 'web.1@n1 Ready/Ready', age: 7 }],
  })
  swarm.startLeader()
  swarm.pass(2.9)
  swarm.expect('web', ['web.1@n1 Ready/Ready'])
  swarm.pass(0.1)
  swarm.expect('web', ['web.1@n1 Running/Ready'])
})

test('more than a thousand tasks are deleted without the batch delay', () => {
  const swarm = stage({ nodes: { n1: { availability: 'pause' } } })
  swarm.create('web', { replicas: 1_001 })
  swarm.pass(1)
  swarm.remove('web')
  swarm.expect('web', [])
})
