/* The changes and the failures on the why page, when a service has had several versions. */

import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { maskUserSecrets, redactState } from '../../../../source/demo/redact-state.ts'
import { Onlookers } from '../../../helpers/dashboard/onlookers.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'
import { serviceSpec, simulatedSwarm } from '../../../helpers/simulated-swarm.ts'

const images = {
  'api:2': { exit: { chance: 1, afterMs: [1000, 1000], code: 1 } },
  'api:typo': { isMissing: true },
  'slow:1': { stopMs: [60_000, 60_000] },
}

function start(context, options = {}) {
  const swarm = simulatedSwarm({ managers: 1, workers: 0, images })
  swarm.call('POST', '/networks/create', { Name: 'back', Driver: 'overlay' })
  const spec = serviceSpec('api', { image: 'api:1', replicas: 2, ...options })
  swarm.create({ ...spec, TaskTemplate: { ...spec.TaskTemplate, Networks: [{ Target: 'back' }] } })
  const seen = new Onlookers(context, swarm).pass(20, 10)
  seen.app.fetched({ networks: swarm.call('GET', '/networks').value })
  return seen
}

function change(seen, edit, seconds = 12) {
  seen.swarm.changeService('api', old => {
    const spec = structuredClone(old)
    edit(spec.TaskTemplate, spec)
    return spec
  })
  return seen.pass(seconds, 3)
}

const container = fields => template => Object.assign(template.ContainerSpec, fields)
const force = template => Object.assign(template, { ForceUpdate: 1 })
const scale = (_, spec) => Object.assign(spec.Mode.Replicated, { Replicas: 3 })
const restart = (context, { swarm }) => new Onlookers(context, swarm).pass(1)
const changesOf = seen => /^changed: .*(?:\n: .* ago.*)?/m.exec(seen.why())?.[0]

describe('after a scale or a force update, the page also has the deploy before it', () => {
  for (const [name, edit, words] of [
    ['force update', force, 'force update 0 → 1'],
    ['scale', scale, 'replicas 2 → 3'],
  ])
    test(name, context => {
      const seen = change(change(start(context), container({ Image: 'api:2' })), edit, 3)
      assert.equal(changesOf(seen), `changed: 3 s ago: ${words}\n: 15 s ago: image api 1 → 2`)
      assert.match(changesOf(restart(context, seen)), /\n: \d+ s ago or earlier: image api 1 → 2$/)
    })

  test('a port, which no task shows, only if the dashboard saw it', context => {
    const publish = (_, spec) =>
      Object.assign(spec, { EndpointSpec: { Ports: [{ TargetPort: 80, PublishedPort: 8080 }] } })
    const seen = change(change(start(context), publish, 30), force)
    assert.match(changesOf(seen), /force update 0 → 1\n: 42 s ago: .*8080/)
    assert.match(changesOf(restart(context, seen)), /force update 0 → 1$/)
  })

  test('but not after another deploy', context => {
    const seen = change(change(start(context), container({ Image: 'api:3' }), 30), container({ Image: 'api:2' }))
    assert.equal(changesOf(seen), 'changed: 12 s ago: image api 3 → 2')
  })
})

test('after an automatic rollback, the page has what the update tried, without a value', context => {
  const update = { FailureAction: 'rollback' }
  const seen = change(
    start(context, { update }),
    container({ Image: 'api:2', Env: ['MODE=planted'], Args: ['planted'] }),
    24,
  )
  for (const one of [seen, restart(context, seen)]) {
    assert.match(changesOf(one), /^changed: \d+ s ago, and rolled back: image api 1 → 2, .*MODE added/)
    assert.match(one.screen(), /rolled back from api:2: exit code 1/)
    assert.doesNotMatch(frameOf(redactState(one.app.press('w').state)), /planted/)
  }
})

describe('v on the why page', () => {
  const deploy = (context, options) => {
    const seen = change(start(context, options), container({ Env: ['DB_PORT=5432'] }), 30)
    return change(seen, container({ Image: 'api:2', Env: ['DB_PORT=5423'] }), 24)
  }

  for (const [name, options] of [
    ['the last change', {}],
    ['an update that was rolled back', { update: { FailureAction: 'rollback' } }],
  ])
    test(`reveals the values of ${name}, but not to a cast or the clipboard`, context => {
      const seen = deploy(context, options)
      seen.app.happen({ kind: 'resized', columns: 80, rows: 24 })
      assert.match(seen.screen('w'), /changes\W+•••.*v reveal/s)
      assert.doesNotMatch(seen.screen('w', 'v', 'v'), /5423/)
      assert.doesNotMatch(seen.screen('w', 'v', 'esc', 'w'), /5423/)
      const app = seen.app.press('w', 'v', 'home')
      assert.match(frameOf(app.state), /DB_PORT\W+5432\W+5423.*v mask/s)
      assert.doesNotMatch(frameOf(redactState(maskUserSecrets(app.state))), /5423/)
      for (let row = 0; row < 8; row++) app.press('c', 'down')
      const copies = app.effects.flatMap(({ kind, text }) => (kind === 'copy' ? text : [])).join()
      assert.match(copies, /DB_PORT changes/)
      assert.doesNotMatch(copies, /5423/)
    })

  test('is not in the key bar if no value is masked, and names the key for the log', context => {
    const seen = change(start(context), container({ Image: 'api:2' }))
    assert.doesNotMatch(seen.screen('w'), /v reveal/)
    assert.match(seen.screen('w', 'v'), /No changed value is masked here\. l shows the whole log/)
  })
})

test('a scale after an automatic rollback does not present the way back as a deploy', context => {
  const seen = change(start(context, { update: { FailureAction: 'rollback' } }), container({ Image: 'api:2' }), 24)
  assert.match(changesOf(change(seen, scale)), /replicas 2 → 3\n: .* back to this version: image api 2 → 1$/)
})

test('after a repair, the key bar does not offer the way back, and the next deploy ends the old failure', context => {
  const seen = change(change(start(context), container({ Image: 'api:2' })), container({ Image: 'api:3' }), 60)
  seen.app.happen({ kind: 'resized', columns: 80, rows: 24 })
  assert.doesNotMatch(seen.screen('w'), /u roll back/)
  assert.match(seen.why(), /^: Exit code 1, /m)
  assert.match(change(seen, container({ Image: 'api:4' }), 30).why(), /^state: .*\nlog: .*\nchanged: .*\nearlier: /)
})

test('while a version fails, the failures of a typo that was rolled back are left out', context => {
  const seen = change(change(start(context), container({ Image: 'api:typo' })), container({ Image: 'api:1' }), 30)
  assert.match(seen.why(), /^state: .*\n: Could not pull api:typo, \d+ times.*ago$/m)
  assert.doesNotMatch(change(seen, container({ Image: 'api:2' }), 30).why(), /typo|^earlier/m)
})

test('a service that runs has its log and its last change, no fix, and the key of the rollback', context => {
  const seen = change(start(context), template => Object.assign(template, { Networks: [] }), 30)
  assert.match(seen.why(), /^state: api\.1 is running on node1\nlog: .*\nchanged: 30 s ago: network back removed$/)
  seen.app.happen({ kind: 'resized', columns: 80, rows: 24 })
  assert.match(seen.screen('w').split('\n').at(-1), /u roll back/)
  assert.match(seen.screen('w', 'u'), /network back: added/)
})

test('a task that was killed at its stop says so, and is neither a problem nor an event', context => {
  const seen = change(start(context, { image: 'slow:1', replicas: 1 }), force, 21)
  assert.match(seen.screen('enter', 'down'), /api\.1: killed at its stop, usually because .* grace period of 10 s/)
  assert.match(seen.screen(), /No problems/)
  assert.doesNotMatch(seen.screen('7'), /kill|137/)
  assert.doesNotMatch(change(start(context, { replicas: 1 }), force).screen('enter', 'down'), /killed/)
})
