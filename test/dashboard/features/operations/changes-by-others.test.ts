import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { diagnosisOf } from '../../../../source/dashboard/screens/doctor/diagnosis.ts'
import { createSharedSwarm, SERVICES } from './shared-swarm.ts'

const SLOW = { Parallelism: 1, Delay: 5e9 }
const COMMANDS = ['force shop', 'drain-gracefully node4', 'rotate cert ~/new.pem']

/** Confirms the command, and waits until it updates `api`. `web` comes next. */
async function start(t, command, web = {}) {
  const shared = createSharedSwarm(t, { updates: [{}, { ...SLOW, ...web }] })
  const user = shared.open('first')
  await user.run(command)
  await user.confirm()
  shared.passUntil(() => user.session.sent.at(-1)?.endsWith(' api'))
  return { shared, user, finish: () => finish(shared, user) }
}

function finish(shared, user) {
  shared.passUntil(() => !user.isBusy())
  return user.results().join('\n')
}

const readImages = ({ swarm }, name) => {
  const { Spec, PreviousSpec } = swarm.call('GET', `/services/${name}`).value
  return [Spec, PreviousSpec].map(spec => spec.TaskTemplate.ContainerSpec.Image)
}

for (const command of COMMANDS)
  describe(`:${command}, when a pipeline deploys its next service`, () => {
    test('stops at a paused update, and leaves its rollback', async t => {
      const { shared, finish } = await start(t, command)
      shared.deploy('web', 'exits')
      assert.match(finish(), /stopped after \d of \d: web: another update is paused: web\.\d failed/)
      assert.deepEqual(readImages(shared, 'web'), ['app:exits', 'app:1'])
    })

    const nextCommand = { f: ':force web, then :force worker', d: `:${command}`, r: /^:rotate cert \S+new\.pem/ }[
      command[0]
    ]

    test('waits for a good deploy, and leaves its rollback', async t => {
      const { shared, user, finish } = await start(t, command)
      shared.deploy('web', 'good')
      await user.run('operations')
      shared.passUntil(() => /waiting for another update/.test(user.screen()))
      const result = finish()
      assert.deepEqual(readImages(shared, 'web'), ['app:good', 'app:1'])
      if (command.startsWith('rotate')) return assert.match(result, /stopped after 2 of 4: web: deployed since/)
      assert.match(result, /: done in [^;]+; web is left out: a deploy has replaced its tasks$/)
      assert.equal(user.app.notice, 'web is left out: a deploy has replaced its tasks')
      assert.ok(user.session.sent.includes('force-update worker'))
    })

    test('stops at a deploy that keeps the tasks, and names the command that continues', async t => {
      const { shared, user, finish } = await start(t, command)
      shared.swarm.changeService('web', spec => ({ ...spec, Labels: { ...spec.Labels, route: 'new' } }))
      assert.match(finish(), /stopped after \d of \d: web: deployed since the confirmation/)
      assert.equal(shared.swarm.call('GET', '/services/web').value.PreviousSpec.Labels.route, undefined)
      const [text, shown] = user.screen().split('\n').slice(-2)
      assert.match(text, /Stopped to keep the rollback of a new deploy of web. To continue:/)
      assert.match(shown.trim(), RegExp(nextCommand))
      await user.run(shown.trim().split(',')[0].slice(1))
      await user.confirm()
      assert.match(finish(), /: done in [^;]+$|deployed since the confirmation[^\n]*$/)
      assert.ok(user.session.sent.some(request => request.endsWith(' web')))
    })

    for (const [name, change] of Object.entries({
      'a scale': spec => ({ ...spec, Mode: { Replicated: { Replicas: 5 } } }),
      'a deploy that changes nothing': spec => spec,
      'a force update': spec => ({ ...spec, TaskTemplate: { ...spec.TaskTemplate, ForceUpdate: 7 } }),
    }))
      test(`continues after ${name}`, async t => {
        const { shared, user, finish } = await start(t, command)
        shared.swarm.changeService('web', change)
        assert.match(finish(), /: done in [^;]+$/)
        assert.ok(user.session.sent.some(request => request.endsWith(' web')))
      })
  })

test('a graceful maintenance holds at a new deploy, and then leaves that service to the drain', async t => {
  const shared = createSharedSwarm(t)
  const user = shared.open('first')
  await user.maintain('node4', 'g')
  shared.passUntil(() => user.session.sent.includes('force-update api'))
  shared.swarm.changeService('web', spec => ({ ...spec, Labels: { ...spec.Labels, route: 'new' } }))
  shared.passUntil(() => user.now().includes('On hold'))
  assert.match(user.now().replaceAll('\n', ' '), /web has a new deploy, and a force update would lose its rollback/)
  await user.press('W')
  shared.passUntil(() => user.now().includes('Do your work'))
  assert.ok(!user.session.sent.includes('force-update web'))
})

test('a rotation stops at a service that a second person has given another version', async t => {
  const { shared, finish: finishFirst } = await start(t, 'rotate cert ~/new.pem')
  const SecretID = shared.swarm.call('POST', '/secrets/create', { Name: 'cert_v3', Data: btoa('third') }).value.ID
  shared.swarm.changeService('web', spec => {
    Object.assign(spec.TaskTemplate.ContainerSpec.Secrets[0], { SecretID, SecretName: 'cert_v3' })
    return spec
  })
  assert.match(finishFirst(), /stopped after 2 of 4: web: changed by someone else since the confirmation/)
})

describe('the undo of a rotation', () => {
  test('is not offered to a second person whose rotation has changed nothing', async t => {
    const shared = createSharedSwarm(t)
    const [first, second] = [shared.open('first'), shared.open('second')]
    for (const user of [first, second]) await user.run('rotate cert ~/new.pem')
    for (const user of [first, second]) {
      await user.confirm()
      finish(shared, user)
    }
    assert.equal(second.app.notice, 'The rotation has stopped: the cause is in :operations')
    await second.press('Z')
    assert.equal(second.app.state.swarm.operations.question, null)
  })

  test('leaves the services that a colleague has rotated after its stop', async t => {
    const { shared, user, finish: finishFirst } = await start(t, 'rotate cert ~/new.pem')
    await user.run('operations')
    await user.press('x')
    finishFirst()
    const second = shared.open('second')
    await second.run('rotate cert ~/new.pem')
    await second.confirm()
    finish(shared, second)
    await user.run('revert')
    await user.confirm()
    finishFirst()
    const { services } = shared.judge.readWorld()
    assert.deepEqual(
      SERVICES.map(name => services[name].secret),
      ['cert', 'cert_v2', 'cert_v2'],
    )
  })
})

describe('a force update of a stack', () => {
  test('stops if the tasks of a completed deploy fail', async t => {
    const { shared, user, finish } = await start(t, 'force shop', { FailureAction: 'continue', Order: 'stop-first' })
    shared.deploy('web', 'exits')
    assert.match(finish(), /stopped after 1 of 3: web: its tasks fail since another update$/)
    assert.match(user.screen(), /Stopped: web: its tasks fail since another update/)
  })

  test('stops at a failing deploy although the service lacked a task before', async t => {
    const shared = createSharedSwarm(t, { updates: [{}, { FailureAction: 'continue', Order: 'stop-first' }] })
    shared.swarm.changeService('web', spec => ({
      ...spec,
      Mode: { Replicated: { Replicas: 6 } },
      TaskTemplate: { ...spec.TaskTemplate, Placement: { MaxReplicas: 1 } },
    }))
    shared.pass(120)
    const user = shared.open('first')
    await user.run('force shop')
    await user.confirm()
    assert.match(user.confirmations[0], /web already fails/)
    shared.deploy('web', 'exits')
    assert.match(finish(shared, user), /stopped after 1 of 3: web: its tasks fail since another update$/)
  })

  test('continues after Swarm has rolled a deploy back', async t => {
    const { shared, finish } = await start(t, 'force shop', { FailureAction: 'rollback' })
    shared.deploy('web', 'exits')
    assert.match(finish(), /: done in [^;]+$/)
    assert.deepEqual(readImages(shared, 'web'), ['app:1', 'app:1'])
  })

  test('ends its wait with x', async t => {
    const { shared, user } = await start(t, 'force shop')
    shared.deploy('web', 'good')
    await user.run('operations')
    shared.passUntil(() => /waiting for another update of web/.test(user.screen()))
    await user.press('x')
    assert.deepEqual(user.results(), ['force update api, web and worker stopped after 1 of 3: on request'])
  })

  for (const [tag, expected] of [
    ['good', /: done in [^;]+$/],
    ['exits', /stopped after 1 of 3: web: another update is paused/],
  ])
    test(`judges an update to "${tag}" that ran at the confirmation by its later state`, async t => {
      const shared = createSharedSwarm(t, { updates: [{}, { Parallelism: 1, Delay: 60e9 }] })
      shared.deploy('web', tag)
      shared.pass()
      const user = shared.open('first')
      await user.run('force shop')
      await user.confirm()
      assert.match(user.confirmations[0], /Replaces the running update of web/)
      assert.match(finish(shared, user), expected)
    })

  test('resumes a paused update that the confirmation has named', async t => {
    const shared = createSharedSwarm(t)
    shared.deploy('web', 'exits')
    shared.pass(30)
    const user = shared.open('first')
    await user.run('force shop')
    await user.confirm()
    finish(shared, user)
    assert.ok(user.session.sent.includes('force-update web'))
  })
})

test('a graceful drain is not done before the drain of a colleague has moved its tasks', async t => {
  const shared = createSharedSwarm(t, { updates: [{}, { Order: 'stop-first' }, { Order: 'stop-first' }] })
  const user = shared.open('first')
  await user.run('drain-gracefully node4')
  await user.confirm()
  const isUpdated = () => shared.swarm.call('GET', '/services/api').value.UpdateStatus?.State === 'completed'
  shared.passUntil(() => user.session.sent.includes('force-update api'))
  while (!isUpdated()) shared.swarm.pass(100)
  shared.setAvailability('node4', 'drain')
  assert.match(finish(shared, user), /^drain node4 gracefully: done/)
  assert.deepEqual(user.session.sent, ['pause node4', 'force-update api'])
})

describe('the undo of a graceful drain', () => {
  const stop = async user => {
    await user.run('operations')
    await user.press('x')
  }

  test('leaves the drain of a colleague', async t => {
    const { shared, user, finish } = await start(t, 'drain-gracefully node4')
    shared.setAvailability('node4', 'drain')
    await stop(user)
    assert.match(
      finish(),
      /^undo drain node4 gracefully stopped after 0 of 1: node4 was set to drain by someone else$/m,
    )
    assert.equal(shared.readNode('node4').Availability, 'drain')
  })

  test('leaves a paused node that a maintenance has locked', async t => {
    const { shared, user, finish } = await start(t, 'drain-gracefully node4')
    shared.swarm.changeNode('node4', { Labels: { 'swarmtop.maintenance': 'ops@second' } })
    await stop(user)
    assert.match(finish(), /^undo drain .*: a maintenance of node4 has begun$/m)
    assert.equal(shared.readNode('node4').Availability, 'pause')
  })

  for (const [lost, sent] of [
    ['answer', ['pause node4', 'activate node4']],
    ['request', []],
  ])
    test(`reads the swarm again after a lost ${lost}`, async t => {
      const shared = createSharedSwarm(t)
      const user = shared.open('first')
      user.lose = ({ kind }) => (kind === 'pause' ? lost : null)
      await user.run('drain-gracefully node4')
      await user.confirm()
      assert.match(finish(shared, user), /^undo drain node4 gracefully: done/m)
      assert.deepEqual([user.session.sent, shared.readNode('node4').Availability], [sent, 'active'])
    })
})

test('an activation of several nodes stops at a node whose maintenance has begun', async t => {
  const shared = createSharedSwarm(t, { availabilities: { node4: 'drain', node5: 'drain' } })
  const user = shared.open('first')
  user.lose = () => void shared.swarm.changeNode('node5', { Labels: { 'swarmtop.maintenance': 'ops@second' } })
  await user.press('2', 'G', 'up', 'space', 'space', 'a')
  await user.confirm()
  assert.match(finish(shared, user), /stopped after 1 of 2: a maintenance of node5 has begun/)
})

describe('a rollback of several services', () => {
  async function rollBack(t, changeWeb) {
    const shared = createSharedSwarm(t)
    for (const name of SERVICES) shared.deploy(name, 'good')
    shared.pass(60)
    const user = shared.open('first')
    await user.run('services')
    await user.press('space', 'space', 'u')
    await user.confirm()
    changeWeb(shared)
    return [finish(shared, user), user.session.sent]
  }

  test('does not roll back a newer deploy', async t => {
    const [result, sent] = await rollBack(t, shared => shared.deploy('web', 'exits'))
    assert.match(result, /stopped after 1 of 2: web: changed by someone else since the confirmation$/)
    assert.deepEqual(sent, ['roll-back api'])
  })

  test('leaves out a service that has its earlier version back', async t => {
    const [result, sent] = await rollBack(t, shared => shared.deploy('web', '1'))
    assert.match(result, /: done in [^;]+$/)
    assert.deepEqual(sent, ['roll-back api'])
  })
})

describe('half a rotation', () => {
  const hasTip = ({ app }) => diagnosisOf(app.state).some(({ kind }) => kind === 'mixed-versions')

  test('is a tip in the next dashboard, until the rotation is continued', async t => {
    const { shared, user } = await start(t, 'rotate cert ~/new.pem')
    shared.pass(2)
    assert.ok(!hasTip(user))
    user.hangUp()
    const next = shared.open('first')
    shared.pass(30)
    assert.match(next.screen(), /Tip: 2 services have an older version than cert_v2: web, worker/)
    await next.run('rotate cert ~/new.pem')
    await next.confirm()
    assert.match(finish(shared, next), /: done in [^;]+$/)
    assert.ok(!hasTip(next))
  })

  test('is in the result after a lost answer, without the service of that request', async t => {
    const shared = createSharedSwarm(t)
    const user = shared.open('first')
    user.lose = ({ name }) => (name === 'api' ? 'answer' : null)
    await user.run('rotate cert ~/new.pem')
    await user.confirm()
    assert.match(finish(shared, user), /api: no answer.*; web and worker keep the old version$/)
  })

  test('is in the result of an undo that Swarm rolls back', async t => {
    const shared = createSharedSwarm(t, { updates: [{ FailureAction: 'rollback', Parallelism: 1 }] })
    const user = shared.open('first')
    await user.run('rotate cert ~/new.pem')
    await user.confirm()
    shared.pass(2)
    shared.deploy('api', 'exits')
    finish(shared, user)
    await user.run('revert')
    await user.confirm()
    assert.match(finish(shared, user), /^undo the rotation of cert.*; api keeps the new version$/m)
  })

  test('is in the result if a finished service has its old secret back', async t => {
    const { shared, user, finish } = await start(t, 'rotate cert ~/new.pem')
    shared.passUntil(() => user.session.sent.at(-1).endsWith(' web'))
    shared.deploy('api', 'good', { isFromFile: true })
    assert.match(finish(), /: done in [^;]+; api keeps the old version$/)
    assert.ok(hasTip(user))
  })
})
