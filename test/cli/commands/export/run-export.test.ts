import assert from 'node:assert/strict'
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { mock, type TestContext, test } from 'node:test'
import { exportMoment, exportRecording } from '../../../../source/cli/commands/export/run-export.ts'
import { resolveOptions } from '../../../../source/cli/configuration/resolve-options.ts'
import { findSource } from '../../../../source/connections/find-source.ts'
import { DEFAULT_PREFERENCES } from '../../../../source/dashboard/state/initial-state.ts'
import { readRootCertificates } from '../../../../source/swarm/snapshot/swarm-settings.ts'
import { facts, full, header, recordedSwarm } from '../../../helpers/builders/recorded.ts'
import { openRecording } from '../../../helpers/builders/recording.ts'
import { atEnd } from '../../../helpers/process/at-end.ts'
import { temporaryFolder } from '../../../helpers/process/temporary-folder.ts'
import { servedWorld } from '../../../helpers/servers/served-world.ts'
import { EPOCH_MS, type SimulatedSwarm, serviceSpec, simulatedSwarm } from '../../../helpers/simulated-swarm.ts'

function shop(): SimulatedSwarm {
  const swarm = simulatedSwarm({ images: { redis: {} } })
  swarm.call('POST', '/networks/create', { Name: 'shopnet', Driver: 'overlay' })
  swarm.call('POST', '/secrets/create', { Name: 'shopkey', Data: 'c2VjcmV0' })
  const spec = serviceSpec('shopapi', { replicas: 3 })
  const container = { ...spec.TaskTemplate?.ContainerSpec, Env: ['PASSWORD=hunter2'], Args: ['--key=hunter2'] }
  swarm.create({ ...spec, TaskTemplate: { ...spec.TaskTemplate, ContainerSpec: container } })
  swarm.pass(60_000)
  return swarm
}

/** Returns the exit code and the text on standard error. */
async function captureErrors(
  context: TestContext,
  run: () => Promise<number>,
): Promise<readonly [code: number, text: string]> {
  const write = mock.method(process.stderr, 'write', () => true)
  atEnd(context, () => write.mock.restore())
  const code = await run()
  const text = write.mock.calls.map(({ arguments: [line] }) => String(line)).join('')
  write.mock.restore()
  return [code, text]
}

/** `name`: replaces the name of the source. */
async function exportFrom(
  host: string | readonly string[],
  isScrubbed: boolean,
  output: string,
  name?: string,
): Promise<number> {
  const source = { kind: 'engine', hosts: [host].flat(), context: null } as const
  const given = {
    source,
    intervalMs: null,
    isReadOnly: true,
    isAscii: false,
    hasColour: false,
    record: null,
    castFile: null,
    bytesPerSecond: null,
  }
  const options = resolveOptions(given, { ok: true, file: null, configuration: {} }, DEFAULT_PREFERENCES, {})
  const found = await findSource(source)
  assert.ok(found.ok)
  const named = name === undefined ? found.source : { ...found.source, name }
  return exportMoment({ isScrubbed, output }, { options, source: named })
}

test('a snapshot is a recording with one reading, and only its owner can open it', async context => {
  const { pathOf } = await servedWorld(context, shop().simulator)
  const folder = temporaryFolder(context)
  for (const [name, isScrubbed] of [
    ['plain.jsonl', false],
    ['scrubbed.jsonl', true],
    ['deep/scrubbed.jsonl.gz', true],
  ] as const) {
    const output = join(folder, name)
    assert.equal(await exportFrom(`unix://${pathOf('node1')}`, isScrubbed, output), 0)
    assert.equal(statSync(output).mode & 0o777, 0o600)
    const bytes = readFileSync(output)
    assert.equal(bytes[0] === 0x1f, name.endsWith('.gz'))
    const opened = await openRecording(output)
    assert.ok(opened.ok)
    const [first, second, ...rest] = opened.lines
    assert.ok(first?.kind === 'header' && second?.kind === 'full' && rest.length === 0)
    assert.equal(first.isScrubbed, isScrubbed)
    const { state, reading } = second
    const counts = [state.nodes, state.services, state.tasks, state.networks, state.secrets, state.configs]
    assert.deepEqual(
      counts.map(items => Object.keys(items ?? {}).length),
      [5, 1, 3, 6, 1, 0],
    )
    assert.deepEqual([reading.running, reading.desired, reading.short], [3, 3, 0])
    const text = JSON.stringify(opened.lines)
    assert.equal(/shop/.test(text), !isScrubbed)
    assert.ok(!/hunter2|SWMTKN|c2VjcmV0/.test(text))
  }
  assert.deepEqual(readdirSync(folder).toSorted(), ['deep', 'plain.jsonl', 'scrubbed.jsonl'])
})

test('a snapshot names the host that it was read from', async context => {
  const { pathOf } = await servedWorld(context, shop().simulator)
  const folder = temporaryFolder(context)
  const output = join(folder, 'plain.jsonl')
  const host = `unix://${pathOf('node1')}`
  assert.equal(await exportFrom([`unix://${folder}/none.sock`, host], false, output), 0)
  const opened = await openRecording(output)
  const [first] = opened.ok ? opened.lines : []
  assert.equal(first?.kind === 'header' && first.source.name, host)
})

test('a completed job has no missing tasks in a snapshot', async context => {
  const swarm = simulatedSwarm({ images: { job: { exit: { chance: 1, afterMs: [1000, 1000], code: 0 } } } })
  const Mode = { ReplicatedJob: { MaxConcurrent: 1, TotalCompletions: 1 } }
  swarm.create({ ...serviceSpec('migrate', { image: 'job', restart: { Condition: 'none' } }), Mode })
  swarm.pass(60_000)
  const { pathOf } = await servedWorld(context, swarm.simulator)
  const output = join(temporaryFolder(context), 'job.jsonl')
  assert.equal(await exportFrom(`unix://${pathOf('node1')}`, false, output), 0)
  const opened = await openRecording(output)
  const full = opened.ok ? opened.lines[1] : undefined
  assert.equal(full?.kind === 'full' ? full.reading.short : null, 0)
})

test('a snapshot contains no passwords from labels, errors and host names', async context => {
  const startError = `exec: "sh -c 'curl -u me:hunter2'": executable file not found in $PATH`
  const swarm = simulatedSwarm({ images: { broken: { startError } } })
  const labels = { 'web.basicauth.users': 'me:hunter2', mirror: 'https://hunter2@example.com' }
  swarm.create({ ...serviceSpec('broken', { replicas: 1, image: 'broken' }), Labels: labels })
  swarm.pass(60_000)
  const { pathOf } = await servedWorld(context, swarm.simulator)
  const output = join(temporaryFolder(context), 'words.jsonl')
  assert.equal(await exportFrom(`unix://${pathOf('node1')}`, false, output, 'https://hunter2@m1'), 0)
  const text = readFileSync(output, 'utf8')
  assert.ok(!text.includes('hunter2'))
  assert.ok(text.includes('exec: \\"sh •••\\": executable file not found in $PATH'))
})

test('a failed export overwrites no file and creates none', async context => {
  const { pathOf } = await servedWorld(context, shop().simulator)
  const folder = temporaryFolder(context)
  const output = join(folder, 'there.jsonl')
  writeFileSync(output, 'mine')
  const host = `unix://${pathOf('node1')}`
  const [code, text] = await captureErrors(context, () => exportFrom(host, true, output))
  assert.deepEqual([code, readFileSync(output, 'utf8')], [73, 'mine'])
  assert.match(text, /^swarmtop: Can't write .*there\.jsonl: the file already exists/)

  const [below, whyBelow] = await captureErrors(context, () => exportFrom(host, true, join(output, 'copy.jsonl')))
  assert.equal(below, 73)
  assert.match(whyBelow, /^swarmtop: Can't write .*copy\.jsonl: part of the path is not a folder/)

  const none = join(folder, 'none.jsonl')
  const [missing, why] = await captureErrors(context, () => exportFrom(`unix://${folder}/no.sock`, true, none))
  assert.deepEqual([missing, why.split('\n').length], [3, 2])
  assert.match(why, /^swarmtop: There is no Docker socket at /)

  writeFileSync(join(folder, 'passwd'), 'root:x:0:0\n')
  const [odd, whyOdd] = await captureErrors(context, () =>
    exportRecording(join(folder, 'passwd'), { isScrubbed: true, output: none }),
  )
  assert.equal(odd, 66)
  assert.match(whyOdd, /^swarmtop: .*passwd is not a recording: /)
  assert.deepEqual(readdirSync(folder).toSorted(), ['passwd', 'there.jsonl'])
})

test('a scrubbed recording keeps all lines, and the expiry date of the root certificate', async context => {
  const folder = temporaryFolder(context)
  const [file, output] = [join(folder, 'night.jsonl'), join(folder, 'copy.jsonl')]
  const state = recordedSwarm(shop())
  const lines = [
    header(EPOCH_MS),
    full(EPOCH_MS, state),
    { kind: 'difference', at: EPOCH_MS + 1_000, reading: facts, patch: {} },
    { kind: 'told', at: EPOCH_MS + 1_000, entries: [{ kind: 'quorum-lost', at: EPOCH_MS }] },
  ]
  writeFileSync(file, lines.map(line => `${JSON.stringify(line)}\n`).join(''))
  assert.equal(await exportRecording(file, { isScrubbed: true, output }), 0)
  const opened = await openRecording(output)
  assert.ok(opened.ok)
  assert.deepEqual(
    opened.lines.map(({ kind, at }) => [kind, at]),
    lines.map(({ kind, at }) => [kind, at]),
  )
  const copied = opened.lines[1]
  assert.ok(copied?.kind === 'full')
  const rootOf = ({ swarm }: typeof state) => swarm?.TLSInfo?.TrustRoot ?? ''
  assert.notEqual(rootOf(copied.state), rootOf(state))
  assert.deepEqual(
    readRootCertificates(rootOf(copied.state)).map(root => root?.validUntil),
    readRootCertificates(rootOf(state)).map(root => root?.validUntil),
  )
})
