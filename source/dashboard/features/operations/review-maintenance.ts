import { acceptRisks } from '../../../operations/maintenance/accepted-risks.ts'
import { askBeforeMaintenance } from '../../../operations/maintenance/ask-maintenance.ts'
import { explainStoppedReplicas } from '../../../operations/maintenance/maintenance-plan.ts'
import type { AcceptRisks, Question } from '../../../operations/questions/question.ts'
import { findOpenChecks, findRestartNotes } from '../../screens/maintenance/maintenance-checks.ts'
import { MAX_CHECKED_NODES } from '../../screens/maintenance/maintenance-inputs.ts'
import { withSwarm } from '../../state/change-state.ts'
import { keyHint } from '../../state/key-hints.ts'
import { listPlannedShortages } from '../../state/maintenance.ts'
import type { State } from '../../state/state.ts'

/** The question about the open risks of the maintenance, `null` if there are none, or why there is nothing to confirm. */
export function reviewMaintenance(state: State): Question | string | null {
  const { reading, maintenance } = state.swarm
  const { run } = maintenance
  if (reading === null || (run?.phase !== 'proposed' && run?.phase !== 'going')) return 'The maintenance has changed'
  const isStarted = run.phase === 'going'
  const shortages = isStarted ? [] : listPlannedShortages(run)
  const facts = {
    checks: findOpenChecks(state, run),
    // Without commands, the user attends each node, and its checks are enough.
    shortages: run.maintenance.work === undefined ? [] : shortages,
    warnings: explainStoppedReplicas(
      shortages,
      keyHint(state, 'change-manner', key => `Esc, then ${key}`),
    ),
    notes: [
      ...(run.maintenance.nodes.length > MAX_CHECKED_NODES ? [UNCHECKED_NODES] : []),
      ...findRestartNotes(state, run.maintenance.nodes),
    ],
    isStarted,
  }
  return askBeforeMaintenance(run.maintenance, facts, reading.cluster)
}

const UNCHECKED_NODES = `This covers the managers and the next ${MAX_CHECKED_NODES} nodes. The others are checked later.`

/** Stores the risks and ends a hold. `advanceMaintenance` does the rest. */
export function acceptMaintenanceRisks(state: State, { risks }: AcceptRisks): State {
  const { maintenance } = state.swarm
  const { run } = maintenance
  if (run === null) return state
  const accepted = {
    ...run,
    maintenance: { ...acceptRisks(run.maintenance, risks), held: null },
    changedAt: state.now,
    ...(run.phase === 'proposed' && { isAccepted: true as const }),
  }
  return withSwarm(state, { maintenance: { ...maintenance, run: accepted } })
}
