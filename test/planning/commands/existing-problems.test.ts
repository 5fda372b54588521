import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { judgePlan } from '../../../source/operations/commands/command-plan.ts'
import { planRequests, printPlan, withContainer, withTaskSettings } from '../../helpers/operations/command-plans.ts'
import { formatGaps, onNode, rehearseOn, serviceIdIn } from '../../helpers/planning-builders.ts'
import { serviceSpec, simulatedSwarm } from '../../helpers/simulated-swarm.ts'

const exitAfter = ms => ({ exit: { chance: 1, afterMs: [ms, ms], code: 1 } })

const toHostPorts = ports => ({
  Ports: ports.map(port => ({ TargetPort: port, PublishedPort: port, PublishMode: 'host' })),
})

function createSwarm(behaviour, options = {}, seed = 1) {
  const swarm = simulatedSwarm({ images: { broken: behaviour }, seed })
  swarm.changeNode('node4', { Labels: { disk: 'ssd' } })
  swarm.call('POST', '/networks/create', { Name: 'inner', Driver: 'overlay' })
  swarm.create(
    withTaskSettings({ Networks: [{ Target: 'inner' }] })({
      ...serviceSpec('app', { image: 'broken', ...options }),
      EndpointSpec: toHostPorts(options.ports ?? []),
    }),
  )
  swarm.create(serviceSpec('web', { replicas: 2 }))
  swarm.pass(90_000 + 1_700 * seed)
  return swarm
}

describe('trouble that was there before', () => {
  const troubles = [
    ['a missing image', { isMissing: true }, {}, /No such image/],
    ['a missing image in many slots', { isMissing: true }, { replicas: 7, restart: { Delay: 1e9 } }, /No such image/],
    ['a missing image on every node', { isMissing: true }, { replicas: 'global' }, /No such image/],
    ['a fast crash loop', exitAfter(500), { replicas: 3 }, /non-zero exit \(1\)/],
    ['a slow crash loop', exitAfter(20_000), {}, /non-zero exit \(1\)/],
    ['a crash with a long restart delay', exitAfter(500), { restart: { Delay: 7200e9 } }, /non-zero exit \(1\)/],
    ['used-up restarts', exitAfter(500), { restart: { MaxAttempts: 2 } }, /non-zero exit \(1\)/],
    ['a task without a place', {}, { constraints: ['node.labels.gpu==yes'] }, /node\.labels\.gpu==yes/],
  ]
  const commands = [
    ['the same spec', client => client.changeService('app', spec => spec), 'unchanged'],
    ['its label', client => client.changeService('app', spec => ({ ...spec, Labels: { a: 'b' } })), 'changes'],
    ['a label of a node', client => client.changeNode('node1', { Labels: { a: 'b' } }), 'changes'],
    ['another service', client => client.changeService('web', withContainer({ Image: 'redis:9' })), 'changes'],
  ]
  for (const [trouble, behaviour, options, error] of troubles) {
    test(`${trouble} is a warning with its error, and changes no result`, () => {
      for (const seed of [1, 2]) {
        const swarm = createSwarm(behaviour, options, seed)
        for (const [name, command, result] of commands) {
          const plan = planRequests(swarm, command)
          const printed = `${name}\n${printPlan(plan)}`
          assert.equal(judgePlan(plan), result, printed)
          assert.ok(plan.durationMs < 30_000, printed)
          assert.partialDeepStrictEqual(plan.advice, [{ kind: 'existing-problem', services: ['app'] }])
          assert.match(plan.advice[0].text, error)
        }
      }
    })
  }

  test('is no warning if the command removes the service', () => {
    assert.deepEqual(
      planRequests(createSwarm({ isMissing: true }), ({ call }) => call('DELETE', '/services/app')).advice,
      [],
    )
  })

  test('does not excuse more tasks without a place', () => {
    const swarm = createSwarm({}, { constraints: ['node.labels.gpu==yes'] })
    const scale = spec => ({ ...spec, Mode: { Replicated: { Replicas: 2 } } })
    assert.equal(judgePlan(planRequests(swarm, client => client.changeService('app', scale))), 'harmful')
  })
})

describe('a service that keeps failing', () => {
  const noPath = {
    isMissing: true,
    prepareError: 'invalid mount config for type "bind": bind source path does not exist: /srv',
  }
  const portInUse = { startError: 'Bind for 0.0.0.0:80 failed: port is already allocated' }
  const pinned = { ports: [80], constraints: ['node.labels.disk==ssd'] }
  const moveLabel = client => [
    client.changeNode('node5', { Labels: { disk: 'ssd' } }),
    client.changeNode('node4', { Labels: {} }),
  ]
  const sendLogin = client => [client.logIn(), client.changeService('app', spec => spec)]
  const setPorts =
    (...ports) =>
    client =>
      client.changeService('app', spec => ({ ...spec, EndpointSpec: toHostPorts(ports) }))
  const addVariable = client => client.changeService('app', withContainer({ Env: ['A=b'] }))

  for (const [name, behaviour, command, isFixed] of [
    ['a private image gets a login', { isPrivate: true }, sendLogin, true],
    ['a crash gets a login', exitAfter(500), sendLogin, false],
    ['a missing path gets another node', noPath, moveLabel, true],
    ['a crash gets another node', exitAfter(500), moveLabel, false],
    ['a port in use gets another node', portInUse, moveLabel, true],
    ['a port in use gets another port', portInUse, setPorts(81), true],
    ['a port in use gets a second port', portInUse, setPorts(80, 443), false],
    ['a missing image gets another variable', { isMissing: true }, addVariable, false],
    ['a crash gets another variable', exitAfter(500), addVariable, true],
  ]) {
    test(`${isFixed ? 'is presumed to start' : 'still fails'} if ${name}`, () => {
      const plan = planRequests(createSwarm(behaviour, pinned), command)
      const printed = printPlan(plan)
      assert.equal(/keep failing|! app/.test(printed), !isFixed, printed)
      assert.equal(/Assumed fixed: app/.test(printed), isFixed, printed)
      if (isFixed) assert.equal(judgePlan(plan), 'changes', printed)
    })
  }

  test('ends badly if a login resumes an update to an image that may not exist', () => {
    const swarm = createSwarm({ isMissing: true })
    swarm.changeService('web', withContainer({ Image: 'broken' }))
    swarm.pass(60_000)
    assert.equal(
      judgePlan(planRequests(swarm, client => [client.logIn(), client.changeService('web', spec => spec)])),
      'harmful',
    )
  })

  test('is presumed to start in the question of a drain of the node that lacks its path', () => {
    const swarm = createSwarm(noPath, pinned)
    swarm.changeNode('node5', { Labels: { disk: 'ssd' } })
    const { moves } = rehearseOn(swarm, [onNode(swarm, 'drain', 'node4')])
    assert.partialDeepStrictEqual(moves, [{ task: 'app.1', fails: 'before' }])
  })

  test('is presumed to start in the question of a rollback of the setting that broke it', () => {
    const swarm = createSwarm({})
    swarm.changeService('app', withContainer({ Command: ['sh', '-c', 'exit 1'] }))
    swarm.pass(60_000)
    const plan = rehearseOn(swarm, [{ kind: 'roll-back', name: 'app', serviceId: serviceIdIn(swarm, 'app') }])
    assert.partialDeepStrictEqual(plan, { moves: [{ fails: 'before' }], updates: [{ state: 'rollback_completed' }] })
    assert.deepEqual(formatGaps(plan), [])
  })
})
