import { formatMemory } from '../../basics/amounts.ts'
import { formatRoughDuration, formatShortDuration } from '../../basics/durations.ts'
import { LIMITS } from '../../basics/limits.ts'
import { formatNames } from '../../basics/name-lists.ts'
import { shortenText } from '../../basics/text.ts'
import {
  DAEMON_ERROR,
  findLastError,
  isIgnoredAddressNotice,
  isIgnoredKeyNotice,
  listMessages,
} from '../../swarm/masking/docker-output.ts'
import { rankColour } from '../consequences/consequence.ts'
import type { RiskKind } from '../risks/risk-kinds.ts'
import {
  type CommandPlan,
  judgePlan,
  MAX_SIMULATED_MS,
  type PlanAdvice,
  type PlannedObject,
  type PlannedProblem,
} from './command-plan.ts'
import { formatObjectName } from './explain-planned-object.ts'

/** An error or a warning of a plan. `names`: the objects that have it; empty if it concerns the whole command. */
export type PlanTrouble = {
  /** A danger is an error, and decides the exit code. */
  readonly weight: 'danger' | 'warning'
  /** Decides the colour. */
  readonly kind?: RiskKind
  readonly names: readonly string[]
  readonly text: string
  /** The text is from the command's output, which files must not contain. */
  readonly isOutput?: true
  /** A question shows it without a colour. */
  readonly isNote?: true
}

/**
 * Red entries come first. Within a colour: the cause of a failure, the errors, the warnings and the advice. Objects with
 * the same text share an entry. Texts are untrusted.
 */
export function listTrouble(plan: CommandPlan): readonly PlanTrouble[] {
  const problems = plan.objects.flatMap(object =>
    object.problems
      .filter(({ isExisting }) => !isExisting || !plan.advice.some(advice => isExistingProblemOf(advice, object)))
      .map(problem => ({ ...problem, names: [formatObjectName(object)] })),
  )
  const select = (isMeant: (problem: PlannedProblem) => boolean): readonly PlanTrouble[] =>
    problems.filter(isMeant).map(({ severity, risk, names, text }) => ({
      weight: severity === 'error' ? 'danger' : 'warning',
      ...(risk && { kind: risk.kind }),
      names,
      text,
    }))
  const all = [
    ...select(isFatalRefusal),
    ...(judgePlan(plan) === 'failed' ? explainCause(plan) : []),
    ...select(problem => problem.severity === 'error' && !isFatalRefusal(problem)),
    ...listDoubts(plan).map(toError),
    ...select(({ severity, kind }) => severity === 'warning' && kind === 'data'),
    ...select(({ severity, kind }) => severity === 'warning' && kind !== 'data'),
    ...explainAdvice(plan),
  ].toSorted((one, other) => rankColour(other) - rankColour(one))
  return [...Map.groupBy(all, ({ weight, text }) => `${weight} ${text}`).values()].flatMap(([first, ...others]) =>
    first === undefined
      ? []
      : {
          ...first,
          names: [...new Set([first, ...others].flatMap(({ names }) => names))],
          text: shortenText(first.text, MAX_TEXT_LENGTH),
        },
  )
}

const MAX_TEXT_LENGTH = 500

const isExistingProblemOf = ({ kind, services }: PlanAdvice, { name }: PlannedObject): boolean =>
  kind === 'existing-problem' && services.includes(name)

/** `api: no task runs for 4 s`. Several names follow the text, so that a reader can skip them. */
export const formatTrouble = ({ names, text }: PlanTrouble, maxNames: number): string =>
  names.length < 2 ? [...names, text].join(': ') : `${text} · ${formatNames(names, maxNames)}`

/** The problems of a large swarm must not bury those of the command. */
function explainAdvice(plan: CommandPlan): readonly PlanTrouble[] {
  const elsewhere = plan.advice.filter(
    advice => advice.kind === 'existing-problem' && !plan.objects.some(object => isExistingProblemOf(advice, object)),
  )
  const folded = new Set(elsewhere.slice(MAX_PROBLEMS_ELSEWHERE))
  const hidden = new Set(judgePlan(plan) === 'failed' ? elsewhere : [])
  return plan.advice
    .filter(advice => !hidden.has(advice))
    .map(advice => ({
      weight: 'warning',
      names: advice.services,
      text: folded.has(advice) ? 'already failing or waiting' : advice.text,
      ...(isHarmlessAdvice(advice) && { isNote: true }),
    }))
}

/** Whether the advice is about the stack file, and not about a harm that this deploy does. */
export const isHarmlessAdvice = ({ kind }: PlanAdvice): boolean => kind === 'ignored-key' || kind === 'unpinned-volume'

const MAX_PROBLEMS_ELSEWHERE = 5

/** The reasons to doubt a plan whose command has not failed. */
export const listDoubts = (plan: CommandPlan): readonly string[] =>
  judgePlan(plan) === 'failed' ? [] : explainStop(plan)

/** The lines of the output that the plan does not replace. */
export function listUnplannedOutput({ output, advice, objects, exitCode }: CommandPlan): readonly string[] {
  const isInAdvice = (line: string): boolean =>
    advice.some(
      ({ kind }) =>
        (kind === 'ignored-key' && isIgnoredKeyNotice(line)) ||
        (kind === 'ignored-address' && isIgnoredAddressNotice(line)),
    )
  // The docker CLI prints the names of the objects that it changes. The trouble has its error.
  const repeated = new Set([...objects.map(({ name }) => name), exitCode ? findLastError(output) : ''])
  return listMessages(output)
    .filter(line => !repeated.has(line) && !isInAdvice(line))
    .map(line => shortenText(line, MAX_TEXT_LENGTH))
}

const toError = (text: string): PlanTrouble => ({ weight: 'danger', names: [], text })

const isFatalRefusal = ({ kind, severity }: PlannedProblem): boolean => kind === 'refused' && severity === 'error'

/** Empty if the command has ended with a refusal of the swarm. */
function explainCause(plan: CommandPlan): readonly PlanTrouble[] {
  const error = findLastError(plan.output)
  if (explainGuards(plan).length > 0 || (plan.exitCode ?? 0) === 0) return explainIncompletePlan(plan).map(toError)
  const isRefused = plan.objects.some(({ problems }) => problems.some(isFatalRefusal))
  if (isRefused && (error === '' || error.includes(DAEMON_ERROR))) return []
  if (error === '') return [toError(`The command failed with exit code ${plan.exitCode}, without a message`)]
  const advice = WRONG_ENCODING.test(error) ? '; save the stack file as UTF-8' : ''
  return [{ ...toError(`${error}${advice} (exit code ${plan.exitCode})`), isOutput: true }]
}

/** The docker CLI's errors for Latin-1, and for UTF-16 without a byte-order mark. */
const WRONG_ENCODING = /yaml: .*(?:UTF-8|control characters are not allowed)/

function explainStop({ isSettled, durationMs, exitCode }: CommandPlan): readonly string[] {
  if (isSettled) return exitCode === null ? [WAITS_IN_VAIN] : []
  const waits = exitCode === null ? ', and the command still waits for it' : ''
  const time =
    durationMs === MAX_SIMULATED_MS ? 'one simulated hour' : `${formatRoughDuration(durationMs)} of simulated time`
  return [`Stopped after ${time}: the swarm has not settled${waits}`]
}

const WAITS_IN_VAIN = 'Stopped: the command waits for something that does not happen on the copy'

/** The reasons why a plan does not show all that the command would do. Each is a sentence. Empty if it does. */
export function explainIncompletePlan(plan: CommandPlan): readonly string[] {
  const reasons = explainGuards(plan)
  if (reasons.length > 0) return reasons
  if ((plan.exitCode ?? 0) !== 0) return [`The command failed with exit code ${plan.exitCode}: see its output`]
  return plan.requestCount > 0 ? [] : ['The command sent no request to the copy, so nothing was planned']
}

function explainGuards({ exceededLimit, unansweredRequests }: CommandPlan): readonly string[] {
  if (exceededLimit !== null) return [LIMIT_TEXTS[exceededLimit]]
  if (unansweredRequests.length === 0) return []
  return [`The copy can't answer ${unansweredRequests.join(', ')}: run this command without a plan`]
}

const LIMIT_TEXTS: Readonly<Record<NonNullable<CommandPlan['exceededLimit']>, string>> = {
  output: `The command printed more than ${formatMemory(LIMITS.programs.planned.bytes)} and was stopped: add --quiet`,
  time: `The command ran for ${formatShortDuration(LIMITS.programs.planned.ms)} and was stopped: check its input and its registry`,
}
