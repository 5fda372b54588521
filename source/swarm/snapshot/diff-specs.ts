import { formatMemory } from '../../basics/amounts.ts'
import { formatDuration } from '../../basics/durations.ts'
import { getField, isJsonObject, type JsonObject } from '../../basics/objects.ts'
import { quoteForShell } from '../../basics/shell-command.ts'
import { MILLISECOND_NS } from '../../basics/time-units.ts'
import type { Field } from '../api/field.ts'
import { SERVICE_SPEC } from '../api/service-spec.ts'
import { findMaskedParts } from '../masking/find-passwords.ts'
import { maskArguments } from '../masking/mask-arguments.ts'
import { maskSetting } from '../masking/mask-text.ts'
import { MASK, NOT_RECORDED } from '../masking/masking.ts'
import { isSameSpec } from '../rules/same-spec.ts'
import { asTexts } from './read-field.ts'

/** A setting of two specs. `null`: the spec does not have it. */
export type SettingChange = {
  /** The displayed name: `update parallelism`. */
  readonly title: string
  /** The item of a list that the setting belongs to. `field`: the list in the API, such as `Secrets`. */
  readonly listItem: ListItem | null
  readonly before: string | null
  readonly after: string | null
  /** The values that the screen shows until the user reveals them. `null` if they have no secret. */
  readonly masked: { readonly before: string | null; readonly after: string | null } | null
  /** A command or its arguments. */
  readonly isCommand: boolean
}

type ListItem = { readonly field: string; readonly name: string }

/**
 * Compares two specs of a service, as an engine sent them, setting by setting. Settings of one kind are together: an
 * added constraint is below a removed one.
 */
export function diffSpecs(older: unknown, newer: unknown): readonly SettingChange[] {
  const before = settingsOf(older)
  const after = settingsOf(newer)
  // An item that gets its first setting, such as the alias of a network, is not removed.
  const isKeptItem = (title: string): boolean => before.items.has(title) && after.items.has(title)
  return sortTitles(before.settings, after.settings)
    .map(title => createChange(title, before.settings.get(title), after.settings.get(title)))
    .filter(change => change.before === change.after || !isKeptItem(change.title))
}

/**
 * The reason why two specs have no different setting:
 * - `same`: they are equal.
 * - `same as recorded`: a recording left out values, which may differ.
 * - `other form`: they differ in an order or an empty object. This is not a setting, but makes Swarm replace the tasks.
 */
export function whyNothingDiffers(older: unknown, newer: unknown): 'same' | 'same as recorded' | 'other form' {
  if (!isSameSpec(older, newer)) return 'other form'
  const text = JSON.stringify(older) ?? ''
  return text.includes(JSON.stringify(NOT_RECORDED)) && !text.includes('"LeftOut"') ? 'same as recorded' : 'same'
}

/**
 * Joins the settings of an added or removed secret or config, such as the name and the mode of its file, into one line.
 */
export function joinReferences(changes: readonly SettingChange[]): readonly SettingChange[] {
  return [...Map.groupBy(changes, findReferenceTitle)].flatMap(([title, group]) => {
    const [first] = group
    const isNew = group.every(({ before }) => before === null)
    const isGone = group.every(({ after }) => after === null)
    if (first === undefined || first.title === title || !(isNew || isGone)) return group
    return [{ ...first, title, masked: null, before: isNew ? null : '', after: isNew ? '' : null }]
  })
}

/** `resources limits memory` is `memory limit`. */
export const shortenTitle = (title: string): string =>
  title
    .replace(/^resources (limit|reservation)s (memory|CPU|pids)$/, '$2 $1')
    .replace(/^preferences (\d+) spread spread descriptor$/, 'placement preference $1')
    .replace(/^(mount .* volume) option o$/, '$1 options')
    .replace(/^(mount .* volume) option (device|type)$/, '$1 $2')

/** `secret cert` for each setting of this secret. Other settings keep their title. */
function findReferenceTitle({ title, listItem }: SettingChange): string {
  if (listItem?.field === 'Secrets') return `secret ${listItem.name}`
  return listItem?.field === 'Configs' ? `config ${listItem.name}` : title
}

function createChange(title: string, before: Setting | undefined, after: Setting | undefined): SettingChange {
  const form = before?.text === after?.text && before?.exact !== after?.exact ? 'exact' : 'text'
  return {
    title,
    listItem: (before ?? after)?.listItem ?? null,
    before: before?.[form] ?? null,
    after: after?.[form] ?? null,
    masked: maskValues(before, after),
    isCommand: (before ?? after)?.isCommand ?? false,
  }
}

function maskValues(before: Setting | undefined, after: Setting | undefined): SettingChange['masked'] {
  if (before?.masked === undefined && after?.masked === undefined) return null
  return {
    before: before?.masked ?? before?.text ?? null,
    after: after === undefined ? null : markNewSecrets(before, after),
  }
}

/** Two masks look the same, so a password that changes among other words gets a remark. */
function markNewSecrets(before: Setting | undefined, { text, masked = text }: Setting): string {
  if (before?.masked === undefined || masked === MASK) return masked
  const [old, secrets] = [findMaskedParts(before.text, before.masked), [...findMaskedParts(text, masked)]]
  const isNew = (secret: string | undefined): boolean => secret !== undefined && !old.includes(secret)
  return masked.replaceAll(MASK, () => (isNew(secrets.shift()) ? `${MASK}(new)` : MASK))
}

/** Groups the settings by kind. The kinds have the order of the newer spec. */
function sortTitles(before: Settings, after: Settings): readonly string[] {
  const kinds = new Set([...after.keys(), ...before.keys()].map(kindOf))
  const byKind = Map.groupBy(new Set([...before.keys(), ...after.keys()]), kindOf)
  return [...kinds].flatMap(kind => byKind.get(kind) ?? [])
}

type Settings = ReadonlyMap<string, Setting>

const kindOf = (title: string): string => title.split(' ', 1)[0] ?? title

type Setting = Pick<SettingChange, 'listItem' | 'isCommand'> & {
  /** The value in words; `''` for an element of a set, which is there or not. */
  readonly text: string
  /** Without rounding. */
  readonly exact?: string
  /** Set if the value has a secret. */
  readonly masked?: string
}

/**
 * The settings of a service's spec by their titles, so that two specs can be compared line by line. The title of an
 * item in a list contains its name and not its position: Swarm ignores the order of variables, constraints, mounts,
 * ports and networks. The spec comes from an engine and may contain anything.
 */
function settingsOf(spec: unknown): Found {
  const found: Found = { settings: new Map(), items: new Set(), counts: new Map(), leftOut: [] }
  collect(spec, { title: '', field: SERVICE_SPEC, name: '', depth: 0, listItem: null }, found)
  for (const { title, value } of found.leftOut) {
    found.settings.set(title, { text: toText(value), listItem: null, masked: MASK, isCommand: false })
  }
  return found
}

/**
 * `counts`: how many settings have each title, so that many equal items don't take quadratic time. `leftOut`: parts
 * that are not recorded, with a number that distinguishes their values. `items`: the titles of objects in lists.
 */
type Found = {
  readonly settings: Map<string, Setting>
  readonly items: Set<string>
  readonly counts: Map<string, number>
  readonly leftOut: { readonly title: string; readonly value: unknown }[]
}

/** The position of a value in the spec. `field`: undefined for a field that the table of the API does not have. */
type Place = {
  readonly title: string
  readonly field: Field | undefined
  readonly name: string
  readonly depth: number
  readonly listItem: ListItem | null
  /** The command of the container, which its arguments follow. */
  readonly command?: readonly string[]
}

/** The place of a field of the object at `parent`. */
function placeOf(parent: Place, name: string): Place {
  if (parent.field?.type === 'map') return { ...placeNamed(parent, name), field: parent.field }
  const fields = parent.field?.type === 'struct' ? parent.field.fields : {}
  const field = getField(fields, name)
  return { ...parent, title: titleOf(parent.title, field, name), field, name, depth: parent.depth + 1 }
}

/** The place of an item with a name that a user chose. */
function placeNamed(parent: Place, name: string): Place {
  const title = joinTitles(parent.title, name)
  const field = parent.field?.type === 'list' ? parent.field.item : undefined
  return { ...parent, title, field, name, depth: parent.depth + 1 }
}

function titleOf(parent: string, field: Field | undefined, name: string): string {
  if (field?.title === '') return parent
  const own = field?.title ?? spell(name)
  return field?.isTitleComplete ? own : joinTitles(parent, own)
}

const joinTitles = (outer: string, inner: string): string => (outer === '' ? inner : `${outer} ${inner}`)

function collect(value: unknown, place: Place, found: Found): void {
  if (value === null || value === undefined || place.depth > MAX_DEPTH) return
  if (Array.isArray(value)) collectList(value, place, found)
  else if (typeof value === 'object') collectFields(value as JsonObject, place, found)
  else
    add(found, place, {
      text: formatValue(value, place.field),
      exact: formatExactly(value, place.field),
      ...(hasFreeName(place) && keepIfMasked(String(value), maskSetting(place.name, String(value)))),
    })
}

/** Deeper than any spec. */
const MAX_DEPTH = 12

function collectFields(fields: JsonObject, place: Place, found: Found): void {
  const isChoice = place.field?.type === 'struct' && place.field.isChoice
  for (const [name, value] of Object.entries(fields)) {
    const part = placeOf(place, name)
    if (isJsonObject(value) && part.field?.type === 'map' && part.field.content === 'left out') {
      for (const [path, number] of Object.entries(value)) {
        found.leftOut.push({ title: path.split('.').reduce(placeOf, place).title, value: number })
      }
    } else if (isChoice && isJsonObject(value) && Object.keys(value).length === 0) add(found, part)
    else collect(value, name === 'Args' ? { ...part, command: asTexts(fields.Command as string[]) } : part, found)
  }
}

function collectList(list: readonly unknown[], place: Place, found: Found): void {
  const type = place.field?.type
  if (list.length === 1 && list[0] === NOT_RECORDED) {
    add(found, place, { text: NOT_RECORDED, masked: MASK })
  } else if (type === 'command' || place.field?.isOrdered) {
    const words = list.map(toText)
    const [text, exact] = [words.join(' '), words.map(quoteForShell).join(' ')]
    const masked = type === 'command' ? maskArguments(words, place.command).join(' ') : text
    if (words.length > 0) add(found, place, { text, exact, ...keepIfMasked(text, masked) })
  } else {
    list.forEach((item, index) => {
      if (type === 'variables') addVariable(toText(item), place, found)
      else if (Array.isArray(item)) add(found, placeNamed(place, item.map(toText).join('=')))
      else if (typeof item === 'object' && item !== null) collectItem(item as JsonObject, place, index, found)
      else add(found, placeNamed(place, toText(item)))
    })
  }
}

/** A value that should be a text. An object may have a `toString` that is not a function. */
const toText = (value: unknown): string => (typeof value === 'string' ? value : (JSON.stringify(value) ?? ''))

function addVariable(variable: string, place: Place, found: Found): void {
  const [name = ''] = variable.split('=', 1)
  const text = name === variable ? '(no value)' : variable.slice(name.length + 1)
  add(found, { ...placeNamed(place, name), listItem: { field: place.name, name } }, { text, masked: MASK })
}

/** The fields that name the item are in its title, and no settings. */
function collectItem(item: JsonObject, place: Place, index: number, found: Found): void {
  const naming = place.field?.type === 'list' ? place.field.namedBy : []
  const names = naming.map(field => item[field]).filter(value => typeof value === 'string' || Number.isInteger(value))
  const name = names.length === 0 ? String(index + 1) : names.join('/')
  const itemPlace = { ...placeNamed(place, name), listItem: place.listItem ?? { field: place.name, name } }
  const rest = Object.entries(item).filter(([field]) => !naming.includes(field))
  const { size } = found.settings
  for (const [field, value] of rest) collect(value, placeOf(itemPlace, field), found)
  if (found.settings.size === size) add(found, itemPlace)
  found.items.add(itemPlace.title)
}

/** Users choose the names in a map, and nothing is known about the fields of a later API. */
const hasFreeName = ({ field }: Place): boolean =>
  field === undefined || (field.type === 'map' && field.content !== 'sysctls')

const keepIfMasked = (text: string, masked: string): Pick<Setting, 'masked'> => (masked === text ? {} : { masked })

/** Settings with the same title get a number. */
function add({ settings, counts }: Found, { title, field, listItem }: Place, value: Partial<Setting> = {}): void {
  const number = (counts.get(title) ?? 0) + 1
  counts.set(title, number)
  const isCommand = field?.type === 'command'
  settings.set(number === 1 ? title : `${title} (${number})`, {
    text: '',
    listItem,
    isCommand,
    ...value,
  })
}

const formatExactly = (value: unknown, field: Field | undefined): string =>
  field?.type === 'number' && field.unit !== null ? `${value} ${field.unit}` : String(value)

function formatValue(value: unknown, field: Field | undefined): string {
  if (typeof value === 'boolean') return value ? 'yes' : 'no'
  if (typeof value === 'bigint' && field?.type === 'number' && field.unit !== null)
    return formatValue(Number(value), field)
  if (typeof value !== 'number' || field?.type !== 'number') return String(value)
  switch (field.unit) {
    case 'nanoseconds':
      return formatDuration(value / MILLISECOND_NS)
    case 'nano CPUs':
      return String(value / 1e9)
    case 'bytes':
      return value < 0 ? 'unlimited' : formatMemory(value)
    case 'file mode':
      // Docker's commands take the mode as octal digits.
      return value.toString(8).padStart(4, '0')
    case null:
      return String(value)
  }
}

/** `StopGracePeriod` is `stop grace period`, and `DNSConfig` is `DNS config`. */
const spell = (name: string): string =>
  name
    .replace(/(?<=[a-z\d])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])/g, ' ')
    .split(' ')
    .map(word => (/^[A-Z]{2,}s?$/.test(word) ? word : word.toLowerCase()))
    .join(' ')
