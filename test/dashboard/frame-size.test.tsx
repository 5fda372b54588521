import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { textWidth } from '../../source/basics/cells.ts'
import { withSwarm, withUi } from '../../source/dashboard/state/change-state.ts'
import type { State } from '../../source/dashboard/state/state.ts'
import { NOW, nodeIdOf, serviceIdOf } from '../helpers/builders/api.ts'
import { largeReading, strangeReading, troubledReading } from '../helpers/builders/readings.ts'
import { stateOf } from '../helpers/builders/state.ts'
import { everyPlace } from '../helpers/dashboard/every-screen.ts'
import { seeded } from '../helpers/properties.ts'
import { frameOf } from '../helpers/rendering/frame.tsx'

const UNUSUAL_NAME = 'two\nlines\tand tab'

const PLACES = [
  ...everyPlace(),
  ...everyPlace([
    { kind: 'service', ref: { kind: 'service', id: serviceIdOf(UNUSUAL_NAME) } },
    { kind: 'lanes', ref: { kind: 'service', id: serviceIdOf(UNUSUAL_NAME) } },
    { kind: 'slot', ref: { kind: 'slot', serviceId: serviceIdOf(UNUSUAL_NAME), slot: '2' } },
    { kind: 'node', ref: { kind: 'node', id: nodeIdOf('🐳-whale') } },
  ]),
]

const READINGS = [troubledReading, strangeReading, largeReading, null]

const WITHOUT_OVERLAY = (state: State): State => state

const OVERLAYS: readonly ((state: State) => State)[] = [
  WITHOUT_OVERLAY,
  state => withUi(state, { navigation: { ...state.ui.navigation, isHelpOpen: true } }),
  state =>
    withUi(state, {
      navigation: { ...state.ui.navigation, isHelpOpen: true, helpPage: 'list', helpSelection: 'command nodes' },
    }),
  state =>
    withUi(state, { navigation: { ...state.ui.navigation, notice: { weight: 'danger', text: '出错了 '.repeat(60) } } }),
  state =>
    withUi(state, { navigation: { ...state.ui.navigation, prompt: { kind: 'filter', text: '👍🏽'.repeat(90) } } }),
  state =>
    withSwarm(state, {
      polling: { ...state.swarm.polling, link: { kind: 'no-leader', phase: 'no-quorum', since: NOW - 5000 } },
    }),
]

/** Panels use the full width, so each of their lines must be as wide as the terminal. */
const isPanelLine = (line: string) => /^[│┃┌┏└┗|+]/.test(line)

test('a frame is never wider or higher than the terminal', async () => {
  await fc.assert(
    fc.property(
      fc.integer({ min: 40, max: 220 }),
      fc.integer({ min: 3, max: 60 }),
      fc.constantFrom(...PLACES),
      fc.constantFrom(...READINGS),
      fc.constantFrom(...OVERLAYS),
      fc.boolean(),
      (columns, rows, place, reading, addOverlay, isAscii) => {
        const state = addOverlay(stateOf({ columns, rows, reading, view: place }))
        const lines = frameOf(state, { isAscii }).split('\n')
        assert.ok(lines.length <= rows, `${lines.length} lines`)
        for (const line of lines) assert.ok(textWidth(line) <= columns, `${textWidth(line)} cells: ${line}`)
        for (const line of lines.filter(isPanelLine)) assert.equal(textWidth(line), columns, line)
        if (isAscii) assert.match(lines.join(''), /^[\x20-\x7e]*$/)
      },
    ),
    {
      ...seeded(60),
      examples: [[93, 16, { screen: { kind: 'overview' }, focus: 'nodes' }, null, WITHOUT_OVERLAY, false]],
    },
  )
})
