import assert from 'node:assert/strict'
import { test } from 'node:test'
import { apiService, apiTask } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { appWith } from '../../../helpers/dashboard/app.ts'
import { openScreenAt } from '../../../helpers/dashboard/every-screen.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'

test('the summary of a stack and the title of its tasks have the same number', () => {
  const api = apiService({ name: 'api' })
  const services = [{ ...api, Spec: { ...api.Spec, Labels: { 'com.docker.stack.namespace': 'shop' } } }]
  const tasks = ['running', 'shutdown'].map(state => apiTask({ service: 'api', slot: 1, node: 'w1', state }))
  const app = appWith({ ...wellReading, services, tasks })
  const frame = frameOf(openScreenAt(app, { kind: 'stack', ref: { kind: 'stack', id: 'shop' } }, 'services').state)
  assert.match(frame, / 2 tasks \(1 ended\)/)
  assert.match(frame, /\[Tasks 2\]/)
})
