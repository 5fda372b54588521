import assert from 'node:assert/strict'
import { test } from 'node:test'
import { textWidth } from '../../../../source/basics/cells.ts'
import { listCrumbs } from '../../../../source/dashboard/features/navigation/crumbs.ts'
import { push } from '../../../../source/dashboard/features/navigation/views.ts'
import { layoutTabs } from '../../../../source/dashboard/frame/tabs.ts'
import type { ScreenRef } from '../../../../source/dashboard/state/screen.ts'
import type { State } from '../../../../source/dashboard/state/state.ts'
import { typesetterOf } from '../../../../source/dashboard/state/typesetting.ts'
import { textOfRow } from '../../../../source/text/row.ts'
import { apiService, apiTasks, nodeIdOf, serviceIdOf } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { stateOf } from '../../../helpers/builders/state.ts'
import { createFrameCheck } from '../../../helpers/rendering/expect-frame.ts'
import { withTerminal } from '../../../helpers/rendering/frame.tsx'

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

const drawTabs = (state: State, width: number): string =>
  typesetterOf(state).toVisible(textOfRow(layoutTabs(state, width).flatMap(({ row }) => row)))

/** The current tab, which has brackets without colours. */
const drawCrumbs = (state: State, width: number): string => /\[.*\]/.exec(drawTabs(state, width))?.[0] ?? ''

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
  [[], 120, '[1:Overview]'],
  [[{ kind: 'services' }, service('api'), logs('api')], 120, '[Services › api › logs]'],
  [[{ kind: 'services' }, service('api'), logs('api')], 22, '[Services › … › logs]'],
  [[{ kind: 'services' }, service('api'), logs('api')], 14, '[… › logs]'],
  [[{ kind: 'services' }, service(long), logs(long)], 120, '[Services › … › logs]'],
  [[service(long)], 45, '[1 › very-long-long-…long-long-name]'],
  [[service('日本語')], 60, '[1:Overview › 日本語]'],
  [[service(nameWithEscape)], 60, '[1:Overview › a␛[31mred]'],
]

for (const [screens, width, text] of DRAWN) {
  test(`breadcrumbs in tabs of ${width} columns: "${text}"`, () => {
    const state = withTerminal(openScreens(screens), {})
    assert.equal(drawCrumbs(state, width), text)
    assert.ok(textWidth(drawTabs(state, width)) <= width)
  })
}

test('breadcrumbs in ASCII mode are separated by >', () => {
  const state = openScreens([{ kind: 'services' }, service('api')])
  assert.equal(drawCrumbs(withTerminal(state, { isAscii: true }), 120), '[3:Services > api]')
})

const expectAtSize = createFrameCheck()

for (const [columns, rows] of [
  [80, 24],
  [120, 36],
  [200, 50],
] as const) {
  test(`the current tab continues with the breadcrumbs at ${columns}x${rows}`, () => {
    const state = openScreens([{ kind: 'services' }, service('api'), slot], { columns, rows })
    expectAtSize('crumbs', state)
  })
}
