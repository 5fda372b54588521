import { visibleText } from '../basics/visible-text.ts'

/**
 * Escapes untrusted prose for a paragraph or a cell. Words with `@` or `#` become code, because an escaped one still
 * mentions a person or an issue.
 */
export const toMarkdown = (text: string): string =>
  visibleText(text).replace(MENTION_OR_MARKUP, found => (/[@#]/.test(found) ? toCellCode(found) : `\\${found}`))

const MENTION_OR_MARKUP = /\S*[@#]\S*|[\\`*_[\]<>|~&$]/g

/** Puts one untrusted line into a code span, so that it cannot become HTML, a link or a mention. */
export function toInlineCode(line: string): string {
  if (line === '') return '` `'
  const fence = createFence(line, 1)
  const needsSpaces = /^[` ]|[` ]$/.test(line)
  return needsSpaces ? `${fence} ${line} ${fence}` : `${fence}${line}${fence}`
}

/**
 * Like `toInlineCode`, for a table. A `|` ends the cell even in a code span, and parsers disagree on the backslashes
 * before it. So it becomes an HTML entity between two spans.
 */
export const toCellCode = (line: string): string =>
  line.replace(/\||[^|]+/g, part => (part === '|' ? '&#124;' : toInlineCode(part)))

/** A title with a list of untrusted texts; nothing without texts. */
export const toMarkdownList = (title: string, texts: readonly string[]): readonly string[] =>
  texts.length === 0 ? [] : [title, '', ...texts.map(text => `- ${toMarkdown(text)}`)]

export function toCodeBlock(lines: readonly string[]): readonly string[] {
  const visible = lines.map(line => visibleText(line))
  const fence = createFence(visible.join('\n'), 3)
  return [fence, ...visible, fence]
}

/** A run of backticks that is longer than each run in the text. */
const createFence = (text: string, minLength: number): string =>
  '`'.repeat(Math.max(minLength, ...Array.from(text.matchAll(/`+/g), ([run]) => run.length + 1)))
