import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { PLAIN, selectedLook, styleOf } from '../../../source/text/theme/theme.ts'
import {
  METER_COLOURS,
  PAINTED_COLOURS,
  type Role,
  SELECTION_COLOURS,
  THEME_NAMES,
  THEMES,
  type ThemeName,
} from '../../../source/text/theme/themes.ts'
import { colourOfPalette, contrast, distance, type Eye, type Rgb } from '../../helpers/rendering/colours.ts'

/** Black, and the dark backgrounds of VS Code, Solarized and Dracula. */
const DARK: readonly Rgb[] = [
  [0, 0, 0],
  [30, 30, 30],
  [0, 43, 54],
  [40, 42, 54],
]
/** White, the light background of Solarized, and light grey. */
const LIGHT: readonly Rgb[] = [
  [255, 255, 255],
  [253, 246, 227],
  [238, 238, 238],
]

/** The high-contrast theme is made for terminals that are black or nearly black. */
const REQUIREMENTS: Readonly<
  Record<ThemeName, { readonly backgrounds: readonly Rgb[]; readonly minContrast: number }>
> = {
  safe: { backgrounds: DARK, minContrast: 4.5 },
  dark: { backgrounds: DARK, minContrast: 4.5 },
  light: { backgrounds: LIGHT, minContrast: 4.5 },
  'high-contrast': { backgrounds: DARK.slice(0, 2), minContrast: 7 },
}

/** For the roles that draw only lines. */
const MIN_BORDER_CONTRAST = 1.8
const LINE_ROLES = ['faint', 'calm']

/** The colours of a theme, by role. Roles in the default colour of the terminal are left out. */
function coloursOf(theme: ThemeName): readonly (readonly [Role, Rgb])[] {
  return Object.entries(THEMES[theme]).flatMap(([role, { 256: style }]) =>
    style.colour === undefined ? [] : [[role as Role, colourOfPalette(style.colour)] as const],
  )
}

function colourOf(theme: ThemeName, role: Role): Rgb {
  const colour = THEMES[theme][role][256].colour
  assert.ok(colour !== undefined, role)
  return colourOfPalette(colour)
}

for (const theme of THEME_NAMES) {
  describe(`the theme ${theme}`, () => {
    const { backgrounds, minContrast } = REQUIREMENTS[theme]

    test(`has a contrast of at least ${minContrast} on its backgrounds`, () => {
      for (const [role, colour] of coloursOf(theme)) {
        for (const background of backgrounds) {
          const ratio = contrast(colour, background)
          assert.ok(
            ratio >= (LINE_ROLES.includes(role) ? MIN_BORDER_CONTRAST : minContrast),
            `${role} has ${ratio.toFixed(2)} on ${background.join(',')}`,
          )
        }
      }
    })

    test('has a gradient for meters that is visible, and ends in its own warning and danger', () => {
      const gradient = METER_COLOURS[theme]
      for (const colour of gradient) assert.ok(contrast(colourOfPalette(colour), backgrounds[0]) >= 3, String(colour))
      assert.deepEqual(
        [gradient[5], gradient[7]],
        [THEMES[theme].warning[256].colour, THEMES[theme].danger[256].colour],
      )
    })

    test('has a calm line that is fainter than a good one', () => {
      const [calm, good] = (['calm', 'good'] as const).map(role => contrast(colourOf(theme, role), backgrounds[0]))
      assert.ok(calm < good * 0.6, `${calm} and ${good}`)
      assert.notDeepEqual(THEMES[theme].calm[16], THEMES[theme].good[16])
    })

    test('is readable on the background of a selected row', () => {
      const selection = SELECTION_COLOURS[theme]
      if (selection === null)
        return assert.equal(styleOf(selectedLook(PLAIN, true), { theme, depth: 256 }).inverse, true)
      for (const background of [selection.focused, selection.unfocused].map(colourOfPalette)) {
        assert.ok(contrast(colourOfPalette(selection.text), background) >= 7)
        for (const role of ['good', 'warning', 'danger', 'old', 'older', 'key'] as const) {
          const ratio = contrast(colourOf(theme, role), background)
          assert.ok(ratio >= 3, `${role} has ${ratio.toFixed(2)}`)
        }
      }
    })

    test('has different colours for versions, waits and failures', () => {
      const roles = ['good', 'old', 'older', 'warning', 'danger'] as const
      assert.equal(new Set(roles.map(role => THEMES[theme][role][16].colour)).size, roles.length)
      for (const [index, role] of roles.entries()) {
        for (const other of roles.slice(index + 1)) {
          const apart = distance(colourOf(theme, role), colourOf(theme, other))
          assert.ok(apart >= 25, `${role} and ${other} are ${apart.toFixed(0)} apart`)
        }
      }
    })

    test('has six different colours for series', () => {
      const series = coloursOf(theme).filter(([role]) => role.startsWith('series'))
      assert.equal(series.length, 6)
      for (const [index, [role, colour]] of series.entries()) {
        for (const [other, otherColour] of series.slice(index + 1)) {
          const apart = distance(colour, otherColour)
          assert.ok(apart >= 18, `${role} and ${other} are ${apart.toFixed(0)} apart`)
        }
      }
      const colours = Object.entries(THEMES[theme]).filter(([role]) => role.startsWith('series'))
      assert.equal(new Set(colours.map(([, { 16: style }]) => style.colour)).size, 6)
    })

    test('has different colours for good, warning and danger on terminals with 16 colours', () => {
      const colours = (['good', 'warning', 'danger'] as const).map(role => THEMES[theme][role][16].colour)
      assert.equal(new Set(colours).size, 3)
    })
  })
}

const GOOD_AND_TROUBLE = [
  ['good', 'warning'],
  ['good', 'danger'],
] as const

// The neutral colours can't differ in brightness, and tmux leaves them no blue. Their danger differs by being bold.
for (const [theme, minDistance, pairs] of [
  ['safe', 30, [...GOOD_AND_TROUBLE, ['warning', 'danger']]],
  ['light', 30, [...GOOD_AND_TROUBLE, ['warning', 'danger']]],
  ['neutral', 50, GOOD_AND_TROUBLE],
] as const) {
  test(`good and trouble of the theme ${theme} differ for people with red-green colour blindness`, () => {
    for (const eye of ['usual', 'protanope', 'deuteranope'] satisfies Eye[]) {
      for (const [one, other] of pairs) {
        const apart = distance(colourOf(theme, one), colourOf(theme, other), eye)
        assert.ok(apart >= minDistance, `${one} and ${other} are ${apart.toFixed(0)} apart for a ${eye}`)
      }
    }
  })
}

const WHITE: Rgb = [255, 255, 255]
const BLACK: Rgb = [0, 0, 0]

const parseColours = (text: string) => text.split(' ').map(hex => [...Buffer.from(hex, 'hex')])
const XTERM = parseColours(
  '000000 cd0000 00cd00 cdcd00 0000ee cd00cd 00cdcd e5e5e5 7f7f7f ff0000 00ff00 ffff00 5c5cff ff00ff 00ffff ffffff',
)
const PUTTY = parseColours(
  '000000 bb0000 00bb00 bbbb00 0000bb bb00bb 00bbbb bbbbbb 555555 ff5555 55ff55 ffff55 5555ff ff55ff 55ffff ffffff',
)

for (const [theme, terminal, depth, firstColours, backgrounds] of [
  ['neutral', '256 colours', 256, [], [WHITE, ...DARK]],
  ['neutral', "xterm's 16 colours", 16, XTERM, [WHITE, BLACK]],
  ['neutral', "PuTTY's 16 colours", 16, PUTTY, [WHITE, BLACK]],
  ['light', "xterm's 16 colours", 16, XTERM, [WHITE]],
] as const) {
  test(`with ${terminal}, all text of the theme ${theme} has a contrast of at least 3, also in a selected row`, () => {
    const roles = Object.keys(THEMES[theme]).filter(role => !LINE_ROLES.includes(role))
    for (const look of roles.flatMap(role => [{ role }, selectedLook({ role }, true)])) {
      const { colour, background, bold } = styleOf(look, { theme, depth })
      if (colour === undefined) continue
      // Both terminals make bold text bright.
      const shown = firstColours[bold && colour < 8 ? colour + 8 : colour] ?? colourOfPalette(colour)
      for (const paper of background === undefined ? backgrounds : [colourOfPalette(background)]) {
        const ratio = contrast(shown, paper)
        assert.ok(ratio >= 3, `${look.role} has ${ratio.toFixed(2)} on ${paper}`)
      }
    }
  })
}

/** The colours from 16 on, as tmux 3.3a has sent them to a terminal with `TERM=xterm`. */
const REDUCED_BY_TMUX = [
  '04444426444422644422264422226422222615444430444422644422264422226422222611544411',
  '54443304442226442222642222261115441115441115443337442222642222261111541111541111',
  '54111154333374222226111115111115111115111115111115333337000000000000777777777777',
].join('')

for (const theme of ['neutral', 'painted'] as const) {
  test(`in tmux inside PuTTY, all colours of the theme ${theme} are readable on black, and only danger is red`, () => {
    const reduce = (role: Role) => Number(REDUCED_BY_TMUX[THEMES[theme][role][256].colour - 16])
    for (const [role] of coloursOf(theme)) {
      const ratio = contrast(PUTTY[reduce(role) + (THEMES[theme][role][256].bold ? 8 : 0)], BLACK)
      assert.ok(ratio >= 3, `${role} has ${ratio.toFixed(2)}`)
    }
    const [red, yellow] = [1, 3]
    assert.deepEqual((['danger', 'warning'] as const).map(reduce), [red, yellow])
    for (const role of ['good', 'old', 'older', 'key', 'badge', 'series-1', 'series-4'])
      assert.notEqual(reduce(role), red, role)
  })
}

test('the theme painted is readable on its own background', () => {
  const background = colourOfPalette(PAINTED_COLOURS.background)
  assert.ok(contrast(colourOfPalette(PAINTED_COLOURS.text), background) >= 7)
  for (const [role, colour] of coloursOf('painted'))
    assert.ok(LINE_ROLES.includes(role) || contrast(colour, background) >= 4.5, role)
})

test('with 16 colours, only trouble has a colour in the themes whose warning is magenta', () => {
  for (const theme of ['neutral', 'light'] as const) {
    assert.deepEqual(styleOf({ role: 'good' }, { theme, depth: 16 }), {})
    assert.deepEqual(styleOf({ role: 'warning' }, { theme, depth: 16 }), { colour: 5 })
  }
})

test('on a light terminal with 16 colours, keys are bold and have no colour', () => {
  assert.deepEqual(styleOf({ role: 'key' }, { theme: 'light', depth: 16 }), { bold: true })
})

test('inverse text is never bold', () => {
  for (const [theme, styles] of Object.entries(THEMES)) {
    const looks = Object.keys(styles).flatMap(role => [
      { role, bold: true },
      { role, inverse: true },
    ])
    for (const look of looks.flatMap(look => [look, selectedLook(look, true), selectedLook(look, false)])) {
      for (const depth of [16, 256]) {
        const { bold, inverse } = styleOf(look, { theme, depth })
        assert.ok(!(bold && inverse), JSON.stringify({ theme, depth, look }))
      }
    }
  }
})

test('good and danger of the theme dark look similar to people with red-green colour blindness', () => {
  const apart = distance(colourOf('dark', 'good'), colourOf('dark', 'danger'), 'deuteranope')
  assert.ok(apart < 30, `${apart}`)
})

test('the contrast of black on white is 21, and of a colour on itself 1', () => {
  assert.equal(contrast([0, 0, 0], [255, 255, 255]), 21)
  assert.equal(contrast([9, 8, 7], [9, 8, 7]), 1)
  assert.equal(Math.round(distance([0, 0, 0], [255, 255, 255])), 100)
})
