import assert from 'node:assert/strict'
import { test } from 'node:test'
import { apiManager, apiNode, apiService, apiTask, apiTasks, timeAgo } from '../../helpers/builders/api.ts'
import { clusterOf, reportAdvice } from '../../helpers/builders/cluster.ts'
import { listRemedies } from './list-remedies.ts'

const three = ['m1', 'm2', 'm3'].map((name, index) => apiManager(name, { isLeader: index === 0 }))
const workers = ['w1', 'w2'].map(name => apiNode({ name }))

test('a service that Swarm does not restart is not in a crash loop', () => {
  const adviceFor = (
    service: Partial<Parameters<typeof apiService>[0]>,
    words: Partial<Parameters<typeof apiTask>[0]>,
  ) => {
    const tasks = [1, 2, 3].map(minutes =>
      apiTask({ service: 'web', slot: 1, node: 'w1', createdAgoMs: minutes * 60_000, desired: 'shutdown', ...words }),
    )
    const services = [apiService({ name: 'web', ...service })]
    const [advice] = reportAdvice(clusterOf({ nodes: [...three, ...workers], services, tasks }))
    return [
      advice?.kind,
      advice?.text,
      advice?.why,
      ...(advice?.helps ?? []),
      advice?.commands.findLast(one => one.includes('update')),
    ]
  }
  const force = 'docker service update --force web'
  const error = 'task: non-zero exit (1)'
  assert.deepEqual(
    adviceFor({ restartCondition: 'on-failure', maxAttempts: 2 }, { state: 'failed', error, exitCode: 1 }),
    [
      'short',
      `web: 0 of 1 running; web.1 is not restarted: ${error}, and max_attempts is used up`,
      'The service is down. Swarm stopped restarting it after 2 attempts (max_attempts). Every move counts, and without --restart-window none expires',
      'Read its logs',
      'Fix the cause, then force an update',
      'Check what failed',
      force,
    ],
  )
  assert.deepEqual(
    adviceFor({ restartCondition: 'none', ports: [{ PublishedPort: 80 }] }, { state: 'complete', exitCode: 0 }),
    [
      'short',
      'web: 0 of 1 running; web.1 is not restarted: exit code 0, and the restart condition is none',
      "The service is down. Swarm doesn't restart it by itself",
      'If it should keep running, restart it after every exit',
      'docker service update --restart-condition any web',
    ],
  )
})

test('a paused update is rolled back rather than resumed', () => {
  const update = { State: 'paused', Message: 'update paused due to failure' }
  const services = [apiService({ name: 'web', replicas: 2, previous: { image: 'web:0' }, update })]
  assert.deepEqual(
    listRemedies('update-paused', { nodes: [...three, ...workers], services, tasks: apiTasks('web', ['w1']) }),
    ['roll-back: docker service rollback web', 'resume-update: docker service update web'],
  )
})

test('a service that uses a removed secret gets commands that the swarm accepts', () => {
  const api = apiService({ name: 'api', update: { State: 'rollback_paused' } })
  const ContainerSpec = { Image: 'api:1', Secrets: [{ SecretID: 'old1', SecretName: 'key', File: { Name: 'key' } }] }
  const error = 'starting container failed: unable to get secret from secret store: secret old1 not found'
  const words = {
    nodes: [...three, ...workers],
    services: [{ ...api, Spec: { ...api.Spec, TaskTemplate: { ContainerSpec } } }],
    tasks: [apiTask({ service: 'api', slot: 1, node: 'w1', state: 'failed', error })],
  }
  assert.deepEqual(listRemedies('update-paused', words), [
    'Create the secret again (docker secret create key FILE), then replace it in the service: ' +
      'docker service update --secret-rm key --secret-add key api',
  ])
})

test('a rollback that waits for a removed network gets no force update, which the swarm would refuse', () => {
  const update = { State: 'rollback_started', StartedAt: timeAgo(3_600_000) } as const
  const words = {
    nodes: [...three, ...workers],
    services: [apiService({ name: 'api', networks: ['old1'], update })],
    tasks: [apiTask({ service: 'api', slot: 1, state: 'new', createdAgoMs: 3_600_000 })],
  }
  assert.deepEqual(listRemedies('update-stalled', words), [
    'Check its networks for free addresses. If one was removed, save the spec and the data, ' +
      'then create the service again on the same nodes; this stops all tasks: ',
    'why: docker service ps --no-trunc api',
  ])
})

test('a rollback is offered for an hour after the update that the failures follow', () => {
  const isOffered = (completedAgoMs: number, fields: object = { state: 'failed', exitCode: 1 }) => {
    const update = { State: 'completed', StartedAt: timeAgo(7_200_000), CompletedAt: timeAgo(completedAgoMs) }
    const tasks = [1, 2, 3].map(minutes =>
      apiTask({ service: 'web', slot: 1, node: 'w1', error: 'x', createdAgoMs: minutes * 60_000, ...fields }),
    )
    const services = [apiService({ name: 'web', previous: { image: 'web:0' }, update })]
    const [advice] = reportAdvice(clusterOf({ nodes: [...three, ...workers], services, tasks }))
    return advice.commands.includes('docker service rollback web')
  }
  assert.deepEqual([isOffered(3_599_000), isOffered(3_601_000)], [true, false])
  assert.equal(isOffered(600_000, { state: 'rejected', error: 'assigned node no longer meets constraints' }), false)
})
