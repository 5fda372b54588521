import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { type TestContext, test } from 'node:test'
import { recordState } from '../../../source/recording/record-state.ts'
import { createByHand, NFS, runDatabase } from '../../helpers/builders/hand-made-volumes.ts'
import { fullLine, headerLine, textOf } from '../../helpers/builders/recording.ts'
import { onSockets, swarmtop } from '../../helpers/built-program.ts'
import { dockerClis } from '../../helpers/docker-cli/docker-clis.ts'
import { readingOf } from '../../helpers/planning-builders.ts'
import { temporaryFolder } from '../../helpers/process/temporary-folder.ts'
import { servedWorld } from '../../helpers/servers/served-world.ts'
import { startSocketProxy } from '../../helpers/servers/socket-proxy.ts'
import { type SimulatedSwarm, serviceSpec, simulatedSwarm } from '../../helpers/simulated-swarm.ts'

const TIP = /db runs on node3: its shared volume pg_nfs may be missing there/

/** db runs on node2, or has moved from there to node3. Each node has the share. */
function createSwarm({ hasMoved = false } = {}): SimulatedSwarm {
  const swarm = simulatedSwarm({ managers: 1, epochMs: Date.now() - 900_000 })
  createByHand(swarm.simulator, { node1: NFS, node2: NFS, node3: NFS })
  runDatabase(swarm, 'node2')
  swarm.pass(600_000)
  if (hasMoved) swarm.changeNode('node2', { Availability: 'drain' })
  swarm.pass(180_000)
  return swarm
}

/** Only the manager can be reached, through a proxy. */
async function serve(t: TestContext, swarm: SimulatedSwarm, { refusesVolumes = false } = {}) {
  const { pathOf } = await servedWorld(t, swarm.simulator)
  const isVolumes = ({ path }: { readonly path: string }): boolean => path.endsWith('/volumes')
  const proxy = await startSocketProxy(t, [pathOf('node1')], asked => !(refusesVolumes && isVolumes(asked)))
  const host = onSockets(join(proxy.directory, 'node1.sock'))
  return {
    host,
    run: (command: string, ...words: readonly string[]) => swarmtop([command, ...host, ...words]).run(),
    countRequests: () => proxy.asked.filter(isVolumes).length,
  }
}

test('status asks for the volumes only after a move, and then has a tip', async t => {
  const still = await serve(t, createSwarm())
  assert.deepEqual([(await still.run('status')).code, still.countRequests()], [0, 0])
  const moved = await serve(t, createSwarm({ hasMoved: true }))
  const { code, out } = await moved.run('status', '--json')
  assert.deepEqual([code, moved.countRequests()], [0, 1])
  assert.match(out, TIP)
  assert.doesNotMatch(out, /hunter2|stayed|[Ll]imit db|start without/)
})

test('a refusal counts as no answer', async t => {
  const { run } = await serve(t, createSwarm({ hasMoved: true }), { refusesVolumes: true })
  const { code, out } = await run('status', '--json')
  assert.equal(code, 1)
  assert.match(out, /its volume pg_nfs stayed on node2, unless the nodes share this volume/)
})

test('what-if asks only if the volume would move, and warns', async t => {
  const { run, countRequests } = await serve(t, createSwarm())
  await run('what-if', 'node3')
  assert.equal(countRequests(), 0)
  const [{ result, warnings }] = JSON.parse((await run('what-if', 'node2', '--json')).out).cases
  assert.deepEqual([result, warnings.map(({ kind }) => kind), countRequests()], ['degraded', ['unchecked-volume'], 1])
})

test('plan asks only if the volume would move, and warns', { skip: dockerClis().length === 0 }, async t => {
  const { run, countRequests } = await serve(t, createSwarm())
  const drain = (node: string) => run('plan', '--', 'docker', 'node', 'update', '--availability', 'drain', node)
  await drain('node3')
  assert.equal(countRequests(), 0)
  const { code, out } = await drain('node2')
  assert.deepEqual([code, countRequests()], [2, 1])
  assert.match(out, /! db: its shared volume pg_nfs must exist on the next node too/)
})

test('watch does not alert of the volume', async t => {
  const swarm = createSwarm({ hasMoved: true })
  // The alert of this service shows that a reading was judged.
  swarm.create(serviceSpec('web', { replicas: 3, maxReplicasPerNode: 1 }))
  swarm.pass(60_000)
  const { host, countRequests } = await serve(t, swarm)
  const watch = swarmtop(['watch', ...host, '--for', '0']).spawn(t)
  const lines: string[] = []
  for await (const line of createInterface({ input: watch.stdout })) {
    lines.push(line)
    if (line.includes('web')) watch.kill('SIGTERM')
  }
  assert.match(lines.join('\n'), /begin degraded.*web/)
  assert.doesNotMatch(lines.join('\n'), /pg_nfs/)
  assert.equal(countRequests(), 1)
})

test('a replay and a report use the volumes of the recording', async t => {
  const swarm = createSwarm({ hasMoved: true })
  const readings = Array.from({ length: 40 }, () => {
    swarm.pass(1000)
    return readingOf(swarm)
  })
  const record = (resources: object): string => {
    const file = join(temporaryFolder(t), 'swarm.jsonl')
    const lines = readings.map(one => fullLine(recordState(one, resources), Date.parse(one.info.SystemTime)))
    writeFileSync(file, textOf([headerLine({ at: lines[0].at, begunAt: lines[0].at }), ...lines]))
    return file
  }
  const [without, withVolumes] = [record({}), record({ volumes: swarm.call('GET', '/volumes').value })]
  for (const command of ['replay', 'report']) {
    assert.match((await swarmtop([command, without]).run()).out, /stayed on node2/)
    assert.doesNotMatch((await swarmtop([command, withVolumes]).run()).out, /stayed/)
  }
  assert.match((await swarmtop(['replay', withVolumes]).run()).out, TIP)
})
