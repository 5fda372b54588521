import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { ScreenRef } from '../../source/dashboard/state/screen.ts'
import { nodeIdOf, serviceIdOf } from '../helpers/builders/api.ts'
import { REPORTED_SWARMS } from '../helpers/builders/reported-swarms.ts'
import { stateOf } from '../helpers/builders/state.ts'
import { EVERY_SCREEN, everyPlace } from '../helpers/dashboard/every-screen.ts'
import { expectFrame } from '../helpers/rendering/expect-frame.ts'
import { frameOf } from '../helpers/rendering/frame.tsx'

process.env.TZ = 'UTC'

const { reading } = REPORTED_SWARMS['cloud-names']
const nodeId = nodeIdOf('ip-10-20-130-12.eu-central-1.compute.internal')
const serviceId = serviceIdOf('web')
const SCREENS = EVERY_SCREEN.map((screen): ScreenRef => {
  if (screen.kind === 'node') return { kind: 'node', ref: { kind: 'node', id: nodeId } }
  if (screen.kind === 'slot') return { kind: 'slot', ref: { kind: 'slot', serviceId, slot: '1' } }
  if (screen.kind === 'service') return { kind: 'service', ref: { kind: 'service', id: serviceId } }
  return screen.kind === 'lanes' ? { kind: 'lanes', ref: { kind: 'service', id: serviceId } } : screen
})

/** A shortened host name without the part in which the nodes differ. Node IDs (`node-…`) do not match. */
const AMBIGUOUS = /(?<!node-)ip-[-\d]*…(?!\S*1[123])\S*/

describe('host names that differ only in the middle', () => {
  for (const [columns, rows] of [
    [80, 24],
    [120, 36],
    [200, 50],
  ] as const) {
    test(`can be told apart on every screen at ${columns}×${rows}`, () => {
      for (const { screen, focus } of everyPlace(SCREENS)) {
        const frame = frameOf(stateOf({ reading, columns, rows, view: { screen, focus } }))
        assert.equal(AMBIGUOUS.exec(frame)?.[0], undefined, `${screen.kind}, ${focus}: ${frame}`)
      }
    })
  }

  test('can be told apart in the nodes panel and next to their slots', () =>
    expectFrame('cloud-names.120x36', stateOf({ reading, columns: 120, rows: 36 })))
})
