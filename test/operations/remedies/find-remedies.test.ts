import assert from 'node:assert/strict'
import { test } from 'node:test'
import { LOCK_LABEL } from '../../../source/operations/maintenance/lock.ts'
import { findRemedies } from '../../../source/operations/remedies/find-remedies.ts'
import { diagnoseWithMaintenance } from '../../../source/operations/remedies/judge-cluster.ts'
import { CHECK_RUNNING_MACHINE } from '../../../source/operations/remedies/remedies-for-nodes.ts'
import { EMPTY_CONTEXT } from '../../../source/swarm/doctor/diagnose.ts'
import { apiManager, apiNode, apiService, apiTask, apiTasks } from '../../helpers/builders/api.ts'
import { clusterOf, reportAdvice } from '../../helpers/builders/cluster.ts'
import { reportedCluster } from '../../helpers/builders/reported-swarm.ts'
import { REPORTED_SWARMS } from '../../helpers/builders/reported-swarms.ts'
import { listRemedies } from './list-remedies.ts'

const three = ['m1', 'm2', 'm3'].map((name, index) => apiManager(name, { isLeader: index === 0 }))
const workers = ['w1', 'w2'].map(name => apiNode({ name }))

test('several nodes have one operation each', () => {
  const nodes = [
    ...three,
    apiNode({ name: 'w1', availability: 'drain' }),
    apiNode({ name: 'w2', availability: 'drain' }),
  ]
  assert.deepEqual(listRemedies('node-drained', { nodes }), [
    'activate: docker node update --availability active w1',
    'activate: docker node update --availability active w2',
  ])
})

test('for a node in maintenance, the only remedy is to continue the maintenance', () => {
  const labels = { [LOCK_LABEL]: 'ops@bastion 2026-11-21T11:00:00Z' }
  const cluster = clusterOf({ nodes: [...three, apiNode({ name: 'w1', availability: 'drain', labels })] })
  const [finding] = diagnoseWithMaintenance(cluster, EMPTY_CONTEXT)
  assert.ok(finding)
  assert.deepEqual(
    findRemedies(finding, finding.subjects[0], cluster).map(({ keyAction }) => keyAction),
    ['maintenance'],
  )
  assert.deepEqual(
    reportAdvice(cluster).map(({ text }) => text),
    ['w1 is drained, ≥ 60 min, in maintenance by ops@bastion'],
  )
})

test('a node that is down for maintenance is neither removed nor demoted', () => {
  const labels = { [LOCK_LABEL]: 'ops@bastion 2026-11-21T11:00:00Z' }
  const away = { state: 'down', labels } as const
  const nodes = [
    ...three.slice(0, 2),
    apiManager('m3', { ...away, reachability: 'unreachable' }),
    apiNode({ name: 'w1', ...away }),
    apiNode({ name: 'w2', state: 'down' }),
  ]
  const services = [apiService({ name: 'web', status: [1, 1] })]
  const tasks = apiTasks('web', ['w1'])
  const advice = reportAdvice(clusterOf({ nodes, services, tasks }))
  const own = advice.filter(({ kind }) => kind === 'node-down' || kind === 'manager-down')
  const helpsFor = (name: string) => [
    'Continue its maintenance',
    `Start ${name}'s machine if ops@bastion has finished`,
    CHECK_RUNNING_MACHINE.instruction,
  ]
  assert.deepEqual(
    own.map(({ text, helps: texts }) => [text, texts]),
    [
      ['m3 is down and still counts as a manager, in maintenance by ops@bastion', helpsFor('m3')],
      ['w2 is down', ["Start w2's machine", CHECK_RUNNING_MACHINE.instruction, 'Remove w2 if it never comes back']],
      ['w1 is down, in maintenance by ops@bastion', helpsFor('w1')],
    ],
  )
  const all = advice.flatMap(({ helps: texts, commands }) => [...texts, ...commands])
  assert.doesNotMatch(all.join('\n'), /demote|rm w1|remove the node/i)
})

test('an old node is removed by its ID if another node has the same name', () => {
  const nodes = [...three, apiNode({ name: 'w1', id: 'old', state: 'down' }), apiNode({ name: 'w1', id: 'new' })]
  assert.deepEqual(listRemedies('dead-double', { nodes }), ['remove-node: docker node rm old'])
})

test('logs are suggested only for tasks that have started', () => {
  const failures = (words: Partial<Parameters<typeof apiTask>[0]>) => ({
    nodes: [...three, ...workers],
    services: [apiService({ name: 'web' })],
    tasks: [
      apiTask({ service: 'web', slot: 1, node: 'w1', state: 'ready', desired: 'ready', createdAgoMs: 1_000 }),
      ...[1, 2, 3].map(minutes =>
        apiTask({ service: 'web', slot: 1, node: 'w1', error: 'x', createdAgoMs: minutes * 60_000, ...words }),
      ),
    ],
  })
  const why = 'why: docker service ps --no-trunc web'
  assert.deepEqual(listRemedies('crash-loop', failures({ state: 'failed', exitCode: 1 })), [
    'logs: docker service logs --tail 50 web',
    'Fix the cause, then deploy again if needed: ',
    why,
  ])
  assert.deepEqual(listRemedies('crash-loop', failures({ state: 'rejected' })), [
    'On w1, read the log of the engine: journalctl --unit docker --unit containerd --lines 50',
    why,
  ])
})

test('a full network is replaced by a larger one', () => {
  const use = { subnets: [], total: 5, used: 5, free: 0, isEstimated: false, isIngress: false }
  const addressUse = new Map([
    ['net1', { ...use, name: 'my net' }],
    ['ingress', { ...use, name: 'ingress', isIngress: true }],
  ])
  const [report] = reportAdvice(clusterOf({ nodes: three }), { addressUse })
  assert.deepEqual(report?.subjects, [
    { kind: 'network', id: 'net1', name: 'my net', note: 'none of 5 addresses free' },
    { kind: 'network', id: 'ingress', name: 'ingress', note: 'none of 5 addresses free' },
  ])
  assert.deepEqual(report?.helps, [
    'Create a larger network with the same options: docker network create --driver overlay --subnet ADDRESS/22 NEW',
    'Add all its services to it before any leaves the old one. Read the plan first: :plan docker service update --network-add NEW SERVICE',
    'Or scale down services that are not needed',
    'Scale down services that are not needed',
    'Or replace the ingress network with a larger one; until then, no service can publish ports through it',
  ])
  assert.deepEqual(report?.commands, [])
})

test('a lost quorum needs all managers that are missing for the majority', () => {
  const away = ['m2', 'm3', 'm4', 'm5'].map(name => apiManager(name, { state: 'down', reachability: 'unreachable' }))
  assert.deepEqual(
    new Set(listRemedies('quorum-lost', { nodes: [...three.slice(0, 1), ...away] })),
    new Set(['Bring back 2 of the missing managers: ']),
  )
})

test('the engine of a node that rejects tasks on overlay networks must be restarted', () => {
  const advice = reportAdvice(reportedCluster(REPORTED_SWARMS['swarm-error-on-worker'])).find(
    ({ kind }) => kind === 'agent-stuck',
  )
  assert.equal(advice?.text, 'w1 rejects tasks on overlay networks')
  assert.match(advice?.why ?? '', /docker info there probably says Swarm: error/)
  assert.deepEqual(advice?.helps, ['Restart the engine on w1 (use :maintenance w1)'])
})
