import { formatMemory, formatPercent } from '../../../basics/amounts.ts'

/** The kind of number on an axis. `steps`: the round distances between two labels, in ascending order. */
export type Quantity = {
  readonly steps: readonly number[]
  readonly format: (value: number) => string
}

/** 1, 2, 5, 10, 20 … times the unit. */
const listDecimalSteps = (unit: number): readonly number[] =>
  Array.from({ length: 9 }, (_, power) => [1, 2, 5].map(digit => digit * 10 ** power * unit)).flat()

export const COUNT: Quantity = { steps: listDecimalSteps(1), format: String }
export const SHARE: Quantity = { steps: [0.25], format: formatPercent }
export const NANO_CPUS: Quantity = { steps: listDecimalSteps(1e7), format: value => `${value / 1e9}` }
export const BYTES: Quantity = {
  steps: Array.from({ length: 30 }, (_, power) => 2 ** (20 + power)),
  // `formatMemory` would round 1.25 GiB.
  format: value =>
    value > 2 ** 30 && value % 2 ** 29 !== 0 ? `${Number((value / 2 ** 30).toFixed(3))} GiB` : formatMemory(value),
}
export const MILLISECONDS: Quantity = { steps: COUNT.steps, format: value => `${value} ms` }
export const PER_SECOND: Quantity = { steps: COUNT.steps, format: value => `${value}/s` }

/** The values at the bottom and at the top of a chart. */
export type AxisScale = { readonly base: number; readonly top: number }

/** `labels`: one for each row from the top, `''` between round numbers. */
export type ValueAxis = AxisScale & { readonly labels: readonly string[] }

/** An axis that has this scale between two round numbers. Those in between get labels if they are evenly spaced. */
export function fitAxis(quantity: Quantity, rows: number, scale: AxisScale): ValueAxis {
  const { base, top, step } = roundScale(quantity, scale)
  const steps = Math.round((top - base) / step)
  const parts =
    [4, 3, 2].find(count => steps % count === 0 && 2 * count < rows && (count === 2 || (rows - 1) % count === 0)) ?? 1
  const axis = { base, top, labels: Array<string>(rows).fill('') }
  for (let part = 0; part <= parts; part += 1) {
    const value = base + ((part * steps) / parts) * step
    axis.labels[findAxisRow(axis, value)] = value === 0 ? '0' : quantity.format(value)
  }
  return axis
}

/** The smallest scale that contains this one, and has round numbers at its ends and in its middle. */
export function roundScale({ steps }: Quantity, { base, top }: AxisScale): AxisScale & { readonly step: number } {
  const countSteps = (step: number) => 2 * Math.max(1, Math.ceil((top / step - Math.floor(base / step)) / 2))
  const step = steps.find(one => countSteps(one) <= MAX_STEPS) ?? Math.max(...steps)
  const first = Math.floor(base / step)
  return { base: first * step, top: (first + countSteps(step)) * step, step }
}

const MAX_STEPS = 6

/** A Braille character is four dots high. */
export const DOTS_PER_ROW = 4

/** The place of a value on a scale, from 0 to 1. */
export const toShare = ({ base, top }: AxisScale, value: number): number =>
  top > base ? Math.max(0, Math.min(1, (value - base) / (top - base))) : 0

/** The height of a value in dots. The lowest dot is 0. */
export const toDots = (axis: ValueAxis, value: number): number =>
  Math.round(toShare(axis, value) * (axis.labels.length * DOTS_PER_ROW - 1))

/** The top row is 0. */
export const findAxisRow = (axis: ValueAxis, value: number): number =>
  axis.labels.length - 1 - Math.floor(toDots(axis, value) / DOTS_PER_ROW)
