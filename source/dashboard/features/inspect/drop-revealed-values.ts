import { objectOf } from '../../screens/inspect/inspected-document.ts'
import { withSwarm, withUi } from '../../state/change-state.ts'
import type { Resource } from '../../state/observations.ts'
import { findResource, resourceKey } from '../../state/resource.ts'
import { currentView, screenKey } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { dropResourceValue } from '../connection/fetch-resources.ts'
import { resourcesOnScreen } from '../connection/screen-resources.ts'

/**
 * Deletes secrets when the user leaves their screen: join tokens, which are part of the swarm's settings, and the
 * request to show masked values. Runs after every event, so that it covers every way to leave a screen, and answers
 * that arrive later.
 */
export function dropRevealedValues(state: State): State {
  return updateInspectBaseline(dropTokens(hideRevealedValues(state)))
}

function hideRevealedValues(state: State): State {
  const { revealedScreen } = state.ui.navigation
  if (revealedScreen === null || revealedScreen === screenKey(currentView(state).screen)) return state
  return withUi(state, { navigation: { ...state.ui.navigation, revealedScreen: null } })
}

/**
 * The recorder reads this resource too. During a recording, the resource stays without its value, so that it is not
 * read again at once.
 */
function hasValueToDrop(resource: Resource | undefined, { settings }: State): boolean {
  return resource !== undefined && (settings.recording === undefined || resource.receivedAt !== null)
}

/** Does nothing in history, because recordings contain no tokens. */
function dropTokens(state: State): State {
  if (state.past?.moment != null) return state
  const needed = resourcesOnScreen(state).map(resourceKey)
  const dropped = WITH_TOKENS.filter(key => !needed.includes(key) && hasValueToDrop(state.swarm.resources[key], state))
  if (dropped.length === 0) return state
  const { recording } = state.settings
  const resources = Object.entries(state.swarm.resources).flatMap(([key, resource]): readonly [string, Resource][] => {
    if (!dropped.includes(key)) return [[key, resource]]
    return recording === undefined ? [] : [[key, dropResourceValue(resource)]]
  })
  return withSwarm(state, { resources: Object.fromEntries(resources) })
}

const WITH_TOKENS: readonly string[] = [resourceKey({ kind: 'swarm' })]

/** Keeps the first value of the inspected object while its screen is open. */
function updateInspectBaseline(state: State): State {
  const { screen } = currentView(state)
  const { now } = state
  const { inspectBaseline } = state.swarm
  if (screen.kind !== 'inspect' || screen.ref === undefined)
    return inspectBaseline === null ? state : withSwarm(state, { inspectBaseline: null })
  const key = screenKey(screen)
  const opened = inspectBaseline?.screenKey === key ? inspectBaseline : { screenKey: key, openedAt: now, value: null }
  const resource = findResource(state, screen.ref)
  const isFresh = (resource?.receivedAt ?? Number.NEGATIVE_INFINITY) >= opened.openedAt
  const value = opened.value ?? (isFresh ? objectOf(resource) : null)
  if (opened === inspectBaseline && value === inspectBaseline.value) return state
  return withSwarm(state, { inspectBaseline: { ...opened, value } })
}
