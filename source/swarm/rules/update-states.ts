export const UPDATE_STATES = [
  'updating',
  'paused',
  'completed',
  'rollback_started',
  'rollback_paused',
  'rollback_completed',
] as const

export type UpdateState = (typeof UPDATE_STATES)[number]

/** Whether an update or a rollback runs. A paused one does not continue by itself. */
export const isUpdatingState = (state: string | null | undefined): boolean =>
  state === 'updating' || state === 'rollback_started'

export const isPausedState = (state: string | null | undefined): boolean =>
  state === 'paused' || state === 'rollback_paused'

/** Whether a rollback runs, is paused or has ended. */
export const isRollbackState = (state: string | null | undefined): boolean => state?.startsWith('rollback') ?? false

/** Whether an update or a rollback runs or is paused. */
export const isUnfinishedUpdateState = (state: string | null | undefined): boolean =>
  isUpdatingState(state) || isPausedState(state)
