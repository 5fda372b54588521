import assert from 'node:assert/strict'
import { once } from 'node:events'
import { test } from 'node:test'
import { LIMITS } from '../../../source/basics/limits.ts'
import { AnswerBudget, AnswerLimitError, findAnswerLimit } from '../../../source/engine/http/answer-limits.ts'
import { requestText } from '../../../source/engine/http/request.ts'
import { NodeSession } from '../../../source/engine/nodes/node-session.ts'
import { openControl } from '../../../source/engine/open-control.ts'
import { openEngine } from '../../../source/engine/open-engine.ts'
import { LoginGuard } from '../../../source/engine/ssh/login-guard.ts'
import { startSsh } from '../../../source/engine/ssh/ssh-connection.ts'
import { HeldClock } from '../../helpers/held-clock.ts'
import { atEnd } from '../../helpers/process/at-end.ts'
import { endlessReply, openForTest, startFakeEngine } from '../../helpers/servers/fake-engine.ts'
import { putSshOnPath, SSH_ENDPOINT } from '../../helpers/servers/fake-ssh.ts'

const NEVER_ABORTED = new AbortController().signal
const MIB = 2 ** 20

test('each kind of answer has its own limit', () => {
  const table = [
    [256, '/tasks /services /configs'],
    [64, '/nodes /networks /secrets /volumes'],
    [32, '/containers/json /images/json'],
    [16, '/info /swarm /services/s1 /tasks/t1 /configs/c1 /nodes/n1/update /a/new/path'],
    [1, '/_ping /version /containers/c1/stats /containers/c1/exec /exec/e1/json /distribution/a/b/json'],
  ] as const
  for (const [mib, paths] of table)
    for (const path of paths.split(' ')) assert.equal(findAnswerLimit(path, 200).bytes, mib * MIB, path)
  assert.equal(findAnswerLimit('/tasks', 500).bytes, MIB)
})

function openAnswers(budgetBytes: number, limits: Readonly<Record<string, number>>) {
  const [budget, clock, stops] = [new AnswerBudget(budgetBytes), new HeldClock(), [] as string[]]
  const answers = Object.fromEntries(
    Object.entries(limits).map(([name, bytes]) => [
      name,
      budget.open({ bytes, ms: 1000 }, ({ limit, amount }) => stops.push(`${name} ${limit} ${amount}`), clock),
    ]),
  )
  return { answers, clock, stops }
}

test('an answer may reach its size, and is stopped once above it', () => {
  const { answers, clock, stops } = openAnswers(100, { one: 10 })
  assert.deepEqual(
    [10, 1, 1].map(bytes => answers.one.admit(bytes)),
    [true, false, false],
  )
  clock.advance(1000)
  assert.deepEqual(stops, ['one size 10'])
})

test('an answer is stopped at its time, unless it has ended', () => {
  const { answers, clock, stops } = openAnswers(100, { ended: 10, slow: 10 })
  answers.ended.end()
  clock.advance(999)
  assert.deepEqual(stops, [])
  clock.advance(1)
  assert.deepEqual(stops, ['slow time 1000'])
})

test('answers that exceed the budget together lose those that are closest to their limits', () => {
  const { answers, stops } = openAnswers(100, { tasks: 1000, first: 10, second: 10, third: 10 })
  assert.ok(answers.first.admit(8) && answers.second.admit(9) && answers.third.admit(3) && answers.tasks.admit(80))
  assert.deepEqual(stops, [])
  assert.equal(answers.tasks.admit(10), true)
  assert.deepEqual(stops, ['second budget 100', 'first budget 100'])
})

test('an answer that has ended returns its bytes to the budget, once', () => {
  const { answers } = openAnswers(100, { first: 200, second: 200 })
  answers.first.admit(100)
  answers.first.end()
  answers.first.end()
  assert.deepEqual([answers.second.admit(100), answers.second.admit(1)], [true, false])
})

test('a list without an end is given up at its time limit', async t => {
  const clock = new HeldClock()
  const { endpoint } = await startFakeEngine(t, { '/tasks': (_, response) => response.write('[') })
  const engine = openEngine(endpoint, { clock })
  atEnd(t, engine.close)
  const onHeaders = () => setImmediate(() => clock.advance(LIMITS.answers.largeList.ms))
  const answer = await requestText(engine.client, {
    method: 'GET',
    path: '/tasks',
    signal: NEVER_ABORTED,
    clock,
    onHeaders,
  })
  const problem = { kind: 'over-limit', path: '/tasks', limit: 'time', amount: LIMITS.answers.largeList.ms }
  assert.deepEqual(answer, { ok: false, problem })
})

test('the answer to a ping, an error and the answer of a simulation have limits', async t => {
  const { endpoint } = await startFakeEngine(t, {
    '/_ping': endlessReply(200),
    '/secrets': endlessReply(500),
    '/simulation': endlessReply(200),
  })
  const engine = openForTest(t, endpoint)
  const overLimit = (path: string) => ({ ok: false, problem: { kind: 'over-limit', path, limit: 'size', amount: MIB } })
  assert.deepEqual(await engine.ping(NEVER_ABORTED), overLimit('/_ping'))
  assert.deepEqual(await engine.fetchResource({ kind: 'secrets' }, NEVER_ABORTED), overLimit('/secrets'))
  assert.match((await openControl(endpoint.path).readState(NEVER_ABORTED)).text, /the answer does not end$/)
})

test('a command on a node is stopped at the limit of its output', async t => {
  putSshOnPath(t, 'exec yes')
  const session = new NodeSession(SSH_ENDPOINT, new LoginGuard())
  for (const [word, amount] of [
    ['stats', MIB],
    ['api', 32 * MIB],
  ] as const)
    await assert.rejects(session.run(word, NEVER_ABORTED), new AnswerLimitError({ limit: 'size', amount }))
})

test('a complete answer leaves no timer and no share of the budget behind', async t => {
  const pending = new Set<object>()
  const clock = new HeldClock()
  clock.after = () => {
    const timer = { cancel: () => void pending.delete(timer) }
    pending.add(timer)
    return timer
  }
  const engine = openForTest(t, (await startFakeEngine(t)).endpoint)
  await requestText(engine.client, { method: 'GET', path: '/tasks', signal: NEVER_ABORTED, clock })
  assert.equal(pending.size, 0)
})

test('a closed ssh connection has closed its pipes, and kills an ssh that ignores SIGTERM', async t => {
  const { whenStarted } = putSshOnPath(t, "trap '' TERM; echo ready; exec sleep 600")
  const connection = startSsh(['m1'])
  const [ssh] = await Promise.all([whenStarted, once(connection, 'data')])
  connection.destroy()
  assert.ok(ssh.stdio.every(pipe => pipe?.destroyed))
  ssh.ref()
  assert.deepEqual(await once(ssh, 'exit'), [null, 'SIGKILL'])
})
