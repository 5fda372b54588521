import assert from 'node:assert/strict'
import { test } from 'node:test'
import { wellReading } from '../../helpers/builders/cluster.ts'
import { troubledReading } from '../../helpers/builders/readings.ts'
import { App, appWith } from '../../helpers/dashboard/app.ts'

const enter = (app: App, line: string) => app.press(':').type(line).press('enter')

test('a theme can be chosen by the start of its name', () => {
  const app = enter(new App(), 'theme light')
  assert.equal(app.state.ui.preferences.theme, 'light')
  assert.equal(enter(app, 'theme hi').state.ui.preferences.theme, 'high-contrast')
})

test('an unknown theme changes nothing, and the notice lists the themes', () => {
  const app = enter(new App(), 'theme solarised')
  assert.equal(app.state.ui.preferences.theme, 'safe')
  assert.equal(app.notice, 'There is no theme "solarised": use safe, dark, light, high-contrast')
})

const FOLLOWS = 'follows the latest events'

for (const [shown, reading, screen, keys, spans] of [
  ['the last 4 min', troubledReading, '1', '>>', ['last 5 min', 'last 15 min']],
  ['the last 4 min', troubledReading, '1', '<<>', ['last 1 min', FOLLOWS, 'last 5 min']],
  ['the last hour', wellReading, '1', '>>>>>', ['last 3 h', 'last 6 h', 'last 12 h', 'last 24 h', 'all data']],
  ['the last hour', wellReading, '1', '<<', ['last 30 min', 'last 15 min']],
  ['no slots', wellReading, '2', '<<<', ['last 5 min', 'last 1 min', FOLLOWS]],
  ['no slots', wellReading, '2', '><', ['last 30 min', 'last 15 min']],
] as const) {
  test(`on a screen with ${shown}, ${keys} chooses the time span: ${spans.join(', ')}`, () => {
    const app = appWith(reading).press(screen)
    assert.deepEqual(
      Array.from(keys, key => /^Time span: ([^.]*)/.exec(app.press(key).notice)?.[1]),
      spans,
    )
  })
}
