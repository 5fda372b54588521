import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { rowIds } from '../../../source/dashboard/screens/registry.ts'
import { withUi } from '../../../source/dashboard/state/change-state.ts'
import type { State } from '../../../source/dashboard/state/state.ts'
import { apiNode, apiService, apiTasks } from '../../helpers/builders/api.ts'
import { wellReading } from '../../helpers/builders/cluster.ts'
import { stateOf } from '../../helpers/builders/state.ts'
import { type App, appWith } from '../../helpers/dashboard/app.ts'
import { everyPlace } from '../../helpers/dashboard/every-screen.ts'
import { seeded } from '../../helpers/properties.ts'
import { clickTargetsOf } from '../../helpers/rendering/click-targets.tsx'
import { frameOf } from '../../helpers/rendering/frame.tsx'

/** Names that are short enough to be drawn in full and that no other text of a frame contains. */
const services = Array.from({ length: 40 }, (_, index) => `zq${index}`)
const nodes = Array.from({ length: 25 }, (_, index) => `qz${index}`)
const reading = {
  ...wellReading,
  nodes: [...(wellReading.nodes ?? []), ...nodes.map(name => apiNode({ name }))],
  services: services.map(name => apiService({ name, replicas: 3, status: [3, 3] })),
  tasks: services.flatMap((name, index) => apiTasks(name, [nodes[index % 25] ?? '', 'w1', 'w2'])),
}

const keySequences = fc.array(
  fc.constantFrom(
    '1',
    '2',
    '3',
    '4',
    'enter',
    'esc',
    'tab',
    'down',
    'up',
    'G',
    'g',
    'pagedown',
    'o',
    'O',
    'space',
    '-',
  ),
  { maxLength: 12 },
)
const sizes = fc.record({ columns: fc.integer({ min: 60, max: 210 }), rows: fc.integer({ min: 16, max: 60 }) })

const nameOf = (id: string): string => id.replace(/^(node|service)-/, '')

test('a click on a row targets the object that is drawn there, on any screen at any size', async () => {
  await fc.assert(
    fc.property(keySequences, sizes, (keys, size) => {
      const app = appWith(reading)
        .happen({ kind: 'resized', ...size })
        .press(...keys)
      const lines = frameOf(app.state).split('\n')
      const targetAt = clickTargetsOf(app.state)
      for (const [row, line] of lines.entries()) {
        for (const column of [8, Math.floor(size.columns * 0.75)]) {
          const target = targetAt(column, row)
          if (target?.kind !== 'row' || (target.panel !== 'nodes' && target.panel !== 'services')) continue
          assert.ok(isDrawn(line, nameOf(target.id)), `${target.id} is not in line ${row}: ${line}`)
        }
      }
    }),
    seeded(30),
  )
})

test('each visible row of a list is a click target exactly once', () => {
  for (const [columns, rows] of [
    [80, 24],
    [120, 36],
    [200, 50],
  ] as const) {
    const app = appWith(reading).happen({ kind: 'resized', columns, rows }).press('3')
    const targets = listRowTargets(app, 8)
    const drawn = frameOf(app.state).match(/zq\d+(?=[\s▲✗]+\d+\/\d+)/g) ?? []
    assert.deepEqual(targets.map(nameOf), drawn)
  }
})

function listRowTargets({ state }: App, column: number): readonly string[] {
  const targetAt = clickTargetsOf(state)
  return Array.from({ length: state.ui.size.rows }, (_, row) => targetAt(column, row)).flatMap(target =>
    target?.kind === 'row' ? [target.id] : [],
  )
}

const isDrawn = (line: string, name: string): boolean => new RegExp(`(^|[^\\w])${name}([^\\w]|$)`).test(line)

test('panel titles and breadcrumbs are click targets, but the margins are not', () => {
  const app = appWith(reading).happen({ kind: 'resized', columns: 80, rows: 24 })
  const lines = (state: State) => frameOf(state).split('\n')
  const at = (text: string) => {
    const row = lines(app.state).findIndex(line => line.includes(text))
    return clickTargetsOf(app.state)(lines(app.state)[row]?.indexOf(text) ?? -1, row)
  }
  assert.deepEqual(at('Nodes 30'), { kind: 'panel', panel: 'nodes' })
  assert.deepEqual(at('HOSTNAME'), { kind: 'panel', panel: 'nodes' })
  assert.deepEqual(at(' NAME'), { kind: 'panel', panel: 'services' })
  assert.equal(clickTargetsOf(app.state)(0, 0), null)
  assert.equal(clickTargetsOf(app.state)(3, 23), null)
  app.press(':').type('svc zq1').press('enter')
  assert.deepEqual(at('Progress'), { kind: 'tab', panel: 'progress' })
  assert.deepEqual(at('Services ›'), { kind: 'crumb', depth: 1 })
  assert.deepEqual(at('zq1]'), { kind: 'crumb', depth: 2 })
  assert.equal(clickTargetsOf(withUi(app.state, { size: { columns: 20, rows: 5 } }))(3, 3), null)
})

test('each click target is a row of its panel', () => {
  for (const view of everyPlace()) {
    const state = stateOf({ reading: wellReading, view })
    const targetAt = clickTargetsOf(state)
    for (let row = 0; row < state.ui.size.rows; row += 1) {
      const target = targetAt(10, row)
      if (target?.kind === 'row') assert.ok(rowIds(state, target.panel).includes(target.id), target.id)
    }
  }
})
