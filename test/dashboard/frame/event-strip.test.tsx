import assert from 'node:assert/strict'
import { test } from 'node:test'
import { EventStrip } from '../../../source/dashboard/frame/event-strip.tsx'
import { wellReading } from '../../helpers/builders/cluster.ts'
import { type App, appWith } from '../../helpers/dashboard/app.ts'
import { renderLines } from '../../helpers/rendering/render-component.tsx'

const strip = (app: App) => renderLines(<EventStrip />, { state: app.state })

test('the strip says that there are no events', () => {
  assert.deepEqual(strip(appWith(wellReading).press('2')), [' No new events'])
})

test('the strip does not repeat a list of events on the screen', () => {
  const app = appWith(wellReading).refuse(2)
  assert.deepEqual(strip(app.press('7')), [''])
  assert.match(strip(app.press('2')).join(), /the swarm has no leader/)
})

test('events share the row', () => {
  const app = appWith(wellReading).press('2').refuse(120)
  assert.match(strip(app).join('\n'), /^ \S+ quorum lost · \S+ the swarm has no leader$/)
})

test('the completions of a prompt replace the events', () => {
  const app = appWith(wellReading).type('2:sec')
  assert.deepEqual(strip(app), [' secrets'])
})
