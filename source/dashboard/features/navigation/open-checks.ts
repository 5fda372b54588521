import { type ChecksTab, DOCTOR_TAB, findChecksTab } from '../../screens/checks/checks.ts'
import type { Action, PromptCommand } from '../../state/action.ts'
import { withView } from '../../state/change-state.ts'
import { stay } from '../../state/effect.ts'
import { NO_FILTER } from '../../state/filter.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { goTo, selectRow } from './views.ts'

export const OPEN_CHECKS: Action = {
  name: 'checks',
  keys: ['!'],
  group: 'everywhere',
  yieldsKeys: true,
  description: 'checks: doctor, what if a node or zone fails, network; press again for the next tab',
  run: state => stay(openChecks(state, findChecksTab(state, 1) ?? DOCTOR_TAB)),
}

export const DOCTOR_COMMAND: PromptCommand = {
  name: 'doctor',
  aliases: ['dr'],
  description: 'the doctor: problems and tips',
  run: state => stay(allowDoctorLogins(openChecks(state, DOCTOR_TAB))),
}

export function openChecks(state: State, { focus }: ChecksTab): State {
  const opened = goTo(state, { kind: 'checks' })
  // A change of the focus stores the selection, but on the first visit the user has seen none.
  const isNew = Object.keys(currentView(opened).selection).length === 0
  return isNew ? withView(opened, { focus, filter: NO_FILTER }) : selectRow(opened, focus, null)
}

/** For a new result. The other tabs keep their selections. */
export function openChecksAtTop(state: State, tab: ChecksTab): State {
  const opened = openChecks(state, tab)
  const cleared = Object.fromEntries([tab.list, ...tab.below].map(({ name }) => [name, undefined]))
  return withView(opened, { selection: { ...currentView(opened).selection, ...cleared } })
}

/** Lets the doctor read disks and clocks until the user leaves the screen. */
export const allowDoctorLogins = (state: State): State =>
  findChecksTab(state) === DOCTOR_TAB ? withView(state, { mayLogIn: true }) : state
