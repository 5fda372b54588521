import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { test } from 'node:test'
import { gzipSync } from 'node:zlib'
import { loadSimulationStart } from '../../source/connections/load-scenario.ts'
import type { RecordedLine } from '../../source/recording/line.ts'
import { readScenarioText } from '../../source/simulator/scenarios/built-in/read-text.ts'
import { SCENARIO_NAMES } from '../../source/simulator/scenarios/names.ts'
import { facts, full, header, recordedSwarm } from '../helpers/builders/recorded.ts'
import { loadScenario } from '../helpers/load-scenario.ts'
import { temporaryFolder } from '../helpers/process/temporary-folder.ts'
import { driveSwarm, EPOCH_MS, serviceSpec, simulatedSwarm } from '../helpers/simulated-swarm.ts'

const LATER_MS = EPOCH_MS + 86_400_000

function recordSwarm(): readonly RecordedLine[] {
  const swarm = simulatedSwarm({ images: { redis: {} } })
  swarm.create(serviceSpec('api', { replicas: 3 }))
  swarm.pass(60_000)
  return [header(EPOCH_MS), full(EPOCH_MS, recordedSwarm(swarm))]
}

const textOf = (lines: readonly RecordedLine[]) => lines.map(line => `${JSON.stringify(line)}\n`).join('')

test('a simulation starts in the last state of a recording, whatever the file name', async context => {
  const folder = temporaryFolder(context)
  const lines = recordSwarm()
  const [, first] = lines
  assert.ok(first?.kind === 'full')
  const [id = ''] = Object.keys(first.state.nodes)
  const drained: RecordedLine = {
    kind: 'difference',
    at: EPOCH_MS + 1_000,
    reading: facts,
    patch: { set: { nodes: { set: { [id]: { set: { Spec: { set: { Availability: { is: 'drain' } } } } } } } } },
  }
  const text = textOf([...lines, drained])
  const files: readonly (readonly [name: string, content: string | Buffer])[] = [
    ['night.jsonl', text],
    ['night.jsonl.gz', gzipSync(text)],
    ['night', text],
    ['packed', gzipSync(text)],
  ]
  for (const [name, content] of files) {
    const file = join(folder, name)
    writeFileSync(file, content)
    const loaded = await loadSimulationStart(file)
    assert.ok(loaded.ok, name)
    assert.equal(loaded.start.name, name.replace(/\..*/, ''))
    const swarm = driveSwarm(loaded.start.createSimulator(1, LATER_MS))
    assert.equal(swarm.services().length, 1)
    assert.equal(swarm.nodes().find(({ ID }) => ID === id)?.Spec?.Availability, 'drain')
  }
})

test('a recording or a scenario can be read from a pipe', async context => {
  const folder = temporaryFolder(context)
  for (const [name, content] of [
    ['recording', gzipSync(textOf(recordSwarm()))],
    ['scenario', 'machines:\n  - name: alone\n    role: manager\n'],
  ] as const) {
    const pipe = join(folder, name)
    execFileSync('mkfifo', [pipe])
    const [loaded] = await Promise.all([loadSimulationStart(pipe), writeFile(pipe, content)])
    assert.ok(loaded.ok, name)
  }
})

test('a simulation starts without a quorum if the recording ends without one', async context => {
  const file = join(temporaryFolder(context), 'lost.jsonl')
  const lost: RecordedLine = {
    kind: 'link',
    at: EPOCH_MS,
    host: 'ssh://m1',
    link: { kind: 'no-leader', phase: 'no-quorum', since: EPOCH_MS },
  }
  writeFileSync(file, textOf([...recordSwarm(), lost]))
  const loaded = await loadSimulationStart(file)
  assert.ok(loaded.ok)
  const { machines } = loaded.start.createSimulator(1, LATER_MS).world
  assert.equal(Object.values(machines).filter(({ power }) => power === 'off').length, 2)
})

test('a scenario is loaded by its name or from a file', async context => {
  const file = join(temporaryFolder(context), 'mine.yaml')
  writeFileSync(file, 'machines:\n  - name: alone\n    role: manager\n')
  for (const [given, machine] of [
    ['one-machine', 'server-01'],
    [file, 'alone'],
  ] as const) {
    const loaded = await loadSimulationStart(given)
    assert.ok(loaded.ok)
    assert.deepEqual(Object.keys(loaded.start.createSimulator(1, EPOCH_MS).world.machines), [machine])
  }
})

test('a copy of a built-in scenario file gives the same scenario', async context => {
  const folder = temporaryFolder(context)
  for (const name of SCENARIO_NAMES) {
    const file = join(folder, `${name}.yaml`)
    writeFileSync(file, readScenarioText(name))
    assert.deepEqual(await loadScenario(file), await loadScenario(name))
  }
})

test('the services of a scenario exist from the start, and already run unless `history` is 0', async context => {
  const file = join(temporaryFolder(context), 'shop.yaml')
  const text = 'machines: [{ name: node1, role: manager }]\nservices: { web: { image: nginx }, db: { image: redis } }\n'
  for (const [history, running] of [
    ['', 2],
    ['history: 0', 0],
  ] as const) {
    writeFileSync(file, `${text}${history}`)
    const loaded = await loadSimulationStart(file)
    assert.ok(loaded.ok)
    const swarm = driveSwarm(loaded.start.createSimulator(1, EPOCH_MS))
    assert.deepEqual(
      swarm
        .services()
        .map(({ Spec }) => Spec?.Name)
        .toSorted(),
      ['db', 'web'],
    )
    assert.equal(swarm.tasks().filter(({ Status }) => Status?.State === 'running').length, running)
  }
})

test('a misspelled scenario name gets a suggestion', async () => {
  const loaded = await loadSimulationStart('lost-laeder')
  assert.deepEqual(loaded, {
    ok: false,
    isUsage: true,
    text: 'There is no scenario "lost-laeder": did you mean lost-leader?',
  })
})

test('a file that cannot be simulated is refused with the reason', async context => {
  const folder = temporaryFolder(context)
  const failToLoad = async (name: string, content?: string | Buffer) => {
    const file = join(folder, name)
    if (content !== undefined) writeFileSync(file, content)
    const loaded = await loadSimulationStart(file)
    assert.ok(!loaded.ok)
    assert.equal(loaded.isUsage, false)
    return loaded.text.replaceAll(folder, '')
  }
  assert.equal(await failToLoad('none.jsonl'), "Can't read /none.jsonl: no such file")
  assert.equal(await failToLoad('none.yaml'), "Can't read /none.yaml: no such file")
  assert.match(
    await failToLoad('passwd', 'root:x:0:0:root:/root:/bin/bash\n'),
    /^\/passwd is neither a scenario .* nor a recording/,
  )
  assert.match(await failToLoad('binary', Buffer.from([0x7f, 0x45, 0x4c, 0x46, 0, 0])), /^\/binary is neither /)
  assert.match(await failToLoad('other.jsonl', '{"a":1}\n'), /^\/other\.jsonl is not a recording: /)
  assert.match(await failToLoad('empty.jsonl', textOf([header(EPOCH_MS)])), /^\/empty\.jsonl has no data of a swarm/)
  const [, first] = recordSwarm()
  assert.ok(first?.kind === 'full')
  const withoutNodes = textOf([header(EPOCH_MS), { ...first, state: { ...first.state, nodes: {} } }])
  assert.match(await failToLoad('nowhere.jsonl', withoutNodes), /^\/nowhere\.jsonl has no nodes with valid IDs/)
  assert.match(await failToLoad('torn.gz', gzipSync('{"kind"').subarray(0, 12)), /^\/torn\.gz /)
})

for (const [name, text, isStack] of [
  ['only services', 'services:\n  web: { image: nginx }', true],
  ['a version and volumes', '# Shop\nversion: "3.8"\n"services":\n  web:\n    deploy: {}\nvolumes:\n  data:', true],
  ['anchors', 'x-base: &base\n  image: nginx\nservices:\n  web: *base\nnetworks: {}', true],
  ['machines and an error', 'machines: [{ name: m1 }]\nservices:\n  web: { image: nginx, deploy: {} }', false],
  ['a misspelled key', 'machine: [{ name: m1 }]\nservices:\n  web: { image: nginx }', false],
  ['no services', 'name: shop\nnetworks: [back]', false],
] as const) {
  test(`a file with ${name} is ${isStack ? '' : 'not '}called a stack file`, async context => {
    const file = join(temporaryFolder(context), 'shop.yml')
    writeFileSync(file, text)
    const loaded = await loadSimulationStart(file)
    assert.ok(!loaded.ok)
    const sentence = `${file} is a stack file, not a scenario: to run it on a simulation, start swarmtop --simulate and use :deploy`
    if (isStack) assert.equal(loaded.text, sentence)
    else assert.match(loaded.text, /shop\.yml:\d+:\d+: /)
  })
}
