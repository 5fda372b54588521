import assert from 'node:assert/strict'
import { test } from 'node:test'
import { judgePlan } from '../../../source/operations/commands/command-plan.ts'
import { listCommandRisks } from '../../../source/operations/commands/summarise-command-plan.ts'
import { planRequests, printPlan, withContainer, withTaskSettings } from '../../helpers/operations/command-plans.ts'
import { serviceSpec, simulatedSwarm } from '../../helpers/simulated-swarm.ts'

const listAdvice = plan => plan.advice.map(({ kind, services, details }) => `${kind} ${services} ${details}`)
const volume = (more = {}) => ({ Mounts: [{ Type: 'volume', Source: 'data', Target: '/data', ...more }] })
const SHARE = { VolumeOptions: { DriverConfig: { Options: { type: 'nfs', o: 'addr=nas', device: ':/data' } } } }

for (const [name, options, container, advice] of [
  [
    'an empty password',
    {},
    { Env: ['DB_PASSWORD=', 'API_TOKEN', 'PROXY=', 'KEY=x'] },
    'empty-variable app API_TOKEN,DB_PASSWORD',
  ],
  [
    'a global service without a node',
    { replicas: 'global', constraints: ['node.role==worker', 'node.labels.edge==true'] },
    {},
    'no-node app node.labels.edge==true',
  ],
  [
    'constraints that exclude each other',
    { replicas: 'global', constraints: ['node.role==worker', 'node.hostname==node1'] },
    {},
    'no-node app node.hostname==node1,node.role==worker',
  ],
  ['a local volume', {}, volume(), 'unpinned-volume app data'],
  [
    'a local volume on one of two workers',
    { constraints: ['node.role==worker'] },
    volume(),
    'unpinned-volume app data',
  ],
  ['a local volume on each of two workers', { replicas: 2, constraints: ['node.role==worker'] }, volume(), null],
  ['a local volume on every node', { replicas: 'global' }, volume(), null],
  ['a share', {}, volume(SHARE), null],
]) {
  test(`${name} gets ${advice === null ? 'no advice' : 'advice, with the same result'}`, () => {
    const swarm = simulatedSwarm()
    const spec = withContainer(container)(serviceSpec('app', options))
    const expected = advice === null ? [] : [advice]
    const created = planRequests(swarm, ({ call }) => call('POST', '/services/create', spec))
    assert.deepEqual([judgePlan(created), listAdvice(created)], ['changes', expected])
    swarm.create(spec)
    swarm.pass(10_000)
    const again = planRequests(swarm, ({ changeService }) => changeService('app', same => same))
    assert.deepEqual([judgePlan(again), listAdvice(again)], ['unchanged', expected])
    assert.deepEqual(planRequests(swarm, ({ changeNode }) => changeNode('node1', { Labels: { a: 'b' } })).advice, [])
  })
}

test('each kind has one line with all its services', () => {
  const stackServices = [
    ['api', 'restart'],
    ['web', 'depends_on'],
  ].map(([name, key]) => ({ name, ignoredKeys: [key], relativePaths: [], emptyVariables: [], interpolatedNames: [] }))
  const plan = planRequests(
    simulatedSwarm(),
    ({ call }) => ['api', 'db', 'web'].map(name => call('POST', '/services/create', serviceSpec(name))),
    { stackServices },
  )
  assert.deepEqual(printPlan(plan).match(/^!.*/gm), ['! Swarm ignores depends_on and restart · api, web'])
})

test('an optional password may be empty, and a service that was not sent has its advice too', () => {
  const none = { ignoredKeys: [], relativePaths: [], emptyVariables: [], interpolatedNames: [] }
  const stackServices = [
    { ...none, name: 'db', interpolatedNames: ['SMTP_PASSWORD'] },
    { ...none, name: 'web', emptyVariables: ['$TAG'] },
  ]
  const spec = withContainer({ Env: ['SMTP_PASSWORD=', 'DB_PASSWORD='] })(serviceSpec('db'))
  const plan = planRequests(simulatedSwarm(), ({ call }) => call('POST', '/services/create', spec), {
    stackServices,
    exitCode: 1,
  })
  assert.match(printPlan(plan), /^! no value for \$TAG and DB_PASSWORD · db, web$/m)
})

test('only a lower memory limit gets advice', () => {
  const limit = mebibytes => withTaskSettings({ Resources: { Limits: { MemoryBytes: mebibytes * 2 ** 20 } } })
  const swarm = simulatedSwarm()
  swarm.create(limit(512)(serviceSpec('app')))
  swarm.pass(10_000)
  const advice = [256, 512, 1024].map(size =>
    listAdvice(planRequests(swarm, client => client.changeService('app', limit(size)))),
  )
  assert.deepEqual(advice, [['memory-limit app 256 MiB'], [], []])
})

const File = { Name: 'old', UID: '0', GID: '0', Mode: 0o444 }

for (const [from, to, isOlder] of [
  ['db_password_v2', 'db_password', true],
  ['key.v10', 'key.v9', true],
  ['db_password', 'db_password_v2', false],
  ['db_password_v2', 'other', false],
])
  test(`a change from ${from} to ${to} is ${isOlder ? 'a' : 'no'} return to an older version`, () => {
    const swarm = simulatedSwarm()
    const [first, second] = [from, to].map(SecretName => {
      const SecretID = swarm.call('POST', '/secrets/create', { Name: SecretName, Data: btoa('x') }).value.ID
      return withContainer({ Secrets: [{ SecretID, SecretName, File }] })
    })
    swarm.create(first(serviceSpec('app')))
    swarm.pass(10_000)
    const plan = planRequests(swarm, ({ changeService }) => changeService('app', second))
    const warning = `! app: the secret ${from} is replaced by its older version ${to}`
    assert.deepEqual([printPlan(plan).includes(warning), judgePlan(plan)], [isOlder, 'changes'])
  })

for (const [kind, settings, use] of [
  ['secret', { Data: btoa('x') }, SecretID => withContainer({ Secrets: [{ SecretID, SecretName: 'old', File }] })],
  ['config', { Data: btoa('x') }, ConfigID => withContainer({ Configs: [{ ConfigID, ConfigName: 'old', File }] })],
  ['network', { Driver: 'overlay' }, Target => withTaskSettings({ Networks: [{ Target }] })],
]) {
  test(`the removal of a ${kind} is a warning as long as a rollback needs it`, () => {
    const swarm = simulatedSwarm()
    const { ID, Id } = swarm.call('POST', `/${kind}s/create`, { Name: 'old', ...settings }).value
    swarm.create(use(ID ?? Id)(serviceSpec('app')))
    const [needed, unneeded] = [1, 2].map(() => {
      swarm.changeService('app', () => serviceSpec('app'))
      swarm.pass(30_000)
      return planRequests(swarm, ({ call }) => call('DELETE', `/${kind}s/old`))
    })
    assert.match(printPlan(needed), new RegExp(`^! ${kind} old: a rollback of app needs it`))
    assert.equal(judgePlan(needed), 'changes')
    assert.doesNotMatch(printPlan(unneeded), /rollback/)
  })
}

for (const [hasEnvFile, expected] of [
  [false, 'no value for $DOMAIN'],
  [true, 'no value for $DOMAIN: docker stack deploy does not read .env'],
])
  test(expected, () => {
    const file = { name: 'web', ignoredKeys: [], relativePaths: [], interpolatedNames: [], emptyVariables: ['$DOMAIN'] }
    const plan = planRequests(simulatedSwarm(), () => {}, { stackServices: [{ ...file, hasEnvFile }] })
    assert.equal(plan.advice[0].text, expected)
  })

for (const [what, verb, { exitCode = 0, prunes = false }, expected] of [
  ['a deploy names it, with the same result', 'stack deploy', {}, ['left-service shop_db ']],
  ['a deploy with --prune does not', 'stack deploy', { prunes: true }, []],
  ['a failed deploy does not, because it may not have reached it', 'stack deploy', { exitCode: 1 }, []],
  ['an update of one service does not', 'service update', {}, []],
])
  test(`a service has left its stack file: ${what}`, () => {
    const swarm = simulatedSwarm()
    for (const Name of ['shop_web', 'shop_db', 'blog_db'])
      swarm.create({ ...serviceSpec(Name), Labels: { 'com.docker.stack.namespace': Name.slice(0, 4) } })
    swarm.create(serviceSpec('alone'))
    swarm.pass(10_000)
    const plan = planRequests(
      swarm,
      ({ call, changeService }) => {
        if (prunes) call('DELETE', '/services/shop_db')
        changeService('shop_web', same => same)
      },
      { words: ['docker', ...verb.split(' ')], exitCode },
    )
    assert.deepEqual(listAdvice(plan), expected)
    if (expected.length === 0) return
    const text = 'shop_db: not in the stack file: --prune removes it'
    assert.equal(judgePlan(plan), 'unchanged')
    assert.ok(printPlan(plan).startsWith(`! ${text}\n`))
    assert.deepEqual(
      listCommandRisks(plan).map(risk => risk.text),
      [text],
    )
  })
