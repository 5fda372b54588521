export type NodeRole = 'manager' | 'worker'
export const NODE_AVAILABILITIES = ['active', 'pause', 'drain'] as const
export type NodeAvailability = (typeof NODE_AVAILABILITIES)[number]
