/*
 * Swarm's values for settings that a service leaves out. Durations are in nanoseconds, as in the API.
 * Source: moby/swarmkit api/defaults/service.go
 */

import { SECOND_NS } from '../../basics/time-units.ts'

export const DEFAULT_STOP_GRACE_NS = 10 * SECOND_NS

export const DEFAULT_RESTART_POLICY = { Condition: 'any', Delay: 5 * SECOND_NS, MaxAttempts: 0 } as const

export const DEFAULT_UPDATE_CONFIG = {
  Parallelism: 1,
  FailureAction: 'pause',
  Monitor: 5 * SECOND_NS,
  MaxFailureRatio: 0,
  Order: 'stop-first',
} as const
