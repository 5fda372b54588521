import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { explainForceUpdate } from '../../source/operations/force-update.ts'
import { guardOperation } from '../../source/operations/guard-operation.ts'
import { formatDockerCommand, isAlreadyDone } from '../../source/operations/operation.ts'
import type { ApiServiceSpec } from '../../source/swarm/api/service.ts'
import { apiService, apiTask } from '../helpers/builders/api.ts'
import { clusterOf, wellReading } from '../helpers/builders/cluster.ts'
import { forceUpdate } from '../helpers/builders/operation.ts'
import { changeApi, changeSpec } from '../helpers/operations/carry-out.ts'
import { followAsText } from '../helpers/operations/follow-as-text.ts'
import { readQuestion } from '../helpers/operations/read-question.ts'

const force = forceUpdate('api')

describe('the guard', () => {
  const guard = (fields: Omit<Parameters<typeof apiService>[0], 'name'>) =>
    guardOperation(force, clusterOf({ services: [apiService({ ...fields, name: 'api' })] }), { isReadOnly: false })

  test('allows a service with replicas', () => assert.equal(guard({ replicas: 3 }), null))

  test('refuses a service without replicas', () => {
    assert.equal(guard({ replicas: 0 }), 'api is scaled to 0: there are no tasks to replace')
  })

  test('allows a job, which runs again', () => {
    assert.equal(guard({ mode: { ReplicatedJob: { TotalCompletions: 3 } } }), null)
  })
})

test('a sequence never skips a force update', () => {
  assert.equal(isAlreadyDone(force, clusterOf(wellReading)), false)
})

test('the question says how the tasks are replaced, and that a tag may name another build', () => {
  assert.deepEqual(readQuestion(force), [
    'Force update api?',
    'Replaces 3 tasks one at a time (old task stops first)',
    "api:1 isn't pinned: a node may start another build of this tag",
    'Enter: no',
  ])
})

test('only an image with a digest stays the same', () => {
  const cluster = clusterOf({ services: [apiService({ name: 'api', image: `api:1@sha256:${'a'.repeat(64)}` })] })
  const { weight, text } = explainForceUpdate(cluster.services[0], cluster).at(-1)
  assert.deepEqual([weight, text], ['info', 'Image stays the same: api:1'])
})

test('the docker command is docker service update --force api', () => {
  assert.equal(formatDockerCommand(force, clusterOf(wellReading)), 'docker service update --force api')
})

describe('the call', () => {
  test('increments only the counter in the spec', () => {
    const { before, after } = changeApi(api => ({ kind: 'force-update', ...api }))
    assert.deepEqual(after, { ...before, TaskTemplate: { ...before?.TaskTemplate, ForceUpdate: 1 } })
  })

  test('keeps unknown fields', () => {
    const spec = {
      Name: 'api',
      TaskTemplate: { ContainerSpec: { Image: 'api:1', Env: ['KEY=secret'], Isolation: 'default' }, ForceUpdate: 4 },
      Mode: { Replicated: { Replicas: 3 } },
      FromALaterEngine: [1],
    } satisfies ApiServiceSpec & Record<string, unknown>
    assert.deepEqual(changeSpec(force, spec), { ...spec, TaskTemplate: { ...spec.TaskTemplate, ForceUpdate: 5 } })
  })

  test('starts at 0 if there is no counter', () => {
    assert.deepEqual(changeSpec(force, { Name: 'api' }), { Name: 'api', TaskTemplate: { ForceUpdate: 1 } })
  })
})

test('tasks from a later force update count as replaced', () => {
  const services = [apiService({ name: 'api', replicas: 2, forceUpdate: 2, update: { State: 'completed' } })]
  const task = (slot: number, counter: number) =>
    apiTask({ service: 'api', slot, node: 'm1', forceUpdate: counter, createdAgoMs: 2000 })
  const follow = (...counters: readonly number[]) =>
    followAsText(
      force,
      { services, tasks: counters.map((counter, index) => task(index + 1, counter)) },
      { forceUpdate: 1 },
    )
  assert.equal(follow(2, 1).kind, 'converged')
  assert.equal(follow(2, 0).kind, 'running')
})
