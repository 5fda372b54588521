import { HOUR_MS, MINUTE_MS } from '../../basics/time-units.ts'
import type { State } from './state.ts'

/** The time span of charts and of counts of failures, which do not follow events. `null`: everything that is known. */
export const fixedWindowMs = ({ ui: { preferences } }: State): number | null =>
  preferences.windowMs === 'latest' ? 15 * MINUTE_MS : preferences.windowMs

/** `last 15 min` */
export function formatTimeWindow(state: State): string {
  const windowMs = fixedWindowMs(state)
  return windowMs === null ? 'all data' : `last ${formatHoursOrMinutes(windowMs)}`
}

export const formatHoursOrMinutes = (ms: number): string =>
  ms < 2 * HOUR_MS && ms !== HOUR_MS
    ? `${ms / MINUTE_MS} min`
    : ms < 48 * HOUR_MS
      ? `${Math.floor(ms / HOUR_MS)} h`
      : `${Math.floor(ms / HOUR_MS / 24)} d`
