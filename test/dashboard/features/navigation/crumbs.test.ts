import assert from 'node:assert/strict'
import { test } from 'node:test'
import { textWidth } from '../../../../source/dashboard/components/text/cells.ts'
import { typesetterOf } from '../../../../source/dashboard/components/text/typesetter.ts'
import { listCrumbs } from '../../../../source/dashboard/features/navigation/crumbs.ts'
import { push } from '../../../../source/dashboard/features/navigation/views.ts'
import { crumbsRow, layoutCrumbs } from '../../../../source/dashboard/frame/crumbs-row.ts'
import type { ScreenRef } from '../../../../source/dashboard/state/screen.ts'
import type { State } from '../../../../source/dashboard/state/state.ts'
import { apiService, apiTasks, nodeIdOf, serviceIdOf } from '../../../helpers/api-builders.ts'
import { wellReading } from '../../../helpers/cluster-builders.ts'
import { expectFrame } from '../../../helpers/expect-frame.ts'
import { withTerminal } from '../../../helpers/frame.tsx'
import { stateOf } from '../../../helpers/state-builders.ts'

process.env.TZ = 'UTC'

const long = `very-${'long-'.repeat(40)}name`
const nameWithEscape = 'a\u001b[31mred'
const names = ['api', long, nameWithEscape, '日本語']
const reading = {
  ...wellReading,
  services: names.map(name => apiService({ name })),
  tasks: names.flatMap(name => apiTasks(name, ['w1'])),
}

const openScreens = (screens: readonly ScreenRef[], size = {}): State =>
  screens.reduce<State>((state, screen) => push(state, screen), stateOf({ reading, ...size }))

const service = (name: string): ScreenRef => ({ kind: 'service', ref: { kind: 'service', id: serviceIdOf(name) } })
const logs = (name: string): ScreenRef => ({ kind: 'logs', ref: { kind: 'service', id: serviceIdOf(name) } })
const slot: ScreenRef = { kind: 'slot', ref: { kind: 'slot', serviceId: serviceIdOf('api'), slot: '1' } }

const drawCrumbs = (state: State, width: number): string =>
  crumbsRow(layoutCrumbs(state, width), typesetterOf(state).glyphs)
    .map(({ text }) => text)
    .join('')

test('breadcrumbs are named after their screens and objects', () => {
  const node: ScreenRef = { kind: 'node', ref: { kind: 'node', id: nodeIdOf('w1') } }
  const inspected: ScreenRef = { kind: 'inspect', ref: { kind: 'service', id: serviceIdOf('api') } }
  const removed: ScreenRef = { kind: 'service', ref: { kind: 'service', id: 'gone-with-the-wind' } }
  assert.deepEqual(listCrumbs(openScreens([{ kind: 'services' }, service('api'), logs('api')])), [
    'overview',
    'services',
    'api',
    'logs',
  ])
  assert.deepEqual(listCrumbs(openScreens([logs('api')])), ['overview', 'logs api'])
  assert.deepEqual(listCrumbs(openScreens([slot, node, inspected])), ['overview', 'api.1', 'w1', 'inspect api'])
  assert.deepEqual(listCrumbs(openScreens([removed])), ['overview', 'gone-with-the-wind'])
})

const DRAWN: readonly (readonly [screens: readonly ScreenRef[], width: number, text: string])[] = [
  [[], 120, ''],
  [[{ kind: 'services' }, service('api'), logs('api')], 120, 'overview › services › api › logs'],
  [[{ kind: 'services' }, service('api'), logs('api')], 60, 'overview › … › api › logs'],
  [[{ kind: 'services' }, service('api'), logs('api')], 30, 'logs'],
  [[{ kind: 'services' }, service(long), logs(long)], 120, 'overview › … › logs'],
  [[service(long)], 60, 'very-long-long-…long-long-name'],
  [[service('日本語')], 60, 'overview › 日本語'],
  [[service(nameWithEscape)], 60, 'overview › a␛[31mred'],
]

for (const [screens, width, text] of DRAWN) {
  test(`breadcrumbs in a terminal of ${width} columns: "${text}"`, () => {
    const state = openScreens(screens)
    assert.equal(drawCrumbs(state, width), text)
    assert.ok(textWidth(drawCrumbs(state, width)) <= width / 2)
  })
}

test('breadcrumbs in ASCII mode are separated by >', () => {
  const state = openScreens([{ kind: 'services' }, service('api')])
  assert.equal(drawCrumbs(withTerminal(state, { isAscii: true }), 120), 'overview > services > api')
})

for (const [columns, rows] of [
  [80, 24],
  [120, 36],
  [200, 50],
] as const) {
  test(`the event strip starts with the breadcrumbs at ${columns}x${rows}`, () => {
    const state = openScreens([{ kind: 'services' }, service('api'), slot], { columns, rows })
    expectFrame(`crumbs.${columns}x${rows}`, state)
  })
}
