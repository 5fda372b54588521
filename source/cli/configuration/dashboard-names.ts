import { KEY_ACTIONS } from '../../dashboard/input/key-actions.ts'
import { CONFIGURABLE_TABLES, FIRST_SCREENS } from '../../dashboard/screens/registry.ts'
import type { KeyBinding } from '../../dashboard/state/key-bindings.ts'

type DashboardNames = {
  readonly screens: readonly string[]
  readonly columnsByTable: Readonly<Record<string, readonly string[]>>
  readonly bindings: readonly KeyBinding[]
}

/**
 * The names that the settings `screen`, `columns` and `keys` can use. The build replaces this file by its value as JSON,
 * so that `status` checks the configuration without loading a screen.
 */
export const DASHBOARD_NAMES: DashboardNames = {
  screens: FIRST_SCREENS,
  columnsByTable: Object.fromEntries(CONFIGURABLE_TABLES),
  bindings: KEY_ACTIONS,
}
