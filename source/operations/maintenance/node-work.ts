import { parseDuration } from '../../basics/durations.ts'
import { DAY_MS, MINUTE_MS, SECOND_MS } from '../../basics/time-units.ts'
import { maskCommandPasswords } from '../../swarm/masking/find-passwords.ts'
import { maskTextStrictly } from '../../swarm/masking/mask-text.ts'
import { BUILT_IN_NAMES, BUILT_IN_TEXTS, expandCommand } from './built-in-commands.ts'

/** The commands that a maintenance runs on each node in place of the user. It is stored with the maintenance. */
export type NodeWork = {
  /** A node on which this command fails is skipped; `''` if no node is. */
  readonly condition: string
  /** `''` if the nodes are only rebooted. */
  readonly command: string
  /** For each run of a command. */
  readonly limitMs: number
  readonly reboot: RebootSettings | null
  /** Whether the user has agreed to continue after the first node. */
  readonly isConfirmed: boolean
  /** Passwords were removed for the file, so these commands must not run. */
  readonly isMasked: boolean
  /** The limits that were written without a unit, as in `timeout: 30`. Omitted if there are none. */
  readonly unitlessLimits?: readonly string[]
}

/** `command`: `''` for the default, which depends on the user. `limitMs`: for the new boot ID. */
export type RebootSettings = { readonly command: string; readonly bootIdCommand: string; readonly limitMs: number }

/** `maintenance:` in the configuration. `commands`: by name. `unitless`: the limits without a unit, as written. */
export type WorkSettings = {
  readonly commands: Readonly<Record<string, string>>
  readonly limitMs: number
  readonly reboot: RebootSettings
  readonly unitless?: { readonly limit: string | undefined; readonly rebootLimit: string | undefined }
}

export const BOOT_ID_FILE = '/proc/sys/kernel/random/boot_id'

export const DEFAULT_WORK_SETTINGS: WorkSettings = {
  commands: {},
  limitMs: 30 * MINUTE_MS,
  reboot: { command: '', bootIdCommand: `cat ${BOOT_ID_FILE}`, limitMs: 15 * MINUTE_MS },
}

/** It is apart from the node's step, so that a second drain repeats no command. */
export type WorkProgress = {
  /** The command that is next or under way. `not-needed`: the condition has skipped the node. `local`: see `isLocalNode`. */
  readonly stage: (typeof WORK_STAGES)[number]
  /** The run of that command. Only the user sets it back to `null`. */
  readonly attempt: CommandAttempt | null
  /** A hash of the boot ID before the reboot. */
  readonly bootId: string | null
  /** The tasks that were missing or failing before the drain. The maintenance does not wait for them. */
  readonly missingBefore: readonly { readonly serviceId: string; readonly count: number }[]
  /** The machine before its first command, and after its return. */
  readonly systemBefore?: SystemState
  readonly systemAfter?: SystemState
}

/** The versions are untrusted, and `''` if they are unknown. Without `isRebootDue`, a reboot may still be due. */
export type SystemState = { readonly kernel: string; readonly engine: string; readonly isRebootDue: boolean }

export const WORK_STAGES = ['condition', 'command', 'reboot', 'done', 'not-needed', 'local'] as const

export type CommandStage = Extract<WorkProgress['stage'], 'condition' | 'command' | 'reboot'>

export const NO_WORK_PROGRESS: WorkProgress = { stage: 'condition', attempt: null, bootId: null, missingBefore: [] }

/**
 * - `started`: stored before the command is sent. It stays if swarmtop ends before the command.
 * - `lost`: the connection ended before the command.
 * - `unreached`: ssh failed before the node reported the start.
 */
export type CommandAttempt = { readonly kind: (typeof ATTEMPT_KINDS)[number]; readonly exitCode?: number }

export const ATTEMPT_KINDS = ['started', 'exited', 'timed-out', 'lost', 'unreached'] as const

/** The time limit of a command is in whole seconds, and a day at most. */
export function parseWorkLimitMs(text: string): number | null {
  const ms = parseDuration(text)
  return ms !== null && ms >= SECOND_MS && ms <= DAY_MS ? Math.round(ms / SECOND_MS) * SECOND_MS : null
}

/** Formats a setting whose limit has no unit, and so means seconds. */
export const formatUnitlessLimit = (setting: string, text = ''): string | undefined =>
  /^[\d.]+$/.test(text) ? `${setting} ${text}` : undefined

export const WORK_LIMIT_HINT = 'a time from 1s to 24h, like 45m'

/** A machine on which root logs in may have no sudo. */
export const chooseRebootCommand = ({ command }: RebootSettings, isRoot: boolean): string =>
  command || (isRoot ? 'reboot' : SUDO_REBOOT)

const SUDO_REBOOT = 'sudo -n reboot'

/** Whether the text is one of swarmtop's own commands for a node. They have no password. */
export const isOwnCommand = (text: string): boolean => OWN_COMMANDS.has(text)

const OWN_COMMANDS: ReadonlySet<string> = new Set([...BUILT_IN_TEXTS, SUDO_REBOOT, `cat ${BOOT_ID_FILE}`])

export function needsSudo({ condition, command, reboot }: NodeWork, isRoot: boolean): boolean {
  const ofReboot = reboot === null ? [] : [chooseRebootCommand(reboot, isRoot), reboot.bootIdCommand]
  return [condition, command, ...ofReboot].some(text =>
    /(?<![\w.-])sudo\s/.test(expandCommand(text, { isRoot, packageManager: 'apt' })),
  )
}

/** The first built-in name in the work, which needs apt or dnf. */
export const findBuiltInName = ({ condition, command }: NodeWork): string | undefined =>
  [command, condition].find(text => BUILT_IN_NAMES.includes(text))

/** Applies a change to each command. */
export function mapWorkCommands(work: NodeWork, change: (command: string) => string): NodeWork {
  const { condition, command, reboot } = work
  return {
    ...work,
    condition: change(condition),
    command: change(command),
    reboot: reboot && { ...reboot, command: change(reboot.command), bootIdCommand: change(reboot.bootIdCommand) },
  }
}

/** The work as its file has it. */
export function maskWork(work: NodeWork): NodeWork {
  const masked = mapWorkCommands(work, maskWorkCommand)
  return haveSameCommands(masked, work) ? work : { ...masked, isMasked: true }
}

export const maskWorkCommand = (command: string): string => maskTextStrictly(maskCommandPasswords(command))

export const haveSameCommands = (one: NodeWork, other: NodeWork): boolean =>
  one.condition === other.condition &&
  one.command === other.command &&
  one.reboot?.command === other.reboot?.command &&
  one.reboot?.bootIdCommand === other.reboot?.bootIdCommand

export const MASKED_WORK = 'a command may have a password, so it was not stored: type the same :maintenance line again'
