import assert from 'node:assert/strict'
import { idsOf, walkthroughByKeys } from './keyboard.ts'

walkthroughByKeys({ scenario: 'high-availability' }, async (keyboard, section) => {
  const { press, enter, pass, on, agree, shows, settle, until, fillIn } = keyboard
  const { nodes, tasks, running, runs, places, cluster } = keyboard
  const slot = (number: number) => tasks('ping').filter(task => task.slot === number)
  const leader = () => cluster().quorum.leader?.name ?? ''

  /** The recovery card offers to start the machine. */
  async function stopAndStartOneOfTwo(): Promise<void> {
    const before = slot(3).length
    await on('node', 'aws-node1', 'P')
    await agree('Stop the machine aws-node1?', 'Loses the quorum')
    await shows('No quorum', /Data is .* old/, 'start aws-node1')
    await pass(30_000)
    await press('enter')
    await until(() => slot(3).length > before && runs('ping', 4) && nodes().every(row => row.includes(' ready ')))
    await settle()
  }

  await section('1.1 promote a worker', async () => {
    await on('node', 'aws-node2', 'p')
    await agree('docker node promote aws-node2')
    await settle()
    await press('2')
    await shows(/aws-node1.* Ready .*Leader/, /aws-node2.* Ready .*Reachable/)
    assert.equal(nodes()[2], 'aws-node3 ready active')
    await press('6')
    await shows('2 of 2 managers', /aws-node1 +\S+:2377 +★ Leader/, /aws-node2 +\S+:2377 +manager/)
  })

  await section('1.2 stop the leader of two managers', async () => {
    const others = () => idsOf([1, 2, 4].flatMap(slot))
    const before = others()
    await stopAndStartOneOfTwo()
    assert.deepEqual(nodes().slice(0, 2), ['aws-node1 ready active reachable', 'aws-node2 ready active leader'])
    assert.deepEqual(others(), before)
    assert.deepEqual(
      slot(3).map(({ node, desired, state }) => `${node} ${desired} ${state}`),
      ['aws-node1 running running', 'aws-node1 shutdown failed'],
    )
    await enter(':task ping.3')
    await shows('No such container')
  })

  await section('1.3 stop the other manager', async () => {
    await stopAndStartOneOfTwo()
    assert.deepEqual(nodes().slice(0, 2), ['aws-node1 ready active reachable', 'aws-node2 ready active leader'])
    assert.equal(slot(3).filter(({ state }) => state === 'failed').length, 2)
  })

  await section('1.4 three managers, and a task on each', async () => {
    await on('node', 'aws-node3', 'p')
    await agree('docker node promote aws-node3')
    await settle()
    assert.deepEqual([cluster().quorum.reachable, leader()], [3, 'aws-node2'])
    await on('service', 'ping', 'ctrl+d')
    await agree('docker service rm ping')
    await settle()
    await fillIn('alpine', 'ping', '3', '', 'ping docker.com')
    await agree('--name ping --replicas 3')
    await settle()
    await shows(/› .*ping /)
    assert.deepEqual(places('ping'), ['aws-node1', 'aws-node2', 'aws-node3'])
  })

  await section('1.5 stop the leader of three managers', async () => {
    const { slot: number } = running('ping').find(({ node }) => node === 'aws-node2') ?? assert.fail()
    await on('node', 'aws-node2', 'P 2')
    await shows(/aws-node2.* Down .*Unreachable/)
    await until(() => runs('ping', 3) && slot(number).length === 2)
    const newLeader = leader()
    const [replacement, old] = slot(number)
    assert.notEqual(newLeader, 'aws-node2')
    assert.deepEqual([old?.node, old?.desired, old?.state], ['aws-node2', 'shutdown', 'running'])

    await on('node', 'aws-node2', 'S 2')
    await shows(/aws-node2.* Ready .*Reachable/)
    await until(() => slot(number)[1]?.state === 'shutdown')
    assert.deepEqual([leader(), slot(number)[0]?.id], [newLeader, replacement?.id])
    assert.equal(places('ping').includes('aws-node2'), false)
  })

  await section('1.6 a force update rebalances', async () => {
    await enter(':create -q --name ping2 --replicas 3 alpine ping docker.com')
    await agree('Create the service ping2?')
    await settle()
    assert.deepEqual(places('ping2'), ['aws-node1', 'aws-node2', 'aws-node3'])
    const before = idsOf(running('ping'))
    await on('service', 'ping', 'f')
    await agree('docker service update --force ping')
    await settle()
    await shows('3 tasks replaced')
    assert.deepEqual(places('ping'), ['aws-node1', 'aws-node2', 'aws-node3'])
    const replaced = tasks('ping').filter(({ id }) => before.includes(id))
    assert.deepEqual(
      replaced.map(({ state }) => state),
      ['shutdown', 'shutdown', 'shutdown'],
    )
  })
})
