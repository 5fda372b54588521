import assert from 'node:assert/strict'
import { test } from 'node:test'
import { maskUserSecrets } from '../../../../source/demo/redact-state.ts'
import { apiManager, apiNode, nodeIdOf } from '../../../helpers/builders/api.ts'
import { appWith } from '../../../helpers/dashboard/app.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'
import { startDashboard } from '../../../helpers/start-dashboard.ts'

test('an address that the engine refuses can be corrected', async t => {
  const { press, enter, pass, screen } = await startDashboard(t, 'first-swarm')
  await press('I tab right tab')
  await enter('wlan9')
  await press('y')
  assert.match(screen(), /Address +wlan9[\s\S]*\[worker1\][\s\S]*advertise address must be/)
  await press('ctrl+u')
  await enter('eth0')
  await press('y')
  await pass(1000)
  assert.match(screen(), /worker1 created a swarm\. \+ adds a node\. n creates a service\./)
  await press('I')
  assert.match(screen(), /This engine is already in a swarm/)
})

test('the last manager leaves, and the dashboard offers a new swarm', async t => {
  const { press, enter, pass, screen, state } = await startDashboard(t, 'lifecycle')
  const clusterId = () => state().swarm.reading?.cluster.snapshot.clusterId
  const oldId = clusterId()
  await enter(':leave')
  assert.match(screen(), /dev01 is the last manager\. Deletes the swarm[\s\S]*Leaves 1 worker without a manager/)
  await enter('dev01')
  await pass(2000)
  assert.match(screen(), /There is no swarm yet[\s\S]*I create a swarm/)
  assert.doesNotMatch(screen(), /stopped responding/)
  await enter(':init --advertise-addr eth0')
  await press('y')
  await pass(1000)
  assert.ok(![oldId, undefined].includes(clusterId()))
})

test('the question about a manager says when the quorum is lost', async t => {
  const { press, enter, pass, screen } = await startDashboard(t, 'maintenance')
  await enter(':leave node2')
  assert.match(screen(), /node2 still counts as a manager[\s\S]*node2\.sock swarm leave --force/)
  await enter('node2')
  await enter(':leave node3')
  assert.match(screen(), /docker swarm leave on node2 is still running/)
  await pass(30_000)
  await enter(':leave node2')
  assert.match(screen(), /node2 has already left the swarm/)
  await enter(':leave node3')
  assert.match(screen(), /Loses the quorum/)
  await press('esc')
})

const THREE_MANAGERS = { nodes: [apiManager('m1', { isLeader: true }), apiManager('m2'), apiManager('m3')] }

test('a manager that leaves while no leader answers may take the last copy of the swarm with it', () => {
  const frame = frameOf(appWith(THREE_MANAGERS).refuse(60).press(':').type('leave').press('enter').state)
  assert.match(frame, /No leader answers, and m1 may have the last copy of the swarm/)
  assert.doesNotMatch(frame, /Demote/)
})

test('quitting warns about a leave that is still running', async t => {
  const { press, enter, screen } = await startDashboard(t, 'maintenance')
  await enter(':leave node2')
  await enter('node2')
  await press('ctrl+c')
  assert.match(screen(), /The leave of node2 will continue in the background/)
})

test('a cast has no value of a variable that is typed', () => {
  for (const option of ['-e DB=hunter2', '--env DB=hunter2', '--env=DB=hunter2', '--env "DB=hunter2"']) {
    const { state } = appWith(THREE_MANAGERS).press(':').type(`create ${option} redis`)
    assert.doesNotMatch(frameOf(maskUserSecrets(state)), /hunter2/, option)
  }
})

test('a worker leaves and joins again as a manager', async t => {
  const { press, enter, pass, screen, state } = await startDashboard(t, 'lifecycle')
  await press('2 G E')
  await enter('dev02')
  await pass(20_000)
  assert.match(screen(), /remove/)
  await press('1')
  assert.match(screen(), /dev02 .* has left the swarm/)
  await press('+ right')
  assert.match(screen(), /2 managers are no safer than 1/)
  await press('enter')
  await pass(5000)
  const nodes = state().swarm.reading?.cluster.nodes.map(({ node }) => `${node.hostname} ${node.role} ${node.state}`)
  assert.deepEqual(nodes?.toSorted(), ['dev01 manager ready', 'dev02 manager ready', 'dev02 worker down'])
})

test('the join token is in the state only while its form is open, and never in a cast', async t => {
  const { press, screen, state, clipboard } = await startDashboard(t, 'maintenance')
  await press('+')
  assert.match(screen(), /SWMTKN/)
  assert.doesNotMatch(frameOf(maskUserSecrets(state())), /SWMTKN/)
  await press('enter')
  assert.match(clipboard(), /^docker swarm join --token SWMTKN-\S+ \S+:2377$/)
  await press('esc')
  assert.doesNotMatch(JSON.stringify(state()), /SWMTKN/)
})

test('a read-only session changes no membership', async t => {
  const blank = await startDashboard(t, 'first-swarm', { isReadOnly: true })
  assert.doesNotMatch(blank.screen(), /I create a swarm/)
  await blank.press('I')
  assert.match(blank.screen(), /--read-only/)
  const { press, enter, pass, screen, state } = await startDashboard(t, 'lifecycle', { isReadOnly: true })
  await enter(':leave dev02')
  assert.match(screen(), /--read-only/)
  await press('+')
  await press('enter')
  await pass(3000)
  assert.equal(state().swarm.reading?.cluster.nodes.length, 2)
})

test('the command to leave names a node only if its hostname leads there safely', () => {
  const ask = (hostname: string, twin = 'w2', state: 'ready' | 'down' = 'ready') => {
    const nodes = [apiNode({ name: hostname, id: 'leaver' }), apiNode({ name: twin, id: 'twin', state })]
    const app = appWith({ nodes: [apiManager('m1', { isLeader: true }), ...nodes] })
    return frameOf(app.press(':').type('leave leaver').press('enter').state)
  }
  for (const frame of [ask('w1'), ask('w1', 'w1', 'down')]) {
    assert.match(frame, /\$ docker -H ssh:\/\/w1 swarm leave/)
    assert.doesNotMatch(frame, /on that node itself/)
  }
  for (const frame of [
    ...['-oProxyCommand=id', 'ops@other', '0xa9fea9fe', 'localhost'].map(name => ask(name)),
    ask('w1', 'w1'),
  ])
    assert.match(frame, /run it on that node itself[\s\S]*\$ docker swarm leave/)
})

test('over ssh, the command to leave takes the way of swarmtop, unless that could lead to another node', () => {
  const ask = (docker: readonly string[], otherAddress: string) => {
    const at = (name: string, Addr: string) => ({ ...apiNode({ name }), Status: { State: 'ready', Addr } })
    const nodes = [apiManager('m1', { isLeader: true }), at('w1', '10.9.0.4'), at('w2', otherAddress)]
    const app = appWith({ nodes }, { hosts: ['ssh://m1'] })
      .press(':')
      .type('leave w1')
      .press('enter')
    const effect = app.effects.find(({ kind }) => kind === 'find-leave-route')
    assert(effect?.kind === 'find-leave-route')
    const { requestId, change } = effect
    return frameOf(app.happen({ kind: 'leave-route-found', requestId, change: { ...change, docker } }).state)
  }
  const route = ['ssh', '-J', 'm1', 'ops@10.9.0.4', 'docker']
  assert.match(ask(route, '10.9.0.5'), /\$ ssh -J m1 ops@10\.9\.0\.4 docker swarm leave/)
  for (const frame of [ask(route, '10.9.0.4'), ask([], '10.9.0.5')])
    assert.match(frame, /run it on that node itself[\s\S]*\$ docker swarm leave/)
})

test('a node that has left is Ready for a while, and its removal must wait until it is Down', () => {
  const app = appWith({ nodes: [apiManager('m1', { isLeader: true }), apiNode({ name: 'w1' })] })
  const enter = (line: string) => app.press(':').type(line).press('enter')
  assert.match(frameOf(enter('remove w1').state), /run docker swarm leave on it first/)
  app.press('esc')
  const change = { kind: 'membership', action: 'leave', name: 'w1', host: 0, nodeId: nodeIdOf('w1'), isForced: false }
  app.happen({ kind: 'membership-answered', change, error: null })
  assert.equal(enter('remove w1').notice, 'w1 has left the swarm: wait until it is Down, then remove it')
  assert.match(enter('leave w1').notice, /^w1 has already left the swarm/)
})
