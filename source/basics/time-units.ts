export const MINUTE_SECONDS = 60
export const HOUR_MINUTES = 60
export const DAY_HOURS = 24
export const HOUR_SECONDS = 3_600
export const DAY_SECONDS = 86_400

export const SECOND_MS = 1_000
export const MINUTE_MS = 60_000
export const HOUR_MS = 3_600_000
export const DAY_MS = 86_400_000
export const WEEK_MS = 604_800_000

/** The Engine API has durations in nanoseconds. */
export const MILLISECOND_NS = 1e6
export const SECOND_NS = 1e9
