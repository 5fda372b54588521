import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { listNodesOfEdit } from '../../../../source/dashboard/features/operations/review-edit.ts'
import { restoreLoginSwitch } from '../../../../source/dashboard/state/deploy-logins.ts'
import type { Effect } from '../../../../source/dashboard/state/effect.ts'
import type { Settings } from '../../../../source/dashboard/state/state.ts'
import { acceptedOutcome, type Outcome, refusedOutcome } from '../../../../source/operations/changes/calls.ts'
import { wordsOf } from '../../../../source/operations/commands/user-command.ts'
import type { CommandEnd } from '../../../../source/planning/commands/build-command-plan.ts'
import type { ApiServiceSpec } from '../../../../source/swarm/api/service.ts'
import { AppOnSwarm } from '../../../helpers/dashboard/app-on-swarm.ts'
import {
  type CopyClient,
  planRequests,
  withContainer,
  withTaskSettings,
} from '../../../helpers/operations/command-plans.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'
import { type SimulatedSwarm, serviceSpec, simulatedSwarm } from '../../../helpers/simulated-swarm.ts'
import { setImageBehaviour } from '../../../helpers/simulator/ending-services.ts'

/** The requests of a docker CLI, for the copy and for the swarm. */
type Requests = (client: CopyClient | SimulatedSwarm) => unknown

const inShop = (spec: ApiServiceSpec) => ({ ...spec, Labels: { 'com.docker.stack.namespace': 'shop' } })
const setImages =
  (images: Readonly<Record<string, string>>): Requests =>
  client =>
    Object.entries(images).map(([name, Image]) => client.changeService(name, withContainer({ Image })))
const killContainer = (swarm: SimulatedSwarm, service: string) =>
  swarm.simulator.inject({ kind: 'kill-container', taskId: swarm.tasks(service)[0]?.ID ?? '', exitCode: 1 })
const GOOD = setImages({ shop_api: 'api:2', shop_web: 'web:2' })

/** The dashboard on a simulated swarm. The test stands in for the processes that it starts. */
class Session {
  readonly swarm = simulatedSwarm({
    images: {
      'api:bad': { exit: { chance: 1, afterMs: [1_000, 1_000], code: 1 } },
      once: { exit: { chance: 1, afterMs: [1_000, 1_000], code: 0 } },
      'once:slow': { exit: { chance: 1, afterMs: [40_000, 40_000], code: 0 } },
    },
  })
  readonly on: AppOnSwarm
  readonly effects: Effect[] = []

  constructor(settings: Partial<Settings> = {}) {
    for (const name of ['api', 'web'])
      this.swarm.create(inShop(serviceSpec(`shop_${name}`, { image: `${name}:1`, replicas: 2 })))
    this.swarm.create(serviceSpec('other'))
    this.swarm.pass(60_000)
    this.on = new AppOnSwarm(this.swarm, { settings })
    this.on.onOtherEffect = effect => this.effects.push(effect)
  }

  enter(line: string): this {
    this.on.press(':').type(line).press('enter')
    return this
  }

  /** The commands of the effects of this kind. */
  commands(kind: 'plan-command' | 'run-command'): readonly string[] {
    return this.effects.flatMap(effect => (effect.kind === kind ? wordsOf(effect.command).join(' ') : []))
  }

  plan(requests: Requests, end: Partial<CommandEnd> = {}): this {
    const { requestId } = this.effects.findLast(effect => effect.kind === 'plan-command') ?? assert.fail('no plan')
    const result = { kind: 'plan', plan: planRequests(this.swarm, requests, end), filesDigest: '' } as const
    this.on.app.happen({ kind: 'command-planned', requestId, result })
    this.on.settle()
    return this
  }

  run(requests: Requests, outcome: Outcome = acceptedOutcome()): this {
    const { requestId, operation } = this.effects.findLast(one => one.kind === 'run-command') ?? assert.fail('no run')
    requests(this.swarm)
    this.on.app.happen({ kind: 'operation-answered', requestId, operation, outcome })
    return this
  }

  deploy(requests: Requests): this {
    this.enter('deploy shop stack.yml').plan(requests).on.press('y')
    return this.run(requests)
  }

  waitForJournal(pattern: RegExp): void {
    const readJournal = () => this.on.app.journal().join('\n')
    for (let second = 0; second < 120 && !pattern.test(readJournal()); second++) this.on.pass(1)
    assert.match(readJournal(), pattern)
  }

  get screen(): string {
    return frameOf(this.on.app.state)
  }
}

describe(':deploy', () => {
  test('asks with the plan, runs the same command, and follows the services', () => {
    const session = new Session().enter('deploy shop stack.yml')
    session.on.press('y')
    assert.match(session.screen, /Planning on a copy of the swarm/)
    assert.match(session.plan(GOOD).screen, /Takes about [\s\S]*Changes shop_api and shop_web[\s\S]*Replaces 4 tasks/)
    assert.doesNotMatch(session.screen, /not ready/)
    session.on.press('?')
    assert.match(session.screen, /~ shop_api +image api:1 → api:2/)
    assert.deepEqual(session.commands('run-command'), [])
    session.on.press('y')
    assert.deepEqual(session.commands('run-command'), ['docker stack deploy --compose-file stack.yml shop'])
    assert.deepEqual(session.commands('plan-command'), session.commands('run-command'))
    session.run(GOOD).waitForJournal(/^deploy shop: .*2 services run/m)
    assert.ok(session.swarm.services().every(({ UpdateStatus }) => UpdateStatus?.State !== 'updating'))
  })

  test('refuses a plan whose command was stopped at a limit', () => {
    const session = new Session()
      .enter('plan docker stack rm shop')
      .plan(GOOD, { exitCode: null, exceededLimit: 'time' })
    assert.match(session.screen, /The command ran for 60 min and was stopped/)
    session.on.press('y')
    assert.deepEqual(session.commands('run-command'), [])
  })

  test('ends when a service that runs once has completed', () => {
    const spec = serviceSpec('shop_migrate', { image: 'once', restart: { Condition: 'on-failure' } })
    const session = new Session().deploy(({ call }) => call('POST', '/services/create', inShop(spec)))
    session.waitForJournal(/^deploy shop: 1 service completed/m)
  })

  test('plans again for each switch', () => {
    const session = new Session().enter('deploy shop stack.yml').plan(GOOD)
    session.on.press('?', 'ctrl+p', 'ctrl+r', 'ctrl+p')
    assert.match(session.screen, /\? summary/)
    assert.deepEqual(
      session.commands('plan-command').map(line => line.match(/--(?:prune|with\S+)/g)?.join(' ') ?? ''),
      ['', '--prune', '--prune --with-registry-auth', '--with-registry-auth'],
    )
    assert.match(session.screen, /\[ \] --prune Ctrl\+P +\[x\] --with-registry-auth Ctrl\+R/)
  })

  test('begins with a missing login and its key', () => {
    const refused = { answer: { kind: 'refused' }, login: { kind: 'unused' } }
    const imageLookups = new Map(['api:2', 'web:2'].map(image => [image, refused]))
    const { screen } = new Session().enter('deploy shop stack.yml').plan(GOOD, { imageLookups })
    assert.match(screen, /Deploy[^▲✗]*▲ Without a login, the registry refuses the images of 2 services: press/)
    assert.doesNotMatch(screen, /isn't checked/)
  })

  test('keeps the login switch of the last deploy of that stack on that swarm', () => {
    const session = new Session()
    const opensWithLogin = stack => {
      session.enter(`deploy ${stack} stack.yml`).on.press('esc')
      return session.commands('plan-command').at(-1).includes('--with-registry-auth')
    }
    const deployWithToggle = requests => {
      session.enter('deploy shop stack.yml').on.press('ctrl+r')
      session.plan(requests).on.press('y')
      session.run(requests).on.pass(40)
    }
    session.enter('deploy shop stack.yml').on.press('ctrl+r', 'esc')
    assert.equal(opensWithLogin('shop'), false)
    deployWithToggle(GOOD)
    assert.deepEqual(['shop', 'blog'].map(opensWithLogin), [true, false])
    const elsewhere = { ...session.on.app.state, swarm: { reading: { cluster: { snapshot: { clusterId: 'other' } } } } }
    assert.deepEqual(restoreLoginSwitch(elsewhere, { kind: 'deploy', stack: 'shop', switches: [] }).switches, [])
    deployWithToggle(setImages({ shop_api: 'api:3' }))
    assert.equal(opensWithLogin('shop'), false)
  })

  const changes: readonly [string, (swarm: SimulatedSwarm) => unknown, number][] = [
    ['a spec in the plan', swarm => swarm.changeService('shop_api', withContainer({ User: 'app' })), 2],
    ['a node in the plan', swarm => swarm.changeNode('node1', { Availability: 'pause' }), 2],
    ['a new service of the stack', swarm => swarm.create(inShop(serviceSpec('shop_new'))), 2],
    ['another service', swarm => swarm.changeService('other', withContainer({ User: 'app' })), 1],
    ['a task that crashes', swarm => killContainer(swarm, 'shop_api'), 1],
  ]
  for (const [name, change, plans] of changes) {
    test(`${plans === 1 ? 'keeps the plan' : 'plans again'} after ${name}`, () => {
      const session = new Session().enter('deploy shop stack.yml').plan(GOOD)
      const tasks = JSON.stringify(session.swarm.tasks())
      change(session.swarm)
      session.on.pass(20)
      assert.equal(session.commands('plan-command').length, plans)
      if (plans === 1) assert.notEqual(JSON.stringify(session.swarm.tasks()), tasks)
      else assert.match(session.plan(GOOD).screen, /changed, so this is a new plan/)
    })
  }

  for (const [name, change, plans] of changes) {
    test(`${plans === 1 ? 'runs' : 'plans again'} if only the reading after the yes shows ${name}`, () => {
      const session = new Session().enter('deploy shop stack.yml').plan(GOOD)
      session.on.pass(3)
      change(session.swarm)
      session.on.press('y')
      assert.equal(session.commands('plan-command').length, plans)
      assert.equal(session.commands('run-command').length, plans === 1 ? 1 : 0)
    })
  }

  test('ends the plan when its question is closed', () => {
    const session = new Session().enter('deploy shop stack.yml')
    session.on.press('esc')
    assert.ok(session.effects.some(({ kind }) => kind === 'cancel-command-plan'))
    assert.doesNotMatch(session.plan(GOOD).screen, /Deploy the stack/)
  })

  test('runs nothing after a failed plan', () => {
    const session = new Session().enter('deploy shop stack.yml')
    session.plan(() => {}, { exitCode: 1, output: 'open stack.yml: no such file or directory' }).on.press('y')
    assert.match(session.screen, /open stack\.yml: no such file or directory/)
    assert.deepEqual(session.commands('run-command'), [])
  })

  test('names the cause of a refusal first, and no line of progress', () => {
    const session = new Session()
    session.swarm.create(serviceSpec('proxy', { ports: [80] }))
    const output = `Since --detach=false was not specified, tasks will be created in the background.
In a future release, --detach=false will become the default.
Creating network shop_default
Creating service shop_site
failed to create service shop_site: Error response from daemon: port '80' is already in use`
    const create = ({ call }) => call('POST', '/services/create', inShop(serviceSpec('shop_site', { ports: [80] })))
    session.on.pass(5)
    session.enter('deploy shop stack.yml').plan(create, { exitCode: 1, output })
    for (const view of ['summary', 'details']) {
      assert.match(
        session.screen,
        /Deploy the stack shop\?[^▲✗]*✗ shop_site: refused: port '80' is already in use by service 'proxy'/,
        view,
      )
      assert.doesNotMatch(session.screen, /Creating|--detach|exit code/, view)
      session.on.press('?')
    }
  })

  test('needs the name of the stack if a service is removed', () => {
    const session = new Session().enter('deploy shop stack.yml --prune')
    session.plan(({ call }) => call('DELETE', '/services/shop_web')).on.press('y', 'enter')
    assert.deepEqual(session.commands('run-command'), [])
    session.on.press('ctrl+u').type('shop').press('enter')
    assert.equal(session.commands('run-command').length, 1)
  })

  test('is refused with --read-only, as :plan is', () => {
    const session = new Session({ isReadOnly: true }).enter('deploy shop stack.yml').enter('plan docker node ls')
    assert.deepEqual(session.commands('plan-command'), [])
    assert.match(session.on.app.notice, /read-only/i)
  })
})

describe('after a failed deploy', () => {
  const listImages = ({ swarm }: Session) =>
    swarm
      .services()
      .map(({ Spec }) => Spec?.TaskTemplate?.ContainerSpec?.Image)
      .toSorted()

  test('the first failure is named, and Z rolls back every changed service', () => {
    const session = new Session().deploy(setImages({ shop_api: 'api:bad', shop_web: 'web:2' }))
    session.waitForJournal(/^deploy shop failed: shop_api\.\d failed: task: non-zero exit \(1\)/m)
    assert.match(session.screen, /Z roll back deploy/)
    session.on.press('Z', 'y')
    session.waitForJournal(/^roll back shop_\w+ and shop_\w+: done/m)
    assert.deepEqual(listImages(session), ['api:1', 'redis:8', 'web:1'])
  })

  test('Z does not offer to undo a good deploy that follows the rollback', () => {
    const session = new Session().deploy(setImages({ shop_api: 'api:bad' }))
    session.waitForJournal(/^deploy shop failed/m)
    session.on.press('Z', 'y').pass(60)
    session.deploy(GOOD).waitForJournal(/^deploy shop: 2 services run/m)
    assert.doesNotMatch(session.screen, /Z roll back deploy/)
  })

  test('Z rolls back what a command changed before it failed', () => {
    const session = new Session().enter('deploy shop stack.yml').plan(GOOD)
    session.on.press('y')
    session.run(setImages({ shop_web: 'web:2' }), refusedOutcome({ kind: 'command-failed', exitCode: 1, text: 'no' }))
    session.on.pass(2).press('Z', 'y')
    assert.deepEqual(session.on.sent, ['roll-back shop_web'])
  })

  test('Z leaves a service alone that has been changed again', () => {
    const session = new Session().deploy(setImages({ shop_api: 'api:bad', shop_web: 'web:2' }))
    session.waitForJournal(/^deploy shop failed/m)
    setImages({ shop_web: 'web:3' })(session.swarm)
    session.on.pass(2).press('Z', 'y').pass(60)
    assert.deepEqual(listImages(session), ['api:1', 'redis:8', 'web:3'])
  })

  test('the same deploy warns that it repairs nothing, and fails again', () => {
    const bad = setImages({ shop_api: 'api:bad' })
    const session = new Session().deploy(bad)
    session.on.pass(60).passUntil('a task is down', () => /[▲✗] [01]\/2/.test(session.screen))
    session.enter('deploy shop stack.yml').plan(bad)
    assert.match(session.screen, /only \d of 2 tasks running now[^$]*a rollback can't return to the earlier spec/)
    session.on.press('y')
    session.run(bad).waitForJournal(/^deploy shop failed[\s\S]*^deploy shop failed/m)
  })

  test('a task without a place is a failure', () => {
    const session = new Session().deploy(({ call }) =>
      call('POST', '/services/create', inShop(serviceSpec('shop_gpu', { constraints: ['node.labels.gpu==yes'] }))),
    )
    session.waitForJournal(/^deploy shop failed: shop_gpu\.1 .*no suitable node/m)
  })
})

describe('a deploy with a task that exits with 0', () => {
  function deployMigration(image: string): Session {
    const session = new Session()
    session.swarm.create(inShop(serviceSpec('shop_migrate', { image: 'once:1', restart: { Condition: 'on-failure' } })))
    session.on.pass(20)
    return session.deploy(setImages({ shop_api: 'api:2', shop_migrate: image }))
  }

  for (const image of ['once:2', 'once:slow']) {
    test(`succeeds when the migration ${image} has completed, and does not offer Z`, () => {
      const session = deployMigration(image)
      session.waitForJournal(/^deploy shop: 1 service runs as planned, 1 completed$/m)
      assert.ok(session.swarm.tasks('shop_migrate').every(({ Status }) => Status?.State === 'complete'))
      assert.doesNotMatch(session.on.app.journal().join('\n'), /failed/)
      assert.doesNotMatch(session.screen, /Z roll back deploy/)
    })
  }

  test('does not wait for a run that it has not started', () => {
    const session = new Session()
    const spec = serviceSpec('shop_backup', { image: 'once:slow', restart: { Condition: 'none' } })
    session.swarm.create({ ...spec, Labels: { 'swarm.cronjob.enable': 'true' } })
    session.on.pass(2)
    session.deploy(({ changeService }) => changeService('shop_backup', same => same)).waitForJournal(/^deploy shop: /m)
    assert.equal(session.swarm.tasks('shop_backup')[0]?.Status?.State, 'running')
  })

  for (const Condition of ['any', 'on-failure'] as const) {
    test(`fails for a server with ports and the restart condition ${Condition}`, () => {
      const spec = inShop(serviceSpec('shop_proxy', { image: 'once', ports: [8080], restart: { Condition } }))
      const session = new Session().deploy(({ call }) => call('POST', '/services/create', spec))
      session.waitForJournal(/^deploy shop failed: shop_proxy\.1 .*exit code 0/m)
    })
  }

  test('fails for a server that has exited before, and that the deploy does not start again', () => {
    const session = new Session()
    session.swarm.create(
      inShop(serviceSpec('shop_proxy', { image: 'once', ports: [8080], restart: { Condition: 'none' } })),
    )
    session.on.pass(20)
    session.deploy(({ changeService }) => changeService('shop_proxy', same => same))
    session.waitForJournal(/^deploy shop failed: shop_proxy\.1 .*not restarted/m)
  })

  test('fails for a server that its health check stops', () => {
    const Healthcheck = { Test: ['CMD-SHELL', 'exit 1'], Interval: 2e9, Retries: 2 }
    const spec = withContainer({ Healthcheck })(inShop(serviceSpec('shop_proxy')))
    const session = new Session()
    setImageBehaviour(session.swarm, 'redis:8', { stopCode: 0 })
    session.deploy(({ call }) => call('POST', '/services/create', spec))
    session.waitForJournal(/^deploy shop failed: shop_proxy\.1 .*(health check|unhealthy)/m)
  })
})

describe('the failure of a deploy', () => {
  const deployWorker: Requests = client => {
    setImages({ shop_web: 'web:2' })(client)
    client.call('POST', '/services/create', inShop(serviceSpec('shop_worker', { image: 'worker:1' })))
  }

  function failToDeploy(behaviour: Parameters<typeof setImageBehaviour>[2]): Session {
    const session = new Session()
    setImageBehaviour(session.swarm, 'worker:1', behaviour)
    session.deploy(deployWorker).waitForJournal(/^deploy shop failed: shop_worker\.1/m)
    assert.match(session.screen, /Z roll back deploy/)
    return session
  }

  test('is withdrawn when a rejected task is followed by one that runs', () => {
    const session = failToDeploy({ isMissing: true })
    setImageBehaviour(session.swarm, 'worker:1', {})
    session.waitForJournal(/^deploy shop succeeded after all: 2 services run as planned$/m)
    assert.match(session.screen, /deploy shop succeeded after all/)
    assert.doesNotMatch(session.screen, /Z roll back deploy|deploy shop failed/)
    assert.match(session.enter('operations').screen, /deploy shop +done +succeeded after all/)
    assert.doesNotMatch(session.screen, /deploy shop +failed/)
    assert.match(session.on.press('Z').app.notice, /There is no failed deploy/)
  })

  test('is withdrawn although a scheduler has started a cron service of the stack', () => {
    const session = new Session()
    const spec = serviceSpec('shop_report', { image: 'once', replicas: 0, restart: { Condition: 'none' } })
    setImageBehaviour(session.swarm, 'worker:1', { isMissing: true })
    session.deploy(client => [
      deployWorker(client),
      client.call('POST', '/services/create', { ...spec, Labels: { 'swarm.cronjob.enable': 'true' } }),
    ])
    session.on.pass(20)
    session.swarm.changeService('shop_report', old => ({ ...old, Mode: { Replicated: { Replicas: 1 } } }))
    setImageBehaviour(session.swarm, 'worker:1', {})
    session.waitForJournal(/^deploy shop succeeded after all/m)
  })

  test('stays in a crash loop whose tasks outlive the monitor time', () => {
    const session = failToDeploy({ exit: { chance: 1, afterMs: [3_000, 3_000], code: 1 } })
    setImageBehaviour(session.swarm, 'worker:1', { exit: { chance: 1, afterMs: [10_000, 25_000], code: 1 } })
    session.on.pass(300)
    assert.match(session.screen, /Z roll back deploy/)
    assert.doesNotMatch(session.on.app.journal().join('\n'), /after all/)
  })

  test('stays after Z, although all services run again', () => {
    const session = failToDeploy({ isMissing: true })
    session.on.press('Z', 'y')
    setImageBehaviour(session.swarm, 'worker:1', {})
    assert.doesNotMatch(session.on.pass(120).app.journal().join('\n'), /after all/)
  })
})

test('Z explains itself if no deploy has failed', () => {
  assert.match(new Session().on.press('Z').app.notice, /There is no failed deploy/)
})

for (const [line, notice] of [
  ['./migrate.sh', /^A plan runs only docker: .* :plan docker …$/],
  ['sudo docker service rm other', /^A plan runs only docker: /],
  ['docker run alpine', /^A plan runs only docker stack\|/],
  ['docker --context prod service rm other', /another host or context/],
  ['docker service ls && ./migrate.sh', /^& needs a shell/],
  ['docker service rm $(./migrate.sh)', /^\$\( needs a shell/],
]) {
  test(`:plan ${line} starts nothing`, () => {
    const session = new Session().enter(`plan ${line}`)
    assert.match(session.on.app.notice, notice)
    assert.deepEqual(session.commands('plan-command'), [])
  })
}

test(':plan runs a docker command after a confirmation, and keeps the values of variables out of the journal', () => {
  const line = 'docker service update --env-add KEY=hunter2 other'
  const requests: Requests = client => client.changeService('other', withContainer({ Env: ['KEY=hunter2'] }))
  const session = new Session().enter(`plan ${line}`).plan(requests, { words: line.split(' ') })
  assert.match(session.screen, /Run this command\?[^$]*environment KEY added[^$]*\$ docker .* KEY=\(•••\)/)
  session.on.press('y')
  assert.deepEqual(session.commands('run-command'), [line])
  session.run(requests).waitForJournal(/^docker service update: .*1 service runs/m)
  assert.doesNotMatch(session.on.app.journal().join('\n'), /hunter2/)
  assert.match(session.enter('operations').screen, /docker service update --env-add KEY=\(•••\) other/)
})

test(':plan says that all tasks are replaced, and checks a lower memory limit', () => {
  const limit = withTaskSettings({ Resources: { Limits: { MemoryBytes: 32 * 2 ** 20 } } })
  const session = new Session()
    .enter('plan docker service update --limit-memory 32M shop_api')
    .plan(client => client.changeService('shop_api', limit))
  assert.match(
    session.screen,
    /▲ The memory of 2 tasks of shop_api is not measured, so 32 MiB[^$]*all 2 tasks replaced/,
  )
  assert.deepEqual(
    listNodesOfEdit(session.on.app.state).toSorted(),
    session.swarm
      .tasks('shop_api')
      .map(({ NodeID }) => NodeID)
      .toSorted(),
  )
})
