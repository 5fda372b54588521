import type { ResourceRef } from '../../../swarm/api/references.ts'
import { type EngineProblem, explainEngineProblem } from '../../../swarm/connection/engine-problem.ts'
import { type Row, span } from '../../../text/row.ts'
import { DANGER, QUIET, WARNING } from '../../../text/theme/theme.ts'
import type { Area } from '../../components/area.ts'
import { useDashboardState } from '../../components/contexts.ts'
import { useFooter } from '../../components/panel.tsx'
import { formatTimeSince } from '../../state/clock.ts'
import { findResource } from '../../state/resource.ts'
import type { State } from '../../state/state.ts'
import type { PanelDefinition } from '../panels/panel.ts'
import { measureList } from '../panels/rows.ts'

/** The state of data that a screen reads in addition to the regular readings. */
export type ResourceStatus = {
  /** For an empty list that has no data yet. `null` once there is a response. */
  readonly placeholder: string | null
  /** The age of stale data. */
  readonly age: Row
  /** Why the last request failed. */
  readonly footer: readonly Row[]
}

export function useResourceStatus(ref: ResourceRef): ResourceStatus {
  const state = useDashboardState()
  const { receivedAt = null, problem = null } = findResource(state, ref) ?? {}
  const isOld = receivedAt !== null && state.now - receivedAt >= STALE_AFTER_MS
  const footer = useFooter(
    problem === null ? [] : [{ text: `✗ ${formatProblem(problem)}`, look: DANGER, maxRows: MAX_PROBLEM_ROWS }],
  )
  return {
    placeholder: receivedAt !== null ? null : problem === null ? formatPlaceholder(state, ref) : 'No data',
    age: isOld ? [span(`data is ${formatTimeSince(state, receivedAt)} old`, problem === null ? QUIET : WARNING)] : [],
    footer,
  }
}

function formatPlaceholder({ past }: State, ref: ResourceRef): string {
  if (past === null) return 'Loading…'
  return 'id' in ref ? "It didn't exist at this time, or wasn't recorded" : 'Not recorded at this time'
}

const formatProblem = (problem: EngineProblem): string =>
  problem.kind === 'http' && problem.status === 404
    ? `Not found: ${problem.message}`
    : `Loading failed: ${explainEngineProblem(problem)}`

/** Three refresh intervals. */
const STALE_AFTER_MS = 15_000
const MAX_PROBLEM_ROWS = 3

/** The height of a list with its footer. It keeps its whole area until the first answer, so that nothing flickers. */
export function measureWithStatus(
  state: State,
  panel: PanelDefinition,
  ref: ResourceRef | undefined,
  area: Area,
): number {
  const { receivedAt = null, problem = null } = (ref && findResource(state, ref)) ?? {}
  return receivedAt === null ? area.height : measureList(state, panel) + (problem === null ? 0 : MAX_PROBLEM_ROWS)
}
