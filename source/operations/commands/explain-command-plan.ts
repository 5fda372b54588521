import { stripVTControlCharacters } from 'node:util'
import { formatMemory } from '../../basics/amounts.ts'
import { A_MOMENT, formatRoughDuration, formatShortDuration } from '../../basics/durations.ts'
import { LIMITS } from '../../basics/limits.ts'
import { formatAlternatives, formatList, formatNames, MAX_SHOWN_NAMES } from '../../basics/name-lists.ts'
import { compareNaturally, formatCount } from '../../basics/text.ts'
import { formatImage, formatPinnedImage } from '../../swarm/cluster/docker-format.ts'
import { MASK } from '../../swarm/masking/masking.ts'
import type { Consequence } from '../consequences/consequence.ts'
import { formatTolerance, formatToleranceChange } from '../consequences/tolerance.ts'
import {
  type CommandPlan,
  hasError,
  isAffected,
  judgePlan,
  MAX_SIMULATED_MS,
  PLANNED_KINDS,
  type PlannedField,
  type PlannedObject,
  type PlannedSlot,
  type PlannedTasks,
} from './command-plan.ts'

/** A plan in words, for the terminal, for Markdown and for the question of the dashboard. Texts are untrusted. */
type PlanText = {
  readonly entries: readonly PlanEntry[]
  /** `4 services unchanged`; `''` if the command sends no unchanged object. */
  readonly unchanged: string
  /** The duration and the quorum are missing if the plan has failed: `explainFailure` has the reasons. */
  readonly notes: readonly PlanLine[]
}

/** One object. `name` includes the kind, except for services: `network shop_inner`. */
export type PlanEntry = {
  readonly sign: '+' | '~' | '-' | '✗' | '!'
  readonly name: string
  readonly lines: readonly PlanLine[]
}

/** `hasCommand`: the text contains arguments of a container, which files must not. */
export type PlanLine = Pick<Consequence, 'weight' | 'text'> & { readonly hasCommand?: true }

export function explainCommandPlan(plan: CommandPlan): PlanText {
  const isShown = (object: PlannedObject) => isAffected(object) || object.problems.length > 0
  const unchanged = Map.groupBy(
    plan.objects.filter(object => !isShown(object)),
    ({ kind }) => kind,
  )
  const counts = PLANNED_KINDS.flatMap(kind => {
    const count = unchanged.get(kind)?.length
    return count === undefined ? [] : formatCount(count, kind)
  })
  return {
    entries: plan.objects.filter(isShown).map(explainObject),
    unchanged: counts.length === 0 ? '' : `${formatList(counts)} unchanged`,
    notes: [...(judgePlan(plan) === 'failed' ? [] : summarise(plan)), ...(plan.hasLeftProcess ? [LEFT_PROCESS] : [])],
  }
}

function explainObject(object: PlannedObject): PlanEntry {
  const { problems } = object
  const problemLines = problems.map(
    ({ severity, text }): PlanLine => ({ weight: severity === 'error' ? 'danger' : 'warning', text }),
  )
  return {
    sign: hasError(object) ? '✗' : isAffected(object) ? SIGNS[object.change] : '!',
    name: formatObjectName(object),
    lines: [
      ...problemLines.filter(({ weight }) => weight === 'danger'),
      ...explainChange(object).filter(({ text }) => text !== ''),
      ...problemLines.filter(({ weight }) => weight !== 'danger'),
    ],
  }
}

export const formatObjectName = ({ kind, name }: PlannedObject): string =>
  kind === 'service' ? name : kind === 'swarm' ? kind : `${kind} ${name}`

const SIGNS = {
  created: '+',
  temporary: '+',
  changed: '~',
  unchanged: '~',
  refused: '!',
  removed: '-',
} as const satisfies Record<PlannedObject['change'], PlanEntry['sign']>

function explainChange({ change, fields, tasks }: PlannedObject): readonly PlanLine[] {
  const line = (...parts: readonly string[]): PlanLine => ({ weight: 'info', text: parts.filter(Boolean).join(', ') })
  switch (change) {
    case 'created': {
      const image = fields.find(({ name }) => name === 'image')?.to
      const started = formatStarted(tasks?.slots ?? [], 'replica', '')
      return [image == null ? line('created') : line(`image ${shortenImage(image, '')}`, started)]
    }
    case 'temporary':
      return [line('created and removed again')]
    case 'removed':
      return [line('removed', formatStopped(tasks?.slots ?? []))]
    default: {
      const shown = fields.filter(({ name }) => name !== STACK_IMAGE_LABEL)
      const hasCommand = shown.some(({ name }) => COMMAND_FIELDS.has(name))
      const settings = line(...(shown.length === 0 ? fields : shown).map(formatField))
      return [hasCommand ? { ...settings, hasCommand } : settings, line(...(tasks === null ? [] : formatTasks(tasks)))]
    }
  }
}

/** `docker stack deploy` repeats the image in this label. */
const STACK_IMAGE_LABEL = 'label com.docker.stack.image'
const COMMAND_FIELDS: ReadonlySet<string> = new Set(['command', 'arguments', 'health check test'])

/** `image api:1.9 → api:2.0`, `environment LEVEL changed`, `constraint node.role==worker added`. */
function formatField({ name, from, to }: PlannedField): string {
  if (from === null) return to === '' || to === MASK ? `${name} added` : `${name} → ${to}`
  if (to === null) return `${name} removed${from === '' || from === MASK ? '' : ` (was ${from})`}`
  if (from === to || from === MASK || to === MASK) return `${name} changed`
  return name === 'image' ? `image ${shortenImage(from, to)} → ${shortenImage(to, from)}` : `${name} ${from} → ${to}`
}

/** Keeps the start of the digest only if nothing else tells the two images apart. */
const shortenImage = (image: string, other: string): string =>
  formatImage(image) === formatImage(other) ? formatPinnedImage(image) : formatImage(image)

/** `6 tasks replaced`, `2 at a time`, `about 1 min 20 s`, `at least 5 running`. */
function formatTasks({ slots, parallelism, lowestRunning, durationMs }: PlannedTasks): readonly string[] {
  const moved = slots.filter(({ change }) => change === 'moved')
  const count = moved.length + slots.filter(({ change }) => change === 'replaced').length
  const route = `from ${formatNames(listNodes(moved, 'from'))} to ${formatPlaces(moved)}`
  const replaced =
    moved.length === count
      ? [`${formatCount(count, 'task')} moved ${route}`]
      : [`${formatCount(count, 'task')} replaced`, moved.length === 0 ? '' : `${moved.length} of them moved ${route}`]
  const duration = formatRoughDuration(durationMs)
  return [
    ...(count === 0 ? [] : replaced),
    formatStarted(slots, 'task', parallelism === null ? ' added' : ' started'),
    formatStopped(slots),
    count < 2 || parallelism === null ? '' : parallelism === 0 ? 'all at once' : `${parallelism} at a time`,
    count === 0 || duration === A_MOMENT ? '' : `about ${duration}`,
    count === 0 || lowestRunning === 0 ? '' : `at least ${lowestRunning} running`,
  ]
}

function formatStarted(slots: readonly PlannedSlot[], noun: string, verb: string): string {
  const started = slots.filter(({ change }) => change === 'started')
  return started.length === 0 ? '' : `${formatCount(started.length, noun)}${verb} on ${formatPlaces(started)}`
}

function formatStopped(slots: readonly PlannedSlot[]): string {
  const count = slots.filter(({ change }) => change === 'stopped').length
  return count === 0 ? '' : `${formatCount(count, 'task')} ${count === 1 ? 'stops' : 'stop'}`
}

/** `w1, w3`, or `w1, w2 or w3` if Swarm chooses between more nodes than there are tasks. */
function formatPlaces(slots: readonly PlannedSlot[]): string {
  const names = listNodes(slots, 'to')
  const isChance = names.length > slots.length
  if (names.length > MAX_SHOWN_NAMES) return `${names.slice(0, 3).join(', ')} ${isChance ? 'or' : 'and'} other nodes`
  return isChance ? formatAlternatives(names) : names.join(', ')
}

const listNodes = (slots: readonly PlannedSlot[], side: 'from' | 'to'): readonly string[] =>
  [...new Set(slots.flatMap(slot => slot[side]))].toSorted(compareNaturally)

/** The reasons why a plan does not show all that the command would do. Each is a sentence. Empty if it does. */
export function explainFailure(plan: CommandPlan): readonly string[] {
  const { exitCode, exceededLimit, requestCount, unansweredRequests, refusedCalls, registryCalls } = plan
  const swarmCalls = refusedCalls.filter(call => !registryCalls.includes(call))
  const reasons = [
    ...(exceededLimit === null ? [] : [LIMIT_TEXTS[exceededLimit]]),
    ...(registryCalls.length === 0
      ? []
      : [
          `Refused to run ${formatList(registryCalls)}, which could change a registry: leave such commands out of the plan`,
        ]),
    ...(swarmCalls.length === 0
      ? []
      : [`Refused to run ${formatList(swarmCalls)}, which could reach the real swarm: call plain docker instead`]),
    ...(unansweredRequests.length === 0
      ? []
      : [`The copy can't answer ${unansweredRequests.join(', ')}: leave such commands out of the plan`]),
  ]
  if (reasons.length > 0) return reasons
  if ((exitCode ?? 0) !== 0) return [`The command failed with exit code ${exitCode}: see its output`]
  return requestCount > 0
    ? []
    : ['The copy received no request, so nothing was planned: the command must reach Docker through DOCKER_HOST']
}

const LIMIT_TEXTS: Readonly<Record<NonNullable<CommandPlan['exceededLimit']>, string>> = {
  output: `The command printed more than ${formatMemory(LIMITS.programs.planned.bytes)} and was stopped: make it print less`,
  time: `The command ran for ${formatShortDuration(LIMITS.programs.planned.ms)} and was stopped: leave its slow steps out of the plan`,
  requests: `The command sent more than ${formatMemory(LIMITS.plannedRequestBytes)} to the copy and was stopped: check it for an endless loop`,
}

const LEFT_PROCESS: PlanLine = {
  weight: 'warning',
  text: 'A process that the command started still runs, without the guards of the plan: end it yourself',
}

function summarise(plan: CommandPlan): readonly PlanLine[] {
  const { quorum, isSettled, durationMs, exitCode, objects } = plan
  const { before, after } = quorum
  const isSame = before.members === after.members && before.reachable === after.reachable
  const change = after.canLose < 0 ? formatTolerance(after) : formatToleranceChange(before, after)
  const managers = isSame ? `unchanged, ${formatTolerance(after)}` : change
  const quorumLine: PlanLine = { weight: 'info', text: `Quorum: ${managers}` }
  const duration = formatRoughDuration(durationMs)
  if (!isSettled) {
    const waits = exitCode === null ? ', and the command still waits for it' : ''
    const time = durationMs === MAX_SIMULATED_MS ? 'one simulated hour' : `${duration} of simulated time`
    return [{ weight: 'danger', text: `Stopped after ${time}: the swarm has not settled${waits}` }, quorumLine]
  }
  if (exitCode === null) {
    const text =
      'Stopped: the command waits for something that does not happen on the copy. Its later steps are not planned'
    return [{ weight: 'danger', text }, quorumLine]
  }
  if (!objects.some(isAffected)) return [{ weight: 'info', text: 'Nothing changes' }]
  return [{ weight: 'info', text: `Takes ${duration === A_MOMENT ? '' : 'about '}${duration}` }, quorumLine]
}

export const UNKNOWNS_TITLE = "The plan can't predict:"

/** Leaves out colours and repeated lines. Without a terminal, the docker CLI prints its progress again and again. */
export function listOutputLines({ output }: Pick<CommandPlan, 'output'>): readonly string[] {
  const lines = stripVTControlCharacters(output)
    .split(/\r?\n|\r/)
    .map(line => line.replaceAll('\t', '  ').trimEnd())
  return lines.filter((line, index) => line !== '' && line !== lines[index - 1])
}
