import type { KeyBinding } from '../../dashboard/state/key-bindings.ts'
import type { Preferences } from '../../dashboard/state/state.ts'
import type { NodeRule } from '../../engine/nodes/node-rules.ts'
import type { WorkSettings } from '../../operations/maintenance/node-work.ts'

/** The settings in a configuration file. Settings that it does not contain are left out. */
export type Configuration = {
  readonly intervalMs?: number
  readonly theme?: Preferences['theme']
  /** The first screen. */
  readonly screen?: string
  readonly timeZone?: Preferences['timeZone']
  readonly zoneLabel?: string
  readonly sharedPaths?: readonly string[]
  readonly hasBell?: boolean
  readonly hasMouse?: boolean
  readonly isMeasuring?: boolean
  readonly columns?: Preferences['columns']
  /** All bindings, if the file changes any. */
  readonly bindings?: readonly KeyBinding[]
  readonly nodeRules?: readonly NodeRule[]
  readonly work?: WorkSettings
  readonly isReadOnly?: boolean
  readonly isAscii?: boolean
  readonly hasColour?: boolean
}
