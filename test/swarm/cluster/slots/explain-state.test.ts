import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { ApiServiceSpec } from '../../../../source/swarm/api/service.ts'
import { explainTaskState } from '../../../../source/swarm/cluster/slots/explain-state.ts'
import { TASK_STATES, type TaskState } from '../../../../source/swarm/rules/task-states.ts'
import { readService } from '../../../../source/swarm/snapshot/service.ts'
import { readTask } from '../../../../source/swarm/snapshot/task.ts'
import { apiService, apiTask } from '../../../helpers/builders/api.ts'

type Mode = ApiServiceSpec['Mode']

const MODES = {
  replicated: { Replicated: { Replicas: 1 } },
  global: { Global: {} },
  'replicated job': { ReplicatedJob: { MaxConcurrent: 1, TotalCompletions: 1 } },
  'global job': { GlobalJob: {} },
}

const taskInState = (state: TaskState, overrides = {}) =>
  readTask(apiTask({ service: 'api', slot: 1, node: 'w1', state, ...overrides }))
const explanationOf = (state: TaskState, mode: Mode, overrides = {}) =>
  explainTaskState(taskInState(state, overrides), {
    service: readService(apiService({ name: 'api', mode })),
    node: 'w1',
  })

for (const [name, mode] of Object.entries(MODES)) {
  test(`each state of a task of a ${name} has its own meaning, and a next step unless its error decides that`, () => {
    const others = TASK_STATES.filter(state => state !== 'running')
    const explanations = others.map(state => explanationOf(state, mode, { error: 'No such image: api:1' }))
    assert.equal(new Set(explanations.map(({ meaning }) => meaning)).size, others.length)
    assert.deepEqual(
      others.filter((_, index) => explanations[index].next === ''),
      ['failed', 'rejected'],
    )
  })
}

test('only a running task that is stopping needs an explanation', () => {
  assert.equal(explanationOf('running', MODES.replicated).meaning, '')
  assert.equal(explanationOf('running', MODES.replicated, { desired: 'shutdown' }).meaning, 'It is stopping')
})

test('the advice to restart an engine says so, for its guards', () => {
  const { next, change } = explanationOf('assigned', MODES.replicated)
  assert.deepEqual([next, change], ['Restart the engine on w1', 'restart-engine'])
})

test('a container without a health check does not wait for one', () => {
  const api = apiService({ name: 'api' })
  const TaskTemplate = { ContainerSpec: { Image: 'api:1', Healthcheck: { Test: ['NONE'] } } }
  const service = readService({ ...api, Spec: { ...api.Spec, TaskTemplate } })
  assert.equal(explainTaskState(taskInState('starting'), { service, node: 'w1' }).meaning, 'Its container is starting')
})

test('the pull command contains the digest, because the tag may be missing or name another image', () => {
  const image = `api@sha256:${'0'.repeat(64)}`
  assert.equal(explanationOf('preparing', MODES.replicated, { image }).command, `docker pull ${image}`)
})

test('the explanation of a task without a node has no gaps', () => {
  const service = readService(apiService({ name: 'api' }))
  const explanations = TASK_STATES.map(state => explainTaskState(taskInState(state), { service, node: '' }))
  assert.deepEqual(
    explanations.flatMap(explanation => Object.values(explanation)).filter(text => /^ | {2}| $| on[:,]/.test(text)),
    [],
  )
})

const volumeWith = (DriverConfig, Source = 'data') => ({ Type: 'volume', Source, VolumeOptions: { DriverConfig } })
const NFS = { Options: { type: 'nfs', device: ':/export' } }
const SHARED_PATHS = ['/nas']

for (const [mount, cause, command] of [
  [{ Type: 'cluster', Source: 'data' }, /^a wait for the cluster volume data,/, 'docker volume inspect data'],
  [{ Type: 'cluster', Source: 'group:db' }, /^a wait for the cluster volume group:db,/, 'docker volume ls'],
  [volumeWith({ Name: 'rclone' }), /^a wait for the volume data of the plugin rclone/, 'docker volume inspect data'],
  [volumeWith(NFS), /^a wait for the network share of the volume data,/, 'docker volume inspect data'],
  [volumeWith(NFS, ''), /^a wait for the network share of the volume at \/data,/, 'docker volume ls'],
  [volumeWith({ Name: 'local' }), /^a large image/, 'docker pull db:1'],
  [{ Type: 'bind', Source: '/srv' }, /^a large image/, 'docker pull db:1'],
  [{ Type: 'bind', Source: '/nas/db' }, /^a wait for the shared path \/nas\/db,/, 'timeout 5 ls -d /nas/db'],
  [{ Type: 'bind', Source: '/nas/a b' }, /^a wait for the shared path \/nas\/a b,/, "timeout 5 ls -d '/nas/a b'"],
])
  test(`a task that stays in Preparing with ${JSON.stringify(mount)} gets ${command} first`, () => {
    const service = apiService({ name: 'db', mounts: [{ ...mount, Target: '/data' }] })
    const task = {
      ...apiTask({ service: 'db', slot: 1, node: 'w1', state: 'preparing' }),
      Spec: service.Spec.TaskTemplate,
    }
    const explained = explainTaskState(readTask(task), { service: readService(service, SHARED_PATHS), node: 'w1' })
    assert.match(explained.causes, cause)
    assert.equal(explained.command, command)
    assert.equal((explained.alternative ?? explained).command, 'docker pull db:1')
  })
