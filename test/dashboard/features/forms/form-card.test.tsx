import assert from 'node:assert/strict'
import { test } from 'node:test'
import { FormCard } from '../../../../source/dashboard/features/forms/form-card.tsx'
import { findFormDefinition } from '../../../../source/dashboard/input/forms.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { type App, appWith } from '../../../helpers/dashboard/app.ts'
import { expectFrame } from '../../../helpers/rendering/expect-frame.ts'
import { renderCard } from '../../../helpers/rendering/render-component.tsx'

const cardOf = ({ state }: App, height = 16) =>
  renderCard(
    <FormCard
      body={{ width: 70, height }}
      prompt={state.ui.navigation.prompt}
      definition={findFormDefinition(state.ui.navigation.prompt)}
    />,
    height,
    { state },
  )

test('a form shows its fields, and the command for their values', () => {
  const lines = cardOf(appWith(wellReading).press('n').type('nginx:1').press('tab').type('web'))
  assert.deepEqual(lines.slice(0, 4), [
    'New service',
    '  Image         nginx:1',
    '› Name          web▏                  empty: Docker chooses one',
    '  Replicas                            empty: 1',
  ])
  assert.deepEqual(lines.slice(7), [
    '',
    '$ docker service create --name web nginx:1',
    '',
    '',
    '  Enter continue  Tab next field  Ctrl+Y copy  Esc cancel',
  ])
})

test('a low form shows no part of its command', () => {
  const app = appWith(wellReading)
    .press('n')
    .type(`nginx:${'1'.repeat(50)}`)
  assert.match(cardOf(app, 12).slice(-3, -1).join('\n'), /^\$ docker service create .* \\\n {2}nginx:1+$/)
  assert.equal(cardOf(app, 11).at(-2), 'make the window taller to see the command')
})

for (const [columns, rows] of [
  [80, 24],
  [120, 36],
] as const) {
  test(`the form of a new service at ${columns}x${rows}`, () => {
    const app = appWith(wellReading).happen({ kind: 'resized', columns, rows }).press('n').type('nginx:1')
    expectFrame(`form.${columns}x${rows}`, app.state)
  })
}
