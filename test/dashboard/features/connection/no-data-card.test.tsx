import assert from 'node:assert/strict'
import { test } from 'node:test'
import { NoDataCard } from '../../../../source/dashboard/features/connection/no-data-card.tsx'
import { App } from '../../../helpers/dashboard/app.ts'
import { renderCard } from '../../../helpers/rendering/render-component.tsx'

const cardOf = ({ state }: App) => renderCard(<NoDataCard body={{ width: 70, height: 12 }} />, 12, { state })

test('the card without data names the host while it connects', () => {
  assert.deepEqual(cardOf(new App().pass(0)), ['test', 'Connecting to unix:///m1.sock', '', '  R retry now  q quit'])
})

test('the card offers to create a swarm, unless swarmtop is read-only', () => {
  const fail = (app: App) => app.pass(0).fail({ kind: 'not-a-swarm', address: 'm1', detail: '' })
  assert.deepEqual(cardOf(fail(new App())).slice(1), [
    'This engine is not in a swarm; if it was a manager, first copy',
    '/var/lib/docker/swarm and restart its engine; otherwise run docker',
    'swarm init there, or connect to a manager with --host',
    'Retry in 1 s',
    '',
    '  I create a swarm  R retry now  q quit',
  ])
  assert.equal(cardOf(fail(new App({ isReadOnly: true }))).at(-1), '  R retry now  q quit')
})
