import { LOGIN_SWITCH } from '../../operations/changes/image-resolution.ts'
import { toggleSwitch, type UserCommand } from '../../operations/commands/user-command.ts'
import type { State } from './state.ts'

/** Keeps the login switch of a confirmed deploy for the next deploy of its stack. */
export function keepLoginSwitch(state: State, command: UserCommand): State {
  if (command.kind !== 'deploy') return state
  const id = identifyStack(state, command.stack)
  const others = state.ui.stacksWithLogin.filter(other => other !== id)
  const isOn = id !== null && command.switches.includes(LOGIN_SWITCH)
  return { ...state, ui: { ...state.ui, stacksWithLogin: isOn ? [...others, id] : others } }
}

/** Switches the login on if the last deploy of this stack had it. */
export function restoreLoginSwitch(state: State, command: UserCommand): UserCommand {
  if (command.kind !== 'deploy' || command.switches.includes(LOGIN_SWITCH)) return command
  const id = identifyStack(state, command.stack)
  return id !== null && state.ui.stacksWithLogin.includes(id) ? toggleSwitch(command, LOGIN_SWITCH) : command
}

/** `null` if the swarm has no ID, because a login must never go to another swarm. */
function identifyStack({ swarm: { reading } }: State, stack: string): string | null {
  const clusterId = reading?.cluster.snapshot.clusterId ?? ''
  return clusterId === '' ? null : `${clusterId} ${stack}`
}
