import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { MINUTE_MS, SECOND_MS } from '../../../../source/basics/time-units.ts'
import { matrixColumns, matrixOf, NO_NODE } from '../../../../source/dashboard/screens/matrix/matrix.ts'
import { layoutMatrix } from '../../../../source/dashboard/screens/matrix/matrix-layout.ts'
import { findShownService } from '../../../../source/dashboard/screens/shown-service.ts'
import { currentView, type View } from '../../../../source/dashboard/state/screen.ts'
import type { State } from '../../../../source/dashboard/state/state.ts'
import { update } from '../../../../source/dashboard/update.ts'
import { apiNode, apiService, apiTask, nodeIdOf, serviceIdOf } from '../../../helpers/builders/api.ts'
import { clusterOf } from '../../../helpers/builders/cluster.ts'
import { largeReading } from '../../../helpers/builders/readings.ts'
import { stateOf } from '../../../helpers/builders/state.ts'

const matrixView: Partial<View> = { screen: { kind: 'matrix' }, focus: 'matrix' }

describe('a cell of the matrix', () => {
  type TaskFields = Partial<Parameters<typeof apiTask>[0]>
  const cases: readonly (readonly [string, TaskFields, readonly string[]])[] = [
    ['a running task', {}, ['running']],
    ['a task that is starting', { state: 'preparing' }, ['starting']],
    ['a task that waits for the restart delay', { state: 'ready', desired: 'ready' }, ['waiting']],
    ['a task that is shutting down', { desired: 'shutdown' }, ['stopping']],
    ['a stopped task', { state: 'shutdown', desired: 'shutdown' }, []],
    ['a task that failed a minute ago', { state: 'failed', desired: 'shutdown', createdAgoMs: MINUTE_MS }, ['failed']],
    ['a task that failed 20 minutes ago', { state: 'failed', desired: 'shutdown', createdAgoMs: 20 * MINUTE_MS }, []],
    ['a rejected task', { state: 'rejected', createdAgoMs: SECOND_MS }, ['failed']],
    ['a task on a node that is down', { node: 'dead' }, ['lost']],
    ['a task that should stop on a node that is down', { node: 'dead', desired: 'shutdown' }, []],
  ]
  for (const [task, fields, expected] of cases) {
    test(expected[0] === undefined ? `leaves out ${task}` : `shows ${task} as ${expected[0]}`, () => {
      const { node = 'w1' } = fields
      const cluster = clusterOf({
        nodes: [apiNode({ name: 'w1' }), apiNode({ name: 'dead', state: 'down' })],
        services: [apiService({ name: 'api' })],
        tasks: [apiTask({ service: 'api', slot: 1, ...fields, node })],
      })
      const { cellOf, runningOn } = matrixOf(cluster)
      assert.deepEqual(cellOf(serviceIdOf('api'), nodeIdOf(node)), expected)
      assert.equal(runningOn.get(nodeIdOf(node)) ?? 0, expected[0] === 'running' ? 1 : 0)
    })
  }

  test('shows only completed tasks of the current iteration of a job', () => {
    const task = (slot: number, jobIteration: number) =>
      apiTask({ service: 'job', slot, node: 'w1', state: 'complete', desired: 'complete', jobIteration })
    const cluster = clusterOf({
      nodes: [apiNode({ name: 'w1' })],
      services: [
        apiService({
          name: 'job',
          mode: { ReplicatedJob: { MaxConcurrent: 1, TotalCompletions: 2 } },
          jobIteration: 3,
        }),
      ],
      tasks: [task(1, 2), task(2, 3)],
    })
    assert.deepEqual(matrixOf(cluster).cellOf(serviceIdOf('job'), nodeIdOf('w1')), ['complete'])
  })

  test('has its own column for tasks without a node or on a removed node', () => {
    const cluster = clusterOf({
      nodes: [apiNode({ name: 'w1' })],
      services: [apiService({ name: 'api', replicas: 2 })],
      tasks: [
        apiTask({ service: 'api', slot: 1, state: 'pending' }),
        apiTask({ service: 'api', slot: 2, node: 'gone' }),
      ],
    })
    assert.deepEqual(matrixOf(cluster).cellOf(serviceIdOf('api'), NO_NODE), ['waiting', 'lost'])
  })
})

describe('the layout of the matrix', () => {
  const named = (count: number, start = 'node') => Array.from({ length: count }, (_, index) => `${start}${index}`)
  const needs = { nodeNames: named(5), maxTasksPerCell: 1, serviceWidth: 28 }
  const layouts = [
    [
      'has horizontal names for few nodes with short names',
      120,
      needs,
      { hasVerticalNames: false, visibleNodes: 5, columnWidth: 12 },
    ],
    [
      'has horizontal names for long names if there is room',
      200,
      { ...needs, nodeNames: named(5, 'n'.repeat(39)) },
      { hasVerticalNames: false, visibleNodes: 5 },
    ],
    [
      'has vertical names if horizontal ones do not fit',
      80,
      { ...needs, nodeNames: named(5, 'hostname') },
      { hasVerticalNames: true, visibleNodes: 5 },
    ],
    [
      'has columns of two cells for many nodes',
      120,
      { ...needs, nodeNames: named(60) },
      { hasVerticalNames: true, columnWidth: 2, visibleNodes: 31 },
    ],
    [
      'has columns of three cells if a node runs several tasks of a service',
      120,
      { ...needs, nodeNames: named(60), maxTasksPerCell: 9 },
      { columnWidth: 3, visibleNodes: 20 },
    ],
    [
      'has columns of three cells if names contain wide characters',
      120,
      { ...needs, nodeNames: named(60, '节点') },
      { columnWidth: 3 },
    ],
    ['shows 16 of 1000 nodes on 80 columns', 80, { ...needs, nodeNames: named(1000) }, { visibleNodes: 16 }],
    ['can be empty', 80, { nodeNames: [], maxTasksPerCell: 0, serviceWidth: 0 }, { visibleNodes: 0 }],
  ] as const
  for (const [name, columns, fields, expected] of layouts) {
    test(name, () => {
      const layout = layoutMatrix(columns, { ...fields, sumWidth: 11 })
      assert.deepEqual({ ...layout, ...expected }, layout)
    })
  }
})

test('left and right scroll through the nodes and stop at both ends', () => {
  const press = (state: State, key: string) => update(state, { kind: 'key-pressed', key, now: state.now }).state
  let state = stateOf({ reading: largeReading, view: matrixView })
  const firstColumns = [matrixColumns(state).first]
  for (const key of ['left', 'right', 'right', 'right', 'right', 'left']) {
    state = press(state, key)
    firstColumns.push(matrixColumns(state).first)
  }
  assert.deepEqual(firstColumns, [0, 0, 10, 20, 28, 28, 18])
  assert.equal(currentView(state).focus, 'matrix')
})

test('left and right do nothing if all nodes are visible', () => {
  const state = stateOf({ view: matrixView })
  const after = update(state, { kind: 'key-pressed', key: 'right', now: state.now }).state
  assert.equal(currentView(after).selectedParts.matrix, undefined)
})

test('service keys act on the selected row, and Enter opens its service', () => {
  const state = stateOf({
    reading: largeReading,
    view: { ...matrixView, selection: { matrix: serviceIdOf('service-7'), services: serviceIdOf('service-9') } },
  })
  assert.equal(findShownService(state)?.service.name, 'service-7')
  const opened = update(state, { kind: 'key-pressed', key: 'enter', now: state.now }).state
  assert.deepEqual(currentView(opened).screen, {
    kind: 'service',
    ref: { kind: 'service', id: serviceIdOf('service-7') },
  })
})
