/* Examples for the rule of each effect, as `status` and the dashboard show them. */
import assert from 'node:assert/strict'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, test } from 'node:test'
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../../source/basics/time-units.ts'
import { describeEntry } from '../../../source/dashboard/state/journal-text.ts'
import { LOCK_LABEL } from '../../../source/operations/maintenance/lock.ts'
import { guardRemedies } from '../../../source/operations/remedies/guard-remedies.ts'
import { listFixes } from '../../../source/operations/remedies/remedies-for-failure.ts'
import { formatRemedy, manualRemedy } from '../../../source/operations/remedies/remedy.ts'
import { findRisks } from '../../../source/operations/risks/find-risks.ts'
import { RISK_COLOURS } from '../../../source/operations/risks/risk-kinds.ts'
import { apiManager, apiNode, apiService, apiTask, timeAgo } from '../../helpers/builders/api.ts'
import { clusterOf, reportAdvice } from '../../helpers/builders/cluster.ts'
import { bind, volume } from '../../helpers/builders/mounts.ts'
import { appWith } from '../../helpers/dashboard/app.ts'
import { applyCommand } from '../../helpers/operations/apply-command.ts'
import { boundSpec } from '../../helpers/operations/panel-swarm.ts'
import { readingOf, rehearseOn } from '../../helpers/planning-builders.ts'
import { frameOf } from '../../helpers/rendering/frame.tsx'
import { serviceSpec, simulatedSwarm } from '../../helpers/simulated-swarm.ts'
import { startDashboard } from '../../helpers/start-dashboard.ts'

const OLD = { createdAgoMs: 30 * DAY_MS, updatedAgoMs: 30 * DAY_MS }
const m1 = apiManager('m1', { isLeader: true, ...OLD })
const worker = (name, fields = {}) => apiNode({ name, ...OLD, ...fields })
const findAdvice = (reading, kind) => reportAdvice(clusterOf(reading)).find(advice => advice.kind === kind)
const listCommands = reading => reportAdvice(clusterOf(reading)).flatMap(({ commands }) => commands)

/** Three failures on w2, the last one this long ago. */
const listFailures = (fields, agoMs = 0) =>
  [30_000, 20_000, 10_000].map(ms =>
    apiTask({ id: `t${ms}`, service: 'app', slot: 1, node: 'w2', createdAgoMs: agoMs + ms, ...fields }),
  )
const nextTask = apiTask({ service: 'app', slot: 1, node: 'w2', state: 'ready', desired: 'ready', createdAgoMs: 1_000 })

function startOn(t, scenario) {
  const folder = mkdtempSync(join(tmpdir(), 'swarmtop-advice-'))
  t.after(() => rmSync(folder, { recursive: true }))
  const machines = [
    { name: 'm1', role: 'manager', availability: 'drain' },
    { name: 'w1', labels: { db: 'true' } },
    { name: 'w2', availability: 'pause' },
  ]
  const timeline = [{ at: '-47h', activate: 'w2' }, ...scenario.timeline]
  writeFileSync(join(folder, 'swarm.yaml'), JSON.stringify({ history: '2d', machines, ...scenario, timeline }))
  return startDashboard(t, join(folder, 'swarm.yaml'))
}

const IMAGES = { 'crash:1': { exit: { chance: 1, afterMs: [2_000, 2_000], code: 1 } } }

function run(swarm, command, waitMs = MINUTE_MS) {
  applyCommand(swarm, `docker service update ${command}`)
  swarm.pass(waitMs)
}

describe('a rollback', () => {
  const ROLLBACK = 'docker service rollback app'
  const CRASH = { state: 'failed', exitCode: 1, error: 'task: non-zero exit (1)' }
  function updated(agoMs, tasks = [...listFailures(CRASH), nextTask]) {
    const update = { State: 'completed', StartedAt: timeAgo(agoMs + MINUTE_MS), CompletedAt: timeAgo(agoMs) }
    return {
      nodes: [m1, worker('w2')],
      services: [apiService({ name: 'app', ...OLD, previous: { image: 'app:0' }, update })],
      tasks,
    }
  }
  const why = reading => appWith(reading, {}, { screen: 'services' }).press('w')

  test('of an old update is not offered, but its facts are shown, and its key works', () => {
    const app = why(updated(21 * DAY_MS))
    assert.match(frameOf(app.state), /changed +21 d ago: image app 0 → 1/)
    assert.doesNotMatch(frameOf(app.state), /roll|after the update/)
    assert.match(frameOf(app.press('u').state), /Roll app back\?.*Undoes an update from 21 d ago/s)
  })

  test('of a new update is offered everywhere', () => {
    const app = why(updated(59 * MINUTE_MS))
    assert.match(frameOf(app.state), /roll it back.* u roll back /s)
    assert.match(frameOf(app.press('up', 'enter').state), /failing after the update \(u roll back\)/)
    app.press('esc')
    assert.doesNotMatch(frameOf(app.press('u').state), /Undoes an update/)
  })

  test('of an old update is offered if its tasks leave no time in which it has worked', () => {
    const isOffered = failedAgoMs => listCommands(updated(DAY_MS, listFailures(CRASH, failedAgoMs))).includes(ROLLBACK)
    assert.deepEqual([isOffered(DAY_MS), isOffered(DAY_MS - HOUR_MS)], [true, false])
  })

  test('is not offered after a force update', () => {
    const swarm = simulatedSwarm({ images: IMAGES })
    swarm.create(serviceSpec('app', { replicas: 2 }))
    swarm.pass(MINUTE_MS)
    run(swarm, '--image crash:1 app')
    assert.ok(listCommands(readingOf(swarm)).includes(ROLLBACK))
    run(swarm, '--force app')
    assert.ok(!listCommands(readingOf(swarm)).includes(ROLLBACK))
    assert.doesNotMatch(frameOf(why(readingOf(swarm)).state), /roll back|service rollback/i)
  })
})

describe('a service that cannot start on its new node', () => {
  const error = 'invalid mount config for type "bind": bind source path does not exist: /srv/app'
  function advise(w1, { earlier = {}, others = [], mount = bind('/srv/app') } = {}) {
    const old = apiTask({
      id: 'old',
      service: 'app',
      slot: 1,
      node: 'w1',
      state: 'shutdown',
      createdAgoMs: 30 * DAY_MS,
      stateAgoMs: MINUTE_MS,
      ...earlier,
    })
    old.Status.ContainerStatus = { ContainerID: 'c1' }
    const nodes = [m1, worker('w1', { updatedAgoMs: MINUTE_MS, ...w1 }), worker('w2'), ...others]
    const tasks = [...(earlier === null ? [] : [old]), ...listFailures({ state: 'rejected', error }), nextTask]
    return findAdvice({ nodes, services: [apiService({ name: 'app', ...OLD, mounts: [mount] })], tasks }, 'crash-loop')
  }
  const [down, drained] = [{ state: 'down' }, { availability: 'drain' }]

  test('gets its old node back first, and no new path', () => {
    const { helps } = advise(down)
    assert.equal(helps[0], 'Start w1; this version has worked there')
    assert.match(helps[1], /^If it has run, check the path there: is its disk mounted\?/)
    assert.doesNotMatch(helps.join(), /w2/)
  })

  test('gets a new path if it has never run, or if it is global', () => {
    const tasks = [...listFailures({ state: 'rejected', error }), nextTask]
    for (const fields of [{ createdAgoMs: 30_000 }, { ...OLD, mode: { Global: {} } }]) {
      const services = [apiService({ name: 'app', mounts: [bind('/srv/app')], ...fields })]
      const cluster = clusterOf({ nodes: [m1, worker('w2')], services, tasks })
      const rejected = cluster.snapshot.tasks.find(({ state }) => state === 'rejected')
      assert.match(listFixes(rejected, cluster.services[0].service, cluster)[0].instruction, /^Create the path on w2/)
    }
  })

  test('gets a command for a drained node only if a task shows that it has worked there', () => {
    assert.equal(advise(drained).commands[0], 'docker node update --availability active w1')
    const cut = advise(drained, { earlier: null })
    assert.match(cut.helps[0], /^It may help to activate w1, if its work is finished/)
    assert.doesNotMatch(cut.commands.join(), /node update/)
  })

  test('waits for a maintenance', () => {
    const { helps, commands } = advise({ ...drained, labels: { [LOCK_LABEL]: 'ops@bastion 2026-11-21T11:00:00Z' } })
    assert.match(helps[0], /^Wait for w1, which is in maintenance/)
    assert.doesNotMatch(commands.join(), /node update/)
  })

  const USELESS = {
    'is active': [{}],
    'is an old entry': [down, { others: [apiNode({ name: 'w1', id: 'new' })] }],
    'left days ago': [{ ...drained, updatedAgoMs: 3 * DAY_MS }, { earlier: null }],
    'left after the failures began': [{ ...drained, updatedAgoMs: 5_000 }, { earlier: null }],
    'ran only another version': [drained, { earlier: { image: 'app:0' } }],
  }
  for (const [name, situation] of Object.entries(USELESS))
    test(`is not sent to a node that ${name}`, () => assert.doesNotMatch(advise(...situation).helps.join(), /w1/))

  test('is explained by the tasks that the dashboard has seen, after Swarm has deleted them', async t => {
    const dashboard = await startOn(t, {
      machines: [
        { name: 'm1', role: 'manager', availability: 'drain' },
        { name: 'w1', images: ['team/app:1'] },
        { name: 'w2', availability: 'pause' },
      ],
      images: { 'team/app': { private: true } },
      services: { app: { image: 'team/app:1' } },
      timeline: [{ at: '5s', drain: 'w1' }],
    })
    await dashboard.pass(MINUTE_MS)
    await dashboard.enter(':why app')
    assert.match(dashboard.screen(), /It has run on w1.*fix +▸ Activate w1 if its work is finished/s)
    assert.doesNotMatch(dashboard.screen(), /is wrong/)
  })
})

describe('a label', () => {
  const constraints = ['node.labels.db == true']
  const db = apiService({ name: 'db', ...OLD, constraints, mounts: [volume('data')] })

  test('of a removed node has the same red warning in its fix and its confirmation', async t => {
    const services = { db: { image: 'db:1', volumes: ['data:/data'], constraints } }
    const dashboard = await startOn(t, { services, timeline: [{ at: '-10m', poweroff: 'w1' }] })
    await dashboard.enter(':remove w1')
    await dashboard.enter('w1')
    await dashboard.pass(5_000)
    await dashboard.press('!')
    await dashboard.enter(':label w2 db=true')
    assert.equal(dashboard.screen().match(/✗ db starts empty unless that node has its data/g).length, 2)
  })

  test('is meant for a node that has joined since, and needs no warning for a new service', () => {
    const error = 'no suitable node (scheduling constraints not satisfied on 2 nodes)'
    const tasks = [apiTask({ service: 'db', slot: 1, state: 'pending', error, createdAgoMs: HOUR_MS })]
    const nodes = [m1, worker('w1', { createdAgoMs: MINUTE_MS })]
    const advise = service => findAdvice({ nodes, services: [service], tasks }, 'pending').helps.slice(1)
    assert.match(advise(db).join('\n'), /^If its old node has joined again as w1, .* Warning: db starts empty.*$/)
    assert.deepEqual(advise({ ...db, CreatedAt: timeAgo(HOUR_MS) }), [
      'Give a node the label db=true',
      'Or remove the constraint, if it is wrong',
    ])
  })

  test('is no tip if it unties a service with data, and merged tips name their services', () => {
    const advise = constraint => {
      const nodes = [m1, worker('w1', { labels: { db: 'true', ram: 'big' } })]
      const services = [apiService({ name: 'cache', constraints: [constraint] }), db]
      const tasks = ['cache', 'db'].map(service => apiTask({ service, slot: 1, node: 'w1' }))
      return findAdvice({ nodes, services, tasks }, 'no-spare-node').helps
    }
    assert.deepEqual(advise('node.labels.db==true'), [
      "For cache, don't add or label a node while db could start empty there",
      'Keep a backup of the data of db: on another node, a task would start without it',
    ])
    assert.match(advise('node.labels.ram==big')[0], /^For cache, give a second node the label/)
  })
})

describe('a pending slot with data', () => {
  const pending = apiTask({
    id: 'next',
    service: 'db',
    slot: 1,
    state: 'pending',
    error: 'no suitable node',
    createdAgoMs: MINUTE_MS,
  })
  const db = fields =>
    apiService({ name: 'db', ...OLD, mounts: [volume('data')], constraints: ['node.role==worker'], ...fields })

  test('gets the drained node with its data back, not another one', () => {
    const nodes = [m1, ...['w1', 'w2'].map(name => worker(name, { availability: 'drain' }))]
    const tasks = [apiTask({ service: 'db', slot: 1, node: 'w2', state: 'shutdown', stateAgoMs: MINUTE_MS }), pending]
    assert.deepEqual(findAdvice({ nodes, services: [db()], tasks }, 'pending').commands.slice(1), [
      'docker node update --availability active w2',
    ])
  })

  test('is named in the advice for a new node of another service, unless it needs a label', () => {
    const advise = (constraints, id) => {
      const services = [db({ constraints }), apiService({ name: 'web', constraints: ['node.role==worker'] })]
      const tasks = [pending, { ...pending, ID: 'web', ServiceID: services[1].ID }]
      return reportAdvice(clusterOf({ nodes: [m1], services, tasks }))
        .find(({ subjects }) => subjects[0].name === id)
        .helps.join()
    }
    assert.match(advise(['node.role!=manager'], 'web.1'), /Warning: db starts empty/)
    const labelled = ['node.role==worker', 'node.labels.db==true']
    assert.doesNotMatch(advise(labelled, 'web.1'), /db/)
  })
})

test('advice never overwrites data', () => {
  const proposals = [manualRemedy('overwrite-data', 'Copy the volume'), manualRemedy('look', 'Or check it')]
  assert.deepEqual(
    guardRemedies(proposals, clusterOf({ nodes: [m1] })).map(({ instruction }) => instruction),
    ['Check it'],
  )
})

describe('a single replica with a volume', () => {
  function createDb(seed = 1) {
    const swarm = simulatedSwarm({ seed, managers: 3, workers: 0, images: IMAGES })
    swarm.create(boundSpec('db', { hasVolume: true }))
    swarm.pass(2 * DAY_MS)
    return swarm
  }
  const services = { db: { image: 'db:1', volumes: ['data:/data'] } }

  test('has a tip to tie it, with a command only at its known home', () => {
    const swarm = createDb()
    const home = clusterOf(readingOf(swarm)).nodes.find(({ running }) => running > 0).name
    const tip = findAdvice(readingOf(swarm), 'single-replica')
    assert.match(tip.helps[0], /if its data matters and the volume is not shared\. It then waits for that node/)
    assert.deepEqual(tip.commands, [`docker service update --constraint-add node.hostname==${home} db`])
    swarm.changeNode(home, { Availability: 'drain' })
    swarm.pass(5 * MINUTE_MS)
    const { helps, commands } = findAdvice(readingOf(swarm), 'single-replica')
    assert.deepEqual([helps[0], commands], [tip.helps[0], []])
  })

  test('has the red note of a rollback at each moment of a crash loop', () => {
    const swarm = createDb()
    run(swarm, '--image crash:1 db')
    const operations = [{ kind: 'roll-back', serviceId: swarm.services()[0].ID, name: 'db' }]
    for (let second = 0; second < 16; second++) {
      swarm.pass(1_000)
      const risks = findRisks(operations, clusterOf(readingOf(swarm)), rehearseOn(swarm, operations))
      assert.equal(risks.filter(({ kind }) => kind === 'data-left').length, 1, `second ${second}`)
    }
  })

  test('has no event that names a node where it only crashed', async t => {
    const timeline = [
      { at: '5s', image: { db: 'db:bad' } },
      { at: '95s', image: { db: 'db:1' } },
    ]
    const dashboard = await startOn(t, {
      images: { 'db:bad': { 'exit-after': '2s', 'exit-code': 1 } },
      services,
      timeline,
    })
    await dashboard.pass(2 * MINUTE_MS)
    const events = dashboard
      .state()
      .swarm.journal.map(entry => describeEntry(entry).text)
      .join('\n')
    assert.doesNotMatch(events, /stayed on w2|moved back|may have started/)
    assert.deepEqual(events.match(/db moved .*/g), ['db moved to w2, its volume stayed on w1'])
  })

  test('returns to an earlier node with a yellow note, but leaves its home with a red one', async t => {
    const dashboard = await startOn(t, {
      services,
      timeline: [
        { at: '-10m', drain: 'w1' },
        { at: '-5m', activate: 'w1' },
      ],
    })
    await dashboard.enter(':update db --constraint-add node.hostname==w1')
    assert.match(dashboard.screen(), /▲ db leaves what it has written on w2/)
    assert.doesNotMatch(dashboard.screen(), /empty|without its data/)
    await dashboard.press('y')
    await dashboard.pass(MINUTE_MS)
    await dashboard.enter(':update db --constraint-rm node.hostname==w1 --constraint-add node.hostname==w2')
    assert.match(dashboard.screen(), /✗ db starts without its data on w2/)
  })
})

describe('a deleted digest', () => {
  const DIGEST = `@sha256:${'4d'.repeat(32)}`
  const IMAGE = `team/app:1${DIGEST}`
  function advise(error, { image = IMAGE, ...service } = {}, taskImage = image) {
    const failures = listFailures({ state: 'rejected', error, image: taskImage })
    const reading = { nodes: [m1, worker('w2')], services: [apiService({ name: 'app', image, ...OLD, ...service })] }
    const cluster = clusterOf({ ...reading, tasks: failures })
    const [entry] = cluster.services
    const proposals = listFixes(cluster.snapshot.tasks[0], entry.service, cluster)
    return guardRemedies(proposals, cluster, { service: entry }).at(-1)
  }
  const colourOf = ({ risks: [{ kind, text }] }) => [RISK_COLOURS[kind], text]

  test('is replaced by the present build of its tag, which may be newer', () => {
    for (const error of ['manifest unknown', `failed to resolve reference "${IMAGE}": ${IMAGE}: not found`]) {
      assert.equal(advise(error).command, 'docker service update --image team/app:1 app')
      assert.deepEqual(colourOf(advise(error)), ['yellow', 'app may get a newer version'])
    }
  })

  test('gets a red warning for a service with local data', () => {
    assert.deepEqual(colourOf(advise('manifest unknown', { mounts: [volume('files')] })), [
      'red',
      'app may get a newer version, which may change its data in files for good: make a backup first',
    ])
  })

  test('is only a sentence after the login if the error has no reason', () => {
    const last = advise(`No such image: ${IMAGE}`)
    assert.match(formatRemedy(last), /^If the registry has deleted the digest, .* may get a newer version$/)
    assert.equal(last.command, '')
  })

  test('gets no command without a tag, or after the service got another image', () => {
    assert.equal(advise('manifest unknown', { image: `team/app${DIGEST}` }).command, '')
    assert.equal(advise('manifest unknown', { image: 'team/app:2' }, IMAGE)?.command ?? '', '')
  })
})

describe('a node that is down', () => {
  const CHECK = /First check that m1 still has the address [\d.]+, and that its port 2377 is open/
  const down = (name, fields = {}) => worker(name, { state: 'down', ...fields })
  const withWorkers = (...workers) => ({
    nodes: [m1, ...workers],
    services: [apiService({ name: 'app', constraints: ['node.hostname==w1'], ...OLD })],
    tasks: [apiTask({ service: 'app', slot: 1, state: 'pending', error: 'no suitable node', createdAgoMs: HOUR_MS })],
  })
  const printAdvice = reading => JSON.stringify(reportAdvice(clusterOf(reading)))

  test('may be unable to reach the manager, if no other node does', () => {
    for (const reading of [withWorkers(down('w1')), withWorkers(down('w1'), down('w2'))]) {
      assert.match(JSON.stringify(findAdvice(reading, 'node-down')), new RegExp(`${CHECK.source}.*Start .* machine`))
      const { state } = appWith(reading, {}, { screen: 'services' }).press('w')
      assert.match(frameOf(state), /First check that m1 still has the address.*Bring w1 back/s)
    }
  })

  test('is no sign of that beside a node that reports, or in a maintenance', () => {
    assert.doesNotMatch(printAdvice(withWorkers(down('w1'), worker('w2'))), CHECK)
    assert.doesNotMatch(
      printAdvice(withWorkers(down('w1', { labels: { [LOCK_LABEL]: 'ops@bastion 2026-11-21T11:00:00Z' } }))),
      CHECK,
    )
  })
})
