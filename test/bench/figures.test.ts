import assert from 'node:assert/strict'
import { test } from 'node:test'
import { findCurves } from './curves.ts'
import { describeCurve, describeFigure } from './describe-figure.ts'
import { type Figure, holds } from './figures.ts'

const figure = (more: Partial<Figure>): Figure => ({ part: 'worlds', what: 'memory', value: 100, unit: 'MB', ...more })

const grown = (values: readonly number[], more: Partial<Figure> = {}): readonly Figure[] =>
  values.map((value, index) => figure({ value, world: { nodes: 5, services: 5, tasks: 100 * 10 ** index }, ...more }))

test('a bar is held by the value or by the ratio, whichever was promised; without a promise or a value nothing is said', () => {
  const ratio = { times: 0.4, of: 'the docker loop' }
  const table: readonly (readonly [Partial<Figure>, boolean | null])[] = [
    [{ bar: { atMost: 100 } }, true],
    [{ bar: { atMost: 99 } }, false],
    [{ bar: { atLeast: 100 } }, true],
    [{ bar: { atLeast: 101 } }, false],
    [{ bar: { atMostTimes: 0.5 }, ratio }, true],
    [{ bar: { atMostTimes: 0.3 }, ratio }, false],
    [{ bar: { atMost: 100 }, value: null }, null],
    [{}, null],
  ]
  for (const [measured, expected] of table) assert.equal(holds(figure(measured)), expected, JSON.stringify(measured))
})

test('a figure in words has its bar, what it is compared with, and why it is missing', () => {
  const ratio = { times: 5.833, of: 'a bare `node -e 0`' }
  assert.deepEqual(describeFigure(figure({ value: 1234.5, ratio, bar: { atMostTimes: 5 } })), {
    what: 'memory',
    measured: '1,235 MB',
    compared: '5.83 × a bare `node -e 0`',
    bar: 'at most 5 ×',
    verdict: 'DOES NOT HOLD',
  })
  const missing = describeFigure(figure({ value: null, remark: 'there is no engine' }))
  assert.deepEqual([missing.measured, missing.compared, missing.verdict], ['not measured', 'there is no engine', ''])
})

test('how a cost grows is told by its exponent, over all swarms and at last', () => {
  const growthOf = (...values: readonly number[]) => findCurves(grown(values)).map(curve => describeCurve(curve).growth)
  assert.deepEqual(growthOf(1, 10, 100, 1000), ['tasks^1.00, at last ^1.00: linear'])
  assert.deepEqual(growthOf(1, 100, 10_000), ['tasks^2.00, at last ^2.00: MORE THAN LINEAR'])
  assert.deepEqual(growthOf(100, 100, 100), ['tasks^0.00, at last ^0.00: less than linear'])
  assert.deepEqual(growthOf(100, 100, 10_000), ['tasks^1.00, at last ^2.00: MORE THAN LINEAR'])
})

test('two swarms make no curve, and a speed is no cost', () => {
  assert.deepEqual(findCurves(grown([1, 10])), [])
  assert.deepEqual(findCurves(grown([1000, 100, 10], { bar: { atLeast: 1 } })), [])
})
