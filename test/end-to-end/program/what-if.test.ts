import assert from 'node:assert/strict'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { swarmtop } from '../../helpers/built-program.ts'
import { readingOf } from '../../helpers/planning-builders.ts'
import { temporaryFolder } from '../../helpers/process/temporary-folder.ts'
import { startFakeEngine } from '../../helpers/servers/fake-engine.ts'
import { simulatedSwarm } from '../../helpers/simulated-swarm.ts'
import { runService } from '../../helpers/what-if.ts'

const ZONES = ['--simulate', 'two-zones', '--speed', '0.01']

test('an engine gets only GET, and --measure adds the memory of the nodes that it can reach', async t => {
  const swarm = simulatedSwarm()
  runService(swarm, 'cache', { on: ['node1'] })
  runService(swarm, 'db', { constraints: ['node.hostname == node4'] })
  const { info, nodes, services, tasks } = readingOf(swarm)
  const stats = `/containers/${swarm.tasks('cache')[0].Status.ContainerStatus.ContainerID}/stats`
  const engine = await startFakeEngine(t, {
    '/info': { ...info, Labels: [] },
    '/nodes': nodes,
    '/services': services,
    '/tasks': tasks,
    '/images/json': [],
    '/containers/json': [],
    [stats]: { memory_stats: { usage: 7.6e9 } },
  })
  const run = (...args) => swarmtop(['what-if', '--host', engine.endpoint.name, ...args]).run()
  const all = await run('--json')
  const { result, cases } = JSON.parse(all.out)
  assert.deepEqual([all.code, all.error, result], [1, '', 'harmful'])
  assert.deepEqual(
    cases.slice(0, 3).map(one => [one.lost, one.result, one.quorum.reachable, one.services[0]?.effect]),
    [
      [['node4'], 'harmful', 3, 'stays-down'],
      [['node1'], 'degraded', 2, 'interrupted'],
      [['node2'], 'survives', 2, undefined],
    ],
  )
  assert.doesNotMatch(engine.requests.join(), /stats/)

  const measured = await run('node1', 'node5', '--measure', '--markdown')
  assert.match(measured.out, /^### What if: 1 degraded.*may use 95% of its memory.*measured on 1 of 2 nodes/s)
  assert.match(measured.error, /^swarmtop: Can't measure 1 node\. .*node4/)
  assert.equal(measured.code, 0)
  assert.deepEqual(
    engine.requests.filter(request => !request.startsWith('GET ')),
    [],
  )
})

test('no data has the exit code 3, and a mistake 64', async () => {
  for (const [args, expected, message] of [
    [['--simulate', 'one-machine'], 3, /no swarm/],
    [[...ZONES, 'zone=c'], 64, /No node has the label zone=c/],
    [[...ZONES, '--json', '--markdown'], 64, /not both/],
  ]) {
    const { code, out, error } = await swarmtop(['what-if', ...args]).run()
    assert.match(error, message)
    assert.deepEqual([code, out], [expected, ''])
  }
})

test('plan --what-if names the losses that a change makes harmful, and only then fails', async () => {
  const plan = (flags, words) =>
    swarmtop(['plan', ...ZONES, ...flags, '--', 'docker', 'service', ...words.split(' ')]).run()
  const tie = 'update --detach --constraint-add node.hostname==a-worker1 cache'
  const [without, tied, scaled, failed] = await Promise.all([
    plan(['--json'], tie),
    plan(['--what-if'], tie),
    plan(['--what-if', '--markdown'], 'scale --detach web=9'),
    plan(['--what-if', '--json'], 'rm missing'),
  ])
  assert.deepEqual([without.code, tied.code, scaled.code, failed.code], [2, 1, 2, 4])
  assert.deepEqual([JSON.parse(without.out).whatIf, JSON.parse(failed.out).whatIf], [undefined, null])
  assert.match(tied.out, /a-worker1 +survives before, harmful after\n +cache stays down: it needs/)
  assert.match(scaled.out, /#### What if: no loss of a node or a zone is worse/)
})

test('the built dashboard plays a case, and returns', async t => {
  const terminal = swarmtop(ZONES).open(t)
  for (const [shown, keys] of [
    [/Nodes 7/, ':what-if b-worker1\r'],
    [/1 degraded/, '\r'],
    [/Simulated copy without b-worker1/, 'q'],
  ]) {
    await terminal.waitForScreen(shown)
    terminal.type(keys)
  }
  await terminal.waitForScreen(/The copy is closed/)
})

test('an image on one node is a warning, and harmful only after the nodes have confirmed it', async t => {
  const folder = temporaryFolder(t)
  mkdirSync(join(folder, 'swarmtop'))
  writeFileSync(join(folder, 'swarmtop/config.yaml'), 'measure: false\n')
  const run = async (...args) => {
    const words = ['what-if', 'mini2', '--simulate', 'home-lab', '--json', ...args]
    const { code, out } = await swarmtop(words, { env: { XDG_CONFIG_HOME: folder } }).run()
    const [{ services, warnings }] = JSON.parse(out).cases
    return [code, services.find(({ name }) => name === 'recipes').effect, warnings.map(warning => warning.services)]
  }
  assert.deepEqual(await run(), [0, 'interrupted', [['recipes']]])
  assert.deepEqual(await run('--measure'), [1, 'stays-down', []])
})

test('the memory of a simulated export is not measured, because it is invented', async t => {
  const file = join(temporaryFolder(t), 'swarm.jsonl')
  assert.equal((await swarmtop(['export', ...ZONES, '--output', file]).run()).code, 0)
  const { out } = await swarmtop(['what-if', 'a-manager1', '--simulate', file, '--measure']).run()
  assert.match(out, /the memory in use was not measured/)
})
