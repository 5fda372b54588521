/* Problems, the why page and the events say the same about one failure, and no more than the data shows. */

import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { Onlookers } from '../../../helpers/dashboard/onlookers.ts'
import { readRows } from '../../../helpers/rendering/read-panels.ts'
import { serviceSpec, simulatedSwarm } from '../../../helpers/simulated-swarm.ts'

const graceful = { stopCode: 0, stopMs: [100, 100] }
const images = {
  'web:1': graceful,
  'web:unhealthy': { ...graceful, unhealthy: { chance: 1, afterMs: [0, 0] } },
  'web:typo': { isMissing: true },
  'web:crash': { exit: { chance: 1, afterMs: [1000, 1000], code: 1 } },
}

function start(image, options = {}, container = {}) {
  const swarm = simulatedSwarm({ managers: 1, workers: 1, images })
  const spec = serviceSpec('web', { image, ...options })
  Object.assign(spec.TaskTemplate.ContainerSpec, container)
  swarm.create(spec)
  return swarm
}

const problems = seen => readRows(seen.screen(), 'Problems').join(' ')

describe('Problems has the guess of the why page', () => {
  test('about a health check, in whichever slot an update has failed first', context => {
    const Healthcheck = { Test: ['CMD', 'check'], Interval: 2e9, Retries: 2 }
    const swarm = start('web:1', { replicas: 2, update: { Order: 'start-first' } }, { Healthcheck })
    const seen = new Onlookers(context, swarm).pass(1).pass(30, 3)
    swarm.changeService('web', old => {
      const spec = structuredClone(old)
      spec.TaskTemplate.ContainerSpec.Image = 'web:unhealthy'
      return spec
    })
    assert.match(seen.pass(5).why(), /^cause: Probably stopped by its health check$/m)
    for (let second = 0; second < 3; second++) {
      assert.match(problems(seen), /update paused.* probably stopped by its health check$/)
      seen.pass(1)
    }
  })

  test('below the cause, if it fits as a whole', context => {
    const seen = new Onlookers(context, start('web:typo')).pass(20, 5)
    const [, guess] = /^cause: .*?\. (Usually .*)$/m.exec(seen.why())
    assert.ok(problems(seen).includes(guess), problems(seen))
    seen.app.happen({ kind: 'resized', columns: 60, rows: 20 })
    assert.doesNotMatch(problems(seen), /Usually/)
  })
})

describe('a count of failures', () => {
  const listCounts = seen =>
    [seen.screen(), seen.screen('w'), seen.screen('7'), seen.status().text]
      .join('\n')
      .match(/\d+\+?(?= (?:times|failures|fails|×))/g)

  test('has no plus while Swarm keeps all tasks of the slot', context => {
    const counts = listCounts(new Onlookers(context, start('web:crash')).pass(16))
    assert.deepEqual(new Set(counts), new Set(['3']))
  })

  test('has a plus if Swarm has deleted tasks before the first reading', context => {
    const swarm = start('web:crash')
    swarm.pass(300_000)
    const counts = listCounts(new Onlookers(context, swarm).pass(16))
    assert.ok(counts.length >= 4 && counts.every(count => count.endsWith('+')), counts.join())
  })

  test('has a plus only in the doctor if swarmtop has seen all tasks', context => {
    const seen = new Onlookers(context, start('web:crash')).pass(60)
    assert.match(seen.why(), /Exit code 1, (?:9|10) times/)
    assert.match(seen.screen(), /\((?:9|10) times\)/)
    assert.match(seen.status().text, /4\+ failures/)
  })
})
