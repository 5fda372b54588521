import assert from 'node:assert/strict'
import { test } from 'node:test'
import { findRecoveryCard } from '../../../../source/dashboard/features/recovery/recovery.ts'
import { RecoveryCard } from '../../../../source/dashboard/features/recovery/recovery-card.tsx'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { appWith } from '../../../helpers/dashboard/app.ts'
import { renderCard } from '../../../helpers/rendering/render-component.tsx'

const { state } = appWith(wellReading).refuse(120)

const cardOf = (content, height: number) =>
  renderCard(<RecoveryCard body={{ width: 70, height }} content={content} />, height, { state })

const CHOICES = ['Start m2', 'Start m3'].map(text => ({ id: text, text }))

for (const choices of [[], CHOICES]) {
  test(`the card with ${choices.length} choices is as detailed as its height allows, and ends with its keys`, () => {
    const content = { ...findRecoveryCard(state), choices }
    const cards = Array.from({ length: 16 }, (_, index) => cardOf(content, 26 - index))
    for (const [index, lines] of cards.entries()) {
      assert.equal(lines[0], 'No quorum for 119 s')
      assert.ok(lines.includes('$ docker swarm init --force-new-cluster --advertise-addr 10.0.0.1'))
      assert.match(lines.at(-1) ?? '', /Esc close {2}c copy the command {2}Tab what to do after it$/)
      const higher = cards[index - 1] ?? lines
      if (higher.length > lines.length) assert.equal(higher.length + 1, 26 - index + 1, 'the longer text would fit')
    }
    assert.ok(new Set(cards.map(({ length }) => length)).size > 1)
  })
}

test('the steps after a new cluster are a check list', () => {
  const steps = [
    { id: 'remove', isDone: true, text: 'Remove m2' },
    { id: 'promote', isDone: false, text: 'Promote two nodes' },
  ]
  const lines = cardOf({ kind: 'remaining', survivor: 'm1', steps }, 12)
  assert.deepEqual(lines, [
    'New cluster on m1: what is left to do',
    '',
    '  [x] Remove m2',
    '› [ ] Promote two nodes',
    '',
    '  Enter go there  Esc close (:recovery reopens it)',
  ])
})
