/* The way back from a bad deploy of a database, and what is known afterwards. `no-empty-start.test.ts` has the property. */
import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { DAY_MS, HOUR_MS } from '../../../source/basics/time-units.ts'
import { judgeCluster } from '../../../source/operations/remedies/judge-cluster.ts'
import { findRisks } from '../../../source/operations/risks/find-risks.ts'
import { clusterOf } from '../../helpers/builders/cluster.ts'
import { Onlookers } from '../../helpers/dashboard/onlookers.ts'
import { applyCommand } from '../../helpers/operations/apply-command.ts'
import { readingOf, rehearseOn } from '../../helpers/planning-builders.ts'
import { serviceSpec } from '../../helpers/simulated-swarm.ts'
import { look, ROLLBACK, specOf, update, watch } from './watch-advice.ts'
import { HOME, OTHERS, WatchedDatabase, withImage } from './watch-database.ts'

const TYPO = withImage('postgres:16-typo')
const CRASH = withImage('postgres:16-crash')
const TIE = `--constraint-add node.hostname==${HOME}`
const LEFT = /^degraded: db runs on node[34], its volume dbdata stayed on node2$/

const breakDatabase = (fault = TYPO, options = {}) => new WatchedDatabase(options).update(fault).pass(60, 2)

function rollBack(db) {
  applyCommand(db.swarm, 'docker service rollback db')
  return db.pass(90, 3)
}

const listCommands = db => db.listFixes().map(({ command = '' }) => command)
const listDataAlerts = ({ alerts }) => alerts.filter(alert => alert.includes('data-left'))

/** Kills the container. From now on, the good image behaves like another one. */
function crashAlways(db, image = 'postgres:16-crash') {
  const { simulator } = db.swarm
  const { ID: taskId } = db.swarm.tasks('db').find(({ Status }) => Status.State === 'running')
  simulator.world.images['postgres:16'] = simulator.world.images[image]
  assert.equal(simulator.inject({ kind: 'kill-container', taskId, exitCode: 1 }), null)
  return db.pass(60, 2)
}

describe('after Swarm has deleted the task that has worked', () => {
  for (const deploys of [0, 10])
    test(`the dashboard and watch name the node with the data, after ${deploys} earlier deploys`, () => {
      const db = rollBack(breakDatabase(TYPO, { deploys }))
      assert.match(db.findings.join(), LEFT)
      assert.match(
        listDataAlerts(db).join(),
        /^begin data-left: db runs on node[34], its volume dbdata stayed on node2$/,
      )
      assert.match(db.dashboard.app.journal().join('\n'), /^db moved to node[34], its volume stayed on node2$/m)
      assert.deepEqual(listCommands(db), [`docker service update ${TIE} db`])
    })

  test('a report names it too, and a status that starts later does not guess', async t => {
    const db = new WatchedDatabase()
    const seen = new Onlookers(t, db.swarm).pass(2)
    db.update(TYPO)
    applyCommand(seen.pass(60, 2).swarm, 'docker service rollback db')
    assert.match(await seen.pass(90, 3).report(), /db runs on node[34], its volume dbdata stayed on node2/)
    assert.deepEqual(
      judgeCluster(clusterOf(readingOf(db.swarm))).problems.filter(({ kind }) => kind === 'data-left'),
      [],
    )
  })

  test('watch keeps two tasks, however long the loop lasts', () => {
    const { taskCount, remembered } = breakDatabase().pass(600, 10).watch.app.state.swarm.taskHistory
    assert.deepEqual([taskCount, [...remembered.values()].map(slots => slots.get(1).length)], [0, [2]])
  })

  test('a return to that node raises no alarm', () => {
    const db = breakDatabase()
    for (const name of ['node3', 'node4']) db.swarm.changeNode(name, { Availability: 'pause' })
    assert.equal(rollBack(db).node, HOME)
    assert.deepEqual([db.findings, listDataAlerts(db)], [[], []])
    assert.doesNotMatch(db.dashboard.app.journal().join('\n'), /without its data|stayed on/)
  })

  test('a database that has gone to another node and back unseen is not called lost', () => {
    const db = new WatchedDatabase()
    const { swarm } = db
    const moveTo = (node, deploys) => {
      for (const name of [HOME, 'node3', 'node4'])
        swarm.changeNode(name, { Availability: name === node ? 'active' : 'pause' })
      for (let deploy = 0; deploy < deploys; deploy += 1) {
        applyCommand(swarm, 'docker service update --force db')
        swarm.pass(HOUR_MS)
      }
    }
    moveTo('node3', 1)
    swarm.pass(2 * DAY_MS)
    moveTo(HOME, 6)
    for (const name of ['node3', 'node4']) swarm.changeNode(name, { Availability: 'active' })
    assert.deepEqual([db.pass(40, 2).findings, listDataAlerts(db)], [[], []])
    // The unseen days may have been anywhere, so only the hours since then count.
    assert.match(rollBack(db.update(TYPO).pass(60, 2)).findings.join(), LEFT)
    assert.match(db.why(), /compare the size of dbdata/)
    assert.deepEqual(listCommands(db), [])
  })
})

describe('the way back with a constraint', () => {
  test('comes before the rollback, which keeps its warning', () => {
    const db = breakDatabase()
    const [tied, plain] = db.listFixes()
    assert.equal(
      tied.name,
      'Roll back first. In the same update, limit db to node2, which has its data, also in the stack file or deploy tool',
    )
    assert.equal(tied.command, `docker service update --no-resolve-image --image postgres:16 ${TIE} db`)
    assert.deepEqual(tied.warnings, [])
    assert.equal(plain.command, 'docker service rollback db')
    assert.match(plain.warnings[0].text, /^db may start empty on another node/)
  })

  test('is one update, which reminds of the stack file', () => {
    const db = breakDatabase()
    assert.match(db.ask('enter'), /^image: postgres 16-typo → 16$.*^The next deploy of shop undoes this edit/ms)
    assert.doesNotMatch(db.confirm(), /No rollback afterwards|paused update|empty|Swarm rolls/)
    assert.deepEqual([db.pass(60, 3).node, db.dashboard.sent, db.findings], [HOME, ['edit-service db'], []])
  })

  test('restores variables and the health check, and shows no value', () => {
    const withMode = value => template => Object.assign(template.ContainerSpec, { Env: [`MODE=${value}`] })
    const db = new WatchedDatabase({ change: withMode('good-value') })
    const before = db.swarm.call('GET', '/services/db').value.Spec.TaskTemplate.ContainerSpec
    db.update(template => withMode('bad-value')(template) && CRASH(template)).pass(60, 2)
    assert.match(listCommands(db)[0], /--env-add MODE="\$\{MASKED:\?\}" --constraint-add/)
    assert.doesNotMatch(`${db.why()} ${db.ask('enter')} ${db.confirm()}`, /-value/)
    assert.deepEqual(db.swarm.call('GET', '/services/db').value.Spec.TaskTemplate.ContainerSpec, before)

    const sick = breakDatabase(template => Object.assign(CRASH(template), { Healthcheck: { Test: ['CMD', 'false'] } }))
    assert.deepEqual(listCommands(sick).slice(0, 2), ['', 'docker service rollback db'])
    sick.ask('enter')
    sick.confirm()
    assert.equal(sick.swarm.call('GET', '/services/db').value.Spec.TaskTemplate.ContainerSpec.Healthcheck, undefined)
    assert.equal(sick.pass(60, 3).node, HOME)
  })

  test('has a command after a deploy of a stack, which also changes a label and the platforms', () => {
    const db = breakDatabase((template, { Labels }) => {
      Labels['com.docker.stack.image'] = TYPO(template).Image
      template.Placement.Platforms = [{ Architecture: 'amd64', OS: 'linux' }]
    })
    assert.equal(listCommands(db)[0], `docker service update --no-resolve-image --image postgres:16 ${TIE} db`)
  })

  test('returns to the working image after two bad deploys', () => {
    const db = breakDatabase(CRASH).update(TYPO).pass(40, 2)
    const [tied, plain] = db.listFixes()
    assert.match(tied.name, /^Return to postgres:16, which has worked\. In the same update, limit db to node2/)
    assert.match(plain.name, /^Or return to postgres:16/)
    db.ask('enter')
    db.confirm()
    assert.equal(db.pass(60, 3).node, HOME)
  })

  test('keeps the "if" of the rollback', () => {
    const db = breakDatabase(withImage('postgres:16-slow')).pass(60, 2)
    assert.match(db.listFixes()[0].name, /^If the last update is the cause, roll it back\. In the same update/)
  })

  test('comes before the constraint alone, if the bad version runs on another node', () => {
    const db = breakDatabase(withImage('postgres:16-late'))
    while (db.findings.length === 0 || !db.why().includes('Keeps crashing')) db.pass(5, 5)
    assert.match(listCommands(db)[0], /--image postgres:16 --constraint-add/)
  })

  test('is left out if the node is paused or full, and for two replicas', () => {
    const reserve = template => Object.assign(template.Resources, { Reservations: { MemoryBytes: 5e9 } })
    const paused = breakDatabase()
    paused.swarm.changeNode(HOME, { Availability: 'pause' })
    const full = breakDatabase(TYPO, { change: reserve })
    full.swarm.create(serviceSpec('big', { memoryBytes: 5e9, constraints: [`node.hostname==${HOME}`] }))
    const two = breakDatabase(TYPO, { change: (_, { Mode }) => Object.assign(Mode.Replicated, { Replicas: 2 }) })
    for (const db of [paused, full, two]) assert.doesNotMatch(db.pass(20, 2).why(), /In the same update/)
  })

  test('is left out if the constraints allow no other node', () => {
    const exclude = template =>
      Object.assign(template.Placement, { Constraints: OTHERS.map(name => `node.hostname!=${name}`) })
    const reserve = template => Object.assign(template.Resources, { Reservations: { MemoryBytes: 9e9 } })
    const page = breakDatabase(reserve, { change: exclude }).why()
    assert.match(page, /Cancels the running update/)
    assert.doesNotMatch(page, /In the same update/)
  })

  test('is left out if an edit would refuse it: another service has taken its port', () => {
    const { EndpointSpec } = serviceSpec('any', { ports: [5432] })
    const db = new WatchedDatabase({ change: (_, spec) => Object.assign(spec, { EndpointSpec }) })
    db.update((template, spec) => TYPO(template) && Object.assign(spec, { EndpointSpec: {} })).pass(60, 2)
    assert.match(db.why(), /In the same update/)
    db.swarm.create(serviceSpec('other', { ports: [5432] }))
    assert.doesNotMatch(db.pass(4, 2).why(), /In the same update/)
  })

  test('is offered while a retry holds the room on that node', () => {
    const reserve = template => Object.assign(template.Resources, { Reservations: { MemoryBytes: 5e9 } })
    const db = breakDatabase(CRASH, { change: reserve, busyTasks: 0 })
    for (let second = 0; second < 60; second += 2) assert.match(db.pass(2).why(), /In the same update/)
  })

  test('has no warning if only some hours of the past are known, and a short history leaves gaps', () => {
    const db = new WatchedDatabase({ ageMs: 5 * HOUR_MS, deploys: 2, historyLimit: 1 }).update(TYPO).pass(10)
    for (let second = 0; second < 20; second += 1) {
      const [tied, plain] = db.pass(1).listFixes()
      assert.deepEqual([tied.name.includes('In the same update'), tied.warnings], [true, []])
      assert.match(plain.warnings[0].text, /the data of db is on node2/)
    }
  })

  test('names the data that it leaves, if the database has moved before the deploy', () => {
    const db = rollBack(breakDatabase())
    const { node } = db
    assert.match(
      db.update(TYPO).pass(60, 2).listFixes()[0].name,
      new RegExp(`to node2, .*; it leaves what it has written on ${node}$`),
    )
  })

  test('takes no retry on that node for a second task', () => {
    const db = breakDatabase(TYPO, { busyTasks: 0 })
    const { operations } = db.listFixes()[0].action
    for (let second = 0; second < 60; second += 2) {
      const plan = rehearseOn(db.swarm, operations)
      const risks = findRisks(operations, db.pass(2).dashboard.app.state.swarm.reading.cluster, plan)
      assert.doesNotMatch(risks.map(({ text }) => text).join(), /same data/)
    }
  })

  test('warns if Swarm would roll it back to the broken version', () => {
    const setAction = FailureAction => (_, spec) => Object.assign(spec, { UpdateConfig: { FailureAction } })
    const db = new WatchedDatabase({ change: setAction('rollback') })
    db.update((template, spec) => TYPO(template) && setAction('pause')(template, spec)).pass(60, 2)
    assert.match(db.ask('enter'), /^If a new task fails, Swarm rolls db back to the version that fails now$/m)
  })

  for (const [what, fault] of Object.entries({
    'was rejected': TYPO,
    'has crashed late': withImage('postgres:16-late'),
    'has only waited': template => Object.assign(template.Resources, { Reservations: { MemoryBytes: 9e9 } }),
  }))
    test(`is not undone by later advice, if the broken version ${what}`, () => {
      const db = breakDatabase(fault).pass(200, 5)
      const [tied] = db.listFixes().filter(({ name }) => name.includes('In the same update'))
      applyCommand(db.swarm, tied.command)
      const page = crashAlways(db.pass(120, 5)).why()
      assert.match(page, /Keeps crashing/)
      assert.doesNotMatch(page, /roll (?:it )?back/i)
    })
})

test('the confirmation of a rollback warns at each moment of the retries, on whichever node', () => {
  for (const busyTasks of [0, 2]) {
    const db = breakDatabase(CRASH, { busyTasks })
    // The scheduler would choose the node with the data.
    if (busyTasks === 0) db.swarm.create(serviceSpec('far', { replicas: 4, constraints: [`node.hostname!=${HOME}`] }))
    for (let time = 0; time < 10; time += 1) {
      assert.match(db.ask('u'), /starts? (?:empty|without its data) on .*: the data of db is on node2/)
      db.dashboard.press('escape')
    }
  }
})

describe('a rollback that only removes the constraint to the data', () => {
  function tieDatabase(node = HOME) {
    const db = new WatchedDatabase()
    db.swarm.changeNode('node4', { Availability: 'pause' })
    db.swarm.changeNode(HOME, { Availability: 'drain' })
    db.pass(90, 3)
    for (const name of [HOME, 'node4']) db.swarm.changeNode(name, { Availability: 'active' })
    applyCommand(db.swarm, `docker service update --constraint-add node.hostname==${node} db`)
    return db.pass(90, 3)
  }

  test('is not advised while the tasks start there and crash, and its key still warns', () => {
    const db = crashAlways(tieDatabase())
    for (let time = 0; time < 8; time += 1) {
      assert.doesNotMatch(db.pass(1).why(), /roll (?:it )?back/i)
      assert.match(db.ask('u'), /may (?:start empty|start without its data|later leave its data on node2)/)
      db.dashboard.press('escape')
    }
  })

  test('is still advised if the tasks are rejected there', () => {
    const db = tieDatabase()
    db.swarm.simulator.world.machines[HOME].images = {}
    assert.match(crashAlways(db, 'postgres:16-typo').why(), /docker service rollback db/)
  })

  test('is still advised if the constraint names a node without the data', () => {
    assert.match(crashAlways(tieDatabase('node4')).why(), /docker service rollback db/)
  })
})

describe('after a deploy that takes a host port of another service', () => {
  const publish = port => (_, spec) => Object.assign(spec, { EndpointSpec: specOf('any', { port }).EndpointSpec })

  function takePort(t) {
    const seen = watch(t, specOf('app', { port: 8080 }), specOf('proxy', { port: 443, replicas: 'global' }))
    return update(seen, 'app', publish(443)).pass(60, 5)
  }

  test('the rollback is among the fixes', t => {
    const { page, pageCommands, commands, hasKey } = look(takePort(t))
    assert.match(page, /publish another port than 443/i)
    assert.deepEqual([pageCommands[0], commands[0], hasKey], [ROLLBACK, ROLLBACK, true])
  })

  test('unless the previous port is taken too', t => {
    const seen = takePort(t)
    seen.swarm.create(specOf('other', { port: 8080, replicas: 'global' }))
    assert.deepEqual(look(seen.pass(30, 5)).pageCommands, [])
  })
})
