export type NodeRole = 'manager' | 'worker'
export type NodeAvailability = 'active' | 'pause' | 'drain'
