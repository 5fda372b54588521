import type { ResourceRef } from '../../../swarm/api/references.ts'
import { findScreen } from '../../screens/registry.ts'
import type { Step } from '../../state/effect.ts'
import { findResource } from '../../state/resource.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { fetchIfDue, withResource } from './fetch-resources.ts'

/** The resources that the screen needs in addition to the reading. The join form needs the swarm's tokens. */
export function resourcesOnScreen(state: State): readonly ResourceRef[] {
  const view = currentView(state)
  const ofView = findScreen(view.screen).needs?.(view, state) ?? []
  const { form, needs = [] } = state.ui.navigation.prompt ?? {}
  const ofPrompt: readonly ResourceRef[] = form?.kind === 'join' ? [{ kind: 'swarm' }] : needs
  return [...ofView, ...ofPrompt.filter(ref => !ofView.some(({ kind }) => kind === ref.kind))]
}

/** Fetches the resources on the screen at once, when the user asks for it. */
export const fetchNow = (state: State): Step => fetchAgain(state, resourcesOnScreen(state))

export function fetchAgain(state: State, refs: readonly ResourceRef[]): Step {
  const resources = refs.filter(ref => (findResource(state, ref)?.requestId ?? null) === null)
  const expired = resources.reduce((rest, ref) => {
    const resource = findResource(rest, ref)
    return resource === null ? rest : withResource(rest, { ...resource, requestedAt: Number.NEGATIVE_INFINITY })
  }, state)
  return fetchIfDue(expired, refs)
}
