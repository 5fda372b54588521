import assert from 'node:assert/strict'
import { test } from 'node:test'
import { meterRow } from '../../../source/dashboard/components/meter.ts'
import { typesetterOf } from '../../../source/dashboard/state/typesetting.ts'
import { textOfRow } from '../../../source/text/row.ts'
import { GOOD, QUIET, styleOf } from '../../../source/text/theme/theme.ts'
import { stateOf } from '../../helpers/builders/state.ts'
import { withTerminal } from '../../helpers/rendering/frame.tsx'

const meter = (percent: number, width = 15, { isAscii = false, label = `${percent}%`, look = GOOD } = {}) =>
  meterRow(typesetterOf(withTerminal(stateOf(), { isAscii })), { share: percent / 100, label, look }, width)

test('a meter lights the cells that are at least half covered, and is never longer than its width', () => {
  assert.deepEqual(
    [4, 5, 50, 100, 125].map(percent => textOfRow(meter(percent))),
    ['··········   4%', '■·········   5%', '■■■■■·····  50%', '■■■■■■■■■■ 100%', '■■■■■■■■■■ 125%'],
  )
  assert.equal(textOfRow(meter(50, 15, { isAscii: true })), '#####.....  50%')
})

test('a meter without room for four cells of a bar has only its number', () => {
  assert.equal(textOfRow(meter(50, 9)), '■■··  50%')
  assert.equal(textOfRow(meter(50, 8)), '     50%')
  assert.equal(textOfRow(meter(100, 5)), ' 100%')
})

test('a share that reads 0% lights nothing at any width', () => {
  assert.deepEqual(
    [9, 5].map(width => textOfRow(meter(0.4, width, { label: '0%' }))),
    ['····   0%', '   0%'],
  )
})

test('a label in parentheses takes its room from the bar', () => {
  assert.equal(textOfRow(meter(100, 15, { label: '(100%)' })), '■■■■■■■■■(100%)')
  assert.equal(textOfRow(meter(25, 5, { label: '(25%)' })), '(25%)')
})

test('a meter is a warning from 80% on, and a danger from 95% on', () => {
  assert.deepEqual(
    [79, 80, 94, 95].map(percent => meter(percent)[0].look.role),
    ['good', 'warning', 'warning', 'danger'],
  )
})

const coloursOf = (row, depth = 256) =>
  row.flatMap(({ text, look }) => [...text.matchAll(/■/g)].map(() => styleOf(look, { theme: 'safe', depth }).colour))

test('each cell has the colour of its position, and none warns before the label does', () => {
  assert.deepEqual(coloursOf(meter(16)), [36, 36])
  assert.deepEqual(coloursOf(meter(79)), [36, 43, 43, 79, 115, 115, 151, 151])
  assert.deepEqual(coloursOf(meter(80)).slice(6), [151, 227])
  assert.deepEqual(coloursOf(meter(94)).slice(6), [151, 227, 214])
  assert.deepEqual(coloursOf(meter(95)).slice(6), [151, 227, 214, 202])
  assert.deepEqual(coloursOf(meter(82, 9)), [43, 115, 227])
})

test('a meter has one colour for reserved resources, and with 16 colours', () => {
  assert.deepEqual(new Set(coloursOf(meter(77, 15, { look: QUIET }))), new Set([246]))
  assert.deepEqual(
    [77, 85].map(percent => [...new Set(coloursOf(meter(percent), 16))]),
    [[14], [11]],
  )
})
