import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { SECOND_MS } from '../../source/basics/time-units.ts'
import { guardOperation } from '../../source/operations/guard-operation.ts'
import { createCalls, formatDockerCommand } from '../../source/operations/operation.ts'
import type { ResumeUpdate } from '../../source/operations/resume-update.ts'
import type { ApiTask } from '../../source/swarm/api/task.ts'
import { apiManager, apiNode, apiService, apiTask } from '../helpers/builders/api.ts'
import { clusterOf, wellReading } from '../helpers/builders/cluster.ts'
import { serviceRef } from '../helpers/builders/operation.ts'
import { carryOut, findService, serviceOn, swarmWithApi } from '../helpers/operations/carry-out.ts'
import { followAsText } from '../helpers/operations/follow-as-text.ts'
import { readQuestion } from '../helpers/operations/read-question.ts'

const resume: ResumeUpdate = { kind: 'resume-update', ...serviceRef('api') }

test('only a paused update or rollback can be resumed', () => {
  const guard = (State: string | null) => {
    const update = State === null ? {} : { update: { State, Message: 'why' } }
    return guardOperation(resume, clusterOf({ services: [apiService({ name: 'api', ...update })] }), {
      isReadOnly: false,
    })
  }
  assert.equal(guard('paused'), null)
  assert.equal(guard('rollback_paused'), null)
  assert.equal(guard(null), 'api has no paused update (no update)')
  assert.equal(guard('rollback_started'), 'api has no paused update (rollback started)')
})

test('the question shows the reason for the pause, and warns about later rollbacks', () => {
  const update = { State: 'paused', Message: 'update paused due to failure or early termination of task x' }
  const services = [apiService({ name: 'api', replicas: 3, update, previous: { image: 'api:0' } })]
  assert.deepEqual(readQuestion(resume, { ...wellReading, services }), [
    'Resume the update of api?',
    '!! Resumes the paused update of api: failing tasks may replace those that run (update paused due to failure or early termination of task x)',
    "!! No rollback afterwards: api can't return to api:0",
    '! Reason for the pause: update paused due to failure or early termination of task x',
    'Continues with the slots that are not updated yet. Failures count from 0 again.',
    'Enter: no',
  ])
})

test('the docker command is docker service update api', () => {
  assert.equal(formatDockerCommand(resume, clusterOf(wellReading)), 'docker service update api')
})

describe('the calls', () => {
  test('send the same spec again', () => {
    const swarm = swarmWithApi()
    carryOut(swarm, { kind: 'change-image', ...serviceOn(swarm), image: 'api:bad' })
    swarm.pass(60_000)
    assert.equal(findService(swarm).UpdateStatus?.State, 'paused')
    const { bodies } = carryOut(swarm, { kind: 'resume-update', ...serviceOn(swarm) })
    assert.deepEqual(bodies, [findService(swarm).Spec])
    assert.equal(findService(swarm).UpdateStatus?.State, 'updating')
  })

  /** The versions in the updates that are sent. `read`: fields of the service after this number of updates. */
  function sendTo(read: (sent: number) => object) {
    const calls = createCalls(resume)
    const versions: unknown[] = []
    let step = calls.next()
    while (!step.done) {
      const isUpdate = step.value.kind === 'call' && step.value.method === 'POST'
      if (step.value.kind === 'call' && isUpdate) versions.push(step.value.query.version)
      const service = { Version: { Index: 10 + versions.length }, Spec: { Name: 'api' }, ...read(versions.length) }
      step = calls.next({ ok: true, value: isUpdate ? null : service })
    }
    return { versions, outcome: step.value }
  }

  test('repeat the update if Swarm has missed it', () => {
    const { versions, outcome } = sendTo(sent => (sent < 2 ? {} : { UpdateStatus: { State: 'updating' } }))
    assert.deepEqual(versions, [10, 11])
    assert.equal(outcome.kind === 'accepted' && outcome.version, 11)
  })

  test('end after four updates', () => assert.deepEqual(sendTo(() => ({})).versions, [10, 11, 12, 13]))

  test('end if another user has changed the service', () => {
    const { versions } = sendTo(sent => (sent === 0 ? {} : { Spec: { Name: 'api', Labels: { by: 'another' } } }))
    assert.deepEqual(versions, [10])
  })
})

describe('the progress', () => {
  const nodes = [apiManager('m1', { isLeader: true }), apiNode({ name: 'w1' })]
  const oldTask = (slot: number) => apiTask({ service: 'api', slot, node: 'w1' })
  const newTask = (slot: number) => apiTask({ service: 'api', slot, node: 'w1', image: 'api:2' })
  const follow = (State: string | null, tasks: readonly ApiTask[], elapsedMs = 3 * SECOND_MS) => {
    const update = State === null ? {} : { update: { State, Message: 'why' } }
    const services = [apiService({ name: 'api', replicas: 2, image: 'api:2', ...update })]
    return followAsText(resume, { nodes, services, tasks }, { elapsedMs })
  }

  test('includes the tasks that were replaced before the pause', () => {
    assert.equal(follow('updating', [newTask(1), oldTask(2)]).text, '1 of 2 tasks replaced')
    assert.equal(follow('completed', [newTask(1), newTask(2)]).kind, 'converged')
  })

  test('fails after 20 seconds if Swarm has missed all updates', () => {
    const tasks = [newTask(1), oldTask(2)]
    assert.equal(follow(null, tasks, 19 * SECOND_MS).kind, 'running')
    assert.deepEqual(follow(null, tasks, 20 * SECOND_MS), {
      kind: 'failed',
      text: 'the swarm did not resume it (1 of 2 tasks replaced): use a force update',
    })
  })

  test('fails if the update is paused again', () => {
    assert.deepEqual(follow('paused', []), { kind: 'failed', text: 'why' })
  })
})
