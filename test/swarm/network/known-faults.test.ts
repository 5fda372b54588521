import assert from 'node:assert/strict'
import { test } from 'node:test'
import { updateKnownFaults } from '../../../source/swarm/network/known-faults.ts'
import { EMPTY_PART, notTested } from '../../../source/swarm/network/network-check.ts'

const [a, b] = ['a', 'b'].map(id => ({ id, name: id }))
const blocked = { kind: 'blocked', port: 4789, nodes: [a], peers: [b], networks: ['back'] }
const port = { kind: 'port', port: 80, nodes: [a], peers: [], networks: [] }
const partly = notTested('c is drained')
const withPair = key => ({ ...partly, pairs: new Map([[key, 'fine']]) })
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
  ['its port answers', port, { result: withAnswer('open') }, false],
  ['its port was not tried', port, { result: withAnswer('not-tested') }, true],
]) {
  test(`a fault ${stays ? 'keeps its age' : 'ends'} if ${name}`, () => {
    const known = [{ part: fault === port ? 'ports' : 'traffic', fault, since: 1 }]
    const next = updateKnownFaults(known, { part: known[0].part, network: null, result: EMPTY_PART, ...ended }, 2)
    assert.deepEqual(next, stays ? known : [])
  })
}
