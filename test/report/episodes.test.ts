import assert from 'node:assert/strict'
import { type TestContext, test } from 'node:test'
import { foldEqual } from '../../source/report/markdown.ts'
import { Onlookers } from '../helpers/dashboard/onlookers.ts'
import { serviceSpec, simulatedSwarm } from '../helpers/simulated-swarm.ts'

const IMAGES = { 'app:1': {}, 'slow:1': { pullMs: [20_000, 20_000] as const }, 'missing:1': { isMissing: true } }
const constraints = ['node.role == worker']

const watch = (context: TestContext, workers = 1): Onlookers =>
  new Onlookers(context, simulatedSwarm({ managers: 1, workers, images: IMAGES })).pass(2, 2)

const findSection = (report: string, title: string): readonly string[] =>
  (report.split(`## ${title}\n\n`)[1]?.split('\n\n#')[0] ?? '').split('\n')

test('a first start is no shortage, nor is that of an added replica', async context => {
  const seen = watch(context)
  seen.swarm.create(serviceSpec('api', { image: 'slow:1' }))
  seen.pass(40, 2).swarm.changeService('api', spec => ({ ...spec, Mode: { Replicated: { Replicas: 3 } } }))
  assert.match(await seen.pass(40, 2).report(), /\*\*Verdict:\*\* no problems recorded/)
})

test('a first start that fails is a shortage', async context => {
  const seen = watch(context)
  seen.swarm.create(serviceSpec('api', { image: 'missing:1' }))
  assert.match(await seen.pass(20, 2).report(), /`api` was below target/)
})

test('each episode has a line with its own time and cause, and the longest outage is the worst', async context => {
  const seen = watch(context)
  seen.swarm.create(serviceSpec('db', { image: 'app:1', ports: [5432], constraints }))
  const [task] = seen.pass(58, 2).swarm.tasks('db')
  seen.swarm.simulator.inject({ kind: 'kill-container', taskId: task?.ID ?? '', exitCode: 1 })
  seen.pass(120, 2).swarm.changeNode('node2', { Availability: 'drain' })
  seen.pass(60, 2).swarm.changeNode('node2', { Availability: 'active' })
  const report = await seen.pass(20, 2).report()
  const [crash = '', drain = '', ...others] = findSection(report, 'Problems')
  assert.match(crash, /^- 12:01:02, critical, \d+ s: `db: 0 of 1 running; task: non-zero exit \(1\)`$/)
  assert.match(drain, /^- 12:03:02, critical, 1 min[ \ds]*: `db: 0 of 1 running; node2 is drained/)
  assert.deepEqual(others, [])
  assert.match(report, /\| 0 of 1 at 12:03:02 \|/)
})

test('equal events are folded before any is cut, so the removal of a node stays', async context => {
  const seen = watch(context, 2)
  for (let round = 0; round < 70; round++)
    seen.pass(2, 2).swarm.changeNode('node2', { Availability: round % 2 === 0 ? 'pause' : 'active' })
  const id = seen.swarm.nodes().find(({ Description }) => Description?.Hostname === 'node3')?.ID
  seen.swarm.call('DELETE', `/nodes/${id}?force=true`)
  const events = findSection(await seen.pass(4, 2).report(), 'Events').join('\n')
  assert.match(events, /node2 active → pause \(35 times, last at 12:02:2\d\)/)
  assert.match(events, /node3 was removed/)
  assert.doesNotMatch(events, /not shown/)
})

test('while there is room, equal lines are folded only if there are more than ten', () => {
  const countGroups = (length: number) =>
    foldEqual(
      Array.from({ length }, () => ({ text: 'a' })),
      60,
    ).length
  assert.deepEqual([countGroups(10), countGroups(11)], [10, 1])
})
