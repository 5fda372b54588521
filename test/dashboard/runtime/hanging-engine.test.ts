import assert from 'node:assert/strict'
import { test } from 'node:test'
import { NOW } from '../../helpers/builders/api.ts'
import { HeldClock } from '../../helpers/held-clock.ts'
import { MANAGER, type Reply, startFakeEngine } from '../../helpers/servers/fake-engine.ts'
import { statusOn } from './run-status.ts'

const HANGS: Readonly<Record<string, Reply>> = {
  'never answers': () => {},
  'stops in the middle of its answer to': (_request, response) => response.writeHead(200).write('['),
}

for (const path of ['/info', '/version', '/nodes', '/services', '/tasks']) {
  for (const [fault, reply] of Object.entries(HANGS)) {
    test(`status ends with exit code 3 within 100 s if an engine ${fault} ${path}`, async context => {
      const { endpoint } = await startFakeEngine(context, { [path]: reply })
      const { code, seconds } = await statusOn(context, [endpoint], new HeldClock(NOW))
      assert.equal(code, 3)
      assert.ok(seconds <= 100, `${seconds} s`)
    })
  }
}

for (const path of ['/info', '/tasks']) {
  test(`status asks again after a pause during ${path}`, async context => {
    const clock = new HeldClock(NOW)
    const reply: Reply = (_request, response) =>
      clock.pausedMs() === 0 ? clock.pause(600_000) : response.end(JSON.stringify(MANAGER[path]))
    const { endpoint } = await startFakeEngine(context, { [path]: reply })
    const { said } = await statusOn(context, [endpoint], clock)
    assert.match(said, /^m1: /)
  })

  test(`status finds an engine that still hangs in ${path} after a pause`, async context => {
    const clock = new HeldClock(NOW)
    clock.after(10_000, () => clock.pause(600_000))
    const { endpoint } = await startFakeEngine(context, { [path]: () => {} })
    const { said, seconds } = await statusOn(context, [endpoint], clock)
    assert.match(said, /has not answered/)
    assert.ok(seconds >= 25 && seconds <= 110, `${seconds} s`)
  })
}
