/*
 * How long Swarm waits for a silent node before it marks the node as down, and replaces its tasks.
 * Source: moby/swarmkit manager/dispatcher/dispatcher.go (defaultGracePeriodMultiplier), nodes.go (AddUnknown)
 */

export const DEFAULT_HEARTBEAT_MS = 5_000

/** Counts from the last heartbeat, so the node may have failed up to one period later. */
export const findHeartbeatTimeoutMs = (heartbeatMs: number): number => 3 * heartbeatMs

export const DEFAULT_HEARTBEAT_TIMEOUT_MS = findHeartbeatTimeoutMs(DEFAULT_HEARTBEAT_MS)

/** Counts from the election of a new leader. */
export const findFirstReportTimeoutMs = (heartbeatMs: number): number => 6 * heartbeatMs

/** With the default, the estimate of a loss is so close that it counts as exact. */
export const isLongHeartbeat = (heartbeatMs: number): boolean => heartbeatMs > DEFAULT_HEARTBEAT_MS
