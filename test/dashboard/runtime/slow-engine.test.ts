import assert from 'node:assert/strict'
import type { IncomingMessage, ServerResponse } from 'node:http'
import { type TestContext, test } from 'node:test'
import { apiReading, NOW } from '../../helpers/builders/api.ts'
import { wellReading } from '../../helpers/builders/cluster.ts'
import { HeldClock } from '../../helpers/held-clock.ts'
import { type Replies, type Reply, startFakeEngine } from '../../helpers/servers/fake-engine.ts'
import { enginesAt, startDashboard } from '../../helpers/start-dashboard.ts'
import { statusOn } from './run-status.ts'

const NEVER = Number.POSITIVE_INFINITY

const { info, version, nodes, services, tasks } = apiReading(wellReading)
const ANSWERS = { '/info': info, '/version': version, '/nodes': nodes, '/services': services, '/tasks': tasks }

/**
 * Starts an engine that takes `seconds` for each call. Null: an endpoint that refuses connections. `isAllowed`: whether
 * the proxy in front of the engine accepts a URL.
 */
async function startSlowEngine(
  context: TestContext,
  clock: HeldClock,
  seconds: number | null,
  { pingSeconds = seconds, isAllowed = (_url: string): boolean => true } = {},
) {
  const answerAfter = (delay: number | null, answer: () => void) => {
    if (delay !== NEVER) clock.after((delay ?? 0) * 1000, answer)
  }
  const replies: Replies = {
    '/_ping': (_request, response) =>
      answerAfter(pingSeconds, () => response.setHeader('Api-Version', '1.50').end('OK')),
    ...Object.fromEntries(
      Object.entries(ANSWERS).map(([path, answer]) => [
        path,
        ({ url = '' }: IncomingMessage, response: ServerResponse) =>
          answerAfter(seconds, () => {
            if (isAllowed(url)) response.end(JSON.stringify(answer))
            else response.writeHead(403).end()
          }),
      ]),
    ),
  }
  const { endpoint } = await startFakeEngine(context, replies)
  return seconds === null && endpoint.kind === 'unix' ? { ...endpoint, path: `${endpoint.path}.none` } : endpoint
}

const startSlowEngines = (context: TestContext, clock: HeldClock, hosts: readonly (number | null)[]) =>
  Promise.all(hosts.map(seconds => startSlowEngine(context, clock, seconds)))

const describeHosts = (hosts: readonly (number | null)[]): string =>
  hosts
    .map(seconds => (seconds === null ? 'no socket' : seconds === NEVER ? 'no answer' : `${seconds} s for each call`))
    .join(', ')

/** The seconds that each host takes for a call, and the time limit for `status`. */
for (const [hosts, maxSeconds] of [
  [[3], 6],
  [[12], 15],
  [[3, 3], 15],
  [[3, 3, 3], 20],
  [[NEVER, 3], 30],
  [[null, 12], 30],
] as const) {
  test(`status reads these hosts: ${describeHosts(hosts)}`, async context => {
    const clock = new HeldClock(NOW)
    const endpoints = await startSlowEngines(context, clock, hosts)
    const { code, seconds, said: output } = await statusOn(context, endpoints, clock)
    assert.deepEqual([code, seconds <= maxSeconds], [0, true], `${seconds} s: ${output}`)
    assert.doesNotMatch(output, /no leader/)
  })
}

test('status reads an engine that answers only pings quickly', async context => {
  const clock = new HeldClock(NOW)
  const endpoint = await startSlowEngine(context, clock, 8, { pingSeconds: 0 })
  const { code, said: output } = await statusOn(context, [endpoint], clock)
  assert.equal(code, 0, output)
})

test('status reads a slow engine behind a proxy that allows only /_ping and paths with a version', async context => {
  const clock = new HeldClock(NOW)
  const endpoint = await startSlowEngine(context, clock, 3, { isAllowed: url => url.startsWith('/v1.') })
  const { code, said: output } = await statusOn(context, [endpoint], clock)
  assert.equal(code, 0, output)
})

test('status reads an engine that takes 18 s for its tasks', async context => {
  const clock = new HeldClock(NOW)
  const answer: Reply = (_request, response) => clock.after(18_000, () => response.end(JSON.stringify(tasks)))
  const { endpoint } = await startFakeEngine(context, { ...ANSWERS, '/tasks': answer })
  const { code, said: output } = await statusOn(context, [endpoint], clock)
  assert.equal(code, 0, output)
})

for (const [name, hosts, maxSeconds] of [
  ['an engine that never answers', [NEVER], 30],
  ['two engines that never answer', [NEVER, NEVER], 40],
  ['engines that cannot be reached', [null, null], 1],
] as const) {
  test(`status ends with exit code 3 within ${maxSeconds} s on ${name}`, async context => {
    const clock = new HeldClock(NOW)
    const endpoints = await startSlowEngines(context, clock, hosts)
    const { code, seconds, said: output } = await statusOn(context, endpoints, clock)
    assert.deepEqual([code, seconds <= maxSeconds], [3, true], `${seconds} s: ${output}`)
  })
}

for (const hosts of [[3], [12], [5, 5]]) {
  test(`the dashboard stays connected to these hosts: ${describeHosts(hosts)}`, async context => {
    const clock = new HeldClock(NOW)
    const source = enginesAt(await startSlowEngines(context, clock, hosts))
    const program = await startDashboard(context, { source, clock })
    await program.pass(40_000)
    const links = new Set<string>()
    const readings = new Set<unknown>()
    // A reading of changes makes up to five calls, one after the other.
    for (let second = 0; second < 150; second += 1) {
      await program.pass(1000)
      const { polling, reading } = program.state().swarm
      links.add(polling.link.kind)
      readings.add(reading)
    }
    assert.deepEqual([...links], ['live'])
    assert.ok(readings.size >= 4, `${readings.size} readings`)
  })
}
