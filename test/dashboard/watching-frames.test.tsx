import { test } from 'node:test'
import { SECOND_MS } from '../../source/basics/time-units.ts'
import { withSwarm } from '../../source/dashboard/state/change-state.ts'
import type { JournalEntry } from '../../source/dashboard/state/observations.ts'
import type { RunningOperation, RunningSequence } from '../../source/dashboard/state/operations.ts'
import type { State } from '../../source/dashboard/state/state.ts'
import type { Operation } from '../../source/operations/operation.ts'
import { createSequence } from '../../source/operations/sequence.ts'
import { NOW, nodeIdOf, serviceIdOf } from '../helpers/builders/api.ts'
import { onNode } from '../helpers/builders/operation.ts'
import { stateOf } from '../helpers/builders/state.ts'
import { createFrameCheck } from '../helpers/rendering/expect-frame.ts'

const SIZES = [
  [80, 24],
  [120, 36],
  [200, 50],
] as const

const FORCE: Operation = { kind: 'force-update', serviceId: serviceIdOf('api'), name: 'api' }
const DRAIN_UNUSUAL_NAME: Operation = { kind: 'drain', nodeId: nodeIdOf('x'), name: '節点\u001b[31m-red' }

function createRunning(
  state: State,
  id: number,
  operation: Operation,
  change: Partial<RunningOperation> = {},
): RunningOperation {
  if (state.swarm.reading === null) throw new Error('nothing has been read')
  const clusterBefore = state.swarm.reading.cluster
  const progress = { kind: 'running', text: '3 of 5 tasks moved or stopped', done: 3, total: 5 } as const
  return {
    id,
    operation,
    command: `docker something ${operation.name}`,
    startedAt: NOW - id * 10 * SECOND_MS,
    clusterBefore,
    phase: 'watched',
    version: 11,
    forceUpdate: null,
    progress,
    sequenceId: null,
    ...change,
  }
}

const sequence: RunningSequence = {
  id: 3,
  sequence: createSequence([onNode('drain', 'w1'), onNode('drain', 'w2')]),
  startedAt: NOW - 90 * SECOND_MS,
  operationIndex: 0,
  operationId: 4,
  operationResult: null,
  phase: 'going-on',
  waitReason: null,
}

const stopping: RunningSequence = {
  ...sequence,
  id: 5,
  sequence: createSequence([FORCE, { ...FORCE, name: 'db' }, { ...FORCE, name: 'web' }]),
  operationId: null,
  phase: 'stopping',
  waitReason: "The swarm isn't responding, so you can't change it now",
}

const journal: readonly JournalEntry[] = [
  {
    number: 1,
    at: NOW - 400 * SECOND_MS,
    kind: 'sequence',
    title: { action: 'force-update', names: ['api', 'db', 'web'], isUndo: false },
    result: {
      kind: 'broken-off',
      stop: { kind: 'failed', name: 'db', detail: { kind: 'refused', text: 'update paused due to failure' } },
      done: 1,
      of: 3,
    },
  },
  {
    number: 2,
    at: NOW - 300 * SECOND_MS,
    kind: 'operation',
    operation: onNode('activate', 'w2'),
    command: 'docker node update --availability active w2',
    result: { kind: 'converged', detail: { kind: 'text', text: 'w2 gets new tasks' }, afterMs: 1000 },
  },
  {
    number: 3,
    at: NOW - 200 * SECOND_MS,
    kind: 'operation',
    operation: { kind: 'change-image', serviceId: serviceIdOf('api'), name: 'api', image: 'api:2' },
    command: 'docker service update --no-resolve-image --image api:2 api',
    result: {
      kind: 'failed',
      detail: { kind: 'text', text: 'update paused due to failure or early termination of task \u001b[2J' },
    },
  },
]

const withSeveralOperations = (state: State): State =>
  withSwarm(state, {
    journal,
    operations: {
      ...state.swarm.operations,
      running: [
        createRunning(state, 1, FORCE, {
          progress: { kind: 'running', text: '2 of 10 tasks replaced', done: 2, total: 10 },
        }),
        createRunning(state, 2, DRAIN_UNUSUAL_NAME),
        createRunning(state, 4, onNode('drain', 'w1'), { sequenceId: 3 }),
        createRunning(state, 6, onNode('promote', 'w2'), {
          phase: 'sent',
          progress: { kind: 'running', text: 'sent', done: 0, total: 0 },
        }),
      ],
      sequences: [sequence, stopping],
    },
  })

const withOneOperation = (state: State): State =>
  withSwarm(state, {
    journal,
    operations: {
      ...state.swarm.operations,
      running: [createRunning(state, 4, onNode('drain', 'w1'), { sequenceId: 3 })],
      sequences: [sequence],
    },
  })

const expectAtSize = createFrameCheck({ both: ['operations-several'], none: ['operations-several-ascii'] })

for (const [columns, rows] of SIZES) {
  const testFrame = (name: string, state: State, isAscii = false) =>
    test(`operations-${name} at ${columns}x${rows}`, () => {
      expectAtSize(`operations-${name}`, state, { isAscii })
    })

  const size = { columns, rows }
  const screen = { ...size, view: { screen: { kind: 'operations' }, focus: 'operations' } } as const
  testFrame('watched-one', withOneOperation(stateOf(size)))
  testFrame('watched-several', withSeveralOperations(stateOf(size)))
  testFrame('none', stateOf(screen))
  testFrame('several', withSeveralOperations(stateOf(screen)))
  testFrame('several-ascii', withSeveralOperations(stateOf(screen)), true)
}
