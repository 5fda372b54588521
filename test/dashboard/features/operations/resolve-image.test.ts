import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { askAboutCommand } from '../../../../source/operations/commands/ask-command.ts'
import { judgePlan } from '../../../../source/operations/commands/command-plan.ts'
import { parseDeploy } from '../../../../source/operations/commands/user-command.ts'
import { appWith } from '../../../helpers/dashboard/app.ts'
import { carryOut } from '../../../helpers/operations/carry-out.ts'
import { planRequests } from '../../../helpers/operations/command-plans.ts'
import { changeImage, readingOf, rehearseOn } from '../../../helpers/planning-builders.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'
import { serviceSpec, simulatedSwarm } from '../../../helpers/simulated-swarm.ts'
import { startDashboard } from '../../../helpers/start-dashboard.ts'

const API = 'registry.example.com:5000/finance/billing/api'
const [OLD, NEW] = ['a1', 'b2'].map(digits => `sha256:${digits.repeat(32)}`)
const FOUND = { kind: 'found', digest: NEW, platforms: [{ Architecture: 'amd64', OS: 'linux' }] }
const [MISSING, REFUSED] = [{ kind: 'missing' }, { kind: 'refused' }]
const DOWN = { kind: 'failed', text: 'connection refused', isUnreachable: true }
const [UNUSED, SENT] = [{ kind: 'unused' }, { kind: 'sent' }]
const NO_LOGIN = { kind: 'unavailable', text: 'you have none: run docker login' }

function createSwarm(images = {}, image = `${API}:1.5.0@${OLD}`) {
  const swarm = simulatedSwarm({ images })
  swarm.create(serviceSpec('api', { image, replicas: 2 }))
  swarm.pass(60_000)
  return swarm
}

function ask(line, swarm = createSwarm()) {
  const app = appWith(readingOf(swarm)).happen({ kind: 'resized', columns: 80, rows: 24 })
  app.press(':').type(line).press('enter')
  return {
    app,
    swarm,
    plan: () => app.consider(rehearseOn(swarm, [app.state.swarm.operations.question.question.action])),
    screen: () => frameOf(app.state).replace(/[\s┃\\]+/g, ' '),
    sent: () => app.effects.flatMap(effect => (effect.kind === 'operate' ? effect.operation : [])),
  }
}

describe('a new image', () => {
  test('is pinned, and the question and the event show what differs', () => {
    const { app, swarm, plan, screen, sent } = ask('image api :1.6.0')
    assert.match(screen(), /Asking the registry…/)
    app.lookUp(FOUND)
    plan()
    assert.match(screen(), /Image: api 1\.5\.0 → 1\.6\.0 Replaces 2 tasks/)
    assert.ok(screen().includes(`$ docker service update --image ${API}:1.6.0 api`), screen())
    assert.doesNotMatch(screen(), /registry-auth/)
    app.press('y')
    carryOut(swarm, sent()[0])
    const { ContainerSpec, Placement } = swarm.services()[0].Spec.TaskTemplate
    assert.deepEqual([ContainerSpec.Image, Placement.Platforms], [`${API}:1.6.0@${NEW}`, FOUND.platforms])
    assert.ok(app.readNext(readingOf(swarm)).journal().includes('api image 1.5.0 → 1.6.0'))
  })

  test('may be a newer build of the same tag, but not the same build', () => {
    const { app, plan, screen } = ask('image api :1.5.0')
    app.lookUp(FOUND)
    plan()
    assert.match(screen(), /api 1\.5\.0@a1a1a1a1a1a1 → 1\.5\.0@b2b2b2b2b2b2 Replaces 2 tasks/)
    const same = ask('image api :1.5.0').app.lookUp({ ...FOUND, digest: OLD })
    assert.match(same.notice, /api already has the image api:1\.5\.0@a1a1a1a1a1a1$/)
  })

  for (const [line, Architecture, hasDigest, difference] of [
    ['image api :1.5.0', 'amd64', true],
    ['update api --image :1.5.0 --env-add A=1', 'amd64', true],
    ['image api :1.6.0', 'amd64', false, "doesn't pin the image"],
    ['image api :1.5.0', 'arm64', true, 'keeps the old platforms'],
  ]) {
    test(`has a command for each docker CLI, or names the difference: ${line} for ${Architecture}`, () => {
      const { app, screen } = ask(line)
      app.lookUp({ ...FOUND, platforms: [{ Architecture, OS: 'linux' }] }).press('?')
      assert.equal(app.state.swarm.operations.question.question.commands[0].includes(`@${NEW}`), hasDigest)
      assert.equal(/With docker CLI 29, the command ((?:\S+ ){3}\w+)/.exec(screen())?.[1], difference)
    })
  }

  test('shows no digest where the tag says enough, also in the details and for a force update', () => {
    for (const line of ['image api :1.6.0', 'force api']) {
      const { app, plan, screen } = ask(line)
      if (line.startsWith('image')) app.lookUp(FOUND)
      plan()
      app.press('?')
      assert.match(screen(), /Assumes that \S+ starts|Image stays the same/)
      assert.doesNotMatch(screen(), /\d@/)
    }
    const { app, plan, screen } = ask('image api :1.5.0')
    app.lookUp(FOUND)
    plan()
    app.press('?')
    assert.match(screen(), /1\.5\.0@a1a1a1a1a1a1 → \S+@b2b2b2b2b2b2/)
  })

  test('is presumed to start if only the old build of its tag fails', () => {
    const swarm = createSwarm({ [API]: { exit: { chance: 1, afterMs: [500, 500], code: 1 } } })
    const { updates } = rehearseOn(swarm, [changeImage(swarm, 'api', `${API}:1.5.0@${NEW}`)])
    assert.equal(updates[0].state, 'completed')
  })

  test('for another platform has no place', () => {
    const { app, plan, screen } = ask('image api :1.6.0')
    app.lookUp({ ...FOUND, platforms: [{ Architecture: 's390x', OS: 'linux' }] })
    plan()
    assert.match(screen(), /▲ .*the image is for linux\/s390x/)
  })

  for (const [line, answer, login, expected] of [
    ['image api :1.6.O', MISSING, SENT, /✗ api: registry.example.com:5000 doesn't have this image/],
    ['image api :2', DOWN, UNUSED, /▲ api: the image isn't checked or pinned.*connection refused/],
    ['image api :2', REFUSED, NO_LOGIN, /isn't checked or pinned.*run docker login, then use --with-registry-auth/],
    [
      'image api team/api:2',
      FOUND,
      SENT,
      /the nodes need your login for docker.io.*\[ \] --with-registry-auth Ctrl\+R/,
    ],
    [`create --name b ${API}`, FOUND, SENT, /✗ b: the nodes need your login.*use --with-registry-auth/],
    [`create --name b ${API}`, REFUSED, SENT, /✗ b: \S+ refuses the image. Its name or your login is wrong/],
  ]) {
    test(`:${line} with the answer ${answer.kind} warns, and withdraws an early yes`, () => {
      const { app, plan, screen, sent } = ask(line)
      app.pass(300).press('y').lookUp(answer, login)
      plan()
      assert.match(screen().replace('NEW ', ''), expected)
      assert.deepEqual(sent(), [])
      app.press('y')
      assert.equal(sent().length, 1)
    })
  }

  test('keeps an early yes until the registry has answered', () => {
    const { app, swarm, sent } = ask('image api :2')
    app.pass(300).press('y')
    for (let second = 0; second < 5; second++) app.readNext(readingOf(swarm))
    assert.deepEqual(sent(), [])
    app.lookUp(FOUND, SENT).plan().answer(readingOf(swarm))
    assert.deepEqual([sent()[0].resolution.image, sent()[0].resolution.sendsLogin], [`${API}:2@${NEW}`, false])
  })

  test('ignores the answer to an earlier question', () => {
    const { app, screen } = ask('image api :2')
    const { requestId } = app.effects.find(({ kind }) => kind === 'look-up-image')
    app.press('esc', ':').type('image api :3').press('enter')
    app.happen({ kind: 'image-looked-up', requestId, lookup: { answer: FOUND, login: UNUSED } })
    assert.match(screen(), /Asking the registry…/)
  })

  test('is not looked up any further after Esc', () => {
    assert.ok(ask('image api :2').app.press('esc').asked().includes('cancel-image-lookup'))
  })

  test('that runs although the registry refuses it may be local', () => {
    const { app, screen } = ask('create --name b mine:1', createSwarm({}, 'mine:1'))
    app.lookUp(REFUSED, NO_LOGIN)
    assert.match(screen(), /it starts only on nodes that have it/)
  })

  test('is not looked up with --no-resolve-image', () => {
    const { app, screen } = ask('create --no-resolve-image redis')
    assert.ok(!app.asked().includes('look-up-image 0'))
    assert.match(screen(), /\$ docker service create --no-resolve-image redis/)
  })

  test('keeps a digest on the simulator', async t => {
    const { enter, press, pass, state } = await startDashboard(t, 'real-stacks')
    await enter(':image shop_image-resizer :v3.28')
    await press('y')
    await pass(2000)
    const { service } = state().swarm.reading.cluster.services.find(one => one.service.name === 'shop_image-resizer')
    assert.match(service.image, /:v3\.28@sha256:[\da-f]{64}$/)
  })
})

describe('the login', () => {
  test('is sent after Ctrl+R', () => {
    const { app, screen, sent } = ask(`create --name b ${API}`)
    app.lookUp(FOUND, SENT).press('ctrl+r').lookUp(FOUND, SENT).consider()
    assert.match(screen(), /\$ docker service create --with-registry-auth .*\[x\] --with-registry-auth/)
    assert.doesNotMatch(screen(), /[▲✗] b/)
    app.press('y')
    assert.equal(sent()[0].resolution.sendsLogin, true)
  })

  for (const [title, images, image, expected] of [
    [
      'is presumed for a pinned image that crashes',
      { [API]: { exit: { chance: 1, afterMs: [1, 1], code: 1 } } },
      undefined,
      /^(?!.*login)/,
    ],
    ['is missing if the tasks are rejected', { [API]: { isPrivate: true } }, undefined, /the nodes need your login/],
    ['is doubtful for an image without a digest', {}, `${API}:1`, /the service may have no login/],
  ]) {
    test(`of a service ${title}`, () => {
      const { app, screen } = ask('image api :2', createSwarm(images, image))
      app.lookUp(FOUND, SENT)
      assert.match(screen(), expected)
    })
  }

  test('of a service is replaced only after a warning', () => {
    const { app, screen } = ask('image api :2')
    app.press('ctrl+r').lookUp(REFUSED, SENT)
    assert.match(screen(), /your login is wrong.*▲ Your login replaces any that api has now/)
  })

  test('can be sent with the same image', () => {
    const { app, plan, screen, sent } = ask('image api :1.5.0', createSwarm({ [API]: { isPrivate: true } }))
    const same = { ...FOUND, digest: OLD, platforms: [] }
    app.lookUp(same, SENT).press('ctrl+r').lookUp(same, SENT)
    plan()
    assert.match(screen(), /Image stays the same/)
    app.press('y')
    assert.equal(sent()[0].resolution.sendsLogin, true)
  })

  test('of a service is never replaced by an empty one', () => {
    const { app, screen, sent } = ask('image api :2')
    app.press('ctrl+r').pass(300).press('y').lookUp(FOUND, NO_LOGIN).consider().press('y')
    assert.match(screen(), /needs a login, but you have none: run docker login/)
    assert.deepEqual(sent(), [])
  })

  test('is named in the summary of a deploy that the registry refuses', () => {
    const create = client =>
      ['a', 'b'].map(name => client.call('POST', '/services/create', serviceSpec(name, { image: `${API}:2` })))
    const imageLookups = new Map([[`${API}:2`, { answer: REFUSED, login: UNUSED }]])
    const plan = planRequests(createSwarm(), create, { imageLookups })
    const [risk] = askAboutCommand(parseDeploy('shop stack.yml'), { kind: 'plan', plan }).summary.risks
    assert.match(
      `${risk.weight} ${risk.text}`,
      /^danger Without a login, .* 2 services: press Ctrl\+R for --with-registry-auth, or check the name$/,
    )
    assert.equal(judgePlan(plan), 'changes')
  })
})
