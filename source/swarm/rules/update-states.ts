export const UPDATE_STATES = [
  'updating',
  'paused',
  'completed',
  'rollback_started',
  'rollback_paused',
  'rollback_completed',
] as const

export type UpdateState = (typeof UPDATE_STATES)[number]
