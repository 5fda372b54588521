import { formatShortDuration, SHORT_DURATION_WIDTH } from '../../../basics/durations.ts'
import { memoize } from '../../../basics/memoize.ts'
import { listNames } from '../../../basics/name-lists.ts'
import { type Row, span } from '../../../text/row.ts'
import { QUIET } from '../../../text/theme/theme.ts'
import type { Area } from '../../components/area.ts'
import { drawLevel } from '../../components/level.ts'
import type { State } from '../../state/state.ts'
import { typesetterOf } from '../../state/typesetting.ts'
import { shareFairly } from '../panels/layout.ts'
import type { ProblemGroup } from '../problems/problem-groups.ts'
import { type ListedProblem, listProblems } from '../problems/problem-list.ts'
import { problemLook } from '../problems/problems.ts'

/** The lines of each problem, at least one. Spare lines continue the causes, and name the services of a group. */
export function drawProblems(
  state: State,
  problems: readonly ProblemGroup[],
  { width, height }: Area,
): readonly (readonly Row[])[] {
  const { measure } = typesetterOf(state)
  const shortNames = problems.filter(problem => hasShortName(state, problem, width))
  const nameWidth = Math.max(0, ...shortNames.map(({ name }) => measure(name)))
  const draw = (problem: ProblemGroup, lines: number) =>
    drawProblem(state, problem, nameWidth, { width, height: lines })
  const shares = shareFairly(
    problems.map(problem => draw(problem, height).length),
    height,
  )
  return problems.map((problem, index) => draw(problem, shares[index] ?? 1))
}

/** The lines for a problem's name and the start of its cause. `hasMembers`: also for all services of a group. */
export function measureProblem(state: State, problem: ProblemGroup, area: Area, hasMembers: boolean): number {
  if (problem.members === undefined) return hasShortName(state, problem, area.width) ? 1 : 2
  return hasMembers ? drawProblem(state, problem, 0, area).length : 2
}

/** Short names form a column beside the causes. */
const hasShortName = (state: State, { name, members }: ProblemGroup, width: number): boolean =>
  members === undefined && typesetterOf(state).measure(name) <= Math.max(MIN_NAME_WIDTH, width * 0.4)

function drawProblem(state: State, problem: ProblemGroup, nameWidth: number, area: Area): readonly Row[] {
  const { measure, fit, fitDomain, shorten, wrap } = typesetterOf(state)
  const { width, height } = area
  const { text, age } = problem.explain(state)
  const time = age === null ? '' : `${formatShortDuration(age.ms)}${age.isMinimum ? '+' : ''}`
  const cause = [span(text.slice(0, MAX_CAUSE_LENGTH))]
  const look = problemLook(problem)
  /** Wraps the cause beside `start`. */
  const drawBeside = (start: Row, maxRows: number) => {
    const room = width - measure(start)
    return wrap(fitDomain(cause, room), room, { maxRows }).map((line, index) => [
      ...(index === 0 ? start : [span(' '.repeat(measure(start)))]),
      ...line,
    ])
  }
  // The causes begin in the same column at every age.
  const ageCell = span(` ${time.padStart(AGE_WIDTH)}  `, QUIET)
  if (hasShortName(state, problem, width))
    return drawBeside([drawLevel(look), span(' '), ...fit([span(problem.name, look)], nameWidth), ageCell], height)
  const { members } = problem
  const maxNameWidth = width - INDENT.text.length - measure([ageCell]) - (height > 1 ? 0 : MIN_CAUSE_WIDTH)
  const name = members === undefined ? shorten(namesOf(listProblems(state)), maxNameWidth)(problem.name) : problem.name
  const head = [drawLevel(look, name), span(time === '' ? '  ' : `  ${time}  `, QUIET)]
  const whole = fitDomain([...head, ...cause], width)
  const lines =
    height === 1 || measure(whole) + AGE_WIDTH - time.length <= width
      ? [whole]
      : [fitDomain(head, width), ...drawBeside([INDENT], height - 1)]
  return [...lines, ...drawMembers(state, members ?? [], { width, height: height - lines.length })]
}

/** As many whole names as fit, and the number of the others. */
function drawMembers(state: State, names: readonly string[], { width, height }: Area): readonly Row[] {
  const { wrap } = typesetterOf(state)
  let fitting: readonly Row[] = []
  for (let count = 1; count <= names.length; count++) {
    const lines = wrap([span(listNames(names, count))], width - INDENT.text.length)
    // The last name may be shorter than "and 1 more".
    if (lines.length > height + 1) break
    if (lines.length <= height) fitting = lines
  }
  return fitting.map(line => [INDENT, ...line])
}

const namesOf = memoize((problems: readonly ListedProblem[]) => problems.map(({ name }) => name))

const INDENT = span('  ')
const MIN_NAME_WIDTH = 16
const MIN_CAUSE_WIDTH = 20
const AGE_WIDTH = SHORT_DURATION_WIDTH + '+'.length
/** Errors can have thousands of characters. */
const MAX_CAUSE_LENGTH = 1_000
