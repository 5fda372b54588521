import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { judgePlan, toPlanJson } from '../../../source/operations/commands/command-plan.ts'
import {
  listCommandRisks,
  summariseCommandEffects,
} from '../../../source/operations/commands/summarise-command-plan.ts'
import { compareObject } from '../../../source/planning/commands/compare-objects.ts'
import type { ApiService, ApiServiceSpec } from '../../../source/swarm/api/service.ts'
import {
  type CopyClient,
  planRequests,
  printPlan,
  readWholeSwarm,
  withContainer,
} from '../../helpers/operations/command-plans.ts'
import { serviceSpec, simulatedSwarm } from '../../helpers/simulated-swarm.ts'

const GIB = 2 ** 30
const base64 = (text: string) => Buffer.from(text).toString('base64')

/** `api` has four replicas and a published port. `db` has a volume on node4. */
function createShop() {
  const swarm = simulatedSwarm({ memoryBytes: 8 * GIB })
  swarm.changeNode('node4', { Labels: { disk: 'ssd' } })
  const api = serviceSpec('api', { image: 'api:1.9', replicas: 4, ports: [8080], update: { Parallelism: 2 } })
  swarm.create(withContainer({ Env: ['LEVEL=info', 'DB_PASSWORD=hunter2'] })(api))
  const db = serviceSpec('db', { constraints: ['node.labels.disk==ssd'] })
  swarm.create(withContainer({ Mounts: [{ Type: 'volume', Source: 'data', Target: '/data' }] })(db))
  swarm.call('POST', '/secrets/create', { Name: 'key', Data: base64('first') })
  swarm.call('POST', '/configs/create', { Name: 'settings', Data: base64('a=1') })
  swarm.pass(60_000)
  return swarm
}

const reserve = (MemoryBytes: number) => (spec: ApiServiceSpec) => ({
  ...spec,
  TaskTemplate: { ...spec.TaskTemplate, Resources: { Reservations: { MemoryBytes } } },
})

describe('the plan of a command', () => {
  const table: readonly [string, (client: CopyClient) => unknown, string, ...RegExp[]][] = [
    [
      'the same spec',
      ({ changeService }) => changeService('api', spec => spec),
      'unchanged',
      /^= 1 service unchanged$/m,
    ],
    [
      'another image',
      ({ changeService }) => changeService('api', withContainer({ Image: 'api:2.0' })),
      'changes',
      /~ api +image api:1\.9 → api:2\.0\s+all 4 tasks replaced, .*2 at a time, about \d+ s, at least 2 running/,
      /Assumed to start: api:2\.0$/m,
      /^Quorum: unchanged, 3 of 3 managers/m,
    ],
    [
      'a label, which replaces no task',
      ({ changeService }) => changeService('api', spec => ({ ...spec, Labels: { team: 'a' } })),
      'changes',
      /^~ api +label team → a$/m,
    ],
    [
      'a new service',
      ({ call }) =>
        call('POST', '/services/create', serviceSpec('cache', { replicas: 2, constraints: ['node.role==worker'] })),
      'changes',
      /^\+ cache +image redis:8, 2 replicas on node4, node5$/m,
    ],
    [
      'a removed service',
      ({ call }) => call('DELETE', '/services/db'),
      'changes',
      /^✗ db: its volume data stays on node4\s+- db +removed, 1 task stops$/m,
    ],
    [
      'a reservation without room',
      ({ changeService }) => changeService('db', reserve(9 * GIB)),
      'harmful',
      /^✗ db: 0 of 1 task running afterwards\n! db: 1 task can't be scheduled: no node has room, 9 GiB asked, 8 GiB free on node4$/m,
      /its volume data stays on node4/,
    ],
    [
      'a task that moves away from its volume',
      ({ changeNode }) => [changeNode('node5', { Labels: { disk: 'ssd' } }), changeNode('node4', { Labels: {} })],
      'harmful',
      /^✗ db: starts without its data: its volume data stays on node4$/m,
      /1 task moved from node4 to node5/,
    ],
    [
      'a port of another service',
      ({ call }) => call('POST', '/services/create', serviceSpec('web', { ports: [8080] })),
      'unchanged',
      /refused: port '8080' is already in use by service 'api'/,
    ],
    [
      'a port of Swarm',
      ({ call }) => call('POST', '/services/create', serviceSpec('web', { ports: [2377] })),
      'harmful',
      /port 2377\/tcp is already in use by Swarm itself/,
    ],
    [
      'an update and its rollback',
      ({ call, changeService }) => {
        changeService('api', withContainer({ Image: 'api:2.0' }))
        const { Version, Spec } = call('GET', '/services/api').value as ApiService
        call('POST', `/services/api/update?version=${Version?.Index}&rollback=previous`, Spec)
      },
      'changes',
      /^~ api +all 4 tasks replaced/m,
    ],
    [
      'a demotion',
      ({ changeNode }) => changeNode('node3', { Role: 'worker' }),
      'changes',
      /^~ node node3 +role manager → worker$/m,
      /^Quorum: .*3.* → .*2/m,
    ],
    [
      'an update that takes longer than an hour',
      ({ changeService }) =>
        changeService('api', spec => ({
          ...withContainer({ Image: 'api:2.0' })(spec),
          UpdateConfig: { Parallelism: 1, Delay: 40 * 60e9 },
        })),
      'harmful',
      /^✗ Stopped after one simulated hour: the swarm has not settled$/m,
    ],
  ]
  for (const [name, command, result, ...patterns] of table) {
    test(name, () => {
      const plan = planRequests(createShop(), command)
      for (const pattern of patterns) assert.match(printPlan(plan), pattern)
      assert.equal(judgePlan(plan), result)
    })
  }

  test('knows where the data of a task without a place is', () => {
    const swarm = createShop()
    swarm.changeNode('node4', { Availability: 'drain' })
    swarm.pass(60_000)
    const plan = planRequests(swarm, ({ changeNode }) => changeNode('node5', { Labels: { disk: 'ssd' } }))
    assert.match(printPlan(plan), /may start without its data: its volume data stays on node4/)
  })

  test('does not blame the command for a service that is stuck already', () => {
    const swarm = createShop()
    swarm.create(serviceSpec('stuck', { constraints: ['node.labels.gpu==yes'] }))
    swarm.pass(10_000)
    const plan = planRequests(swarm, ({ changeService }) => changeService('api', withContainer({ Image: 'api:2.0' })))
    assert.deepEqual([judgePlan(plan), plan.objects.map(({ name }) => name)], ['changes', ['api']])
  })

  test('has no value of a variable or a secret', () => {
    const plan = planRequests(
      createShop(),
      ({ call, changeService }) => [
        call('POST', '/secrets/create', { Name: 'token', Data: base64('s3cr3t-token') }),
        changeService('api', withContainer({ Env: ['LEVEL=debug', 'DB_PASSWORD=swordfish'] })),
      ],
      {
        words: ['docker', 'service', 'update', '--env-add', 'LEVEL=debug', 'api'],
        output: 'was hunter2, is swordfish, "LEVEL=info", s3cr3t-token',
      },
    )
    assert.doesNotMatch(JSON.stringify(plan), /hunter2|swordfish|s3cr3t|debug|info/)
    assert.match(printPlan(plan), /environment LEVEL changed/)
  })
})

describe('data that stays behind is a risk of its service', () => {
  const table = {
    'a removal': ({ call }) => call('DELETE', '/services/db'),
    'a dropped mount': ({ changeService }) => changeService('db', withContainer({ Mounts: [] })),
    'no replicas': ({ changeService }) =>
      changeService('db', spec => ({ ...spec, Mode: { Replicated: { Replicas: 0 } } })),
  }
  for (const [name, command] of Object.entries(table)) {
    test(name, () => {
      const risks = listCommandRisks(planRequests(createShop(), command)).filter(
        ({ kind }) => kind === (name === 'no replicas' ? 'data-unused' : 'data-abandoned'),
      )
      assert.deepEqual(
        risks.map(({ weight, text }) => [weight, text]),
        [
          [
            'danger',
            name === 'a dropped mount' ? 'db: no longer uses the data in data' : 'db: its volume data stays on node4',
          ],
        ],
      )
    })
  }
})

describe('the copy', () => {
  const sendData = ({ call }: CopyClient, kind: string, Name: string, text: string) => {
    const { Version } = call('GET', `/${kind}/${Name}`).value as ApiService
    return call('POST', `/${kind}/${Name}/update?version=${Version?.Index}`, { Name, Data: base64(text) }).status
  }

  test('accepts any data for a secret, and compares that of a config', () => {
    const plan = planRequests(createShop(), client => {
      assert.equal(sendData(client, 'secrets', 'key', 'other'), 200)
      assert.equal(sendData(client, 'configs', 'settings', 'a=1'), 200)
      assert.equal(sendData(client, 'configs', 'settings', 'a=2'), 400)
    })
    assert.deepEqual(plan.unknowns, ["A secret's content. Swarm refuses the command if it differs: key"])
  })

  test('says what to do about an edited config', () => {
    const plan = planRequests(createShop(), client => sendData(client, 'configs', 'settings', 'a=2'), { exitCode: 1 })
    const text = printPlan(plan).replace(/\s+/g, ' ')
    assert.match(
      text,
      /config settings: refused: a config can't change\. Give it a new "name:" .*:rotate settings FILE/,
    )
  })

  test('says in its verdict that it could not compare a secret', () => {
    const plan = planRequests(createShop(), client => sendData(client, 'secrets', 'key', 'other'))
    const verdict = "Nothing changes, but the plan can't compare the content of secret key"
    assert.equal(judgePlan(plan), 'unchanged')
    assert.equal(printPlan(plan).trimEnd().split('\n').at(-1), verdict)
    assert.equal(summariseCommandEffects(plan)[0].text, verdict)
  })

  test('reports the version of the real engine, and accepts its API version', () => {
    const initial = readWholeSwarm(createShop())
    const version = { Version: '31.0.0', ApiVersion: '1.60', Os: 'linux' }
    planRequests({ ...initial, reading: { ...initial.reading, version } }, ({ call }) => {
      assert.deepEqual(call('GET', '/v1.60/version').value, version)
      assert.partialDeepStrictEqual(call('HEAD', '/_ping').headers, { 'Api-Version': '1.60' })
      assert.equal(call('GET', '/v1.60/services').status, 200)
    })
  })

  test('keeps the IDs of the networks host and bridge, which no list has', () => {
    const swarm = createShop()
    const attach = (Target: string) => (spec: ApiServiceSpec) => ({
      ...spec,
      TaskTemplate: { ...spec.TaskTemplate, Networks: [{ Target }] },
    })
    const names = ['host', 'bridge']
    for (const name of names) swarm.create(attach(name)(serviceSpec(name)))
    swarm.pass(10_000)
    const plan = planRequests(swarm, ({ changeService }) => names.map(name => changeService(name, attach(name))))
    assert.equal(printPlan(plan), '= 2 services unchanged\n\nNothing changes\n')
  })

  test('has no ingress network if the swarm has none', () => {
    const swarm = simulatedSwarm()
    swarm.call('DELETE', '/networks/ingress')
    const plan = planRequests(swarm, ({ call }) =>
      call('POST', '/services/create', serviceSpec('web', { ports: [80] })),
    )
    assert.match(printPlan(plan), /refused: service needs ingress network/)
  })

  test('stops a CLI that polls without an end', () => {
    const poll = (call: CopyClient['call'], times: number) =>
      Array.from({ length: times }, () => call('GET', '/tasks').status).at(-1)
    const plan = planRequests(
      createShop(),
      ({ call }) => {
        call('DELETE', '/services/api')
        assert.deepEqual([poll(call, 150), poll(call, 1)], [200, 0])
      },
      { exitCode: null },
    )
    assert.equal(judgePlan(plan), 'harmful')
    assert.match(printPlan(plan), /^✗ Stopped: the command waits for something that does not happen on the copy/m)
  })

  test('does not stop a deploy that reads the nodes for each of many services', () => {
    planRequests(createShop(), ({ call }) => {
      call('POST', '/services/create', serviceSpec('web'))
      assert.equal(Array.from({ length: 200 }, () => call('GET', '/nodes').status).at(-1), 200)
    })
  })

  test('settles at once for a CLI that shows progress, and stops one that would wait for ever', () => {
    planRequests(createShop(), ({ call, changeService }) => {
      changeService('api', withContainer({ Image: 'api:2.0' }))
      assert.partialDeepStrictEqual(call('GET', '/services/api').value, { UpdateStatus: { State: 'completed' } })
      changeService('db', reserve(9 * GIB))
      assert.deepEqual([call('GET', '/services/db').status, call('GET', '/services/db').status], [200, 0])
    })
  })
})

test('a plan keeps the names, images and constraints that equal or resemble a password', () => {
  const swarm = simulatedSwarm()
  const spec = serviceSpec('postgres1', {
    image: 'registry.example.com/db:16',
    constraints: ['node.labels.auth==ldap2'],
  })
  const output = 'postgres1 registry.example.com/db:16'
  const plan = planRequests(swarm, ({ call }) => call('POST', '/services/create', spec), {
    output: `${output} swordfish`,
    secrets: ['postgres1', 'registry.example.com', 'swordfish'],
  })
  assert.equal(plan.output, `${output} •••`)
  assert.match(printPlan(plan), /no node meets node\.labels\.auth==ldap2/)
})

test('a plan hides the passwords in the specs of the swarm, wherever a command prints them', () => {
  const swarm = simulatedSwarm()
  const container = {
    Args: ['--requirepass', 'opensesame'],
    Healthcheck: { Test: ['CMD-SHELL', 'redis-cli -a swordfish'] },
  }
  swarm.create({
    ...withContainer(container)(serviceSpec('cache')),
    Labels: { 'db.password': 'letmein2', auth: 'shop' },
  })
  const plan = planRequests(swarm, () => {}, { output: `opensesame\nswordfish\nletmein2\nshop` })
  assert.equal(plan.output, '•••\n•••\n•••\nshop')
})

test('a plan has no password in the error of a task', () => {
  const swarm = simulatedSwarm({ images: { bad: { exit: { chance: 1, afterMs: [100, 100], code: 1 } } } })
  swarm.create(serviceSpec('db', { image: 'bad' }))
  swarm.pass(60_000)
  const initial = readWholeSwarm(swarm)
  const Err = 'starting container failed: mount //app:hunter2@nas/data failed'
  const tasks = initial.reading.tasks.map(task =>
    task.Status.Err ? { ...task, Status: { ...task.Status, Err } } : task,
  )
  const plan = planRequests({ ...initial, reading: { ...initial.reading, tasks } }, ({ changeService }) =>
    changeService('db', spec => ({ ...spec, Mode: { Replicated: { Replicas: 2 } } })),
  )
  assert.match(JSON.stringify(plan.objects), /app:•••@nas/)
  assert.doesNotMatch(JSON.stringify(plan), /hunter2/)
})

test('a plan masks values, and neither names, flags nor the words of the docker CLI', () => {
  const Env = ['HOST=airflow-postgresql', 'INSECURE_COOKIE=false', 'DB_PASSWORD=secret', 'KEY=default', 'TOKEN=detach']
  const readable = `In a future release, --detach=false will become the default.
Creating secret s_db_password
Creating service s_airflow-postgresql
failed to update secret s_db_password: Error response from daemon: no
+ docker service update --detach=false s_airflow-postgresql
`
  const words = ['docker', 'service', 'scale', '--detach=false', 's_airflow-postgresql=2', 's_auth=3']
  const plan = planRequests(
    simulatedSwarm(),
    ({ call }) => [
      call('POST', '/secrets/create', { Name: 's_db_password', Data: base64('password') }),
      call('POST', '/services/create', withContainer({ Env })(serviceSpec('s_airflow-postgresql'))),
    ],
    { words, output: `${readable}airflow-postgresql, my_secret, INSECURE_COOKIE=false` },
  )
  assert.equal(plan.output, `${readable}•••, my_•••, INSECURE_COOKIE=•••`)
  assert.equal(plan.command, words.join(' '))
})

test('a plan masks the old and the new join token completely', () => {
  const plan = planRequests(simulatedSwarm(), ({ call }) => {
    const { Version, Spec } = call('GET', '/swarm').value
    call('POST', `/swarm/update?version=${Version.Index}&rotateWorkerToken=true`, Spec)
  })
  assert.deepEqual(
    plan.objects.flatMap(({ fields }) => fields),
    [{ name: 'join tokens worker', from: '•••', to: '•••' }],
  )
})

test('a plan masks a join token that does not look like one', () => {
  const withToken = Manager => ({ name: 'swarm', stored: Manager, settings: () => ({ JoinTokens: { Manager } }) })
  const { fields } = compareObject('swarm', '', withToken('old'), withToken('new'))
  assert.deepEqual(fields, [{ name: 'join tokens manager', from: '•••', to: '•••' }])
})

test('a plan says that arguments, a command and a health check change, and only a confirmation says how', () => {
  const swarm = simulatedSwarm()
  swarm.create(withContainer({ Command: ['old'], Args: ['--license', 'first'] })(serviceSpec('web')))
  const change = withContainer({ Command: [], Args: ['--license', 'second'], Healthcheck: { Test: ['CMD', 'third'] } })
  const plan = planRequests(swarm, ({ changeService }) => changeService('web', change))
  assert.match(printPlan(plan), /arguments changed\s+health check test added\s+command removed/)
  assert.doesNotMatch(printPlan(plan) + JSON.stringify(toPlanJson(plan)), /"old"|first|second|third/)
  const [settings] = summariseCommandEffects(plan)
  assert.match(settings.text, /arguments --license first → --license second/)
  assert.equal(settings.recorded, 'web: arguments changed, health check test added, command removed')
})
