import { parseBoolean, parseChance, parseMemory, parseNumber } from '../../basics/amounts.ts'
import { parseDuration, parseExactDuration } from '../../basics/durations.ts'
import { getField } from '../../basics/objects.ts'
import { MILLISECOND_NS } from '../../basics/time-units.ts'
import type { Labels } from '../../swarm/api/field.ts'
import { DEFAULT_BEHAVIOUR, IMAGE_SHELLS, type ImageBehaviour, type ImageShell, type Range } from './images.ts'

/** Prefix of service labels that set how the containers behave: `swarmtop.sim.<field>`. */
const LABEL_PREFIX = 'swarmtop.sim.'

type Field = {
  /** The expected format, for messages about an invalid value. */
  readonly expected: string
  /** Returns the changed behaviour, or `null` if the text is invalid. */
  readonly apply: (behaviour: ImageBehaviour, text: string) => ImageBehaviour | null
}

const RANGE_FORMAT = 'a duration like 250ms, 10s or 1m30s, or a range like 1s..4s'
const CHANCE_FORMAT = 'a chance from 0 to 1, like 0.25'
const IDLE_NANO_CPUS = 0.005e9
const EXITS_AT_ONCE = { chance: 1, afterMs: [0, 0], code: 0 } as const
const UNHEALTHY_AT_ONCE = { chance: 1, afterMs: [0, 0] } as const

/** The fields that change a container's behaviour, in a scenario's `images:` and in the labels of a service. */
export const BEHAVIOUR_FIELDS: Readonly<Record<string, Field>> = {
  pull: defineField(RANGE_FORMAT, parseRange, (behaviour, pullMs) => ({ ...behaviour, pullMs })),
  missing: defineField('true or false', parseBoolean, (behaviour, isMissing) => ({ ...behaviour, isMissing })),
  private: defineField('true or false', parseBoolean, (behaviour, isPrivate) => ({ ...behaviour, isPrivate })),
  create: defineField(RANGE_FORMAT, parseRange, (behaviour, createMs) => ({ ...behaviour, createMs })),
  /** The node rejects the task with this error. */
  'prepare-error': defineField('a sentence', parseText, (behaviour, prepareError) => ({ ...behaviour, prepareError })),
  start: defineField(RANGE_FORMAT, parseRange, (behaviour, startMs) => ({ ...behaviour, startMs })),
  /** The container does not start, and the engine reports this error. */
  'start-error': defineField('a sentence', parseText, (behaviour, startError) => ({ ...behaviour, startError })),
  /** The time from the stop signal to the exit. `never`: the process ignores the signal and is killed. */
  stop: defineField(`${RANGE_FORMAT}, or never`, parseRangeOrNever, (behaviour, stopMs) => ({
    ...behaviour,
    stopMs: stopMs === 'never' ? 'ignores-signal' : stopMs,
  })),
  /** The exit code after the stop signal. */
  'stop-code': defineField('a number from 0 to 255', parseExitCode, (behaviour, stopCode) => ({
    ...behaviour,
    stopCode,
  })),
  /** The container exits by itself after this time. */
  'exit-after': defineField(`${RANGE_FORMAT}, or never`, parseRangeOrNever, (behaviour, afterMs) => ({
    ...behaviour,
    exit: afterMs === 'never' ? null : { ...(behaviour.exit ?? EXITS_AT_ONCE), afterMs },
  })),
  'exit-code': defineField('a number from 0 to 255', parseExitCode, (behaviour, code) => ({
    ...behaviour,
    exit: { ...(behaviour.exit ?? EXITS_AT_ONCE), code },
  })),
  'exit-chance': defineField(CHANCE_FORMAT, parseChance, (behaviour, chance) => ({
    ...behaviour,
    exit: { ...(behaviour.exit ?? EXITS_AT_ONCE), chance },
  })),
  /** `exit,run`: the first container of the service exits by itself, the second keeps running, the third exits … */
  'exit-pattern': defineField('words exit and run, like exit,run', parsePattern, (behaviour, exitPattern) => ({
    ...behaviour,
    exit: behaviour.exit ?? EXITS_AT_ONCE,
    exitPattern,
  })),
  /** The health check passes after this time. */
  'healthy-after': defineField(RANGE_FORMAT, parseRange, (behaviour, healthyAfterMs) => ({
    ...behaviour,
    healthyAfterMs,
  })),
  /** The health check fails after this time. */
  'unhealthy-after': defineField(`${RANGE_FORMAT}, or never`, parseRangeOrNever, (behaviour, afterMs) => ({
    ...behaviour,
    unhealthy: afterMs === 'never' ? null : { ...(behaviour.unhealthy ?? UNHEALTHY_AT_ONCE), afterMs },
  })),
  'unhealthy-chance': defineField(CHANCE_FORMAT, parseChance, (behaviour, chance) => ({
    ...behaviour,
    unhealthy: { ...(behaviour.unhealthy ?? UNHEALTHY_AT_ONCE), chance },
  })),
  memory: defineField('an amount with a unit, like 256MiB', parseMemory, (behaviour, memoryBytes) => ({
    ...behaviour,
    memoryBytes,
  })),
  cpu: defineField('a number of CPUs like 0.25', parseNumber, (behaviour, cpus) => ({
    ...behaviour,
    nanoCpus: Math.round(cpus * 1e9),
  })),
  'request-cpu': defineField('a duration like 5ms or 0.8ms', parseNanoseconds, (behaviour, requestCpuNs) => ({
    nanoCpus: IDLE_NANO_CPUS,
    ...behaviour,
    requestCpuNs,
  })),
  size: defineField('an amount with a unit, like 1.2GiB', parseMemory, (behaviour, sizeBytes) => ({
    ...behaviour,
    sizeBytes,
  })),
  shell: defineField('bash, ash, sh or none', parseShell, (behaviour, shell) => ({ ...behaviour, shell })),
  log: defineField('lines of text', parseLines, (behaviour, lines) => ({
    ...behaviour,
    log: lines.length === 0 ? null : { everyMs: behaviour.log?.everyMs ?? [1_000, 1_000], lines },
  })),
  /** Written at the start. In all `log` fields, lines with the prefix `2> ` go to standard error. */
  'log-first': defineField('lines of text', parseLines, (behaviour, firstLines) => ({ ...behaviour, firstLines })),
  /** Written before the container exits by itself. */
  'log-last': defineField('lines of text', parseLines, (behaviour, lastLines) => ({ ...behaviour, lastLines })),
  'log-every': defineField(RANGE_FORMAT, parseRange, (behaviour, everyMs) => ({
    ...behaviour,
    log: { lines: behaviour.log?.lines ?? ['{n}'], everyMs },
  })),
}

/** Applies a service's labels to a behaviour. Invalid labels are ignored, since an engine accepts any label. */
export function applyBehaviourLabels(behaviour: ImageBehaviour, labels: Labels | null | undefined): ImageBehaviour {
  let result = behaviour
  for (const [label, text] of Object.entries(labels ?? {})) {
    if (label.startsWith(LABEL_PREFIX)) {
      result = findBehaviourField(label.slice(LABEL_PREFIX.length))?.apply(result, text) ?? result
    }
  }
  return result
}

/** Returns one sentence for each label that is ignored because its name or value is invalid. */
export function explainIgnoredLabels(labels: Labels | null | undefined): readonly string[] {
  return Object.entries(labels ?? {}).flatMap(([label, text]) => {
    if (!label.startsWith(LABEL_PREFIX)) return []
    const field = findBehaviourField(label.slice(LABEL_PREFIX.length))
    if (field === undefined) return [`label ${label} is ignored: use ${LABEL_PREFIX} with one of ${FIELD_NAMES}`]
    return field.apply(DEFAULT_BEHAVIOUR, text) === null
      ? [`label ${label}=${text} is ignored: use ${field.expected}`]
      : []
  })
}

const FIELD_NAMES = Object.keys(BEHAVIOUR_FIELDS).join(', ')

export function findBehaviourField(name: string): Field | undefined {
  return getField(BEHAVIOUR_FIELDS, name)
}

function defineField<T>(
  expected: string,
  parse: (text: string) => T | null,
  change: (behaviour: ImageBehaviour, value: T) => ImageBehaviour,
): Field {
  return {
    expected,
    apply: (behaviour, text) => {
      const value = parse(text.trim())
      return value === null ? null : change(behaviour, value)
    },
  }
}

function parseRange(text: string): Range | null {
  const [from = '', to = from, ...rest] = text.split('..')
  const [fromMs, toMs] = [parseDuration(from.trim()), parseDuration(to.trim())]
  return fromMs !== null && toMs !== null && rest.length === 0 && fromMs >= 0 && fromMs <= toMs ? [fromMs, toMs] : null
}

function parseRangeOrNever(text: string): Range | 'never' | null {
  return text.toLowerCase() === 'never' ? 'never' : parseRange(text)
}

function parseNanoseconds(text: string): number | null {
  const ms = parseExactDuration(text)
  return ms === null ? null : Math.round(ms * MILLISECOND_NS)
}

function parseExitCode(text: string): number | null {
  return /^\d{1,3}$/.test(text) && Number(text) <= 255 ? Number(text) : null
}

function parseShell(text: string): ImageShell | null {
  return [...IMAGE_SHELLS, 'none' as const].find(shell => shell === text.toLowerCase()) ?? null
}

function parseText(text: string): string | null {
  return text === '' ? null : text
}

function parsePattern(text: string): readonly boolean[] | null {
  const words = text.split(',').map(word => word.trim().toLowerCase())
  return words.every(word => word === 'exit' || word === 'run') ? words.map(word => word === 'exit') : null
}

function parseLines(text: string): readonly string[] {
  return text.split('\n').filter(line => line !== '')
}
