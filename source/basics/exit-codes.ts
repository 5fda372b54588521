/* Scripts depend on these numbers. The help says what each means for a command: `cli/parser/commands.ts` and `cli/commands/help/help.ts`. */

export const EXIT_OK = 0
/** A tape did not find its text, or a simulation refused a change. */
export const EXIT_FAILED = 1
export const EXIT_NO_READING = 3

export const STATUS_EXIT_CODES = { healthy: EXIT_OK, degraded: 1, critical: 2 } as const
export const WAIT_EXIT_CODES = { ready: EXIT_OK, failed: 1, 'timed-out': 2 } as const
export const PLAN_EXIT_CODES = { unchanged: EXIT_OK, harmful: 1, changes: 2, failed: 4 } as const
export const WHAT_IF_EXIT_CODES = { survives: EXIT_OK, degraded: EXIT_OK, harmful: 1 } as const
export const NETWORK_EXIT_CODES = { fine: EXIT_OK, fault: 1, 'not-tested': EXIT_NO_READING } as const

/* As in sysexits.h. */

export const EXIT_USAGE = 64
export const EXIT_INPUT = 66
export const EXIT_UNSUPPORTED_SYSTEM = 69
export const EXIT_CRASHED = 70
export const EXIT_CANNOT_CREATE = 73
export const EXIT_OUTPUT = 74

/* As in shells. Child processes and containers have these codes too. */

export const EXIT_NOT_EXECUTABLE = 126
export const EXIT_NOT_FOUND = 127
export const EXIT_SIGINT = 130
export const EXIT_SIGABRT = 134
export const EXIT_SIGKILL = 137
export const EXIT_SIGTERM = 143

/* From other programs. */

/** An error of ssh itself, such as a failed connection. */
export const EXIT_SSH_FAILED = 255
/** An engine's code for a container that did not start, if neither 126 nor 127 applies. */
export const EXIT_NOT_STARTED = 128
/** An engine's code for a container that ended while the engine was not running. */
export const EXIT_UNKNOWN = 255
