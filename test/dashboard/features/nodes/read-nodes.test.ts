import assert from 'node:assert/strict'
import { test } from 'node:test'
import { goTo } from '../../../../source/dashboard/features/navigation/views.ts'
import type { NodeProblem } from '../../../../source/swarm/nodes/node-problem.ts'
import { apiManager, apiNode } from '../../../helpers/builders/api.ts'
import { App, appWith } from '../../../helpers/dashboard/app.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'

const workers = (count: number) => Array.from({ length: count }, (_, index) => apiNode({ name: `w${index + 1}` }))
const readingOf = (nodes: ReturnType<typeof workers>) => ({ nodes: [apiManager('m1', { isLeader: true }), ...nodes] })

const NO_DOCKER: NodeProblem = {
  kind: 'engine',
  problem: { kind: 'ssh', target: 'ops@w1', exitCode: 1, stderr: 'permission denied' },
  commandLine: { login: ['ops@w1'], docker: [] },
}

/** Answers the open requests, and returns the names of their nodes. */
function answerNodes(app: App, refusing = '', problem = NO_DOCKER): readonly string[] {
  return app.nodeReads.splice(0).map(({ requestId, target: { node } }) => {
    const value = { nodeId: node.id, usage: { capacity: { nanoCpus: 1, memoryBytes: 1 }, tasks: {} } }
    const result = node.name === refusing ? { ok: false as const, problem } : { ok: true as const, value }
    app.happen({ kind: 'node-answered', requestId, nodeId: node.id, result })
    return node.name
  })
}

/** Returns the seconds at which w1 is asked. */
function watchW1(app: App, seconds: number, refusing = '', problem = NO_DOCKER): readonly number[] {
  return Array.from({ length: seconds }, (_, second) => second).filter(() => {
    const isAsked = answerNodes(app, refusing, problem).includes('w1')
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

for (const [key, keysToStop] of [
  ['9', ['%', '%']],
  ['%', ['%']],
] as const) {
  test(`after ${key}, other screens measure every 30 s, until % is switched off`, () => {
    const app = appWith(readingOf(workers(1))).press(key)
    assert.deepEqual(watchW1(app, 11), [0, 10])
    assert.deepEqual(watchW1(app.press('7'), 70), [29, 59])
    assert.ok(app.state.swarm.trends.slice(1).every(({ usage }) => usage?.nodes.ids.length === 2))
    assert.deepEqual(watchW1(app.press(...keysToStop), 70), [])
  })
}

test('trends that are the first screen start these measurements too', () => {
  const app = appWith(readingOf(workers(1)))
  app.state = goTo(app.state, { kind: 'trends' })
  watchW1(app, 2)
  assert.deepEqual(watchW1(app.press('7'), 40), [29])
})

test('after the trends, a failed login keeps its pauses', () => {
  const app = appWith(readingOf(workers(1))).press('9', '7')
  assert.deepEqual(watchW1(app, 300, 'w1'), [0, 60, 240])
})

test('after the trends of a large swarm, only their nodes are measured', () => {
  const reading = readingOf(workers(200))
  const app = appWith(reading).press('9')
  const watch = () => new Set(Array.from({ length: 40 }, () => answerNodes(app.readNext(reading))).flat())
  const shown = watch()
  app.press('7')
  assert.deepEqual(watch(), shown)
  assert.equal(shown.size, 48)
})

test('failures over ssh are repeated more and more rarely, and R repeats them at once', () => {
  const app = appWith(readingOf(workers(1))).press('2')
  assert.deepEqual(watchW1(app, 800, 'w1'), [0, 60, 240, 780])
  assert.deepEqual(watchW1(app.press('R'), 15), [0, 10])
})

const failedLogin = (stderr: string) => ({ ...NO_DOCKER, problem: { ...NO_DOCKER.problem, exitCode: 255, stderr } })
const REFUSED = failedLogin('ops@10.0.0.4: Permission denied (publickey).')

for (const [what, problem] of [
  ['a refused login', REFUSED],
  ['a login with too many keys', failedLogin('Received disconnect from 10.0.0.4: Too many authentication failures')],
  ['a login with an unknown host key', failedLogin('Host key verification failed.')],
  ['a login that was not tried', { kind: 'not-tried', refusedBy: 'w2', problem: REFUSED }],
]) {
  test(`${what} is repeated only with R, also if R is pressed on another screen`, () => {
    const app = appWith(readingOf(workers(1))).press('2')
    assert.deepEqual(watchW1(app, 1000, 'w1', problem), [0])
    assert.match(frameOf(app.state), /\(R\s+retries\)/)
    app.now -= 3_600_000
    assert.deepEqual(watchW1(app.pass(0), 5), [])
    assert.ok(app.press('1', 'R').effects.some(({ kind }) => kind === 'allow-logins'))
    assert.deepEqual(watchW1(app.press('2'), 5), [0])
  })
}

test('a manager that has refused the login promises no retry, and names the key', () => {
  assert.match(frameOf(new App().pass(0).fail(REFUSED.problem).state), /No retry until you press R/)
  assert.match(frameOf(new App().pass(0).fail(NO_DOCKER.problem).state), /Retry in 1 s/)
})

test('after R, the node that has refused is asked last', () => {
  const app = appWith(readingOf(workers(2))).press('2')
  assert.deepEqual(answerNodes(app, 'w1', REFUSED), ['m1', 'w1', 'w2'])
  assert.deepEqual(answerNodes(app.press('R')), ['m1', 'w2', 'w1'])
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
