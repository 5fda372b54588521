import { RE2JS } from 're2js'

/**
 * Compiles the regular expression of a filter as Go does. It can match anywhere in the text, and an invalid pattern
 * matches nothing. A match takes linear time; JavaScript's `RegExp` has another syntax, and can take exponential time.
 *
 * Leaves out: patterns of more than 1,000 characters.
 */
export function compilePattern(pattern: string): (text: string) => boolean {
  if (pattern.length > MAX_PATTERN_LENGTH) return () => false
  try {
    const expression = RE2JS.compile(pattern)
    return text => expression.test(text)
  } catch {
    return () => false
  }
}

/** Compiling blocks the simulation, and each `x{1000}` becomes a thousand instructions. */
const MAX_PATTERN_LENGTH = 1_000
