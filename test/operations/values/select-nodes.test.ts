import assert from 'node:assert/strict'
import { test } from 'node:test'
import { selectNodes } from '../../../source/operations/values/select-nodes.ts'
import { selectOutages } from '../../../source/operations/what-if/outage.ts'
import { apiNode, nodeIdOf } from '../../helpers/builders/api.ts'
import { clusterOf, wellReading } from '../../helpers/builders/cluster.ts'

const added = [
  apiNode({ name: 'db1.example.com', address: '10.0.0.8', labels: { zone: 'East' } }),
  apiNode({ name: 'db10.example.com', address: '10.0.0.9' }),
  apiNode({ name: 'cache20', address: '10.0.0.10' }),
]
const cluster = clusterOf({ ...wellReading, nodes: [...wellReading.nodes, ...added] })
const listNames = nodes => (typeof nodes === 'string' ? nodes : nodes.map(({ name }) => name.split('.')[0]).join())

for (const [line, expected] of [
  ['managers', 'm1,m2,m3'],
  ['workers w1', 'cache20,db1,db10,w1,w2'],
  ['zone=east', 'db1'],
  ['node.labels.zone==EAST', 'db1'],
  ['engine.labels.zone=East', 'No node has the label engine.labels.zone=East: docker node inspect shows the labels'],
  ['db1', 'db1'],
  ['cache', 'cache20'],
  ['cache2', 'There is no node "cache2": did you mean cache20?'],
  ['db10.ex', 'db10'],
  [nodeIdOf('w2'), 'w2'],
  ['db', '"db" matches db1.example.com, db10.example.com: type more'],
  ['w1 wokers', 'There is no node "wokers": did you mean workers?'],
])
  test(`${line} selects the same for a maintenance and for what-if`, () => {
    const outages = selectOutages(line.split(' '), cluster, '')
    assert.equal(listNames(selectNodes(line.split(' '), cluster)), expected)
    assert.equal(listNames(typeof outages === 'string' ? outages : outages[0].nodes), expected)
  })
