import { capitaliseFirstLetter } from '../../../basics/text.ts'
import type { ConnectionSettings } from '../../../swarm/connection/connection-settings.ts'
import type { ListedContext } from '../../../swarm/connection/docker-context.ts'
import { CONTEXTS } from '../../screens/contexts/contexts.tsx'
import { trackedOperations } from '../../screens/operations/tracked-operations.ts'
import { selectedRow } from '../../screens/registry.ts'
import { notify, warn, withSwarm, withUi } from '../../state/change-state.ts'
import { type Step, stay } from '../../state/effect.ts'
import { createInitialState } from '../../state/initial-state.ts'
import { explainUnfinishedWork } from '../../state/maintenance.ts'
import { explainReadOnlyPast } from '../../state/read-only-reason.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'

/** Short enough that a user who corrects a context's files sees the result. */
const REFRESH_INTERVAL_MS = 5000
/** After this time the user is warned again. */
const WARNING_VALID_MS = 30_000

/** Lists the docker contexts while their screen is open or a command names one. */
export function listContextsIfDue(state: State): Step {
  if (state.now < contextsDueAt(state)) return stay(state)
  const contexts = { list: state.ui.contexts?.list ?? null, isRequesting: true, requestedAt: state.now }
  return { state: withUi(state, { contexts }), effects: [{ kind: 'list-contexts' }] }
}

/** When the contexts are listed next, milliseconds since 1970. */
export function contextsDueAt(state: State): number {
  const { contexts } = state.ui
  if (!areContextsNeeded(state) || contexts?.isRequesting) return Number.POSITIVE_INFINITY
  return contexts === null ? state.now : contexts.requestedAt + REFRESH_INTERVAL_MS
}

function areContextsNeeded(state: State): boolean {
  if (currentView(state).screen.kind === 'contexts') return true
  const { prompt } = state.ui.navigation
  if (prompt?.kind !== 'command') return false
  const [, word = ''] = /^\s*(\S+)\s/.exec(prompt.text) ?? []
  return word !== '' && CONTEXT_COMMANDS.some(name => name.startsWith(word.toLowerCase()))
}

const CONTEXT_COMMANDS = [CONTEXTS.name, ...(CONTEXTS.command?.aliases ?? [])]

export function onContextsListed(state: State, list: readonly ListedContext[]): State {
  return withUi(state, {
    contexts: { list, isRequesting: false, requestedAt: state.ui.contexts?.requestedAt ?? state.now },
  })
}

/** Handles Enter on the contexts screen. */
export function openSelectedContext(state: State): Step {
  const context = selectedRow(state, 'contexts')
  return context === null ? stay(state) : changeContext(state, context.name)
}

/**
 * Switches to another docker context. If tracked operations or a simulation would be lost, it only warns: choosing the
 * context again confirms.
 */
export function changeContext(state: State, name: string): Step {
  const { contexts, contextChange } = state.ui
  const readOnlyReason = state.past?.live === null ? 'A recording has no contexts' : explainReadOnlyPast(state)
  if (readOnlyReason !== null) return warn(state, readOnlyReason)
  if (state.settings.playedOutage !== undefined) return warn(state, NO_CONTEXT_IN_COPY)
  const listed = contexts?.list?.find(context => context.name === name)
  if (contextChange?.kind === 'under-way') return warn(state, `Still opening the context "${contextChange.name}"`)
  if (listed === undefined && contexts?.list != null) {
    return warn(
      state,
      `There is no docker context "${name}": use ${contexts.list.map(context => context.name).join(', ')}`,
    )
  }
  if (listed !== undefined && listed.problem !== '') return warn(state, listed.problem)
  if (name === state.settings.source.context) return warn(state, `Already in the context "${name}"`)
  const loss = explainLoss(state)
  if (loss !== '' && !hasBeenWarned(state, name)) {
    const warned: State = withUi(state, { contextChange: { kind: 'warned', name, at: state.now } })
    return warn(warned, `${loss}. Choose "${name}" again to switch anyway.`)
  }
  const { polling } = state.swarm
  const requestId = polling.lastRequestId + 1
  const numbered = withSwarm(state, { polling: { ...polling, lastRequestId: requestId } })
  const requested = withUi(numbered, { contextChange: { kind: 'under-way', name, requestId } })
  return {
    state: notify(requested, 'info', `Opening the context "${name}"`),
    effects: [{ kind: 'change-context', requestId, name }],
  }
}

export const NO_CONTEXT_IN_COPY = 'This is a copy: leave it to change the context'

function explainLoss(state: State): string {
  const { settings } = state
  const [first, ...others] = trackedOperations(state)
  const more = others.length === 0 ? '' : ` and ${others.length} more`
  const { pendingMembership: pending } = state.swarm.operations
  const losses = [
    ...explainUnfinishedWork(state.swarm.maintenance),
    ...(pending === null ? [] : [`the result of the ${pending.action} of ${pending.name} would be lost`]),
    ...(first === undefined ? [] : [`${first.name}${more} would no longer be tracked`]),
    ...(settings.source.kind === 'simulator' ? ['the simulation would stop'] : []),
  ]
  return capitaliseFirstLetter(losses.join(' and '))
}

function hasBeenWarned({ ui: { contextChange }, now }: State, name: string): boolean {
  return contextChange?.kind === 'warned' && contextChange.name === name && now - contextChange.at < WARNING_VALID_MS
}

/**
 * Starts with an empty swarm state and keeps the user's preferences. Request IDs continue, so that late answers from
 * the old context are dropped.
 */
export function onContextChanged(state: State, requestId: number, connection: Required<ConnectionSettings>): Step {
  if (!isCurrentChange(state, requestId)) return stay(state)
  const { now } = state
  const { size, terminal, preferences, navigation, stacksWithLogin } = state.ui
  const { polling, operations } = state.swarm
  const fresh = createInitialState({ settings: { ...state.settings, ...connection }, preferences, now, ...size })
  const entered: State = {
    ...fresh,
    swarm: {
      ...fresh.swarm,
      polling: { ...fresh.swarm.polling, lastRequestId: polling.lastRequestId + 1 },
      operations: { ...fresh.swarm.operations, lastId: operations.lastId + 1 },
    },
    ui: {
      ...fresh.ui,
      terminal,
      stacksWithLogin,
      navigation: { ...fresh.ui.navigation, commandHistory: navigation.commandHistory },
    },
  }
  return stay(notify(entered, 'info', `Now in the context "${connection.source.context}"`))
}

/** The context cannot be used, so the current one stays. */
export function onContextRefused(state: State, requestId: number, text: string): State {
  return isCurrentChange(state, requestId) ? notify(withUi(state, { contextChange: null }), 'warning', text) : state
}

function isCurrentChange({ ui: { contextChange } }: State, requestId: number): boolean {
  return contextChange?.kind === 'under-way' && contextChange.requestId === requestId
}
