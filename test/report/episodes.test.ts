import assert from 'node:assert/strict'
import { type TestContext, test } from 'node:test'
import { foldEqual } from '../../source/report/markdown.ts'
import { apiNode, apiService, apiTask } from '../helpers/builders/api.ts'
import { wellReading } from '../helpers/builders/cluster.ts'
import { Onlookers } from '../helpers/dashboard/onlookers.ts'
import { withContainer } from '../helpers/operations/command-plans.ts'
import { serviceSpec, simulatedSwarm } from '../helpers/simulated-swarm.ts'

const exitsWith = (code: number, afterMs: number) => ({
  exit: { chance: 1, afterMs: [afterMs, afterMs] as const, code },
})

const IMAGES = {
  'app:1': {},
  'slow:1': { pullMs: [20_000, 20_000] as const },
  'missing:1': { isMissing: true },
  'recycled:1': exitsWith(0, 90_000),
  'flaky:1': exitsWith(1, 180_000),
  'crash:1': exitsWith(1, 3000),
}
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

test('only as many equal lines are folded as the limit needs, the most frequent first', () => {
  const lines = [...'abbabb'].map(text => ({ text }))
  const fold = (maxLines: number) => foldEqual(lines, maxLines).map(group => group.map(({ text }) => text).join(''))
  assert.deepEqual([fold(6).length, fold(5), fold(2)], [6, ['a', 'bbbb', 'a'], ['aa', 'bbbb']])
})

test('another kind of problem of one service is another episode', async context => {
  const seen = watch(context)
  seen.swarm.create(serviceSpec('api', { image: 'app:1', replicas: 3, ports: [80] }))
  seen.pass(20, 2).swarm.changeService('api', withContainer({ Image: 'missing:1' }))
  const problems = findSection(await seen.pass(60, 2).report(), 'Problems').join('\n')
  assert.match(problems, /`api keeps failing: No such image/)
  assert.match(problems, /`The update of api is paused/)
})

test('a crash loop keeps failing, and is critical only if its service hardly runs', async context => {
  const seen = watch(context)
  seen.swarm.create(serviceSpec('mailer', { image: 'flaky:1' }))
  const slow = findSection(await seen.pass(900, 3).report(), 'Problems')
  assert.match(slow.join('\n'), /degraded, .*`mailer keeps failing: task: non-zero exit \(1\)`/)
  assert.doesNotMatch(slow.join('\n'), /critical, \d+ min/)
  assert.equal(slow.length, 2, slow.join('\n'))
  seen.swarm.create(serviceSpec('api', { image: 'crash:1' }))
  assert.match(await seen.pass(60, 2).report(), /critical, .*`api keeps failing/)
})

test('the restarts of a worker that exits with 0 are one line, and no failures', async context => {
  const seen = watch(context)
  seen.swarm.create(serviceSpec('consumer', { image: 'recycled:1' }))
  for (let round = 0; round < 10; round++) assert.doesNotMatch(seen.pass(33, 3).screen(), /failure|failed|failing/)
  const report = await seen.report()
  assert.deepEqual(report.match(/^- .*exit.*/gm), ['- `consumer`: `its task exits with 0 and is restarted`'])
  assert.doesNotMatch(report, /failure|failed|failing/)
})

test('an outage begins with the loss of its node, also if an update replaces the task before Swarm notices', async context => {
  const seen = watch(context)
  seen.swarm.create(serviceSpec('db', { image: 'app:1', ports: [5432], constraints }))
  seen.pass(58, 2).swarm.strike('node2', 'poweroff')
  seen.pass(8, 2).swarm.changeService('db', withContainer({ Image: 'slow:1' }))
  assert.match(await seen.pass(20, 2).report(), /- 12:00:59, critical, .*`db: 0 of 1 running/)
})

test('an outage that began in a time without data has its range', async context => {
  const seen = watch(context, 0)
  seen.swarm.create(serviceSpec('db', { image: 'app:1', ports: [5432] }))
  seen.pass(58, 2).swarm.strike('node1', 'stop')
  seen.pass(120, 2).swarm.strike('node1', 'start')
  assert.match(
    await seen.pass(60, 2).report(),
    /- 12:03:0\d, critical, at least \d s, up to 2 min \d+ s: `db: 0 of 1 running; the engine of node1 restarted`/,
  )
})

/** The line of an outage that is seen for 30 s before and after a minute without data. */
async function reportOutageAroundGap(context: TestContext, runsInGap: boolean): Promise<string> {
  const seen = watch(context)
  const setNode = (Availability: 'drain' | 'active') => seen.swarm.changeNode('node2', { Availability })
  seen.swarm.create(serviceSpec('db', { image: 'app:1', ports: [5432], constraints }))
  seen.pass(58, 2)
  setNode('drain')
  seen.pass(30, 2)
  if (runsInGap) setNode('active')
  seen.swarm.pass(40_000)
  seen.seconds += 40
  setNode('drain')
  return findSection(await seen.pass(20, 20).pass(30, 2).report(), 'Problems')[0] ?? ''
}

test('an outage includes a time without data in which its task has kept waiting', async context => {
  assert.match(await reportOutageAroundGap(context, false), /critical, 1 min 5\d s, not ended: `db: 0 of 1 running/)
})

test('an outage does not count a time without data in which its service may have run', async context => {
  assert.match(await reportOutageAroundGap(context, true), /critical, at least 5\d s, not ended: `db/)
})

test('a silent node whose task survives has caused no outage, whatever ends the task later', async context => {
  const seen = watch(context)
  const task = { service: 'db', slot: 1, node: 'w1', id: 'db' }
  const read = (from: number, to: number, state, fields = {}) => {
    const nodes = wellReading.nodes.with(3, apiNode({ name: 'w1', state, updatedAgoMs: -from * 1000, version: from }))
    const reading = { ...wellReading, nodes, services: [apiService({ name: 'db', replicas: 1 })] }
    for (let second = from; second < to; second += 5)
      seen.recording.read(second, { ...reading, info: seen.reading.info, tasks: [apiTask({ ...task, ...fields })] })
  }
  read(5, 20, 'ready')
  read(20, 120, 'unknown')
  read(120, 300, 'ready')
  read(300, 310, 'ready', { state: 'failed', exitCode: 255, stateAgoMs: -300_000 })
  const row = findSection(await seen.report(), 'Services below target').find(line => line.includes('`db`'))
  assert.match(row, /^\| `db` \| 2 min \| 5 s \|/)
})
