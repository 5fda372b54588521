import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { valueHint, valuePromptLabel } from '../../../../source/dashboard/features/operations/value-text.ts'
import { apiService, nodeIdOf, serviceIdOf } from '../../../helpers/builders/api.ts'
import { clusterOf, wellReading } from '../../../helpers/builders/cluster.ts'

const cluster = clusterOf({
  ...wellReading,
  services: [
    apiService({ name: 'agent', mode: { Global: {} } }),
    apiService({ name: 'api', replicas: 3 }),
    apiService({ name: 'web', replicas: 3 }),
    apiService({ name: 'import', mode: { ReplicatedJob: { MaxConcurrent: 1, TotalCompletions: 7 } } }),
  ],
})
const services = (...names: string[]) => names.map(name => ({ id: serviceIdOf(name), name }))
const nodes = (...names: string[]) => names.map(name => ({ id: nodeIdOf(name), name }))

describe('the label and the hint of the prompt', () => {
  const KEYS = 'Enter next  Esc cancel'
  for (const [kind, targets, label, hint] of [
    ['scale', services('api'), 'Replicas of api: ', `(now 3)   ${KEYS}`],
    ['scale', services('agent', 'api', 'web', 'import', 'gone'), 'Replicas of 5 services: ', `(now 3, 7)   ${KEYS}`],
    ['change-image', services('api'), 'Image of api: ', `${KEYS}  Ctrl+U clear`],
    ['label-service', services('api'), 'Labels of api: ', `zone=a sets, zone- removes   ${KEYS}`],
    ['label-node', nodes('w1', 'w2'), 'Labels of 2 nodes: ', `zone=a sets, zone- removes   ${KEYS}`],
    ['set-history-limit', [{ id: '', name: 'the swarm' }], 'Tasks to keep per slot: ', `(now 5)   ${KEYS}`],
  ] as const) {
    test(label, () => {
      assert.equal(valuePromptLabel({ kind, targets }), label)
      assert.equal(valueHint({ kind, targets }, cluster), hint)
    })
  }
})
