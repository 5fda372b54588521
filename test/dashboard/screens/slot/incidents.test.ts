/* Six common incidents on the simulator. The smallest usual terminal has the cause and the first fix in sight. */

import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { temporaryFolder } from '../../../helpers/process/temporary-folder.ts'
import { readRows } from '../../../helpers/rendering/read-panels.ts'
import { startDashboard } from '../../../helpers/start-dashboard.ts'

const CRASH = { 'exit-after': '1s', 'exit-code': 1, 'log-last': ['reading the settings', 'FATAL: REGION is not set'] }
const PORT_ERROR =
  'failed to set up container networking: driver failed programming external connectivity on endpoint gateway_3f9c2b7a1d4e (3f9c2b7a1d4e): Bind for 0.0.0.0:8443 failed: port is already allocated'
const DEPLOY = { at: '5s', image: { api: 'shop/api:2' } }

/** `image`: the behaviour of the new version. `page`: its rows up to the first fix. */
const INCIDENTS = {
  'a crash after an update': {
    image: CRASH,
    line: 'update paused; keeps crashing, exit code 1; log: FATAL: REGION is not set',
    page: /^problem . Keeps crashing, and the update is paused Exit code 1, .* log reading the settings FATAL: REGION is not set changed \d+ s ago: image api 1 → 2 › fix ▸ Roll back/,
  },
  'a failed health check': {
    image: { 'healthy-after': '5m', 'stop-code': 137 },
    service: { health: { test: 'true', interval: '4s', retries: 3 } },
    line: 'update paused; never healthy in the 12 s that its check allows',
    page: /cause It never became healthy in the 12 s .* changed .* › fix ▸ Roll back/,
  },
  'a port conflict': {
    image: { 'start-error': PORT_ERROR },
    line: /update paused; can't start: another container on node\d publishes port 8443/,
    page: /cause Another container on node\d publishes port 8443 changed .* › fix ▸ Roll back/,
  },
  'a pending task': {
    service: { reserve: { memory: '64GiB' } },
    event: null,
    line: /no node has room, 64 GiB asked/,
    page: /^problem ✗ Pending .* cause no node has room.* › fix /,
  },
  'a lost node': {
    service: { replicas: 1, constraints: ['node.hostname == node3'] },
    event: { at: '5s', poweroff: 'node3' },
    line: /node3 \d+ s node is down ✗ api \d+ s node3 is down/,
    page: /cause node3 is down, and no other node meets .* › fix /,
  },
  'an automatic rollback': {
    image: CRASH,
    service: { update: { 'on-failure': 'rollback' } },
    line: 'rolled back from api:2, exit code 1; log: FATAL: REGION is not set',
    page: /The update was rolled back .* FATAL: REGION is not set changed \d+ s ago, and rolled back: image api 1 → 2/,
  },
}

for (const [name, { image = {}, service, event = DEPLOY, line, page }] of Object.entries(INCIDENTS))
  test(`${name} has its cause on the first screen, and once on the why page`, async t => {
    const file = join(temporaryFolder(t), 'incident.yaml')
    const scenario = {
      machines: [
        { name: 'node', count: 1, role: 'manager' },
        { name: 'node', count: 2 },
      ],
      images: { 'shop/api:2': image },
      services: { api: { image: 'shop/api:1', replicas: 2, ...service } },
      timeline: event === null ? [] : [event],
    }
    writeFileSync(file, JSON.stringify(scenario))
    const dashboard = await startDashboard(t, file, { columns: 80, rows: 24 })
    await dashboard.pass(60_000)
    assert.match(readRows(dashboard.screen(), 'Problems').join(' '), new RegExp(line))
    await dashboard.enter(':why api')
    const rows = readRows(dashboard.screen(), 'Why').join(' ')
    assert.match(rows, page)
    assert.doesNotMatch(rows, /non-zero exit|networking/)
    if (image['start-error'])
      assert.match(readRows(dashboard.screen(), 'Tasks').join(' '), /failed to set up container networking/)
  })
