import assert from 'node:assert/strict'
import { test } from 'node:test'
import { MINUTE_MS, SECOND_MS } from '../../source/basics/time-units.ts'
import { openEngines } from '../../source/connections/engines.ts'
import { createLineBuilder } from '../../source/dashboard/features/history/recorder/line-builder.ts'
import { createTimeline } from '../../source/dashboard/features/history/replay/timeline.ts'
import { DEFAULT_PREFERENCES } from '../../source/dashboard/state/initial-state.ts'
import { addLogWriters } from '../../source/dashboard/state/log.ts'
import { addNodeReport, NO_NODE_REPORTS } from '../../source/dashboard/state/node-reports.ts'
import { addGap, addNodeAbsences, NO_TASK_HISTORY } from '../../source/dashboard/state/task-history.ts'
import { mergeUsage } from '../../source/dashboard/state/usage-sample.ts'
import { EventInbox } from '../../source/engine/changes/event-inbox.ts'
import { createWorkerPool } from '../../source/planning/worker-pool.ts'
import { rateHeap } from '../../source/process/limit-memory.ts'
import { NO_TEMPLATES, TemplateRecorder } from '../../source/recording/record-templates.ts'
import { readNode } from '../../source/swarm/snapshot/node.ts'
import { apiNode } from '../helpers/builders/api.ts'
import { wellReading } from '../helpers/builders/cluster.ts'
import { RecordingLines } from '../helpers/builders/recording-lines.ts'
import { appWith } from '../helpers/dashboard/app.ts'
import { enginesAt } from '../helpers/start-dashboard.ts'

// Fills the small stores that grow with time. Tasks, events, trends and log lines have these tests beside their others.

const range = (length: number) => Array.from({ length }, (_, index) => index)

test('the last 100 times without an answer are kept', () => {
  const readAt = (minute: number) => ({ snapshot: { clusterId: 'c', takenAt: minute * MINUTE_MS } })
  const failed = { link: { kind: 'failed' }, roundTripMs: 0, sinceLastMs: MINUTE_MS, intervalMs: 1000 }
  const { gaps } = range(101).reduce((all, at) => addGap(all, failed, readAt(at), readAt(at + 1)), NO_TASK_HISTORY)
  assert.deepEqual([gaps.length, gaps[0].from], [100, MINUTE_MS])
})

test('the last 100 absences of a node are kept', () => {
  const nodeAt = (at: number) => readNode(apiNode({ name: 'w1', state: at % 2 === 0 ? 'down' : 'ready' }))
  const { nodeAbsences } = range(300).reduce(
    (all, at) => addNodeAbsences(all, [nodeAt(at)], { takenAt: at, swarm: { heartbeatMs: 5000 } }),
    NO_TASK_HISTORY,
  )
  assert.equal(nodeAbsences.get(nodeAt(0).id)?.length, 100)
})

test('the names, absences and usage of 1,000 removed nodes are kept', () => {
  const nodesAt = (at: number) => range(100).map(index => readNode(apiNode({ name: `w${at}-${index}` })))
  const history = range(15).reduce(
    (all, at) => addNodeAbsences(all, nodesAt(at), { takenAt: at, swarm: { heartbeatMs: 5000 } }),
    NO_TASK_HISTORY,
  )
  const usageAt = (at: number) => {
    const table = { ids: nodesAt(at).map(({ id }) => id), nanoCpus: range(100), memoryBytes: range(100) }
    return { takenAt: at, nodes: table, lowerBoundIds: table.ids, services: table }
  }
  const usage = range(15).reduce((all, at) => mergeUsage(all, usageAt(at)).usage, undefined)
  assert.deepEqual([history.nodeAbsences.size, history.nodeNames.size, usage.nodes.ids.length], [1100, 1100, 1100])
})

test('removed nodes leave no status times and no requests', () => {
  const app = appWith(wellReading, {}, { preferences: { ...DEFAULT_PREFERENCES, isMeasuring: true } })
  for (const index of range(20)) {
    app.readNext({ ...wellReading, nodes: [...wellReading.nodes, apiNode({ name: `new${index}` })] })
    for (const { requestId, target } of app.nodeReads.splice(0)) {
      const result = { ok: false, problem: { kind: 'no-rule' } }
      app.happen({ kind: 'node-answered', requestId, nodeId: target.node.id, result })
    }
  }
  const { statusTimes, nodeRequests } = app.state.swarm
  const count = wellReading.nodes.length + 1
  assert.deepEqual([Object.keys(statusTimes.nodes).length, nodeRequests.byNode.size], [count, count])
})

test('the reports of nodes are kept for 15 minutes', () => {
  const reportFor = (nameNode: (minute: number) => string) =>
    range(60).reduce(
      (all, at) => addNodeReport(all, at * MINUTE_MS, { nodeId: nameNode(at), usage: {}, health: { disk: null } }),
      NO_NODE_REPORTS,
    )
  const { usage, health } = reportFor(minute => `w${minute}`)
  assert.deepEqual([usage.size, health.size, reportFor(() => 'w1').usage.get('w1')?.length], [15, 15, 15])
})

test('an open log keeps the names of its last 2,000 tasks', () => {
  const origins = range(2001).map(index => ({ taskId: `t${index}`, serviceId: 's', nodeId: 'n' }))
  assert.equal(addLogWriters({ writers: new Map() }, origins).writers.size, 2000)
})

test('more than 500 objects with events between two readings are not collected', () => {
  const collect = (count: number) => {
    const inbox = new EventInbox()
    inbox.onOpen()
    inbox.take()
    for (const index of range(count)) inbox.add({ Type: 'service', Actor: { ID: `s${index}` } })
    return inbox.take()?.services.size
  }
  assert.deepEqual([collect(500), collect(501)], [500, undefined])
})

test('a service with endless deploys keeps its last 1,000 versions, and no value gets the number of another', () => {
  let [templates, lastKey] = [NO_TEMPLATES, undefined]
  const deploy = (build: number) => {
    const recorder = new TemplateRecorder(templates)
    recorder.release(lastKey, 'api')
    lastKey = recorder.record({ ContainerSpec: { Image: 'api', Env: [`BUILD=${build}`] } }, 'api')
    templates = recorder.finish(() => true).templates
    return lastKey
  }
  const keys = range(2100).map(deploy)
  const { byVersion, keyByJson } = templates.caches.get('api')
  const sizes = [new Set(keys).size, byVersion.size, keyByJson.size, Object.keys(templates.specs).length]
  assert.deepEqual(sizes, [2100, 1000, 1, 1])
  assert.deepEqual([keys.includes(deploy(1100)), keys.includes(deploy(99))], [true, false])
})

for (const [cause, isDiskHanging] of [
  ['the disk hangs', true],
  ['no engine has ever answered', false],
]) {
  test(`the first and the last 5,000 lines wait while ${cause}`, async () => {
    const times = []
    const onLines = ({ lines }) => void times.push(...lines.filter(({ kind }) => kind === 'link').map(({ at }) => at))
    const builder = createLineBuilder({ tool: '', onLines, onError: assert.ifError })
    const nothing = { at: 0, reading: null, resource: null, node: null, entries: [], link: null }
    const api = { info: {}, version: {}, nodes: [], services: [], tasks: [] }
    const read = () => builder.add({ ...nothing, reading: { api, facts: {}, run: { clusterId: 'c' } } })
    if (isDiskHanging) read()
    for (const at of range(12_000)) {
      if (at === 0 || (!isDiskHanging && at % 1000 === 0)) await builder.whenDone()
      builder.add({ ...nothing, at, link: { link: { kind: 'failed' }, host: '' } })
    }
    await builder.whenDone()
    read()
    await builder.whenDone()
    assert.deepEqual([times.length, times[0], times.at(-1)], [10_000, 0, 11_999])
  })
}

test('the past keeps its limit if each reading arrives in the millisecond of a tick', () => {
  const recording = new RecordingLines().begin()
  for (const _ of range(2000)) recording.read(wellReading).pass(SECOND_MS)
  const timeline = createTimeline({ limits: { bytes: 1e9, ms: MINUTE_MS } })
  for (const line of recording.lines) {
    timeline.extendTo(line.at)
    timeline.append(line)
  }
  const { from, to } = timeline.outline()
  assert.ok(to - from < 20 * MINUTE_MS)
})

test('former managers keep no reading, and 1,000 of them keep their address', async t => {
  const engines = openEngines(enginesAt(['/swarm/first.sock']))
  const find = (...numbers: number[]) =>
    engines.findHosts(
      0,
      numbers.map(number => ({ hostname: `m${number}`, address: '' })),
      true,
    )
  find(1, 2)
  const drops = range(3).map(host => t.mock.method(engines.at(host), 'dropReading').mock)
  find(2)
  assert.deepEqual(
    drops.map(drop => drop.callCount()),
    [0, 1, 0],
  )
  find(...range(1010))
  assert.equal(engines.connectionSettings().hosts.length, 1001)
  await engines.close()
})

test('plans keep the readings of the last seven hosts', () => {
  const workers = createWorkerPool()
  for (const host of range(14)) workers.setReading(host, wellReading)
  assert.deepEqual([workers.readingOf(6), workers.readingOf(7)], [undefined, wellReading])
})

test('only a heap that began small keeps little room for garbage', () => {
  const rate = (...mibs: number[]) => mibs.reduce((before, mib) => rateHeap(mib * 2 ** 20, before), 'large')
  assert.deepEqual([rate(40), rate(41), rate(40, 41, 100), rate(40, 101)], ['small', 'large', 'aged', 'large'])
})
