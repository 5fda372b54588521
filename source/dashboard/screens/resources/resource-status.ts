import { formatShortDuration } from '../../../basics/durations.ts'
import type { ResourceRef } from '../../../swarm/api/references.ts'
import { type EngineProblem, explainEngineProblem } from '../../../swarm/connection/engine-problem.ts'
import { type Row, span, wrapText } from '../../components/text/row.ts'
import { DANGER, glyphsOf, type Looks, QUIET, WARNING } from '../../components/theme/theme.ts'
import { findResource } from '../../state/resource.ts'
import type { State } from '../../state/state.ts'

/** The state of data that a screen reads in addition to the regular readings. */
export type ResourceStatus = {
  /** For an empty list that has no data yet. `null` once there is a response. */
  readonly placeholder: string | null
  /** The age of stale data. */
  readonly age: Row
  /** Why the last request failed. */
  readonly problem: readonly Row[]
}

/** `width`: for the lines of the problem. */
export function resourceStatus(state: State, ref: ResourceRef, width: number, looks: Looks): ResourceStatus {
  const { receivedAt = null, problem = null } = findResource(state, ref) ?? {}
  const age = receivedAt === null ? 0 : state.now - receivedAt
  const { warning } = glyphsOf(looks)
  const problemText = problem === null ? '' : `${warning} ${formatProblem(problem)}`
  return {
    placeholder: receivedAt !== null ? null : problem === null ? formatPlaceholder(state, ref) : 'No data',
    age:
      age < STALE_AFTER_MS ? [] : [span(`data is ${formatShortDuration(age)} old`, problem === null ? QUIET : WARNING)],
    problem:
      problemText === ''
        ? []
        : wrapText(problemText, width, looks)
            .slice(0, MAX_PROBLEM_ROWS)
            .map(line => [span(line, DANGER)]),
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
