import { formatNames } from '../../../basics/name-lists.ts'
import { READ_ONLY } from '../../../operations/guard-operation.ts'
import { REBOOT_DUE, UPGRADE } from '../../../operations/maintenance/built-in-commands.ts'
import { proposeMaintenance } from '../../../operations/maintenance/maintenance.ts'
import {
  DEFAULT_WORK_SETTINGS,
  haveSameCommands,
  maskWork,
  type NodeWork,
} from '../../../operations/maintenance/node-work.ts'
import {
  listCommandNames,
  MAINTENANCE_FLAGS,
  parseMaintenanceArguments,
} from '../../../operations/maintenance/parse-arguments.ts'
import { listOperations } from '../../../operations/plan/explain-plan.ts'
import { listNodeGroups, selectNodes } from '../../../operations/values/select-nodes.ts'
import type { Action, PromptCommand } from '../../state/action.ts'
import { notify, warn } from '../../state/change-state.ts'
import { type Step, stay } from '../../state/effect.ts'
import { findKeyBinding } from '../../state/key-bindings.ts'
import { isUnderWay, type MaintenanceRun } from '../../state/maintenance.ts'
import { canChangeSwarm, explainNoChangeNow, NO_DATA_YET } from '../../state/read-only-reason.ts'
import type { State } from '../../state/state.ts'
import { activeKeyGroups } from '../navigation/active-keys.ts'
import { findByName } from '../navigation/find-by-name.ts'
import { goTo, push } from '../navigation/views.ts'
import { hasStrayText, isReadyForAnswer } from '../operations/answer-question.ts'
import { closeQuestion } from '../operations/ask-question.ts'
import { targetNodes } from '../operations/targets.ts'
import { maintainedNodeNames } from './maintenance-journal.ts'
import { createMaintenanceRun, setMaintenanceRun } from './maintenance-run.ts'

/** Proposes a maintenance of the selected node, or returns to the one that is under way. */
export const OPEN_MAINTENANCE: Action = {
  name: 'maintenance',
  menuLabel: 'maintenance',
  keys: ['M'],
  overviewKeys: ['M'],
  group: 'node',
  description: 'maintenance: one node at a time, with checks',
  barLabel: 'maintain',
  effect: 'starts the maintenance of a node',
  run: state => {
    const isReturn = hasMaintenance(state) && !activeKeyGroups(state).includes('node')
    return openMaintenance(state, isReturn ? [] : targetNodes(state))
  },
  isUseful: state =>
    hasMaintenance(state) ||
    (canChangeSwarm(state) && targetNodes(state).some(id => state.swarm.reading?.cluster.nodeById.has(id))),
  isUrgent: hasMaintenance,
  whyNot: explainNoChangeNow,
}

/** Leaves the question of a drain for the maintenance that it offers. `null` for other keys, and for typed text. */
export function pressMaintenanceKey(state: State, key: string, isBatched: boolean): Step | null {
  const open = state.swarm.operations.question
  if (open === null || open.isConfirmed || isBatched || hasStrayText(open) || !isReadyForAnswer(state)) return null
  const { risks, action } = open.question
  const isOffered = risks.some(({ kind }) => kind === 'stays-manager')
  if (!isOffered || findKeyBinding(state.settings.bindings, key, ['node'])?.name !== OPEN_MAINTENANCE.name) return null
  const nodeIds = listOperations(action).flatMap(operation => (operation.kind === 'drain' ? operation.nodeId : []))
  return openMaintenance(closeQuestion(state), nodeIds)
}

function hasMaintenance(state: State): boolean {
  return isUnderWay(state.swarm.maintenance.run)
}

/** For the command that opens the screen. */
export const MAINTENANCE_COMMAND: Pick<PromptCommand, 'run' | 'runWith' | 'listNextWords' | 'takesScript' | 'whyNot'> =
  {
    run: state => openMaintenance(state, listSelectedNodes(state)),
    runWith: runMaintenanceCommand,
    listNextWords,
    takesScript: true,
    whyNot: explainNoChangeNow,
  }

const listSelectedNodes = (state: State): readonly string[] =>
  activeKeyGroups(state).includes('node') ? targetNodes(state) : []

function runMaintenanceCommand(state: State, argument: string): Step {
  const { settings, swarm } = state
  if (swarm.reading === null) return warn(state, NO_DATA_YET)
  const { cluster } = swarm.reading
  // A name may contain blanks.
  const name = [argument, argument.trimEnd()].find(text => findByName(state, 'node', text).length > 0)
  const parsed =
    name === undefined
      ? parseMaintenanceArguments(argument, settings.work ?? DEFAULT_WORK_SETTINGS)
      : { nodes: [name], work: null }
  if (typeof parsed === 'string') return warn(state, parsed)
  if (parsed.work !== null && settings.isReadOnly) return warn(state, READ_ONLY)
  const found = selectNodes(parsed.nodes, cluster, 'use :maintenance NODE NODE -- COMMAND')
  if (typeof found === 'string') return warn(state, found)
  const nodeIds = found.length === 0 ? listSelectedNodes(state) : found.map(({ node }) => node.id)
  if (nodeIds.length === 0 && !hasMaintenance(state))
    return warn(state, 'Name the nodes first: all, workers, managers, LABEL=VALUE or their names')
  return openMaintenance(state, nodeIds, parsed.work)
}

const listNodeWords = ({ swarm: { reading } }: State): readonly string[] =>
  reading === null
    ? []
    : [...new Set([...reading.cluster.nodes.map(({ name }) => name), ...listNodeGroups(reading.cluster)])]

function listNextWords(state: State, words: readonly string[]): readonly string[] {
  const last = words.at(-1)
  if (words.slice(0, -1).includes('--') || last === '--timeout') return []
  const names = listCommandNames(state.settings.work ?? DEFAULT_WORK_SETTINGS)
  if (last === '--' || last === '--if') return names.filter(name => name !== (last === '--' ? REBOOT_DUE : UPGRADE))
  const flags = last === undefined ? [] : ['--', ...MAINTENANCE_FLAGS]
  return [...flags, ...(words.includes('--if') ? [] : listNodeWords(state))].filter(word => !words.includes(word))
}

/**
 * Proposes a maintenance of these nodes and shows it. It starts only when the user says so. If another one is running,
 * shows that one.
 */
export function openMaintenance(state: State, nodeIds: readonly string[], work: NodeWork | null = null): Step {
  const { run } = state.swarm.maintenance
  if (run !== null && isUnderWay(run))
    return stay(unmaskWork(state, run, nodeIds, work) ?? showOther(state, run, nodeIds, work))
  const cluster = state.swarm.reading?.cluster
  const nodes = nodeIds.flatMap(id => cluster?.nodeById.get(id) ?? [])
  if (state.settings.isReadOnly || cluster === undefined || nodes.length === 0) {
    return stay(goTo(state, { kind: 'maintenance' }))
  }
  const proposed = proposeMaintenance(nodes, {
    clusterId: cluster.snapshot.clusterId,
    by: state.settings.operator ?? 'someone',
    startedAt: state.now,
    manner: run?.maintenance.manner ?? 'plain',
    ...(work && { work }),
  })
  return stay(
    push(setMaintenanceRun(state, createMaintenanceRun(proposed, 'proposed', state.now)), { kind: 'maintenance' }),
  )
}

function showOther(
  state: State,
  { maintenance }: MaintenanceRun,
  nodeIds: readonly string[],
  work: NodeWork | null,
): State {
  const shown = goTo(state, { kind: 'maintenance' })
  const isOfThese = nodeIds.every(id => maintenance.nodes.some(({ nodeId }) => nodeId === id))
  return isOfThese && work === null
    ? shown
    : notify(
        shown,
        'warning',
        `Finish or abort the maintenance of ${formatNames(maintainedNodeNames(maintenance))} first`,
      )
}

/** The file of a maintenance has no passwords, so the user types a command with one again. */
function unmaskWork(
  state: State,
  run: MaintenanceRun,
  nodeIds: readonly string[],
  typed: NodeWork | null,
): State | null {
  const { work, nodes } = run.maintenance
  if (nodeIds.length > 0 && nodes.some(({ nodeId, step }) => step !== 'over' && !nodeIds.includes(nodeId))) return null
  if (typed === null || !work?.isMasked || !haveSameCommands(work, maskWork(typed))) return null
  const maintenance = { ...run.maintenance, work: { ...typed, isConfirmed: work.isConfirmed } }
  const shown = goTo(setMaintenanceRun(state, { ...run, maintenance }), { kind: 'maintenance' })
  return notify(shown, 'info', 'Check the command in the plan, then continue the maintenance')
}
