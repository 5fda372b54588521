import assert from 'node:assert/strict'
import { test } from 'node:test'
import { openEngines } from '../../../source/connections/engines.ts'
import { createPerform } from '../../../source/dashboard/runtime/perform.ts'
import { NO_TERMINAL } from '../../../source/dashboard/runtime/terminal-port.ts'
import { atEnd } from '../../helpers/process/at-end.ts'
import { startFakeEngine } from '../../helpers/servers/fake-engine.ts'

test('the plan of a service change lists the networks of an engine with API 1.52, and does not inspect them', async context => {
  const networks = JSON.stringify([{ Id: 'net1', Scope: 'swarm', Driver: 'overlay' }])
  const { endpoint, requests } = await startFakeEngine(context, {
    '/networks': (_request, response) => response.setHeader('Api-Version', '1.52').end(networks),
  })
  const engines = openEngines({ kind: 'engine', name: 'm1', endpoints: [endpoint], close: async () => {} })
  const perform = createPerform(engines, { ...NO_TERMINAL, quit: () => {} })
  atEnd(context, engines.close)
  atEnd(context, () => perform({ kind: 'quit' }, () => {}))
  await perform({ kind: 'read', requestId: 1, host: 0, scope: { kind: 'full' }, clusterOptions: {} }, () => {})
  for (const kind of ['roll-back', 'force-update', 'remove-service'] as const) {
    const before = requests.length
    const operations = [{ kind, name: 'api', serviceId: 'api' }] as const
    await perform({ kind: 'request-plan', requestId: 2, host: 0, operations }, () => {})
    assert.deepEqual(
      requests.slice(before).filter(request => request.includes('/networks')),
      kind === 'remove-service' ? [] : ['GET /networks?'],
      kind,
    )
  }
})

test('a plan that fails is answered with its reason', async () => {
  const perform = createPerform(openEngines({ kind: 'engine', name: 'm1', endpoints: [] }), NO_TERMINAL)
  const events = []
  for (const kind of ['request-plan', 'plan-maintenance', 'what-if'])
    await perform({ kind, requestId: 7, host: 0 }, event => events.push(event))
  assert.deepEqual(events, [
    { kind: 'plan-failed', requestId: 7, text: 'no data yet' },
    { kind: 'maintenance-planned', requestId: 7, result: 'no data yet' },
    { kind: 'what-if-failed', requestId: 7, text: 'no data yet' },
  ])
})
