import assert from 'node:assert/strict'
import { test } from 'node:test'
import { MINUTE_MS, SECOND_MS } from '../../../../source/basics/time-units.ts'
import type { JournalEntry } from '../../../../source/dashboard/state/observations.ts'
import type { View } from '../../../../source/dashboard/state/screen.ts'
import { NO_TASK_HISTORY, updateTaskHistory } from '../../../../source/dashboard/state/task-history.ts'
import type { ApiReading } from '../../../../source/swarm/api/info.ts'
import { apiManager, apiNode, apiService, apiTask, NOW, serviceIdOf } from '../../../helpers/builders/api.ts'
import { clusterOf } from '../../../helpers/builders/cluster.ts'
import { stateOf } from '../../../helpers/builders/state.ts'
import { createFrameCheck } from '../../../helpers/rendering/expect-frame.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'

process.env.TZ = 'UTC'

const SIZES = [
  [80, 24],
  [120, 36],
  [200, 50],
] as const

type TaskFields = Omit<Parameters<typeof apiTask>[0], 'service'>

const api = (fields: TaskFields) => apiTask({ service: 'api', ...fields })

const NEEDS = { MemoryBytes: 3 * 2 ** 30 }

const OUT_OF_MEMORY = { state: 'failed', error: 'task: non-zero exit (137)', exitCode: 137 }

/** Tasks of slot 2, which keeps crashing. */
const crashes = Array.from({ length: 9 }, (_, index) =>
  api({
    id: `crash${index}`.padEnd(25, 'x'),
    slot: 2,
    node: index % 2 === 0 ? 'w1' : 'w2',
    createdAgoMs: (index + 1) * 40 * SECOND_MS,
    stateAgoMs: (index + 1) * 40 * SECOND_MS - 30 * SECOND_MS,
    ...OUT_OF_MEMORY,
  }),
)

const nodes = [
  apiManager('m1', { isLeader: true }),
  apiNode({ name: 'w1' }),
  apiNode({ name: 'w2', availability: 'drain' }),
  apiNode({ name: 'w3', state: 'down', message: 'heartbeat failure' }),
]

/** Slot 2 keeps crashing, slot 3 has no suitable node, slot 4 has moved, and slot 5 is on a node that is down. */
const reading: Partial<ApiReading> = {
  nodes,
  services: [
    apiService({ name: 'api', replicas: 5, status: [2, 5], reservations: NEEDS }),
    apiService({ name: 'web', replicas: 1, status: [1, 1] }),
  ],
  tasks: [
    api({ slot: 1, node: 'm1', reservations: NEEDS, createdAgoMs: 90 * MINUTE_MS, stateAgoMs: 89 * MINUTE_MS }),
    api({
      id: 'next'.padEnd(25, 'x'),
      slot: 2,
      node: 'w1',
      state: 'ready',
      desired: 'ready',
      createdAgoMs: 10 * SECOND_MS,
    }),
    ...crashes.slice(0, 4),
    api({
      slot: 3,
      state: 'pending',
      reservations: NEEDS,
      error: 'no suitable node (2 nodes not available for new tasks; insufficient resources on 2 nodes)',
      createdAgoMs: 4 * MINUTE_MS,
    }),
    api({ slot: 4, node: 'w1', reservations: NEEDS, createdAgoMs: 8 * MINUTE_MS, stateAgoMs: 430 * SECOND_MS }),
    api({ slot: 4, node: 'w2', state: 'shutdown', createdAgoMs: 60 * MINUTE_MS, stateAgoMs: 470 * SECOND_MS }),
    api({ slot: 5, node: 'w3', createdAgoMs: 12 * MINUTE_MS, stateAgoMs: 11 * MINUTE_MS }),
    apiTask({ service: 'web', slot: 1, node: 'm1' }),
  ],
}

/** An earlier reading, with five tasks of slot 2 that Swarm has deleted since. */
const before = clusterOf({ ...reading, tasks: [...(reading.tasks ?? []), ...crashes.slice(4)] })
const taskHistory = updateTaskHistory(updateTaskHistory(NO_TASK_HISTORY, null, before), before, clusterOf(reading))

const lanes: Partial<View> = {
  screen: { kind: 'lanes', ref: { kind: 'service', id: serviceIdOf('api') } },
  focus: 'lanes',
}

const slot = (key: string): Partial<View> => ({
  screen: { kind: 'slot', ref: { kind: 'slot', serviceId: serviceIdOf('api'), slot: key } },
  focus: 'story',
})

const journal: readonly JournalEntry[] = (
  [
    { kind: 'leader-changed', from: 'm2', to: 'm1' },
    { kind: 'tasks-stopped', service: 'web', count: 5, nodes: ['w1', 'w2'] },
    { kind: 'tasks-started', service: 'web', count: 5, nodes: ['m1', 'w1', 'w2', 'w3', 'w4', 'w5'] },
    {
      kind: 'task-ended',
      task: 'api.2',
      node: 'w1',
      state: 'failed',
      error: 'task: non-zero exit (137)',
      exitCode: 137,
    },
  ] as const
).map((happening, index) => ({
  number: index + 1,
  at: NOW - (4 - index) * MINUTE_MS,
  kind: 'happening',
  happening: { at: 0, ...happening },
}))

test('the history and the page of a slot can be drawn in ASCII', () => {
  for (const view of [{ ...lanes, selection: { lanes: '2' } }, slot('2')]) {
    const frame = frameOf(stateOf({ reading, view, change: { taskHistory } }), { isAscii: true })
    assert.match(frame, /^[\x20-\x7e\n]*$/)
    assert.match(frame, /non-zero exit \(137\)/)
  }
})

const expectAtSize = createFrameCheck({ both: ['lanes', 'slot-failing'], wide: ['tasks-problems'] })

for (const [columns, rows] of SIZES) {
  const testFrame = (name: string, view: Partial<View>, change: Parameters<typeof stateOf>[0] = {}) =>
    test(`${name} at ${columns}x${rows}`, () => {
      const state = stateOf({ columns, rows, reading, view, ...change, change: { taskHistory, ...change?.change } })
      expectAtSize(name, state)
    })

  testFrame('lanes', { ...lanes, selection: { lanes: '2' } })
  testFrame('lanes-quiet', lanes)
  testFrame('slot-failing', slot('2'))
  testFrame('slot-pending', slot('3'))
  testFrame('slot-down', slot('5'))
  testFrame('events-of-tasks', { screen: { kind: 'events' }, focus: 'events' }, { change: { journal } })
  testFrame('tasks-problems', { screen: { kind: 'tasks' }, focus: 'tasks' })
}
