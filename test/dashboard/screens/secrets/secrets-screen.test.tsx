import assert from 'node:assert/strict'
import { test } from 'node:test'
import { HOUR_MS } from '../../../../source/basics/time-units.ts'
import { timeAgo } from '../../../helpers/builders/api.ts'
import { resourcesWith } from '../../../helpers/builders/resource.ts'
import { renderScreen, stateOn } from '../../../helpers/rendering/render-screen.tsx'

const value = [
  { ID: 'q4n8', CreatedAt: timeAgo(3 * HOUR_MS), UpdatedAt: timeAgo(2 * HOUR_MS), Spec: { Name: 'shop_tls' } },
]

for (const [kind, title, command, other] of [
  ['secrets', 'Secrets', ':secret create', 'configs'],
  ['configs', 'Configs', ':config create', 'secrets'],
] as const) {
  const linesWith = (change: ReturnType<typeof resourcesWith>) => renderScreen(stateOn({ kind }, { change }), 4)

  test(`the ${kind} are listed with their ages`, () => {
    const lines = linesWith(resourcesWith({ kind }, { value }))
    assert.match(lines[0], new RegExp(`^┏━ ${title} 1 ━┓`))
    assert.equal(lines[2], '┃ › shop_tls 3 h ago 2 h ago unused q4n8 ┃')
  })

  test(`the ${kind} are still loading when only the ${other} have arrived`, () => {
    assert.equal(linesWith(resourcesWith({ kind: other }, { value }))[2], '┃ Loading… ┃')
  })

  test(`an empty list of ${kind} names the command that creates one`, () => {
    assert.equal(linesWith(resourcesWith({ kind }, { value: [] }))[2], `┃ No ${kind} yet. ${command} makes one ┃`)
  })
}
