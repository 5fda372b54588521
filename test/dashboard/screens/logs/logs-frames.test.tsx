import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { withSwarm, withUi } from '../../../../source/dashboard/state/change-state.ts'
import {
  addLogWriters,
  appendLogLines,
  type FollowedLogStream,
  type OpenLog,
} from '../../../../source/dashboard/state/log.ts'
import type { LogOptions, LogSubject } from '../../../../source/dashboard/state/screen.ts'
import type { State } from '../../../../source/dashboard/state/state.ts'
import type { ApiReading } from '../../../../source/swarm/api/info.ts'
import type { LogLine } from '../../../../source/swarm/logs/line.ts'
import { apiManager, apiNode, apiService, apiTask, NOW, serviceIdOf } from '../../../helpers/builders/api.ts'
import { logLine } from '../../../helpers/builders/log-lines.ts'
import { stateOf } from '../../../helpers/builders/state.ts'
import { App } from '../../../helpers/dashboard/app.ts'
import { createFrameCheck, expectFrame } from '../../../helpers/rendering/expect-frame.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'
import { openScreen } from '../../../helpers/rendering/memory-screen.tsx'

process.env.TZ = 'UTC'

const SIZES = [
  [80, 24],
  [120, 36],
  [200, 50],
] as const

const LONG = 'payments-reconciliation-worker-of-the-northern-region'

const reading: Partial<ApiReading> = {
  nodes: [apiManager('m1', { isLeader: true }), apiNode({ name: 'w1' }), apiNode({ name: 'w2', state: 'down' })],
  services: [apiService({ name: 'api', replicas: 3, status: [2, 3] }), apiService({ name: LONG })],
  tasks: [
    apiTask({ service: 'api', slot: 1, node: 'm1', id: 'a1' }),
    apiTask({ service: 'api', slot: 2, node: 'w1', id: 'a2' }),
    apiTask({ service: 'api', slot: 3, node: 'w2', id: 'a3' }),
    apiTask({ service: LONG, slot: 1, node: 'm1', id: 'p1' }),
  ],
}

const HEALTHY_READING: Partial<ApiReading> = {
  ...reading,
  nodes: [apiManager('m1', { isLeader: true }), apiNode({ name: 'w1' })],
}
const SERVICE: LogSubject = { kind: 'service', id: serviceIdOf('api') }
const OPEN: FollowedLogStream = { source: SERVICE, state: 'open', problem: null, missingLogs: '' }
const DEFAULT_OPTIONS: LogOptions = {
  since: 0,
  isWrapped: false,
  showsTimes: false,
  isFullScreen: false,
  search: '',
  showsOnlyHits: false,
}

type LogFields = {
  readonly lines?: readonly LogLine[]
  readonly subject?: LogSubject
  readonly reading?: Partial<ApiReading>
  readonly options?: Partial<LogOptions>
  readonly change?: Partial<OpenLog>
  readonly columns?: number
  readonly rows?: number
}

/** Opens a log and returns the state after it has received the lines. */
function logState(fields: LogFields): State {
  const { lines = [], subject = SERVICE, columns = 120, rows = 36 } = fields
  const app = new App().pass(0).answer(fields.reading ?? HEALTHY_READING)
  const view = {
    screen: { kind: 'logs', ref: subject },
    focus: 'logs',
    logOptions: { ...DEFAULT_OPTIONS, ...fields.options },
  } as const
  const [first] = app.state.ui.navigation.stack
  assert.ok(first)
  app.state = withUi(app.state, { navigation: { ...app.state.ui.navigation, stack: [{ ...first, ...view }] } })
  app.pass(0).pass(3000)
  const { log } = app.state.swarm
  assert.ok(log)
  const origins = [...new Map(lines.map(({ origin }) => [origin.taskId, origin])).values()]
  app.state = withSwarm(app.state, { log: addLogWriters({ ...log, streams: [OPEN], openedAt: NOW - 10_000 }, origins) })
  app.pass(0)
  assert.ok(app.state.swarm.log)
  const size = lines.reduce((sum, { text }) => sum + text.length, 0)
  const filled = { ...appendLogLines(app.state.swarm.log, lines, size), ...fields.change }
  const { navigation } = app.state.ui
  return stateOf({ columns, rows, reading: fields.reading ?? HEALTHY_READING, change: { navigation, log: filled } })
}

const TASKS = ['a1', 'a2', 'a3'] as const
const NODES = { a1: 'm1', a2: 'w1', a3: 'w2' } as const

const manyLines: readonly LogLine[] = Array.from({ length: 200 }, (_, index) => {
  const task = TASKS[index % 3] ?? 'a1'
  const fields = { task, node: NODES[task], atMs: index * 371, isError: index % 7 === 0 }
  const text =
    index % 7 === 0 ? `error: upstream timed out after ${index} ms` : `GET /products/${index} 200 ${index % 40}ms`
  return logLine(text, fields)
})

const expectAtSize = createFrameCheck({ both: ['logs-followed'], wide: ['logs-wrapped'] })

for (const [columns, rows] of SIZES) {
  const testFrame = (name: string, fields: LogFields) =>
    test(`${name} at ${columns}x${rows}`, () => {
      expectAtSize(name, logState({ columns, rows, ...fields }))
    })

  testFrame('logs-followed', { lines: manyLines })
  testFrame('logs-troubled', {
    lines: manyLines,
    reading,
    change: {
      streams: [{ ...OPEN, state: 'broken', problem: { kind: 'closed', path: '/services/api/logs', detail: 'reset' } }],
    },
  })
  testFrame('logs-paused', {
    lines: manyLines,
    options: { search: 'timed out', showsTimes: true },
    change: { topLine: 100, pausedAtLine: 120, currentHit: 105 },
  })
  testFrame('logs-only-hits', { lines: manyLines, options: { search: '/1\\d7/', showsOnlyHits: true, since: 3 } })
  testFrame('logs-strange-lines', { lines: strangeLines(), options: { isWrapped: false } })
  testFrame('logs-wrapped', { lines: strangeLines(), options: { isWrapped: true } })
}

test('logs-whole-screen at 80x24', () => {
  expectFrame(
    'logs-whole-screen.80x24',
    logState({ lines: manyLines, columns: 80, rows: 24, options: { isFullScreen: true, showsTimes: true } }),
  )
})

test('logs-ascii at 120x36', () => {
  const state = logState({ lines: strangeLines(), reading, change: { topLine: 0, pausedAtLine: 3 } })
  expectFrame('logs-ascii.120x36', state, { isAscii: true })
})

test('logs-of-a-task at 80x24', () => {
  const lines = manyLines.filter(({ origin }) => origin.taskId === 'a1')
  const change = { streams: [{ ...OPEN, source: { kind: 'task', id: 'a1' }, state: 'ended' } as const] }
  const subject = { kind: 'task', id: 'a1' } as const
  expectFrame('logs-of-a-task.80x24', logState({ lines, subject, change, columns: 80, rows: 24 }))
})

describe('a log without lines', () => {
  const messageOf = (fields: LogFields) => frameOf(logState({ columns: 80, rows: 24, ...fields })).split('\n')[2]
  test('says that there are no lines yet', () => assert.match(messageOf({}) ?? '', /No lines yet/))
  test('says that there are none in the selected period', () =>
    assert.match(messageOf({ options: { since: 2 } }) ?? '', /No lines in the last minute/))
  test('says that it is being opened', () =>
    assert.match(messageOf({ change: { streams: [{ ...OPEN, state: 'opening' }] } }) ?? '', /Opening the log/))
  test('says that no line matches the search', () => {
    const options = { search: 'nowhere', showsOnlyHits: true }
    assert.match(messageOf({ lines: manyLines, options }) ?? '', /No lines match nowhere/)
  })
})

test('a regular expression that backtracks too long leaves the lines visible and shows a message', () => {
  const lines = [logLine(`info: ${'9f'.repeat(32)}`)]
  const state = logState({ lines, options: { search: '/(\\w+ ?)+:/' } })
  assert.match(frameOf(state), /info: 9f9f/)
  assert.match(frameOf(state), /takes too long/)
})

test('the terminal shows the text of the frame, whatever control sequences the lines contain', async () => {
  const state = logState({ lines: strangeLines() })
  for (const isWrapped of [false, true]) {
    const view = {
      ...state.ui.navigation.stack[0],
      logOptions: { ...DEFAULT_OPTIONS, isWrapped },
    } as State['ui']['navigation']['stack'][0]
    const shown = withUi(state, { navigation: { ...state.ui.navigation, stack: [view] } })
    const screen = openScreen(shown)
    await screen.show(shown)
    assert.equal(collapseSpaces(screen.text()), collapseSpaces(thinBorders(frameOf(shown))))
    screen.close()
  }
})

/** The test terminal counts an emoji as one cell and leaves the second one blank. */
const collapseSpaces = (text: string) => text.replace(/ +/g, ' ')

/** The focus has a heavy border only without colours. */
const thinBorders = (frame: string) => frame.replace(/[━┃┏┓┗┛]/g, sign => '─│┌┐└┘'['━┃┏┓┗┛'.indexOf(sign)])

test('colours do not change the text of a frame', () => {
  const state = logState({ lines: strangeLines() })
  const withColours = frameOf(state, { depth: 256 })
  assert.equal(withColours.replace(/\u001b\[[\d;]*m/g, ''), thinBorders(frameOf(state)))
  assert.match(withColours, /\u001b\[31mred\u001b\[/)
})

function strangeLines(): readonly LogLine[] {
  const from = (text: string, index: number) => logLine(text, { task: 'a1', node: 'm1', atMs: index })
  return [
    'plain',
    '\u001b[31mred\u001b[0m and \u001b[1;38;5;208morange\u001b[0m and \u001b[38;2;1;200;30mgreen\u001b[0m',
    '\u001b]0;a title\u0007\u001b]52;c;aGVsbG8=\u0007\u001b]8;;http://example.com\u0007link\u001b]8;;\u0007',
    '\u001b[2J\u001b[H\u001b[?1049h\u001b[?25l\u001bc\u001bP+q544e\u001b\\',
    '10 %\r50 %\r100 %',
    '\u009b31m C1 \u0090 and \u0085 next line \u2028 line separator',
    'right to left: \u202e\u05e9\u05dc\u05d5\u05dd\u202c and \u0645\u0631\u062d\u0628\u0627',
    '漢字とかな 🚀 👨‍👩‍👧 é e\u0301 \u0301 combining',
    'column\tanother\tand\tmore',
    '',
    '   indented {"json":true}',
    `long ${'x'.repeat(190)} end ${'漢'.repeat(120)} end`,
    'half a character: \ud83d and \udc00',
    '\u0000\u0001\u0007\b\b\b back and bell \u007f',
  ].map(from)
}
