import assert from 'node:assert/strict'
import { test } from 'node:test'
import { chooseCustomHeaders } from '../../../source/engine/endpoints/custom-headers.ts'
import type { LogListener } from '../../../source/engine/engine.ts'
import { openForTest, type Reply, startFakeEngine } from '../../helpers/servers/fake-engine.ts'

const PATHS = ['/_ping', '/events', '/info', '/nodes/n1', '/services/s1/logs']

test('All calls send the headers of the user', async context => {
  const seen = new Set<string>()
  const note: Reply = ({ url = '', headers }, response) => {
    seen.add(`${url.replace(/^\/v[\d.]+|\?.*/g, '')} ${headers['x-token']}`)
    response.writeHead(404).end('{"message":"no"}')
  }
  const { endpoint } = await startFakeEngine(context, Object.fromEntries(PATHS.map(path => [path, note])))
  const engine = openForTest(context, { ...endpoint, headers: { 'x-token': 'a' } })
  const { signal } = new AbortController()
  const ignore = () => {}

  await engine.ping(signal)
  await engine.readSwarm(signal, ignore)
  await engine.performOperation({ kind: 'drain', nodeId: 'n1', name: 'w1' }, signal)
  await new Promise<void>(resolve => engine.watchEvents(signal, ignore, resolve))
  await new Promise<unknown>(onEnd => {
    const listener: LogListener = { onOpen: ignore, onLines: ignore, onEngineError: ignore, onEnd }
    engine.followLogs({ kind: 'service', id: 's1' }, { since: '', tail: 'all' }, signal, listener)
  })

  assert.deepEqual(
    [...seen].toSorted(),
    PATHS.map(path => `${path} a`),
  )
})

for (const [text, headers] of [
  ['x-one=1', { 'x-one': '1' }],
  ['x-one=1,"x-two=a,""b"""', { 'x-one': '1', 'x-two': 'a,"b"' }],
  ['X-One=1,x-one=2=3', { 'x-one': '2=3' }],
  ['\nx-one=1\nx-two=2', { 'x-one': '1' }],
  ['"x-one=a\nb"', null],
  ['x-one=1,', null],
  ['x-one="1', null],
  ['"x-one=1"2', null],
  [' ', null],
  ['=1', null],
] as const) {
  test(`DOCKER_CUSTOM_HEADERS=${JSON.stringify(text)}`, () => {
    const chosen = chooseCustomHeaders(text, { 'x-other': '' })
    assert.deepEqual(chosen.ok ? chosen.value : null, headers)
  })
}

for (const [text, error] of [
  ['Authorization: Basic c2VjcmV0==', 'DOCKER_CUSTOM_HEADERS: the name or the value of header 1 is not valid in HTTP'],
  ['x-one=1,x-two=a\0', 'DOCKER_CUSTOM_HEADERS: the name or the value of header 2 is not valid in HTTP'],
  ['c2VjcmV0', 'DOCKER_CUSTOM_HEADERS is not a list of headers'],
] as const) {
  test(`The error for DOCKER_CUSTOM_HEADERS=${JSON.stringify(text)} contains no value`, () => {
    const problem = { kind: 'configuration', text: `${error}; write it as X-One=1,"X-Two=a,b"` }
    assert.deepEqual(chooseCustomHeaders(text, {}), { ok: false, problem })
  })
}
