import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { after, before, test } from 'node:test'
import type { CommandPlan } from '../../source/operations/commands/command-plan.ts'
import { onSockets, swarmtop } from '../helpers/built-program.ts'
import { temporaryFolder } from '../helpers/process/temporary-folder.ts'
import { waitFor } from '../helpers/process/wait-for.ts'
import { confirmQuestion } from '../helpers/terminal/answer-question.ts'
import { controlByKeys, ROOM_FOR_DETAILS } from '../helpers/terminal/dashboard-keys.ts'
import { planAndRun, waitUntilSettled } from './compare-plans/plan-and-run.ts'
import type { Lab } from './lab/lab.ts'
import { newSwarm } from './lab/process-lab.ts'

/**
 * Plans docker commands and then runs them on five real engines. `planAndRun` compares objects, fields, tasks and
 * nodes. Each test starts with the swarm that the one before has left.
 */
let lab: Lab
const folder = temporaryFolder({ after })

before(async () => {
  lab = await newSwarm({ hasIngress: true })
  await lab.docker('node1', 'node', 'update', '--label-add', 'disk=ssd', 'node4')
  const files = { 'api-1.conf': 'a=1', 'api-2.conf': 'a=2', 'password.txt': 'hunter2-hunter2' }
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text)
})

const FIRST_STACK = { front: '1', level: 'info', config: 1, configFile: 1, hasMail: true }
const SECOND_STACK = { front: '2', level: 'debug', config: 2, configFile: 2, hasMail: false }

function writeStack({ front, level, config, configFile, hasMail }: typeof FIRST_STACK): string {
  const pace = 'update_config: { parallelism: 2, monitor: 100ms }, rollback_config: { parallelism: 0, monitor: 100ms }'
  const health = 'healthcheck: { test: ["CMD", "true"], interval: 1s }'
  const file = join(folder, 'stack.yml')
  writeFileSync(
    file,
    `version: "3.8"
services:
  front:
    image: "swarmtop-lab:${front}"
    ports: ["8080:80"]
    networks: [inner]
    deploy: { replicas: 2, ${pace} }
  api:
    image: swarmtop-lab:1
    configs: [{ source: settings, target: /api.conf }]
    secrets: [password]
    networks: [inner]
    ${health}
    deploy: { replicas: 2, placement: { constraints: [node.role == worker] }, ${pace} }
  queue:
    image: swarmtop-lab:1
    environment: { LEVEL: ${level}, REGION: eu }
    deploy: { ${pace} }
  db:
    image: swarmtop-lab:1
    secrets: [password]
    volumes: ["data:/data"]
    ${health}
    deploy: { placement: { constraints: [node.labels.disk == ssd] } }
  agent: { image: "swarmtop-lab:1", networks: [host], deploy: { mode: global } }
  ${hasMail ? 'mail: { image: "swarmtop-lab:1" }' : ''}
networks: { inner: {}, host: { external: true } }
volumes: { data: {} }
secrets: { password: { file: password.txt } }
configs: { settings: { name: settings-${config}, file: api-${configFile}.conf } }
`,
  )
  return file
}

const deploy = (stack: typeof FIRST_STACK) =>
  planAndRun(lab, 'stack', 'deploy', '--prune', '--resolve-image', 'never', '-c', writeStack(stack), 'shop')

const listChanges = ({ objects }: CommandPlan) =>
  objects.filter(({ change }) => change !== 'unchanged').map(({ name, change }) => `${name} ${change}`)

const slotsOf = ({ objects }: CommandPlan, service: string) =>
  (objects.find(({ name }) => name === service)?.tasks?.slots ?? []).map(({ change, to }) => `${change} ${to}`.trim())

test('a new stack of six services', async () => {
  const { plan, code } = await deploy(FIRST_STACK)
  assert.equal(code, 2)
  assert.equal(listChanges(plan).length, 10)
  assert.deepEqual(slotsOf(plan, 'shop_db'), ['started node4'])
  assert.deepEqual(
    slotsOf(plan, 'shop_agent'),
    lab.machines.map(({ name }) => `started ${name}`),
  )
})

test('another image, variable and config, and one service less', async () => {
  const { plan, code } = await deploy(SECOND_STACK)
  assert.equal(code, 2)
  assert.deepEqual(listChanges(plan), [
    'shop_api changed',
    'shop_front changed',
    'shop_mail removed',
    'shop_queue changed',
    'settings-2 created',
  ])
  assert.doesNotMatch(JSON.stringify(plan), /debug|hunter2/)
})

test('the same file again', async () => {
  const { plan, code } = await deploy(SECOND_STACK)
  assert.deepEqual([code, listChanges(plan)], [0, []])
})

test('a config with the same name and other content', async () => {
  const { plan, code, error } = await deploy({ ...SECOND_STACK, configFile: 1 })
  assert.equal(code, 4)
  for (const text of [plan.output, error]) assert.match(text ?? '', /only updates to Labels are allowed/)
})

test('service create', async () => {
  const options = '--name solo --env REGION=eu --update-monitor 100ms --rollback-monitor 100ms --no-resolve-image'
  const { plan } = await planAndRun(lab, 'service', 'create', '--detach', ...options.split(' '), 'swarmtop-lab:1')
  assert.deepEqual(listChanges(plan), ['solo created'])
})

/** The flag, a field that the plan has to name, and whether the task is replaced. */
const UPDATES = [
  ['--image swarmtop-lab:2 --no-resolve-image', 'image', true],
  ['--env-add MODE=fast', 'environment MODE', true],
  ['--env-rm REGION', 'environment REGION', true],
  ['--label-add team=a', 'label team', false],
  ['--container-label-add tier=b', 'container label tier', true],
  ['--limit-memory 64M', 'memory limit', true],
  ['--reserve-cpu 0.1', 'CPU reservation', true],
  ['--constraint-add node.platform.os==linux', 'constraint node.platform.os==linux', false],
  ['--placement-pref-add spread=node.labels.disk', 'placement', false],
  ['--update-parallelism 3', 'update parallelism', false],
  ['--rollback-delay 1ms', 'rollback delay', false],
  ['--restart-max-attempts 7', 'restart', true],
  ['--secret-add shop_password', 'secret shop_password', true],
  ['--config-add settings-1', 'config settings-1', true],
  ['--mount-add type=tmpfs,target=/cache', 'mount', true],
  ['--hostname queue', 'hostname', true],
  ['--force', 'force', true],
  ['--rollback', 'force', true],
  ['--publish-add 8081:80', 'port', true],
  ['--network-add shop_inner', 'network', true],
] as const

for (const [flag, field, isReplaced] of UPDATES) {
  test(`service update ${flag}`, async () => {
    const { plan } = await planAndRun(lab, 'service', 'update', '--detach', ...flag.split(' '), 'solo')
    const names = plan.objects.flatMap(({ fields }) => fields.map(({ name }) => name))
    assert.ok(
      names.some(name => name.includes(field)),
      names.join(', '),
    )
    assert.equal(slotsOf(plan, 'solo').length, isReplaced ? 1 : 0)
  })
}

test('node update: a drain leaves a task without a place, and a label gives it one', async () => {
  const drained = await planAndRun(lab, 'node', 'update', '--availability', 'drain', 'node4')
  assert.deepEqual([drained.code, slotsOf(drained.plan, 'shop_db')], [1, ['unplaced']])
  assert.deepEqual(slotsOf(drained.plan, 'shop_agent'), ['stopped'])
  const labelled = await planAndRun(lab, 'node', 'update', '--label-add', 'disk=ssd', 'node5')
  assert.deepEqual(slotsOf(labelled.plan, 'shop_db'), ['started node5'])
  assert.match(JSON.stringify(labelled.plan.objects), /may start without its data: its volume shop_data stays on node4/)
})

test('network rm of a network in use', async () => {
  const { plan, code, error } = await planAndRun(lab, 'network', 'rm', 'shop_inner')
  assert.equal(code, 4)
  for (const text of [plan.output, error]) assert.match(text ?? '', /network \w+ is in use by service/)
})

test('a port in use', async () => {
  const { plan, code, error } = await planAndRun(lab, 'service', 'update', '-d', '--publish-add', '8080:80', 'shop_api')
  assert.equal(code, 4)
  for (const text of [plan.output, error]) assert.match(text ?? '', /'8080' is already in use by service 'shop_front'/)
})

test(':deploy names the first failure, and Z rolls back what the deploy changed', async t => {
  const { terminal, shows } = controlByKeys(swarmtop(onSockets(lab.socket('node1')), ROOM_FOR_DETAILS).open(t))
  await shows('● live')
  terminal.press(':')
  await shows('Enter run')
  terminal.type(`deploy shop ${writeStack({ ...SECOND_STACK, front: 'bad', level: 'trace' })} --resolve-image never`)
  terminal.press('enter')
  await shows('Deploy the stack shop?')
  terminal.press('?')
  await shows('swarmtop-lab:2 → swarmtop-lab:bad')
  await confirmQuestion(terminal)
  await shows(/deploy shop failed: shop_front\.\d failed/, 'Z roll back deploy')
  terminal.press('Z')
  await shows('docker service rollback shop_front', 'docker service rollback shop_queue')
  await confirmQuestion(terminal)
  await shows(/roll back.* done/)
  const { services } = await waitUntilSettled(lab)
  const containerOf = (name: string) =>
    services.find(({ Spec }) => Spec?.Name === name)?.Spec?.TaskTemplate?.ContainerSpec
  assert.equal(containerOf('shop_front')?.Image, 'swarmtop-lab:2')
  assert.deepEqual(containerOf('shop_queue')?.Env, ['LEVEL=debug', 'REGION=eu'])
})

test('a service with a missing image is advice, in its own plan and in others', async () => {
  const file = join(folder, 'broken.yml')
  writeFileSync(file, 'version: "3.8"\nservices: { app: { image: "127.0.0.1:9/missing:1", restart: always } }\n')
  const deployAgain = ['stack', 'deploy', '--with-registry-auth', '-c', file, 'broken']
  await lab.docker('node1', ...deployAgain)
  const listTasks = () => lab.docker('node1', 'service', 'ps', 'broken_app')
  await waitFor('two rejected tasks', listTasks, { until: text => /Rejected.*Rejected/s.test(text) })
  for (const [words, expected, kinds] of [
    [deployAgain, 0, ['ignored-key', 'existing-problem']],
    [['node', 'update', '--label-add', 'a=b', 'node1'], 2, ['existing-problem']],
  ] as const) {
    const { code, out } = await swarmtop([
      'plan',
      '--json',
      ...onSockets(lab.socket('node1')),
      '--',
      'docker',
      ...words,
    ]).run()
    const advice = JSON.parse(out).advice.filter(({ services }) => services.includes('broken_app'))
    assert.deepEqual([code, advice.map(({ kind }) => kind)], [expected, kinds], out)
    assert.match(advice.at(-1).text, /No such image|failed to resolve reference/)
  }
})

test('the connected engine confirms that a database has an anonymous volume, without measure', async () => {
  const container = (await lab.docker('node1', 'create', 'swarmtop-lab:1')).trim()
  await lab.docker('node1', 'commit', '--change', 'VOLUME /var/lib/postgresql/data', container, 'postgres:alpine')
  const options = ['--no-resolve-image', '--constraint', 'node.hostname==node1']
  await lab.docker('node1', 'service', 'create', '--name', 'orders', ...options, 'postgres:alpine')
  const update = ['docker', 'service', 'update', '--detach', '--no-resolve-image', '--force', 'orders']
  const { code, out } = await swarmtop(['plan', ...onSockets(lab.socket('node1')), '--', ...update]).run()
  assert.match(out, /orders: its data at \/var\/lib\/postgresql\/data is deleted with the tasks/)
  assert.equal(code, 1)
})
