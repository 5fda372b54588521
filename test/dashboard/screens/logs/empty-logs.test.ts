import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { LogSubject } from '../../../../source/dashboard/state/screen.ts'
import type { ApiReading } from '../../../../source/swarm/api/info.ts'
import type { ApiTask } from '../../../../source/swarm/api/task.ts'
import { apiManager, apiNode, apiService, apiTask, serviceIdOf } from '../../../helpers/builders/api.ts'
import { appWith } from '../../../helpers/dashboard/app.ts'
import { openScreenAt } from '../../../helpers/dashboard/every-screen.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'

const LogDriver = { Name: 'none' }
const api = apiService({ name: 'api' })
const silentApi = { ...api, Spec: { ...api.Spec, TaskTemplate: { ...api.Spec?.TaskTemplate, LogDriver } } }
const silenced = (task: ApiTask): ApiTask => ({ ...task, Spec: { ...task.Spec, LogDriver } })
const task = (fields: Partial<Parameters<typeof apiTask>[0]> = {}): ApiTask =>
  apiTask({ service: 'api', slot: 1, node: 'm1', ...fields })

/** The rows of the log that have text. */
function showLog(reading: Partial<ApiReading>, ref: LogSubject = { kind: 'service', id: serviceIdOf('api') }) {
  const nodes = [apiManager('m1', { isLeader: true }), apiNode({ name: 'w1', state: 'down' })]
  const app = openScreenAt(appWith({ nodes, services: [api], ...reading }), { kind: 'logs', ref }, 'logs')
  const lines = frameOf(app.pass(0).pass(3000).state).split('\n')
  return lines.flatMap(line => (line.startsWith('┃') && line.slice(1, -1).trim()) || [])
}

test('the log driver none is named, with the command that changes it', () => {
  assert.deepEqual(showLog({ services: [silentApi], tasks: [silenced(task())] }), [
    '▲ No lines from api: the log driver is none',
    'Replace its tasks with ones that keep a log:',
    '▲ api is down for a moment: its only running task stops first',
    '$ docker service update --log-driver local api',
  ])
})

test('the driver of a replaced task counts only in the log of that task', () => {
  const tasks = [task({ createdAgoMs: 1000 }), silenced(task({ id: 'old', state: 'shutdown' }))]
  assert.deepEqual(showLog({ tasks }), ['No lines yet'])
  assert.equal(showLog({ tasks }, { kind: 'task', id: 'old' })[0], '▲ No lines from api: the log driver is none')
})

test('a service without tasks has no log', () => {
  assert.deepEqual(showLog({ tasks: [] }), ['No lines: there are no tasks, and logs are deleted with their tasks'])
})

test('tasks that never ran have no log', () => {
  const tasks = [task({ state: 'preparing', createdAgoMs: 1000 }), task({ state: 'rejected', error: 'No such image' })]
  assert.deepEqual(showLog({ tasks }), ['No lines: no container has started. Go back and press w to see why.'])
  assert.deepEqual(showLog({ tasks: [...tasks, task({ state: 'failed', exitCode: 1 })] }), ['No lines yet'])
})

test('the log of an ended task names its node if that is down', () => {
  const tasks = [task({ id: 'old', node: 'w1', state: 'failed', exitCode: 1 })]
  assert.equal(showLog({ tasks }, { kind: 'task', id: 'old' })[0], '▲ No lines from w1: it is down')
})
