import { KEY_ACTIONS } from '../../dashboard/input/key-actions.ts'
import { CONFIGURABLE_TABLES, FIRST_SCREENS } from '../../dashboard/screens/registry.ts'
import type { DashboardNames } from './configuration.ts'

/** A file of its own, because it loads all screens. */
export const DASHBOARD_NAMES: DashboardNames = {
  screens: FIRST_SCREENS,
  columnsByTable: CONFIGURABLE_TABLES,
  bindings: KEY_ACTIONS,
}
