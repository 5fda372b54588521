import { formatMemory } from '../../../basics/amounts.ts'

/** The kind of number on an axis. `steps`: the round distances between two labels, in ascending order. */
export type Quantity = {
  readonly steps: readonly number[]
  readonly format: (value: number) => string
  /** No label is above it, unless a value is. */
  readonly limit?: number
}

/** 1, 2, 5, 10, 20 … times the unit. */
const listDecimalSteps = (unit: number): readonly number[] =>
  Array.from({ length: 9 }, (_, power) => [1, 2, 5].map(digit => digit * 10 ** power * unit)).flat()

export const COUNT: Quantity = { steps: listDecimalSteps(1), format: String }
export const PERCENT: Quantity = {
  steps: [1, 2, 5, 10, 20, 25, 50, 100, 200, 500],
  format: value => `${value}%`,
  limit: 100,
}
export const NANO_CPUS: Quantity = { steps: listDecimalSteps(1e7), format: value => `${value / 1e9}` }
export const BYTES: Quantity = {
  steps: Array.from({ length: 30 }, (_, power) => 2 ** (20 + power)),
  // `formatMemory` would round 1.25 GiB.
  format: value =>
    value > 2 ** 30 && value % 2 ** 29 !== 0 ? `${Number((value / 2 ** 30).toFixed(3))} GiB` : formatMemory(value),
}
export const MILLISECONDS: Quantity = { steps: COUNT.steps, format: value => `${value} ms` }
export const PER_SECOND: Quantity = { steps: COUNT.steps, format: value => `${value}/s` }

/** `labels`: one for each row from the top, `''` between round numbers. `base`: the value of the lowest row. */
export type ValueAxis = { readonly labels: readonly string[]; readonly base: number; readonly perRow: number }

/** The axis with round labels on whole rows that leaves the least room above `highest`. It begins at or below `lowest`. */
export function fitAxis(quantity: Quantity, rows: number, highest: number, lowest = 0): ValueAxis {
  const { steps, format, limit = Number.POSITIVE_INFINITY } = quantity
  const reach = rows - 1 + HEADROOM_ROWS
  const choices = listLabelDistances(rows).map(distance => {
    const findBase = (step: number) => Math.floor(lowest / step) * step
    const step = steps.find(one => findBase(one) + (one / distance) * reach >= highest) ?? Math.max(...steps)
    return { distance, step, base: findBase(step), perRow: step / distance }
  })
  const { distance, step, base, perRow } = choices.reduce((best, one) => (one.perRow < best.perRow ? one : best))
  const labels = Array.from({ length: rows }, (_, row) => {
    const value = base + (row / distance) * step
    if (row % distance !== 0 || value > Math.max(limit, highest)) return ''
    return value === 0 ? '0' : format(value)
  })
  return { labels: labels.toReversed(), base, perRow }
}

/** In rows. Labels have a free row between them, unless the axis would then have only one or two. */
function listLabelDistances(rows: number): readonly number[] {
  const most = Math.min(5, rows < 7 ? rows - 1 : Math.floor((rows - 1) / 2))
  return rows <= 3 ? [1, Math.max(1, most)] : Array.from({ length: most - 1 }, (_, index) => index + 2)
}

/** A Braille character is four dots high. */
export const DOTS_PER_ROW = 4
/** The value of a label is on the second dot of its row, so two dots are above the highest row's value. */
const LABEL_DOT = 1
const HEADROOM_ROWS = 2 / DOTS_PER_ROW

/** The height of a value in dots. The lowest dot is 0. */
export const toDots = ({ labels, base, perRow }: ValueAxis, value: number): number =>
  Math.max(
    0,
    Math.min(labels.length * DOTS_PER_ROW - 1, LABEL_DOT + Math.round(((value - base) / perRow) * DOTS_PER_ROW)),
  )

/** The first multiple of a round step that is not below `highest`, for an axis with a label only at its top. */
export function roundUp({ steps }: Quantity, highest: number): number {
  const step = steps.find(one => one * 5 >= highest) ?? 1
  return Math.max(1, Math.ceil(highest / step)) * step
}
