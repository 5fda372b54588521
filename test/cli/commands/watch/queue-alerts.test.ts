import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setImmediate } from 'node:timers/promises'
import type { Alert } from '../../../../source/cli/commands/watch/alert.ts'
import { AlertQueue } from '../../../../source/cli/commands/watch/queue-alerts.ts'
import { HeldClock } from '../../../helpers/held-clock.ts'

/** A queue without retries, for alerts such as `begin api`. `drain` ends the running command. */
function createQueue() {
  const sent: string[] = []
  let end = () => {}
  const queue = new AlertQueue({
    send: ({ event, id, severity }) => {
      sent.push(`${event} ${id}${severity === 'critical' ? '!' : ''}`)
      return new Promise(resolve => {
        end = () => resolve(null)
      })
    },
    retryMs: 0,
    clock: new HeldClock(),
    onAttempt: () => {},
  })
  return {
    addAlerts: (...alerts: readonly string[]) => {
      for (const alert of alerts) {
        const [event, id, severity = event === 'worse' ? 'critical' : 'degraded'] = alert.split(' ')
        queue.add({ event, id, severity } as Alert, null)
      }
    },
    /** What is sent while each command ends at once. */
    drain: async () => {
      for (let count = -1; count !== sent.length;) {
        count = sent.length
        end()
        await setImmediate()
      }
      return sent
    },
    sent,
  }
}

test('critical problems go first, after the end of the same problem', async () => {
  const { addAlerts, drain } = createQueue()
  addAlerts('begin api')
  await drain()
  addAlerts('begin web', 'begin db', 'end api', 'begin api', 'worse api')
  assert.deepEqual(await drain(), ['begin api', 'begin web', 'end api', 'begin api!', 'begin db'])
})

test('alerts are sent one after the other, in their order', async () => {
  const { addAlerts, drain, sent } = createQueue()
  addAlerts('begin api', 'begin web', 'end api')
  assert.deepEqual(sent, ['begin api'])
  assert.deepEqual(await drain(), ['begin api', 'begin web', 'end api'])
  addAlerts('end web')
  assert.deepEqual(await drain(), ['begin api', 'begin web', 'end api', 'end web'])
})

test('a problem that ends before its begin was sent is still sent', async () => {
  const { addAlerts, drain } = createQueue()
  addAlerts('begin api', 'begin web', 'end web', 'begin db')
  assert.deepEqual(await drain(), ['begin api', 'begin web', 'end web', 'begin db'])
})

test('a problem that gets worse before its begin was sent begins with the new severity', async () => {
  const { addAlerts, drain } = createQueue()
  addAlerts('begin api', 'begin web', 'worse web', 'worse api')
  assert.deepEqual(await drain(), ['begin api', 'begin web!', 'worse api!'])
})

test('a problem that returns while its end waits is sent again', async () => {
  const { addAlerts, drain } = createQueue()
  addAlerts('begin api', 'end api', 'begin api')
  assert.deepEqual(await drain(), ['begin api', 'end api', 'begin api'])
})
