import assert from 'node:assert/strict'
import { test } from 'node:test'
import { explainRebalance, explainRebalanceRow } from '../../../source/operations/rebalance/explain-rebalance.ts'
import { suggestRebalance } from '../../../source/operations/rebalance/suggest-rebalance.ts'
import { apiNode, apiService, apiTasks, serviceIdOf } from '../../helpers/builders/api.ts'
import { clusterOf } from '../../helpers/builders/cluster.ts'

const cluster = clusterOf({
  nodes: ['w1', 'w2'].map(name => apiNode({ name })),
  services: [apiService({ name: 'api', replicas: 4 }), apiService({ name: 'even', replicas: 2 })],
  tasks: [...apiTasks('api', ['w1', 'w1', 'w1', 'w1']), ...apiTasks('even', ['w1', 'w2'])],
})

test('each row says why its service is suggested or not', () => {
  assert.deepEqual(suggestRebalance(cluster).rows.map(explainRebalanceRow), ['spread unevenly', 'spread evenly'])
})

test('the consequences show the restarts and the tasks per node', () => {
  assert.deepEqual(
    explainRebalance(suggestRebalance(cluster)).map(({ text }) => text),
    [
      'Replaces 4 tasks: a force update replaces every task of a service',
      'Tasks per node, probably: w1 5 → 3, w2 1 → 3',
    ],
  )
})

test('a service that only the user has chosen is a warning', () => {
  const rebalance = suggestRebalance(cluster, { added: [serviceIdOf('even')], refused: [] })
  assert.equal(explainRebalance(rebalance)[0]?.text, 'even: spread evenly; chosen anyway')
})
