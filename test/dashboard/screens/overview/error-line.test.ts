/* The program's own error in the list of problems, and the requests for it. */

import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { SECOND_MS } from '../../../../source/basics/time-units.ts'
import { resourceKey } from '../../../../source/dashboard/state/resource.ts'
import { redactState } from '../../../../source/demo/redact-state.ts'
import { createLogTail } from '../../../../source/swarm/logs/tail.ts'
import { apiManager, apiNode, apiService, apiTask } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { App } from '../../../helpers/dashboard/app.ts'
import { AppWithMoments } from '../../../helpers/dashboard/app-with-moments.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'
import { readRows } from '../../../helpers/rendering/read-panels.ts'

const FATAL = 'FATAL: REGION is not set'
const CRASH = { state: 'failed', error: 'task: non-zero exit (1)', exitCode: 1 }

/** A crash loop in each service. Its tasks are `api-1`, `api-2` and so on, the latest last. */
function loopsOf(names, count = 3, fields = {}) {
  const tasksOf = service => [
    ...Array.from({ length: count }, (_, index) =>
      apiTask({
        service,
        slot: 1,
        node: 'w1',
        id: `${service}-${index + 1}`,
        ...CRASH,
        createdAgoMs: (59 - index) * SECOND_MS,
        ...fields,
      }),
    ),
    apiTask({ service, slot: 1, node: 'm1', state: 'ready', desired: 'ready', createdAgoMs: 0, image: fields.image }),
  ]
  return {
    nodes: [apiManager('m1', { isLeader: true }), apiNode({ name: 'w1', state: fields.nodeState })],
    services: names.map(name => apiService({ name, image: fields.image })),
    tasks: names.flatMap(tasksOf),
  }
}

const open = (reading, begin = {}) => new App({}, { columns: 80, rows: 24, ...begin }).pass(0).answer(reading).pass(0)
const requestsOf = ({ effects }) => effects.filter(({ kind, ref }) => kind === 'fetch' && ref.kind === 'log-tail')
const requested = app => requestsOf(app).map(({ ref }) => ref.taskId)
const problems = ({ state }) => readRows(frameOf(state), 'Problems').join('\n')

function answer(app, event) {
  const { ref, requestId } = requestsOf(app).at(-1)
  return app.happen({ ...event, key: resourceKey(ref), requestId }).pass(0)
}

const send = (app, ...lines) =>
  answer(app, {
    kind: 'fetched',
    value: createLogTail(
      lines.map(text => ({ time: '', text })),
      '',
      requestsOf(app).at(-1).known,
    ),
  })
const refuse = app =>
  answer(app, { kind: 'fetch-failed', problem: { kind: 'http', status: 403, message: 'Forbidden' } })

function readFor(app, seconds, reading) {
  for (let second = 0; second < seconds; second++) app.readNext(reading)
  return app.pass(0)
}

describe('the line of a crash', () => {
  test('has the exit code until the log arrives, and then also its error, marked as a line of the log', () => {
    const app = open(loopsOf(['api']))
    assert.match(problems(app), /keeps crashing: exit code 1$/m)
    assert.match(
      problems(send(app, 'error: earlier', FATAL, 'bye')),
      /keeps crashing, exit code 1; log: FATAL: REGION is not set$/m,
    )
  })

  test('keeps the exit code if no line has an error', () =>
    assert.match(problems(send(open(loopsOf(['api'])), 'bye')), /keeps crashing: exit code 1$/m))

  test('leaves out the time at the start of the error', () => {
    for (const time of ['2026-11-21 11:59:01.123 UTC', '2026-11-21T11:59:01Z', '[2026/11/21 11:59:01 +0100]'])
      assert.match(problems(send(open(loopsOf(['api'])), `${time} ${FATAL}`)), /log: FATAL/)
  })

  test('has only the message of a structured line', () => {
    for (const line of [
      '{"time":"2026-11-21T12:00:01Z","level":"error","msg":"can not start","error":"no region"}',
      'time="2026-11-21T12:00:01Z" level=fatal msg="can not start" err="no region"',
    ])
      assert.match(problems(send(open(loopsOf(['api'])), line)), /log: can not start: no region$/m)
  })

  test('keeps a signal, and takes no count of 0 errors for an error', () => {
    const endWith = exitCode => open(loopsOf(['api'], 3, { error: `task: non-zero exit (${exitCode})`, exitCode }))
    assert.deepEqual(
      [139, 143, 134, 128, 255].map(code => requested(endWith(code)).length),
      [0, 0, 1, 1, 1],
    )
    assert.match(problems(send(endWith(1), FATAL, 'check: 0 errors')), /log: FATAL/)
  })

  test('says in a single row that Swarm does not restart the task', () => {
    const reading = loopsOf(['shop_a', 'shop_b', 'shop_c', 'shop_d'])
    const app = open({ ...reading, tasks: reading.tasks.filter(({ Status }) => Status.State === 'failed') })
    for (let count = 0; count < 4; count++) send(app, FATAL.repeat(3))
    assert.equal(problems(app).match(/not restarted; log: FATAL/g).length, 4)
  })

  test('stays while requests hang, are refused or find nothing, until a newer log arrives', () => {
    const app = send(open(loopsOf(['api'])), FATAL)
    for (let count = 4; count < 12; count++) {
      assert.match(problems(readFor(app, 30, loopsOf(['api'], count))), /FATAL/)
      const before = frameOf(app.state)
      assert.equal(frameOf((count % 2 === 0 ? refuse(app) : send(app)).state), before)
    }
    assert.equal(requested(app).length, 9)
    assert.match(problems(send(readFor(app, 30, loopsOf(['api'], 12)), 'panic: other')), /log: panic: other$/m)
  })

  test('does not quote another version, or another kind of end', () => {
    for (const fields of [{ image: 'api:2' }, { error: 'task: non-zero exit (2)', exitCode: 2 }]) {
      const app = send(open(loopsOf(['api'])), FATAL).readNext(loopsOf(['api'], 3, fields))
      assert.match(problems(app), /keeps crashing: exit code \d$/m)
    }
  })

  test('masks the values of variables, also those that only the failed task has', () => {
    const reading = loopsOf(['api'])
    const ContainerSpec = {
      Image: 'api:1',
      Env: ['DSN=a-long-plain-value', 'DB_PASS=p@ss', 'MODE=prod', 'CERT=a\nthe-second-line-of-it'],
    }
    const tasks = reading.tasks.map(task => ({ ...task, Spec: { ContainerSpec } }))
    const app = send(open({ ...reading, tasks }), 'error a-long-plain-value p@ss p%40ss the-second-line-of-it prod')
    assert.match(problems(app), /log:\serror ••• ••• ••• ••• prod$/m)
  })

  test('reaches neither a cast, the clipboard nor the past', () => {
    const app = send(open(loopsOf(['api'])), FATAL)
    assert.match(readRows(frameOf(redactState(app.state)), 'Problems')[0], /keeps crashing: exit code 1$/)
    app.press('shift+tab', 'c', 'w')
    for (let row = 0; row < 6; row++) app.press('home', ...Array(row).fill('down'), 'c')
    const copies = app.effects.flatMap(({ kind, text }) => (kind === 'copy' ? text : []))
    assert.ok(copies.includes('docker service logs api-3'), copies.join('\n'))
    assert.doesNotMatch(copies.join(), /FATAL/)

    const live = new AppWithMoments()
      .pass(0)
      .answerWith(loopsOf(['api']))
      .pass(0)
    send(live, FATAL)
      .readNext(loopsOf(['api']))
      .readNext(loopsOf(['api']))
    assert.match(problems(live), /FATAL/)
    assert.doesNotMatch(problems(live.press(',').settle()), /FATAL/)
    assert.deepEqual(requested(readFor(live, 40, loopsOf(['api'], 4))), ['api-3'])
  })
})

describe('the error has at least 40 cells', () => {
  const error = `FATAL: ${'0123456789'.repeat(9)}`
  for (const size of [{}, { columns: 120, rows: 36 }])
    for (const names of [
      ['api'],
      ['shop_background-worker-eu'],
      ['a_very_long_name_of_a_service_in_a_stack'],
      ['a', 'b'],
      ['shop_api', 'shop_web', 'shop_db', 'shop_cron'],
    ])
      test(`for ${names.join(', ')} in ${size.columns ?? 80} columns`, () => {
        const app = open(loopsOf(names), size)
        for (const _ of names) send(app, error)
        const quotes = problems(app).match(/log:\s+FATAL:\s+[\d\s…]+9$/gm) ?? []
        assert.equal(quotes.length, names.length, problems(app))
        for (const quote of quotes) assert.ok(quote.replace(/^log:\s+|\n\s*/g, '').length >= 40, problems(app))
      })
})

describe('in a single row', () => {
  function show(line, columns) {
    const app = open(loopsOf([...'abcd']), { columns })
    for (let count = 0; count < 4; count++) send(app, line)
    return readRows(frameOf(app.state), 'Problems')[0].replace(/^.*?s\+? +/, '')
  }
  const error = length => `FATAL: ${'x'.repeat(length - 'FATAL: '.length)}`

  test('the exit code stays if the quote is whole, or has 40 cells', () => {
    assert.equal(show(error(26), 80), `keeps crashing, exit code 1; log: ${error(26)}`)
    assert.equal(show(error(27), 80), `keeps crashing; log: ${error(27)}`)
    assert.match(show(error(99), 95), /^keeps crashing, exit code 1; log: [^…]{10}…x{30}$/)
    assert.match(show(error(99), 94), /^keeps crashing; log: /)
  })

  test('the mark stays in a narrow terminal', () => assert.match(show(error(99), 60), /^log: FATAL: x+…x+$/))

  test('a long quote is shortened in its middle, and keeps its reason', () => {
    const server = 'connection to server at "db" (10.0.3.68), port 5432 failed'
    for (const [line, quote] of [
      [`error: ${server}: Connection refused`, 'log: error: conne…port 5432 failed: Connection refused'],
      [
        `error: ${server}: FATAL: password authentication failed for user "app"`,
        'log: error: conne…password authentication failed for …',
      ],
      [
        `[emerg] host not found in upstream "api" in /etc/nginx/nginx.conf:2`,
        'log: [emerg] host not found in upstream…x/nginx.conf:2',
      ],
    ])
      assert.equal(show(line, 120), quote)
  })
})

describe('a log is requested', () => {
  test('once in 30 s for each problem, and only for a newer failure', () => {
    const app = send(open(loopsOf(['api'])), FATAL)
    assert.deepEqual(requested(readFor(app, 29, loopsOf(['api'], 4))), ['api-3'])
    assert.deepEqual(requested(readFor(app, 1, loopsOf(['api'], 4))), ['api-3', 'api-4'])
    assert.equal(requested(readFor(send(app, FATAL), 70, loopsOf(['api'], 4))).length, 2)
  })

  test('for the problem that has waited longest, and for the why page beside one that hangs', () => {
    const app = open(loopsOf([...'abc']))
    for (let count = 4; count < 7; count++) refuse(readFor(app, 15, loopsOf([...'abc'], count)))
    assert.deepEqual(
      requested(app).map(([name]) => name),
      [...'abca'],
    )
    assert.equal(requested(app.type(':why c').press('enter').pass(0)).at(-1), 'c-6')
  })

  test('only for the problems in sight', () => {
    const app = open(loopsOf([...'abcdefghi']))
    for (let count = 0; count < 9; count++) send(app, FATAL)
    assert.deepEqual(requested(app), ['a-3', 'b-3', 'c-3', 'd-3'])
    assert.deepEqual(requested(open(loopsOf(['api']), { screen: 'services' })), [])
    assert.deepEqual(
      requested(
        new App()
          .pass(0)
          .answer(wellReading)
          .press('?')
          .readNext(loopsOf(['api']))
          .pass(0),
      ),
      [],
    )
  })

  test('neither in a healthy swarm, for a known cause, nor from a node that is down', () => {
    const killed = { error: 'task: non-zero exit (137)', exitCode: 137 }
    for (const reading of [wellReading, loopsOf(['api'], 3, killed), loopsOf(['api'], 3, { nodeState: 'down' })])
      assert.deepEqual(requested(readFor(open(reading), 3, reading)), [])
  })
})
