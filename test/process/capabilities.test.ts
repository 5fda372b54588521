import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { WriteStream } from 'node:tty'
import { detectTerminal, explainUnusableTerminal, isUtf8Locale } from '../../source/process/capabilities.ts'

const options = { hasColour: true, isAscii: false }
const stream = { getColorDepth: WriteStream.prototype.getColorDepth }

describe('the colour depth', () => {
  test('follows from the environment of the terminal', () => {
    const table: readonly (readonly [NodeJS.ProcessEnv, number])[] = [
      [{ TERM: 'xterm' }, 16],
      [{ TERM: 'xterm-256color' }, 256],
      [{ TERM: 'xterm', COLORTERM: 'truecolor' }, 256],
      [{ TERM: 'screen' }, 16],
      [{ TERM: 'screen-256color' }, 256],
      [{ TERM: 'tmux-256color', TMUX: '/tmp/tmux-0/default,1,0' }, 256],
      [{ TERM: 'linux' }, 16],
      [{ TERM: 'dumb' }, 1],
      [{ TERM: 'xterm-256color', NO_COLOR: '' }, 256],
      [{ TERM: 'alacritty', FORCE_COLOR: '0' }, 1],
      [{ TERM: 'alacritty', FORCE_COLOR: '1' }, 16],
      [{ TERM: 'xterm-256color', FORCE_COLOR: '1' }, 256],
      [{ TERM: 'xterm', FORCE_COLOR: '2' }, 256],
      [{}, 1],
      [{ TERM: 'unknown' }, 1],
    ]
    for (const [environment, depth] of table) {
      assert.equal(detectTerminal(options, environment, stream).depth, depth, JSON.stringify(environment))
    }
  })

  test('is 256 over SSH, where only TERM is set, unless that terminal is known to have fewer', () => {
    const depthOf = TERM => detectTerminal(options, { TERM }, stream).depth
    const modern = 'alacritty foot wezterm tmux xterm-ghostty xterm-kitty xterm-direct putty screen.xterm-256color'
    for (const name of modern.split(' ')) assert.equal(depthOf(name), 256, name)
    const old =
      'vt100 ansi cons25 rxvt rxvt-unicode xterm-color xterm-16color screen-bce screen.linux screen.xterm vt220-8bit'
    for (const name of old.split(' ')) assert.equal(depthOf(name), 16, name)
  })

  test('is 1 if colours are disabled or the output is not a terminal', () => {
    assert.equal(detectTerminal({ ...options, hasColour: false }, { TERM: 'xterm-256color' }, stream).depth, 1)
    assert.equal(detectTerminal(options, { TERM: 'xterm-256color' }, {}).depth, 1)
  })
})

test('the locale is UTF-8 if its variable says so or none is set', () => {
  const table: readonly (readonly [NodeJS.ProcessEnv, boolean])[] = [
    [{ LANG: 'en_US.UTF-8' }, true],
    [{ LANG: 'C.utf8' }, true],
    [{ LC_CTYPE: 'UTF-8' }, true],
    [{ LC_CTYPE: 'utf8', LANG: 'C' }, true],
    [{ LANG: 'en_US.UTF-8@euro' }, true],
    [{ LC_ALL: 'C.UTF-8', LANG: 'POSIX' }, true],
    [{ LANG: 'C' }, false],
    [{ LANG: 'POSIX' }, false],
    [{ LANG: 'de_DE' }, false],
    [{ LANG: 'de_DE.ISO-8859-1' }, false],
    [{ LANG: 'en_US.UTF-8', LC_CTYPE: 'C' }, false],
    [{ LANG: 'C', LC_CTYPE: 'en_US.UTF-8' }, true],
    [{ LANG: 'C', LC_CTYPE: 'C', LC_ALL: 'en_US.UTF-8' }, true],
    [{ LANG: 'en_US.UTF-8', LC_ALL: '' }, true],
    [{}, true],
  ]
  for (const [environment, isUtf8] of table) {
    assert.equal(isUtf8Locale(environment), isUtf8, JSON.stringify(environment))
  }
})

test('the dashboard explains why it cannot run without TERM or with TERM=dumb', () => {
  assert.match(explainUnusableTerminal({ TERM: 'dumb' }) ?? '', /^The dashboard can't run with TERM=dumb/)
  assert.match(explainUnusableTerminal({}) ?? '', /^The dashboard can't run without TERM/)
  assert.equal(explainUnusableTerminal({ TERM: 'linux' }), null)
})
