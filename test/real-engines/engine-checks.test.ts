import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { after, before, test } from 'node:test'
import type { CommandPlan } from '../../source/operations/commands/command-plan.ts'
import type { ApiTask } from '../../source/swarm/api/task.ts'
import { onSockets, swarmtop } from '../helpers/built-program.ts'
import { adaptCase, ENGINE_CASES, formatCase } from '../helpers/docker-cli/engine-cases.ts'
import { temporaryFolder } from '../helpers/process/temporary-folder.ts'
import { waitFor } from '../helpers/process/wait-for.ts'
import { callSocket } from '../helpers/servers/served-world.ts'
import { COMMAND_ENV } from './lab/commands.ts'
import type { Lab } from './lab/lab.ts'
import { newSwarm } from './lab/process-lab.ts'

/** Plans each command, runs it on a real engine, and expects the same outcome and error from both. */
let lab: Lab
let version: string
const folder = temporaryFolder({ after })
const docker = (...words: readonly string[]) => lab.docker('node1', ...words)
const IMAGE = 'swarmtop-lab:1'
const EXIT_CODES = { refused: 4, rejected: 1, failed: 1, new: 1, running: 2 }

before(async () => {
  lab = await newSwarm({ nodes: 1, managers: 1, hasIngress: true })
  version = await docker('version', '--format', '{{.Server.Version}}')
})

for (const [index, row] of ENGINE_CASES.entries()) {
  test(formatCase(row), async t => {
    if (Number.parseInt(version, 10) < (row.since ?? 0)) return t.skip(`needs Engine ${row.since}`)
    const stack = `case${index}`
    const words = row.flags === undefined ? deploy(stack, row.yaml) : create(stack, row.flags)
    const { outcome, error } = adaptCase(row, version)
    await compare(stack, words, outcome, error)
  })
}

const pool = (subnet: string) => ({ ipam: { config: [{ subnet }] } })

for (const [stack, network, outcome, ...errors] of [
  [
    'local',
    { driver: 'bridge', ...pool('10.50.0.0/24') },
    'refused',
    'cannot be used with services',
    'cannot be used with services',
  ],
  ['localtwice', { driver: 'bridge', ...pool('10.50.0.0/25') }, 'refused', 'Pool overlaps'],
  ['overlocal', pool('10.50.0.0/24'), 'rejected', 'Pool overlaps'],
  ['overingress', pool('10.0.0.0/24'), 'new', 'overlaps 10.0.0.0/24 of ingress', 'has no subnet'],
  ['ipam', { ipam: { driver: 'overlay' } }, 'refused', 'error during lookup of plugin overlay'],
  ['free', pool('10.60.0.0/24'), 'running', ''],
] as const) {
  test(`${outcome}: the network ${JSON.stringify(network)}`, async () => {
    // The second deploy finds the network on the engine.
    for (const error of errors) await compare(stack, deploy(stack, {}, network), outcome, error)
  })
}

test('a deploy of the same file is unchanged, although the engine stores other settings than it receives', async () => {
  const bind = (target: string, options: object) => ({ type: 'bind', source: folder, target, ...options })
  const words = deploy('same', {
    volumes: [
      bind('/a', { bind: { create_host_path: true } }),
      bind('/b', { bind: { propagation: 'RPrivate' }, consistency: 'cached' }),
      `${folder}:/c:ro,z`,
      { type: 'tmpfs', target: '/d', tmpfs: {} },
      { type: 'volume', target: '/e', volume: {} },
    ],
    ports: [{ target: 80 }, { target: 81, published: 8081, protocol: 'UDP', mode: 'Host' }],
    isolation: 'Default',
    healthcheck: {},
    logging: { options: {} },
    ulimits: { core: 0 },
    dns: [],
    sysctls: {},
    stop_grace_period: '0s',
    deploy: {
      resources: { limits: {}, reservations: {} },
      restart_policy: {},
      update_config: {},
      rollback_config: { monitor: '0s' },
    },
  })
  await docker(...words)
  await waitForTask('same', 'running')
  const { code, objects } = await plan(words)
  assert.equal(code, 0, JSON.stringify(objects))
})

function deploy(
  stack: string,
  service: object,
  network: object = { name: 'bridge', external: true },
): readonly string[] {
  const file = join(folder, `${stack}.yml`)
  const services = { app: { image: IMAGE, networks: ['inner'], ...service } }
  writeFileSync(file, JSON.stringify({ version: '3.9', services, networks: { inner: network } }))
  return ['stack', 'deploy', '--resolve-image=never', '-c', file, stack]
}

function create(stack: string, flags: readonly string[]): readonly string[] {
  return ['service', 'create', '--detach', '--no-resolve-image', `--name=${stack}_app`, ...flags, IMAGE]
}

async function plan(words: readonly string[]): Promise<CommandPlan & { readonly code: number }> {
  const args = ['plan', '--json', ...onSockets(lab.socket('node1')), '--', 'docker', ...words]
  const { code, out, error } = await swarmtop(args, { env: { PATH: COMMAND_ENV.PATH } }).run()
  assert.notEqual(out, '', error)
  return { ...JSON.parse(out), code }
}

async function compare(stack: string, words: readonly string[], outcome: keyof typeof EXIT_CODES, error: string) {
  const { code, isSettled, objects } = await plan(words)
  const refusal = await docker(...words).then(
    () => null,
    (failure: Error) => failure.message,
  )
  assert.equal(refusal !== null, outcome === 'refused', refusal ?? 'the engine accepts the command')
  const real = refusal ?? (await waitForTask(stack, outcome).finally(() => docker('service', 'rm', `${stack}_app`)))
  // Every task is new at first. It stays so if its network is not allocated, which leaves the driver empty.
  if (outcome === 'new')
    assert.equal(
      await docker('network', 'ls', '--format={{.Name}}:{{.Driver}}', `--filter=name=${stack}_inner`),
      `${stack}_inner:`,
    )
  else assert.ok(real.includes(error), `engine: ${real}`)
  const planned = objects.flatMap(({ problems }) => problems.map(({ text }) => text)).join('\n')
  assert.deepEqual([code, isSettled], [EXIT_CODES[outcome], true], planned)
  assert.ok(planned.includes(error), `plan: ${planned}`)
}

/** Returns the error of the task. */
async function waitForTask(stack: string, state: string): Promise<string> {
  const path = `/tasks?filters=${encodeURIComponent(JSON.stringify({ service: [`${stack}_app`] }))}`
  const read = async (): Promise<readonly ApiTask['Status'][]> =>
    JSON.parse((await callSocket(lab.socket('node1'), 'GET', path)).body).map(({ Status }: ApiTask) => Status)
  const hasState = (status: ApiTask['Status']) => status?.State === state
  const statuses = await waitFor(`a task that is ${state}`, read, { until: all => all.some(hasState), limitMs: 30_000 })
  return statuses.find(hasState)?.Err ?? ''
}
