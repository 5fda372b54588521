import { z } from 'zod'
import { parseBoolean } from '../../basics/amounts.ts'
import { parseDuration } from '../../basics/durations.ts'
import { HOUR_MS } from '../../basics/time-units.ts'
import { OFF } from '../../engine/nodes/node-rules.ts'
import { booleanText, enumOf, mapByName, mapWithKeys, nonEmptyText, textSchema } from '../../files/yaml-values.ts'
import { parseWorkLimitMs, WORK_LIMIT_HINT } from '../../operations/maintenance/node-work.ts'
import { THEME_NAMES } from '../../text/theme/themes.ts'
import { DASHBOARD_NAMES } from './dashboard-names.ts'
import { readKey } from './read-key.ts'

const MIN_INTERVAL_MS = 100
const MAX_INTERVAL_MS = HOUR_MS

/** Milliseconds. */
const interval = textSchema('a time from 100ms to 1h, like 2s, or a number of seconds', text => {
  const ms = parseDuration(text)
  return ms !== null && ms >= MIN_INTERVAL_MS && ms <= MAX_INTERVAL_MS ? ms : null
})

const key = textSchema('a key, like x, ctrl+d, f5, pagedown or space', readKey)

const absolutePath = textSchema('an absolute path, like /mnt/nfs', text => (text.startsWith('/') ? text : null))

/** A single item needs no brackets. */
const listOf = <Item extends z.ZodType>(item: Item) =>
  z.preprocess(value => (typeof value === 'string' && value !== '' ? [value] : value), z.array(item))

/** An empty list removes all keys of the action. */
const keys = listOf(key)

const columnNames = z.array(nonEmptyText.transform(name => name.toLowerCase())).min(1)

/** A single URL applies to all nodes. */
const nodeUrls = z.preprocess(
  value => (typeof value === 'string' && value !== '' ? { '*': value } : value),
  mapByName(nonEmptyText.transform(url => (parseBoolean(url) === false ? OFF : url))),
)

const workLimit = textSchema(WORK_LIMIT_HINT, text => {
  const ms = parseWorkLimitMs(text)
  return ms === null ? null : { ms, text }
})
/** YAML reads `[ -f FILE ]` as a list. */
const command = z
  .custom<string>(value => typeof value === 'string', 'should be a command for sh: put all of it in quotes')
  .pipe(textSchema('a command for sh', text => (text.trim() === '' ? null : text.trim())))

const maintenance = mapWithKeys({
  commands: mapByName(command).default({}),
  timeout: workLimit.optional(),
  reboot: command.optional(),
  'boot-id': command.optional(),
  'reboot-timeout': workLimit.optional(),
})

/** Does not check the names of panels, columns and bindings. */
export const configurationSchema = mapWithKeys({
  interval: interval.optional(),
  theme: enumOf(THEME_NAMES).optional(),
  screen: enumOf(DASHBOARD_NAMES.screens).optional(),
  time: enumOf(['local', 'utc']).optional(),
  'zone-label': nonEmptyText.optional(),
  'shared-paths': listOf(absolutePath).optional(),
  bell: booleanText.optional(),
  mouse: booleanText.optional(),
  measure: booleanText.optional(),
  /** By panel. The screens show the names in capitals. */
  columns: mapByName(columnNames).default({}),
  /** By `Binding.name`. */
  keys: mapByName(keys).default({}),
  /** By hostname, or by a pattern for hostnames. */
  nodes: nodeUrls.default({}),
  maintenance: maintenance.optional(),
  'read-only': booleanText.optional(),
  ascii: booleanText.optional(),
  color: booleanText.optional(),
})

export type ConfigurationText = z.output<typeof configurationSchema>
