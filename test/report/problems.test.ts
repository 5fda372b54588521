import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createReport } from '../../source/report/report.ts'
import { apiManager, apiNode, apiService, apiTasks, NOW } from '../helpers/builders/api.ts'
import { recordingOf } from '../helpers/builders/timed-recording.ts'

const nodesWith = (leader: string, state = 'ready') => [
  ...['m1', 'm2', 'm3'].map(name => apiManager(name, { isLeader: name === leader })),
  apiNode({ name: 'w1', state }),
]

/** Two services have run for ten seconds, each with a task on w1. */
function start() {
  const recording = recordingOf()
  const services = ['api', 'web'].map(name => apiService({ name, replicas: 2 }))
  const tasks = ['api', 'web'].flatMap(name => apiTasks(name, ['m1', 'w1']))
  recording.begin(0)
  recording.read(0, { nodes: nodesWith('m1'), services, tasks })
  recording.read(10)
  async function report() {
    const readLines = async take => {
      for (const line of recording.lines) take(line)
      return { ok: true }
    }
    const { markdown } = await createReport(readLines, { from: null, to: null }, 'utc')
    const problems = /## Problems\n\n(.*?)\n\n/s.exec(markdown)?.[1].split('\n')
    return { verdict: /Verdict:\*\* (.*)/.exec(markdown)?.[1], problems }
  }
  return { ...recording, report }
}

const since = NOW + 10_000
const failed = { kind: 'failed', since, retryAt: since, problem: { kind: 'refused', address: 'm1' } } as const

test('a time without data is one problem, with its whole length and its worst cause', async () => {
  const { link, read, report } = start()
  link(27, failed)
  link(53, { kind: 'no-leader', phase: 'election', since })
  link(138, { kind: 'no-leader', phase: 'no-quorum', since })
  link(145, failed)
  read(154)
  read(155)
  assert.deepEqual(await report(), {
    verdict: 'no data for 2 min 24 s (no quorum)',
    problems: ['- 12:00:10, critical, 2 min 24 s: no data (no quorum)'],
  })
})

test('a slow connection after a suspend is no long fault', async () => {
  const { link, read, report } = start()
  link(610, { kind: 'connecting', since: NOW + 610_000 })
  link(610, failed)
  read(618)
  read(619)
  assert.deepEqual((await report()).problems, [
    '- 12:00:10, degraded, 10 min 8 s: no data (no engine answered, and 10 min not recorded)',
  ])
})

test('a node shares a line with the services that wait for it, each time', async () => {
  const { read, report } = start()
  for (const [index, state] of ['unknown', 'ready', 'ready', 'unknown', 'ready'].entries())
    read(20 + 20 * index, { nodes: nodesWith('m1', state) })
  const line = 'degraded, 20 s: `w1 is unknown; 2 services wait for w1 (up to 20 s): api, web`'
  assert.deepEqual((await report()).problems, [`- 12:00:20, ${line}`, `- 12:01:20, ${line}`])
})

test('problems of a few seconds share a line', async () => {
  const { read, report } = start()
  read(20, { nodes: nodesWith('m1', 'unknown') })
  read(22, { nodes: nodesWith('m1') })
  assert.deepEqual((await report()).problems, ['- 3 problems of a few seconds, at 12:00:20: `w1`, `api`, `web`'])
})

test('the same leader after an election is no change', async () => {
  const { read, report } = start()
  for (const [index, leader] of ['', 'm1', '', 'm2', 'm2'].entries()) read(11 + index, { nodes: nodesWith(leader) })
  assert.match((await report()).verdict, /the leader changed once/)
})
