/* The last change and its rollback, on the why page, in the doctor's advice and in the key bar. */

import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { MINUTE_MS } from '../../../source/basics/time-units.ts'
import { textOfFact } from '../../../source/dashboard/components/facts/fact.ts'
import { findRisks } from '../../../source/operations/risks/find-risks.ts'
import { Onlookers } from '../../helpers/dashboard/onlookers.ts'
import { applyCommand, changesSwarm } from '../../helpers/operations/apply-command.ts'
import { serviceOn } from '../../helpers/operations/carry-out.ts'
import { planRequests, printPlan } from '../../helpers/operations/command-plans.ts'
import { readingOf, rehearseOn } from '../../helpers/planning-builders.ts'
import { simulatedSwarm } from '../../helpers/simulated-swarm.ts'
import {
  assertFirstCommand,
  assertNoRollback,
  countRunning,
  exits,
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

describe('a bad update gets its rollback first', () => {
  const limitTo = bytes => template => Object.assign(template.Resources, { Limits: { MemoryBytes: bytes } })
  const withCheck = template =>
    Object.assign(template.ContainerSpec, { Healthcheck: { Test: ['CMD', 'true'], Interval: 5e9, Retries: 2 } })

  for (const [fault, change, seconds, original] of [
    ['a wrong tag', withImage('typo:1'), 60],
    ['a crash at the start', withImage('crash:1'), 60],
    ['a crash after a minute', withImage('late:1'), 280],
    ['a limit that is too small', limitTo(20 * MIB), 60],
    ['an image that exceeds an unchanged limit', withImage('hungry:1'), 60, limitTo(200 * MIB)],
    ['an image that fails an unchanged health check', withImage('sick:1'), 90, withCheck],
  ])
    for (const replicas of [1, 3])
      test(`${fault}, with ${replicas} of them`, t => {
        const seen = update(watch(t, specOf('app', { replicas }, original)), 'app', change).pass(seconds, 10)
        assertFirstCommand(look(seen), ROLLBACK)
        assert.equal(
          seen
            .json()
            .advice.flatMap(({ commands }) => commands)
            .find(changesSwarm),
          ROLLBACK,
        )
      })

  for (const [image, seconds] of [
    ['crash:1', 60],
    ['leak:1', 3 * 370],
  ])
    test(`${image} in two services of one network`, t => {
      const seen = watch(t, specOf('app', {}, onNetwork), specOf('jobs', {}, onNetwork))
      update(seen, 'jobs', withImage(image)).pass(2)
      update(seen, 'app', withImage(image)).pass(seconds, 10)
      while (countRunning(seen) > 0) seen.pass(1)
      for (const name of ['app', 'jobs'])
        assert.equal(look(seen, name).pageCommands[0], `docker service rollback ${name}`)
    })

  test('also soon after a good one, whose tasks have not run for long', t => {
    const seen = update(watch(t, specOf('app')), 'app', withImage('shop/app:2')).pass(20, 5)
    assertFirstCommand(look(update(seen, 'app', withVariable, withImage('late:1')).pass(280, 10)), ROLLBACK)
  })

  test('also with a constraint, if its lower limit would kill the old image too', t => {
    const seen = watch(t, specOf('app', { hasVolume: true }))
    const tie = template =>
      Object.assign(template.Placement, { Constraints: [`node.id==${seen.swarm.tasks('app')[0].NodeID}`] })
    setBehaviour(seen, 'shop/app:2', {})
    const { commands, hasKey } = look(update(seen, 'app', tie, withImage('shop/app:2'), limitTo(20 * MIB)).pass(60, 10))
    assert.match(commands[0], /--image shop\/app:1 --limit-memory 0 .* --constraint-add node\.hostname==node\d app$/)
    assert.deepEqual([commands[1], hasKey], [ROLLBACK, true])
  })

  test('also if a service on its network is stopped during its slow loop', t => {
    const seen = watch(t, specOf('app', {}, onNetwork), specOf('tool', {}, onNetwork))
    update(seen, 'app', withImage('leak:1')).pass(1_060, 20)
    applyCommand(seen.swarm, 'docker service scale tool=0')
    assertFirstCommand(look(seen.pass(60, 5)), ROLLBACK)
  })

  test('without a word about a service that was stopped long ago', t => {
    const seen = watch(t, specOf('app', {}, onNetwork), specOf('tool', {}, onNetwork))
    applyCommand(seen.swarm, 'docker service scale tool=0')
    update(seen.pass(7_200, 3_600), 'app', withImage('crash:1')).pass(60, 10)
    assert.match(look(seen).page, /^fix: Roll back first: docker/m)
  })

  test('with a condition if no node can run the previous version', t => {
    const seen = watch(t, specOf('app', { constraints: ['node.hostname==node2'] }))
    update(seen, 'app', withImage('crash:1'), template => Object.assign(template, { Placement: {} })).pass(30, 10)
    seen.swarm.changeNode('node2', { Availability: 'drain' })
    assert.match(look(seen.pass(30, 10)).page, /^fix: Roll back first, if a node can run the previous version/m)
  })

  test('without a condition only if a task shows that the previous version has worked', t => {
    const seen = update(watch(t, specOf('app')), 'app', withImage('crash:1')).pass(60, 10)
    assert.match(look(seen).page, /^fix: Roll back first: docker service rollback app$/m)
    const later = new Onlookers(t, seen.swarm).pass(1)
    assert.match(look(later).page, /^fix: Roll back first, if the previous version has worked: docker/m)
  })
})

describe('the last change', () => {
  const reserve = bytes => template => Object.assign(template.Resources, { Reservations: { MemoryBytes: bytes } })

  test('of a mistyped reservation is shown, and gets neither a computed value nor fewer replicas', t => {
    const seen = watch(t, specOf('app', { replicas: 3, memoryBytes: 64 * MIB }))
    const { page, doctor, commands, pageCommands } = look(update(seen, 'app', reserve(2 ** 37)).pass(180, 30))
    assert.match(page, /^changed: (?:3 min|179 s) ago: memory reservation 64 MiB → 128 GiB$/m)
    assert.deepEqual([commands, pageCommands], [[ROLLBACK], [ROLLBACK]])
    assert.match(doctor, /^Or reserve less memory.*No rollback afterwards/m)
  })

  test('gets only as many replicas as fit with the raised reservation', t => {
    const seen = watch(t, specOf('app', { replicas: 6, memoryBytes: 64 * MIB }))
    const { commands } = look(update(seen, 'app', reserve(5e9)).pass(180, 30))
    assert.deepEqual(commands, [ROLLBACK, 'docker service scale app=3'])
  })

  test('names networks and secrets, masks values, and copies no arguments', t => {
    const seen = watch(t, specOf('app'))
    const { ID } = seen.swarm.call('POST', '/secrets/create', { Name: 'key-2', Data: 'eA==' }).value
    const File = { Name: 'key-2', UID: '0', GID: '0', Mode: 0o444 }
    update(seen, 'app', withImage('crash:1'), withVariable, (template, spec) => {
      Object.assign(template.ContainerSpec, {
        Args: ['serve', 'x7'],
        Secrets: [{ SecretID: ID, SecretName: 'key-2', File }],
      })
      Object.assign(spec.Labels, { team: 'shop', 'com.docker.stack.image': 'crash:1' })
    })
    const changed = look(seen.pass(30, 10)).facts.find(({ label }) => label === 'changed')
    assert.match(textOfFact(changed), /ago: image shop\/app:1 → crash:1, .*label team added \(shop\)$/)
    for (const part of [/secret key-2 added/, /environment PASSWORD added/, /serve x7/])
      assert.match(textOfFact(changed), part)
    assert.doesNotMatch(textOfFact(changed), /new-one|stack\.image/)
    assert.doesNotMatch(changed.copies, /new-one|x7/)
    assert.equal(changed.maxRows, 3)
  })

  test('is not shown for a slot that has lost its node after an hour of work', t => {
    const seen = update(watch(t, specOf('app', { constraints: ['node.hostname==node2'] })), 'app', withVariable)
    assert.match(look(seen.pass(4_000, 1_000)).page, /^changed/m)
    seen.swarm.strike('node2', 'poweroff')
    assert.doesNotMatch(look(seen.pass(60, 10)).page, /^changed/m)
  })

  test('before the start is an event, and a service at 0 says since when', t => {
    const before = watch(t, specOf('app', { replicas: 2 }), specOf('mail'))
    applyCommand(before.swarm, 'docker service scale app=0')
    update(before, 'mail', withImage('shop/mail:2'), withVariable).pass(180, 60)
    const seen = new Onlookers(t, before.swarm).pass(1)
    assert.match(seen.screen('7'), /:\d\d:01 +app scaled 2 → 0/)
    assert.match(seen.screen('7'), /:\d\d:01 +mail updated: image mail 1 → 2, environment PASSWORD added/)
    assert.match(seen.screen(), /No problems.*Slots of app.*Scaled to 0 replicas 3 min ago/s)
    update(seen, 'app', withVariable).pass(120, 60)
    assert.match(seen.screen(), /Scaled to 0 replicas 2 min ago or earlier/)
    assert.deepEqual(seen.screen('7').match(/app (?:updated:|scaled)/g), ['app scaled'])
  })
})

describe('a deploy with a constraint and a crashing image', () => {
  function deployBoth(context) {
    const seen = watch(context, specOf('app', { hasVolume: true }))
    const { NodeID } = seen.swarm.tasks('app')[0]
    const tie = template => Object.assign(template.Placement, { Constraints: [`node.id==${NodeID}`] })
    return update(seen, 'app', withImage('crash:1'), tie).pass(60, 10)
  }

  test('returns to the image that has worked, and keeps the constraint', t => {
    const seen = deployBoth(t)
    const found = look(seen)
    assertFirstCommand(found, 'docker service update --no-resolve-image --image shop/app:1 app')
    assert.ok(!found.commands.includes(ROLLBACK))
    assert.match(found.doctor, /^Return to shop\/app:1, .*app can't return to its previous settings/)
    applyCommand(seen.swarm, found.commands[0])
    assert.equal(seen.pass(400, 100).status().code, 0)
  })

  test('keeps the rollback with its warning if no task shows that image, and has no step before it', t => {
    const found = look(new Onlookers(t, deployBoth(t).swarm).pass(1))
    assertFirstCommand(found, ROLLBACK)
    assert.match(found.doctor, /^Roll back first, if .* Warning: app may start empty on another node/)
    assert.doesNotMatch(found.doctor, /First limit/)
    assert.match(found.doctor, /^Or resume the update .*No rollback afterwards/m)
  })
})

describe('a client that crashes', () => {
  const loseDb = ({ swarm }) => swarm.strike('node3', 'poweroff')
  const crashOf = (seen, name) => {
    const task = seen.swarm.tasks(name).find(({ Status }) => Status.State === 'running')
    if (task) seen.swarm.simulator.inject({ kind: 'kill-container', taskId: task.ID, exitCode: 1 })
  }

  function crashClient(context, { workSeconds = 600, join = onNetwork, breakDb = loseDb, delaySeconds = 5 }) {
    const app = specOf('app', { constraints: ['node.hostname==node2'] }, onNetwork)
    const seen = watch(context, app, specOf('db', { constraints: ['node.hostname==node3'] }, join))
    update(seen, 'app', withVariable).pass(workSeconds, 60)
    breakDb(seen)
    seen.pass(delaySeconds, delaySeconds)
    for (let round = 0; round < 12; round++) {
      crashOf(seen, 'app')
      seen.pass(8, 8)
    }
    return look(seen)
  }

  function loopDb(seen) {
    setBehaviour(seen, 'shop/db:1', exits(1_000))
    crashOf(seen, 'db')
  }

  for (const [event, breakDb] of [
    ['has lost its node', loseDb],
    ['is in a crash loop', loopDb],
    ['was scaled to 0', ({ swarm }) => applyCommand(swarm, 'docker service scale db=0')],
  ])
    test(`names a database that ${event}, and has no rollback`, t => {
      const found = crashClient(t, { breakDb })
      assert.match(found.page, /^cause: db may be the cause: it went down just before these crashes/m)
      assert.match(found.frame, /db may be the cause/)
      assert.match(found.doctor, /^First find out why db is down/)
      assert.doesNotMatch(found.frame, /failing after the update/)
      assertNoRollback(found)
    })

  function loseDbLater(seen) {
    crashOf(seen, 'app')
    seen.pass(10, 10)
    loopDb(seen)
  }

  for (const [reason, options] of [
    ['its version has worked for only three minutes', { workSeconds: 180 }],
    ['the database shares no network with it', { join: () => {} }],
    ['the database went down long before', { delaySeconds: 600 }],
    ['the database went down after its first crash', { breakDb: loseDbLater }],
    ['the database has a bad update', { breakDb: seen => update(seen, 'db', withImage('crash:1')) }],
    ['the database runs again', { breakDb: seen => crashOf(seen, 'db') }],
  ])
    test(`keeps its conditional rollback if ${reason}`, t => {
      const found = crashClient(t, options)
      assert.doesNotMatch(found.page, /may be the cause/)
      assert.match(found.page, /^fix: If the last update is the cause, roll it back/m)
      assertFirstCommand(found, ROLLBACK)
    })
})

describe('a crashing image that is deployed twice', () => {
  const OLD = `shop/app:1@sha256:${'a'.repeat(64)}`
  const force = template => Object.assign(template, { ForceUpdate: 1 })

  function deployTwice(context, again) {
    const seen = watch(context, specOf('app', {}, withImage(OLD)))
    update(seen, 'app', withImage('slow:1')).pass(60, 10)
    return update(seen, 'app', again).pass(60, 10)
  }

  for (const [change, again] of Object.entries({ 'a variable': withVariable, 'a force update': force }))
    test(`with ${change} returns to the digest that has worked`, t => {
      const seen = deployTwice(t, again)
      const found = look(seen)
      assert.match(found.page, /^fix: Return to shop\/app:1, which has worked/m)
      assertFirstCommand(found, `docker service update --no-resolve-image --image ${OLD} app`)
      applyCommand(seen.swarm, found.commands[0])
      assert.equal(seen.pass(400, 100).status().code, 0)
    })

  for (const [limit, isWarned] of [
    [50 * MIB, true],
    [0, false],
  ])
    test(`returns to it ${isWarned ? 'with a warning under a new' : 'without a warning if there is no'} memory limit`, t => {
      const seen = update(watch(t, specOf('app')), 'app', withImage('typo:1')).pass(60, 10)
      update(seen, 'app', withVariable, ({ Resources }) => Object.assign(Resources, { Limits: { MemoryBytes: limit } }))
      const [first] = look(seen.pass(60, 10)).doctor.split('\n')
      assert.match(first, /^Return to shop\/app:1/)
      assert.equal(first.includes('this image has run only with a higher memory limit'), isWarned)
    })

  test('does not return to a tag that names the crashing build', t => {
    const seen = watch(t, specOf('app'))
    setBehaviour(seen, 'shop/app:1', exits(1_000))
    update(seen, 'app', withImage(OLD)).pass(60, 10)
    assert.doesNotMatch(look(update(seen, 'app', withVariable).pass(60, 10)).page, /Return to/)
  })

  test('does not return to an image that has crashed since, in the previous version', t => {
    const seen = watch(t, specOf('app'))
    setBehaviour(seen, 'shop/app:1', exits(1_000))
    update(seen, 'app', withVariable).pass(60, 10)
    assert.doesNotMatch(look(update(seen, 'app', withImage('crash:1')).pass(60, 10)).page, /--image/)
  })

  const mountAt =
    Target =>
    ({ ContainerSpec }) =>
      Object.assign(ContainerSpec.Mounts[0], { Target })
  const watchPostgres = context =>
    watch(
      context,
      specOf('app', { hasVolume: true, constraints: ['node.hostname==node2'] }, template => {
        withImage('postgres:16')(template)
        mountAt('/var/lib/postgresql/data')(template)
      }),
    )

  test('returns to an older database with the warnings of its rollback', t => {
    const seen = update(watchPostgres(t), 'app', withImage('postgres:15')).pass(600, 300)
    const listWarnings = operation =>
      findRisks([{ ...operation, ...serviceOn(seen.swarm, 'app') }], seen.app.state.swarm.reading.cluster).flatMap(
        ({ kind, text }) => (kind === 'data-unreadable' ? text : []),
      )
    assert.match(listWarnings({ kind: 'roll-back' }).join(), /the files are from version 15/)
    assert.deepEqual(listWarnings({ kind: 'change-image', image: 'postgres:16' }), listWarnings({ kind: 'roll-back' }))
    update(seen, 'app', withImage('postgres:17')).pass(60, 10)
    assert.match(look(update(seen, 'app', withVariable).pass(60, 10)).page, /^fix: Return to postgres:15,/m)
  })

  test('does not return to an image that had its data at another path', t => {
    const seen = update(watchPostgres(t), 'app', withImage('postgres:17'), mountAt('/var/lib/postgresql')).pass(60, 10)
    assert.doesNotMatch(look(update(seen, 'app', withVariable).pass(60, 10)).page, /Return to/)
  })
})

describe('an update that pauses after one failure', () => {
  const pause = (context, replicas, seconds) =>
    look(update(watch(context, specOf('app', { replicas })), 'app', withImage('stumble:1')).pass(seconds, 5))

  test('gets no order once all slots have run for 30 s', t => {
    const { page, doctor } = pause(t, 1, 50)
    assert.match(page, /^: All tasks run the new version, and have outlived the failed one/m)
    assert.match(page, /^fix: Resume it if the new version works$/m)
    assert.match(
      doctor,
      /^Resume it if the new version works\. Warning: No rollback afterwards.*\nOr roll back if the new version does not work/,
    )
    assert.doesNotMatch(page + doctor, /first/)
  })

  test('is rolled back first before that, and while old tasks run', t => {
    for (const found of [pause(t, 1, 30), pause(t, 3, 50)]) assert.match(found.page, /^fix: Roll back first/m)
  })
})

describe('a task that is rejected for a path', () => {
  /** The simulator rejects on all nodes, so the only node with the path takes no task meanwhile. */
  function reject(context, options, ...changes) {
    const seen = watch(context, specOf('app', options))
    const home = seen.swarm.nodes().find(({ ID }) => ID === seen.swarm.tasks('app')[0].NodeID).Description.Hostname
    setBehaviour(seen, 'shop/app:1', { prepareError: NO_PATH })
    seen.swarm.changeNode(home, { Availability: 'pause' })
    update(seen, 'app', withVariable, ...changes).pass(60, 5)
    seen.swarm.changeNode(home, { Availability: 'active' })
    seen.app.pass(5_000).answer(readingOf(seen.swarm))
    return { seen, home }
  }

  test('that the previous version has too gets the node where it ran, and no rollback', t => {
    const { seen, home } = reject(t, { path: '/srv/app' })
    const found = look(seen)
    assert.match(found.page, new RegExp(`^fix: Limit app to ${home}, where it has run with this path`, 'm'))
    assertFirstCommand(found, `docker service update --constraint-add node.hostname==${home} app`)
    assertNoRollback(found)
    assert.doesNotMatch(found.page, /If it has run/)
  })

  test('gets neither without a history', t => {
    const found = look(new Onlookers(t, reject(t, { path: '/srv/app' }).seen.swarm).pass(0.1, 0.1))
    assertNoRollback(found)
    assert.match(found.page, /^fix: If it has run, check the path there/m)
  })

  const addPath = ({ ContainerSpec }) =>
    Object.assign(ContainerSpec, { Mounts: [{ Type: 'bind', Source: '/srv/app', Target: '/app' }] })
  const untie = template => Object.assign(template.Placement, { Constraints: [] })

  for (const [reason, options, ...changes] of [
    ['the update has added it', {}, addPath],
    ['old tasks still run', { path: '/srv/app', replicas: 3 }],
    ['the update has removed a constraint', { path: '/srv/app', constraints: ['node.hostname==node2'] }, untie],
  ])
    test(`keeps its rollback if ${reason}`, t =>
      assertFirstCommand(look(reject(t, options, ...changes).seen), ROLLBACK))
})

test('the rollback of an update whose pull is stuck has no warning that the node rejected this version', t => {
  const swarm = simulatedSwarm({ managers: 1, engines: ['29.7.2'] })
  swarm.create(specOf('app', { replicas: 3, maxReplicasPerNode: 1 }))
  swarm.pass(MINUTE_MS)
  for (const machine of Object.values(swarm.simulator.world.machines)) machine.isDnsBroken = true
  const seen = update(new Onlookers(t, swarm), 'app', withImage('shop/app:2')).pass(120, 10)
  assert.match(look(seen).page, /^cause: node\d can't resolve/m)
  const rollback = { kind: 'roll-back', ...serviceOn(swarm, 'app') }
  const risks = findRisks([rollback], seen.app.state.swarm.reading.cluster, rehearseOn(swarm, [rollback]))
  assert.doesNotMatch(risks.map(({ text }) => text).join('\n'), /rejected/)
})

test('a rollback to the same missing image is not advised', t => {
  const seen = watch(t, specOf('app'))
  setBehaviour(seen, 'shop/app:1', { prepareError: 'No such image: shop/app:1' })
  assertNoRollback(look(update(seen, 'app', withVariable).pass(60, 10)))
})

test('a job is not returned to its old image, which would run again', t => {
  const seen = watch(t)
  seen.swarm.create({
    ...specOf('app', { restart: { Condition: 'on-failure' } }, withImage('done:1')),
    Mode: { ReplicatedJob: {} },
  })
  update(seen.pass(90, 10), 'app', withImage('crash:1')).pass(30, 10)
  const { page } = look(update(seen, 'app', withVariable).pass(30, 10))
  assert.match(page, /^problem: . Keeps crashing/m)
  assert.doesNotMatch(page, /Return to/)
})

test('a rollback whose image is gone is repaired by a second one', t => {
  const seen = watch(t, specOf('app'))
  update(seen, 'app', withImage('shop/app:2')).pass(2 * 86_400, 86_400)
  setBehaviour(seen, 'shop/app:1', { prepareError: 'No such image: shop/app:1' })
  applyCommand(seen.swarm, ROLLBACK)
  const found = look(seen.pass(60, 10))
  assert.match(found.page, /^fix: Roll back again: the newer version has worked/m)
  assertFirstCommand(found, ROLLBACK)
})

describe('a version that has worked, and has crashed later', () => {
  const MAY_FAIL = /The previous version may fail too: its tasks have crashed/
  const AGAIN = /^If the newer version crashed for an outside reason, roll back again/

  function crashAll({ swarm }) {
    for (const { ID, Status } of swarm.tasks('app'))
      if (Status.State === 'running') swarm.simulator.inject({ kind: 'kill-container', taskId: ID, exitCode: 1 })
  }

  /** Version 2 works for ten minutes. Then it crashes after `afterMs`, and version 1 after `olderMs`. */
  function breakBoth(context, { replicas = 1, afterMs = 1_000, olderMs = afterMs } = {}) {
    const seen = update(watch(context, specOf('app', { replicas })), 'app', withImage('shop/app:2')).pass(600, 60)
    setBehaviour(seen, 'shop/app:2', exits(afterMs))
    setBehaviour(seen, 'shop/app:1', exits(olderMs))
    crashAll(seen)
    return seen.pass(30 + (3 * afterMs) / 1_000, 5)
  }

  const listRollbackRisks = seen =>
    findRisks([{ kind: 'roll-back', ...serviceOn(seen.swarm, 'app') }], seen.app.state.swarm.reading.cluster)
      .map(({ text }) => text)
      .join('\n')

  test('is the first fix of a rollback that fails, and a resume warns that it ends this way back', t => {
    const seen = breakBoth(t)
    applyCommand(seen.swarm, ROLLBACK)
    setBehaviour(seen, 'shop/app:2', { exit: null })
    const found = look(seen.pass(60, 5))
    assertFirstCommand(found, ROLLBACK)
    const [first, ...others] = found.doctor.split('\n')
    assert.match(first, AGAIN)
    assert.match(first, MAY_FAIL)
    assert.match(others.join('\n'), /^Or resume .*No rollback afterwards: app can't return to shop\/app:2/m)
    const { Version, Spec } = seen.swarm.call('GET', '/services/app').value
    const path = `/services/app/update?version=${Version.Index}&rollback=previous`
    assert.doesNotMatch(printPlan(planRequests(seen.swarm, ({ call }) => call('POST', path, Spec))), /can't return/)
    applyCommand(seen.swarm, ROLLBACK)
    assert.equal(seen.pass(400, 100).status().code, 0)
  })

  test('keeps the warning of the resume if Swarm has deleted the tasks that have worked', t => {
    const seen = breakBoth(t, { replicas: 3 })
    applyCommand(seen.swarm, ROLLBACK)
    const later = new Onlookers(t, seen.pass(20, 5).swarm).pass(1)
    assert.match(look(later).doctor, /resume .*No rollback afterwards/i)
  })

  for (const options of [{}, { replicas: 3 }, { afterMs: 25_000 }, { afterMs: 70_000 }, { olderMs: 70_000 }])
    test(`is tried once if the outside cause lasts: ${JSON.stringify(options)}`, t => {
      const seen = breakBoth(t, options)
      const steps = [1, 2, 3].map(() => {
        const found = look(seen)
        if (found.commands[0] !== undefined) applyCommand(seen.swarm, found.commands[0])
        seen.pass(30 + (3 * (options.olderMs ?? options.afterMs ?? 1_000)) / 1_000, 5)
        return found
      })
      assert.match(steps[0].doctor, /^If the last update is the cause, roll it back/)
      assert.match(steps[1].doctor, AGAIN)
      for (const found of [steps[2], look(seen)]) {
        assertNoRollback(found)
        assert.doesNotMatch(found.doctor, /Return to/)
      }
    })

  for (const [what, crashes, seconds, isWarned] of [
    ['its last tasks have crashed', 3, 10, true],
    ['it has run well after its crashes', 3, 120, false],
    ['it has run well after a single crash', 1, 900, false],
  ])
    test(`${isWarned ? 'may fail too' : 'gets no warning'} if ${what}`, t => {
      const seen = watch(t, specOf('app'))
      for (let count = 0; count < crashes; count++) {
        crashAll(seen)
        seen.pass(10, 5)
      }
      update(seen.pass(seconds, 10), 'app', withImage('crash:1')).pass(60, 5)
      assertFirstCommand(look(seen), ROLLBACK)
      assert.equal(MAY_FAIL.test(listRollbackRisks(seen)), isWarned)
    })
})

describe('an update after a rollback', () => {
  const force = template => Object.assign(template, { ForceUpdate: 1 })

  for (const [what, change, behaviour, isWarned] of [
    ['that fails', withImage('shop/app:2'), exits(1_000), true],
    ['that works', withImage('shop/app:2'), {}, false],
    [
      'whose tasks have outlived a crash',
      withImage('shop/app:2'),
      exits(1_000, { exitPattern: [true, ...Array(50).fill(false)] }),
      false,
    ],
    ['of a force update', force, exits(1_000), false],
  ])
    test(`${what} ${isWarned ? 'loses a' : 'has no'} way back`, t => {
      const seen = update(watch(t, specOf('app')), 'app', change).pass(600, 60)
      setBehaviour(seen, 'shop/app:1', behaviour)
      applyCommand(seen.swarm, ROLLBACK)
      const { cluster } = seen.pass(60, 5).app.state.swarm.reading
      const risks = findRisks([{ kind: 'force-update', ...serviceOn(seen.swarm, 'app') }], cluster)
      assert.equal(
        risks.some(({ kind }) => kind === 'loses-rollback'),
        isWarned,
      )
    })
})
