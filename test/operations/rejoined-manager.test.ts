import assert from 'node:assert/strict'
import { test } from 'node:test'
import { formatStatus } from '../../source/cli/commands/status/format-status.ts'
import { explainDemotion } from '../../source/operations/demote.ts'
import { checkQuorumWithoutNode } from '../../source/operations/maintenance/check-node.ts'
import { askBeforeFault } from '../../source/operations/questions/quorum-questions.ts'
import { judgeCluster } from '../../source/operations/remedies/judge-cluster.ts'
import { suggestRecovery } from '../../source/swarm/cluster/managers/recovery.ts'
import { clusterOf, nodeNamed, reportAdvice, verdictOf } from '../helpers/builders/cluster.ts'
import { appWith } from '../helpers/dashboard/app.ts'
import { checkAdvice, refusalOf } from '../helpers/operations/check-advice.ts'
import { planRequests, printPlan } from '../helpers/operations/command-plans.ts'
import { onNode, readingOf, rehearseOn } from '../helpers/planning-builders.ts'
import { members } from '../helpers/simulator/membership.ts'
import { BY } from './maintenance/maintenance-builders.ts'

/** node3 leaves without a demotion, and joins again. */
function rejoin({ role = 'manager', managers = 3, seconds = 60 } = {}) {
  const swarm = members({ managers, workers: 1 })
  const oldId = swarm.info('node3').NodeID
  swarm.leave('node3', 'force')
  swarm.join('node3', swarm.token(role))
  swarm.wait(seconds)
  const read = () => clusterOf(readingOf(swarm))
  const cluster = read()
  return {
    swarm,
    read,
    cluster,
    old: cluster.nodeById.get(oldId),
    current: cluster.nodeById.get(swarm.info('node3').NodeID),
  }
}

const listNode3 = swarm => swarm.table().filter(line => line.startsWith('node3'))
const demotionOf = ({ node, name }) => ({ kind: 'demote', nodeId: node.id, name })

test('the simulator lists the old entry as Reachable while a manager answers at its address', () => {
  const { swarm, current } = rejoin({ seconds: 2 })
  assert.deepEqual(listNode3(swarm), ['node3 ready manager reachable', 'node3 ready manager reachable'])
  swarm.wait(30)
  assert.deepEqual(listNode3(swarm), ['node3 down manager reachable', 'node3 ready manager reachable'])
  swarm.changeNode(current.node.id, { Role: 'worker' })
  swarm.wait(10)
  assert.deepEqual(listNode3(swarm), ['node3 down manager unreachable', 'node3 ready worker'])
  swarm.changeNode(current.node.id, { Role: 'manager' })
  swarm.wait(10)
  assert.deepEqual(listNode3(swarm), ['node3 down manager reachable', 'node3 ready manager reachable'])
  swarm.strike('node3', 'kill')
  swarm.wait(5)
  assert.deepEqual(listNode3(swarm), ['node3 down manager unreachable', 'node3 ready manager unreachable'])
})

for (const [role, seconds, count] of [
  ['manager', 2, '3 of 4'],
  ['manager', 60, '3 of 4'],
  ['worker', 60, '2 of 3'],
]) {
  test(`${seconds} s after it joined as a ${role}, status counts ${count} and changes only the old entry`, () => {
    const { cluster, old } = rejoin({ role, seconds })
    const text = formatStatus(cluster, judgeCluster(cluster), 'prod')
    assert.match(text, new RegExp(`Managers: ${count} reachable, majority \\d, can lose 0`))
    assert.match(text, new RegExp(`${old.name} .* No vote`))
    assert.doesNotMatch(text, /Bring|Start/)
    const commands = reportAdvice(cluster)
      .flatMap(advice => advice.commands)
      .flatMap(line => line.split(' && '))
    assert.equal(commands[0], `docker node demote ${old.node.id}`)
    assert.deepEqual(
      commands.filter(command => !command.endsWith(old.node.id)),
      [],
    )
    checkAdvice(role, cluster)
  })
}

test('after the demotion and removal of the old entry, the swarm is healthy and can lose one manager', () => {
  const { swarm, old, read } = rejoin()
  swarm.changeNode(old.node.id, { Role: 'worker' })
  swarm.call('DELETE', `/nodes/${old.node.id}`)
  swarm.wait(5)
  assert.deepEqual([verdictOf(read()), read().quorum.toleratedLosses], ['healthy', 1])
})

test('a maintenance refuses all managers and the old entry, but no worker', () => {
  const { cluster, old } = rejoin()
  const verdicts = cluster.nodes.map(entry => checkQuorumWithoutNode(entry, BY, cluster).verdict)
  assert.deepEqual(verdicts, ['refused', 'refused', 'refused', 'refused', 'good'])
  assert.ok(checkQuorumWithoutNode(nodeNamed(cluster, 'node2'), BY, cluster).text.endsWith(`demote ${old.name} first`))
})

test('demotions that leave too few votes are refused, although the engine would accept them', () => {
  const { cluster, old, current } = rejoin()
  const demotions = ['node1', 'node2'].map(name => demotionOf(nodeNamed(cluster, name)))
  assert.ok(refusalOf(demotions, cluster).startsWith(`The quorum needs node2: first demote ${old.name}`))
  assert.equal(refusalOf([demotionOf(old), ...demotions], cluster), null)
  assert.ok(explainDemotion(current, cluster).some(({ text }) => text.includes(`is ${old.name}: demote that one`)))
})

test('plans count the same votes', () => {
  const { swarm, old } = rejoin()
  const drain = rehearseOn(swarm, [onNode(swarm, 'drain', 'node2')]).quorum
  assert.deepEqual([drain.before.reachable, drain.before.canLose, drain.during.canLose], [3, 0, -1])
  assert.equal(rehearseOn(swarm, [demotionOf(old)]).quorum.after.canLose, 1)
})

test('a manager whose agent is Down votes, also in plans, and is not to be demoted', () => {
  const swarm = members({ managers: 3, workers: 1 })
  const nodes = swarm
    .nodes()
    .map(node =>
      node.Description.Hostname === 'node3' ? { ...node, Status: { ...node.Status, State: 'down' } } : node,
    )
  const listed = { ...swarm, nodes: () => nodes }
  const cluster = clusterOf(readingOf(listed))
  assert.equal(cluster.quorum.toleratedLosses, 1)
  assert.deepEqual(
    reportAdvice(cluster).map(({ text, commands }) => [text, commands]),
    [['node3 is down but still votes', []]],
  )
  assert.equal(rehearseOn(listed, [onNode(swarm, 'drain', 'node2')]).quorum.during.canLose, 0)
})

test('a fault on the old entry hits the working manager, so it needs a confirmation', () => {
  const { cluster, old } = rejoin()
  const fault = { kind: 'fault', action: 'kill', nodeId: old.node.id, machine: 'node3' }
  assert.match(
    askBeforeFault(fault, { cluster, machines: [], directory: '' }).consequences[0].text,
    /^Loses the quorum/,
  )
})

test('the recovery does not wait for the old entry', () => {
  const { cluster, current } = rejoin()
  const { missing, neededCount } = suggestRecovery(cluster)
  assert.deepEqual([missing.map(({ name }) => name), neededCount], [['node2', current.name], 2])
})

test('the old entry cannot leave while it is still Ready: that would take out the working manager', () => {
  const { swarm, old } = rejoin({ seconds: 2 })
  assert.match(appWith(readingOf(swarm)).type(`:leave ${old.name}`).press('enter').notice, /has already left the swarm/)
})

test('the plan of a docker command warns if it demotes the working manager', () => {
  const { swarm, old, current } = rejoin()
  const planDemotion = ({ node }) =>
    printPlan(planRequests(swarm, client => client.changeNode(node.id, { Role: 'worker' })))
  assert.ok(planDemotion(current).includes(`demote ${old.node.id} instead`))
  assert.doesNotMatch(planDemotion(old), /instead/)
})

test('no advice brings the old entry back: neither without a majority, nor after a forced new cluster', () => {
  const { swarm, old, read } = rejoin()
  swarm.strike('node2', 'kill')
  swarm.wait(2)
  assert.deepEqual(
    reportAdvice(read())[0].subjects.map(({ name }) => name),
    ['node2'],
  )
  swarm.wait(60)
  swarm.init('node1', { ForceNewCluster: true })
  swarm.wait(120)
  const helps = reportAdvice(read())
    .flatMap(advice => advice.helps)
    .filter(text => text.includes(old.name))
  assert.deepEqual([...new Set(helps.map(text => text.split(' ')[0]))], ['Remove'])
})
