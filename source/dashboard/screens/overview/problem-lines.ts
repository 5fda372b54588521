import { sum } from '../../../basics/amounts.ts'
import { takeCells } from '../../../basics/cells.ts'
import { formatShortDuration, SHORT_DURATION_WIDTH } from '../../../basics/durations.ts'
import { memoize } from '../../../basics/memoize.ts'
import { listNames } from '../../../basics/name-lists.ts'
import { findReasonStart } from '../../../swarm/logs/find-error-line.ts'
import { type Row, span, textOfRow } from '../../../text/row.ts'
import { QUIET } from '../../../text/theme/theme.ts'
import type { Area } from '../../components/area.ts'
import { drawLevel } from '../../components/level.ts'
import type { State } from '../../state/state.ts'
import { typesetterOf } from '../../state/typesetting.ts'
import { shareFairly } from '../panels/layout.ts'
import { type FailureText, listLeads } from '../problems/cause.ts'
import type { ProblemGroup } from '../problems/problem-groups.ts'
import { type ListedProblem, listProblems } from '../problems/problem-list.ts'
import { problemLook } from '../problems/problems.ts'

/** The lines of each problem, at least one. Spare lines continue the causes, name the services of a group, and then add guesses. */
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
  const drawn = problems.map((problem, index) => draw(problem, (needed[index] ?? 1) + (spare[index] ?? 0)))
  let left = height - sum(drawn.map(({ length }) => length))
  return problems.map((problem, index) => {
    const guess = drawGuess(state, problem, nameWidth, { width, height: left })
    left -= guess.length
    return [...(drawn[index] ?? []), ...guess]
  })
}

/** Is left out unless it fits as a whole. It begins in the column of the causes. */
function drawGuess(state: State, problem: ProblemGroup, nameWidth: number, { width, height }: Area): readonly Row[] {
  const { guess = '' } = problem.explain(state)
  if (guess === '' || problem.members !== undefined) return []
  const indent = hasShortName(state, problem, width) ? span(' '.repeat(nameWidth + SIGN_AND_AGE_WIDTH)) : INDENT
  const lines = typesetterOf(state).wrap([span(guess, QUIET)], width - indent.text.length)
  return lines.length <= height ? lines.map(line => [indent, ...line]) : []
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
function drawFailure(state: State, start: Row, failure: FailureText, area: Area): readonly Row[] {
  const { measure } = typesetterOf(state)
  const { width, height } = area
  const { reason } = failure
  const leads = listLeads(failure)
  const [lead] = leads
  const room = width - measure(start)
  const reasonWidth = measure(toRow(reason))
  const chooseLead = (cells: number): string => leads.find(one => measure(one) + cells <= room) ?? leads[2]
  const isQuote = failure.exit !== undefined
  const shorten = (rest: Area): string => (isQuote ? shortenQuote(state, reason, rest) : reason)
  const besideReason = chooseLead(Math.min(reasonWidth, MIN_REASON_WIDTH))
  if (height === 1)
    return drawBeside(state, start, besideReason + shorten({ width: room - measure(besideReason), height }), area)
  const flowing = drawBeside(state, start, lead + reason, { width, height: height + 1 })
  const isWhole = flowing.length <= (reasonWidth <= room ? 1 : height)
  if (isWhole || (lead === '' && room >= Math.min(reasonWidth, MIN_REASON_WIDTH)))
    return drawBeside(state, start, lead + reason, area)
  const below = reasonWidth <= room ? span(' '.repeat(measure(start))) : INDENT
  const rest = { width: width - below.text.length, height: height - 1 }
  return [
    ...drawBeside(state, start, isQuote ? chooseLead(-' '.length) : lead, { width, height: 1 }),
    ...drawBeside(state, [below], shorten(rest), { width, height: rest.height }),
  ]
}

/** Cuts a line of the log in its middle. Its end is cut too if the words of the reason would be lost otherwise. */
function shortenQuote(state: State, quote: string, { width, height }: Area): string {
  const { wrap, keepEnd, measure, toVisible, glyphs } = typesetterOf(state)
  const text = toVisible(quote)
  const lines = wrap(toRow(text), width).map(textOfRow)
  if (lines.length <= height) return text
  const reasonAt = findReasonStart(text)
  const startShare = reasonAt < 0.4 * width ? 0.7 : 0.25
  const start =
    height > 1 ? `${lines.slice(0, height - 1).join(' ')} ` : takeCells(text, Math.floor(startShare * width))
  const left = height > 1 ? width : width - measure(start)
  const reason = text.slice(reasonAt)
  const staysInSight = reasonAt < start.length || measure(reason) < left
  return start + (staysInSight ? keepEnd(text, left) : glyphs.cut + reason)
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
