/* Examples of advice that would do harm if it rested on a guess, or judged only a part of its command. */

import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../../source/basics/time-units.ts'
import { colourOf } from '../../../source/operations/consequences/consequence.ts'
import { findRisks } from '../../../source/operations/risks/find-risks.ts'
import { createSequence } from '../../../source/operations/sequence.ts'
import { createStackStop } from '../../../source/operations/stacks/stop-stack.ts'
import { clusterOf, reportAdvice } from '../../helpers/builders/cluster.ts'
import { applyCommand } from '../../helpers/operations/apply-command.ts'
import { boundSpec } from '../../helpers/operations/panel-swarm.ts'
import { onNode, readingOf, rehearseOn } from '../../helpers/planning-builders.ts'
import { serviceSpec, simulatedSwarm } from '../../helpers/simulated-swarm.ts'

const IMAGES = {
  'crash:1': { exit: { chance: 1, afterMs: [2_000, 2_000], code: 1 } },
  'typo:1': { isMissing: true },
}

function swarmWith(spec, { managers = 3, workers = 0, ageMs = MINUTE_MS } = {}) {
  const swarm = simulatedSwarm({ managers, workers, images: IMAGES })
  swarm.create(spec)
  swarm.pass(ageMs)
  return swarm
}

const read = swarm => clusterOf(readingOf(swarm))
const findAdvice = (swarm, kind) => reportAdvice(read(swarm)).find(advice => advice.kind === kind)
const nodeOf = swarm => read(swarm).nodes.find(({ running }) => running > 0).name

function run(swarm, command, waitMs = MINUTE_MS) {
  applyCommand(swarm, `docker ${command}`)
  swarm.pass(waitMs)
}

/** Moves the only task of db to a node. */
function moveTo(swarm, node, waitMs = MINUTE_MS) {
  const others = ['node1', 'node2', 'node3'].filter(name => name !== node)
  for (const name of others) swarm.changeNode(name, { Availability: 'pause' })
  run(swarm, 'service update --force db', 20_000)
  for (const name of others) swarm.changeNode(name, { Availability: 'active' })
  swarm.pass(waitMs)
}

const otherThan = node => (node === 'node1' ? 'node2' : 'node1')

function listDataRisks(swarm, kind, hasPlan = false) {
  const operation = { kind, serviceId: swarm.services()[0].ID, name: 'db' }
  const plan = hasPlan ? rehearseOn(swarm, [operation]) : null
  return findRisks([operation], read(swarm), plan).filter(risk => risk.kind === 'data-left')
}

const readStoredNodes = swarm => createStackStop('shop', read(swarm)).scaled[0].labels.set['swarmtop.data-nodes']

describe('a service with one replica and a volume', () => {
  const createDb = (ageMs = 2 * DAY_MS) => swarmWith(boundSpec('db', { hasVolume: true }), { ageMs })

  test('gets no constraint to a node that it has visited, when Swarm deletes its first task', () => {
    const swarm = createDb()
    const home = nodeOf(swarm)
    moveTo(swarm, otherThan(home), 30_000)
    assert.deepEqual(findAdvice(swarm, 'data-left').commands, [
      `docker service update --constraint-add node.hostname==${home} db`,
    ])
    for (let round = 0; round < 3; round++) moveTo(swarm, home)
    assert.equal(findAdvice(swarm, 'data-left'), undefined)
    moveTo(swarm, home)
    const { severity, text, commands } = findAdvice(swarm, 'data-left')
    assert.equal(severity, 'advice')
    assert.equal(text, `db moved from ${otherThan(home)} to ${home} 5 min ago; each has its own volume db-data`)
    assert.doesNotMatch(commands.join(), /constraint/)
    assert.equal(readStoredNodes(swarm), home)
    const [{ text: warning, remedy }] = listDataRisks(swarm, 'force-update')
    assert.match(warning, RegExp(`the data stays on ${home}`))
    assert.match(remedy.command, RegExp(`node.hostname==${home}`))
  })

  for (const image of ['crash:1', 'typo:1']) {
    test(`is tied to no node while ${image} has filled its history, and a rollback warns`, () => {
      const swarm = createDb()
      run(swarm, `service update --image ${image} db`, 2 * MINUTE_MS)
      for (const hasPlan of [false, true]) {
        assert.deepEqual(
          listDataRisks(swarm, 'roll-back', hasPlan).map(({ text, remedy }) => [text, remedy]),
          [["db may start without its data (db-data): the task history doesn't show which node has it", undefined]],
        )
      }
      assert.equal(readStoredNodes(swarm), undefined)
    })
  }

  test('is tied to its home while the first tasks of a bad version crash', () => {
    const swarm = createDb()
    const home = nodeOf(swarm)
    run(swarm, 'service update --image crash:1 db', 12_000)
    const [{ remedy }] = listDataRisks(swarm, 'roll-back')
    assert.match(remedy.command, RegExp(`node.hostname==${home}`))
    assert.equal(readStoredNodes(swarm), home)
  })

  test('has its home stored by a stop, until it has worked longer on another node', () => {
    const swarm = createDb(2 * HOUR_MS)
    const home = nodeOf(swarm)
    moveTo(swarm, otherThan(home), 90 * MINUTE_MS)
    assert.equal(readStoredNodes(swarm), home)
    swarm.pass(HOUR_MS)
    assert.equal(readStoredNodes(swarm), otherThan(home))
  })
})

describe('a limit per node', () => {
  function createMembers(source, options = {}) {
    const spec = serviceSpec('etcd', { image: 'app:1', replicas: 3, maxReplicasPerNode: 1, ...options })
    if (source !== '') spec.TaskTemplate.ContainerSpec.Mounts = [{ Type: 'volume', Source: source, Target: '/data' }]
    return swarmWith(spec)
  }

  function loseNode(swarm) {
    swarm.strike('node3', 'poweroff')
    swarm.pass(2 * MINUTE_MS)
    return findAdvice(swarm, 'pending').helps.slice(1)
  }

  test('is never raised for replicas with one volume name', () => {
    const swarm = createMembers('etcd')
    const backup = 'Keep a backup of etcd: on another node, a task would start without it'
    assert.deepEqual(findAdvice(swarm, 'no-spare-node').helps, [backup])
    assert.deepEqual(loseNode(swarm), [
      'Bring node3 back',
      'Or add a node. Warning: etcd starts empty unless that node has its data (etcd)',
    ])
    assert.deepEqual(findAdvice(swarm, 'no-spare-node').helps, ['Bring back node3 (down)', backup])
  })

  test('is raised with a warning if each slot has its own volume', () => {
    assert.deepEqual(loseNode(createMembers('etcd-{{.Task.Slot}}')), [
      'Bring node3 back',
      'Or raise the limit per node. Warning: etcd starts empty unless that node has its data (etcd-1, etcd-2, etcd-3)',
      'Or add a node. Warning: etcd starts empty unless that node has its data (etcd-1, etcd-2, etcd-3)',
    ])
  })

  test('is raised for a service without data, but a node comes back first', () => {
    assert.deepEqual(loseNode(createMembers('')), [
      'Bring node3 back',
      'Or raise the limit per node',
      'Or add a node',
      'Or run only 2 replicas',
    ])
  })

  for (const source of ['etcd', 'etcd-{{.Task.Slot}}']) {
    test(`is not raised for a start-first update with the volume ${source}`, () => {
      const swarm = createMembers(source, { update: { Parallelism: 1, Order: 'start-first' } })
      run(swarm, 'service update --force etcd')
      assert.doesNotMatch(findAdvice(swarm, 'update-blocked').commands.join(), /max-per-node/)
    })
  }
})

describe('a service that needs a worker', () => {
  const createDb = (workers, constraints = ['node.role==worker']) =>
    swarmWith(serviceSpec('db', { constraints }), { managers: 1, workers })

  for (const workers of [1, 2, 3]) {
    test(`keeps its ${workers} workers: the tip about managers advises new machines`, () => {
      assert.deepEqual(findAdvice(createDb(workers), 'single-manager').helps, ['Add 2 more machines as managers'])
    })
  }

  test('allows a promotion that leaves two workers', () => {
    assert.match(findAdvice(createDb(4), 'single-manager').commands.join(), /^docker node promote /)
  })

  test('gets a warning from a promotion that leaves only one', () => {
    const listWarnings = workers => {
      const swarm = createDb(workers)
      const promotion = createSequence(['node2', 'node3'].map(name => onNode(swarm, 'promote', name)))
      return findRisks([promotion], read(swarm)).flatMap(risk =>
        risk.kind === 'last-node' ? `${colourOf(risk)} ${risk.text}` : [],
      )
    }
    assert.deepEqual(listWarnings(3), ['yellow db: only node4 can run it afterwards, so it has no spare node'])
    assert.deepEqual(listWarnings(4), [])
  })

  test('keeps its workers if it is global, too', () => {
    const agent = serviceSpec('agent', { replicas: 'global', constraints: ['node.role==worker'] })
    const swarm = swarmWith(agent, { managers: 1, workers: 2 })
    assert.deepEqual(findAdvice(swarm, 'single-manager').helps, ['Add 2 more machines as managers'])
  })

  test('has its absent nodes named, and is asked for no label', () => {
    const swarm = createDb(4)
    const [drained, paused, dead] = ['node2', 'node3', 'node4', 'node5'].filter(name => name !== nodeOf(swarm))
    swarm.changeNode(drained, { Availability: 'drain' })
    swarm.changeNode(paused, { Availability: 'pause' })
    swarm.strike(dead, 'poweroff')
    swarm.pass(MINUTE_MS)
    assert.deepEqual(findAdvice(swarm, 'no-spare-node').helps, [
      `Bring back one of ${drained} (drained), ${paused} (paused), ${dead} (down) if its work is finished`,
    ])
    assert.deepEqual(findAdvice(createDb(1), 'no-spare-node').helps, [
      'Add a node that meets its constraints, or relax them',
    ])
  })
})
