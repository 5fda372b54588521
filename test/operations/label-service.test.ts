import assert from 'node:assert/strict'
import { test } from 'node:test'
import { guardOperation } from '../../source/operations/guard-operation.ts'
import type { LabelService } from '../../source/operations/label-service.ts'
import { formatDockerCommand, isAlreadyDone } from '../../source/operations/operation.ts'
import { apiService } from '../helpers/builders/api.ts'
import { clusterOf, wellReading } from '../helpers/builders/cluster.ts'
import { serviceRef } from '../helpers/builders/operation.ts'
import { changeApi } from '../helpers/operations/carry-out.ts'
import { followAsText } from '../helpers/operations/follow-as-text.ts'
import { readQuestion } from '../helpers/operations/read-question.ts'

const label = (set: LabelService['set'], unset: LabelService['unset'] = []): LabelService => ({
  kind: 'label-service',
  ...serviceRef('api'),
  set,
  unset,
})
const cluster = clusterOf({ services: [apiService({ name: 'api', labels: { tier: 'web' } })] })

test('the guard refuses labels that the service has already', () => {
  const guard = (operation: LabelService) => guardOperation(operation, cluster, { isReadOnly: false })
  assert.equal(guard(label({ tier: 'db' })), null)
  assert.equal(guard(label({}, ['tier'])), null)
  assert.equal(guard(label({ tier: 'web' })), 'api already has these labels')
})

test('a sequence skips the operation if the service has the labels already', () => {
  assert.equal(isAlreadyDone(label({}, ['old']), cluster), true)
  assert.equal(isAlreadyDone(label({}, ['tier']), cluster), false)
})

test('the question says that containers keep their labels', () => {
  assert.deepEqual(readQuestion(label({ tier: 'web' }), wellReading), [
    'Change the labels of the service api?',
    'Adds the label tier: web',
    'Containers keep their labels: this changes only the service',
    'Enter: yes',
  ])
})

test('the question warns that any change resumes a paused update, and selects No', () => {
  const services = [apiService({ name: 'api', replicas: 3, update: { State: 'paused', Message: 'why' } })]
  const lines = readQuestion(label({ tier: 'web' }), { ...wellReading, services })
  assert.equal(lines[1], '!! Resumes the paused update of api: failing tasks may replace those that run (why)')
  assert.equal(lines.at(-1), 'Enter: no')
})

test('the docker command adds and removes labels', () => {
  assert.equal(
    formatDockerCommand(label({ tier: 'web', note: 'a b' }, ['old']), cluster),
    "docker service update --label-add tier=web --label-add 'note=a b' --label-rm old api",
  )
})

test('the call changes only the labels in the spec', () => {
  const { before, after } = changeApi(api => ({ ...label({ tier: 'web' }, ['owner']), ...api }))
  assert.deepEqual(after, { ...before, Labels: { tier: 'web' } })
})

test('the operation has converged when a reading shows the labels', () => {
  const follow = (labels: Readonly<Record<string, string>>) =>
    followAsText(label({ tier: 'web' }, ['old']), { services: [apiService({ name: 'api', labels })] })
  assert.deepEqual(follow({ tier: 'web' }), { kind: 'converged', text: 'labels changed' })
  assert.deepEqual(follow({ tier: 'web', old: '' }), {
    kind: 'failed',
    text: 'the labels were changed by someone else',
  })
})
