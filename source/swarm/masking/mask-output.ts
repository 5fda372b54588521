import { stripVTControlCharacters } from 'node:util'
import { lazy } from '../../basics/memoize.ts'
import { findCommandPasswords, findPasswords, isDistinctive, maskCommandPasswords } from './find-passwords.ts'
import { findHiddenValues } from './format-masked-command.ts'
import { PRIVATE_KEY } from './mask-patterns.ts'
import { maskQuotedValues } from './mask-quoted-values.ts'
import { createValueMasker, type KnownValues, type MaskedOutput } from './mask-variables.ts'
import { MASK } from './masking.ts'

/**
 * Returns a function that masks the output of a command: known values, all that `formatMaskedCommand` hides, and all
 * that looks like a password. A password that one line reveals as such is masked in the other lines too.
 */
export function createOutputMasker(
  words: readonly string[],
  known: KnownValues,
  kind: MaskedOutput = 'command',
): (output: string) => string {
  const hidden = findHiddenValues(words)
  const variables = [...known.variables, ...hidden.variables]
  const createMasker = (revealed: readonly string[]) =>
    createValueMasker({ ...known, variables, secrets: [...known.secrets, ...hidden.secrets, ...revealed] }, kind)
  // A large swarm has thousands of values, and a plan masks many short texts that reveal no further one.
  const getKnownMasker = lazy(() => createMasker([]))
  return raw => {
    // Colours would separate a password from its name.
    const output = maskQuotedValues(stripVTControlCharacters(raw)).replace(PRIVATE_KEY, MASK)
    const listed = maskListedPasswords(output)
    const found = [...listed.passwords, ...[...new Set(output.split('\n'))].flatMap(findPasswords)]
    const revealed = found.filter(isRevealedPassword)
    const mask = revealed.length === 0 ? getKnownMasker() : createMasker(revealed)
    const lines = mask(listed.masked).split('\n')
    // Progress repeats the same lines thousands of times.
    const masked = new Map([...new Set(lines)].map(line => [line, maskCommandPasswords(line)]))
    return lines.map(line => masked.get(line)).join('\n')
  }
}

/** A log that prints a configuration as YAML or JSON has each argument of a command in a line of its own. */
function maskListedPasswords(output: string): { readonly masked: string; readonly passwords: readonly string[] } {
  const passwords: string[] = []
  const masked = output.replace(LIST, list => {
    const found = new Set(findCommandPasswords(Array.from(list.matchAll(LIST_ITEM), ([item]) => item)))
    for (const password of found) passwords.push(password)
    return list.replace(LIST_ITEM, item => (found.has(item) ? MASK : item))
  })
  return { masked, passwords }
}

const LIST = /(?:^ *(?:- .*|"(?:[^"\\\n]|\\.)*",?)$\n?){2,}/gm
/** Matches the text of an item without its quotes. */
const LIST_ITEM = /(?<=^ *(?:- )?").*(?=",?$)|(?<=^ *- ').*(?='$)|(?<=^ *- )(?!["']).*/gm

/** Output also has names of objects after words such as `secret:`. */
const isRevealedPassword = (value: string): boolean => isDistinctive(value) && !/^[a-z]+(?:[_.-][a-z\d]+)+$/.test(value)
