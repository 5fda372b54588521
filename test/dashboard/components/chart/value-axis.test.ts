import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  BYTES,
  COUNT,
  fitAxis,
  NANO_CPUS,
  PERCENT,
  roundUp,
  toDots,
} from '../../../../source/dashboard/components/chart/value-axis.ts'

const GIB = 2 ** 30

for (const [quantity, rows, lowest, highest, labels] of [
  [COUNT, 7, 0, 147, '150||100||50||0'],
  [COUNT, 7, 0, 162, '150||100||50||0'],
  [COUNT, 7, 0, 163, '200|||100|||0'],
  [COUNT, 7, 0, 0, '2|||1|||0'],
  [COUNT, 7, 9997, 10_002, '10002||10000||9998||9996'],
  [COUNT, 2, 0, 42, '50|0'],
  [PERCENT, 9, 0, 100, '100%||75%||50%||25%||0'],
  [PERCENT, 9, 0, 42, '40%||30%||20%||10%||0'],
  [PERCENT, 7, 0, 100, '100%|||50%|||0'],
  [NANO_CPUS, 7, 0, 0.3e9, '0.3||0.2||0.1||0'],
  [BYTES, 7, 0, 1.4 * GIB, '1.5 GiB||1 GiB||512 MiB||0'],
  [BYTES, 5, GIB, 1.5 * GIB, '1.5 GiB||1.25 GiB||1 GiB'],
] as const) {
  test(`${lowest} to ${highest} in ${rows} rows has the labels ${labels}`, () => {
    assert.equal(fitAxis(quantity, rows, highest, lowest).labels.join('|'), labels)
  })
}

test('at every height, each label is in the row of its value, and the highest value is on the axis', () => {
  for (let rows = 1; rows <= 40; rows += 1) {
    for (const highest of [1, 3, 21, 42, 147, 999, 10_020]) {
      const axis = fitAxis(COUNT, rows, highest)
      assert.equal(axis.labels.length, rows)
      assert.ok(highest <= axis.perRow * (rows - 0.5), `${highest} in ${rows} rows`)
      axis.labels.forEach((label, row) => {
        if (label !== '') assert.equal(Math.floor(toDots(axis, Number(label)) / 4), rows - 1 - row)
      })
    }
  }
})

test('no label is above 100%', () => {
  for (let rows = 2; rows <= 40; rows += 1) {
    assert.ok(fitAxis(PERCENT, rows, 100).labels.every(label => !(Number.parseInt(label, 10) > 100)))
  }
})

test('the top of a small chart is a round number', () => {
  assert.deepEqual(
    [0, 5, 7, 20, 21, 42, 147, 10_020].map(highest => roundUp(COUNT, highest)),
    [1, 5, 8, 20, 25, 50, 150, 15_000],
  )
})
