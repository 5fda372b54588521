/** Replaces names by numbered ones, such as `stack-1`, in order of appearance. Equal names have equal replacements. */
export type NumberedNames = {
  readonly replace: (name: string) => string
  /** Adds a name whose replacement has a format of its own. Does nothing if the name has a replacement. */
  readonly add: (name: string, format: (number: number) => string) => void
  /** Returns `null` for a name that has no replacement yet. */
  readonly find: (name: string) => string | null
  /** The names with their replacements. */
  readonly entries: () => IterableIterator<readonly [string, string]>
}

/** Numbers reveal nothing about the names. Hashes would: a guessed name could be confirmed. `''` stays `''`. */
export function createNumberedNames(format: (number: number) => string): NumberedNames {
  const replacements = new Map<string, string>()
  const add = (name: string, ownFormat: (number: number) => string) => {
    if (name !== '' && !replacements.has(name)) replacements.set(name, ownFormat(replacements.size + 1))
  }
  return {
    replace: name => {
      add(name, format)
      return replacements.get(name) ?? ''
    },
    add,
    find: name => replacements.get(name) ?? null,
    entries: () => replacements.entries(),
  }
}

/**
 * For names that Swarm compares with or without regard to case, depending on the place. Names that differ only in case
 * have the same number, in different spellings: `zone-1`, `Zone-1`.
 */
export function createCaseFoldedNames(prefix: string): Pick<NumberedNames, 'replace' | 'find'> {
  const lowerCaseNames = createNumberedNames(number => `${prefix}-${number}`)
  const spellings = new Map<string, NumberedNames>()
  const spellingsOf = (name: string): NumberedNames => {
    const replacement = lowerCaseNames.replace(name.toLowerCase())
    return spellings.getOrInsertComputed(replacement, () =>
      createNumberedNames(number => spell(replacement, number - 1)),
    )
  }
  return {
    replace: name => (name === '' ? '' : spellingsOf(name).replace(name)),
    find: name => (lowerCaseNames.find(name.toLowerCase()) === null ? null : spellingsOf(name).find(name)),
  }
}

/** Returns one of the spellings of a name. Each bit of the number decides the case of a letter. */
const spell = (name: string, number: number): string =>
  Array.from(name, (letter, index) => (index < 30 && (number >> index) & 1 ? letter.toUpperCase() : letter)).join('')
