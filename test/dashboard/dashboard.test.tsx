import assert from 'node:assert/strict'
import { test } from 'node:test'
import { MINUTE_MS, SECOND_MS } from '../../source/basics/time-units.ts'
import { withSwarm, withUi } from '../../source/dashboard/state/change-state.ts'
import { parseFilter } from '../../source/dashboard/state/filter.ts'
import { createSimulationState } from '../../source/dashboard/state/initial-state.ts'
import type { JournalEntry } from '../../source/dashboard/state/observations.ts'
import type { RunningOperation } from '../../source/dashboard/state/operations.ts'
import type { View } from '../../source/dashboard/state/screen.ts'
import type { State } from '../../source/dashboard/state/state.ts'
import type { Operation } from '../../source/operations/operation.ts'
import { listConsequences } from '../../source/operations/questions/create-question.ts'
import type { Question } from '../../source/operations/questions/question.ts'
import type { ConnectionStatus } from '../../source/recording/entry.ts'
import { apiManager, apiNode, apiService, NOW, nodeIdOf, serviceIdOf } from '../helpers/builders/api.ts'
import { wellReading } from '../helpers/builders/cluster.ts'
import { askedOf } from '../helpers/builders/question.ts'
import { largeReading, strangeReading, troubledReading } from '../helpers/builders/readings.ts'
import { danger, warning } from '../helpers/builders/risk.ts'
import { apiMachine, apiSimulation, simulatedReading } from '../helpers/builders/simulation.ts'
import { stateOf } from '../helpers/builders/state.ts'
import { createFrameCheck, expectFit, expectFrame } from '../helpers/rendering/expect-frame.ts'
import { frameOf } from '../helpers/rendering/frame.tsx'

process.env.TZ = 'UTC'

const SIZES = [
  [80, 24],
  [120, 36],
] as const

const journal: readonly JournalEntry[] = [
  {
    number: 1,
    at: NOW - 2 * MINUTE_MS,
    kind: 'happening',
    happening: { kind: 'leader-changed', at: 0, from: 'm3', to: 'm1' },
  },
  {
    number: 2,
    at: NOW - MINUTE_MS,
    kind: 'happening',
    happening: { kind: 'manager-reachability-changed', at: 0, node: 'm3', isReachable: false },
  },
  {
    number: 3,
    at: NOW - 40 * SECOND_MS,
    kind: 'happening',
    happening: { kind: 'task-pending', at: 0, task: 'api.3', error: 'no suitable node' },
  },
]

const operation: Operation = { kind: 'drain', nodeId: nodeIdOf('m2'), name: 'm2' }

const question: Question = {
  action: operation,
  title: 'Drain m2?',
  ...listConsequences([
    danger('m2 stays a manager. If you switch it off: 2 of 3 managers reachable, majority 2, can lose 0'),
    warning('Moves api.2 from m2 to w1; down for 3 s'),
    { weight: 'info', text: 'web: moves 2 tasks from m2 to m1 and w2' },
  ]),
  commands: ['docker node update --availability drain m2'],
  confirmation: { kind: 'default-no' },
}

const withSelectedService = (name: string): Partial<View> => ({ selection: { services: serviceIdOf(name) } })
const noQuorum: ConnectionStatus = { kind: 'no-leader', phase: 'no-quorum', since: NOW - 42 * SECOND_MS }

function withNavigation(state: State, change: Partial<State['ui']['navigation']>): State {
  return withUi(state, { navigation: { ...state.ui.navigation, ...change } })
}

function createRunningDrain(state: State): readonly RunningOperation[] {
  if (state.swarm.reading === null) return []
  const [command = ''] = question.commands
  return [
    {
      id: 1,
      operation,
      command,
      startedAt: NOW - SECOND_MS - 12 * SECOND_MS,
      clusterBefore: state.swarm.reading.cluster,
      phase: 'watched',
      version: 11,
      forceUpdate: null,
      progress: { kind: 'running', text: 'waiting for its tasks to move', done: 3, total: 5 },
      sequenceId: null,
    },
  ]
}

const expectAtSize = createFrameCheck({
  both: ['help', 'events', 'connection-refused'],
  wide: ['overview-events', 'overview-large', 'overview-strange-names'],
  none: ['question', 'filter', 'no-quorum'],
})

for (const [columns, rows] of SIZES) {
  const testFrame = (
    name: string,
    state: Parameters<typeof stateOf>[0],
    change: (state: State) => State = same => same,
  ) =>
    test(`${name} at ${columns}x${rows}`, () => {
      expectAtSize(name, change(stateOf({ columns, rows, ...state })))
    })

  testFrame('overview-healthy', {})
  testFrame('overview-degraded', { reading: troubledReading, view: withSelectedService('api'), change: { journal } })
  testFrame('overview-nodes', { reading: troubledReading, view: { focus: 'nodes' }, change: { journal } })
  testFrame('overview-events', { reading: troubledReading, view: { focus: 'events' }, change: { journal } })
  testFrame('overview-strange-names', { reading: strangeReading })
  testFrame('overview-large', { reading: largeReading, view: withSelectedService('service-60') })
  testFrame('no-leader', {
    readAgoMs: 7 * SECOND_MS,
    link: { kind: 'no-leader', phase: 'election', since: NOW - 6 * SECOND_MS },
  })
  testFrame('no-quorum', { readAgoMs: 44 * SECOND_MS, link: noQuorum })
  testFrame('question', { reading: troubledReading, view: { focus: 'nodes' } }, state =>
    withSwarm(state, { operations: { ...state.swarm.operations, question: askedOf(question, NOW - SECOND_MS) } }),
  )
  testFrame(
    'operation-and-notice',
    { reading: troubledReading, view: { focus: 'nodes' }, change: { journal } },
    state =>
      withSwarm(withNavigation(state, { notice: { weight: 'warning', text: 'm1 is already drained' } }), {
        operations: { ...state.swarm.operations, running: createRunningDrain(state) },
      }),
  )
  testFrame('help', {}, state => withNavigation(state, { isHelpOpen: true }))
  testFrame('filter', { reading: largeReading, view: { filter: parseFilter('service-11') } }, state =>
    withNavigation(state, { prompt: { kind: 'filter', text: 'service-11' } }),
  )
  testFrame('filter-finds-nothing', { view: { filter: parseFilter('nope') } })
  testFrame('events', {
    reading: troubledReading,
    view: { screen: { kind: 'events' }, focus: 'events' },
    change: { journal },
  })
  testFrame('connection-refused', {
    reading: null,
    link: {
      kind: 'failed',
      problem: { kind: 'refused', address: '10.0.0.1:2375' },
      since: NOW - 9 * SECOND_MS,
      retryAt: NOW + 4 * SECOND_MS,
    },
  })
  testFrame('simulation-without-quorum', {
    reading: null,
    link: { kind: 'no-leader', phase: 'no-quorum', since: NOW - 9 * SECOND_MS },
    settings: { source: { kind: 'simulator', name: 'night' }, hosts: ['unix:///tmp/swarmtop-1/m1.sock'] },
  })
}

test('overview-degraded fits 200x50', () => {
  const state = stateOf({
    columns: 200,
    rows: 50,
    reading: troubledReading,
    view: withSelectedService('api'),
    change: { journal },
  })
  expectFit(state)
})

test('the overview in ASCII mode has only ASCII characters', () => {
  const options = { columns: 120, rows: 36, change: { journal } }
  const troubled = stateOf({ ...options, reading: troubledReading, view: withSelectedService('api') })
  expectFrame('ascii-degraded.120x36', troubled, { isAscii: true })
  expectFrame('ascii-strange-names.120x36', stateOf({ ...options, reading: strangeReading }), { isAscii: true })
})

test('the header shows a simulation, the read-only mode and a switch to another host', () => {
  const state = stateOf({
    settings: {
      source: { kind: 'simulator', name: 'quiet day' },
      hosts: ['unix:///m1', 'unix:///m2'],
      isReadOnly: true,
    },
  })
  const failedHost = { host: 0, problem: { kind: 'refused', address: 'unix:///m1' } } as const
  expectFrame('header-badges.120x36', withSwarm(state, { polling: { ...state.swarm.polling, host: 1, failedHost } }))
})

test('a simulation shows its speed and the machines that are off or disconnected', () => {
  const machines = [apiMachine({ name: 'm2', power: 'off' }), apiMachine({ name: 'w1', isCut: true })]
  const status = apiSimulation({ speed: 20, isPaused: true, machines })
  const simulation = { ...createSimulationState('/sim/control.sock', NOW), status }
  const view: Partial<View> = { screen: { kind: 'nodes' }, focus: 'nodes' }
  expectFrame('simulation.120x36', stateOf({ reading: simulatedReading, view, change: { simulation } }))
})

test('a simulation keeps its name, its time, its machine states and the pause key in a small terminal', () => {
  const nodes = [
    apiManager('aws-node1', { isLeader: true }),
    apiManager('aws-node2', { reachability: 'unreachable' }),
    apiNode({ name: 'worker-d24.example.com', state: 'unknown' }),
  ]
  const powers = { 'aws-node1': 'off', 'aws-node2': 'booting', 'worker-d24.example.com': 'booting' } as const
  const machines = Object.entries(powers).map(([name, power]) => apiMachine({ name, power }))
  const simulation = {
    ...createSimulationState('/sim/control.sock', NOW),
    status: apiSimulation({ speed: 20, machines }),
  }
  const options = {
    reading: { ...simulatedReading, nodes, services: [], tasks: [] },
    settings: { source: { kind: 'engine' as const, name: 'unix:///tmp/swarm/aws-node1.sock' } },
    view: { focus: 'nodes' } as const,
    change: { simulation },
  }
  expectFit(stateOf(options))
  expectFrame('simulation-marks.80x24', stateOf({ ...options, columns: 80, rows: 24 }))
  const [header = ''] = frameOf(stateOf({ ...options, columns: 200 })).split('\n')
  assert.match(header, / Engine [\d.]+ {2}quiet-day {2}unix:\/\/\/tmp\/swarm\/aws-node1\.sock {2}SIMULATION ×20 /)
})

test('a service with a previous spec is not shown as never updated', () => {
  const drawServiceScreen = (service: ReturnType<typeof apiService>) =>
    frameOf(
      stateOf({
        reading: { ...wellReading, services: [service] },
        view: { screen: { kind: 'service', ref: { kind: 'service', id: serviceIdOf('api') } } },
      }),
    )
  const service = apiService({ name: 'api' })
  assert.match(drawServiceScreen(service), /Never updated/)
  assert.match(drawServiceScreen({ ...service, PreviousSpec: service.Spec ?? null }), /No update running/)
})

test('a terminal that is too small shows the required size', () => {
  expectFrame('too-small.59x16', stateOf({ columns: 59, rows: 16 }))
})
