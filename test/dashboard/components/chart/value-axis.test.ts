import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  BYTES,
  COUNT,
  fitAxis,
  NANO_CPUS,
  SHARE,
  toDots,
} from '../../../../source/dashboard/components/chart/value-axis.ts'

const GIB = 2 ** 30

for (const [quantity, rows, lowest, highest, labels] of [
  [COUNT, 7, 0, 120, '120||80||40||0'],
  [COUNT, 7, 0, 121, '200|||100|||0'],
  [COUNT, 7, 0, 0, '2|||1|||0'],
  [COUNT, 7, 9997, 10_002, '10003||10001||9999||9997'],
  [COUNT, 2, 0, 42, '60|0'],
  [SHARE, 9, 0, 1, '100%||75%||50%||25%||0'],
  [SHARE, 7, 0, 1, '100%|||50%|||0'],
  [NANO_CPUS, 7, 0, 0.3e9, '0.3||0.2||0.1||0'],
  [BYTES, 7, 0, 1.4 * GIB, '1.5 GiB||1 GiB||512 MiB||0'],
  [BYTES, 5, GIB, 1.5 * GIB, '1.5 GiB||1.25 GiB||1 GiB'],
] as const) {
  test(`${lowest} to ${highest} in ${rows} rows has the labels ${labels}`, () => {
    assert.equal(fitAxis(quantity, rows, { base: lowest, top: highest }).labels.join('|'), labels)
  })
}

test('at every height, each label is in the row of its value, and the highest value is on the axis', () => {
  for (let rows = 1; rows <= 40; rows += 1) {
    for (const top of [1, 3, 21, 42, 147, 999, 10_020]) {
      const axis = fitAxis(COUNT, rows, { base: 0, top })
      assert.equal(axis.labels.length, rows)
      assert.ok(top <= Number(axis.labels[0]), `${top} in ${rows} rows`)
      axis.labels.forEach((label, row) => {
        if (label !== '') assert.equal(Math.floor(toDots(axis, Number(label)) / 4), rows - 1 - row)
      })
    }
  }
})

test('at every height, a share reaches from 0 to 100%', () => {
  for (let rows = 2; rows <= 40; rows += 1) {
    const { labels } = fitAxis(SHARE, rows, { base: 0, top: 1 })
    assert.deepEqual([labels.at(-1), labels[0]], ['0', '100%'])
  }
})
