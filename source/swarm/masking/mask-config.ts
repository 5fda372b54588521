import { maskCommandPasswords } from './find-passwords.ts'
import { PRIVATE_KEY } from './mask-text.ts'
import { isPublicValue, MASK } from './masking.ts'

/** Returns a function that gives a line of a configuration file by its index, with its passwords masked. */
export function createLineMasker(lines: readonly string[]): (index: number) => string {
  const withoutKeys = lines
    .join('\n')
    .replace(PRIVATE_KEY, key => key.replace(/[^\n]+/g, MASK))
    .split('\n')
  return index => {
    // The name of a password can stand in the line before it.
    const pair = withoutKeys.slice(Math.max(0, index - 1), index + 1).map(line => line.slice(0, MAX_LINE_LENGTH))
    const line = maskCommandPasswords(pair.join('\n')).split('\n').at(-1) ?? ''
    return line.replace(DIRECTIVE, (whole, name: string, value: string) =>
      isPublicValue(name, value.replace(/["');]+\s*$/, '')) ? whole : name + MASK,
    )
  }
}

const MAX_LINE_LENGTH = 2_000

/** `requirepass x`, `define('DB_PASSWORD', 'x')`. In a sentence, such words would need a digit after them. */
const DIRECTIVE =
  /((?:password|passwd|passphrase|requirepass|masterauth|auth_pass|bindpw|secret|token|stats auth)(?:["'],[ \t]*|[ \t]+)["']?)(?![=:{•\s"'])(.+)/i
