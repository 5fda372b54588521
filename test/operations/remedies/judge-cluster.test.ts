import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { ApiReading } from '../../../source/swarm/api/info.ts'
import { findForcedCluster, listRecoverySteps } from '../../../source/swarm/cluster/managers/recovery.ts'
import { apiManager, apiNode, apiService, apiTasks, nodeIdOf, serviceIdOf } from '../../helpers/builders/api.ts'
import { clusterOf, reportAdvice } from '../../helpers/builders/cluster.ts'
import { largeReading, troubledReading } from '../../helpers/builders/readings.ts'
import { reportedCluster } from '../../helpers/builders/reported-swarm.ts'
import { REPORTED_SWARMS } from '../../helpers/builders/reported-swarms.ts'
import { checkAdvice, refusalOf } from '../../helpers/operations/check-advice.ts'
import { members } from '../../helpers/simulator/membership.ts'
import { readScenario, SCENARIOS_WITH_A_SWARM } from '../../helpers/simulator/scenario-readings.ts'

const three = ['m1', 'm2', 'm3'].map((name, index) => apiManager(name, { isLeader: index === 0 }))
const workers = ['w1', 'w2'].map(name => apiNode({ name }))

test('the report identifies its subjects for scripts', () => {
  const cluster = clusterOf({
    nodes: [...three, ...workers],
    services: [apiService({ name: 'db', reservations: { MemoryBytes: 1 } })],
    tasks: apiTasks('db', ['w1']),
  })
  assert.deepEqual(reportAdvice(cluster), [
    {
      kind: 'single-replica',
      severity: 'advice',
      subjects: [{ kind: 'service', id: serviceIdOf('db'), name: 'db', note: '' }],
      text: 'db has one replica',
      why: 'If its node fails, is drained or updated, the service is down until a new task has started elsewhere',
      helps: ['Add a second replica if the service can run twice'],
      commands: ['docker service scale db=2'],
    },
  ])
  const managers = reportAdvice(clusterOf({ nodes: three.slice(0, 2) })).map(({ subjects }) => subjects)
  assert.deepEqual(managers[0], [{ kind: 'managers', id: null, name: 'managers', note: '' }])
  const [drained] = reportAdvice(clusterOf({ nodes: [...three, apiNode({ name: 'w1', availability: 'drain' })] }))
  assert.deepEqual(drained?.subjects, [{ kind: 'node', id: nodeIdOf('w1'), name: 'w1', note: '≥ 60 min' }])
})

const NFS = { DriverConfig: { Name: 'local', Options: { type: 'nfs', device: ':/db' } } }

for (const [what, mount, commands] of [
  ['a local volume', { Type: 'volume', Source: 'dbdata' }, []],
  ['a volume without a name', { Type: 'volume' }, []],
  ['a folder of the node', { Type: 'bind', Source: '/srv/db' }, []],
  ['a network share', { Type: 'volume', Source: 'dbdata', VolumeOptions: NFS }, []],
  ['a folder that it only reads', { Type: 'bind', Source: '/srv/db', ReadOnly: true }, ['docker service scale db=2']],
]) {
  test(`the command for a second replica of a service with ${what}`, () => {
    const services = [
      apiService({ name: 'db', reservations: { MemoryBytes: 1 }, mounts: [{ ...mount, Target: '/data' }] }),
    ]
    const advice = reportAdvice(clusterOf({ nodes: [...three, ...workers], services, tasks: apiTasks('db', ['w1']) }))
    assert.deepEqual(advice.find(({ kind }) => kind === 'single-replica').commands, commands)
  })
}

test('every finding has a remedy, and every command is one line', () => {
  for (const { kind, helps: texts, commands } of reportAdvice(clusterOf(troubledReading))) {
    assert.ok(texts.length > 0, kind)
    for (const command of commands) assert.match(command, /^docker [^\n]+$/)
  }
})

describe('the swarm would accept every suggested command', () => {
  for (const name of SCENARIOS_WITH_A_SWARM) {
    test(`in the scenario ${name}`, () => {
      for (const { moment, reading } of readScenario(name)) checkAdvice(moment, clusterOf(reading))
    })
  }
  for (const [name, mock] of Object.entries(REPORTED_SWARMS)) {
    test(`in the case ${name}`, () => checkAdvice(name, reportedCluster(mock)))
  }
  for (const [name, reading] of Object.entries({ troubledReading, largeReading })) {
    test(`in the ${name}`, () => checkAdvice(name, clusterOf(reading)))
  }
})

test('the remaining steps after a forced new cluster are possible and agree with the doctor', () => {
  const swarm = members({ managers: 3, workers: 2 })
  const read = () => {
    const [info, nodes] = ['/info', '/nodes'].map(path => swarm.call('GET', path, undefined, 'node2').value)
    return clusterOf({ info, nodes } as Partial<ApiReading>)
  }
  const before = read()
  for (const machine of ['node1', 'node3']) swarm.strike(machine, 'kill')
  swarm.wait(30)
  assert.equal(swarm.init('node2', { ForceNewCluster: true }).status, 200)
  swarm.wait(20)
  const forced = findForcedCluster(before, read())
  assert.ok(forced)

  const checkSteps = () => {
    const cluster = read()
    for (const { text, isDone, nodeId } of listRecoverySteps(forced, cluster)) {
      if (isDone) continue
      if (text.includes('docker node rm')) {
        const removal = { kind: 'remove-node', nodeId: nodeId ?? '', name: text, isForced: false } as const
        assert.equal(refusalOf([removal], cluster), null)
      }
    }
    checkAdvice('after a forced cluster', cluster)
    return listRecoverySteps(forced, cluster).at(-1)?.text
  }
  assert.equal(checkSteps(), '1 manager, can lose 0: first start or remove node1 and node3')
  swarm.strike('node1', 'start')
  for (let count = 0; count < 8; count += 1) {
    swarm.wait(10)
    checkSteps()
  }
  swarm.call('DELETE', `/nodes/node3`, undefined, 'node2')
  assert.equal(checkSteps(), '2 managers, can lose 0: promote 1 worker; :doctor suggests which')
})

test('the advice for one replica of a database without a mount has no command', () => {
  const services = [apiService({ name: 'db', image: 'mongo:7', reservations: { MemoryBytes: 1 } })]
  const advice = reportAdvice(clusterOf({ nodes: [...three, ...workers], services, tasks: apiTasks('db', ['w1']) }))
  assert.deepEqual(advice.find(({ kind }) => kind === 'single-replica').commands, [])
})
