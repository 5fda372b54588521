import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { Configuration } from '../../../source/cli/configuration/configuration.ts'
import { resolveOptions } from '../../../source/cli/configuration/resolve-options.ts'
import type { GivenOptions } from '../../../source/dashboard/options.ts'
import { DEFAULT_PREFERENCES } from '../../../source/dashboard/state/initial-state.ts'

const DEFAULT_OPTIONS: GivenOptions = {
  source: { kind: 'engine', hosts: [], context: null },
  intervalMs: null,
  isReadOnly: false,
  isAscii: false,
  hasColour: true,
  record: null,
  castFile: null,
  bytesPerSecond: null,
}

function resolve(
  given: Partial<GivenOptions> = {},
  configuration: Configuration = {},
  environment: NodeJS.ProcessEnv = {},
) {
  const loaded = { ok: true, file: null, configuration } as const
  return resolveOptions({ ...DEFAULT_OPTIONS, ...given }, loaded, DEFAULT_PREFERENCES, environment)
}

describe('the resolved options', () => {
  test('have defaults', () => {
    const options = resolve()
    assert.equal(options.intervalMs, 1000)
    assert.equal(options.screen, 'overview')
    assert.deepEqual(options.preferences, { ...DEFAULT_PREFERENCES, hasMouse: true })
  })

  test('measure the nodes as the configuration file says', () => {
    for (const isMeasuring of [true, false])
      assert.equal(resolve({}, { isMeasuring }).preferences.isMeasuring, isMeasuring)
  })

  test('prefer the command line to the configuration file', () => {
    assert.equal(resolve({ intervalMs: 3000 }, { intervalMs: 5000 }).intervalMs, 3000)
    assert.equal(resolve({}, { intervalMs: 5000 }).intervalMs, 5000)
    assert.equal(resolve({ isReadOnly: true }, { isReadOnly: false }).isReadOnly, true)
    assert.equal(resolve({ hasColour: false }, { hasColour: true }).hasColour, false)
    assert.equal(resolve({ isAscii: true }, { isAscii: false }).isAscii, true)
  })

  test('prefer the configuration file to the environment', () => {
    assert.equal(resolve({}, { isAscii: false }, { LANG: 'C' }).isAscii, false)
    assert.equal(resolve({}, {}, { LANG: 'C' }).isAscii, true)
    assert.equal(resolve({}, { hasMouse: true }, { SSH_TTY: '/dev/pts/1' }).preferences.hasMouse, true)
    assert.equal(resolve({}, {}, { SSH_TTY: '/dev/pts/1' }).preferences.hasMouse, false)
    assert.equal(resolve({}, { theme: 'dark' }, { COLORFGBG: '0;15' }).preferences.theme, 'dark')
  })

  test('allow ten frames a second over SSH, and the bytes per second from the command line', () => {
    assert.deepEqual(resolve().frameLimits, { minGapMs: 0, bytesPerSecond: null })
    assert.deepEqual(
      resolve({ bytesPerSecond: 300 }, {}, { SSH_CONNECTION: '10.0.0.7 50022 10.0.0.1 22' }).frameLimits,
      {
        minGapMs: 100,
        bytesPerSecond: 300,
      },
    )
  })

  test('have no mouse in GNU screen', () => {
    assert.equal(resolve({}, {}, { STY: '812.pts-0.m1' }).preferences.hasMouse, false)
  })

  test('know the background from COLORFGBG, and on the Linux console', () => {
    const isKnown = environment => resolve({}, {}, environment).preferences.isBackgroundInEnvironment === true
    assert.deepEqual([{ COLORFGBG: '15;0' }, { TERM: 'linux' }, { TERM: 'xterm' }].map(isKnown), [true, true, false])
  })

  test('contain the light theme if the terminal has a light background', () => {
    const themeOn = (COLORFGBG: string) => resolve({}, {}, { COLORFGBG }).preferences.theme
    assert.deepEqual(['0;15', '0;default;7', '15;0', '7;8', 'nonsense'].map(themeOn), [
      'light',
      'light',
      'safe',
      'safe',
      'safe',
    ])
  })
})
