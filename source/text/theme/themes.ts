/** The purpose of a text. The six series distinguish items of one kind and have no other meaning. */
export type Role = Emphasis | Health | OldVersion | 'key' | 'badge' | SeriesRole

/** `faint` is for borders, the empty part of a meter, and text behind a card, which need not be read. */
type Emphasis = 'faint' | 'quiet' | 'plain' | 'strong'
/** `calm` is a fainter `good`, for lines on which nothing has happened, and never for text. */
type Health = 'calm' | 'good' | 'warning' | 'danger'
/** The current version of a service is `good`. */
type OldVersion = 'old' | 'older'

export type SeriesRole = 'series-1' | 'series-2' | 'series-3' | 'series-4' | 'series-5' | 'series-6'

/** How a terminal shows a role. `colour`: an index in its palette. Users choose the first 16 colours themselves. */
export type Style = {
  readonly colour?: number
  readonly background?: number
  readonly bold?: boolean
  readonly dim?: boolean
  readonly inverse?: boolean
}

export type Theme = Readonly<Record<Role, { readonly 16: Style; readonly 256: Style }>>

const SAFE: Theme = {
  ...commonStyles({ quiet: 246, faint: 240 }),
  calm: dimmed(14, 29),
  good: colour(14, 43),
  warning: colour(11, 227),
  danger: colour(9, 202, { bold: true }),
  old: colour(12, 75),
  older: colour(13, 176),
  key: colour(6, 117, { bold: true }),
  badge: colour(5, 175, { inverse: true }),
  ...series([6, 75], [3, 214], [2, 79], [5, 175], [14, 229], [13, 147]),
}

/**
 * The only place that defines colours. `dark`, `safe` and `high-contrast` are for dark backgrounds, `light` is for
 * light ones. `safe` and `light` use hues that people with red-green colour blindness can distinguish, after Okabe and
 * Ito (https://jfly.uni-koeln.de/color/). The first 16 colours differ between terminals; the other 240 are fixed.
 */
export const THEMES: Readonly<Record<ShownTheme, Theme>> = {
  safe: SAFE,
  // Inside PuTTY, tmux reduces all colours to eight. Greys below 244 turn black, pink turns red, and blues turn dark
  // blue unless they are bold.
  painted: {
    ...SAFE,
    faint: colour(null, 244, { dim: true }),
    old: embolden(SAFE.old),
    badge: colour(5, 176, { inverse: true }),
    'series-1': embolden(SAFE['series-1']),
    'series-4': colour(5, 176),
    'series-6': embolden(SAFE['series-6']),
  },
  dark: {
    ...commonStyles({ quiet: 246, faint: 240 }),
    calm: dimmed(2, 65),
    good: colour(2, 78),
    warning: colour(3, 221),
    danger: colour(1, 203, { bold: true }),
    old: colour(12, 75),
    older: colour(13, 176),
    key: colour(6, 80, { bold: true }),
    badge: colour(5, 176, { inverse: true }),
    ...series([6, 80], [3, 221], [2, 78], [5, 176], [14, 111], [13, 216]),
  },
  light: {
    ...commonStyles({ quiet: 241, faint: 249 }),
    calm: colour(8, 110),
    // With 16 colours, blue and the magenta of a warning look alike to people with red-green colour blindness.
    good: colour(null, 26),
    warning: colour(5, 94),
    danger: colour(1, 125, { bold: true }),
    old: colour(8, 23),
    older: colour(0, 90),
    key: colour(null, 24, { bold: true }),
    badge: colour(5, 90, { inverse: true }),
    ...series([4, 26], [5, 90], [8, 23], [12, 22], [1, 125], [0, 94]),
  },
  // Of the first 16 colours, only the reds, magenta and bright blue are readable on both white and black.
  // The other colours are not blue or dark grey, because of tmux inside PuTTY.
  neutral: {
    ...commonStyles({ quiet: 245, faint: 244 }),
    // Only the terminal can make a colour fainter, because it has the background.
    faint: colour(null, 244, { dim: true }),
    calm: colour(null, 30, { dim: true }),
    good: colour(null, 30),
    warning: colour(5, 100),
    danger: colour(9, 196, { bold: true }),
    old: colour(null, 139),
    older: colour(null, 66),
    key: colour(null, 30, { bold: true }),
    badge: colour(5, 170, { inverse: true }),
    ...series([12, 30], [5, 166], [null, 65], [null, 170], [9, 100], [1, 168]),
  },
  'high-contrast': {
    ...commonStyles({ quiet: 253, faint: 245 }),
    // Dim text has no guaranteed contrast with 16 colours.
    quiet: { 16: {}, 256: { colour: 253 } },
    faint: { 16: {}, 256: { colour: 245 } },
    calm: colour(6, 37),
    good: colour(14, 87, { bold: true }),
    warning: colour(11, 229, { bold: true }),
    danger: colour(9, 209, { inverse: true }),
    old: colour(13, 219),
    older: colour(10, 120),
    key: colour(null, 159, { bold: true }),
    badge: colour(13, 219, { inverse: true }),
    ...series([14, 87], [11, 229], [10, 120], [13, 219], [15, 231], [7, 216]),
  },
}

const SAFE_METER = [36, 43, 79, 115, 151, 227, 214, 202]

/** The 256 colours of a meter's cells: five calm ones, the warning, one between, and the danger. */
export const METER_COLOURS: Readonly<Partial<Record<ShownTheme, readonly number[]>>> = {
  safe: SAFE_METER,
  painted: SAFE_METER,
  dark: [71, 77, 78, 114, 150, 221, 215, 203],
  light: [27, 26, 25, 24, 59, 94, 130, 125],
  'high-contrast': [37, 44, 87, 122, 158, 229, 216, 209],
}

/** The plain text and the background of the theme `painted`. All other themes use those of the terminal. */
export const PAINTED_COLOURS = { text: 254, background: 233 } as const

/**
 * The backgrounds of a selected row, and the colour of its plain text. With null, the row is inverse in the focused
 * panel, and bold in the others.
 */
export const SELECTION_COLOURS: Readonly<Record<ShownTheme, SelectionColours | null>> = {
  safe: { focused: 237, unfocused: 235, text: 254 },
  painted: { focused: 237, unfocused: 235, text: 254 },
  dark: { focused: 237, unfocused: 235, text: 254 },
  light: { focused: 252, unfocused: 254, text: 234 },
  neutral: null,
  'high-contrast': null,
}

type SelectionColours = { readonly focused: number; readonly unfocused: number; readonly text: number }

/** Plain text has the terminal's default colour, which users can read best. */
function commonStyles({ quiet, faint }: { readonly quiet: number; readonly faint: number }) {
  return {
    plain: { 16: {}, 256: {} },
    strong: { 16: { bold: true }, 256: { bold: true } },
    quiet: { 16: { dim: true }, 256: { colour: quiet } },
    faint: { 16: { dim: true }, 256: { colour: faint } },
  }
}

/** `few`: for 16 colours, or null for the default colour. `many`: for 256 colours. */
function colour(few: number | null, many: number, rest: Omit<Style, 'colour'> = {}) {
  return { 16: few === null ? rest : { colour: few, ...rest }, 256: { colour: many, ...rest } }
}

/** The first 16 colours have no faint shades, so the terminal dims `few`. */
function dimmed(few: number, many: number): Theme[Role] {
  return { 16: colour(few, many, { dim: true })[16], 256: { colour: many } }
}

function embolden(styles: Theme[Role]): Theme[Role] {
  return { ...styles, 256: { ...styles[256], bold: true } }
}

type Pair = readonly [few: number | null, many: number]

function series(one: Pair, two: Pair, three: Pair, four: Pair, five: Pair, six: Pair) {
  return {
    'series-1': colour(...one),
    'series-2': colour(...two),
    'series-3': colour(...three),
    'series-4': colour(...four),
    'series-5': colour(...five),
    'series-6': colour(...six),
  }
}

/**
 * Two themes replace the default one on an unknown background. `painted` has its own dark background, for a dashboard
 * with 256 colours. `neutral` is readable on both white and black, for commands and for 16 colours.
 */
export type ShownTheme = ThemeName | 'painted' | 'neutral'

export type ThemeName = (typeof THEME_NAMES)[number]

/** `safe` is the default: it does not rely on the difference between red and green. */
export const THEME_NAMES = ['safe', 'dark', 'light', 'high-contrast'] as const
