import assert from 'node:assert/strict'
import { readFileSync, writeFileSync } from 'node:fs'
import { describe, suite, test } from 'node:test'
import * as fc from 'fast-check'
import { DAY_SECONDS, SECOND_MS } from '../../source/basics/time-units.ts'
import { createVisibilityTracker } from '../../source/dashboard/features/history/replay/visibility.ts'
import type { RecordedEntry, RecordedLine } from '../../source/recording/line.ts'
import { parseLine } from '../../source/recording/parse-line.ts'
import { totalDurationMs } from '../../source/report/facts.ts'
import { createFactGatherer } from '../../source/report/gather-facts.ts'
import type { RequestedSpan } from '../../source/report/report.ts'
import { createReport, type ReadLines, withTimeAndSwarm } from '../../source/report/report.ts'
import type { ApiReading } from '../../source/swarm/api/info.ts'
import { apiInfo, apiManager, apiNode, apiService, apiTask, apiTasks, NOW, timeAgo } from '../helpers/builders/api.ts'
import { recordingOf } from '../helpers/builders/timed-recording.ts'
import { seeded } from '../helpers/properties.ts'
import { withoutCode } from '../helpers/texts/without-code.ts'

const WHOLE: RequestedSpan = { from: null, to: null }

async function reportOf(lines: readonly RecordedLine[], given: RequestedSpan = WHOLE): Promise<string> {
  const reported = await createReport(readingOf(lines), given, 'utc')
  assert.ok(reported.ok, reported.ok ? '' : reported.text)
  return reported.markdown
}

function readingOf(lines: readonly RecordedLine[]): ReadLines {
  return async take => {
    for (const line of lines) take(line)
    return { ok: true }
  }
}

/** Compares the report with the stored one in `reports/`. UPDATE=1 stores the new report instead. */
function expectReport(name: string, markdown: string): void {
  const file = new URL(`./expected-reports/${name}.md`, import.meta.url)
  if (process.env.UPDATE === '1') writeFileSync(file, markdown)
  assert.equal(markdown, readFileSync(file, 'utf8'))
}

const NODES = [
  apiManager('m1', { isLeader: true, address: '10.0.0.1' }),
  apiManager('m2', { address: '10.0.0.2' }),
  apiManager('m3', { address: '10.0.0.3' }),
  apiNode({ name: 'w1', address: '10.0.0.4' }),
  apiNode({ name: 'w2', address: '10.0.0.5' }),
]

/** Creation and state times, in seconds after `NOW`. */
const later = (seconds: number) => ({ createdAgoMs: -seconds * SECOND_MS, stateAgoMs: -seconds * SECOND_MS })

const crash = (id: string, node: string, seconds: number, code = 137, createdAt = seconds) =>
  apiTask({
    id,
    service: 'api',
    slot: 2,
    node,
    state: 'failed',
    error: `task: non-zero exit (${code})`,
    exitCode: code,
    createdAgoMs: -createdAt * SECOND_MS,
    stateAgoMs: -seconds * SECOND_MS,
  })

/**
 * Ten minutes of a swarm. A slot crashes twice, the leader dies, an update fails and is rolled back, one service is
 * created and another removed. Two minutes are not recorded.
 */
function recordIncident(): readonly RecordedLine[] {
  const { lines, begin, read, link, tell } = recordingOf()
  const api = (fields = {}) => apiService({ name: 'api', replicas: 3, status: [3, 3], ...fields })
  const db = apiService({ name: 'db' })
  const old = apiService({ name: 'old' })
  const agent = apiService({ name: 'agent', mode: { Global: {} } })
  const agents = ['m1', 'm2', 'm3', 'w1', 'w2'].map(node => apiTask({ service: 'agent', node }))
  const steady = [...agents, ...apiTasks('db', ['w1']), ...apiTasks('old', ['w2'])]
  const [one, two, three] = apiTasks('api', ['m1', 'w1', 'w2'])
  assert.ok(one && two && three)
  const readEverySecond = (from: number, to: number) => {
    for (let second = from; second <= to; second++) read(second)
  }
  begin(0)
  read(0, { nodes: NODES, services: [api(), db, old, agent], tasks: [one, two, three, ...steady] })
  link(0, { kind: 'live' })
  readEverySecond(1, 29)
  // A slot crashes twice.
  const crashed = [one, crash('t1', 'w1', 30), three, ...steady]
  read(30, { tasks: crashed })
  read(35, { tasks: [...crashed, apiTask({ id: 't2', service: 'api', slot: 2, node: 'w2', ...later(35) })] })
  read(42, { tasks: [...crashed, crash('t2', 'w2', 41.5, 137, 35)] })
  readEverySecond(43, 49)
  const restarted = [
    ...crashed,
    crash('t2', 'w2', 41.5, 137, 35),
    apiTask({ id: 't3', service: 'api', slot: 2, node: 'w2', ...later(48) }),
  ]
  read(50, { tasks: restarted })
  readEverySecond(51, 119)
  // The leader dies.
  link(122, { kind: 'late', since: NOW + 120 * SECOND_MS })
  link(124, { kind: 'no-leader', phase: 'election', since: NOW + 120 * SECOND_MS })
  tell(124, { at: NOW + 124 * SECOND_MS, kind: 'leader-lost' })
  const [, , , ...workers] = NODES
  const nodesAfterFailure = [
    {
      ...apiManager('m1', {
        address: '10.0.0.1',
        state: 'down',
        message: 'heartbeat failure',
        reachability: 'unreachable',
      }),
      UpdatedAt: timeAgo(-137 * SECOND_MS),
    },
    apiManager('m2', { address: '10.0.0.2', isLeader: true }),
    apiManager('m3', { address: '10.0.0.3' }),
    ...workers,
  ]
  read(138, { nodes: nodesAfterFailure })
  tell(138, { at: NOW + 138 * SECOND_MS, kind: 'answers-again', afterMs: 18_000 })
  tell(138, { at: NOW + 138 * SECOND_MS, kind: 'host-changed', from: 'ssh://m1', to: 'ssh://m2' })
  link(138, { kind: 'live' })
  readEverySecond(139, 179)
  // The task of the dead leader runs on another node.
  const moved = [
    ...restarted.map(task => (task === one ? { ...task, DesiredState: 'shutdown' } : task)),
    apiTask({ id: 't4', service: 'api', slot: 1, node: 'w1', ...later(180) }),
  ]
  read(180, { tasks: moved })
  readEverySecond(181, 240)
  // The user changes the image, and the update fails.
  const change = { kind: 'change-image', serviceId: 'service-api', name: 'api', image: 'api:2' } as const
  const command = 'docker service update --no-resolve-image --image api:2 api'
  tell(240, { at: NOW + 240 * SECOND_MS, kind: 'operation', operation: change, command, result: { kind: 'asked' } })
  const updating = (state: string, message = '') => ({
    State: state,
    Message: message,
    StartedAt: '2026-11-21T12:04:00Z',
  })
  read(241, { services: [api({ image: 'api:2', update: updating('updating') }), db, old, agent] })
  readEverySecond(242, 259)
  const message = 'update paused due to failure or early termination of task t5'
  read(260, { services: [api({ image: 'api:2', update: updating('paused', message) }), db, old, agent] })
  const text = `the update is paused: ${message}`
  tell(260, {
    at: NOW + 260 * SECOND_MS,
    kind: 'operation',
    operation: change,
    command,
    result: { kind: 'failed', detail: { kind: 'text', text } },
  })
  readEverySecond(261, 279)
  const rolled = { ...updating('rollback_completed', 'rollback completed'), CompletedAt: '2026-11-21T12:04:40Z' }
  read(280, { services: [api({ update: rolled }), db, old, agent] })
  readEverySecond(281, 300)
  const scale = { kind: 'scale', serviceId: 'service-api', name: 'api', replicas: 4 } as const
  tell(300, {
    at: NOW + 300 * SECOND_MS,
    kind: 'operation',
    operation: scale,
    command: 'docker service scale api=4',
    result: { kind: 'asked' },
  })
  readEverySecond(301, 303)
  const four = [...moved, apiTask({ id: 't6', service: 'api', slot: 4, node: 'w1', ...later(303) })]
  read(304, { services: [api({ replicas: 4, status: [4, 4], update: rolled }), db, old, agent], tasks: four })
  tell(304, {
    at: NOW + 304 * SECOND_MS,
    kind: 'operation',
    operation: scale,
    command: 'docker service scale api=4',
    result: { kind: 'converged', detail: { kind: 'text', text: '4 of 4 run' }, afterMs: 4000 },
  })
  readEverySecond(305, 420)
  // Changes happen while nothing is recorded.
  const web = { ...apiService({ name: 'web' }), CreatedAt: '2026-11-21T12:08:00Z' }
  begin(540)
  read(540, {
    services: [api({ replicas: 4, status: [4, 4], update: rolled }), db, agent, web],
    tasks: [...four.filter(({ ServiceID: id }) => id !== 'service-old'), ...apiTasks('web', ['w2'])],
  })
  link(540, { kind: 'live' })
  readEverySecond(541, 600)
  return lines
}

/** Nothing happens for a minute. */
function recordQuietMinute(fields: Partial<ApiReading> = {}): readonly RecordedLine[] {
  const { lines, begin, read, link } = recordingOf()
  begin(0)
  read(0, { nodes: NODES, services: [apiService({ name: 'db' })], tasks: apiTasks('db', ['w1']), ...fields })
  link(0, { kind: 'live' })
  for (let second = 1; second <= 60; second++) read(second)
  return lines
}

/** A swarm with this text in every place that can contain a name or a message. */
function recordText(text: string): readonly RecordedLine[] {
  const { lines, begin, read, link, tell } = recordingOf()
  const node = { ...apiNode({ name: 'w1' }), Description: { Hostname: text } }
  const service = (fields = {}) => apiService({ name: text, id: 'service-x', image: text, replicas: 2, ...fields })
  const task = (fields = {}) => ({
    ...apiTask({ service: 'x', slot: 1, node: 'w1', image: text, ...fields }),
    ID: 'x1',
  })
  const boss = apiManager('m1', { isLeader: true })
  begin(0, { source: { kind: 'engine', name: text }, clusterId: text, tool: text })
  const reading = { nodes: [boss], services: [service()], tasks: [task()] }
  read(0, { info: apiInfo({ Swarm: { Cluster: { ID: text } } }), ...reading }, { host: text })
  link(0, { kind: 'live' })
  read(1, { nodes: [boss, node], tasks: [task({ state: 'failed', error: text, exitCode: 3, stateAgoMs: -1000 })] })
  read(2, { services: [service({ image: `${text}2`, replicas: 3, update: { State: 'updating', Message: text } })] })
  read(3, { services: [service({ image: text, replicas: 1, update: { State: 'paused', Message: text } })] })
  read(4, { nodes: [boss, { ...node, Status: { State: 'down', Message: text } }] })
  const operation = { kind: 'scale', serviceId: 'x', name: text, replicas: 3 } as const
  tell(5, { at: NOW, kind: 'operation', operation, command: text, result: { kind: 'asked' } })
  tell(6, {
    at: NOW,
    kind: 'operation',
    operation,
    command: text,
    result: { kind: 'failed', detail: { kind: 'text', text } },
  })
  tell(6, {
    at: NOW,
    kind: 'sequence',
    title: { action: 'text', names: [text], isUndo: false },
    result: { kind: 'broken-off', stop: { kind: 'text', text }, done: 1, of: 2 },
  })
  tell(6, { at: NOW, kind: 'maintenance', what: 'held', nodes: [text], skipped: [], reason: text })
  tell(6, { at: NOW, kind: 'fault', fault: { kind: 'fault', action: 'kill', nodeId: '', machine: text } })
  read(7, { nodes: [boss], services: [apiService({ name: text, id: 'service-y' })], tasks: [] })
  return lines
}

/** Removes all text that comes from the swarm: code spans become dots, and events keep only their times. */
function skeletonOf(markdown: string): string {
  const [head = '', timeLine = '', rest = ''] = markdown.split(/^```(?:text)?\n/m)
  const spans = `${head}\n${rest}`.split('\n').map(line => withoutCode(line).replaceAll('&#124;•', ''))
  return [...spans, ...timeLine.split('\n').map(line => line.slice(0, 10))].join('\n')
}

suite('a report', () => {
  test('covers a whole incident', async () => {
    expectReport('incident', await reportOf(recordIncident()))
  })

  test('covers a part of the incident, compared with the state at the start of the part', async () => {
    expectReport('incident-part', await reportOf(recordIncident(), { from: '12:00:40', to: '12:02:30' }))
  })

  test('uses the last reading before a span that has no readings', async () => {
    const { lines, begin, read } = recordingOf()
    begin(0)
    read(0, { services: [apiService({ name: 'db' })], tasks: [] })
    read(10)
    const part = await reportOf(lines, { from: '12:00:02', to: '12:00:07' })
    assert.match(part, /`db` was below target for 5 s/)
  })

  test('counts a problem until the end if it is not over', async () => {
    const { lines, begin, read, link } = recordingOf()
    begin(0)
    read(0, { services: [apiService({ name: 'db' })], tasks: [] })
    const lost = { kind: 'no-leader', phase: 'no-quorum', since: NOW + 2 * SECOND_MS } as const
    for (const second of [4, 10, 20, 30]) link(second, lost)
    assert.match(await reportOf(lines), /28 s, not ended: no data \(no quorum\)/)
  })

  test('shows how long a node was down', async () => {
    const { lines, begin, read } = recordingOf()
    begin(0)
    read(0, { nodes: [apiNode({ name: 'w1' })] })
    read(10, { nodes: [apiNode({ name: 'w1', state: 'down' })] })
    read(30, { nodes: [apiNode({ name: 'w1' })] })
    assert.match(await reportOf(lines), /^- 12:00:30 `w1` went from down to ready after 20 s$/m)
  })

  test('does not call a rollback that the user requested a failed update', async () => {
    const verdictOf = async (message: string) => {
      const { lines, begin, read } = recordingOf()
      const at = (State: string, Message: string) => ({
        services: [apiService({ name: 'db', update: { State, Message, StartedAt: '2026-11-21T12:00:05Z' } })],
        tasks: apiTasks('db', ['w1']),
      })
      begin(0)
      read(0, { nodes: NODES, ...at('completed', 'update completed') })
      read(5, at('rollback_started', message))
      read(10, at('rollback_completed', 'rollback completed'))
      return /Verdict:\*\* (.*)/.exec(await reportOf(lines))?.[1]
    }
    assert.equal(await verdictOf('manually requested rollback'), 'no problems recorded')
    assert.equal(
      await verdictOf('update rolled back due to failure or early termination of task t1'),
      'updating `db` failed',
    )
  })

  test('says how an update ended if its service was changed again or removed', async () => {
    const { lines, begin, read } = recordingOf()
    const web = (image: string, State: string | null, startedAt = 0) =>
      apiService({
        name: 'web',
        image,
        ...(State !== null && { update: { State, Message: '', StartedAt: `2026-11-21T12:00:0${startedAt}Z` } }),
      })
    begin(0)
    read(0, { nodes: NODES, services: [web('web:1', null)], tasks: apiTasks('web', ['w1']) })
    read(1, { services: [web('web:2', 'updating', 1)] })
    read(3, { services: [web('web:2', null)] })
    read(4, { services: [web('web:3', 'updating', 4)] })
    read(6, { services: [web('web:3', 'paused', 4)] })
    read(7, { services: [web('web:4', 'updating', 7)] })
    read(8, { services: [web('web:4', 'paused', 7)] })
    read(9, { services: [web('web:4', 'updating', 9)] })
    read(10, { services: [] })
    assert.deepEqual((await reportOf(lines)).match(/(?<=^- .* update of `web`: ).*$/gm), [
      'ended by another change of the service after 2 s',
      'paused after 2 s',
      'paused after 1 s, resumed after 2 s, ended by the removal of the service after 3 s',
    ])
  })

  test('shows the times of an update whose start was not seen', async () => {
    const { lines, begin, read } = recordingOf()
    const at = (State: string) => ({
      services: [apiService({ name: 'db', update: { State, Message: '', StartedAt: '2026-11-21T12:00:00Z' } })],
    })
    begin(0)
    read(0, { nodes: NODES, ...at('updating') })
    read(5, at('paused'))
    read(10, at('rollback_completed'))
    assert.match(await reportOf(lines), /^- 12:00:05 update of `db`: paused, rolled back at 12:00:10$/m)
  })

  test('fails for a recording that ends after its header', async () => {
    const reported = await createReport(readingOf(recordQuietMinute().slice(0, 1)), WHOLE, 'utc')
    assert.deepEqual(reported, {
      ok: false,
      isUsageError: false,
      text: 'Nothing to report: the recording ends before any data of the swarm',
    })
  })

  test('says that nothing happened', async () => {
    expectReport('quiet', await reportOf(recordQuietMinute()))
  })

  test('shows one recovery time if it is the same for all failures of a slot', async () => {
    const { lines, begin, read } = recordingOf()
    const api = apiService({ name: 'api', replicas: 2 })
    const [one] = apiTasks('api', ['m1'])
    assert.ok(one)
    const runs = (id: string, seconds: number) =>
      apiTask({ id, service: 'api', slot: 2, node: 'w1', ...later(seconds) })
    begin(0)
    read(0, { nodes: NODES, services: [api], tasks: [one, runs('t1', 0)] })
    for (const [index, second] of [9, 19, 28.99].entries()) {
      read(index * 10 + 10, { tasks: [one, crash(`t${index + 1}`, 'w1', second)] })
      read(index * 10 + 12, { tasks: [one, runs(`t${index + 2}`, index * 10 + 12)] })
    }
    assert.match(await reportOf(lines), /^ {2}- running again each time, after 3 s$/m)
  })

  test('shows the shorter and the longer recovery time of two failures', async () => {
    const { lines, begin, read } = recordingOf()
    const runs = (id: string, seconds: number) =>
      apiTask({ id, service: 'api', slot: 2, node: 'w1', ...later(seconds) })
    begin(0)
    read(0, { nodes: NODES, services: [apiService({ name: 'api' })], tasks: [runs('t1', 0)] })
    read(2, { tasks: [crash('t1', 'w1', 2)] })
    read(4, { tasks: [runs('t2', 4)] })
    read(10, { tasks: [crash('t2', 'w1', 10)] })
    read(30, { tasks: [runs('t3', 30)] })
    assert.match(await reportOf(lines), /^ {2}- running again each time, usually after 2 s, at most 20 s$/m)
  })

  test('does not count a recovery if another task was already running when the old task failed', async () => {
    const { lines, begin, read } = recordingOf()
    const [old] = apiTasks('api', ['w1'])
    assert.ok(old)
    const stopped = { ...old, DesiredState: 'shutdown', UpdatedAt: timeAgo(-10 * SECOND_MS) }
    const replacement = apiTask({ id: 'new', service: 'api', slot: 1, node: 'w2', ...later(10) })
    const failed = { ...old, ...crash('gone', 'w1', 35), ID: old.ID, CreatedAt: old.CreatedAt, Slot: 1 }
    begin(0)
    read(0, { nodes: NODES, services: [apiService({ name: 'api' })], tasks: [old] })
    read(10, { tasks: [stopped, replacement] })
    read(30, { tasks: [stopped, replacement] })
    read(40, { tasks: [failed, replacement] })
    read(50)
    const markdown = await reportOf(lines)
    assert.match(markdown, /^ {2}- another task was already running$/m)
    assert.doesNotMatch(markdown, /running again/)
    assert.match(markdown, /^12:00:10 {2}api\.1 failed: .*, reported at 12:00:35$/m)
  })

  test('shows apart how often another task was already running and how often a slot ran again', async () => {
    const { lines, begin, read } = recordingOf()
    const [old] = apiTasks('api', ['w1'])
    assert.ok(old)
    const next = apiTask({ id: 'new', service: 'api', slot: 1, node: 'w1', ...later(10) })
    const failed = (task: typeof old, seconds: number) => ({
      ...task,
      ...crash(task.ID, 'w1', seconds),
      CreatedAt: task.CreatedAt,
      Slot: 1,
    })
    begin(0)
    read(0, { nodes: NODES, services: [apiService({ name: 'api' })], tasks: [old] })
    read(10, { tasks: [{ ...old, DesiredState: 'shutdown', UpdatedAt: timeAgo(-10 * SECOND_MS) }, next] })
    read(20, { tasks: [failed(old, 20), next] })
    read(30, { tasks: [failed(old, 20), failed(next, 30)] })
    read(35, { tasks: [apiTask({ id: 'last', service: 'api', slot: 1, node: 'w1', ...later(35) })] })
    assert.match(
      await reportOf(lines),
      /^ {2}- running again 1 of 2 times, after 5 s; another task was already running 1 of 2 times$/m,
    )
  })

  test('counts a recovery for each failure between two readings', async () => {
    const { lines, begin, read } = recordingOf()
    const runs = (id: string, seconds: number) =>
      apiTask({ id, service: 'api', slot: 2, node: 'w1', ...later(seconds) })
    begin(0)
    read(0, { nodes: NODES, services: [apiService({ name: 'api' })], tasks: [runs('t1', 0)] })
    read(10, { tasks: ['t1', 't2', 't3'].map(id => crash(id, 'w1', 5)) })
    read(20, { tasks: [runs('t4', 20)] })
    assert.match(await reportOf(lines), /^ {2}- running again each time, after 15 s$/m)
  })

  test('shows no duration for failures that happened at the same time', async () => {
    const { lines, begin, read } = recordingOf()
    begin(0)
    read(0, { nodes: NODES, services: [apiService({ name: 'api' })], tasks: [] })
    read(10, { tasks: ['t1', 't2'].map(id => crash(id, 'w1', 5)) })
    assert.match(await reportOf(lines), /^12:00:05 {2}api\.2 failed: .* \(2 times\)$/m)
  })

  test('reports a slot as not running again if its tasks crash between readings', async () => {
    const { lines, begin, read } = recordingOf()
    begin(0)
    read(0, { nodes: NODES, services: [apiService({ name: 'api', replicas: 2 })], tasks: [] })
    for (const second of [3, 6, 9]) read(second, { tasks: [crash(`t${second}`, 'w1', second)] })
    assert.match(await reportOf(lines), /^ {2}- `api\.2` not running again in this time span$/m)
  })

  test('is the same for the same recording', async () => {
    assert.equal(await reportOf(recordIncident()), await reportOf(recordIncident()))
  })

  test('supports swarms without services, nodes or names', async () => {
    const nothing = await reportOf(recordQuietMinute({ nodes: [], services: [], tasks: [] }))
    assert.match(nothing, /0 nodes and 0 services when last seen/)
    const unnamed = await reportOf(
      recordQuietMinute({ services: [{ ID: 'x' }], tasks: [{ ID: 'y' }], nodes: [{ ID: 'z' }] }),
    )
    assert.match(unnamed, /1 node and 1 service when last seen/)
  })

  test('ignores invalid values in place of nodes, services and tasks', async () => {
    const [header, full, ...rest] = recordQuietMinute()
    assert.ok(header && full?.kind === 'full')
    const strange = { a: null, b: 'text', c: 7, d: [], e: { Spec: 'x', PreviousSpec: 7, Status: [], Description: 3 } }
    const state = { ...full.state, nodes: strange, services: strange, tasks: strange, specs: strange } as never
    assert.match(await reportOf([header, { ...full, state }, ...rest]), /0 nodes and 0 services when last seen/)
  })

  test('mentions a simulation that did not run in real time', async () => {
    const { lines, begin, read } = recordingOf()
    begin(0, { source: { kind: 'simulator', name: 'lost-leader' } })
    read(0, {}, { pace: 60 })
    read(10, {}, { pace: 60 })
    assert.match(await reportOf(lines), /The simulation did not run in real time/)
  })

  test('has simulated times for a simulation, and mentions when it was recorded', async () => {
    const { lines, begin, read } = recordingOf()
    begin(0, { source: { kind: 'simulator', name: 'lost-leader' } })
    const Labels = ['swarmtop.simulation=lost-leader']
    read(0, { info: apiInfo({ Labels }) })
    for (const second of [10, 20, 30]) read(second, {}, { pace: 5 })
    const fast = lines.map((line, index): RecordedLine => {
      const SystemTime = { is: new Date(NOW + (index - 1) * 50 * SECOND_MS).toISOString() }
      if (line.kind !== 'difference') return line
      return { ...line, patch: { set: { info: { set: { SystemTime } } } } }
    })
    const whole = await reportOf(fast)
    assert.match(whole, /12:00:00 to 12:02:30, UTC \(2 min 30 s\)/)
    assert.match(whole, /times and durations are simulated; it was recorded from 12:00:00 to 12:00:30/)
    const part = await reportOf(fast, { from: '12:01:00', to: '12:02' })
    assert.match(part, /12:01:00 to 12:02:00, UTC \(1 min\)/)
    assert.match(part, /it was recorded from 12:00:12 to 12:00:24/)
    const none = await createReport(readingOf(fast), { from: '12:05', to: null }, 'utc')
    assert.match(
      none.ok ? '' : none.text,
      /from 2026-11-21 12:00:00 to 2026-11-21 12:02:30 in simulated time; it was recorded from 2026-11-21 12:00:00 to 2026-11-21 12:00:30/,
    )
  })

  test('has a separate part for each swarm, with the time in which it was recorded', async () => {
    const { lines, begin, read } = recordingOf()
    const recordFor = (from: number, to: number, cluster: string, fields: Partial<ApiReading>) => {
      begin(from, { clusterId: cluster, source: { kind: 'engine', name: cluster } })
      read(from, { info: apiInfo({ Swarm: { Cluster: { ID: cluster } } }), ...fields })
      for (let second = from + 1; second <= to; second++) read(second)
    }
    recordFor(0, 10, 'paris', { services: [apiService({ name: 'db' })], tasks: [] })
    recordFor(20, 30, 'rome', { services: [], tasks: [] })
    const [, paris = '', rome = ''] = (await reportOf(lines)).split(/^# /m)
    assert.match(paris, /`paris`\n.*12:00:00 to 12:00:10.*`db` was below target for 10 s/s)
    assert.match(rome, /`rome`\n.*12:00:20 to 12:00:30.*no problems recorded/s)
    assert.doesNotMatch(rome, /db|removed/)
    assert.doesNotMatch(await reportOf(lines, { from: '12:00:05', to: '12:00:15' }), /rome/)
  })

  test('leaves out a swarm whose lines are deleted between the two passes', async () => {
    const { lines, begin, read } = recordingOf()
    for (const [from, clusterId] of [
      [0, 'paris'],
      [20, 'rome'],
    ] as const) {
      begin(from, { clusterId, source: { kind: 'engine', name: clusterId } })
      read(from)
      read(from + 10)
    }
    let from = 0
    const reported = await createReport(
      async take => {
        for (const line of lines.slice(from)) take(line)
        from = lines.findLastIndex(({ kind }) => kind === 'header')
        return { ok: true }
      },
      { from: null, to: null },
      'utc',
    )
    assert.match(reported.ok ? reported.markdown : '', /^# What happened: `rome`/)
  })

  test('fails for a span in which no swarm was recorded', async () => {
    const { lines, begin, read } = recordingOf()
    begin(0, { clusterId: 'paris' })
    read(0)
    read(10)
    begin(60, { clusterId: 'rome' })
    read(60)
    read(70)
    assert.deepEqual(await createReport(readingOf(lines), { from: '12:00:20', to: '12:00:40' }, 'utc'), {
      ok: false,
      isUsageError: false,
      text: 'Nothing was recorded in that time span',
    })
  })

  test('keeps the times of each swarm if recordings of the same night were joined', async () => {
    const recordingOfSwarm = (clusterId: string) => {
      const { lines, begin, read } = recordingOf()
      begin(0, { clusterId })
      read(0)
      read(30)
      return lines
    }
    const joined = await reportOf([...recordingOfSwarm('one'), ...recordingOfSwarm('other')])
    assert.equal(joined.match(/12:00:00 to 12:00:30/g)?.length, 2)
  })

  test('continues if the clock was set back, with the times of the new clock', async () => {
    const { lines, begin, read, link } = recordingOf()
    begin(0)
    read(0, { services: [], tasks: [] })
    read(20)
    const error = 'no suitable node'
    const tasks = [apiTask({ service: 'db', slot: 1, state: 'pending', error })]
    read(-3600, { services: [apiService({ name: 'db' })], tasks })
    read(-3590)
    link(-3580, {
      kind: 'failed',
      problem: { kind: 'refused', address: 'a' },
      since: NOW - 3585 * SECOND_MS,
      retryAt: 0,
    })
    link(-3570, { kind: 'live' })
    const whole = await reportOf(lines)
    assert.match(whole, /10:59:39 to 11:00:30, UTC \(50 s\)/)
    assert.match(whole, /`db` was below target for at least 15 s/)
    assert.match(whole, /\| No engine answered \| 15 s \| 11:00:15 /)
  })

  describe('about a command from the day before', () => {
    const operation = { kind: 'scale', serviceId: 'db', name: 'db', replicas: 3 } as const
    const scale = (result: (RecordedEntry & { readonly kind: 'operation' })['result']) =>
      ({ at: NOW, kind: 'operation', operation, command: 'docker service scale db=3', result }) as const

    test('shows the result and the date', async () => {
      const { lines, begin, read, tell } = recordingOf()
      begin(0)
      read(0)
      tell(5, scale({ kind: 'asked' }))
      read(DAY_SECONDS)
      tell(DAY_SECONDS + 5, scale({ kind: 'failed', detail: { kind: 'text', text: 'no node' } }))
      read(DAY_SECONDS + 10)
      const nextDay = await reportOf(lines, { from: '2026-11-22T12:00', to: null })
      assert.match(nextDay, /- 11-21 12:00:05 `docker service scale db=3`: \*\*failed\*\* after 1 d: `no node`/)
    })

    test('leaves the command out if that run ended before the span', async () => {
      const { lines, begin, read, tell } = recordingOf()
      begin(0)
      read(0)
      tell(5, scale({ kind: 'asked' }))
      begin(DAY_SECONDS)
      read(DAY_SECONDS)
      read(DAY_SECONDS + 10)
      assert.match(await reportOf(lines), /scale db=3`: no longer tracked after 11-21 12:00:05/)
      assert.doesNotMatch(await reportOf(lines, { from: '2026-11-22T12:00', to: null }), /scale/)
    })
  })

  test('mentions that a copy is anonymised', async () => {
    const { lines, begin, read } = recordingOf()
    begin(0, { isScrubbed: true })
    read(0)
    read(10)
    assert.match(await reportOf(lines), /this is an anonymised copy/)
  })

  test('keeps text from the swarm inside its code spans', async () => {
    const plain = skeletonOf(await reportOf(recordText('x')))
    const texts = [
      '|',
      '`',
      '``` js',
      '<script>',
      '\n# title\n',
      '[a](b)',
      '\u001b]0;x\u0007',
      '~~~',
      '\\|`|\\',
      '\u202e',
      '&lt;',
      '\r\n- x',
    ]
    for (const text of texts) assert.equal(skeletonOf(await reportOf(recordText(`a${text}b`))), plain, text)
  })
})

suite('the times of a report', () => {
  const step = fc.record({
    after: fc.integer({ min: 0, max: 40 }),
    what: fc.constantFrom(
      'read',
      'short',
      'well',
      'gone',
      'no-leader',
      'no-quorum',
      'failed',
      'late',
      'live',
      'run',
      'back',
    ),
  })

  test('add up to the span, and services are below target only while the swarm is visible', async () => {
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 40 }), fc.nat(600), fc.nat(600), (steps, start, length) => {
        const lines = historyOf(steps)
        const tracker = createVisibilityTracker()
        lines.forEach(withTimeAndSwarm((line, at) => tracker.add(line, at)))
        const { recorded, periods: seen } = tracker.result()
        const from = Math.min(recorded.to, recorded.from + start * SECOND_MS)
        const span = { from, to: Math.min(recorded.to, from + length * SECOND_MS) }
        const facts = createFactGatherer(seen, span)
        lines.forEach(withTimeAndSwarm((line, at) => facts.add({ ...line, at })))
        const { visibilityPeriods = [], services = [] } = facts.result() ?? {}
        const total = span.to - span.from
        assert.equal(
          visibilityPeriods.reduce((sum, period) => sum + period.to - period.from, 0),
          total,
        )
        const seenMs = totalDurationMs(visibilityPeriods, 'seen')
        for (const { belowTargetMs, noneRunningMs, periods } of services) {
          assert.ok(0 <= noneRunningMs && noneRunningMs <= belowTargetMs && belowTargetMs <= seenMs)
          assert.equal(
            periods.reduce((sum, period) => sum + period.to - period.from, 0),
            belowTargetMs,
          )
        }
      }),
      seeded(),
    )
  })

  function historyOf(steps: readonly { readonly after: number; readonly what: string }[]): readonly RecordedLine[] {
    const { lines, begin, read, link } = recordingOf()
    const db = apiService({ name: 'db' })
    const problem = { kind: 'refused', address: 'a' } as const
    let second = 0
    begin(0)
    read(0, { services: [db], tasks: apiTasks('db', ['w1']) })
    for (const { after, what } of steps) {
      second += after
      const since = NOW + (second - Math.min(5, after)) * SECOND_MS
      if (what === 'read') read(second)
      if (what === 'short') read(second, { services: [db], tasks: [] })
      if (what === 'well') read(second, { services: [db], tasks: apiTasks('db', ['w1']) })
      if (what === 'gone') read(second, { services: [], tasks: [] })
      if (what === 'no-leader') link(second, { kind: 'no-leader', phase: 'election', since })
      if (what === 'no-quorum') link(second, { kind: 'no-leader', phase: 'no-quorum', since })
      if (what === 'failed') link(second, { kind: 'failed', problem, since, retryAt: 0 })
      if (what === 'late') link(second, { kind: 'late', since })
      if (what === 'live') link(second, { kind: 'live' })
      if (what === 'back') read(Math.max(0, second - 100))
      if (what === 'run') {
        begin(second)
        read(second)
      }
    }
    return lines
  }
})

test('a command whose failure was withdrawn is reported once, as a success', async () => {
  const { lines, begin, read, tell } = recordingOf()
  begin(0)
  read(0, { nodes: NODES })
  const operation = { kind: 'deploy', stack: 'shop', name: 'shop', options: [], services: [] } as const
  const results = [
    { kind: 'asked' },
    { kind: 'failed', detail: { kind: 'text', text: 'shop_api.1 rejected' } },
    { kind: 'converged', detail: { kind: 'services-run', services: 2 }, afterMs: 2000, isAfterFailure: true },
  ] as const
  for (const [second, result] of results.entries())
    tell(second, {
      at: NOW + second * SECOND_MS,
      kind: 'operation',
      operation,
      command: 'docker stack deploy shop',
      result,
    })
  read(3)
  const parsed = lines.map(line => parseLine(JSON.stringify(line)))
  const report = await reportOf(parsed.map(one => (one.kind === 'line' ? one.line : assert.fail(one.kind))))
  assert.match(report, /`docker stack deploy shop`: `succeeded after all: 2 services run as planned` after 2 s/)
  assert.doesNotMatch(report, /failed/)
})

test('an exported recording has only one point in time, and therefore no report', async () => {
  const recording = recordingOf()
  recording.begin(30)
  recording.read(30)
  const reported = await createReport(readingOf(recording.lines), { from: null, to: null }, 'utc')
  assert.match(reported.text, /^Nothing to report: the recording has only one point in time, 2026-11-21 12:00:30\. /)
})
