import { formatCount } from '../../../basics/text.ts'
import { formatDockerCommand } from '../../../operations/operation.ts'
import {
  createRebalanceSequence,
  explainRebalance,
  formatRebalance,
} from '../../../operations/rebalance/explain-rebalance.ts'
import { findRebalance } from '../../screens/rebalance/rebalance.tsx'
import { selectedRow } from '../../screens/registry.ts'
import { findShownService } from '../../screens/shown-service.ts'
import type { Action } from '../../state/action.ts'
import { notifyNoEffect, withView } from '../../state/change-state.ts'
import { type Step, stay } from '../../state/effect.ts'
import { canChangeSwarm, explainNoChangeNow, NO_DATA_YET } from '../../state/read-only-reason.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { activeKeyGroups } from '../navigation/active-keys.ts'
import { copyText } from '../navigation/copy.ts'
import { moveSelection, push } from '../navigation/views.ts'
import { askForSequence } from '../operations/ask-question.ts'

export const REBALANCE_KEYS: readonly Action[] = [
  {
    name: 'choose',
    keys: ['space'],
    group: 'rebalance',
    description: 'choose a service or skip it',
    barLabel: 'choose',
    run: state => stay(toggleChosen(state)),
    isUseful: state => (selectedRow(state, 'rebalance')?.eligibility.kind ?? 'never') !== 'never',
  },
  {
    name: 'start-rebalance',
    keys: ['enter'],
    group: 'rebalance',
    description: 'force update the chosen services, one by one',
    barLabel: 'start',
    run: askForRebalance,
    isUseful: state => canChangeSwarm(state) && hasChosenServices(state),
    whyNot: explainNoChangeNow,
  },
  {
    name: 'copy-commands',
    keys: ['c'],
    group: 'rebalance',
    description: 'copy the docker commands for the chosen services',
    barLabel: 'copy commands',
    run: copyCommands,
    isUseful: hasChosenServices,
  },
]

/** Opens the planner with the shown service selected. From the overview, it selects none. */
export function openRebalance(state: State): State {
  const isOfService = currentView(state).screen.kind !== 'overview' && activeKeyGroups(state).includes('service')
  const service = isOfService ? findShownService(state) : null
  return push(
    state,
    { kind: 'rebalance' },
    service === null ? {} : { focus: 'rebalance', selection: { rebalance: service.service.id } },
  )
}

/** Chooses the selected service or skips it, and selects the next one. */
function toggleChosen(state: State): State {
  const row = selectedRow(state, 'rebalance')
  if (row === null) return notifyNoEffect(state, 'Nothing to choose here')
  if (row.eligibility.kind === 'never') {
    return notifyNoEffect(state, `${row.entry.service.name} can't be chosen: ${row.eligibility.reason}`)
  }
  const { id } = row.entry.service
  const { added = [], refused = [] } = currentView(state).rebalanceChoice ?? {}
  const without = (ids: readonly string[]) => ids.filter(other => other !== id)
  const rebalanceChoice = row.isChosen
    ? { added: without(added), refused: [...without(refused), id] }
    : { added: [...without(added), id], refused: without(refused) }
  return moveSelection(withView(state, { rebalanceChoice }), 'row', 1)
}

function hasChosenServices(state: State): boolean {
  const rebalance = findRebalance(state)
  return rebalance !== null && createRebalanceSequence(rebalance) !== null
}

/** Asks about all chosen services as one sequence. */
function askForRebalance(state: State): Step {
  const rebalance = findRebalance(state)
  const sequence = rebalance === null ? null : createRebalanceSequence(rebalance)
  if (rebalance === null || sequence === null) return stay(notifyNoEffect(state, explainNothingToDo(state)))
  return askForSequence(state, sequence, explainRebalance(rebalance))
}

function explainNothingToDo(state: State): string {
  const rebalance = findRebalance(state)
  return rebalance === null ? NO_DATA_YET : formatRebalance(rebalance)
}

function copyCommands(state: State): Step {
  const rebalance = findRebalance(state)
  const cluster = state.swarm.reading?.cluster
  const sequence = rebalance === null ? null : createRebalanceSequence(rebalance)
  if (sequence === null || cluster === undefined) return stay(notifyNoEffect(state, explainNothingToDo(state)))
  const commands = sequence.operations.map(operation => formatDockerCommand(operation, cluster))
  return copyText(state, commands.join('\n'), ` ${formatCount(commands.length, 'command')}`)
}
