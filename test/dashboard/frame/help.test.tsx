import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Help } from '../../../source/dashboard/frame/help.tsx'
import { type App, appWith } from '../../helpers/app.ts'
import { wellReading } from '../../helpers/cluster-builders.ts'
import { renderLines } from '../../helpers/render-component.tsx'

const help = ({ state }: App) => renderLines(<Help body={{ width: 100, height: 5 }} />, { state, columns: 100 })

test('the help has keys and their descriptions in columns, and its position in the border', () => {
  const [top, title, force, scale] = help(appWith(wellReading).press('?'))
  assert.match(top ?? '', /^┏━ Help {2}Esc closes ━+ 1-3 of \d+ ━┓$/)
  assert.match(title ?? '', /^┃ On a service +┃$/)
  assert.match(force ?? '', /^┃ {3}f r +force update/)
  assert.equal(scale?.indexOf('scale'), force?.indexOf('force'))
})

test('the help scrolls', () => {
  const [top, first] = help(appWith(wellReading).press('?', 'j'))
  assert.match(top ?? '', / 2-4 of /)
  assert.match(first ?? '', /force update/)
})

test('the help says when its search finds nothing', () => {
  const [top, first] = help(appWith(wellReading).press('?').type('/qqq').press('enter'))
  assert.match(top ?? '', /^┏━ Help <\/qqq> ━+┓$/)
  assert.match(first ?? '', /No key or command matches "qqq"/)
})
