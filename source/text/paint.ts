import { memoize, memoizePair } from '../basics/memoize.ts'
import type { Row } from './row.ts'
import { type Look, type Palette, styleOf } from './theme/theme.ts'
import type { Style } from './theme/themes.ts'

/**
 * A visible row with the escape sequences of its looks. Between two spans it has only the codes that differ, as Ink
 * writes them.
 */
export function paintRow(row: Row, palette: Palette): string {
  let painted = ''
  let open = NO_STYLE
  const isColourful = palette.depth > 1 && !palette.isFaded && !palette.isFaint
  for (const { text, look } of row) {
    const hasOwnColours = look.ownColours !== undefined && isColourful
    const wanted = findStyle(palette, look)
    painted +=
      changeCodes(open, wanted) + (hasOwnColours ? `${sequenceOf(look.ownColours)}${text}${sequenceOf(0)}` : text)
    open = hasOwnColours ? NO_STYLE : wanted
  }
  return painted + changeCodes(open, NO_STYLE)
}

const NO_STYLE: Style = {}
const findStyle = memoizePair((palette: Palette, look: Look): Style => styleOf(look, palette))

/** The parameters that begin and end a part of a style. */
type Code = readonly [start: string | number, end: number]

const listCodes = memoize(({ colour, background, bold, dim, inverse }: Style): readonly Code[] => [
  ...(colour === undefined ? [] : [[colourCode(colour), 39] as const]),
  ...(background === undefined ? [] : [[`48;5;${background}`, 49] as const]),
  ...(bold ? [[1, 22] as const] : []),
  ...(dim ? [[2, 22] as const] : []),
  ...(inverse ? [[7, 27] as const] : []),
])

/** A colour replaces the one before it. Bold and dim do not, and have one end. */
const changeCodes = memoizePair((before: Style, after: Style): string => {
  const [from, to] = [listCodes(before), listCodes(after)]
  const has = (codes: readonly Code[], [start]: Code) => codes.some(([other]) => other === start)
  const ended = from.filter(code => (code[1] === 22 ? !has(to, code) : !to.some(([, end]) => end === code[1])))
  const started = to.filter(code => !has(from, code) || ended.some(([, end]) => end === code[1]))
  return [...ended.toReversed().map(([, end]) => end), ...started.map(([start]) => start)].map(sequenceOf).join('')
})

const sequenceOf = (code: string | number | undefined): string => `\u001b[${code}m`

/** The first 16 have short codes of their own, which terminals without the others understand. */
function colourCode(colour: number): string {
  if (colour < 8) return String(30 + colour)
  return colour < 16 ? String(90 + colour - 8) : `38;5;${colour}`
}
