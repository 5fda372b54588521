import leven from 'leven'

/**
 * Compares texts as the docker CLI does: digits as numbers, so that `web.2` comes before `web.10`, and all other
 * characters by their bytes. If two numbers are equal, the one with fewer leading zeros comes first. Negative if `a`
 * comes first.
 * Source: fvbommel/sortorder natsort.go (NaturalLess).
 */
export function compareNaturally(a: string, b: string): number {
  let i = 0
  let j = 0
  while (i < a.length && j < b.length) {
    const isNumber = isDigit(a, i)
    if (isNumber !== isDigit(b, j)) return isNumber ? -1 : 1
    if (!isNumber) {
      if (a.charCodeAt(i) !== b.charCodeAt(j)) return codePoint(a, i) - codePoint(b, j)
      i++
      j++
      continue
    }

    const [startA, endA] = findDigits(a, i)
    const [startB, endB] = findDigits(b, j)
    const lengths = endA - startA - (endB - startB)
    if (lengths !== 0) return lengths
    const digits = compareTexts(a.slice(startA, endA), b.slice(startB, endB))
    if (digits !== 0) return digits
    if (startA - i !== startB - j) return startA - i - (startB - j)
    i = endA
    j = endB
  }
  return a.length - i - (b.length - j)
}

const isDigit = (text: string, at: number) => {
  const code = text.charCodeAt(at)
  return code >= 48 && code <= 57
}

/** Code points have the same order as UTF-8 bytes. The UTF-16 units of a JavaScript string do not. */
const codePoint = (text: string, at: number) => text.codePointAt(at) ?? 0

/** Returns the start, after leading zeros, and the end of the number at `at`. */
function findDigits(text: string, at: number): readonly [start: number, end: number] {
  let start = at
  while (text[start] === '0') start++
  let end = start
  while (end < text.length && isDigit(text, end)) end++
  return [start, end]
}

/** Compares texts by their UTF-16 units. Negative if `a` comes first. */
export const compareTexts = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0)

/** Returns `did you mean WORD?` with the word that was probably meant, or `otherwise` if no word is close. */
export function suggestWord(word: string, words: readonly string[], otherwise: string): string {
  const closest = findClosestWord(word, words)
  return closest === null ? otherwise : `did you mean ${closest}?`
}

/**
 * Finds the word that was probably meant. It differs by at most two letters, fewer for a short word. Null if no word
 * matches.
 */
export function findClosestWord(word: string, words: readonly string[]): string | null {
  let found: string | null = null
  let limit = Math.min(3, Math.ceil(word.length / 2) + 1)
  for (const candidate of words) {
    const distance = countTypos(word.toLowerCase(), candidate.toLowerCase())
    if (distance < limit) {
      found = candidate
      limit = distance
    }
  }
  return found
}

/** Counts the letters to add, remove or change. A swap takes two edits, but it is the likeliest error and counts least. */
function countTypos(one: string, other: string): number {
  const edits = leven(one, other)
  return edits === 2 && sortLetters(one) === sortLetters(other) ? 0.5 : edits
}

const sortLetters = (word: string): string => [...word].toSorted().join('')

/** Returns `Running` for `RUNNING` and `running`, as the docker CLI shows each state. */
export const capitalise = (word: string): string => word.slice(0, 1).toUpperCase() + word.slice(1).toLowerCase()

/** Leaves all other letters unchanged: the text can contain names. */
export const capitaliseFirstLetter = (text: string): string => text.slice(0, 1).toUpperCase() + text.slice(1)

/** Gives a sentence a small first letter, so that it can follow a colon. Only common words change: names keep their case. */
export const continueSentence = (text: string): string => text.replace(COMMON_FIRST_WORD, word => word.toLowerCase())

const COMMON_FIRST_WORD = /^(?:An?|Another|At|Its?|Memory|Neither|The|Usually) /

/** Leaves out empty sentences. The last one gets no full stop. */
export const joinSentences = (...sentences: readonly string[]): string => sentences.filter(Boolean).join('. ')

/** `1 task`, `3 tasks`. */
export const formatCount = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`

/** Decodes a part of a URL, `a%20b`. Returns text with an invalid encoding unchanged. */
export function decodeUrlPart(text: string): string {
  try {
    return decodeURIComponent(text)
  } catch {
    return text
  }
}

/** Keeps both ends of a long text. `length` counts UTF-16 units, not cells. */
export function shortenText(text: string, length: number): string {
  if (text.length <= length) return text
  const half = Math.floor((length - 1) / 2)
  return `${text.slice(0, half)}…${text.slice(-half)}`.replace(/\p{Surrogate}/gu, '')
}

export const sortUnique = (texts: readonly string[]): readonly string[] =>
  [...new Set(texts)].toSorted(compareNaturally)
