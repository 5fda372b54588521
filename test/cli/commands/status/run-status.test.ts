import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setImmediate } from 'node:timers/promises'
import { waitForNetworks } from '../../../../source/cli/commands/status/run-status.ts'
import type { Listener } from '../../../../source/dashboard/runtime/program.ts'
import type { State } from '../../../../source/dashboard/state/state.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { appWith } from '../../../helpers/dashboard/app.ts'
import { HeldClock } from '../../../helpers/held-clock.ts'

/** Starts to wait after the first reading, while the networks are requested. */
function startWaiting() {
  const app = appWith(wellReading).pass(0)
  const clock = new HeldClock(app.now)
  const listeners = new Set<Listener>()
  const program = {
    state: () => app.state,
    subscribe: (listener: Listener) => {
      listeners.add(listener)
      return () => listeners.delete(listener)
    },
  }
  let result: State | null = null
  void waitForNetworks(program, app.state, clock).then(state => {
    result = state
  })
  const settle = async () => {
    for (const listener of listeners) listener(app.state, { kind: 'ticked', now: app.now })
    await setImmediate()
    return result
  }
  const requestId = app.state.swarm.resources.networks?.requestId ?? -1
  return { app, clock, settle, requestId, listeners }
}

test('status waits for the networks', async () => {
  const { app, settle, requestId, listeners } = startWaiting()
  assert.equal(await settle(), null)
  app.happen({ kind: 'fetched', key: 'networks', requestId, value: [] })
  assert.deepEqual((await settle())?.swarm.resources.networks?.value, [])
  assert.equal(listeners.size, 0)
})

test('status continues without networks that cannot be read', async () => {
  const { app, settle, requestId } = startWaiting()
  app.happen({ kind: 'fetch-failed', key: 'networks', requestId, problem: { kind: 'refused', address: 'm1' } })
  assert.equal((await settle())?.swarm.resources.networks?.value, null)
})

test('status waits for the networks for two seconds at most', async () => {
  const { clock, settle } = startWaiting()
  clock.advance(1900)
  assert.equal(await settle(), null)
  clock.advance(100)
  assert.ok((await settle())?.swarm.reading)
})
