import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { NodeProblem } from '../../../source/swarm/nodes/node-problem.ts'
import { apiManager, apiNode } from '../../helpers/api-builders.ts'
import { type App, appWith } from '../../helpers/app.ts'

const workers = (count: number) => Array.from({ length: count }, (_, index) => apiNode({ name: `w${index + 1}` }))
const readingOf = (nodes: ReturnType<typeof workers>) => ({ nodes: [apiManager('m1', { isLeader: true }), ...nodes] })

const REFUSED: NodeProblem = {
  kind: 'engine',
  problem: { kind: 'ssh', target: 'ops@w1', exitCode: 1, stderr: 'permission denied' },
  commandLine: { login: ['ops@w1'], docker: [] },
}

/** Answers the open requests, and returns the names of their nodes. */
function answerNodes(app: App, refusing = ''): readonly string[] {
  return app.nodeReads.splice(0).map(({ requestId, target: { node } }) => {
    const value = { nodeId: node.id, usage: { capacity: { nanoCpus: 1, memoryBytes: 1 }, tasks: {} } }
    const result = node.name === refusing ? { ok: false as const, problem: REFUSED } : { ok: true as const, value }
    app.happen({ kind: 'node-answered', requestId, nodeId: node.id, result })
    return node.name
  })
}

/** Returns the seconds at which w1 is asked. */
function watchW1(app: App, seconds: number, refusing = ''): readonly number[] {
  return Array.from({ length: seconds }, (_, second) => second).filter(() => {
    const isAsked = answerNodes(app, refusing).includes('w1')
    app.readNext(readingOf(workers(1)))
    return isAsked
  })
}

test('four nodes log in at a time', () => {
  const app = appWith(readingOf(workers(9))).press('2')
  assert.deepEqual(
    [1, 2, 3, 4].map(() => answerNodes(app).length),
    [4, 4, 2, 0],
  )
})

test('a node is measured every 10 s, until another screen opens', () => {
  const app = appWith(readingOf(workers(1))).press('2')
  assert.deepEqual(watchW1(app, 25), [0, 10, 20])
  assert.deepEqual(watchW1(app.press('1'), 25), [])
})

test('failures over ssh are repeated more and more rarely, and R repeats them at once', () => {
  const app = appWith(readingOf(workers(1))).press('2')
  assert.deepEqual(watchW1(app, 800, 'w1'), [0, 60, 240, 780])
  assert.deepEqual(watchW1(app.press('R'), 15), [0, 10])
})

test('nodes that are down or not on the screen are not asked', () => {
  const app = appWith(readingOf([apiNode({ name: 'dead', state: 'down' }), ...workers(200)])).press('2')
  const asked = Array.from({ length: 60 }, () => answerNodes(app)).flat()
  assert.ok(asked.length > 20 && asked.length < 36, `${asked.length} nodes`)
  assert.ok(!asked.includes('dead'))
})

test('an order by CPU keeps its 48 nodes, although their numbers move other rows into view', () => {
  const reading = readingOf(workers(200))
  const app = appWith(reading).press('2', ':').type('sort cpu').press('enter')
  const asked = Array.from({ length: 40 }, () => answerNodes(app.readNext(reading))).flat()
  assert.equal(new Set(asked).size, 48)
})
