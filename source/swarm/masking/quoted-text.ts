/** `end` is exclusive. */
export type TextRange = { readonly start: number; readonly end: number }

export function findAll(text: string, value: string): readonly TextRange[] {
  const ranges: TextRange[] = []
  for (let start = text.indexOf(value); start >= 0; start = text.indexOf(value, start + value.length))
    ranges.push({ start, end: start + value.length })
  return ranges
}

export const isQuoteAt = (text: string, at: number): boolean => /^\\*["'`]/.test(text.slice(at, at + 8))

/** Returns the text inside the quotes that open at `at`, up to the end of the whole text if they are not closed. */
export function findQuotedText(text: string, at: number): TextRange | null {
  const [open] = /^\\*["'`]/.exec(text.slice(at, at + 8)) ?? []
  if (open === undefined) return null
  const start = at + open.length
  const end = findClosingQuote(text, open, start)
  return { start, end: end < 0 ? text.length : end }
}

/** Finds the closing quote. Skips quotes that are escaped with a backslash, and the shell's escape `'\''`. */
export function findClosingQuote(text: string, open: string, start: number): number {
  for (let end = text.indexOf(open, start); end >= 0; end = text.indexOf(open, end + 1)) {
    let backslashes = 0
    while (text[end - 1 - backslashes] === '\\' && end - backslashes > start) backslashes += 1
    const isEscaped = open.length === 1 ? backslashes % 2 === 1 && open !== "'" : backslashes > 0
    if (isEscaped) continue
    if (open !== "'" || !text.startsWith("'\\''", end)) return end
    end += 3
  }
  return -1
}
