import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { withSwarm } from '../../../../source/dashboard/state/change-state.ts'
import { apiManager, apiNode, apiService, apiTask } from '../../../helpers/builders/api.ts'
import { gap, move, planOf } from '../../../helpers/builders/plan.ts'
import { appWith } from '../../../helpers/dashboard/app.ts'
import { AppOnSwarm } from '../../../helpers/dashboard/app-on-swarm.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'
import { serviceSpec, simulatedSwarm } from '../../../helpers/simulated-swarm.ts'
import { startDashboard } from '../../../helpers/start-dashboard.ts'

const EMPTY_NODE = { images: [], volumes: new Map() }
const READING = {
  nodes: [apiManager('m1', { isLeader: true }), apiNode({ name: 'w1' }), apiNode({ name: 'w2' })],
  services: [apiService({ name: 'app' })],
  tasks: [apiTask({ service: 'app', slot: 1, node: 'w1' })],
}
const PLAN = planOf({ moves: [move('app.1', 'w1', 'm1', 'w2')], shortages: [gap('app', 0, 1, 5000)] })

/** Asks to drain w1, the only node with the image of app. The test answers for the registry and the nodes. */
function askForDrain(preferences = {}) {
  const app = appWith(READING)
  app.state = { ...app.state, ui: { ...app.state.ui, preferences: { ...app.state.ui.preferences, ...preferences } } }
  Object.assign(app, { answersInventory: false, askRegistry: () => 'unpullable', readInventory: () => EMPTY_NODE })
  return app.type(':drain w1').press('enter')
}

const listRequests = app => app.inventoryRequests.map(({ images, target }) => images?.join() ?? target.node.name).sort()
const isSent = app => app.effects.some(({ kind }) => kind === 'operate')

describe('the question about a drain', () => {
  test('asks the registry, and logs in to other nodes only after its key', () => {
    const app = askForDrain().consider(PLAN)
    assert.deepEqual(listRequests(app), ['app:1', 'm1'])
    assert.doesNotMatch(frameOf(app.state), /image/)
    app.answerInventory()
    assert.match(frameOf(app.state), /app may not start on another node.*app:1.*Ctrl\+N checks .* on w1 and w2/s)
    assert.deepEqual(listRequests(app.press('ctrl+n')), ['w1', 'w2'])
    const frame = frameOf(app.answerInventory().state)
    assert.match(frame, /app probably stays down: the image app:1 is missing on m1 and w2/)
    assert.doesNotMatch(frame, /5 s|Ctrl\+N|may not start/)
  })

  test('logs in by itself while measuring is on', () => {
    const app = askForDrain({ isMeasuring: true })
    for (const { requestId, target } of app.nodeReads.splice(0)) {
      const nodeId = target.node.id
      app.happen({ kind: 'node-answered', requestId, nodeId, result: { ok: true, value: { nodeId } } })
    }
    assert.deepEqual(listRequests(app), ['app:1', 'm1', 'w1', 'w2'])
  })

  test('says why a node cannot be read, and keeps the suspicion', () => {
    const app = askForDrain().consider(PLAN).press('ctrl+n')
    app.readInventory = () => null
    assert.match(frameOf(app.answerInventory().state), /app may not start.*Access to w1 is not set up: add "nodes:/s)
  })

  test('does not wait for a node', () => {
    const app = askForDrain().consider(PLAN).answerInventory().press('ctrl+n').pass(1000)
    assert.deepEqual(listRequests(app), ['w1', 'w2'])
    assert.equal(isSent(app.press('y')), true)
  })

  test('waits a moment for the registry, whose refusal withdraws the yes', () => {
    const waiting = () => askForDrain().consider(PLAN).press('y')
    assert.equal(isSent(waiting()), false)
    assert.equal(isSent(waiting().pass(1000)), true)
    assert.equal(isSent(Object.assign(waiting(), { askRegistry: () => 'pullable' }).answerInventory()), true)
    const refused = waiting().answerInventory().pass(1000)
    assert.equal(isSent(refused), false)
    assert.match(frameOf(refused.state), /▲ NEW app may not start.*Not done yet, see the note marked NEW/s)
  })

  test('needs a fresh yes after a worse answer of a node', () => {
    const app = askForDrain().consider(PLAN).answerInventory().pass(3000).press('ctrl+n').answerInventory()
    assert.equal(isSent(app.keepFresh().press('y')), false)
    assert.equal(isSent(app.pass(1000).press('y')), true)
  })

  test('keeps its danger if a later request to the registry fails', () => {
    const app = askForDrain().consider(PLAN).answerInventory().press('ctrl+n').answerInventory()
    app.happen({ kind: 'image-checked', image: 'app:1', status: 'unknown' })
    assert.match(frameOf(app.state), /app probably stays down/)
  })

  test('uses open logins, but not those through another manager', () => {
    for (const [host, expected] of [
      [0, ['m1', 'w1', 'w2']],
      [1, ['m1']],
    ]) {
      const app = askForDrain().answerInventory().press('ctrl+n').answerInventory().press('esc')
      const { nodeRequests } = app.state.swarm
      const byNode = new Map([...nodeRequests.byNode].map(([id, requests]) => [id, { ...requests, host }]))
      app.state = withSwarm(app.state, { nodeRequests: { ...nodeRequests, byNode } })
      app.pass(20_000).answer(READING).type(':drain w1').press('enter')
      assert.deepEqual(listRequests(app), expected)
    }
  })

  test('asks only once for an image that the registry has', () => {
    const app = Object.assign(askForDrain(), { askRegistry: () => 'pullable' }).answerInventory()
    app.press('esc').pass(120_000).answer(READING).type(':drain w1').press('enter')
    assert.notEqual(app.state.swarm.operations.question, null)
    assert.deepEqual(listRequests(app), [])
  })
})

describe('a maintenance', () => {
  /** `inventory`: of every node, from the moment at which the maintenance starts. */
  function maintain(image, inventory) {
    const swarm = simulatedSwarm({ managers: 1, workers: 2 })
    swarm.create(serviceSpec('app', { image, constraints: ['node.role==worker'] }))
    swarm.pass(30_000)
    const host = swarm.nodes().find(({ ID }) => ID === swarm.tasks('app')[0].NodeID).Description.Hostname
    const session = new AppOnSwarm(swarm, { machines: ['node1'] }).pass(1)
    Object.assign(session.app, {
      answersInventory: false,
      askRegistry: () => 'unpullable',
      readInventory: (_, containers) => inventory(containers),
    })
    session.type(`:maintenance ${host}`).press('enter', 'enter').pass(3)
    assert.deepEqual(session.steps(), [`${host} checks`])
    session.app.answersInventory = true
    return session.pass(10)
  }
  const isDrained = ({ sent }) => sent.some(operation => operation.startsWith('drain'))

  test('holds if the nodes confirm that they lack the image', () => {
    const session = maintain('app:1', () => EMPTY_NODE)
    assert.match(session.held, /app probably stays down/)
    assert.equal(isDrained(session), false)
  })

  test('holds if a container has data in the volume of its image', () => {
    const images = [{ id: 'sha256:1', tags: ['app:1'], digests: [] }]
    const session = maintain('app:1', containers => ({
      images,
      volumes: new Map(containers.map(({ serviceId }) => [serviceId, ['/data']])),
    }))
    assert.match(session.held, /app loses its data at \/data/)
  })

  test('continues with suspicions that no node can confirm', () => {
    assert.equal(isDrained(maintain('redis:8', () => null)), true)
  })
})

describe('on the simulator', () => {
  const open = (t, scenario, options = {}) => startDashboard(t, scenario, { speed: 0.01, ...options })

  test('home-lab has an image on one node, in a drain, a maintenance and a what-if', async t => {
    const { enter, press, screen } = await open(t, 'home-lab')
    const missing = /recipes +(?:probably stays|may stay) down:? +the image recipes:latest is missing on mini1 and nuc/
    for (const command of [':drain mini2', ':what-if mini2', ':maintenance mini2']) {
      await enter(command)
      assert.match(screen(), missing, command)
      assert.doesNotMatch(screen(), /recipes +is down for|all good/, command)
      await press('esc')
    }
  })

  test('the first d, p and f of quiet-day say nothing of images or data', async t => {
    const { press, state } = await open(t, 'quiet-day')
    for (const keys of ['2 d', 'j j j p', '3 f']) {
      await press(keys)
      const { consequences } = state().swarm.operations.question.question
      assert.doesNotMatch(consequences.map(({ text }) => text).join('\n'), /image|data/, keys)
      await press('esc')
    }
  })

  test('the container of a Redis of real-stacks shows the volume of its image', async t => {
    const { enter, press, screen, state } = await open(t, 'real-stacks')
    const { service } = state().swarm.reading.cluster.services.find(({ service }) => service.image.startsWith('redis'))
    await enter(`:force-update ${service.name}`)
    await press('ctrl+n')
    assert.match(screen(), /▲ \S+ loses its data at \/data/)
  })

  test('shared-paths count in questions, what-ifs and events', async t => {
    for (const sharedPaths of [undefined, ['/mnt/nfs']]) {
      const { enter, press, pass, state } = await open(t, 'real-stacks', {
        preferences: { sharedPaths },
        rows: 80,
        speed: 1,
      })
      const { cluster } = state().swarm.reading
      const entry = cluster.services.find(({ service }) =>
        service.mounts.some(({ source }) => source === '/mnt/nfs/nextcloud'),
      )
      const node = cluster.nodeById.get(entry.slots[0].liveTask.nodeId).name
      const isShared = sharedPaths !== undefined
      await enter(`:what-if ${node}`)
      assert.equal(JSON.stringify(state().swarm.whatIf.cases).includes('/mnt/nfs/nextcloud'), !isShared)
      await enter(`:drain ${node}`)
      assert.equal(JSON.stringify(state().swarm.operations.question.question).includes('/mnt/nfs/nextcloud'), !isShared)
      await press('y')
      await pass(20_000)
      const events = state().swarm.journal.filter(
        ({ happening }) => happening?.kind === 'data-left' && happening.task === entry.service.name,
      )
      assert.equal(events.length > 0, !isShared)
    }
  })
})
