import { memoizeLast } from '../../../basics/memoize.ts'
import { splitTypedWords } from '../../../basics/typed-words.ts'
import {
  type InventoryNeeds,
  listInventoryNeeds,
  NO_INVENTORY_NEEDS,
} from '../../../operations/risks/inventory-risks.ts'
import { listNodeGroups } from '../../../operations/values/select-nodes.ts'
import { listMovesOfOutages } from '../../../operations/what-if/add-inventory.ts'
import { listWorkingNodes, type Outage, selectOutages } from '../../../operations/what-if/outage.ts'
import type { Cluster } from '../../../swarm/cluster/cluster.ts'
import type { Inventory } from '../../../swarm/cluster/data/inventory.ts'
import { findChecksTab, WHAT_IF_TAB } from '../../screens/checks/checks.ts'
import { selectedRow } from '../../screens/registry.ts'
import type { PromptCommand } from '../../state/action.ts'
import { notify, warn, withSwarm } from '../../state/change-state.ts'
import { type Step, stay } from '../../state/effect.ts'
import { findMeasuredMemory, mayReadNode } from '../../state/node-reports.ts'
import { explainMissingTasks, explainNoReading } from '../../state/read-only-reason.ts'
import type { State } from '../../state/state.ts'
import type { WhatIfEvent } from '../../state/what-if.ts'
import { openChecksAtTop } from '../navigation/open-checks.ts'

export const WHAT_IF_COMMAND: PromptCommand = {
  name: 'what-if',
  description: 'what if a node or a zone fails? [NODE|LABEL=VALUE…]',
  argument: 'text',
  run: state => startWhatIf(state, []),
  runWith: (state, argument) => startWhatIf(state, splitTypedWords(argument)),
  listNextWords: ({ swarm: { reading } }, words) =>
    reading === null
      ? []
      : [...listWorkingNodes(reading.cluster).map(({ name }) => name), ...listNodeGroups(reading.cluster)].filter(
          word => !words.includes(word),
        ),
  whyNot: explainNoCopy,
}

/** The needs of the last what-if, without the nodes that need a login which the user has not allowed. */
export function listWhatIfNeeds(state: State): InventoryNeeds {
  const { whatIf, inventory } = state.swarm
  if (whatIf === null || state.now > whatIf.collectsUntil) return NO_INVENTORY_NEEDS
  const { images, nodeIds } = listNeedsOfOutages(whatIf.outages, whatIf.cluster, inventory.registry)
  return { images, nodeIds: nodeIds.filter(id => mayReadNode(state, id)) }
}

const listNeedsOfOutages = memoizeLast(
  (outages: readonly Outage[], cluster: Cluster, registry: Inventory['registry']) =>
    listInventoryNeeds(listMovesOfOutages(outages, cluster), cluster, registry),
)

/** Long enough for a registry that does not answer. */
const COLLECTING_MS = 30_000

/** Passes an answer of a registry or a node on to a what-if that has just started. */
export function shareInventoryWithWhatIf(state: State): State {
  const { whatIf, inventory } = state.swarm
  if (whatIf === null || state.now > whatIf.collectsUntil || whatIf.inventory === inventory) return state
  return withSwarm(state, { whatIf: { ...whatIf, inventory } })
}

/** Handles the key that refreshes, and Enter before the first what-if. */
export const repeatShownWhatIf = (state: State): Step =>
  findChecksTab(state) === WHAT_IF_TAB ? startWhatIf(state, state.swarm.whatIf?.words ?? []) : stay(state)

/** Handles Enter on a case. */
export function playSelectedOutage(state: State): Step {
  const [row, { reading }] = [selectedRow(state, 'what-if'), state.swarm]
  if (row === null || reading === null) return stay(state)
  const refusal =
    state.settings.playedOutage === undefined
      ? explainNoCopy(state)
      : 'This is a copy already: leave it to play another case'
  if (refusal !== null) return warn(state, refusal)
  return {
    state: notify(state, 'info', 'Copying the swarm'),
    effects: [{ kind: 'play-outage', host: reading.host, outage: row.outage }],
  }
}

/** `null` unless this dashboard shows a copy. */
export const leaveCopy = (state: State): Step | null =>
  state.settings.playedOutage === undefined ? null : { state, effects: [{ kind: 'leave-copy' }] }

export function onWhatIfEvent(state: State, event: WhatIfEvent): State {
  if (event.kind === 'copy-ended')
    return event.error === null
      ? notify(state, 'info', 'The copy is closed: keys act on your swarm again')
      : notify(state, 'warning', `Can't play this case: ${event.error}`)
  const { whatIf } = state.swarm
  if (whatIf?.requestId !== event.requestId) return state
  if (event.kind === 'what-if-failed') return withSwarm(state, { whatIf: { ...whatIf, error: event.text } })
  return withSwarm(state, { whatIf: { ...whatIf, ...event.part, cases: [...whatIf.cases, ...event.part.cases] } })
}

/** The last reading of a swarm without a leader would still show all managers. */
export function explainNoCopy(state: State): string | null {
  if (state.past !== null)
    return 'Only a live swarm can be copied. For a recording, use swarmtop what-if --simulate FILE'
  const isStale = ['no-leader', 'failed'].includes(state.swarm.polling.link.kind)
  return (
    explainNoReading(state) ??
    explainMissingTasks(state) ??
    (isStale ? 'The data is old: try again when a manager answers' : null)
  )
}

function startWhatIf(state: State, words: readonly string[]): Step {
  const { reading, operations } = state.swarm
  if (reading === null) return stay(state)
  const outages = explainNoCopy(state) ?? selectOutages(words, reading.cluster, state.ui.preferences.zoneLabel)
  if (typeof outages === 'string') return warn(state, outages)
  const requestId = operations.lastId + 1
  const started = withSwarm(state, {
    operations: { ...operations, lastId: requestId },
    whatIf: {
      requestId,
      words,
      outages,
      cluster: reading.cluster,
      inventory: state.swarm.inventory,
      collectsUntil: state.now + COLLECTING_MS,
      readAt: reading.receivedAt,
      cases: [],
      presumptions: null,
      error: null,
    },
  })
  const request = { outages, memoryByTask: findMeasuredMemory(state) }
  return {
    state: openChecksAtTop(started, WHAT_IF_TAB),
    effects: [{ kind: 'what-if', requestId, host: reading.host, request }],
  }
}
