import type { ReactNode } from 'react'
import { useTypesetter } from '../contexts.ts'
import { Lines } from '../line.tsx'
import { span } from '../text/row.ts'
import type { Look } from '../theme/theme.ts'
import { QUIET } from '../theme/theme.ts'
import { DOTS_PER_ROW } from './value-axis.ts'

type AreaChartProps = {
  readonly height: number
  /** `countAreaPoints` numbers, oldest first. `null` where nothing is known. */
  readonly values: readonly (number | null)[]
  readonly max: number
  /** Follows the numbers of the axis. */
  readonly unit?: string
  readonly look: Look
}

/** A filled curve on an axis from 0. It needs no blessed, which would add a fifth to the memory of every session. */
export function AreaChart({ height, values, max, unit = '', look }: AreaChartProps): ReactNode {
  const { isCoarse } = useTypesetter()
  const levels = values.map(value =>
    value === null ? 0 : Math.max(1, Math.round((value / max) * height * DOTS_PER_ROW)),
  )
  const rows = Array.from({ length: height }, (_, row) => {
    const below = (height - 1 - row) * DOTS_PER_ROW
    const cells = levels.map(level =>
      (isCoarse ? COARSE_FILLS : FILLS).charAt(Math.min(DOTS_PER_ROW, Math.max(0, level - below))),
    )
    const label = row === 0 ? `${max >= 10_000 ? `${max / 1000}k` : max}${unit}` : row === height - 1 ? '0' : ''
    return [span(`${label.padStart(AREA_AXIS_WIDTH - 1)} `, QUIET), span(cells.join(''), look)]
  })
  return <Lines rows={rows} isTable />
}

const AREA_AXIS_WIDTH = 5
export const countAreaPoints = (width: number): number => Math.max(1, width - AREA_AXIS_WIDTH)

/** By the number of dots from the bottom. */
export const FILLS = ' ⣀⣤⣶⣿'
export const COARSE_FILLS = ' ..::'
