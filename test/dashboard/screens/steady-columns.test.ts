import assert from 'node:assert/strict'
import { test } from 'node:test'
import { HOUR_MS, MINUTE_MS, SECOND_MS } from '../../../source/basics/time-units.ts'
import { withUi } from '../../../source/dashboard/state/change-state.ts'
import type { State } from '../../../source/dashboard/state/state.ts'
import { apiManager, apiNode, apiService, apiTask } from '../../helpers/builders/api.ts'
import { stateOf } from '../../helpers/builders/state.ts'
import { appWith } from '../../helpers/dashboard/app.ts'
import { everyPlace } from '../../helpers/dashboard/every-screen.ts'
import { frameOf } from '../../helpers/rendering/frame.tsx'
import { startDashboard } from '../../helpers/start-dashboard.ts'

const SIZES = [
  [80, 24],
  [100, 30],
  [120, 36],
  [160, 48],
  [200, 50],
] as const

const reading = {
  nodes: [
    apiManager('m1', { isLeader: true }),
    apiManager('m2', { reachability: 'unreachable' }),
    apiManager('m3'),
    apiNode({ name: 'w1', state: 'down', updatedAgoMs: 0 }),
  ],
  services: [apiService({ name: 'api', image: 'alpine:latest', status: [1, 1] })],
  tasks: [
    apiTask({ service: 'api', slot: 1, node: 'm1', image: 'alpine:latest', createdAgoMs: 0 }),
    apiTask({
      service: 'api',
      slot: 1,
      node: 'm1',
      image: 'alpine:latest',
      state: 'failed',
      error: 'oops',
      createdAgoMs: MINUTE_MS,
      stateAgoMs: 0,
    }),
  ],
}

/** The columns of texts that stand behind an age or below a heading. */
function findColumns(state: State): readonly string[] {
  const words = /\b(?!YAML)[A-Z]{3,}\b|alpine:latest|oops|← Failed|node is down|m3 reachable|the other managers/g
  return [
    ...new Set(
      frameOf(state)
        .split('\n')
        .filter(line => !/reserved.*CPU|CPU.*reserved/.test(line))
        .flatMap(line => [...line.matchAll(words)].map(({ 0: word, index }) => `${word} ${index}`)),
    ),
  ]
}

for (const [columns, rows] of SIZES) {
  test(`no column moves when ages grow, at ${columns}x${rows}`, () => {
    const places = everyPlace().filter(
      ({ screen, focus }) =>
        ['overview', 'tasks', 'service', 'node'].includes(screen.kind) && ['services', 'tasks'].includes(focus),
    )
    for (const view of places) {
      const state = stateOf({ columns, rows, reading, view })
      const first = findColumns(state)
      assert.notDeepEqual(first, [])
      for (const ageMs of [15 * SECOND_MS, 70 * SECOND_MS, 11 * MINUTE_MS, 119 * MINUTE_MS, 300 * HOUR_MS]) {
        const moved = findColumns({ ...state, now: state.now + ageMs }).filter(column => !first.includes(column))
        assert.deepEqual(moved, [], `${view.screen.kind} after ${ageMs} ms`)
      }
    }
  })

  test(`no name and no image of an ordinary swarm is cut, at ${columns}x${rows}`, async t => {
    const program = await startDashboard(t, 'quiet-day', { columns, rows })
    await program.pass(4 * SECOND_MS)
    for (const keys of ['1', '2', '3', 'enter']) {
      await program.press(keys)
      const cut = program
        .screen()
        .split('\n')
        .filter(line => /^[│┃] [ ›·] /.test(line) && /…\S/.test(line))
      assert.deepEqual(cut, [], keys)
    }
  })
}

test('ports give way to a long image, and the domain of host names takes no empty room', () => {
  const image = 'registry.example.com:5000/team/storefront:2026.12.1'
  const name = (number: number) => `ip-10-20-130-${number}.eu-central-1.compute.internal`
  const long = {
    nodes: [apiManager(name(11), { isLeader: true }), apiNode({ name: name(12) })],
    services: [
      apiService({
        name: 'web',
        image,
        replicas: 0,
        ports: [{ PublishedPort: 8080, TargetPort: 80, Protocol: 'tcp', PublishMode: 'ingress' }],
      }),
    ],
    tasks: [],
  }
  const frameOn = (key: string) => frameOf(withUi(appWith(long).press(key).state, { size: { columns: 80, rows: 24 } }))
  assert.match(frameOn('1'), /ip-10-20-130-11 {2}Ready/)
  assert.match(frameOn('2'), /ip-10-20-130-11 {2}Ready +Active +Leader +0 +\? +\?/)
  assert.ok(frameOn('3').includes(image), frameOn('3'))
})
