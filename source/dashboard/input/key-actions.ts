import { REVERT_DEPLOY } from '../features/deploy/revert-deploy.ts'
import { EDIT_DOCUMENT } from '../features/edit/edit-commands.ts'
import { EDIT_SERVICE } from '../features/edit/edit-form.ts'
import { PAST_KEYS, TIME_KEYS } from '../features/history/past-keys.ts'
import { INSPECT_KEYS } from '../features/inspect/inspect-keys.ts'
import { LOG_KEYS } from '../features/logs/log-keys.ts'
import { MAINTENANCE_KEYS } from '../features/maintenance/maintenance-keys.ts'
import { OPEN_MAINTENANCE } from '../features/maintenance/open-maintenance.ts'
import { INIT_SWARM } from '../features/membership/init-form.ts'
import { JOIN_SWARM } from '../features/membership/join-form.ts'
import { LEAVE_SWARM } from '../features/membership/leave-swarm.ts'
import { PROMOTE_OR_CHOOSE } from '../features/membership/promote-form.ts'
import { TASK_KEYS } from '../features/navigation/jump.ts'
import { SWITCH_TOP } from '../features/navigation/sorting.ts'
import { CREATE_SERVICE } from '../features/new-service/service-form.ts'
import { SHELL_KEYS } from '../features/nodes/shell.ts'
import { MACHINE_KEYS } from '../features/operations/machine-keys.ts'
import {
  DEMOTE_NODE,
  NODE_EDIT_KEYS,
  NODE_STATE_KEYS,
  SERVICE_SPEC_KEYS,
  SERVICE_TASK_KEYS,
  STACK_KEYS,
  SWARM_KEYS,
} from '../features/operations/operation-keys.ts'
import { OPERATION_LIST_KEYS } from '../features/operations/stop-tracking.ts'
import { REBALANCE_KEYS } from '../features/rebalance/rebalance-keys.ts'
import { SECRET_KEYS } from '../features/secrets/secret-commands.ts'
import type { Action } from '../state/action.ts'
import type { KeyBinding } from '../state/key-bindings.ts'
import type { State } from '../state/state.ts'
import { GENERAL_KEYS } from './general-keys.ts'

/** All actions with keys, each with its default keys. The help lists them in this order. */
export const KEY_ACTIONS: readonly Action[] = [
  ...GENERAL_KEYS,
  REVERT_DEPLOY,
  INIT_SWARM,
  CREATE_SERVICE,
  ...NODE_STATE_KEYS,
  PROMOTE_OR_CHOOSE,
  DEMOTE_NODE,
  OPEN_MAINTENANCE,
  ...NODE_EDIT_KEYS,
  JOIN_SWARM,
  LEAVE_SWARM,
  ...SERVICE_TASK_KEYS,
  EDIT_SERVICE,
  ...SERVICE_SPEC_KEYS,
  ...STACK_KEYS,
  ...SECRET_KEYS,
  ...SHELL_KEYS,
  ...TASK_KEYS,
  SWITCH_TOP,
  ...LOG_KEYS,
  ...INSPECT_KEYS,
  EDIT_DOCUMENT,
  ...SWARM_KEYS,
  ...REBALANCE_KEYS,
  ...MAINTENANCE_KEYS,
  ...OPERATION_LIST_KEYS,
  ...MACHINE_KEYS,
  ...TIME_KEYS,
  ...PAST_KEYS,
]

const ACTION_BY_NAME: ReadonlyMap<string, Action> = new Map(KEY_ACTIONS.map(action => [action.name, action]))

/** The action of a binding, whose keys the user may have changed. */
export function actionOf({ name }: Pick<KeyBinding, 'name'>): Action {
  const action = ACTION_BY_NAME.get(name)
  if (action === undefined) throw new Error(`There is no action ${name}`)
  return action
}

/** Whether the key does something here, so that the key bar shows it. */
export function isUseful(state: State, binding: Pick<KeyBinding, 'name'>): boolean {
  const { whyNot, isUseful = () => true } = actionOf(binding)
  return (whyNot?.(state) ?? null) === null && isUseful(state)
}
