import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { SECOND_MS } from '../../source/basics/time-units.ts'
import type { ChangeImage } from '../../source/operations/change-image.ts'
import { guardOperation } from '../../source/operations/guard-operation.ts'
import { formatDockerCommand, isAlreadyDone } from '../../source/operations/operation.ts'
import type { ApiTask } from '../../source/swarm/api/task.ts'
import { apiManager, apiNode, apiService, apiTask } from '../helpers/builders/api.ts'
import { clusterOf, wellReading } from '../helpers/builders/cluster.ts'
import { serviceRef } from '../helpers/builders/operation.ts'
import { changeApi } from '../helpers/operations/carry-out.ts'
import { followAsText } from '../helpers/operations/follow-as-text.ts'
import { readQuestion } from '../helpers/operations/read-question.ts'

const change = (image: string): ChangeImage => ({ kind: 'change-image', ...serviceRef('api'), image })
const cluster = clusterOf(wellReading)

test('only another image can be set', () => {
  assert.equal(guardOperation(change('api:2'), cluster, { isReadOnly: false }), null)
  assert.equal(guardOperation(change('api:1'), cluster, { isReadOnly: false }), 'api already has the image api:1')
  assert.equal(isAlreadyDone(change('api:2'), cluster), false)
  assert.equal(isAlreadyDone(change('api:1'), cluster), true)
})

describe('the question', () => {
  test('shows both images and how the update runs', () => {
    assert.deepEqual(readQuestion(change('api:1.9')), [
      'Change the image of api?',
      'Image: api:1 → api:1.9',
      'Replaces 3 tasks one at a time (old task stops first)',
      'If a new task fails, the update is paused',
      "The image isn't pinned: nodes may pull different builds of this tag",
      'No health check or delay: a bad version may stop all tasks',
      'Enter: no',
    ])
  })

  test('warns of an image from another repository', () => {
    const lines = readQuestion(change('redis:8@sha256:0123456789abcdef0123456789abcdef'))
    assert.equal(lines[1], '! A different image, not just a new tag: api → redis')
    assert.doesNotMatch(lines.join('\n'), /isn't pinned/)
  })

  test('does not promise to replace tasks that already run the image', () => {
    const services = [apiService({ name: 'api', replicas: 2, image: 'api:2' })]
    const tasks = [
      apiTask({ service: 'api', slot: 1, node: 'w1', image: 'api:1' }),
      apiTask({ service: 'api', slot: 2, node: 'w1', image: 'api:2' }),
    ]
    const lines = readQuestion(change('api:1'), { ...wellReading, services, tasks })
    assert.ok(lines.includes('Replaces up to 2 tasks one at a time (old task stops first)'), lines.join('\n'))
  })

  const failureActions: readonly (readonly [FailureAction: string, line: string])[] = [
    ['continue', 'If a new task fails, the update continues'],
    ['rollback', 'If a new task fails, the update is rolled back'],
  ]
  for (const [FailureAction, line] of failureActions) {
    test(`shows the failure action ${FailureAction}`, () => {
      const api = apiService({ name: 'api', replicas: 3 })
      const services = [{ ...api, Spec: { ...api.Spec, UpdateConfig: { FailureAction } } }]
      assert.ok(readQuestion(change('api:2'), { ...wellReading, services }).includes(line))
    })
  }
})

describe('the docker command', () => {
  const commands: readonly (readonly [command: string, image: string])[] = [
    ['docker service update --no-resolve-image --image api:1.9 api', 'api:1.9'],
    ["docker service update --no-resolve-image --image 'api:$(id)' api", 'api:$(id)'],
  ]
  for (const [command, image] of commands) {
    test(command, () => assert.equal(formatDockerCommand(change(image), cluster), command))
  }
})

test('the call changes only the image in the spec', () => {
  const { before, after } = changeApi(api => ({ kind: 'change-image', ...api, image: 'api:2' }))
  const container = { ...before?.TaskTemplate?.ContainerSpec, Image: 'api:2' }
  assert.deepEqual(after, { ...before, TaskTemplate: { ...before?.TaskTemplate, ContainerSpec: container } })
})

describe('the progress', () => {
  const nodes = [apiManager('m1', { isLeader: true }), apiNode({ name: 'w1' })]
  const oldTask = (slot: number) => apiTask({ service: 'api', slot, node: 'w1' })
  const newTask = (slot: number, fields: Partial<Parameters<typeof apiTask>[0]> = {}) =>
    apiTask({ service: 'api', slot, node: 'w1', image: 'api:2', createdAgoMs: SECOND_MS, ...fields })
  const follow = (
    State: string | null,
    tasks: readonly ApiTask[],
    fields: Partial<Parameters<typeof apiService>[0]> = {},
  ) => {
    const update = { State: State ?? '', Message: 'update paused due to failure of task bad' }
    const service = { replicas: 2, image: 'api:2', ...(State !== null && { update }), ...fields, name: 'api' }
    return followAsText(change('api:2'), { nodes, services: [apiService(service)], tasks })
  }

  test('counts the replaced tasks', () => {
    assert.deepEqual(follow('updating', [newTask(1), oldTask(2)]), {
      kind: 'running',
      text: '1 of 2 tasks replaced',
      done: 1,
      total: 2,
    })
  })

  test('has converged when Swarm reports the update as completed', () => {
    assert.equal(follow('updating', [newTask(1), newTask(2)]).kind, 'running')
    assert.deepEqual(follow('completed', [newTask(1), newTask(2)]), { kind: 'converged', text: '2 tasks replaced' })
  })

  test('shows the failed task of a paused update, with its node and the reason', () => {
    const bad = newTask(1, { id: 'bad', state: 'rejected', error: 'No such image: api:2' })
    assert.deepEqual(follow('paused', [bad, oldTask(2)]), {
      kind: 'failed',
      text: 'paused: api.1 rejected on w1: No such image: api:2',
    })
  })

  test('reports an automatic rollback, which restores the old image, as a rollback', () => {
    const bad = newTask(1, { id: 'bad', state: 'failed', error: 'task: non-zero exit (1)' })
    assert.deepEqual(follow('rollback_started', [bad, oldTask(1), oldTask(2)], { image: 'api:1' }), {
      kind: 'failed',
      text: 'rolled back: api.1 failed on w1: task: non-zero exit (1)',
    })
  })

  test('fails if another user changes the image', () => {
    assert.deepEqual(follow('updating', [], { image: 'api:3' }), {
      kind: 'failed',
      text: 'the image was changed to api:3 by someone else',
    })
  })

  test('converges at once for a service without tasks', () => {
    assert.equal(follow(null, [], { replicas: 0 }).kind, 'converged')
  })
})
