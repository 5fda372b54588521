import { A_MOMENT, formatRoughDuration } from '../../basics/durations.ts'
import { formatAlternatives, formatNames } from '../../basics/name-lists.ts'
import { formatCount, shortenText, sortUnique } from '../../basics/text.ts'
import { formatImage, formatImageBeside, formatImageChange } from '../../swarm/cluster/docker-format.ts'
import { MASK } from '../../swarm/masking/masking.ts'
import {
  hasUnknownStart,
  MAX_LISTED_NODES,
  type PlannedField,
  type PlannedObject,
  type PlannedSlot,
  type PlannedTasks,
} from './command-plan.ts'

/** The changes of one object, one in each line. `name` includes the kind, except for services: `network shop_inner`. */
export type PlanEntry = { readonly sign: '+' | '~' | '-'; readonly name: string; readonly lines: readonly PlanLine[] }

/** `onScreen`: the text with the arguments of a container, for a confirmation. Output and files must not have them. */
export type PlanLine = { readonly text: string; readonly onScreen?: string; readonly isSetting?: true }

export function explainPlannedObject(object: PlannedObject): PlanEntry {
  const lines = explainChange(object).filter(({ text }) => text !== '')
  return {
    sign: SIGNS[object.change],
    name: formatObjectName(object),
    lines: lines.length === 0 ? [{ text: 'same settings' }] : lines,
  }
}

export const formatObjectName = ({ kind, name }: PlannedObject): string =>
  kind === 'service' ? name : kind === 'swarm' ? kind : `${kind} ${name}`

const SIGNS = {
  created: '+',
  changed: '~',
  unchanged: '~',
  refused: '~',
  removed: '-',
} as const satisfies Record<PlannedObject['change'], PlanEntry['sign']>

function explainChange(object: PlannedObject): readonly PlanLine[] {
  const { change, fields, outline = fields, tasks } = object
  const line = (...parts: readonly string[]): PlanLine => ({ text: parts.filter(Boolean).join(', ') })
  switch (change) {
    case 'created': {
      const image = fields.find(({ name }) => name === 'image')?.to
      if (image == null) return [line('created')]
      const listValues = (wanted: string) => outline.flatMap(({ name, to }) => (name === wanted ? (to ?? []) : []))
      const ports = listValues('port')
      return [
        line(`image ${formatImage(image)}`, formatStarted(tasks?.slots ?? [], 'replica', '')),
        ...(ports.length === 0
          ? []
          : [line(`${ports.length === 1 ? 'port' : 'ports'} ${formatNames(ports, MAX_SHOWN_PORTS)}`)]),
        ...listValues('mount').map(mount => line(`mount ${shortenText(mount, 2 * MAX_VALUE_LENGTH)}`)),
      ]
    }
    case 'removed':
      return [line('removed', formatStopped(tasks?.slots ?? []))]
    default: {
      const shown = outline.filter(({ name }) => name !== STACK_IMAGE_LABEL)
      const settings = (shown.length === 0 ? outline : shown).map(
        (field): PlanLine => ({
          text: formatField(field),
          ...(field.onScreen && { onScreen: formatField({ ...field, ...field.onScreen }) }),
          isSetting: true,
        }),
      )
      return [...settings, line(...(tasks === null ? [] : formatTasks(tasks, object)))]
    }
  }
}

const MAX_SHOWN_PORTS = 12
const MAX_VALUE_LENGTH = 64

/** `docker stack deploy` repeats the image in this label. */
const STACK_IMAGE_LABEL = 'label com.docker.stack.image'

/** `image api:1.9 → api:2.0`, `environment LEVEL changed`, `constraint node.role==worker added`. */
function formatField({ name: fullName, from, to }: PlannedField): string {
  const name = shortenText(fullName, 2 * MAX_VALUE_LENGTH)
  if (name === 'port' || name === 'mount')
    return `${name} ${shortenText(to ?? from ?? '', 2 * MAX_VALUE_LENGTH)} ${to === null ? 'removed' : 'added'}`
  if (from === null) return !to || to === MASK ? `${name} added` : `${name} → ${shortenText(to, MAX_VALUE_LENGTH)}`
  if (to === null)
    return `${name} removed${from === '' || from === MASK ? '' : ` (was ${shortenText(from, MAX_VALUE_LENGTH)})`}`
  if (from === to || from === MASK || to === MASK) return `${name} changed`
  if (name !== 'image') return `${name} ${formatDifference(from, to)}`
  const images = `${formatImageBeside(from, to)} → ${formatImageBeside(to, from)}`
  return `image ${images.length <= MAX_VALUE_LENGTH ? images : formatImageChange(from, to)}`
}

/** Two long values are cut to the part in which they differ, with some characters around it. */
function formatDifference(from: string, to: string): string {
  if (from.length + to.length <= MAX_VALUE_LENGTH) return `${from} → ${to}`
  const shortest = Math.min(from.length, to.length)
  let [sameStart, sameEnd] = [0, 0]
  while (sameStart < shortest && from[sameStart] === to[sameStart]) sameStart++
  while (sameStart + sameEnd < shortest && from.at(-1 - sameEnd) === to.at(-1 - sameEnd)) sameEnd++
  const [start, end] = [Math.max(0, sameStart - CONTEXT_LENGTH), Math.max(0, sameEnd - CONTEXT_LENGTH)]
  const cut = (value: string): string =>
    `${start > 0 ? '…' : ''}${shortenText(value.slice(start, value.length - end), MAX_VALUE_LENGTH)}${end > 0 ? '…' : ''}`
  const hidesMore = Math.max(from.length, to.length) - start - end > MAX_VALUE_LENGTH
  return `${cut(from)} → ${cut(to)}${hidesMore ? ' (too long to show all differences)' : ''}`
}

const CONTEXT_LENGTH = 12

/** `all 6 tasks replaced`, `2 at a time`, `about 1 min 20 s`, `at least 5 running`. */
function formatTasks(
  { slots, parallelism, lowestRunning, durationMs }: PlannedTasks,
  object: PlannedObject,
): readonly string[] {
  const moved = slots.filter(({ change }) => change === 'moved')
  const count = moved.length + slots.filter(({ change }) => change === 'replaced').length
  const unplaced = slots.filter(({ change }) => change === 'unplaced').length
  const route = `from ${formatNames(listNodes(moved, 'from'))} to ${formatPlaces(moved)}`
  const tasks = `${object.keepsNoTask && count > 1 ? 'all ' : ''}${formatCount(count, 'task')}`
  const replaced =
    moved.length === count
      ? [`${tasks} moved ${route}`]
      : [`${tasks} replaced`, moved.length === 0 ? '' : `${moved.length} of them moved ${route}`]
  const duration = formatRoughDuration(durationMs)
  return [
    ...(count === 0 ? [] : replaced),
    formatStarted(slots, 'task', parallelism === null ? ' added' : ' started'),
    formatStopped(slots),
    unplaced === 0 ? '' : `${formatCount(unplaced, 'task')} can't be scheduled`,
    count < 2 || parallelism === null ? '' : parallelism === 0 ? 'all at once' : `${parallelism} at a time`,
    count === 0 || duration === A_MOMENT || hasUnknownStart(object) ? '' : `about ${duration}`,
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

/** `w1, w3`, or `w1, w2 or w3` if Swarm chooses between more nodes than there are tasks. Many are only counted. */
function formatPlaces(slots: readonly PlannedSlot[]): string {
  const names = listNodes(slots, 'to')
  const isChance = names.length > slots.length
  const list = isChance ? formatAlternatives(names) : names.join(', ')
  if (names.length <= 2 || list.length <= MAX_PLACES_LENGTH) return list
  const isCut = slots.some(({ to }) => to.length === MAX_LISTED_NODES)
  return `${isChance ? 'any of ' : ''}${names.length}${isCut ? ' or more' : ''} nodes`
}

const MAX_PLACES_LENGTH = 24

const listNodes = (slots: readonly PlannedSlot[], side: 'from' | 'to'): readonly string[] =>
  sortUnique(slots.flatMap(slot => slot[side]))
