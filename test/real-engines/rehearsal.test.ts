import assert from 'node:assert/strict'
import { appendFileSync } from 'node:fs'
import { before, test } from 'node:test'
import type { Operation } from '../../source/operations/operation.ts'
import type { ApiReading } from '../../source/swarm/api/info.ts'
import type { NodeSwitch } from '../helpers/builders/operation.ts'
import { isAtRest } from './compare-plans/at-rest.ts'
import { type Performance, type Piece, rehearseAndDo } from './compare-plans/rehearse-and-do.ts'
import { sayPerformance } from './compare-plans/table.ts'
import { engineOf, readNow, watchSwarm } from './compare-plans/watch-swarm.ts'
import type { Lab } from './lab/lab.ts'
import { newSwarm } from './lab/process-lab.ts'
import { MISSING_IMAGE } from './lab/registry.ts'

/**
 * Compares plans with what five real engines then do, slot by slot. Each test takes the swarm as the one before has left it.
 * Moves, places, the scheduler's reasons and the ends of updates have to be as planned. The times are printed only, also to the
 * file that `SWARMTOP_REHEARSALS` names; `npm run compare -- plans` compares them.
 */
let lab: Lab
/** To look up by what nodes and services are called. */
let swarm: ApiReading

before(async () => {
  lab = await newSwarm()
  for (const [name, zone] of ZONES) await docker('node', 'update', '--label-add', `zone=${zone}`, name)
  await createServices()
})

const ZONES = [
  ['node1', 'a'],
  ['node2', 'a'],
  ['node3', 'a'],
  ['node4', 'b'],
  ['node5', 'b'],
] as const

/** `HALF`: of a node's memory, and a little more, so that two of them have no room beside each other. */
const SERVICES: Readonly<Record<string, string>> = {
  web: '--replicas 6 --update-parallelism 2 --rollback-parallelism 2 --rollback-monitor 1s',
  every: '--mode global',
  data: '--replicas 2 --constraint node.labels.zone==b --mount type=volume,source=data,target=/data',
  heavy: '--replicas 1 --constraint node.role==worker --reserve-memory HALF',
  spread: '--replicas 4 --placement-pref spread=node.labels.zone --update-order start-first',
  capped: '--replicas 5 --replicas-max-per-node 1 --update-order start-first',
  once: '--replicas 2 --constraint node.labels.zone==b --restart-condition none',
  fragile: '--replicas 2 --rollback-monitor 1s',
}

rehearsal(
  'drain of a worker',
  () => ({ operations: [on('drain', 'node5')] }),
  ({ plan }) => {
    const [data, spread] = ['data', 'spread'].map(name => {
      return plan.moves.filter(({ service }) => service === name).map(({ to }) => to?.map(node => node.name))
    })
    assert.deepEqual([data, spread], Array(2).fill([['node4']]), 'chance has no part in these')
  },
)
rehearsal('the worker is active again', () => ({ operations: [on('activate', 'node5')] }))
rehearsal('drain of a manager', () => ({ operations: [on('drain', 'node2')] }))
rehearsal('the manager is active again', () => ({ operations: [on('activate', 'node2')] }))
rehearsal('drain of both workers', () => ({ operations: [on('drain', 'node4'), on('drain', 'node5')] }))
rehearsal('both are active again', () => ({ operations: [on('activate', 'node4'), on('activate', 'node5')] }))
rehearsal('promotion of a worker', () => ({ operations: [on('promote', 'node4')] }))
rehearsal('its demotion', () => ({ operations: [on('demote', 'node4')], durationMs: ROLE_MS }))
rehearsal('demotion of the leader', () => ({ operations: [on('demote', 'node1')], durationMs: ROLE_MS }))
rehearsal('its promotion', () => ({ operations: [on('promote', 'node1')] }))
rehearsal('scale beyond the room there is', () => ({ operations: [scale('heavy', 3)] }))
rehearsal('scale down', () => ({ operations: [scale('web', 3)] }))
rehearsal('another image', () => ({ operations: [changeImage('web', 'swarmtop-lab:2')] }))
rehearsal('rollback of a healthy service', () => ({ operations: [ofService('roll-back', 'web')] }))
rehearsal('force update, start-first', () => ({ operations: [ofService('force-update', 'spread')] }))
rehearsal('an image that fails', () => ({ operations: [changeImage('fragile', MISSING_IMAGE)] }))
rehearsal('rollback of a failing service', () => ({ operations: [ofService('roll-back', 'fragile')] }))
rehearsal('loss of a worker', () => ({
  fault: { machine: 'node5', action: 'poweroff' },
  until: reading => isAtRest(reading) && reading.nodes.some(({ Status }) => Status?.State === 'down'),
}))
rehearsal('its return', () => ({
  fault: { machine: 'node5', action: 'start' },
  until: reading => isAtRest(reading) && reading.nodes.every(({ Status }) => Status?.State === 'ready'),
}))
rehearsal('force update, start-first, that finds no place', () => ({
  operations: [ofService('force-update', 'capped')],
  until: ({ tasks }) =>
    tasks.some(({ ServiceID, Status }) => ServiceID === idOf('capped') && Status?.Err !== undefined),
}))

/** Managers look every five seconds whether a node is what it is meant to be, and no API tells what it is. */
const ROLE_MS = 6_000

function rehearsal(
  name: string,
  piece: () => Omit<Piece, 'name'>,
  check: (performance: Performance) => void = () => {},
): void {
  test(name, async t => {
    const performance = await rehearseAndDo(lab, 'node3', { name, ...piece() })
    const line = sayPerformance(performance)
    t.diagnostic(line)
    const file = process.env.SWARMTOP_REHEARSALS
    if (file !== undefined) appendFileSync(file, `${line}\n`)
    assert.deepEqual(performance.comparison.differences, [])
    check(performance)
  })
}

function on(kind: NodeSwitch['kind'], name: string): Operation {
  const node = swarm.nodes.find(({ Description }) => Description?.Hostname === name)
  return { kind, nodeId: node?.ID ?? '', name }
}

function ofService(kind: 'force-update' | 'roll-back', name: string): Operation {
  return { kind, serviceId: idOf(name), name }
}

function changeImage(name: string, image: string): Operation {
  return { kind: 'change-image', serviceId: idOf(name), name, image }
}

function scale(name: string, replicas: number): Operation {
  return { kind: 'scale', serviceId: idOf(name), name, replicas }
}

function idOf(service: string): string {
  return swarm.services.find(({ Spec }) => Spec?.Name === service)?.ID ?? ''
}

/** A few at a time, so that they take not much longer to start than they do later. */
const AT_A_TIME = 4

async function createServices(): Promise<void> {
  const engine = engineOf(lab, 'node3')
  const watch = watchSwarm(engine)
  const { nodes } = await readNow(engine)
  const half = Math.floor(0.6 * (nodes[0]?.Description?.Resources?.MemoryBytes ?? 0))
  const pace = ['--restart-delay', '1s', '--update-monitor', '1s', '--stop-grace-period', '2s']
  const create = ['service', 'create', '--no-resolve-image', '--detach', ...pace]
  for (const [index, [name, options]] of Object.entries(SERVICES).entries()) {
    const words = options.replace('HALF', `${half}b`).split(' ')
    await docker(...create, '--name', name, ...words, 'swarmtop-lab:1')
    if ((index + 1) % AT_A_TIME === 0) await watch.until('all tasks to run', isAtRest)
  }
  await watch.until('all tasks to run', isComplete)
  swarm = await readNow(engine)
  await watch.stop()
  engine.close()
}

function isComplete(reading: ApiReading): boolean {
  const served = new Set(reading.tasks.map(({ ServiceID }) => ServiceID))
  return isAtRest(reading) && Object.keys(SERVICES).length === served.size
}

function docker(...words: readonly string[]): Promise<string> {
  return lab.docker('node2', ...words)
}
