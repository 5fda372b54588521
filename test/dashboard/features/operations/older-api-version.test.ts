import assert from 'node:assert/strict'
import { test } from 'node:test'
import { askForOperations, requestChange } from '../../../../source/dashboard/features/operations/ask-question.ts'
import type { Settings } from '../../../../source/dashboard/state/state.ts'
import type { Operation } from '../../../../source/operations/operation.ts'
import { apiManager, apiNode, apiService, apiTask, nodeIdOf } from '../../../helpers/builders/api.ts'
import { appWith } from '../../../helpers/dashboard/app.ts'

const swarm = {
  nodes: [
    apiManager('m1', { isLeader: true }),
    apiNode({ name: 'w1' }),
    apiNode({ name: 'w2', availability: 'drain' }),
  ],
  services: [apiService({ name: 'api', replicas: 1 })],
  tasks: [apiTask({ service: 'api', slot: 1, node: 'w1' })],
  version: { ApiVersion: '1.50' },
}
const serviceId = swarm.services[0]?.ID ?? ''
const api = { serviceId, name: 'api' }
const w1 = { nodeId: nodeIdOf('w1'), name: 'w1' }

function warningsOf(settings: Partial<Settings>, ...operations: readonly Operation[]): readonly string[] {
  const { state } = appWith(swarm, settings)
  const { question } = askForOperations(state, operations).state.swarm.operations
  assert.ok(question, 'nothing was asked')
  return question.question.consequences.flatMap(({ weight, text }) =>
    weight !== 'info' && /DOCKER_API_VERSION/.test(text) ? [text] : [],
  )
}

const OLDER = "DOCKER_API_VERSION=1.41 is older than the engine's 1.50: unset it"
const settingsLossWarning = (name: string) => [`${OLDER}, or ${name} may lose newer settings and restart without them`]

test('each question about a new spec warns of an API version that is older than the engine', () => {
  const older = { apiVersion: '1.41' }
  assert.deepEqual(warningsOf(older, { kind: 'drain', ...w1 }), [OLDER])
  assert.deepEqual(warningsOf(older, { kind: 'label-node', ...w1, set: { disk: 'ssd' }, unset: [] }), [OLDER])
  assert.deepEqual(warningsOf(older, { kind: 'force-update', ...api }), settingsLossWarning('api'))
  assert.deepEqual(warningsOf(older, { kind: 'scale', ...api, replicas: 3 }), settingsLossWarning('api'))
  assert.deepEqual(warningsOf(older, { kind: 'change-image', ...api, image: 'api:2' }), settingsLossWarning('api'))
  assert.deepEqual(
    warningsOf(older, { kind: 'scale', ...api, replicas: 3 }, { kind: 'pause', ...w1 }),
    settingsLossWarning('api'),
  )
  assert.deepEqual(warningsOf(older, { kind: 'remove-service', ...api }), [])
})

test('the preselected answer is No if settings may be lost', () => {
  const confirmationFor = (apiVersion: string) =>
    askForOperations(appWith(swarm, { apiVersion }).state, [{ kind: 'scale', ...api, replicas: 3 }]).state.swarm
      .operations.question?.question.confirmation.kind
  assert.deepEqual([confirmationFor('1.41'), confirmationFor('1.50')], ['default-no', 'enter'])
})

test('the warning about a graceful drain names the services that it updates', () => {
  const tasks = [apiTask({ service: 'api', slot: 1, node: 'w1' }), apiTask({ service: 'api', slot: 2, node: 'm1' })]
  const spread = { ...swarm, services: [apiService({ name: 'api', replicas: 2, updateOrder: 'start-first' })], tasks }
  const { state } = appWith(spread, { apiVersion: '1.41' })
  const { question } = requestChange(state, { kind: 'graceful-drain', ...w1 }).state.swarm.operations
  const texts = question?.question.consequences.map(({ text }) => text) ?? []
  assert.ok(
    texts.some(text => /or api may lose newer settings/.test(text)),
    texts.join('\n'),
  )
})

test('the API version of the engine and newer versions cause no warning', () => {
  for (const settings of [{}, { apiVersion: '1.50' }, { apiVersion: '1.52' }]) {
    assert.deepEqual(warningsOf(settings, { kind: 'force-update', ...api }), [])
  }
})
