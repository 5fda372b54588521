import { countMaskedValues, findInspectedDocument, isRevealed } from '../../screens/inspect/inspected-document.ts'
import { selectedId } from '../../screens/registry.ts'
import { findSelectedTask } from '../../screens/selection.ts'
import { hasSecretChanges } from '../../screens/service/last-change.ts'
import { listMaskedFactIds } from '../../screens/service/service-facts.ts'
import { hasMaskedChanges } from '../../screens/slot/why.ts'
import type { Action } from '../../state/action.ts'
import { notify, withNavigation, withView } from '../../state/change-state.ts'
import { stay } from '../../state/effect.ts'
import { NO_FILTER } from '../../state/filter.ts'
import { keyHint } from '../../state/key-hints.ts'
import { currentView, screenKey } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'

export const REVEAL: Action = {
  name: 'reveal',
  keys: ['v'],
  group: 'inspect',
  alsoIn: ['service', 'task'],
  description: 'show masked values, also on the page of a service or a slot',
  barLabel: 'reveal',
  formatBarLabel: state => (isRevealed(state) ? 'mask' : 'reveal'),
  run: state => stay(findInspectedDocument(state) === null ? toggleServiceMasks(state) : toggleMasks(state)),
  // The masked value may be the cause of the failure that the page explains.
  isUrgent: hasMaskedChanges,
  isUseful: state =>
    isRevealed(state) || countMaskedValues(state) > 0 || hasMaskedFacts(state) || hasMaskedChanges(state),
}

/** Shows masked values, or masks them again. They are also masked when the user leaves the screen. */
export function toggleMasks(state: State): State {
  if (isRevealed(state)) return withNavigation(state, { revealedScreen: null })
  const { screen } = currentView(state)
  if (screen.kind === 'inspect' && countMaskedValues(state) === 0)
    return notify(state, 'info', 'Nothing is masked here')
  return withNavigation(state, { revealedScreen: screenKey(screen) })
}

/** Whether the panel in focus is one of a service that masks values. */
function hasMaskedFacts(state: State): boolean {
  const { focus } = currentView(state)
  return focus === 'spec-diff'
    ? hasSecretChanges(state)
    : focus === 'service-facts' && listMaskedFactIds(state).length > 0
}

/** Toggles the masks on the page of a service. Goes to the first masked value, unless the user is looking at one. */
function toggleServiceMasks(state: State): State {
  const { screen, focus, selection } = currentView(state)
  if (state.past !== null) return notify(state, 'info', 'The values of variables are not recorded')
  if (screen.kind === 'slot') return toggleChangeMasks(state)
  if (screen.kind !== 'service') {
    const hint = keyHint(state, findSelectedTask(state) === null ? 'open' : 'to-service', key => `: press ${key}`)
    return notify(state, 'info', `Open the service to see its variables${hint}`)
  }
  if (isRevealed(state) || (focus === 'spec-diff' && hasSecretChanges(state))) return toggleMasks(state)
  const ids = listMaskedFactIds(state)
  const [first] = ids
  if (first === undefined) return notify(state, 'info', 'Nothing is masked here')
  if (focus === 'service-facts' && ids.includes(selectedId(state, focus) ?? '')) return toggleMasks(state)
  return toggleMasks(
    withView(state, { focus: 'service-facts', filter: NO_FILTER, selection: { ...selection, 'service-facts': first } }),
  )
}

/** The lines of the log arrive masked, so only the values of a change can be revealed. */
function toggleChangeMasks(state: State): State {
  if (isRevealed(state) || hasMaskedChanges(state)) return toggleMasks(state)
  return notify(
    state,
    'info',
    `No changed value is masked here${keyHint(state, 'logs', key => `. ${key} shows the whole log`)}`,
  )
}
