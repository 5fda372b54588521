import assert from 'node:assert/strict'
import { test } from 'node:test'
import { updateKnownFaults } from '../../../source/swarm/network/known-faults.ts'
import { EMPTY_PART, notTested } from '../../../source/swarm/network/network-check.ts'

const [a, b] = ['a', 'b'].map(id => ({ id, name: id }))
const blocked = { kind: 'blocked', port: 4789, nodes: [a], peers: [b], networks: ['back'] }
const port = { kind: 'port', port: 80, nodes: [a], peers: [], networks: [] }
const partly = notTested('c is drained')
const withPair = (key, state = 'fine') => ({ ...partly, pairs: new Map([[key, state]]) })
const withAnswer = answer => ({ ...partly, ports: [{ port: 80, answers: [{ node: a, answer }] }] })

for (const [name, fault, ended, stays] of [
  ['its part passes', blocked, {}, false],
  ['another part passes', blocked, { part: 'tables' }, true],
  ['its part could not test', blocked, { result: partly }, true],
  ['only other nodes were tested', blocked, { result: withPair('b c') }, true],
  ['its nodes pass, and others were not tested', blocked, { result: withPair('a b') }, false],
  ['another network passes', blocked, { network: 'front' }, true],
  ['its network passes', blocked, { network: 'back' }, false],
  ['it is found again', blocked, { result: { ...EMPTY_PART, faults: [blocked] } }, true],
  ['it is found in another network', blocked, { network: 'front', result: { ...EMPTY_PART, faults: [blocked] } }, true],
  ['its nodes share no network', blocked, { result: withPair('a b', 'unused') }, true],
  ['its port is no longer published', port, { result: { ...partly, ports: [{ port: 443, answers: [] }] } }, false],
  ['its port answers', port, { result: withAnswer('open') }, false],
  ['its port was not tried', port, { result: withAnswer('not-tested') }, true],
]) {
  test(`a fault ${stays ? 'keeps its age' : 'ends'} if ${name}`, () => {
    const known = [{ part: fault === port ? 'ports' : 'traffic', fault, since: 1 }]
    const next = updateKnownFaults(known, { part: known[0].part, network: null, result: EMPTY_PART, ...ended }, 2)
    assert.deepEqual(next, stays ? known : [])
  })
}

test('a fault that is found again on one of two nodes names each node once', () => {
  const answers = [
    { node: a, answer: 'silent' },
    { node: b, answer: 'not-tested' },
  ]
  const result = { ...partly, faults: [port], ports: [{ port: 80, answers }] }
  const known = [{ part: 'ports', fault: { ...port, nodes: [a, b] }, since: 1 }]
  const next = updateKnownFaults(known, { part: 'ports', network: null, result }, 2)
  assert.deepEqual(
    next.map(({ fault, since }) => [fault.nodes, since]),
    [
      [[b], 1],
      [[a], 1],
    ],
  )
})
