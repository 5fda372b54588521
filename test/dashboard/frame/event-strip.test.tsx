import assert from 'node:assert/strict'
import { test } from 'node:test'
import { EventStrip } from '../../../source/dashboard/frame/event-strip.tsx'
import { type App, appWith } from '../../helpers/app.ts'
import { wellReading } from '../../helpers/cluster-builders.ts'
import { renderLines } from '../../helpers/render-component.tsx'

const strip = (app: App, height: number) => renderLines(<EventStrip height={height} />, { state: app.state })

test('the strip has its height without events too', () => {
  assert.deepEqual(strip(appWith(wellReading).press('2'), 2), [' No events yet', ''])
  assert.deepEqual(strip(appWith(wellReading).press('2'), 1), [' No events yet'])
})

test('the strip does not repeat a list of events on the screen', () => {
  const app = appWith(wellReading).refuse(2)
  assert.deepEqual(strip(app.press('7'), 1), [''])
  assert.match(strip(app.press('2'), 1).join(), /the swarm has no leader/)
})

test('events share a single row, and have a row each in a higher strip', () => {
  const app = appWith(wellReading).press('2').refuse(120)
  assert.match(strip(app, 1).join('\n'), /^ \S+ quorum lost · \S+ the swarm has no leader$/)
  assert.match(strip(app, 3).join('\n'), /^ \S+ quorum lost\n \S+ the swarm has no leader\n$/)
})

test('the completions of a prompt take the last row', () => {
  const app = appWith(wellReading).type('2:sec')
  assert.deepEqual(strip(app, 3), [' No events yet', '', ' secrets'])
  assert.deepEqual(strip(app, 1), [' secrets'])
})
