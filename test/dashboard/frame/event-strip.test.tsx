import assert from 'node:assert/strict'
import { test } from 'node:test'
import { EventStrip } from '../../../source/dashboard/frame/event-strip.tsx'
import { type App, appWith } from '../../helpers/app.ts'
import { wellReading } from '../../helpers/cluster-builders.ts'
import { renderLines } from '../../helpers/render-component.tsx'

const strip = (app: App, height: number) => renderLines(<EventStrip height={height} />, { state: app.state })

test('the strip has its height without events too, and begins with the breadcrumbs', () => {
  assert.deepEqual(strip(appWith(wellReading), 2), [' No events yet', ''])
  assert.deepEqual(strip(appWith(wellReading).press('2'), 1), [' overview › nodes   No events yet'])
})

test('events share a single row, and have a row each in a higher strip', () => {
  const app = appWith(wellReading).refuse(120)
  assert.match(strip(app, 1).join('\n'), /^ \S+ quorum lost · \S+ the swarm has no leader$/)
  assert.match(strip(app, 3).join('\n'), /^ \S+ quorum lost\n \S+ the swarm has no leader\n$/)
})

test('the completions of a prompt take the last row', () => {
  const app = appWith(wellReading).type(':sec')
  assert.deepEqual(strip(app, 3), [' No events yet', '', ' secrets'])
  assert.deepEqual(strip(app, 1), [' secrets'])
})
