import type { SourceOptions } from '../connections/find-source.ts'
import type { NodeRule } from '../engine/nodes/node-rules.ts'
import type { WorkSettings } from '../operations/maintenance/node-work.ts'
import type { KeyBinding } from './state/key-bindings.ts'
import type { Preferences } from './state/state.ts'

/** The resolved options of a run. */
export type Options = {
  readonly source: SourceOptions
  readonly intervalMs: number
  readonly isReadOnly: boolean
  readonly isAscii: boolean
  /** The user has set `ascii: false`, so the terminal's widths do not change the characters. */
  readonly isUnicodeChosen?: true
  readonly hasColour: boolean
  readonly record: RecordOptions | null
  readonly castFile: string | null
  readonly frameLimits: FrameLimits
  /** Null: there is none. */
  readonly configurationFile: string | null
  /** The first warning about that file, without its folder. The dashboard repeats it, because it hides printed text. */
  readonly configurationWarning?: string
  /** The first screen. */
  readonly screen: string
  readonly preferences: Preferences
  /** All actions, each with the keys of this user. Null: the user has changed no key. */
  readonly bindings: readonly KeyBinding[] | null
  readonly nodeRules: readonly NodeRule[]
  /** Omitted: the defaults. */
  readonly work?: WorkSettings
}

export type RecordOptions = {
  readonly file: string
  /** The limit for all segments together. */
  readonly sizeBytes: number
  /** True if the limit is only the default, which must not shorten a larger recording. */
  readonly canRaiseSize: boolean
}

/** Limits for frames that no key press caused. */
export type FrameLimits = {
  /** Minimum time since the last frame of any kind. */
  readonly minGapMs: number
  /** Null: no limit. */
  readonly bytesPerSecond: number | null
}

/** Options from the command line and NO_COLOR. `resolveOptions` adds the configuration and the defaults. */
export type GivenOptions = {
  readonly source: SourceOptions
  /** Null: not given. */
  readonly intervalMs: number | null
  /** Default interval of the command. Left out: 1 s. */
  readonly defaultIntervalMs?: number
  readonly isReadOnly: boolean
  readonly isAscii: boolean
  readonly hasColour: boolean
  /** Null: no recording. */
  readonly record: RecordOptions | null
  /** File for a recording of the terminal; null: none. */
  readonly castFile: string | null
  /** Limit for output that no key press caused; null: no limit. */
  readonly bytesPerSecond: number | null
}
