import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { after, before, test } from 'node:test'
import type { Engine } from '../../source/engine/engine.ts'
import { openEngine } from '../../source/engine/open-engine.ts'
import { guardOperation } from '../../source/operations/guard-operation.ts'
import { followOperation, type Operation } from '../../source/operations/operation.ts'
import type { Progress } from '../../source/operations/progress/progress.ts'
import { formatProgress } from '../../source/operations/progress/progress.ts'
import { formatResultDetail } from '../../source/operations/progress/result-detail.ts'
import { buildCluster } from '../../source/swarm/cluster/build-cluster.ts'
import type { Cluster } from '../../source/swarm/cluster/cluster.ts'
import { compareEngineVersions } from '../../source/swarm/cluster/engines/engine-versions.ts'
import { readSnapshot } from '../../source/swarm/snapshot/snapshot.ts'
import { reportAdvice } from '../helpers/builders/cluster.ts'
import { temporaryFolder } from '../helpers/process/temporary-folder.ts'
import { waitFor } from '../helpers/process/wait-for.ts'
import { type ProxiedRequest, startSocketProxy } from '../helpers/servers/socket-proxy.ts'
import { readLabVersion } from './lab/engine.ts'
import type { Lab } from './lab/lab.ts'
import { newSwarm } from './lab/process-lab.ts'
import { MISSING_IMAGE } from './lab/registry.ts'

/** Every operation once on real engines, followed to its end, and then looked at with the docker CLI. */
let lab: Lab
let engine: Engine

before(async () => {
  lab = await newSwarm()
  const path = lab.socket('node1')
  engine = openEngine({ kind: 'unix', name: 'node1', context: '', path })
  await lab.docker('node1', ...CREATE, '--name', 'web', '--replicas', '2', ...NOT_ON_NODE4, 'swarmtop-lab:1')
  await waitFor('web to run', () => running('web'), { until: count => count === 2 })
  await lab.kill('node4')
})

after(async () => {
  engine.close()
})

/** It is dead from the start, so that it is Down when it is to be removed. */
const NOT_ON_NODE4 = ['--constraint', 'node.hostname != node4']
const CREATE = [
  'service',
  'create',
  '--no-resolve-image',
  '--detach',
  '--update-monitor',
  '1s',
  '--rollback-monitor',
  '1s',
]

test('tasks that cannot start get their true cause, and the proposed update starts them', async () => {
  const FAULTS = {
    logger: [['--log-driver', 'fluentd'], /log driver on node\d can't reach its collector/],
    folder: [['--mount', 'type=bind,src=/no/such,dst=/data'], /\/no\/such does not exist on node\d/],
    command: [['--entrypoint', 'nosuch'], /The command nosuch is not in the container/],
    cpu: [['--limit-cpu', '4096'], /Its limit is 4096 CPUs/, '--limit-cpu'],
    sysctl: [['--sysctl', 'vm.max_map_count=1'], /belongs to the whole machine/, '--sysctl-rm'],
    capability: [['--cap-add', 'CAP_NEW'], /has no capability CAP_NEW/, '--cap-drop'],
    signal: [['--stop-signal', 'SIGNEW'], /SIGNEW does not exist/, '--stop-signal'],
  } as const
  const once = [...CREATE, ...NOT_ON_NODE4, '--restart-condition', 'none', '--label', 'swarmtop.keeps-running=true']
  const checks = Object.entries(FAULTS).map(async ([name, [flags, cause, fix]]) => {
    await docker(...once, '--name', name, ...flags, 'swarmtop-lab:1')
    // A service whose task is slow to start is short too, and has no cause yet.
    await waitFor(`${name} to fail`, () => docker('service', 'ps', '--format', '{{.Error}}', name))
    const advice = await waitFor(`the finding about ${name}`, async () =>
      reportAdvice(await readCluster()).find(({ kind, subjects }) => kind === 'short' && subjects[0].name === name),
    )
    assert.match(advice.why, cause)
    assert.doesNotMatch(advice.helps.join(), /registry|its logs/)
    if (fix === undefined) return
    const [, ...words] = advice.commands.find(command => command.includes(fix)).split(' ')
    await docker(...words, '--detach')
    await waitFor(`${name} to run`, () => running(name), { until: count => count === 1 })
  })
  await Promise.all(checks)
  await docker('service', 'rm', ...Object.keys(FAULTS))
})

test('a task that stays Preparing after a failed name lookup has its cause, and the advised force update replaces it', async t => {
  if (compareEngineVersions(readLabVersion(), '29.7.0') < 0) return t.skip('needs Engine 29.7')
  // The name server of the lab refuses every request.
  const image = 'registry.example/stuck:1'
  await docker(...CREATE, '--name', 'stuck', '--constraint', 'node.hostname == node1', image)
  const advice = await waitFor('the finding', async () =>
    reportAdvice(await readCluster()).find(({ kind }) => kind === 'stuck-task'),
  )
  assert.match(advice.why, /^node1 can't resolve registry\.example/)
  const [, ...words] = advice.commands.find(command => command.includes('--force')).split(' ')
  await docker(...words, '--detach')
  await waitFor('the task to end', () => docker('service', 'ps', 'stuck'), {
    until: text => /Shutdown +Shutdown/.test(text),
  })
  await docker('service', 'rm', 'stuck')
})

test('scale, change of image, rollback', async () => {
  const web = await serviceCalled('web')
  assert.deepEqual(await carryOut({ kind: 'scale', ...web, replicas: 3 }), {
    kind: 'converged',
    text: '3 of 3 running',
  })
  assert.equal(await docker('service', 'ls', '--format', '{{.Replicas}}', '--filter', 'name=web'), '3/3')

  await carryOut({ kind: 'change-image', ...web, image: 'swarmtop-lab:2' })
  assert.equal(await inspect('web', '{{.Spec.TaskTemplate.ContainerSpec.Image}}'), 'swarmtop-lab:2')
  assert.equal(await inspect('web', '{{.UpdateStatus.State}} {{.Spec.Mode.Replicated.Replicas}}'), 'completed 3')

  await carryOut({ kind: 'roll-back', ...web })
  assert.equal(await inspect('web', '{{.Spec.TaskTemplate.ContainerSpec.Image}}'), 'swarmtop-lab:1')
  assert.equal(await inspect('web', '{{.UpdateStatus.State}}'), 'rollback_completed')
})

test('an update that is paused for an image that is missing says which task failed, and goes on when it is there', async () => {
  const web = await serviceCalled('web')
  const paused = await carryOut({ kind: 'change-image', ...web, image: MISSING_IMAGE })
  assert.equal(paused.kind, 'failed')
  assert.match(paused.text, /^paused: web\.\d rejected on node\d: (No such image: \S+late:1|can't pull: .* refused)$/)

  for (const { name } of lab.machines.filter(({ name }) => lab.isRunning(name))) {
    await lab.docker(name, 'tag', 'swarmtop-lab:2', MISSING_IMAGE)
  }
  // A task that looked for the image before it was there may fail after the update is over.
  await waitFor('the task that failed to run', () => running('web'), { until: count => count === 3 })
  const resumed = await carryOut({ kind: 'resume-update', ...web })
  // An engine may miss it, which is said, with what helps.
  if (resumed.kind === 'failed') {
    assert.match(resumed.text, /the swarm did not resume it/)
    assert.equal((await carryOut({ kind: 'force-update', ...web })).kind, 'converged')
  }
  assert.equal(await inspect('web', '{{.UpdateStatus.State}}'), 'completed')

  assert.deepEqual(await carryOut({ kind: 'scale', ...web, replicas: 1 }), {
    kind: 'converged',
    text: '1 of 1 running',
  })
  assert.equal(await running('web'), 1)
})

test('a setting that is newer than an old API version is kept, and lost only with that version', async () => {
  await docker(...CREATE, '--name', 'capable', '--replicas', '0', '--cap-add', 'NET_ADMIN', 'swarmtop-lab:1')
  const capable = await serviceCalled('capable')
  const capabilities = () => inspect('capable', '{{json .Spec.TaskTemplate.ContainerSpec.CapabilityAdd}}')
  const label = { kind: 'label-service', ...capable, set: { tier: 'web' }, unset: [] } as const
  await engine.performOperation(label, new AbortController().signal)
  assert.equal(await capabilities(), '["CAP_NET_ADMIN"]')

  const path = lab.socket('node1')
  const old = openEngine({ kind: 'unix', name: 'node1', context: '', path }, { apiVersion: '1.40' })
  await old.performOperation(label, new AbortController().signal)
  old.close()
  assert.equal(await capabilities(), 'null')
  await docker('service', 'rm', 'capable')
})

test('a proxy that allows only /_ping and paths with a version', async context => {
  const isVersioned = ({ path }: ProxiedRequest) => /^\/(?:_ping$|v1\.\d+\/)/.test(path)
  const { directory } = await startSocketProxy(context, [lab.socket('node1')], isVersioned)
  const path = join(directory, basename(lab.socket('node1')))
  const behind = openEngine({ kind: 'unix', name: 'node1', context: '', path })
  const answer = await behind.readSwarm(new AbortController().signal, () => {})
  behind.close()
  assert.ok(answer.ok, JSON.stringify(answer))
})

test('labels of a service and of a node', async () => {
  const web = await serviceCalled('web')
  await carryOut({ kind: 'label-service', ...web, set: { tier: 'web', old: 'x' }, unset: [] })
  await carryOut({ kind: 'label-service', ...web, set: { tier: 'db' }, unset: ['old'] })
  assert.equal(await inspect('web', '{{json .Spec.Labels}}'), '{"tier":"db"}')

  const node5 = await nodeCalled('node5')
  await carryOut({ kind: 'label-node', ...node5, set: { zone: 'a', old: 'x' }, unset: [] })
  await carryOut({ kind: 'label-node', ...node5, set: { zone: 'b' }, unset: ['old'] })
  assert.equal(await docker('node', 'inspect', 'node5', '--format', '{{json .Spec.Labels}}'), '{"zone":"b"}')
})

test('the history limit, and nothing else of the swarm', async () => {
  const token = await docker('swarm', 'join-token', '--quiet', 'worker')
  const spec = '{{json .Swarm.Cluster.Spec}}'
  const before = JSON.parse(await docker('info', '--format', spec))
  await carryOut({ kind: 'set-history-limit', limit: 2, name: 'the swarm' })
  assert.deepEqual(JSON.parse(await docker('info', '--format', spec)), {
    ...before,
    Orchestration: { TaskHistoryRetentionLimit: 2 },
  })
  assert.equal(await docker('swarm', 'join-token', '--quiet', 'worker'), token)
})

test('a stack with all that belongs to it', async t => {
  const file = join(temporaryFolder(t), 'stack.yaml')
  writeFileSync(file, STACK)
  await docker('stack', 'deploy', '--resolve-image', 'never', '--compose-file', file, 'shop')
  await waitFor('the stack to run', () => running('shop_api'), { until: count => count === 2 })
  await carryOut({ kind: 'remove-stack', stack: 'shop', name: 'shop' })
  assert.equal(await docker('stack', 'ls', '--format', '{{.Name}}'), '')
  for (const kind of ['secret', 'config', 'network', 'service']) {
    assert.doesNotMatch(await docker(kind, 'ls', '--format', '{{.Name}}'), /shop/, kind)
  }
})

const STACK = `
version: "3.8"
x-place: &not4 {constraints: ["node.hostname != node4"]}
services:
  api: {image: "swarmtop-lab:1", deploy: {replicas: 2, placement: *not4}, secrets: [key], configs: [conf], networks: [back]}
  db: {image: "swarmtop-lab:1", deploy: {placement: *not4}, networks: [back]}
secrets: {key: {file: /etc/hostname}}
configs: {conf: {file: /etc/hostname}}
networks: {back: {}}
`

test('a service', async () => {
  await carryOut({ kind: 'remove-service', ...(await serviceCalled('web')) })
  assert.equal(await docker('service', 'ls', '--quiet'), '')
})

test('a node that is Down, one that is Ready, and a manager, which is demoted first', async () => {
  const names = async () =>
    (await docker('node', 'ls', '--format', '{{.Hostname}} {{.ManagerStatus}}')).split('\n').toSorted()
  const node5 = await nodeCalled('node5')
  assert.match(await refused({ kind: 'remove-node', ...node5, isForced: false }), /is not down and can't be removed/)
  await carryOut({ kind: 'remove-node', ...node5, isForced: true })

  const isDown = async () => (await readCluster()).nodes.find(({ name }) => name === 'node4')?.node.state === 'down'
  await waitFor('node4 to be Down', isDown)
  await carryOut({ kind: 'remove-node', ...(await nodeCalled('node4')), isForced: false })

  await carryOut({ kind: 'remove-node', ...(await nodeCalled('node3')), isForced: true })
  assert.deepEqual(await names(), ['node1 Leader', 'node2 Reachable'])
})

const docker = (...args: readonly string[]): Promise<string> => lab.docker('node1', ...args)
const inspect = (service: string, format: string) => docker('service', 'inspect', service, '--format', format)

async function running(service: string): Promise<number> {
  const filter = ['--filter', 'desired-state=running', '--format', '{{.CurrentState}}']
  return (await docker('service', 'ps', service, ...filter)).split('\n').filter(state => state.startsWith('Running'))
    .length
}

async function readCluster(): Promise<Cluster> {
  const answer = await engine.readSwarm(AbortSignal.timeout(20_000), () => {})
  assert.ok(answer.ok, JSON.stringify(answer))
  return buildCluster(readSnapshot(answer.value))
}

async function serviceCalled(name: string) {
  const entry = (await readCluster()).services.find(({ service }) => service.name === name)
  return { serviceId: entry?.service.id ?? '', name }
}

async function nodeCalled(name: string) {
  return { nodeId: (await readCluster()).nodes.find(node => node.name === name)?.node.id ?? '', name }
}

/** Asks for it as the dashboard does, and follows it to its end. */
async function carryOut(operation: Operation): Promise<{ readonly kind: Progress['kind']; readonly text: string }> {
  const before = await readCluster()
  assert.equal(guardOperation(operation, before, { isReadOnly: false }), null)
  const askedAt = Date.now()
  const answer = await engine.performOperation(operation, AbortSignal.timeout(45_000))
  assert.ok(answer.ok, JSON.stringify(answer))
  assert.ok(answer.value.kind === 'accepted', JSON.stringify(answer))
  const { version, forceUpdate } = answer.value
  let previous: Progress | undefined
  const look = async () => {
    const elapsedMs = Date.now() - askedAt
    const known = { before, after: await readCluster(), version, forceUpdate, elapsedMs }
    previous = followOperation(operation, { ...known, ...(previous !== undefined && { previous }) })
    return previous
  }
  const progress = await waitFor(`${operation.kind} to be done`, look, { until: ({ kind }) => kind !== 'running' })
  return { kind: progress.kind, text: formatProgress(progress) }
}

async function refused(operation: Operation): Promise<string> {
  const answer = await engine.performOperation(operation, AbortSignal.timeout(45_000))
  assert.ok(answer.ok && answer.value.kind === 'refused', JSON.stringify(answer))
  return formatResultDetail(answer.value.detail)
}
