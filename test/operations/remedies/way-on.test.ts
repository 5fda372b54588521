/* Examples of a failing service: the repair that it needs is offered, and no false warning stands against it. */

import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { colourOf } from '../../../source/operations/consequences/consequence.ts'
import { createEditOperation } from '../../../source/operations/edit-service.ts'
import { addPlanToQuestion } from '../../../source/operations/plan/explain-plan.ts'
import { createQuestion } from '../../../source/operations/questions/create-question.ts'
import { findRisks } from '../../../source/operations/risks/find-risks.ts'
import { createSimulator } from '../../../source/simulator/simulator.ts'
import { describeMachine } from '../../../source/simulator/state/machine.ts'
import { Onlookers } from '../../helpers/dashboard/onlookers.ts'
import { applyCommand } from '../../helpers/operations/apply-command.ts'
import { serviceOn } from '../../helpers/operations/carry-out.ts'
import { planRequests, printPlan, withContainer } from '../../helpers/operations/command-plans.ts'
import { boundSpec } from '../../helpers/operations/panel-swarm.ts'
import { onNode, readingOf, rehearseOn } from '../../helpers/planning-builders.ts'
import { driveSwarm, setHistoryLimit } from '../../helpers/simulated-swarm.ts'
import {
  assertFirstCommand,
  assertNoRollback,
  countRunning,
  look,
  MIB,
  NO_PATH,
  onNetwork,
  ROLLBACK,
  setBehaviour,
  specOf,
  update,
  watch,
  withImage,
  withVariable,
} from './watch-advice.ts'

const IF_CAUSE = /^fix: If the last update is the cause, roll it back/m
const force = template => Object.assign(template, { ForceUpdate: Number(template.ForceUpdate) + 1 })
const fresh = (context, { swarm }) => new Onlookers(context, swarm).pass(1)
const clusterIn = ({ app }) => app.state.swarm.reading.cluster

function crash(seen, times, exitCode = 1) {
  for (let round = 0; round < times; round++) {
    const task = seen.swarm.tasks('app').find(({ Status }) => Status.State === 'running')
    if (task) seen.swarm.simulator.inject({ kind: 'kill-container', taskId: task.ID, exitCode })
    seen.pass(8, 2)
  }
  return seen
}

/** The confirmation of an operation with its plan. `notes`: its coloured risks. */
function confirm(seen, operation) {
  const cluster = clusterIn(seen)
  const { summary, consequences } = addPlanToQuestion(
    createQuestion(operation, cluster),
    rehearseOn(seen.swarm, [operation]),
    cluster,
  )
  return {
    notes: summary.risks.flatMap(risk => (colourOf(risk) === 'plain' ? [] : `${colourOf(risk)}: ${risk.text}`)),
    text: [...summary.effects, ...consequences].map(({ text }) => text).join('\n'),
  }
}

/** The edit that Enter starts for the command of a fix. */
function editBy({ swarm }, command) {
  const readSpec = one => one.call('GET', '/services/app').value.Spec
  const edited = driveSwarm(createSimulator(structuredClone(swarm.simulator.world)))
  applyCommand(edited, command)
  return createEditOperation(
    serviceOn(swarm, 'app'),
    readSpec(swarm),
    { spec: readSpec(edited), flags: null },
    { image: '' },
  )
}

const rollBack = ({ swarm }) => ({ kind: 'roll-back', ...serviceOn(swarm, 'app') })

describe('a broken hotfix for a version that has worked, and then crashed', () => {
  const hotfix = seen => update(seen, 'app', withImage('crash:1'))
  const MAY_FAIL_TOO = 'yellow: The previous version may fail too: its tasks have crashed'

  for (const [past, play] of Object.entries({
    'two crashes': seen => crash(seen, 2),
    'a crash loop': seen => crash(seen, 10),
    'a force update between its crashes': seen => crash(update(crash(seen, 2), 'app', force).pass(6, 2), 3),
  }))
    test(`is rolled back first, with a condition, after ${past}`, t => {
      const seen = hotfix(play(watch(t, specOf('app')))).pass(14, 2)
      assert.match(look(seen).page, IF_CAUSE)
      assertFirstCommand(look(seen), ROLLBACK)
      assert.deepEqual(confirm(seen, rollBack(seen)).notes, [MAY_FAIL_TOO])
      assert.match(look(seen.pass(60, 4)).doctor, /Or resume the update .*No rollback afterwards/)
      assertFirstCommand(look(fresh(t, seen)), ROLLBACK)
      applyCommand(seen.swarm, ROLLBACK)
      assert.equal(seen.pass(400, 100).status().code, 0)
    })

  test('has no red note against its rollback while the hotfix runs between two crashes', t => {
    const seen = watch(t, specOf('app'))
    setHistoryLimit(seen.swarm, 20)
    update(crash(seen, 5), 'app', withImage('late:1')).pass(2)
    crash(seen, 2).pass(20, 4)
    assert.doesNotMatch(confirm(seen, rollBack(seen)).notes.join(), /red: /)
  })

  function crashClient(context) {
    const db = specOf('db', { constraints: ['node.hostname==node3'] }, onNetwork)
    const seen = watch(context, specOf('app', { constraints: ['node.hostname==node2'] }, onNetwork), db)
    seen.swarm.strike('node3', 'poweroff')
    return crash(seen, 8)
  }

  test('keeps its rollback if a dashboard has seen only the crashes, and the database was down then', t => {
    const seen = hotfix(crash(fresh(t, crashClient(t)), 3)).pass(60, 4)
    assert.match(look(seen).page, /^fix: If the last update is the cause, roll it back; db is down too/m)
    seen.swarm.strike('node3', 'start')
    assertFirstCommand(look(seen.pass(120, 4)), ROLLBACK)
    assert.match(look(seen).doctor, /^Roll back first, if .* Warning: The previous version may fail too/m)
  })

  test('loses it if those crashes have no other explanation', t => {
    const before = crash(watch(t, specOf('app', {}, onNetwork), specOf('db', {}, onNetwork)), 8)
    const seen = hotfix(crash(fresh(t, before), 3)).pass(60, 4)
    assertNoRollback(look(seen))
    assert.match(look(seen).doctor, /Resume the update .*No rollback afterwards/)
    assert.deepEqual(confirm(seen, rollBack(seen)).notes, [MAY_FAIL_TOO])
  })

  test('returns to the old image with that condition after a second one', t => {
    const seen = update(hotfix(crashClient(t)).pass(40, 4), 'app', withVariable).pass(40, 4)
    assert.match(look(seen).page, /^fix: If the last update is the cause, return to shop\/app:1; db is down too/m)
  })

  test('returns to it with that condition although no other service is down', t => {
    const seen = update(hotfix(crash(watch(t, specOf('app')), 2)).pass(40, 4), 'app', withVariable).pass(40, 4)
    assert.match(look(seen).page, /^fix: If the last update is the cause, return to shop\/app:1$/m)
  })

  const limitTo = bytes => template => Object.assign(template.Resources, { Limits: { MemoryBytes: bytes } })

  test('keeps its rollback to a lower memory limit if another image was killed there', t => {
    const seen = crash(watch(t, specOf('app', {}, limitTo(200 * MIB))), 1, 137)
    assertFirstCommand(look(update(seen, 'app', limitTo(400 * MIB), withImage('hungry:1')).pass(60, 4)), ROLLBACK)
  })

  test('gets no rollback to a lower memory limit at which it was killed', t => {
    for (const change of [() => {}, withVariable]) {
      const seen = watch(t, specOf('app', {}, limitTo(200 * MIB)))
      setBehaviour(seen, 'shop/app:1', { memoryBytes: 900 * MIB })
      assertNoRollback(look(update(crash(seen, 4), 'app', limitTo(400 * MIB), change).pass(60, 4)))
      assert.match(confirm(seen, rollBack(seen)).notes.join(), /^red: The previous version has the same fault/)
    }
  })
})

describe('a failing slot has a next step', () => {
  const SENTENCE = 'Fix the cause, then deploy again if needed'

  function deployTwice(context) {
    const seen = watch(context, specOf('app', { replicas: 2 }))
    update(seen, 'app', withImage('crash:1')).pass(40, 4)
    return update(seen, 'app').pass(60, 4)
  }

  test('on its page as in the doctor, after the same deploy again', t => {
    const found = look(deployTwice(t))
    assertFirstCommand(found, 'docker service update --no-resolve-image --image shop/app:1 app')
    assert.doesNotMatch(found.page + found.doctor, new RegExp(SENTENCE))
  })

  test('that is a sentence if no task shows an image that has worked', t => {
    const found = look(fresh(t, deployTwice(t)))
    assertNoRollback(found)
    for (const text of [found.page, found.doctor]) assert.match(text, new RegExp(SENTENCE))
  })

  test('also in a job', t => {
    const seen = watch(t)
    const job = specOf('app', { restart: { Condition: 'on-failure' } }, withImage('crash:1'))
    seen.swarm.create({ ...job, Mode: { ReplicatedJob: {} } })
    seen.pass(30, 5)
    while (countRunning(seen) > 0) seen.pass(1)
    assert.match(look(seen).page, new RegExp(`^fix: ${SENTENCE}$`, 'm'))
  })
})

test('a return to the image of a running task does not count that task as stopping', t => {
  const seen = watch(t, specOf('app', { replicas: 2 }))
  update(seen, 'app', withImage('typo:1')).pass(30, 2)
  const listOutages = image =>
    findRisks([{ kind: 'change-image', ...serviceOn(seen.swarm, 'app'), image }], clusterIn(seen)).filter(
      ({ kind }) => kind === 'outage',
    )
  assert.deepEqual(listOutages('shop/app:1'), [])
  assert.match(listOutages('shop/app:3')[0].text, /its only running task stops first/)
})

describe('a task that Swarm has dropped while its node was drained', () => {
  function drain(context, isDeployed = true) {
    const seen = watch(context, specOf('app', { constraints: ['node.hostname==node3'] }))
    seen.swarm.changeNode('node3', { Availability: 'drain' })
    seen.pass(20, 5)
    if (isDeployed) update(seen, 'app').swarm.create(specOf('other'))
    return seen.pass(20, 5)
  }

  test('is announced by the confirmation of the activation', t => {
    const listNotes = seen => confirm(seen, onNode(seen.swarm, 'activate', 'node3')).notes
    assert.match(listNotes(drain(t)).join(), /^yellow: app may need a force update afterwards/)
    assert.deepEqual(listNotes(drain(t, false)), [])
  })

  test('keeps its fix while the node keeps changing', t => {
    const seen = drain(t)
    for (let round = 0; round < 4; round++) {
      seen.swarm.changeNode('node3', { Availability: 'active', Labels: { round: String(round) } })
      assert.match(look(seen.pass(2)).page, /^fix: Force an update if it stays pending/m)
    }
    applyCommand(seen.swarm, look(seen).commands[0])
    assert.equal(seen.pass(20, 5).status().code, 0)
  })
})

describe('a new task that no node takes during a stop-first update', () => {
  const reserve = bytes => template => Object.assign(template.Resources, { Reservations: { MemoryBytes: bytes } })
  const ON_NODE2 = { constraints: ['node.hostname==node2'] }

  function stopSlowly(context, options, change = withVariable, ...others) {
    const graceful = template => Object.assign(template.ContainerSpec, { Image: 'stubborn:1', StopGracePeriod: 100e9 })
    const seen = watch(context, specOf('app', options, graceful), ...others)
    return update(seen, 'app', change).pass(6, 2)
  }

  const readWords = seen => [
    seen.json().problems.map(({ text }) => text),
    look(seen).page.split('\n')[0],
    look(seen).doctor,
  ]

  for (const [need, options, change] of [
    ['host port', { port: 9090 }],
    ['reservation', { memoryBytes: 5e9 }],
    ['reservation, which the update raises', { memoryBytes: 4e9 }, reserve(6e9)],
  ])
    test(`has the words of any other update while its predecessor holds its ${need}`, t => {
      const [seen, plain] = [stopSlowly(t, { ...ON_NODE2, ...options }, change), stopSlowly(t, ON_NODE2)]
      assert.ok(seen.swarm.tasks('app').some(({ Status }) => Status.Err?.startsWith('no suitable node')))
      assert.deepEqual(readWords(seen), readWords(plain))
      assert.deepEqual(readWords(seen.pass(40, 10)), readWords(plain.pass(40, 10)))
      assert.doesNotMatch(seen.screen('7'), /pending/)
      assert.doesNotMatch(look(seen.pass(50, 10)).page, /^fix|should have started/m)
      assert.equal(seen.pass(30, 10).status().code, 0)
    })

  test('also after a rollback during the stop', t => {
    const seen = stopSlowly(t, { ...ON_NODE2, port: 9090 })
    applyCommand(seen.swarm, ROLLBACK)
    assert.doesNotMatch(seen.pass(6, 2).status().text, /pending|port 9090/)
  })

  test('is not promised to start if the same deploy may have dropped it', t => {
    const seen = update(stopSlowly(t, { ...ON_NODE2, port: 9090 }), 'app').pass(6, 2)
    assert.match(look(seen).page, /^next: May need a force update/m)
  })

  test('also in a global service', t => {
    const seen = stopSlowly(t, { port: 9090, replicas: 'global' })
    assert.match(look(seen).page, /^state: .* Stopping \d s on node\d: the new task starts afterwards/m)
  })

  const addPort = (_, spec) => Object.assign(spec, { EndpointSpec: boundSpec('', { port: 80 }).EndpointSpec })
  for (const [obstacle, change, cause] of [
    ['a reservation that is too large', reserve(2 ** 37), /no node has room/],
    [
      'a constraint',
      template => Object.assign(template.Placement, { Constraints: ['node.labels.a==b'] }),
      /no node meets/,
    ],
    ['the port of another service', addPort, /port 80\/tcp is used by web/],
  ])
    test(`is reported at once for ${obstacle}`, t => {
      const seen = stopSlowly(t, { ...ON_NODE2, port: 9090 }, change, specOf('web', { ...ON_NODE2, port: 80 }))
      assert.match(seen.status().text, cause)
    })

  test('is reported when another service takes the rest of the room that it needs', t => {
    const seen = stopSlowly(t, { ...ON_NODE2, memoryBytes: 4e9 }, reserve(6e9))
    seen.swarm.create(specOf('other', { ...ON_NODE2, memoryBytes: 3e9 }))
    assert.match(seen.pass(4, 2).status().text, /app\.1 is pending: no node has room/)
  })
})

describe('a version that has never been healthy', () => {
  const CHECK = { Test: ['CMD', 'true'], Interval: 4e9, Retries: 3 }
  const MORE_TIME = withContainer({ Healthcheck: { ...CHECK, StartPeriod: 120e9 } })
  const DURATION = /Takes|about \d|down for|runs for/

  function deploySlow(context, options, image = 'late-healthy:1') {
    const seen = watch(
      context,
      specOf('app', options, ({ ContainerSpec }) => Object.assign(ContainerSpec, { Healthcheck: CHECK })),
    )
    return update(seen, 'app', withImage(image)).pass(60, 2)
  }

  /** The plan of the command, and the confirmation of the same edit. */
  function giveMoreTime(seen) {
    const { Spec } = seen.swarm.call('GET', '/services/app').value
    const edit = createEditOperation(
      serviceOn(seen.swarm, 'app'),
      Spec,
      { spec: MORE_TIME(Spec), flags: null },
      { image: '' },
    )
    return [
      printPlan(planRequests(seen.swarm, client => client.changeService('app', MORE_TIME))),
      confirm(seen, edit).text,
    ]
  }

  test('may stop the last working task, for a time that no plan knows', t => {
    for (const text of giveMoreTime(deploySlow(t, { replicas: 2 }))) {
      assert.match(text, /its last working task may stop until the new one is healthy/)
      assert.doesNotMatch(text, DURATION)
    }
  })

  for (const options of [{ replicas: 1 }, { replicas: 3 }, { update: { Parallelism: 1, Order: 'start-first' } }])
    test(`has no duration either with ${JSON.stringify(options)}`, t => {
      for (const text of giveMoreTime(deploySlow(t, options))) {
        assert.match(text, /the time of its start is unknown/)
        assert.doesNotMatch(text, /last working task/)
        assert.doesNotMatch(text, DURATION)
      }
    })

  test('starts as usual without its check', t => {
    const withoutCheck = withContainer({ Healthcheck: { Test: ['NONE'] } })
    const plan = planRequests(deploySlow(t, { replicas: 2 }).swarm, client => client.changeService('app', withoutCheck))
    assert.match(printPlan(plan), /Takes about/)
  })

  test('differs from one that has passed its check before, and from its rollback', t => {
    const seen = deploySlow(t, { replicas: 2 }, 'sick-later:1').pass(200, 2)
    for (const text of giveMoreTime(seen)) assert.doesNotMatch(text, /healthy, so|last working task/)
    const slow = deploySlow(t, { replicas: 2 })
    assert.match(confirm(slow, rollBack(slow)).text, /Takes/)
  })
})

describe('a return to the only node on which a service has run', () => {
  /** The dashboard has seen the service since its creation. Its first tasks are deleted. */
  function outliveHistory(context, options) {
    const seen = watch(context)
    seen.swarm.changeNode('node2', { Labels: { db: 'true' } })
    for (const name of ['node1', 'node3']) seen.swarm.changeNode(name, { Availability: 'pause' })
    seen.swarm.create(specOf('app', options))
    for (let round = 0; round < 6; round++) update(seen.pass(30, 3), 'app', force)
    for (const name of ['node1', 'node3']) seen.pass(30, 3).swarm.changeNode(name, { Availability: 'active' })
    return seen.pass(30, 3)
  }

  test('by its label has a command and no note, unless the first tasks are unknown', t => {
    const seen = outliveHistory(t, { hasVolume: true, constraints: ['node.labels.db==true'] })
    seen.swarm.changeNode('node2', { Labels: {} })
    const label = { ...onNode(seen.swarm, 'activate', 'node2'), kind: 'label-node', set: { db: 'true' }, unset: [] }
    assert.match(
      look(seen.pass(20, 2)).page,
      /^fix: Give node2 the label db=true again: docker node update .*\nunsuitable/m,
    )
    assert.deepEqual(confirm(seen, label).notes, [])
    assert.match(look(fresh(t, seen)).doctor, /^Give node2 the label db=true again\. Warning: app starts empty unless/m)
  })

  test('by a constraint has no note about its path, unless the first tasks are unknown', t => {
    const seen = outliveHistory(t, { path: '/srv/app' })
    setBehaviour(seen, 'shop/app:1', { prepareError: NO_PATH })
    seen.swarm.changeNode('node2', { Availability: 'pause' })
    update(seen, 'app', force).pass(60, 3).swarm.changeNode('node2', { Availability: 'active' })
    seen.app.pass(5_000).answer(readingOf(seen.swarm))
    const [command] = look(seen).pageCommands
    assert.equal(command, 'docker service update --constraint-add node.hostname==node2 app')
    assert.doesNotMatch(confirm(seen, editBy(seen, command)).notes.join(), /data/)
    const later = fresh(t, seen)
    assert.match(
      confirm(later, editBy(later, command)).notes.join(),
      /red: .*the task history doesn't show which node has it/,
    )
  })
})

describe('a machine that gets another hostname', () => {
  function rename(context, hostname, options = {}) {
    const seen = watch(context, specOf('app', { hasVolume: true, constraints: ['node.hostname==node3'], ...options }))
    const { world } = seen.swarm.simulator
    world.machines.node3.descriptionOverride = { ...describeMachine(world.machines.node3), hostname }
    world.machineNameByNodeId = { [world.machines.node3.membership.nodeId]: 'node3' }
    seen.swarm.strike('node3', 'poweroff')
    seen.pass(60, 10).swarm.strike('node3', 'start')
    return seen.pass(120, 10)
  }

  for (const [hostname, options, constraint] of [
    ['db-host', {}, /--constraint-add node\.hostname==db-host app$/],
    ['db-host', { replicas: 'global' }, /--constraint-add node\.hostname==db-host app$/],
    ['node2', {}, /--constraint-add node\.id==\w+ app$/],
  ])
    test(`gets its service back as ${hostname} ${JSON.stringify(options)}`, t => {
      const seen = rename(t, hostname, options)
      const { doctor, commands } = look(fresh(t, seen))
      assert.match(doctor, new RegExp(`^Correct the constraint, .*: node3 is now named ${hostname}$`, 'm'))
      assert.equal(commands.length, 1)
      assert.match(commands[0], constraint)
      assert.deepEqual(confirm(seen, editBy(seen, commands[0])).notes, [])
      applyCommand(seen.swarm, commands[0])
      assert.equal(seen.pass(60, 10).status().code, 0)
    })

  test('is found by a deleted task too', t => {
    const seen = rename(t, 'db-host')
    setHistoryLimit(seen.swarm, 1)
    update(seen, 'app', force).pass(60, 5)
    assert.match(look(seen).doctor, /node3 is now named db-host/)
    assert.doesNotMatch(look(fresh(t, seen)).doctor, /now named/)
  })

  test('is not confused with a mistyped constraint', t => {
    const seen = watch(t, specOf('app', { hasVolume: true, constraints: ['node.hostname==node3'] }))
    update(seen, 'app', template => Object.assign(template.Placement, { Constraints: ['node.hostname==ndoe3'] }))
    assertFirstCommand(look(seen.pass(60, 10)), ROLLBACK)
    assert.doesNotMatch(look(seen).doctor, /now named/)
  })
})
