import assert from 'node:assert/strict'
import { test } from 'node:test'
import { App } from '../../helpers/app.ts'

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
