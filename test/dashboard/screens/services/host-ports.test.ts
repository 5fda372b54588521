import assert from 'node:assert/strict'
import { test } from 'node:test'
import { apiService, apiTask } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { appWith } from '../../../helpers/dashboard/app.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'
import { readRows } from '../../../helpers/rendering/read-panels.ts'

const PORT = { Protocol: 'tcp', PublishedPort: 8081, TargetPort: 80, PublishMode: 'host' }
const task = apiTask({ service: 'proxy', slot: 1, node: 'w1' })

/** The engine reports the port of a task for IPv4 and for IPv6. */
const READING = {
  ...wellReading,
  services: [apiService({ name: 'proxy', ports: [PORT] }), apiService({ name: 'web' })],
  tasks: [
    { ...task, Status: { ...task.Status, PortStatus: { Ports: [PORT, PORT] } } },
    apiTask({ service: 'web', slot: 1, node: 'w1' }),
  ],
}

for (const [key, title] of [
  ['3', 'Services'],
  ['4', 'Tasks'],
]) {
  test(`${title} lists a host port once, and the filter finds it`, () => {
    const app = appWith(READING)
      .happen({ kind: 'resized', columns: 160, rows: 30 })
      .press(key)
      .type('/8081')
      .press('enter')
    const [, row, ...others] = readRows(frameOf(app.state), title)
    assert.deepEqual([row.match(/\S*8081\S*/g), others], [['host:8081->80/tcp'], []])
  })
}

test('the filter finds a port inside a range', () => {
  const ports = [0, 1, 2].map(step => ({ ...PORT, PublishedPort: 8080 + step, TargetPort: 80 + step }))
  const app = appWith({ ...READING, services: [apiService({ name: 'proxy', ports }), apiService({ name: 'web' })] })
  assert.match(frameOf(app.press('3').type('/8081').press('enter').state), /Services 1\/2.*host:8080-8082/s)
})
