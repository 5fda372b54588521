import { sum } from '../../../basics/amounts.ts'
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
import type { FailureText } from '../problems/cause.ts'
import type { ProblemGroup } from '../problems/problem-groups.ts'
import { type ListedProblem, listProblems } from '../problems/problem-list.ts'
import { problemLook } from '../problems/problems.ts'

/** The lines of each problem, at least one. Spare lines continue the causes, and name the services of a group. */
export function drawProblems(state: State, problems: readonly ProblemGroup[], area: Area): readonly (readonly Row[])[] {
  const { width, height } = area
  const nameWidth = measureNames(state, problems, width)
  const draw = (problem: ProblemGroup, lines: number) =>
    drawProblem(state, problem, nameWidth, { width, height: lines })
  const needed = shareFairly(measureProblemRows(state, problems, area, false), height)
  const spare = shareFairly(
    problems.map((problem, index) => Math.max(0, draw(problem, height).length - (needed[index] ?? 0))),
    height - sum(needed),
  )
  return problems.map((problem, index) => draw(problem, (needed[index] ?? 1) + (spare[index] ?? 0)))
}

/**
 * The lines for each problem's name and the start of its cause. A failure that does not fit gets two. `hasMembers`: also for
 * all services of a group.
 */
export function measureProblemRows(
  state: State,
  problems: readonly ProblemGroup[],
  area: Area,
  hasMembers: boolean,
): readonly number[] {
  const room = area.width - measureNames(state, problems, area.width) - SIGN_AND_AGE_WIDTH
  return problems.map(problem => {
    if (problem.members !== undefined) return hasMembers ? drawProblem(state, problem, 0, area).length : 2
    const { text, failure } = problem.explain(state)
    const isCut = failure !== undefined && typesetterOf(state).measure(toRow(text)) > room
    return hasShortName(state, problem, area.width) && !isCut ? 1 : 2
  })
}

const measureNames = (state: State, problems: readonly ProblemGroup[], width: number): number =>
  Math.max(0, ...problems.map(one => (hasShortName(state, one, width) ? typesetterOf(state).measure(one.name) : 0)))

const toRow = (words: string): Row => [span(words.slice(0, MAX_CAUSE_LENGTH))]

/** Short names form a column beside the causes. */
const hasShortName = (state: State, { name, members }: ProblemGroup, width: number): boolean =>
  members === undefined && typesetterOf(state).measure(name) <= Math.max(MIN_NAME_WIDTH, width * 0.4)

function drawProblem(state: State, problem: ProblemGroup, nameWidth: number, area: Area): readonly Row[] {
  const { measure, fit, fitDomain, shorten } = typesetterOf(state)
  const { width, height } = area
  const { text, age, failure } = problem.explain(state)
  const time = age === null ? '' : `${formatShortDuration(age.ms)}${age.isMinimum ? '+' : ''}`
  const look = problemLook(problem)
  // The causes begin in the same column at every age.
  const ageCell = span(` ${time.padStart(AGE_WIDTH)}  `, QUIET)
  if (hasShortName(state, problem, width)) {
    const start = [drawLevel(look), span(' '), ...fit([span(problem.name, look)], nameWidth), ageCell]
    return failure === undefined ? drawBeside(state, start, text, area) : drawFailure(state, start, failure, area)
  }
  const { members } = problem
  const maxNameWidth = width - INDENT.text.length - measure([ageCell]) - (height > 1 ? 0 : MIN_CAUSE_WIDTH)
  const name = members === undefined ? shorten(namesOf(listProblems(state)), maxNameWidth)(problem.name) : problem.name
  const head = [drawLevel(look, name), span(time === '' ? '  ' : `  ${time}  `, QUIET)]
  if (failure !== undefined && members === undefined) return drawFailure(state, head, failure, area)
  const whole = fitDomain([...head, ...toRow(text)], width)
  const lines =
    height === 1 || measure(whole) + AGE_WIDTH - time.length <= width
      ? [whole]
      : [fitDomain(head, width), ...drawBeside(state, [INDENT], text, { width, height: height - 1 })]
  return [...lines, ...drawMembers(state, members ?? [], { width, height: height - lines.length })]
}

/** Wraps the words beside `start`. */
function drawBeside(state: State, start: Row, words: string, { width, height }: Area): readonly Row[] {
  const { measure, fitDomain, wrap } = typesetterOf(state)
  const room = width - measure(start)
  return wrap(fitDomain(toRow(words), room), room, { maxRows: height }).map((line, index) => [
    ...(index === 0 ? start : [span(' '.repeat(measure(start)))]),
    ...line,
  ])
}

/**
 * The reason of a failure begins in the second row if it then needs no line break, or would be cut otherwise. In a single row, the
 * words before it become fewer.
 */
function drawFailure(state: State, start: Row, { lead, shortLead, reason }: FailureText, area: Area): readonly Row[] {
  const { measure } = typesetterOf(state)
  const { width, height } = area
  const room = width - measure(start)
  const reasonWidth = measure(toRow(reason))
  const showsEnough = measure(lead) + Math.min(reasonWidth, MIN_REASON_WIDTH) <= room
  if (height === 1) return drawBeside(state, start, (showsEnough ? lead : shortLead) + reason, area)
  const flowing = drawBeside(state, start, lead + reason, { width, height: height + 1 })
  const isWhole = flowing.length <= (reasonWidth <= room ? 1 : height)
  if (isWhole || (lead === '' && showsEnough)) return drawBeside(state, start, lead + reason, area)
  const below = reasonWidth <= room ? span(' '.repeat(measure(start))) : INDENT
  return [
    ...drawBeside(state, start, lead, { width, height: 1 }),
    ...drawBeside(state, [below], reason, { width, height: height - 1 }),
  ]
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
const SIGN_AND_AGE_WIDTH = '✗ '.length + AGE_WIDTH + '   '.length
/** 40 cells, and the sign that the text is cut. */
const MIN_REASON_WIDTH = 41
/** Errors can have thousands of characters. */
const MAX_CAUSE_LENGTH = 1_000
