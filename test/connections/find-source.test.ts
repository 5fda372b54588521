import assert from 'node:assert/strict'
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { formatConfig } from '../../source/cli/configuration/format-config.ts'
import { resolveOptions } from '../../source/cli/configuration/resolve-options.ts'
import { describeSource, findSource, type SourceOptions } from '../../source/connections/find-source.ts'
import { DEFAULT_PREFERENCES } from '../../source/dashboard/state/initial-state.ts'
import { dockerConfig } from '../helpers/docker-cli/docker-config.ts'
import { atEnd } from '../helpers/process/at-end.ts'
import { setEnvironment } from '../helpers/process/environment.ts'

test('a simulation avoids a temporary folder that is too long for sockets, and reports one that is missing', async context => {
  const { TMPDIR: before } = process.env
  const folder = mkdtempSync(join(tmpdir(), 'swarmtop-test-'))
  atEnd(context, () => {
    if (before === undefined) delete process.env.TMPDIR
    else process.env.TMPDIR = before
    rmSync(folder, { recursive: true })
  })
  const deep = join(folder, 'a'.repeat(100))
  mkdirSync(deep)
  process.env.TMPDIR = deep
  const found = await findSource({ kind: 'simulator', scenario: 'one-machine', seed: 1, speed: 1 })
  assert.ok(found.ok)
  await found.source.close()
  assert.match(found.source.endpoints[0]?.name ?? '', /^unix:\/\/\/tmp\/swarmtop-/)
  assert.match(await failToStartIn(join(folder, 'missing')), /^Can't create a folder for the simulation in /)
})

/** Starts a simulation with this folder for temporary files, and returns the error. */
async function failToStartIn(temporaryFolder: string): Promise<string> {
  process.env.TMPDIR = temporaryFolder
  const found = await findSource({ kind: 'simulator', scenario: 'one-machine', seed: 1, speed: 1 })
  assert.ok(!found.ok)
  assert.equal(found.isUsage, false)
  return found.text
}

const optionsFor = (source: SourceOptions) => {
  const given = {
    source,
    intervalMs: null,
    isReadOnly: false,
    isAscii: false,
    hasColour: true,
    record: null,
    castFile: null,
    bytesPerSecond: null,
  }
  return resolveOptions(given, { ok: true, file: null, configuration: {} }, DEFAULT_PREFERENCES, {})
}

test('the printed settings contain no headers and no passwords', async context => {
  const folder = await dockerConfig(context, { 'config.json': '{"HttpHeaders":{"X-Token":"secret"}}' })
  setEnvironment(context, {
    DOCKER_CONFIG: folder,
    DOCKER_HOST: 'tcp://u:secret@m1:2375',
    HTTP_PROXY: 'http://u:secret@proxy:3128',
  })
  const source = { kind: 'engine', hosts: [], context: null } as const
  const found = await describeSource(source)
  assert.ok(found.ok)
  const printed = formatConfig(optionsFor(source), found.source)
  assert.equal(JSON.parse(printed).hosts[0].host, 'tcp://m1:2375')
  assert.doesNotMatch(printed, /secret/)
})

test('a simulation is described without starting it', async () => {
  const source = { kind: 'simulator', scenario: 'crash-loop', seed: 3, speed: 7 } as const
  const found = await describeSource(source)
  assert.ok(found.ok)
  assert.deepEqual(found.source.endpoints, [])
  assert.deepEqual(JSON.parse(formatConfig(optionsFor(source), found.source)).source, {
    kind: 'simulator',
    name: 'crash-loop',
    scenario: 'crash-loop',
    seed: 3,
    speed: 7,
  })
  assert.equal((await describeSource({ ...source, scenario: 'nope' })).ok, false)
})
