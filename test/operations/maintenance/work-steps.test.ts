import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { MINUTE_MS } from '../../../source/basics/time-units.ts'
import { changeMaintainedNode } from '../../../source/operations/maintenance/maintenance.ts'
import { DEFAULT_WORK_SETTINGS, NO_WORK_PROGRESS } from '../../../source/operations/maintenance/node-work.ts'
import { apiTasks, NOW, nodeIdOf } from '../../helpers/builders/api.ts'
import { clusterOf, wellReading } from '../../helpers/builders/cluster.ts'
import { createMaintenance, formatNextAction, OUR_LOCK_LABEL, REACHED } from './maintenance-builders.ts'

const { limitMs, reboot } = DEFAULT_WORK_SETTINGS
const WORK = { condition: 'due', command: 'up', limitMs, reboot, isConfirmed: false, isMasked: false }

/**
 * The next action for m2, which is drained. w1 is finished, and m3 comes next. `machine`, `m3`: changes of their status.
 * `nodes`: changes of what the swarm reports, by name.
 */
function decide(step, facts = {}) {
  const { stage = 'command', attempt = null, machine = {}, m3 = {}, nodes = {}, w1 = {}, work = {} } = facts
  const { steadySince = null, command = 'none', waitedMs = 0, isReadingFresh = true, tasks = wellReading.tasks } = facts
  const progress = { ...NO_WORK_PROGRESS, stage, attempt, bootId: attempt && '1', systemAfter: REACHED.system }
  const maintenance = changeMaintainedNode(
    { ...createMaintenance(['w1', 'm2', 'm3'], { step: 'over', before: 'active', ...w1 }), work: { ...WORK, ...work } },
    nodeIdOf('m2'),
    { step, before: 'active', steadySince, work: progress, accepted: facts.accepted ?? [] },
  )
  const changeNode = node => {
    const name = node.Description.Hostname
    const spec = name === 'm2' ? { Availability: 'drain', Labels: OUR_LOCK_LABEL } : {}
    return { ...node, Spec: { ...node.Spec, ...spec }, ...nodes[name] }
  }
  const cluster = clusterOf({ ...wellReading, nodes: wellReading.nodes.map(changeNode), tasks })
  const changes = { [nodeIdOf('m2')]: machine, [nodeIdOf('m3')]: m3 }
  const findStatus = id => (changes[id] === null ? null : { ...REACHED, ...changes[id] })
  return formatNextAction(maintenance, cluster, { session: { findStatus, command, waitedMs, isReadingFresh } })
}

const exited = exitCode => ({ attempt: { kind: 'exited', exitCode } })
const PERMITTED = { attempt: { kind: 'started' }, command: 'permitted' }
const RUNNING = { attempt: { kind: 'started' }, command: 'running' }
const BUSY = { isBusy: true, sessionId: '42' }
const UNUSABLE = { kind: 'unusable', advice: { text: 'No route', command: '' }, needsManualRetry: false }
const DOWN = { Status: { State: 'down' } }
const M3_LOST = { nodes: { m3: { ...DOWN, ManagerStatus: { Reachability: 'unreachable', Addr: '10.0.0.3:2377' } } } }
const REJECTED = {
  w1: { rejections: [{ serviceId: 'id', service: 'api', error: 'no route', at: NOW, state: 'open' }] },
}
const HELD_FOR_W1 = 'held w1 has rejected tasks of api: no route [rejected]'

function table(title, step, common, rows) {
  describe(title, () => {
    for (const [name, facts, expected] of rows) {
      const compare = expected instanceof RegExp ? assert.match : assert.equal
      test(`${name}: ${expected}`, () => compare(decide(step, { ...common, ...facts }), expected))
    }
  })
}

table('the test of --if', 'testing', { stage: 'condition' }, [
  ['not begun', {}, 'm2 testing: condition started'],
  ['stored as begun', PERMITTED, 'run due'],
  ['without a spare manager', { ...PERMITTED, ...M3_LOST }, 'run due'],
  ['built in', { ...PERMITTED, work: { condition: '@reboot-due' } }, /^run test -f /],
  ['none', { work: { condition: '' } }, 'm2 checks: command'],
  ['exit code 0', exited(0), 'm2 checks: command'],
  ['exit code 1', exited(1), 'm2 over: not-needed exited'],
  ['exit code 125', exited(125), 'm2 over: not-needed exited'],
  ['exit code 126', exited(126), 'held the test of --if on m2 failed with exit code 126 [command]'],
  ['w1 rejects tasks', REJECTED, HELD_FOR_W1],
])

for (const [stage, text] of [
  ['command', 'up'],
  ['reboot', 'sudo -n reboot'],
])
  table(`before the ${stage}`, 'working', { stage }, [
    ['all is well', {}, `m2 working: ${stage} started`],
    ['stored as begun', PERMITTED, `run ${text}`],
    ['no answer from the machine yet', { machine: null }, 'waits Connecting to m2'],
    ['no access', { machine: UNUSABLE }, "held commands can't run on m2"],
    ['the machine is busy', { machine: BUSY }, 'waits An earlier command still runs on m2: see ps -s 42 there'],
    ['it stays busy', { machine: BUSY, waitedMs: limitMs }, /^held An earlier command still runs on m2.*\[busy\]/],
    ['the user accepts that', { machine: BUSY, accepted: ['busy'] }, `m2 working: ${stage} started`],
    ['another manager is busy', { m3: BUSY, accepted: ['busy'] }, /^held An earlier .* on m3: see ps -s 42 there$/],
    ['another manager has not answered yet', { m3: null }, 'waits Connecting to m3'],
    ["another manager can't be read", { m3: UNUSABLE }, `m2 working: ${stage} started`],
    ['the reading is old', { isReadingFresh: false }, 'waits Waiting for new data from the swarm'],
    ['it stays old', { isReadingFresh: false, waitedMs: 2 * MINUTE_MS }, /^held the swarm does not answer.*\[way\]/],
    ['another manager is lost', M3_LOST, /^waits .*quorum/],
    ['it is lost after the start was stored', { ...M3_LOST, ...PERMITTED }, /^waits .*quorum/],
    ['it stays lost', { ...M3_LOST, waitedMs: 2 * MINUTE_MS }, /^held .*quorum[^[]*$/],
    ['w1 is down', { nodes: { w1: DOWN } }, 'held w1 went down after the maintenance [finished]'],
    ['w1 rejects tasks', REJECTED, HELD_FOR_W1],
    ['w1 rejects tasks after the start was stored', { ...REJECTED, ...PERMITTED }, HELD_FOR_W1],
  ])

table('the command', 'working', {}, [
  ['built in', { ...PERMITTED, work: { command: '@upgrade' } }, /^run sudo -n apt-get /],
  [
    'built in, for root with dnf',
    { ...PERMITTED, work: { command: '@upgrade' }, machine: { isRoot: true, packageManager: 'dnf' } },
    /^run dnf /,
  ],
  ['running', RUNNING, 'waits Running the command on m2'],
  ['exit code 0', exited(0), 'm2 working: reboot'],
  ['exit code 0, no reboot', { ...exited(0), work: { reboot: null } }, 'm2 working: done'],
  ['exit code 1', exited(1), 'held the command on m2 failed with exit code 1 [command]'],
  ['begun by an earlier session', { attempt: { kind: 'started' } }, /^held .* its result is unknown \[command\]/],
])

table('after the reboot command', 'working', { stage: 'reboot', ...exited(0) }, [
  ['a new boot ID', { machine: { bootId: '2' } }, 'm2 working: done'],
  ['the old boot ID', { waitedMs: reboot.limitMs - 1 }, 'waits Waiting for a new boot ID of m2'],
  ['it stays', { waitedMs: reboot.limitMs }, 'held m2 has not rebooted after 15 min [command]'],
  ['the machine stays off', { machine: UNUSABLE, waitedMs: reboot.limitMs }, 'held m2 is not back after 15 min'],
  ['exit code 1, 14 s ago', { ...exited(1), waitedMs: 14_000 }, /^waits/],
  ['exit code 1, 15 s ago', { ...exited(1), waitedMs: 15_000 }, /^held the reboot command on m2 failed/],
  ['ended by a signal', { ...exited(143), waitedMs: 15_000 }, /^waits/],
  ['w1 rejects tasks', REJECTED, 'waits Waiting for a new boot ID of m2'],
])

table('the return', 'returning', { stage: 'done' }, [
  ['the engine runs', {}, 'm2 returning: done steady'],
  ['for 14 s', { steadySince: NOW - 14_000 }, 'waits m2 is back, 1 s of monitoring left'],
  ['for 15 s', { steadySince: NOW - 15_000 }, 'm2 activating: done steady'],
  ['the engine is silent', { machine: { engine: 'absent' } }, 'waits Waiting for the engine of m2'],
  ['it falls silent', { machine: { engine: 'absent' }, steadySince: NOW - 15_000 }, 'm2 returning: done'],
  ['it is locked', { machine: { engine: 'locked' } }, 'waits m2 is locked and needs the unlock key'],
  ['the command has left a process', { machine: BUSY }, /^waits An earlier command still runs on m2/],
  ['for 10 min', { machine: BUSY, waitedMs: 10 * MINUTE_MS }, /^held .* still runs on m2.*\[busy\]/],
  ['the user accepts that', { machine: BUSY, accepted: ['busy'] }, 'm2 returning: done steady'],
  ['the machine is silent', { machine: UNUSABLE }, 'waits Connecting to m2'],
  ['the reading is old', { isReadingFresh: false }, 'waits Waiting for new data from the swarm'],
  ['w1 rejects tasks', { ...REJECTED, steadySince: NOW - 15_000 }, 'm2 activating: done steady'],
])

table('the recovery', 'recovering', { stage: 'done' }, [
  ['the services are complete', {}, 'm2 recovering: done steady'],
  ['for less than 5 s', { steadySince: NOW - 4_999 }, 'waits Checking that the services keep running'],
  ['for 5 s', { steadySince: NOW - 5_000 }, 'm2 confirming: done'],
  ['a task is missing', { tasks: apiTasks('api', ['m1', 'w1']) }, /^waits Waiting for the recovery of api 2\/3/],
  ['it has just failed', { tasks: apiTasks('api', ['m1', 'w1']), steadySince: NOW - 5_000 }, 'm2 recovering: done'],
  ['a stopped command has left a process', { attempt: { kind: 'timed-out' }, machine: BUSY }, /^waits An earlier/],
  ['w1 rejects tasks', REJECTED, HELD_FOR_W1],
])
