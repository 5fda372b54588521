import assert from 'node:assert/strict'
import { once } from 'node:events'
import { describe, test } from 'node:test'
import { SYSTEM_CLOCK } from '../../../source/basics/clock.ts'
import { okResult } from '../../../source/engine/engine.ts'
import { lookUpImage, readRegistryAnswer } from '../../../source/engine/registry/look-up-image.ts'

const digest = `sha256:${'ab'.repeat(32)}`
const answer = (status, body) => okResult({ status, body: JSON.stringify(body) })
const error = (status, message) => answer(status, { message })
const FOUND = answer(200, { Descriptor: { digest } })
const REFUSED = error(401, 'unauthorized: authentication required')
const DOWN = error(500, 'Get "http://reg:5000/v2/": dial tcp 10.0.0.9:5000: connect: connection refused')

describe("an engine's answer about an image", () => {
  for (const [result, kind] of [
    [REFUSED, 'refused'],
    [error(500, 'Head "http://reg:5000/v2/api/manifests/1": no basic auth credentials'), 'refused'],
    [
      error(
        403,
        'errors:\ndenied: requested access to the resource is denied\nunauthorized: authentication required\n',
      ),
      'refused',
    ],
    [error(404, 'manifest unknown: manifest unknown'), 'missing'],
    [error(500, 'unknown: artifact team/api:9 not found'), 'missing'],
    [DOWN, 'failed'],
    [okResult({ status: 404, body: '404 page not found\n' }), 'failed'],
    [error(500, 'Get "https://reg/v2/": Forbidden'), 'failed'],
    [error(500, 'Get "https://reg/v2/": dial tcp 10.0.0.9:443: connect: permission denied'), 'failed'],
    [error(500, 'Head "https://reg/v2/denied/manifests/1": EOF'), 'failed'],
    [error(429, 'toomanyrequests: You have reached your pull rate limit'), 'failed'],
    [error(404, 'page not found'), 'failed'],
    [error(403, 'authorization denied by plugin opa: rejected'), 'failed'],
    [okResult({ status: 403, body: '<html>403 Forbidden</html>' }), 'failed'],
    [answer(200, { Descriptor: { digest: '$(id)' } }), 'failed'],
    [answer(200, null), 'failed'],
  ]) {
    test(`${result.value.body} is ${kind}`, () => assert.equal(readRegistryAnswer(result).kind, kind))
  }

  test('has the platforms as the docker CLI sends them', () => {
    const Platforms = ['amd64', 'arm', 'arm64'].map(architecture => ({ architecture, os: 'linux', variant: 'v8' }))
    assert.deepEqual(readRegistryAnswer(answer(200, { Descriptor: { digest }, Platforms })).platforms, [
      { Architecture: 'amd64', OS: 'linux' },
      { OS: 'linux' },
      { Architecture: 'arm64', OS: 'linux' },
    ])
  })
})

describe('a lookup', () => {
  const LOGIN = { ok: true, credentials: 'secret' }
  const NONE = { ok: false, text: 'you have none' }

  for (const [title, anonymous, login, sendsLogin, headers, expected] of [
    ['of a public image sends no login', FOUND, LOGIN, false, [''], 'found unused'],
    ['sends no login if the registry is down', DOWN, LOGIN, false, [''], 'failed unused'],
    ['sends the login after a refusal', REFUSED, LOGIN, false, ['', 'secret'], 'found sent'],
    ['sends the login for a hidden image', error(404, 'name unknown'), LOGIN, false, ['', 'secret'], 'found sent'],
    ['sends the login at a rate limit', error(429, 'toomanyrequests'), LOGIN, false, ['', 'secret'], 'found sent'],
    ['without a login asks once', REFUSED, NONE, false, [''], 'refused unavailable'],
    ['checks the login that the nodes will get', FOUND, LOGIN, true, ['secret'], 'found sent'],
  ]) {
    test(title, async ({ signal }) => {
      const sent = []
      const askRegistry = async (_, credentials) => {
        sent.push(credentials)
        return credentials === '' ? anonymous : FOUND
      }
      const options = { askRegistry, readLogin: async () => login, sendsLogin, clock: SYSTEM_CLOCK, signal }
      const lookup = await lookUpImage('api:1', options)
      assert.deepEqual([sent, `${lookup.answer.kind} ${lookup.login.kind}`], [headers, expected])
      assert.doesNotMatch(JSON.stringify(lookup), /secret/)
    })
  }

  test('ends at its time limit', async ({ signal }) => {
    const clock = { ...SYSTEM_CLOCK, after: (_, run) => SYSTEM_CLOCK.after(0, run) }
    const askRegistry = (_, __, limit) => once(limit, 'abort').then(() => DOWN)
    const lookup = await lookUpImage('api:1', { askRegistry, readLogin: assert.fail, sendsLogin: false, clock, signal })
    assert.equal(lookup.answer.text, 'no answer in 20 s')
  })
})
