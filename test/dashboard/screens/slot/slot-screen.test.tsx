import assert from 'node:assert/strict'
import { test } from 'node:test'
import { serviceIdOf } from '../../../helpers/builders/api.ts'
import { troubledReading } from '../../../helpers/builders/readings.ts'
import { renderScreen, type StateFields, stateOn, upperBorders } from '../../../helpers/rendering/render-screen.tsx'

const thirdSlot = (service: string, view: StateFields['view'] = {}) =>
  stateOn(
    { kind: 'slot', ref: { kind: 'slot', serviceId: serviceIdOf(service), slot: '3' } },
    { reading: troubledReading, view },
  )

test('the explanation is above the tasks of the slot, and has the service in its title', () => {
  const lines = renderScreen(thirdSlot('api'), 19)
  assert.deepEqual(upperBorders(lines), [
    '┌─ Why: api.3 ─ 3 of 4 running · registry.example.com/shop/api:1.9 1-5 of 9 ─┐',
    '┏━ Tasks 2 ━┓',
  ])
  assert.match(lines[1], /^│ problem ▲ Pending /)
})

test('with the focus, a page without a fix has the pointer on its verdict', () => {
  const lines = renderScreen(thirdSlot('api', { focus: 'story' }), 19).filter(line => /›|\$/.test(line))
  assert.match(lines[0], /^┃ › problem /)
  assert.equal(lines.filter(line => line.includes('›')).length, 1)
})

test('a slot of a removed service reports the service as not found', () => {
  assert.equal(renderScreen(thirdSlot('mailer'), 3)[0], '┌─ This service was not found ─┐')
})
