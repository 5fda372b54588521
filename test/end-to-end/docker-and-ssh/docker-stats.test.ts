import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { type TestContext, test } from 'node:test'
import { SYSTEM_CLOCK } from '../../../source/basics/clock.ts'
import { createApiLink, openSshLink } from '../../../source/engine/nodes/node-link.ts'
import { openEngine } from '../../../source/engine/open-engine.ts'
import { LoginGuard } from '../../../source/engine/ssh/login-guard.ts'
import type { Usage } from '../../../source/swarm/nodes/usage.ts'
import { dockerClis, runDocker } from '../../helpers/docker-cli/docker-clis.ts'
import { atEnd } from '../../helpers/process/at-end.ts'
import { temporaryFolder } from '../../helpers/process/temporary-folder.ts'
import { startFakeEngine } from '../../helpers/servers/fake-engine.ts'
import { putSshOnPath, SSH_ENDPOINT } from '../../helpers/servers/fake-ssh.ts'
import { serviceSpec } from '../../helpers/simulated-swarm.ts'
import { dockerTerminal } from './docker-terminal.ts'
import { rowsOf } from './rows-of.ts'

const MIB = 2 ** 20

const measure = (containerNs: number, cpus: object, memory: object) => ({
  precpu_stats: { cpu_usage: { total_usage: 7e9 }, system_cpu_usage: 900e9 },
  cpu_stats: { system_cpu_usage: 904e9, ...cpus, cpu_usage: { total_usage: 7e9 + containerNs, percpu_usage: [1, 1] } },
  memory_stats: { limit: 512 * MIB, ...memory },
})

/** The answers of the mock engine, and what all readers must make of them. */
const CASES = [
  // Control groups version 2
  [measure(123_456_789, { online_cpus: 4 }, { usage: 300 * MIB, stats: { inactive_file: 88 * MIB } }), '12.35% 212MiB'],
  // Version 1, where the total counts, and an engine that does not report `online_cpus`
  [
    measure(3e9, {}, { usage: 90 * MIB, stats: { total_inactive_file: 30 * MIB, inactive_file: MIB } }),
    '150.00% 60MiB',
  ],
  // Idle, with more cache than use
  [measure(0, { online_cpus: 4 }, { usage: 5 * MIB, stats: { inactive_file: 6 * MIB } }), '0.00% 5MiB'],
  // The widest numbers
  [measure(4e9, { online_cpus: 256 }, { usage: 999.5 * MIB }), '25600.00% 999.5MiB'],
] as const

const TASKS = CASES.map((_, index) => ({ taskId: String(index).repeat(25), containerId: String(index).repeat(12) }))
const EXPECTED = CASES.map(([, text]) => text)

async function startMockEngine(t: TestContext) {
  const containers = TASKS.map(({ taskId, containerId }, index) => ({
    Id: containerId,
    name: `/${'a-service-with-a-long-name-'.repeat(2)}.${index + 1}.${taskId}`,
  }))
  const { endpoint } = await startFakeEngine(t, {
    '/containers/json': containers,
    '/events': (_, response) => response.flushHeaders(),
    ...Object.fromEntries(
      containers.map(({ Id, name }, index) => [`/containers/${Id}/stats`, { id: Id, name, ...CASES[index]?.[0] }]),
    ),
  })
  assert.equal(endpoint.kind, 'unix')
  return endpoint
}

const formatAll = (usages: ReadonlyMap<string, Usage>) =>
  TASKS.map(({ taskId }) => {
    const { nanoCpus, memoryBytes } = usages.get(taskId) ?? {}
    return `${(Number(nanoCpus) / 1e7).toFixed(2)}% ${Number(memoryBytes) / MIB}MiB`
  })

test('swarmtop calculates the expected numbers from the answers of an engine', async t => {
  const endpoint = await startMockEngine(t)
  const { client, close } = openEngine(endpoint)
  atEnd(t, close)
  const read = await createApiLink(endpoint, { client, logins: new LoginGuard() }, SYSTEM_CLOCK, close).readUsage(
    TASKS,
    t.signal,
  )
  assert.ok(read.ok)
  assert.deepEqual(formatAll(read.value), EXPECTED)
})

for (const cli of dockerClis()) {
  test(`docker ${cli.version} stats prints the same numbers`, async t => {
    const { path } = await startMockEngine(t)
    const { out } = await runDocker(cli, path, [
      'stats',
      '--no-stream',
      '--format',
      '{{.ID}} {{.CPUPerc}} {{.MemUsage}}',
    ])
    const printed = rowsOf(out)
      .toSorted()
      .map(line => line.split(' ').slice(1, 3).join(' '))
    assert.deepEqual(printed, EXPECTED)
  })

  test(`over ssh, docker ${cli.version} prints at most 60 bytes for a task, on one connection`, async t => {
    const { path } = await startMockEngine(t)
    const printed = join(temporaryFolder(t), 'printed')
    const remote = `PATH='${dirname(cli.path)}':$PATH HOME='${dirname(path)}' sh -c "$command"`
    const { started } = putSshOnPath(t, `for command; do :; done\n${remote} | tee '${printed}'`)
    const link = openSshLink({ ...SSH_ENDPOINT, socketPath: path }, new LoginGuard())
    atEnd(t, link.close)
    for (const _ of [1, 2]) {
      const read = await link.readUsage(TASKS, t.signal)
      assert.ok(read.ok)
      assert.deepEqual(formatAll(read.value), EXPECTED)
    }
    assert.equal(started.length, 1)
    assert.ok(readFileSync(printed).length <= 2 * 60 * TASKS.length)
  })

  test(`docker ${cli.version} runs stats, exec and image rm on the simulator`, async t => {
    const { dockerOn, swarm } = await dockerTerminal(t, cli)
    swarm.create(serviceSpec('web', { image: 'web:1', replicas: 5 }))
    swarm.pass(30_000)
    const docker = (...words: readonly string[]) => dockerOn('node4', ...words)
    const stats = await docker('stats', '--no-stream', '--format', '{{.ID}} {{.CPUPerc}} {{.MemUsage}}')
    const [, id = ''] = /^(\w+) \d+\.\d\d% [\d.]+MiB \/ /.exec(stats.out) ?? assert.fail(stats.out + stats.err)
    assert.deepEqual(await docker('exec', id, 'sh', '-c', 'echo one; exit 3'), { code: 3, out: 'one\n', err: '' })
    const missing = await docker('exec', id, 'nosuch')
    assert.match(`${missing.code} ${missing.out}`, /^126 .*executable file not found/)
    assert.match((await docker('image', 'rm', 'web:1')).err, /conflict: unable to/)
  })
}
