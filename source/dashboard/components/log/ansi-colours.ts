import { type Row, type Span, span } from '../../../text/row.ts'
import type { Depth } from '../../../text/theme/terminal.ts'
import { type Look, PLAIN } from '../../../text/theme/theme.ts'

/**
 * Applies the SGR sequences of a log line: 16, 256 and 24-bit colours, bold, dim and inverse. Each colour becomes the
 * nearest one that the terminal has. Other escape sequences stay in the text, and are made visible when it is drawn.
 */
export function parseAnsiColours(text: string, depth: Depth): Row {
  if (!text.includes('\u001b')) return [span(text)]
  const spans: Span[] = []
  let style: AnsiStyle = PLAIN_STYLE
  let at = 0
  for (const { 0: sequence, 1: parameters = '', index } of text.matchAll(SGR)) {
    if (index > at) spans.push(span(text.slice(at, index), toLook(style)))
    style = applyParameters(style, parseParameters(parameters), depth)
    at = index + sequence.length
  }
  return at < text.length ? [...spans, span(text.slice(at), toLook(style))] : spans
}

const SGR = /\u001b\[([\d;:]*)m/g

/** The text of a line without its colours. */
export const plainText = ({ text }: { readonly text: string }): string =>
  text.includes('\u001b') ? text.replace(SGR, '') : text

type AnsiStyle = {
  readonly foreground: string
  readonly background: string
  readonly bold: boolean
  readonly dim: boolean
  readonly inverse: boolean
}

const PLAIN_STYLE: AnsiStyle = { foreground: '', background: '', bold: false, dim: false, inverse: false }

function toLook({ foreground, background, bold, dim, inverse }: AnsiStyle): Look {
  const parameters = [bold && !inverse && '1', dim && '2', inverse && '7', foreground, background].filter(Boolean)
  return parameters.length === 0 ? PLAIN : { ownColours: parameters.join(';') }
}

/** A colour that is written with colons is one parameter. It is split as if it had semicolons. */
function parseParameters(text: string): readonly number[] {
  return text.split(';').flatMap(parameter => {
    const parts = parameter.split(':').map(Number)
    if (parts.length < 3) return parts.slice(0, 1)
    // A colour space can precede the three components.
    return parts[1] === 2 ? [...parts.slice(0, 2), ...parts.slice(-3)] : parts.slice(0, 3)
  })
}

function applyParameters(before: AnsiStyle, parameters: readonly number[], depth: Depth): AnsiStyle {
  let style = before
  for (let index = 0; index < parameters.length; index += 1) {
    const code = parameters[index] ?? 0
    if (code === 38 || code === 48) {
      const { colour, parameterCount } = readColour(parameters.slice(index + 1))
      const side = code === 38 ? 'foreground' : 'background'
      if (colour !== null) style = { ...style, [side]: formatColour(colour, code === 48, depth) }
      index += parameterCount
    } else style = applyCode(style, code)
  }
  return style
}

function applyCode(style: AnsiStyle, code: number): AnsiStyle {
  if (code === 0) return PLAIN_STYLE
  if (code === 1) return { ...style, bold: true }
  if (code === 2) return { ...style, dim: true }
  if (code === 7) return { ...style, inverse: true }
  if (code === 22) return { ...style, bold: false, dim: false }
  if (code === 27) return { ...style, inverse: false }
  if (code === 39) return { ...style, foreground: '' }
  if (code === 49) return { ...style, background: '' }
  if (isBetween(code, 30, 37) || isBetween(code, 90, 97)) return { ...style, foreground: String(code) }
  if (isBetween(code, 40, 47) || isBetween(code, 100, 107)) return { ...style, background: String(code) }
  return style
}

type Rgb = readonly [red: number, green: number, blue: number]
type Colour = { readonly kind: 'index'; readonly index: number } | { readonly kind: 'rgb'; readonly rgb: Rgb }

/** The colour after 38 or 48, and how many parameters it takes. */
function readColour([kind, ...rest]: readonly number[]): {
  readonly colour: Colour | null
  readonly parameterCount: number
} {
  if (kind === 5) {
    const [index = -1] = rest
    return { colour: isByte(index) ? { kind: 'index', index } : null, parameterCount: 2 }
  }
  if (kind !== 2) return { colour: null, parameterCount: 0 }
  const [red = -1, green = -1, blue = -1] = rest
  const isColour = [red, green, blue].every(isByte)
  return { colour: isColour ? { kind: 'rgb', rgb: [red, green, blue] } : null, parameterCount: 4 }
}

/** The SGR parameters for the nearest colour that the terminal has. */
function formatColour(colour: Colour, isBackground: boolean, depth: Depth): string {
  const base = isBackground ? 48 : 38
  if (depth === 256) return `${base};5;${colour.kind === 'index' ? colour.index : findNearestCubeColour(colour.rgb)}`
  const basic = colour.kind === 'index' && colour.index < 16 ? colour.index : findNearestBasicColour(rgbOf(colour))
  return String((basic < 8 ? 30 + basic : 82 + basic) + (isBackground ? 10 : 0))
}

/** Of the 256 colours, 16 to 231 are a cube with six steps a side, and 232 to 255 are greys. */
function findNearestCubeColour([red, green, blue]: Rgb): number {
  if (red === green && green === blue) {
    if (red < 8) return 16
    return red > 248 ? 231 : 232 + Math.min(23, Math.round((red - 8) / 10))
  }
  const [r, g, b] = [red, green, blue].map(part => (part < 48 ? 0 : part < 115 ? 1 : Math.round((part - 55) / 40)))
  return 16 + 36 * (r ?? 0) + 6 * (g ?? 0) + (b ?? 0)
}

function rgbOf(colour: Colour): Rgb {
  if (colour.kind === 'rgb') return colour.rgb
  const { index } = colour
  if (index < 16) return BASIC_COLOURS[index] ?? BLACK
  if (index >= 232) return [8 + (index - 232) * 10, 8 + (index - 232) * 10, 8 + (index - 232) * 10]
  const step = (part: number) => (part === 0 ? 0 : 55 + part * 40)
  const cube = index - 16
  return [step(Math.floor(cube / 36)), step(Math.floor(cube / 6) % 6), step(cube % 6)]
}

function findNearestBasicColour([red, green, blue]: Rgb): number {
  const distances = BASIC_COLOURS.map(([r, g, b]) => (r - red) ** 2 + (g - green) ** 2 + (b - blue) ** 2)
  return distances.indexOf(Math.min(...distances))
}

const BLACK: Rgb = [0, 0, 0]

/** The defaults of xterm. */
const BASIC_COLOURS: readonly Rgb[] = [
  BLACK,
  [205, 0, 0],
  [0, 205, 0],
  [205, 205, 0],
  [0, 0, 238],
  [205, 0, 205],
  [0, 205, 205],
  [229, 229, 229],
  [127, 127, 127],
  [255, 0, 0],
  [0, 255, 0],
  [255, 255, 0],
  [92, 92, 255],
  [255, 0, 255],
  [0, 255, 255],
  [255, 255, 255],
]

const isBetween = (value: number, min: number, max: number): boolean => value >= min && value <= max
const isByte = (value: number): boolean => Number.isInteger(value) && isBetween(value, 0, 255)
