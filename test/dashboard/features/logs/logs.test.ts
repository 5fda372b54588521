import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { filterLogLines } from '../../../../source/dashboard/screens/logs/log-lines.ts'
import { logOptionsOf } from '../../../../source/dashboard/screens/logs/log-options.ts'
import { listLogProblems } from '../../../../source/dashboard/screens/logs/log-problems.ts'
import { writerName } from '../../../../source/dashboard/screens/logs/writer-name.ts'
import type { Effect } from '../../../../source/dashboard/state/effect.ts'
import { logOriginKey, MAX_LOG_LINES, type OpenLog } from '../../../../source/dashboard/state/log.ts'
import type { ApiReading } from '../../../../source/swarm/api/info.ts'
import type { LogLine } from '../../../../source/swarm/logs/line.ts'
import { apiManager, apiNode, apiService, apiTask, apiTasks, NOW, serviceIdOf } from '../../../helpers/builders/api.ts'
import { logLine, logLines } from '../../../helpers/builders/log-lines.ts'
import { type App, appWith } from '../../../helpers/dashboard/app.ts'

const STACK = { 'com.docker.stack.namespace': 'shop' }
const API = { kind: 'service', id: serviceIdOf('api') } as const
const WEB = { kind: 'service', id: serviceIdOf('web') } as const

const reading: Partial<ApiReading> = {
  nodes: [apiManager('m1', { isLeader: true }), apiNode({ name: 'w1' }), apiNode({ name: 'w2' })],
  services: [
    apiService({ name: 'api', replicas: 2, status: [2, 2], labels: STACK }),
    apiService({ name: 'web', replicas: 1, status: [1, 1], labels: STACK }),
  ],
  tasks: [...apiTasks('api', ['w1', 'w2']), ...apiTasks('web', ['m1'])],
}

const [API_1 = '', API_2 = ''] = (reading.tasks ?? []).map(({ ID }) => ID)
const task = (taskId: string) => ({ kind: 'task', id: taskId }) as const

/** Opens the list of services. */
const openServices = (fields: Partial<ApiReading> = {}, ...settings: Parameters<typeof appWith>[1][]) =>
  appWith({ ...reading, ...fields }, ...settings).press('3')

/** Opens the log of api. */
const openLog = () => openServices().press('l').pass(0)

const log = ({ state }: App): OpenLog => state.swarm.log ?? assert.fail('No log is read')

function lastLogRequest(app: App): Effect & { kind: 'follow-logs' } {
  const effect = app.effects.findLast(({ kind }) => kind === 'follow-logs')
  return effect?.kind === 'follow-logs' ? effect : assert.fail('No log was asked for')
}

function receive(app: App, lines: readonly LogLine[], skipped = 0): App {
  const known = log(app).writers
  const origins = [...new Map(lines.map(({ origin }) => [logOriginKey(origin), origin])).values()]
  return app.happen({
    kind: 'log-received',
    requestId: log(app).requestId,
    lines,
    size: lines.reduce((sum, { text }) => sum + text.length, 0),
    origins: origins.filter(origin => !known.has(logOriginKey(origin))),
    skipped,
  })
}

/** The first visible line, or `null` while the log follows its end. */
function topText(app: App): string | null {
  const { topLine } = log(app)
  const shown = filterLogLines(log(app), logOptionsOf(app.state))
  return topLine === null ? null : (shown.at(shown.indexOf(topLine))?.line.text ?? null)
}

describe('the log key', () => {
  test('opens the log of the selected service', () => assert.deepEqual(lastLogRequest(openLog()).sources, [API]))

  test('opens the logs of the marked services', () => {
    const app = openServices().press('space', 'space', 'l').pass(0)
    assert.deepEqual(lastLogRequest(app).sources, [API, WEB])
    assert.equal(log(app).subject.kind, 'several')
  })

  test('opens the log of the selected task', () => {
    const app = openServices().press('4', 'l').pass(0)
    assert.equal(lastLogRequest(app).sources[0]?.kind, 'task')
  })

  test('opens the logs of the running tasks of a node, or shows a notice if there are none', () => {
    const node = openServices().press('2', 'j', 'l').pass(0)
    assert.deepEqual(lastLogRequest(node).sources, [task(API_1)])
    const idle = openServices({ tasks: [] }).press('2', 'l')
    assert.equal(idle.notice, 'No tasks are running on this node')
  })

  test('opens at most 20 logs of a node, and at most 5 over ssh', () => {
    const many = Array.from({ length: 30 }, (_, index) =>
      apiTask({ service: 'api', slot: index + 1, node: 'w1', id: `t${index}` }),
    )
    const local = openServices({ tasks: many }).press('2', 'j', 'l').pass(0)
    assert.equal(lastLogRequest(local).sources.length, 20)
    assert.deepEqual(listLogProblems(local.state, log(local)), ['Only 20 of 30 logs are shown: this is the limit'])
    const remote = openServices({ tasks: many }, { hosts: ['ssh://ops@m1'] })
      .press('2', 'j', 'l')
      .pass(0)
    assert.equal(lastLogRequest(remote).sources.length, 5)
  })

  test('goes from a task to its service and then to its stack, and Esc goes back', () => {
    const app = openServices().press('4', 'l').pass(0).press('l').pass(0)
    assert.equal(lastLogRequest(app).sources[0]?.kind, 'service')
    app.press('l').pass(0)
    assert.deepEqual(lastLogRequest(app).sources, [API, WEB])
    app.press('l')
    assert.equal(app.notice, "This log isn't part of a larger one")
    app.press('esc', 'esc', 'esc')
    assert.equal(app.view.screen.kind, 'tasks')
  })

  test('shows a notice on a screen without logs', () => {
    assert.equal(openServices().press('7', 'l').notice, 'No logs here. Services, tasks, stacks and nodes have them.')
  })
})

describe('reading a log', () => {
  test('begins when its screen is opened, and ends when it is closed', () => {
    const app = openLog()
    assert.deepEqual(app.asked(), ['watch 0', 'fetch 0', 'follow-logs 0'])
    app.press('esc').pass(0)
    assert.deepEqual([app.asked(), app.state.swarm.log], [['unfollow-logs'], null])
  })

  test('begins with the last lines, and with fewer of them per task if there are many tasks', () => {
    const { since, tail } = lastLogRequest(openLog())
    assert.deepEqual([since, tail], ['', 500])
    const tasks = apiTasks(
      'api',
      Array.from({ length: 100 }, () => 'w1'),
    )
    assert.equal(lastLogRequest(openServices({ tasks }).press('l').pass(0)).tail, 50)
  })

  test('begins again from another time when a number is pressed', () => {
    const app = receive(openLog(), logLines(3)).press('3').pass(0)
    const { since, tail } = lastLogRequest(app)
    assert.deepEqual([Number(since) * 1000, tail], [NOW - 5 * 60_000, 10_000])
    assert.equal(log(app).lineCount, 0)
    const { since: none, tail: all } = lastLogRequest(app.press('1').pass(0))
    assert.deepEqual([none, all], ['', 'all'])
  })

  test('drops the lines with the key that opens another log or time range, so that no frame has them under its title', () => {
    for (const key of ['l', '2']) {
      const app = receive(openLog(), logLines(3)).press(key)
      assert.equal(app.state.swarm.log, null, key)
      assert.equal(log(app.pass(0)).lineCount, 0, key)
    }
  })

  test('drops lines of an earlier request', () => {
    const app = openLog()
    const { requestId } = log(app)
    app.press('2').pass(0)
    app.happen({ kind: 'log-received', requestId, lines: logLines(3), size: 18, origins: [], skipped: 0 })
    app.happen({ kind: 'log-streams-changed', requestId, streams: [] })
    assert.equal(log(app).lineCount, 0)
  })

  test('includes a service that is added to the stack', () => {
    const stack = openServices().press('4', 'l').pass(0).press('l').pass(0).press('l').pass(0)
    const { requestId } = lastLogRequest(stack)
    const more = apiService({ name: 'mail', labels: STACK })
    stack.effects = []
    stack
      .readNext({ ...reading, services: [...(reading.services ?? []), more] })
      .pass(0)
      .pass(1000)
    assert.deepEqual(lastLogRequest(stack).sources.length, 3)
    assert.equal(lastLogRequest(stack).requestId, requestId)
  })

  test('continues on another host once it answers, and reopens ended streams', () => {
    const app = openServices({}, { hosts: ['a', 'b'] })
      .press('l')
      .pass(0)
    app.effects = []
    app.pass(1000).fail({ kind: 'refused', address: 'a' }).pass(0)
    assert.ok(!app.effects.some(({ kind }) => kind === 'follow-logs'))
    app.answer(reading).pass(0)
    const { host, requestId, reopensEnded } = lastLogRequest(app)
    assert.deepEqual([host, requestId, reopensEnded], [1, log(app).requestId, true])
  })

  test('begins again when a closed log is reopened, with the same options', () => {
    const app = receive(openLog(), logLines(3)).press('w', 't').press('esc').pass(0).press('l').pass(0)
    const { isWrapped, showsTimes } = logOptionsOf(app.state)
    assert.deepEqual([isWrapped, showsTimes, log(app).lineCount], [true, true, 0])
  })
})

describe('the writer of a line', () => {
  const nameOf = (app: App, line: LogLine) => writerName(app.state, log(app), line)

  test('gets the name of its task from the next reading, and keeps it when Swarm deletes the task', () => {
    const app = openLog()
    const line = logLine('x', { task: 'new-task', node: 'w2' })
    receive(app, [line])
    assert.deepEqual(nameOf(app, line), { task: 'api.new-task', node: 'w2' })
    const task = apiTask({ service: 'api', slot: 3, node: 'w2', id: 'new-task' })
    app
      .readNext({ ...reading, tasks: [...(reading.tasks ?? []), task] })
      .pass(0)
      .pass(1000)
    assert.deepEqual(nameOf(app, line), { task: 'api.3', node: 'w2' })
    app.answer(reading).pass(1000)
    assert.deepEqual(nameOf(app, line), { task: 'api.3', node: 'w2' })
  })

  test('has a node even if the last reading is older than the assignment of the task', () => {
    const waiting = apiTask({ service: 'api', slot: 3, state: 'pending', id: 'new-task' })
    const app = openServices({ tasks: [...(reading.tasks ?? []), waiting] })
      .press('l')
      .pass(0)
    const line = logLine('x', { task: 'new-task', node: 'w2' })
    assert.deepEqual(nameOf(receive(app, [line]), line), { task: 'api.3', node: 'w2' })
  })

  test('of a global service has the name of the node only once', () => {
    const agent = apiService({ name: 'agent', mode: { Global: {} } })
    const on = apiTask({ service: 'agent', node: 'w1', id: 'agent-w1' })
    const app = openServices({ services: [agent], tasks: [on] })
      .press('l')
      .pass(0)
    const line = logLine('x', { task: 'agent-w1', service: 'agent' })
    assert.deepEqual(nameOf(receive(app, [line]), line), { task: 'agent.w1', node: '' })
  })

  test('has no name if it is unknown', () => {
    const app = openLog()
    const line = { ...logLine('x'), origin: { taskId: '', serviceId: '', nodeId: '' } }
    assert.deepEqual(nameOf(receive(app, [line]), line), { task: '', node: '' })
  })
})

describe('the problems of a log', () => {
  const problemsOf = (app: App) => listLogProblems(app.state, log(app))

  test('contain a node that is down, as long as it is down', () => {
    const app = openLog()
    const nodes = (state: 'down' | 'ready') => [
      apiManager('m1', { isLeader: true }),
      apiNode({ name: 'w1' }),
      apiNode({ name: 'w2', state }),
    ]
    app.readNext({ ...reading, nodes: nodes('down') })
    assert.deepEqual(problemsOf(app), ['No lines from w2: it is down'])
    app.readNext({ ...reading, nodes: nodes('ready') })
    assert.deepEqual(problemsOf(app), [])
  })

  test('contain a broken stream with its error', () => {
    const app = openLog()
    const problem = { kind: 'http', status: 500, message: 'boom' } as const
    app.happen({
      kind: 'log-streams-changed',
      requestId: log(app).requestId,
      streams: [{ source: API, state: 'broken', problem, missingLogs: '' }],
    })
    assert.deepEqual(problemsOf(app), [
      'No lines from api: The engine returned error 500: boom; check its log (retrying)',
    ])
  })

  test('contain one sentence for all streams with the same error', () => {
    const app = openServices().press('4', 'l').pass(0).press('l').pass(0).press('l').pass(0)
    const problem = { kind: 'refused', address: 'm1' } as const
    const broken = [API, WEB, API, WEB, API].map(
      source => ({ source, state: 'broken', problem, missingLogs: '' }) as const,
    )
    app.happen({ kind: 'log-streams-changed', requestId: log(app).requestId, streams: broken })
    const [only = '', ...others] = problemsOf(app)
    assert.match(only, /^No lines from api, web, api and 2 more: Connection refused: m1/)
    assert.deepEqual(others, [])
  })

  test('contain the message of the engine, with the name of the node instead of its ID', () => {
    const app = openLog()
    const engineMessage =
      'Error grabbing logs: rpc error: code = Unknown desc = warning: incomplete log stream. some logs could not be retrieved for the following reasons: node node-w2 is not available'
    app.readNext({ ...reading, nodes: [...(reading.nodes ?? []), apiNode({ name: 'w9', id: 'w9id' })] })
    app.happen({
      kind: 'log-streams-changed',
      requestId: log(app).requestId,
      streams: [{ source: API, state: 'ended', problem: null, missingLogs: engineMessage.replace('node-w2', 'w9id') }],
    })
    assert.deepEqual(problemsOf(app), [
      'The log of api ended. Reconnecting…',
      'Lines are missing: node w9 is not available; use docker logs there',
    ])
  })

  test('contain the number of skipped lines', () => {
    assert.deepEqual(problemsOf(receive(openLog(), logLines(1), 12_345)), ['12,345 lines skipped: they came too fast'])
  })
})

describe('following the end of a log', () => {
  test('stops when the user scrolls up, and resumes with G', () => {
    const app = receive(openLog(), logLines(100))
    assert.equal(log(app).topLine, null)
    app.press('k')
    const top = topText(app)
    receive(app, logLines(50, 100))
    assert.deepEqual([topText(app), log(app).nextLineNumber - log(app).pausedAtLine], [top, 50])
    app.press('G')
    assert.equal(log(app).topLine, null)
  })

  test('stops and resumes with s', () => {
    const app = receive(openLog(), logLines(100)).press('s')
    const top = topText(app)
    assert.ok(top !== null)
    assert.equal(topText(receive(app, logLines(9, 100))), top)
    app.press('s')
    assert.equal(log(app).topLine, null)
  })

  test('resumes when the user scrolls down to the last line', () => {
    const app = receive(openLog(), logLines(100)).press('k', 'k', 'j')
    assert.notEqual(log(app).topLine, null)
    app.press('j')
    assert.equal(log(app).topLine, null)
  })

  test('does not stop if the log fits on the screen', () => {
    const app = receive(openLog(), logLines(3)).press('k', 'pageup', 'g')
    assert.equal(log(app).topLine, null)
  })

  test('does not resume when the user scrolls beyond the first line', () => {
    const app = receive(openLog(), logLines(100)).press('g', 'k', 'pageup')
    assert.equal(topText(app), 'line 0')
  })
})

describe('a search', () => {
  const lines = [
    ...logLines(40),
    logLine('GET /basket', { atMs: 40 }),
    ...logLines(40, 41),
    logLine('get /BASKET', { atMs: 81 }),
    ...logLines(40, 82),
  ]
  const searching = (text: string) => receive(openLog(), lines).press('/').type(text).press('enter')
  const hit = (app: App) => (log(app).currentHit === null ? null : (log(app).currentHit ?? 0))

  test('ignores case, and continues at the other end', () => {
    const app = searching('/basket')
    app.press('N')
    assert.deepEqual([hit(app), app.notice], [81, ''])
    app.press('N')
    assert.equal(hit(app), 40)
    app.press('N')
    assert.deepEqual([hit(app), app.notice], [81, 'Back at the last hit'])
    app.press('n')
    assert.deepEqual([hit(app), app.notice], [40, 'Back at the first hit'])
  })

  test('can hide the lines that do not match, also new ones', () => {
    const app = searching('/basket').press('&')
    const texts = () => {
      const shown = filterLogLines(log(app), logOptionsOf(app.state))
      return Array.from({ length: shown.count }, (_, place) => shown.at(place)?.line.text)
    }
    assert.deepEqual(texts(), ['GET /basket', 'get /BASKET'])
    receive(app, [logLine('other', { atMs: 300 }), logLine('/Basket/2', { atMs: 301 })])
    assert.deepEqual(texts(), ['GET /basket', 'get /BASKET', '/Basket/2'])
    app.press('esc')
    assert.deepEqual([texts().length, app.view.screen.kind], [124, 'logs'])
  })

  test('accepts a regular expression, and reports an invalid one', () => {
    const app = searching('/^get .bas/').press('N')
    assert.equal(hit(app), 81)
    const wrong = searching('/(/')
    wrong.press('n')
    assert.match(wrong.notice, /^\/\(\/ is not a valid regular expression: /)
  })

  test('stops a regular expression that backtracks too long, and reports it', () => {
    const app = receive(openLog(), [logLine(`${'a'.repeat(50)}b`)])
    app.press('/').type('/(a+)+$/').press('enter', 'n')
    assert.equal(app.notice, '/(a+)+$/ takes too long: use more plain text and fewer * and +')
    app
      .press('/')
      .press(...Array(8).fill('backspace'))
      .type('/a+b/')
      .press('enter', 'n')
    assert.equal(hit(app), 0)
  })

  test('ignores colour codes', () => {
    const app = receive(openLog(), [logLine('\u001b[31mre\u001b[1md\u001b[0m alert')])
    app.press('/').type('red alert').press('enter', 'n')
    assert.equal(hit(app), 0)
  })

  test('shows a notice if there is no search text or no match', () => {
    const app = receive(openLog(), lines).press('n')
    assert.equal(app.notice, 'No search yet: press / first')
    assert.equal(app.press('&').notice, 'No search yet: press / first')
    assert.equal(searching('nowhere').press('n').notice, 'Nothing matches nowhere')
  })

  test('finds all matches among the lines that are still in memory', () => {
    const app = openLog()
    for (let from = 0; from < 30_000; from += 700) receive(app, logLines(700, from))
    app.press('/').type('99').press('enter', '&')
    const shown = filterLogLines(log(app), logOptionsOf(app.state))
    const kept = log(app).chunks.flatMap(({ lines: some }) => some)
    const expected = kept.filter(({ text }) => text.includes('99'))
    assert.equal(shown.count, expected.length)
    for (const place of [0, 1, Math.floor(shown.count / 2), shown.count - 1]) {
      const found = shown.at(place)
      assert.equal(found?.line, expected[place])
      assert.equal(shown.indexOf(found?.number ?? -1), place)
    }
  })
})

describe('the memory of a log', () => {
  const fill = (app: App, count: number) => {
    for (let from = 0; from < count; from += 500) receive(app, logLines(500, log(app).nextLineNumber))
    return app
  }

  test('contains the newest lines', () => {
    const app = fill(openLog(), 60_000)
    const { lineCount, droppedLines, chunks, nextLineNumber } = log(app)
    assert.ok(lineCount <= MAX_LOG_LINES && lineCount > MAX_LOG_LINES - 2048, String(lineCount))
    assert.equal(lineCount + droppedLines, 60_000)
    assert.equal(chunks.flatMap(({ lines }) => lines).length, lineCount)
    assert.equal(chunks[0]?.firstLineNumber, droppedLines)
    assert.equal(nextLineNumber, 60_000)
  })

  test('contains fewer lines if they are long', () => {
    const app = openLog()
    const text = 'x'.repeat(60_000)
    for (let at = 0; at < 300; at += 1) receive(app, [logLine(text, { atMs: at })])
    assert.ok(log(app).characterCount <= 16_000_000 + 60_000, String(log(app).characterCount))
  })

  test('keeps the visible lines while the user scrolls: reading stops when it is full, and s starts it again', () => {
    const app = fill(openLog(), 1000).press('g')
    app.effects = []
    fill(app, 60_000)
    assert.equal(topText(app), 'line 0')
    assert.deepEqual([log(app).isFull, app.effects.map(({ kind }) => kind)], [true, ['unfollow-logs']])
    assert.ok(log(app).lineCount < 2.1 * MAX_LOG_LINES)
    app.press('s').pass(0)
    assert.deepEqual([log(app).lineCount, log(app).isFull], [0, false])
    assert.equal(lastLogRequest(app).tail, 500)
  })

  test('keeps the first lines if the log is read from its beginning', () => {
    const app = openLog().press('1').pass(0)
    fill(app, 40_000)
    assert.deepEqual([log(app).isFull, log(app).chunks[0]?.firstLineNumber], [true, 0])
    assert.ok(log(app).lineCount <= MAX_LOG_LINES + 500)
    assert.ok(log(app.press('G').pass(0)).lineCount > 0)
  })

  test('has few chunks even if each line arrives alone', () => {
    const app = openLog()
    for (let at = 0; at < 5000; at += 1) receive(app, [logLine(`line ${at}`, { atMs: at })])
    assert.ok(log(app).chunks.length <= 20, String(log(app).chunks.length))
  })
})

describe('saving a log', () => {
  const settings = { stateFolder: '/home/ops/.local/state/swarmtop' }
  const saved = (app: App) => {
    const effect = app.effects.findLast(({ kind }) => kind === 'save-file')
    return effect?.kind === 'save-file' ? effect : null
  }
  const ready = () =>
    receive(openServices({}, settings).press('l').pass(0), [
      logLine('one', { task: API_1 }),
      logLine('\u001b[31mtwo\u001b[0m', { task: API_2, node: 'w2', isError: true, atMs: 1 }),
    ])

  test('suggests a file name with the name of the log and the time', () => {
    const app = ready().press('ctrl+s')
    assert.deepEqual(app.state.ui.navigation.prompt, {
      kind: 'save',
      text: '/home/ops/.local/state/swarmtop/logs/api-20261121-120000.log',
    })
  })

  test('writes the lines as they are shown, without colour codes', () => {
    assert.deepEqual(saved(ready().press('ctrl+s', 'enter'))?.lines, ['api.1@w1 | one', 'api.2@w2 ! two'])
    const narrowed = ready().press('t', '/').type('two').press('enter', '&', 'ctrl+s', 'enter')
    assert.deepEqual(saved(narrowed)?.lines, ['2026-11-21T12:00:00.001000000Z api.2@w2 ! two'])
  })

  test('reports the file or the error', () => {
    const app = ready()
    assert.equal(app.happen({ kind: 'file-saved', file: '/x', error: null }).notice, 'Saved to /x')
    const failed = app.happen({ kind: 'file-saved', file: '/x', error: 'the disk is full' })
    assert.equal(failed.notice, 'Could not save /x: the disk is full')
  })

  test('shows a notice if there are no lines', () => {
    const app = openServices({}, settings).press('l').pass(0).press('ctrl+s')
    assert.deepEqual([app.notice, app.state.ui.navigation.prompt], ['No lines to save yet', null])
  })
})
