import assert from 'node:assert/strict'
import { join } from 'node:path'
import { describe, test } from 'node:test'
import { redactState } from '../../../../source/demo/redact-state.ts'
import { Onlookers } from '../../../helpers/dashboard/onlookers.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'
import { serviceSpec, simulatedSwarm } from '../../../helpers/simulated-swarm.ts'
import { startDashboard } from '../../../helpers/start-dashboard.ts'

describe('on the simulator', () => {
  async function explain(t, service) {
    const dashboard = await startDashboard(t, join(import.meta.dirname, 'failed-container.yaml'), {
      columns: 80,
      rows: 24,
    })
    await dashboard.pass(40_000)
    await dashboard.enter(`:why ${service}`)
    return dashboard
  }

  test('the page has the output of a failed health check instead of a command, masked, and a cast has none', async t => {
    const dashboard = await explain(t, 'api')
    for (let second = 0; second < 20; second++) {
      assert.match(dashboard.screen(), /output +curl: not found; password=•••.*› fix +Correct the health check/s)
      assert.doesNotMatch(dashboard.screen(), /docker inspect|starts slowly/)
      await dashboard.pass(1000)
    }
    assert.doesNotMatch(frameOf(redactState(dashboard.state())), /curl/)
  })

  test('the health check is the certain cause of an exit with 0', async t => {
    const dashboard = await explain(t, 'polite')
    assert.match(dashboard.screen(), /cause +Its health check failed.*output +No output, exit code 3.*starts slowly/s)
  })

  test('a lack of memory is certain', async t => {
    const dashboard = await explain(t, 'pdf')
    assert.match(dashboard.screen(), /cause +It has no memory limit, so m1 ran out of memory +┃/)
  })
})

describe('after a kill under a memory limit', () => {
  function answer(context, result) {
    const images = { 'pdf:1': { exit: { chance: 1, afterMs: [9000, 9000], code: 137 }, exitPattern: [true, false] } }
    const swarm = simulatedSwarm({ managers: 1, workers: 0, images })
    const spec = serviceSpec('pdf', { image: 'pdf:1' })
    swarm.create({
      ...spec,
      TaskTemplate: { ...spec.TaskTemplate, Resources: { Limits: { MemoryBytes: 24 * 2 ** 20 } } },
    })
    const { app } = new Onlookers(context, swarm).pass(60, 10)
    // A node gets one request at a time.
    for (const { requestId, target } of app.nodeReads.splice(0))
      app.happen({ kind: 'node-answered', requestId, nodeId: target.node.id, result: { ok: true, value: {} } })
    const takeRequests = () => app.effects.splice(0).filter(({ kind }) => kind === 'read-containers')
    app.press('w')
    for (let round = 0; round < 3; round++)
      for (const { requestId, target } of app.nodeReads.splice(0))
        app.happen({ kind: 'node-answered', requestId, nodeId: target.node.id, result: { ok: true, value: {} } })
    const [{ requestId, target, tasks }] = takeRequests()
    app.happen({ kind: 'node-answered', requestId, nodeId: target.node.id, result: result(tasks[0].id) })
    app.pass(3000).pass(3000)
    assert.deepEqual(takeRequests(), [], 'the container is read once')
    return frameOf(app.state)
  }
  const ended = end => id => ({ ok: true, value: { containerEnds: new Map([[id, end]]) } })

  test('OOMKilled confirms the cause', context => {
    const screen = answer(context, ended({ isOutOfMemory: true, failedCheck: null }))
    assert.match(screen, /It ran out of memory, with a limit of 24 MiB.*--limit-memory 48M/s)
    assert.doesNotMatch(screen, /check that it ran/)
  })

  test('OOMKilled rules it out, and its fix', context => {
    const screen = answer(context, ended({ isOutOfMemory: false, failedCheck: null }))
    assert.match(screen, /node1 reports no lack of memory.*whether the kernel killed it/s)
    assert.doesNotMatch(screen, /Raise the limit/)
  })

  test('the guess and its check stay without the container, and without access', context => {
    for (const result of [ended(null), () => ({ ok: false, problem: { kind: 'no-rule' } })]) {
      const screen = answer(context, result)
      assert.match(screen, /probably exceeded.*On node1, check that it ran out of memory/s)
      assert.doesNotMatch(screen, /Access to/)
    }
  })
})
