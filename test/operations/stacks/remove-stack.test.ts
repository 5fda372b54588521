import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { guardOperation } from '../../../source/operations/guard-operation.ts'
import { createCalls, formatDockerCommand } from '../../../source/operations/operation.ts'
import { formatResultDetail } from '../../../source/operations/progress/result-detail.ts'
import type { RemoveStack } from '../../../source/operations/stacks/remove-stack.ts'
import { apiService, apiTask } from '../../helpers/builders/api.ts'
import { clusterOf, wellReading } from '../../helpers/builders/cluster.ts'
import { carryOut, swarmWithApi } from '../../helpers/operations/carry-out.ts'
import { followAsText } from '../../helpers/operations/follow-as-text.ts'
import { readQuestion } from '../../helpers/operations/read-question.ts'
import { type SimulatedSwarm, serviceSpec } from '../../helpers/simulated-swarm.ts'

const removeStack = (name: string): RemoveStack => ({ kind: 'remove-stack', stack: name, name })
const remove = removeStack('shop')
const labels = { 'com.docker.stack.namespace': 'shop' }

test('only a stack with services can be removed', () => {
  const cluster = clusterOf({ services: [apiService({ name: 'shop_web', labels })] })
  assert.equal(guardOperation(remove, cluster, { isReadOnly: false }), null)
  assert.equal(
    guardOperation(removeStack('blog'), cluster, { isReadOnly: false }),
    'The stack blog no longer has any services',
  )
})

test('the question lists the services and tasks of the stack', () => {
  const services = [apiService({ name: 'api', replicas: 3, labels }), apiService({ name: 'other' })]
  assert.deepEqual(readQuestion(remove, { ...wellReading, services }), [
    'Remove the stack shop?',
    "!! Deletes the stack shop: services, secrets, configs and networks. You can't undo this.",
    '!! Stops 3 running tasks',
    'Removes 1 service: api',
    'type: shop',
  ])
})

test('the docker command is docker stack rm shop', () => {
  assert.equal(formatDockerCommand(remove, clusterOf(wellReading)), 'docker stack rm shop')
})

describe('the calls', () => {
  function swarmWithShop(): SimulatedSwarm {
    const swarm = swarmWithApi()
    const secret = { Name: 'shop_key', Labels: labels, Data: 'c2VjcmV0' }
    swarm.call('POST', '/networks/create', { Name: 'shop_net', Driver: 'overlay', Labels: labels })
    swarm.call('POST', '/secrets/create', secret)
    swarm.call('POST', '/configs/create', { ...secret, Name: 'shop_conf' })
    for (const name of ['shop_web', 'shop_db']) {
      const spec = serviceSpec(name, { image: 'api:1', replicas: 2 })
      const TaskTemplate = { ...spec.TaskTemplate, Networks: [{ Target: 'shop_net' }] }
      swarm.create({ ...spec, Labels: labels, TaskTemplate })
    }
    swarm.pass(30_000)
    return swarm
  }

  test('remove services, secrets, configs and networks in this order, and nothing else', () => {
    const swarm = swarmWithShop()
    const { outcome, calls } = carryOut(swarm, remove)
    assert.deepEqual(outcome, { kind: 'accepted', version: 0, forceUpdate: null, warnings: [] })
    const kinds = calls.filter(call => call.startsWith('DELETE')).map(call => call.split('/')[1])
    assert.deepEqual([...new Set(kinds)], ['services', 'secrets', 'configs', 'networks'])
    assert.deepEqual(
      swarm.services().map(({ Spec }) => Spec?.Name),
      ['api'],
    )
    for (const kind of ['secrets', 'configs']) assert.deepEqual(swarm.call('GET', `/${kind}`).value, [])
    assert.doesNotMatch(swarm.call('GET', '/networks').body, /shop_net/)
  })

  test('continue after a refusal, and return it', () => {
    const swarm = swarmWithShop()
    const [secret] = swarm.call('GET', '/secrets').value as readonly { readonly ID: string }[]
    const spec = serviceSpec('other', { image: 'api:1' })
    const Secrets = [
      { SecretID: secret?.ID ?? '', SecretName: 'shop_key', File: { Name: 'key', UID: '0', GID: '0', Mode: 0o444 } },
    ]
    swarm.create({
      ...spec,
      TaskTemplate: { ...spec.TaskTemplate, ContainerSpec: { ...spec.TaskTemplate?.ContainerSpec, Secrets } },
    })
    assert.match(
      carryOut(swarm, remove).refusal,
      /^4 of 5 removed; secret shop_key: .*secret 'shop_key' is in use by the following service: other/,
    )
    assert.equal(swarm.services().length, 2)
  })

  /** Removes a stack with one network, which is in use at the first `refusals` attempts. */
  function removeNetwork(refusals: number) {
    const calls = createCalls(remove)
    const attempts: string[] = []
    let step = calls.next()
    while (!step.done) {
      const call = step.value
      if (call.kind === 'call' && call.method === 'DELETE') attempts.push(call.path)
      if (call.kind === 'call' && call.method === 'DELETE' && attempts.length <= refusals) {
        step = calls.next({ ok: false, status: 403, text: 'network n1 is in use by task t1' })
      } else {
        const isList = call.kind === 'call' && call.path === '/networks'
        step = calls.next({ ok: true, value: isList ? [{ Id: 'n1', Name: 'shop_net' }] : [] })
      }
    }
    return { attempts, outcome: step.value }
  }

  test('try to remove a network up to ten times, until its tasks have stopped', () => {
    const { attempts, outcome } = removeNetwork(2)
    assert.deepEqual(attempts, ['/networks/n1', '/networks/n1', '/networks/n1'])
    assert.equal(outcome.kind, 'accepted')
    const last = removeNetwork(100)
    assert.equal(last.attempts.length, 10)
    assert.equal(last.outcome.kind, 'refused')
  })

  test('say why a proxy blocks the removal', () => {
    const calls = createCalls(remove)
    let step = calls.next()
    while (!step.done) {
      const call = step.value
      if (call.kind === 'call' && call.method === 'DELETE') {
        step = calls.next({ ok: false, status: 403, text: '', problem: { kind: 'forbidden', path: call.path } })
      } else {
        const isList = call.kind === 'call' && call.path === '/services'
        step = calls.next({ ok: true, value: isList ? [{ ID: 's1', Spec: { Name: 'shop_api' } }] : [] })
      }
    }
    assert.ok(step.value.kind === 'refused')
    assert.equal(
      formatResultDetail(step.value.detail),
      '0 of 1 removed; service shop_api: A proxy in front of the engine blocks /services/s1; allow it there, or do without it',
    )
  })

  test('refuse a stack that does not exist', () => {
    assert.deepEqual(carryOut(swarmWithApi(), remove).outcome, {
      kind: 'refused',
      detail: { kind: 'stack-not-found', stack: 'shop' },
    })
  })
})

test('the progress counts the removed services of the stack, and ignores other services', () => {
  const db = apiService({ name: 'db', labels })
  const other = apiService({ name: 'other' })
  const before = { services: [apiService({ name: 'api', labels }), db, other] }
  assert.deepEqual(followAsText(remove, { services: [db] }, { before }), {
    kind: 'running',
    text: '1 of 2 services removed',
    done: 1,
    total: 2,
  })
  const tasks = [apiTask({ service: 'other', slot: 1, node: 'm1' })]
  assert.deepEqual(followAsText(remove, { services: [other], tasks }, { before }), {
    kind: 'converged',
    text: 'shop is removed',
  })
})
