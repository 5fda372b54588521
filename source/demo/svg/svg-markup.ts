/**
 * The size of a character cell in pixels. In nearly all monospace fonts a character is 0.6 of the font size wide. For
 * other fonts, `textLength` corrects the width.
 */
export const CELL_WIDTH = 8
export const CELL_HEIGHT = 17
export const FONT_SIZE = 13.33

/** Relative to the baseline of the text, which has the y coordinate 0 in each row. */
export const ROW_TOP = -13
export const ROW_BOTTOM = ROW_TOP + CELL_HEIGHT

/** Formats a number with at most two decimals and without a leading zero. */
export const formatNumber = (value: number): string => String(Math.round(value * 100) / 100).replace(/^(-?)0\./, '$1.')

/** Formats two coordinates. A minus sign separates them as well as a space does. */
export function formatPoint(x: number, y: number): string {
  const formattedY = formatNumber(y)
  return `${formatNumber(x)}${formattedY.startsWith('-') ? '' : ' '}${formattedY}`
}

/** Escapes text for an element or for an attribute in double quotes. Characters that XML forbids become `�`. */
export function escapeXml(text: string): string {
  return text
    .toWellFormed()
    .replace(FORBIDDEN, '\ufffd')
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;')
}

/** Source: https://www.w3.org/TR/xml/#charsets; DEL and C1 are allowed and have no business in a picture. */
const FORBIDDEN = /[\u0000-\u001f\u007f-\u009f\ufffe\uffff]/g

/** Assigns short names to texts, such as class names to CSS declarations. Equal texts get the same name. */
export class ShortNames {
  readonly #names = new Map<string, string>()

  assign(text: string): string {
    return this.#names.getOrInsertComputed(text, () => createName(this.#names.size))
  }

  /** Returns `null` if the text has no name. */
  find(text: string): string | null {
    return this.#names.get(text) ?? null
  }

  entries(): readonly (readonly [text: string, name: string])[] {
    return [...this.#names]
  }
}

const LETTERS = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ'

/** `a` to `Z`, then `aa` and so on. */
function createName(index: number): string {
  const prefix = Math.floor(index / LETTERS.length)
  return (prefix === 0 ? '' : createName(prefix - 1)) + LETTERS[index % LETTERS.length]
}
