import assert from 'node:assert/strict'
import { test } from 'node:test'
import { PromptLine } from '../../../source/dashboard/frame/prompt.tsx'
import { wellReading } from '../../helpers/builders/cluster.ts'
import { type App, appWith } from '../../helpers/dashboard/app.ts'
import { renderLines } from '../../helpers/rendering/render-component.tsx'

const promptOf = ({ state }: App, columns = 60) =>
  renderLines(<PromptLine prompt={state.ui.navigation.prompt} />, { state, columns })

test('the prompt shows the typed text, the caret and a hint', () => {
  assert.deepEqual(promptOf(appWith(wellReading).type(':s')), [
    ' :s▏   Tab complete  ↑↓ history  Enter run  Esc cancel',
  ])
  assert.deepEqual(promptOf(appWith(wellReading).type(':s').press('left'), 30), [' :▏s   Tab complete  ↑↓ hist…'])
})

test('a long text loses its start and the hint, so that the caret stays visible', () => {
  assert.deepEqual(promptOf(appWith(wellReading).type('/0123456789abcdefghij'), 16), [' /…9abcdefghij▏'])
})

test('the prompt of a form lists its keys', () => {
  assert.deepEqual(promptOf(appWith(wellReading).press('n')), [
    ' Enter continue  Tab next field  Ctrl+Y copy  Esc cancel',
  ])
})
