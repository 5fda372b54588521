import assert from 'node:assert/strict'
import { test } from 'node:test'
import { stripVTControlCharacters } from 'node:util'
import { SECOND_MS } from '../../../source/basics/time-units.ts'
import type { State } from '../../../source/dashboard/state/state.ts'
import { NOW, nodeIdOf, serviceIdOf } from '../../helpers/builders/api.ts'
import { largeReading, troubledReading } from '../../helpers/builders/readings.ts'
import { stateOf } from '../../helpers/builders/state.ts'
import { frameOf } from '../../helpers/rendering/frame.tsx'
import { openScreen } from '../../helpers/rendering/memory-screen.tsx'

/** With colours, the current tab has no brackets. */
const textOf = (state: State): string => stripVTControlCharacters(frameOf(state, { depth: 256 })).replace(/ +$/gm, '')

test('the terminal shows the frame of the last state after each change', async () => {
  const states: readonly State[] = [
    stateOf({ reading: null }),
    stateOf({ reading: troubledReading }),
    stateOf({ reading: troubledReading, view: { selection: { services: serviceIdOf('web') } } }),
    stateOf({ reading: troubledReading, link: { kind: 'no-leader', phase: 'no-quorum', since: NOW - 9 * SECOND_MS } }),
    stateOf({
      reading: troubledReading,
      view: { screen: { kind: 'node', ref: { kind: 'node', id: nodeIdOf('w2') } }, focus: 'tasks' },
    }),
    stateOf({ reading: largeReading, view: { focus: 'nodes', selection: { nodes: nodeIdOf('w40') } } }),
    stateOf(),
  ]
  const screen = openScreen(stateOf())
  for (const state of states) {
    await screen.show(state)
    assert.equal(screen.text(), textOf(state))
  }
  screen.close()
})

for (const [columns, rows] of [
  [80, 60],
  [49, 69],
  [150, 20],
] as const) {
  test(`a resize to ${columns}x${rows} leaves nothing of an older frame on the screen`, async () => {
    const screen = openScreen(stateOf({ reading: troubledReading }))
    screen.resize(columns, rows)
    await screen.show(stateOf({ reading: largeReading }))
    const resized = stateOf({ reading: largeReading, columns, rows })
    await screen.show(resized)
    assert.equal(screen.text().trimEnd(), textOf(resized).trimEnd())
    screen.close()
  })
}
