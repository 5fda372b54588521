import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { DAY_MS } from '../../../../source/basics/time-units.ts'
import { findRisks } from '../../../../source/operations/risks/find-risks.ts'
import { selectOutages } from '../../../../source/operations/what-if/outage.ts'
import { findCases } from '../../../../source/planning/what-if/find-cases.ts'
import { buildCluster } from '../../../../source/swarm/cluster/build-cluster.ts'
import { judgeVolume, readVolumeShares } from '../../../../source/swarm/cluster/data/node-volumes.ts'
import { diagnose } from '../../../../source/swarm/doctor/diagnose.ts'
import { readMounts } from '../../../../source/swarm/snapshot/mount.ts'
import { readSnapshot } from '../../../../source/swarm/snapshot/snapshot.ts'
import { EXTERNAL, IN_STACK, runDatabase } from '../../../helpers/builders/hand-made-volumes.ts'
import { planRequests, printPlan, withTaskSettings } from '../../../helpers/operations/command-plans.ts'
import { readingOf } from '../../../helpers/planning-builders.ts'
import { type SimulatedSwarm, simulatedSwarm } from '../../../helpers/simulated-swarm.ts'

const SHARE = '10.0.0.9:/pg'

/** By hostname: the share of pg_nfs, `null` for a plain volume, or `'none'`. Other nodes have not answered. */
type Answers = Readonly<Record<string, string | null>>

/** node1 is the manager, and db runs on node2. */
function createSwarm(options: object = {}, workers = 2): SimulatedSwarm {
  const swarm = simulatedSwarm({ managers: 1, workers })
  runDatabase(swarm, 'node2', options)
  return swarm
}

const idOf = (swarm: SimulatedSwarm, name: string): string =>
  swarm.nodes().find(({ Description }) => Description.Hostname === name)?.ID ?? name

function read(swarm: SimulatedSwarm, answers: Answers) {
  const listed = Object.entries(answers).map(
    ([name, share]) => [idOf(swarm, name), new Map(share === 'none' ? [] : [['pg_nfs', share]])] as const,
  )
  const reading = { ...readingOf(swarm), nodeVolumes: new Map(listed) }
  return { reading, nodeVolumes: reading.nodeVolumes, cluster: buildCluster(readSnapshot(reading)) }
}

describe('a volume that moves from node2 to node3', () => {
  const swarm = createSwarm()
  const move = { from: [idOf(swarm, 'node2')], to: [idOf(swarm, 'node3')] }
  const [mount] = readMounts([EXTERNAL])

  for (const [answers, verdict] of [
    [{}, 'unknown'],
    [{ node1: null }, 'unknown'],
    [{ node1: 'none' }, 'unknown'],
    [{ 'of another swarm': SHARE }, 'unknown'],
    [{ node1: SHARE }, 'unchecked'],
    [{ node2: SHARE }, 'unchecked'],
    [{ node3: SHARE }, 'unchecked'],
    [{ node2: 'none', node3: SHARE }, 'unchecked'],
    [{ node2: SHARE, node3: '10.0.0.9:/other' }, 'unchecked'],
    [{ node2: SHARE, node3: SHARE }, 'shared'],
    [{ node1: null, node2: SHARE, node3: SHARE }, 'shared'],
    [{ node1: SHARE, node2: null }, 'plain'],
    [{ node2: SHARE, node3: null }, 'plain'],
    [{ node2: SHARE, node3: 'none' }, 'plain'],
    [{ node3: 'none' }, 'plain'],
  ] as const) {
    test(`is ${verdict} with ${JSON.stringify(answers)}`, () => {
      assert.equal(judgeVolume(mount, move, read(swarm, answers).cluster), verdict)
    })
  }

  test('is not shared while one side of the move is unknown', () => {
    const { cluster } = read(swarm, { node2: SHARE, node3: SHARE })
    assert.equal(judgeVolume(mount, { ...move, from: [] }, cluster), 'unchecked')
    assert.equal(judgeVolume(mount, { ...move, to: [] }, cluster), 'unchecked')
  })

  test('is unknown if each node gives it another name', () => {
    const [template] = readMounts([{ ...EXTERNAL, Source: 'pg_{{.Node.Hostname}}' }])
    assert.equal(judgeVolume({ ...template, source: 'pg_nfs' }, move, read(swarm, { node2: SHARE }).cluster), 'unknown')
  })
})

test('the list of an engine keeps the place of each share, and no password', () => {
  const Volumes = [
    { Name: 'plain', Driver: 'local', Options: null },
    { Name: 'path', Driver: 'local', Options: { type: 'none', o: 'bind', device: '/srv/db' } },
    { Name: 'nfs', Driver: 'local', Options: { type: 'nfs', o: 'rw,addr=10.0.0.9', device: ':/pg/' } },
    { Name: 'smb', Driver: 'local', Options: { type: 'cifs', o: 'password=hunter2', device: '//ops:hunter2@nas/db' } },
    { Name: 'ebs', Driver: 'rexray/ebs:latest', Options: { token: 'hunter2' } },
    { Name: 'csi', Driver: 'hcloud', ClusterVolume: { ID: 'v1' } },
    { Name: 'ab'.repeat(32), Driver: 'local' },
  ]
  const expected = { plain: null, path: null, nfs: SHARE, smb: 'nas:/db', ebs: 'rexray/ebs:latest' }
  assert.deepEqual(Object.fromEntries(readVolumeShares({ Volumes })), expected)
  for (const broken of [null, 7, { Volumes: 7 }]) assert.equal(readVolumeShares(broken).size, 0)
})

describe('a plan', () => {
  const drain = client => client.changeNode('node2', { Availability: 'drain' })
  const plan = (swarm: SimulatedSwarm, answers: Answers, command = drain): string =>
    printPlan(planRequests(swarm, command, { nodeVolumes: read(swarm, answers).nodeVolumes }))

  test('warns in place of the error if only the manager lists a share', () => {
    const text = plan(createSwarm(), { node1: SHARE })
    assert.match(text, /^! db: its shared volume pg_nfs must exist on the next node too$/m)
    assert.doesNotMatch(text, /stays on|Harmful/)
  })

  test('is silent if both nodes have the share, whatever another node has', () => {
    assert.doesNotMatch(plan(createSwarm(), { node1: 'none', node2: SHARE, node3: SHARE }), /pg_nfs/)
  })

  test('says "unless" only for an external volume that no engine shows as plain', () => {
    const error = /^✗ db: starts without its data: its volume pg_nfs stays on node2$/m
    const own = { Mounts: [{ ...EXTERNAL, VolumeOptions: { Labels: IN_STACK } }] }
    assert.match(plan(createSwarm(), {}), /^✗ db: .* stays on node2, unless the nodes share this volume$/m)
    assert.match(plan(createSwarm(), { node3: 'none' }), error)
    assert.match(plan(createSwarm({ container: own }), {}), error)
    assert.match(plan(createSwarm({ labels: {} }), {}), error)
  })

  test('keeps the error for the other volumes of the service', () => {
    const Mounts = [EXTERNAL, { Type: 'volume', Source: 'wal', Target: '/wal' }]
    assert.match(plan(createSwarm({ container: { Mounts } }), { node1: SHARE }), /^✗ db: .* its volume wal stays on/m)
  })

  test('advises no constraint for a share', () => {
    const swarm = createSwarm({ constraints: ['node.hostname==node2'] })
    const untie = client => client.changeService('db', withTaskSettings({ Placement: {} }))
    assert.match(plan(swarm, {}, untie), /constraint node\.hostname==node2[\s\S]*without a constraint/)
    assert.doesNotMatch(plan(swarm, { node1: SHARE }, untie), /needs the constraint|without a constraint/)
  })
})

describe('without a plan', () => {
  function listDataRisks(swarm: SimulatedSwarm, answers: Answers, change: object): readonly string[] {
    const { cluster } = read(swarm, answers)
    const risks = findRisks([{ serviceId: cluster.services[0].service.id, name: 'db', ...change }], cluster)
    return risks.flatMap(({ kind }) => (/data|volume/.test(kind) ? kind : []))
  }

  test('a service that is tied to its node gets no warning', () => {
    const swarm = createSwarm({ constraints: ['node.hostname==node2'] })
    assert.deepEqual(listDataRisks(swarm, { node1: SHARE }, { kind: 'force-update' }), [])
  })

  test('a scale up warns, and a scale to 0 leaves no data', () => {
    const swarm = createSwarm()
    assert.deepEqual(listDataRisks(swarm, {}, { kind: 'scale', replicas: 2 }), ['data-left'])
    assert.deepEqual(listDataRisks(swarm, { node1: SHARE }, { kind: 'scale', replicas: 2 }), ['unchecked-volume'])
    assert.deepEqual(listDataRisks(swarm, { node1: SHARE }, { kind: 'scale', replicas: 0 }), [])
  })

  test('a waiting task that an activated node takes gets the warning', () => {
    const swarm = createSwarm()
    for (const node of ['node3', 'node2']) swarm.changeNode(node, { Availability: 'drain' })
    swarm.pass(60_000)
    const activate = { kind: 'activate', nodeId: idOf(swarm, 'node3'), name: 'node3' }
    assert.deepEqual(listDataRisks(swarm, {}, activate), ['data-left'])
    assert.deepEqual(listDataRisks(swarm, { node1: SHARE }, activate), ['unchecked-volume'])
  })
})

test('a what-if judges the node that gets the task', () => {
  const swarm = createSwarm()
  const summarise = (answers: Answers): string => {
    const { reading, cluster } = read(swarm, answers)
    const request = { outages: selectOutages(['node2'], cluster, ''), memoryByTask: new Map() }
    const [{ result, services, warnings }] = [...findCases(reading, request)].flatMap(({ cases }) => cases)
    return [result, services[0].cause, ...warnings.map(({ kind }) => kind)].join(' | ')
  }
  assert.equal(summarise({}), 'harmful | pg_nfs stays on node2, unless the nodes share it')
  assert.equal(summarise({ node1: SHARE, node3: 'none' }), 'harmful | pg_nfs stays on node2')
  assert.equal(summarise({ node1: SHARE }), 'degraded | it has one replica | unchecked-volume')
  assert.equal(summarise({ node2: SHARE, node3: SHARE }), 'degraded | it has one replica')
})

test('the tip after a move lasts a day', () => {
  const swarm = createSwarm()
  swarm.changeNode('node2', { Availability: 'drain' })
  const listFindings = (answers: Answers): readonly string[] =>
    diagnose(read(swarm, answers).cluster).flatMap(({ kind, severity }) =>
      /data|volume/.test(kind) ? `${severity} ${kind}` : [],
    )
  swarm.pass(60_000)
  assert.deepEqual(listFindings({}), ['degraded data-left'])
  assert.deepEqual(listFindings({ node2: SHARE, node3: SHARE }), [])
  swarm.pass(DAY_MS - 120_000)
  assert.deepEqual(listFindings({ node1: SHARE }), ['advice unchecked-volume'])
  swarm.pass(120_000)
  assert.deepEqual(listFindings({ node1: SHARE }), [])
})
