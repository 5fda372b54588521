import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { MINUTE_MS } from '../../../../source/basics/time-units.ts'
import { progressFacts } from '../../../../source/dashboard/screens/service/progress-facts.ts'
import type { ApiReading } from '../../../../source/swarm/api/info.ts'
import { apiManager, apiNode, apiService, apiTask, apiTasks, timeAgo } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { REPORTED_SWARMS } from '../../../helpers/builders/reported-swarms.ts'
import { appWith } from '../../../helpers/dashboard/app.ts'
import { textsUnder } from '../../../helpers/rendering/fact-lines.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'

/** All replicas run, because the new task that failed was replaced. */
const paused: Partial<ApiReading> = {
  ...wellReading,
  services: [
    apiService({
      name: 'web',
      replicas: 2,
      image: 'web:2',
      previous: { image: 'web:1' },
      update: {
        State: 'paused',
        StartedAt: timeAgo(5 * MINUTE_MS),
        Message: 'update paused due to failure or early termination of task bad',
      },
    }),
  ],
  tasks: [
    ...apiTasks('web', ['w1', 'w2']),
    apiTask({
      id: 'bad',
      service: 'web',
      image: 'web:2',
      slot: 1,
      node: 'w1',
      state: 'failed',
      error: 'task: non-zero exit (1)',
    }),
  ],
}

describe('w on a service whose replicas all run', () => {
  test('says why its update is paused, and how to finish it', () => {
    const app = appWith(paused, {}, { screen: 'services' }).press('w')
    assert.match(frameOf(app.state), /Why: web\.1.*The update is paused.*log +Reading.*docker service rollback web/s)
    const facts = progressFacts(app.state)
    assert.deepEqual(textsUnder(facts, 'cause'), ['web.1 failed on w1: task: non-zero exit (1)'])
    assert.deepEqual(textsUnder(facts, 'fix'), [
      'Roll back first, if the previous version has worked (u)',
      'docker service rollback web',
      'Or resume the update once the cause is fixed (U)',
      '✗ Resumes the paused update of web: failing tasks may replace those that run',
      "▲ No rollback afterwards: web can't return to web:1",
      'docker service update web',
    ])
  })

  test('explains a crash loop of the paused update also between two failures', () => {
    const crash = (agoMs: number) =>
      apiTask({
        service: 'web',
        slot: 1,
        node: 'w1',
        state: 'failed',
        exitCode: 1,
        createdAgoMs: agoMs + 2_000,
        stateAgoMs: agoMs,
      })
    const running = [1, 2].map(slot => apiTask({ service: 'web', slot, node: 'w1', createdAgoMs: 1_000 }))
    const tasks = [...running, ...[6_000, 13_000, 20_000].map(crash)]
    assert.equal(appWith({ ...paused, tasks }, {}, { screen: 'services' }).press('w').view.screen.kind, 'slot')
  })

  test('does not mention the update if a node is selected instead', () => {
    assert.match(appWith(paused, {}, { screen: 'nodes' }).press('w').notice, /^Everything on m1 is running/)
  })

  test('names no keys in a read-only session', () => {
    const app = appWith(paused, { isReadOnly: true }, { screen: 'services' }).press('w')
    assert.equal(textsUnder(progressFacts(app.state), 'fix')[0], 'Roll back first, if the previous version has worked')
  })

  test('shows when its stalled update last made progress', () => {
    const app = appWith(REPORTED_SWARMS['stalled-update'].reading, {}, { screen: 'services' }).press('w')
    assert.deepEqual(textsUnder(progressFacts(app.state), 'last change'), ['2 d ago'])
  })

  test('shows the service as it runs if it has no problem, and the key bar does not ask for that', () => {
    const app = appWith(wellReading, {}, { screen: 'services' })
    assert.doesNotMatch(frameOf(app.state), / w why /)
    assert.match(frameOf(app.press('w').state), /Why: api\.1.*state +api\.1 is running/s)
  })

  test('opens nothing on a screen without a selected service', () => {
    assert.equal(appWith(wellReading).press('6', 'w').notice, 'No problems in any service')
  })
})

describe('w on a node that takes no tasks', () => {
  const Global = { Global: {} }
  const readingWith = (availability: string) => ({
    nodes: [apiManager('m1', { isLeader: true }), apiNode({ name: 'w1', availability })],
    services: [
      ...['agent', 'old'].map(name => apiService({ name, mode: Global })),
      apiService({ name: 'backup', mode: Global, constraints: ['node.role==manager'] }),
    ],
    tasks: [
      ...['agent', 'old', 'backup'].map(service => apiTask({ service, node: 'm1' })),
      ...(availability === 'pause' ? [apiTask({ service: 'old', node: 'w1' })] : []),
    ],
  })

  test('names the global services that may run there and have no task', () => {
    const paused = appWith(readingWith('pause'), {}, { screen: 'nodes' })
    assert.equal(paused.press('end', 'w').notice, 'w1 is paused. 1 global service has no task there: agent')
    const drained = appWith(readingWith('drain')).type(':why w1').press('enter')
    assert.equal(drained.notice, 'w1 is drained. 2 global services have no task there: agent, old')
  })
})

describe('w on a node with a problem', () => {
  const dead = { state: 'down', updatedAgoMs: MINUTE_MS } as const
  const reading = {
    nodes: [
      apiManager('m1', { isLeader: true }),
      apiManager('m2'),
      apiManager('m3', { ...dead, reachability: 'unreachable' }),
      apiNode({ name: 'w1', ...dead }),
      apiNode({ name: 'w2', ...dead }),
    ],
    services: [apiService({ name: 'api' })],
    tasks: apiTasks('api', ['m3']),
  }
  const select = (name: string) => appWith(reading, {}, { screen: 'nodes' }).press('/').type(name).press('enter')

  test('shows that problem with its fixes, in the list and on the page of the node', () => {
    for (const keys of [[], ['enter']]) {
      const app = select('m3').press(...keys)
      assert.match(frameOf(app.state), / w why /)
      assert.match(frameOf(app.press('w').state), /Doctor.*› [^\n]*m3.*Details.*fix /s)
    }
  })

  test('explains its task when pressed again', () => {
    assert.match(frameOf(select('m3').press('w', 'w').state), /Why: api\.1/)
  })

  test('selects the node among several with the same problem', () => {
    assert.match(frameOf(select('w2').press('w').state), /› +w2 .*docker node rm w2/s)
  })
})
