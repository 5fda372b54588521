import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { SECOND_MS } from '../../../../source/basics/time-units.ts'
import { slotFacts } from '../../../../source/dashboard/screens/slot/why.ts'
import { withUi } from '../../../../source/dashboard/state/change-state.ts'
import { resourceKey } from '../../../../source/dashboard/state/resource.ts'
import type { ApiReading } from '../../../../source/swarm/api/info.ts'
import type { ApiTask, ApiTaskSpec } from '../../../../source/swarm/api/task.ts'
import type { EngineProblem } from '../../../../source/swarm/connection/engine-problem.ts'
import { createLogTail } from '../../../../source/swarm/logs/tail.ts'
import { apiManager, apiNode, apiService, apiTask, serviceIdOf } from '../../../helpers/builders/api.ts'
import { type App, appWith } from '../../../helpers/dashboard/app.ts'
import { AppWithMoments, replayOf } from '../../../helpers/dashboard/app-with-moments.ts'
import { openScreenAt } from '../../../helpers/dashboard/every-screen.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'

const SLOT = { kind: 'slot', ref: { kind: 'slot', serviceId: serviceIdOf('api'), slot: '1' } } as const
const leader = apiManager('m1', { isLeader: true })

/** A higher number is a later attempt. */
const attempt = (number: number, fields: Partial<Parameters<typeof apiTask>[0]> = {}): ApiTask =>
  apiTask({
    ...{ service: 'api', slot: 1, node: 'w1', id: `t${number}`, createdAgoMs: (60 - number) * SECOND_MS },
    ...{ state: 'failed', error: 'task: non-zero exit (1)', exitCode: 1 },
    ...fields,
  })

const rejected = (number: number): ApiTask => attempt(number, { state: 'rejected', error: 'No such image: api:1' })

const withDriver = (task: ApiTask, LogDriver: NonNullable<ApiTaskSpec['LogDriver']>): ApiTask => ({
  ...task,
  Spec: { ...task.Spec, LogDriver },
})

const readingOf = (tasks: readonly ApiTask[], fields: Partial<ApiReading> = {}): Partial<ApiReading> => ({
  nodes: [leader, apiNode({ name: 'w1' })],
  services: [apiService({ name: 'api' })],
  tasks: [
    ...tasks,
    apiTask({ service: 'api', slot: 1, node: 'm1', state: 'ready', desired: 'ready', createdAgoMs: 0 }),
  ],
  ...fields,
})

function openWhy(reading: Partial<ApiReading>, size = { columns: 80, rows: 24 }): App {
  const app = appWith(reading)
  app.state = withUi(app.state, { size })
  return openScreenAt(app, SLOT, 'story').pass(0)
}

/** The IDs of the tasks whose logs were requested, in order. */
const requested = ({ effects }: App): readonly string[] =>
  effects.flatMap(effect => (effect.kind === 'fetch' && effect.ref.kind === 'log-tail' ? effect.ref.taskId : []))

function lastRequest({ effects }: App) {
  const effect = effects.findLast(other => other.kind === 'fetch' && other.ref.kind === 'log-tail')
  assert.ok(effect?.kind === 'fetch')
  return { key: resourceKey(effect.ref), requestId: effect.requestId }
}

const send = (app: App, lines: readonly string[], missingLogs = ''): App =>
  app.happen({
    kind: 'fetched',
    ...lastRequest(app),
    value: createLogTail(
      lines.map(text => ({ time: '', text })),
      missingLogs,
    ),
  })

const refuse = (app: App, problem: EngineProblem): App =>
  app.happen({ kind: 'fetch-failed', ...lastRequest(app), problem })

/** The rows of the explanation, without its border and pointer. */
const why = ({ state }: App): readonly string[] =>
  frameOf(state)
    .split('\n')
    .filter(line => line.startsWith('┃'))
    .map(line => line.slice(4, -1).trimEnd())

function logRows(app: App): readonly string[] {
  const rows = why(app)
  const first = rows.findIndex(row => row.startsWith('log '))
  const end = rows.findIndex((row, index) => index > first && /^\S/.test(row))
  const gap = Number(slotFacts(app.state).some(({ hasGap }) => hasGap))
  return first < 0 ? [] : rows.slice(first, end < 0 ? undefined : end - gap).map(row => row.replace(/^(?:log)? +/, ''))
}

const labels = (app: App): readonly string[] => why(app).flatMap(row => /^\S+/.exec(row) ?? [])
/** Takes four rows above the log. */
const LONG_ERROR = 'another error, '.repeat(15)
const numbered = (count: number): readonly string[] => Array.from({ length: count }, (_, index) => `line ${index + 1}`)

describe('the last lines of a failed task', () => {
  test('are between the problem and the fix', () => {
    const app = openWhy(readingOf([attempt(1), attempt(2)]))
    assert.deepEqual(logRows(app), ['Reading the last lines…'])
    send(app, numbered(9))
    assert.deepEqual(requested(app), ['t2'])
    assert.match(labels(app).join(), /^problem,log,fix,next,timing$/)
    assert.deepEqual(logRows(app), ['line 7', 'line 8', 'line 9'])
  })

  test('are more in a higher terminal', () => {
    const app = send(openWhy(readingOf([attempt(1)]), { columns: 120, rows: 36 }), numbered(9))
    assert.deepEqual(logRows(app), numbered(9).slice(3))
  })

  test('never push a remedy out of the panel: they are fewer', () => {
    const layouts = Array.from({ length: 12 }, (_, index) => {
      const reading = readingOf([attempt(2, { error: LONG_ERROR })])
      const app = send(openWhy(reading, { columns: 80, rows: 27 - index }), numbered(9))
      return { lines: logRows(app), hasFix: labels(app).includes('fix') }
    })
    assert.deepEqual(layouts.at(-1), { lines: ['line 9'], hasFix: true })
    assert.ok(layouts.every(({ hasFix }) => hasFix))
  })

  test('are cut, and have no passwords, colours or control characters', () => {
    const lines = [
      '\u001b[31mpassword\u001b[0m=hunter2x\u0000\t!',
      '',
      'dial postgres://app:s3cret@db\r\u0008',
      'x'.repeat(900),
    ]
    const app = send(openWhy(readingOf([attempt(1)])), lines)
    const [first, second, third] = logRows(app)
    assert.match(first ?? '', /^password=•••/)
    assert.equal(second, 'dial postgres://app:•••@db␍␈')
    assert.match(third ?? '', /^x+…$/)
  })

  test('keep their indentation', () => {
    const rows = why(send(openWhy(readingOf([attempt(1)])), ['first', '    second']))
    const columnOf = (word: string) => rows.find(row => row.endsWith(word))?.indexOf(word) ?? 0
    assert.equal(columnOf('second') - columnOf('first'), 4)
  })

  test('keep the words of common errors', () => {
    const lines = [
      'FATAL: password authentication failed for user "app"',
      'open /run/secrets/db_password: no such file',
    ]
    assert.deepEqual(logRows(send(openWhy(readingOf([attempt(1)])), lines)), lines)
  })

  test('are shown for a server that exits with 0', () => {
    const app = openWhy(readingOf([attempt(1, { state: 'complete', desired: 'shutdown', error: '', exitCode: 0 })]))
    assert.deepEqual(logRows(send(app, ['usage: api serve'])), ['usage: api serve'])
  })

  test('open the whole log of their task', () => {
    const app = send(openWhy(readingOf([attempt(1)])), ['gives up']).press('up', 'enter')
    assert.deepEqual(app.view.screen, { kind: 'logs', ref: { kind: 'task', id: 't1' } })
  })

  test('stay until those of the next attempt arrive, and keep their rows', () => {
    const app = send(openWhy(readingOf([attempt(1)])), numbered(3))
    app.readNext(readingOf([attempt(1), attempt(2)])).pass(0)
    assert.deepEqual(logRows(app), numbered(3))
    assert.deepEqual(logRows(send(app, ['short'])), ['short', '', ''])
  })
})

describe('the last line with an error', () => {
  const TALL = { columns: 80, rows: 36 }
  const show = (lines: readonly string[], size = TALL) => logRows(send(openWhy(readingOf([attempt(1)]), size), lines))
  const long = `Error: ${'no module named shop '.repeat(4)}in /app`

  test('stands above the last lines, also above a long stack trace', () => {
    const lines = ['error: an earlier one', 'Error: no module named shop', ...numbered(80)]
    assert.deepEqual(show(lines), ['Error: no module named shop', '… line 75', ...numbered(80).slice(-5)])
  })

  for (const line of [
    'FATAL: role "app" does not exist',
    'nginx: [emerg] host not found in upstream "api"',
    "thread 'main' panicked at src/main.rs:4:5",
    'TypeError: port is not a number',
    'Caused by: java.net.ConnectException: refused',
  ])
    test(`can be: ${line}`, () => assert.equal(show([line, ...numbered(9)])[0], line))

  for (const frame of [
    '    at new NodeError (node:internal/errors:405:5)',
    '\tat org.shop.ErrorHandler.run(ErrorHandler.java:12)',
    '  File "/app/errors.py", line 3, in <module>',
    '\t/usr/local/go/src/runtime/panic.go:770 +0x132',
    'log.(*Logger).Fatal(0xc000010000, {0x4b2f20, 0x1})',
  ])
    test(`is no frame of a stack trace: ${frame.trim()}`, () =>
      assert.equal(show(['panic: no config', frame, ...numbered(9)])[0], 'panic: no config'))

  test('is wrapped, and shown once in its place among the last lines', () => {
    const rows = show(['starts', long, 'ends'])
    assert.deepEqual([rows.length, rows.join(' ')], [4, `starts ${long} ends`])
    assert.deepEqual(show(['error: one', ...numbered(6)]), ['error: one', ...numbered(6)])
  })

  test('is masked and made visible', () => {
    const [row] = show(['\u001b[31mERROR\u001b[0m dial postgres://app:s3cret@db\r\u0008', ...numbered(9)])
    assert.equal(row, 'ERROR dial postgres://app:•••@db␍␈')
  })

  test('has at most four rows, gets the last free row, and pushes no remedy out of the panel', () => {
    const lines = [`Error: ${'x '.repeat(240)}`, ...numbered(9)]
    assert.match(show(lines).slice(3, 5).join('|'), /x ?…\|… line 4$/)
    const layouts = Array.from({ length: 12 }, (_, index) => {
      const reading = readingOf([attempt(2, { error: LONG_ERROR })])
      const app = send(openWhy(reading, { columns: 80, rows: 27 - index }), lines)
      return { rows: logRows(app), hasNextStep: labels(app).includes('fix') }
    }).filter(({ rows }) => rows.length > 0)
    assert.ok(layouts.some(({ rows }) => rows.length === 1))
    assert.ok(layouts.every(({ rows, hasNextStep }) => hasNextStep && rows[0]?.startsWith('Error: x')))
  })

  test('keeps its rows when the next attempt has none', () => {
    const app = send(openWhy(readingOf([attempt(1)]), TALL), [long, 'ends'])
    app.readNext(readingOf([attempt(1), attempt(2)])).pass(0)
    assert.deepEqual(logRows(send(app, ['short'])), ['short', '', ''])
  })
})

describe('the log of a failed task is requested', () => {
  test('once, and again with the key that reads now', () => {
    const reading = readingOf([attempt(1)])
    const app = send(openWhy(reading), ['gives up'])
    for (let second = 0; second < 70; second += 1) app.readNext(reading)
    assert.deepEqual(requested(app), ['t1'])
    assert.deepEqual(requested(app.press('R').pass(0)), ['t1', 't1'])
  })

  test('after the previous request has ended', () => {
    const app = openWhy(readingOf([attempt(1)]))
    app.readNext(readingOf([attempt(1), attempt(2), attempt(3)])).pass(0)
    assert.deepEqual(requested(app), ['t1'])
    assert.deepEqual(requested(send(app, []).pass(0)), ['t1', 't3'])
  })

  test('only while the page is open', () => {
    const app = send(openWhy(readingOf([attempt(1)])), []).press('1')
    assert.deepEqual(requested(app.readNext(readingOf([attempt(1), attempt(2)])).pass(0)), ['t1'])
  })

  test('only if its container ran', () => {
    const app = openWhy(readingOf([rejected(1)]))
    assert.deepEqual([requested(app), logRows(app)], [[], []])
    assert.deepEqual(requested(openWhy(readingOf([attempt(1), rejected(2)]))), ['t1'])
  })

  test('for the last failure, however old it is', () => {
    const tasks = [attempt(1, { createdAgoMs: 7200 * SECOND_MS }), apiTask({ service: 'api', slot: 1, node: 'w1' })]
    assert.deepEqual(requested(openWhy(readingOf([], { tasks }))), ['t1'])
  })

  test('neither when looking back nor in a replay', () => {
    const live = new AppWithMoments().pass(0).answerWith(readingOf([attempt(1)]))
    live.readNext(readingOf([attempt(1), attempt(2)])).readNext(readingOf([attempt(1), attempt(2)]))
    for (const app of [replayOf(live), live.press(',').settle()]) {
      app.effects = []
      assert.notEqual(app.state.past, null)
      openScreenAt(app, SLOT, 'story').pass(1000).press('R').pass(0)
      assert.ok(labels(app).includes('problem'))
      assert.deepEqual([requested(app), logRows(app)], [[], []])
    }
  })
})

describe('a log without lines is explained', () => {
  const gelf = { Name: 'gelf' }
  const onWorker = (fields: Omit<Parameters<typeof apiNode>[0], 'name'>) => ({
    nodes: [leader, apiNode({ name: 'w1', ...fields })],
  })
  const UNREADABLE: readonly (readonly [text: string, reading: Partial<ApiReading>])[] = [
    ["Can't be read while w1 is down", readingOf([attempt(1)], onWorker({ state: 'down' }))],
    ['No lines: its node has left the swarm', readingOf([attempt(1)], { nodes: [leader] })],
    ['No lines: the log driver is none', readingOf([withDriver(attempt(1), { Name: 'none' })])],
    [
      'No lines: they go only to gelf, because cache-disabled is set',
      readingOf([withDriver(attempt(1), { ...gelf, Options: { 'cache-disabled': 'true' } })]),
    ],
    [
      'No lines: they go only to gelf, because Engine 19.03.9 keeps no copy',
      readingOf([withDriver(attempt(1), gelf)], onWorker({ engineVersion: '19.03.9' })),
    ],
  ]
  for (const [text, reading] of UNREADABLE) {
    test(`without a request: ${text}`, () => {
      const app = openWhy(reading)
      assert.deepEqual([requested(app), logRows(app).join(' ')], [[], text])
    })
  }

  test('but is read if the engine keeps a copy for its driver', () => {
    const reading = readingOf([withDriver(attempt(1), gelf)], onWorker({ engineVersion: '20.10.0' }))
    assert.deepEqual(requested(openWhy(reading)), ['t1'])
  })

  test('until its node is back', () => {
    const app = openWhy(readingOf([attempt(1)], onWorker({ state: 'down' })))
    assert.deepEqual(requested(app.readNext(readingOf([attempt(1)])).pass(0)), ['t1'])
  })

  test('if Swarm has deleted the task, unless its lines were read before', () => {
    const unread = openScreenAt(
      appWith(readingOf([attempt(1)]), {}, { screen: 'nodes' }).readNext(readingOf([])),
      SLOT,
      'story',
    ).pass(0)
    assert.deepEqual(requested(unread), [])
    assert.match(logRows(unread).join(), /^Deleted with its task: the task history limit is \d+$/)
    const read = send(openWhy(readingOf([attempt(1)])), ['gives up']).readNext(readingOf([]))
    assert.equal(logRows(read).at(-1), 'gives up')
  })

  const ANSWERS: readonly (readonly [text: string, answer: (app: App) => App])[] = [
    ['Empty, or its container was removed from w1', app => send(app, ['', ' '])],
    ['node w1 is not available (R retries)', app => send(app, [], 'Error grabbing logs: node w1 is not available')],
    [
      'w1 did not send the log in time (R retries)',
      app => refuse(app, { kind: 'over-limit', path: '/tasks/t1/logs', limit: 'time', amount: 15_000 }),
    ],
    ['Deleted with its task', app => refuse(app, { kind: 'http', status: 404, message: 'task t1 not found' })],
  ]
  for (const [text, answer] of ANSWERS) {
    test(`after the answer: ${text}`, () => {
      const app = answer(openWhy(readingOf([attempt(1)]))).pass(1000)
      assert.deepEqual([requested(app), logRows(app)], [['t1'], [text]])
    })
  }
})

describe('on the page of a slot that runs', () => {
  const running = apiTask({ service: 'api', slot: 1, node: 'w1', id: 'runs', createdAgoMs: 40 * SECOND_MS })

  test('the log of its task is read again every 5 s, and once more when that task has failed', () => {
    const reading = readingOf([], { tasks: [running] })
    const app = send(openWhy(reading), ['500 GET /basket'])
    assert.deepEqual(logRows(app), ['500 GET /basket'])
    for (let second = 0; second < 5; second += 1) app.readNext(reading)
    assert.deepEqual(logRows(send(app, ['200 GET /basket'])), ['200 GET /basket'])
    app.readNext(readingOf([attempt(20, { id: 'runs' })])).pass(0)
    assert.deepEqual([requested(app), logRows(app)], [['runs', 'runs', 'runs'], ['Reading the last lines…']])
  })

  test('the log of a failure before its repair has its age', () => {
    const app = openWhy(readingOf([], { tasks: [attempt(1, { image: 'api:0' }), running] }))
    assert.deepEqual(logRows(send(app, ['gives up'])), ['Of the task that failed 59 s ago:', 'gives up'])
  })
})
