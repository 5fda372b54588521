import { quoteForShell } from '../../basics/shell-command.ts'
import { splitQuotedWords } from '../../basics/typed-words.ts'
import type { ApiServiceSpec } from '../../swarm/api/service.ts'
import { DEFAULT_UPDATE_CONFIG } from '../../swarm/rules/service-defaults.ts'
import { asList } from '../../swarm/snapshot/read-field.ts'
import { explainBadValue, SERVICE_OPTIONS, type ServiceOption } from '../new-service/service-options.ts'
import { acceptValue, type Parsed, rejectValue } from '../values/typed-value.ts'
import { readPath, type SpecPath, writePath } from './merge-specs.ts'

/** A setting of a service that swarmtop changes without the docker CLI. It is a field of the form, and has its flags. */
export type EditableSetting = {
  readonly label: string
  readonly hint: string
  readonly choices?: readonly string[]
  readonly isList: boolean
  readonly path: SpecPath
  /** The flags of `docker service update`. */
  readonly flags: readonly string[]
  /** Whether only the docker CLI can read the value. */
  readonly needsCli?: (flag: Flag) => boolean
  /** The text of the field for this spec. It has no secret. */
  readonly format: (spec: ApiServiceSpec) => string
  /** The flags that give the spec this text. */
  readonly toFlags: (text: string, spec: ApiServiceSpec) => Parsed<readonly Flag[]>
  /** `flags`: at least one, and only its own. An error is the rest of a sentence that begins with a flag or label. */
  readonly apply: (flags: readonly Flag[], spec: ApiServiceSpec) => AppliedFlags | FlagError
}

export type Flag = readonly [name: string, value: string]

/** The only flag of an edit that has no value. */
export const FORCE = '--force'

/** `flags`: as the docker CLI accepts them. */
export type AppliedFlags = { readonly spec: ApiServiceSpec; readonly flags: readonly Flag[] }
export type FlagError = { readonly flag: string; readonly error: string }

type SingleValue = Pick<EditableSetting, 'label' | 'choices' | 'path'> & {
  readonly hint?: string
  readonly flag: keyof typeof SERVICE_OPTIONS
  /** Only for a number that the API leaves out if it is 0. Its field is empty then. */
  readonly formatNumber?: (value: number) => string
}

/** A setting with one value. Its flag is the same as for a new service. */
export function defineValue({ flag, formatNumber, hint = '', ...texts }: SingleValue): EditableSetting {
  const { path } = texts
  const option: ServiceOption = SERVICE_OPTIONS[flag]
  const addDefaults = (spec: ApiServiceSpec): ApiServiceSpec =>
    path[0] === 'UpdateConfig' ? { ...spec, UpdateConfig: spec.UpdateConfig ?? DEFAULT_UPDATE_CONFIG } : spec
  const format = (spec: ApiServiceSpec): string => {
    const value = readPath(addDefaults(spec), path)
    if (typeof value === 'number' && formatNumber !== undefined) return value === 0 ? '' : formatNumber(value)
    return typeof value === 'object' || value === undefined ? (texts.choices?.[0] ?? '') : String(value)
  }
  return {
    ...texts,
    hint,
    isList: false,
    flags: [flag],
    needsCli: ([, value]) => option.needsCli?.test(value) === true,
    format,
    toFlags: (text, spec) =>
      acceptValue(text === format(spec) ? [] : [[flag, text === '' && formatNumber !== undefined ? '0' : text]]),
    apply: (flags, spec) => {
      const [, text = ''] = flags.at(-1) ?? []
      const value = readPath(option.toSpec(text), path)
      if (value === undefined) return { flag, error: explainBadValue(option, text) }
      const next = writePath(addDefaults(spec), path, value === 0 && formatNumber !== undefined ? undefined : value)
      return { spec: format(next) === format(spec) ? spec : next, flags: [[flag, option.normalise?.(text) ?? text]] }
    },
  }
}

type ListDefinition<Item> = Pick<EditableSetting, 'label' | 'hint' | 'path' | 'needsCli'> &
  Pick<ServiceOption, 'expects' | 'isPrivate'> & {
    /** The flags without `-add` and `-rm`. */
    readonly flag: string
    /** `null` if the word is not valid. */
    readonly parse: (word: string) => Item | null
    /** `null` for an item that the flags can't describe. Such an item stays. */
    readonly formatItem: (item: Item) => string | null
    /** The value of the flag that removes the item. That flag removes all items with this name. */
    readonly nameOf: (item: Item) => string
    readonly removalHint?: string
    /** Puts the items in the order of the docker CLI. */
    readonly arrange?: (items: readonly Item[]) => readonly Item[]
    /** Splits or joins the words of the field where users write lists in other ways. */
    readonly tidy?: (words: readonly string[]) => readonly string[]
  }

/** A list. Its field has a word for each item. */
export function defineList<Item>(list: ListDefinition<Item>): EditableSetting {
  const { label, hint, path, flag, needsCli, parse, formatItem, nameOf } = list
  const [add, remove] = [`${flag}-add`, `${flag}-rm`]
  const itemsOf = (spec: ApiServiceSpec): readonly Item[] => asList(readPath(spec, path) as readonly Item[])
  const isListed = (item: Item): boolean => item !== null && formatItem(item) !== null
  const wordsOf = (items: readonly Item[]) => items.filter(isListed).flatMap(item => formatItem(item) ?? [])
  return {
    label,
    hint,
    path,
    isList: true,
    flags: [add, remove],
    ...(needsCli !== undefined && { needsCli }),
    format: spec => joinFieldWords(wordsOf(itemsOf(spec))),
    toFlags,
    apply,
  }

  function toFlags(text: string, spec: ApiServiceSpec): Parsed<readonly Flag[]> {
    const typed = splitQuotedWords(text)
    if (typed === null) return rejectValue(OPEN_QUOTE)
    const words = [...new Set(list.tidy?.(typed) ?? typed)]
    const items = itemsOf(spec).filter(isListed)
    const removed = new Set(items.filter(item => !words.includes(formatItem(item) ?? '')).map(nameOf))
    const kept = wordsOf(items.filter(item => !removed.has(nameOf(item))))
    return acceptValue([
      ...[...removed].map((name): Flag => [remove, name]),
      ...words.filter(word => !kept.includes(word)).map((word): Flag => [add, word]),
    ])
  }

  /** Docker ignores the rest of a word that removes an item, and it can be a secret. */
  function nameWord(word: string): string {
    const item = parse(word)
    return item === null ? word.replace(/=.*/s, '') : nameOf(item)
  }

  function apply(typed: readonly Flag[], spec: ApiServiceSpec): AppliedFlags | FlagError {
    const present = list.arrange?.(itemsOf(spec)) ?? itemsOf(spec)
    const removed = new Set<Item>()
    const added: Item[] = []
    const flags = typed.map(([name, word]): Flag => [name, name === remove ? nameWord(word) : word])
    for (const [name, word] of flags) {
      const item = parse(word)
      if (name === remove) {
        const matches = present.filter(one => isListed(one) && nameOf(one) === word)
        if (matches.length === 0) {
          const spaced = present.map(nameOf).find(one => one.replaceAll(' ', '') === word.replaceAll(' ', ''))
          const hint = spaced === undefined || spaced === word ? list.removalHint : `the service has it as "${spaced}"`
          return { flag: name, error: `can't remove "${word}": ${hint ?? "the service doesn't have it"}` }
        }
        for (const match of matches) removed.add(match)
      } else if (item === null) return { flag: name, error: explainBadValue(list, word) }
      // An item that is added again keeps the fields that have no flag.
      else added.push(present.find(one => isListed(one) && formatItem(one) === formatItem(item)) ?? item)
    }
    const kept = present.filter(item => !removed.has(item))
    const items = [...kept, ...added.filter(item => !kept.includes(item))]
    const isSame = items.length === present.length && items.every(item => present.includes(item))
    return { spec: isSame ? spec : writePath(spec, path, list.arrange?.(items) ?? items), flags }
  }
}

export const OPEN_QUOTE = 'has a quote that is not closed'

/** The blank at the end lets the user type the next word at once. No shell reads the text, so few words need quotes. */
const joinFieldWords = (words: readonly string[]): string =>
  words.map(word => `${/[\s'"\\]/.test(word) ? quoteForShell(word) : word} `).join('')
