import assert from 'node:assert/strict'
import { type TestContext, test } from 'node:test'
import { setImmediate } from 'node:timers/promises'
import { printVerdict } from '../../../source/cli/commands/status/run-status.ts'
import {
  explainMissingReading,
  type WaitOptions,
  waitForVerdict,
} from '../../../source/cli/reading/wait-for-verdict.ts'
import type { Listener } from '../../../source/dashboard/runtime/program.ts'
import type { State } from '../../../source/dashboard/state/state.ts'
import type { Engine, EngineResult } from '../../../source/engine/engine.ts'
import type { EngineProblem } from '../../../source/swarm/connection/engine-problem.ts'
import { apiManager } from '../../helpers/builders/api.ts'
import { wellReading } from '../../helpers/builders/cluster.ts'
import { App } from '../../helpers/dashboard/app.ts'
import { HeldClock } from '../../helpers/held-clock.ts'
import { captureOutput } from '../../helpers/process/capture-output.ts'

const NO_LEADER: EngineProblem = {
  kind: 'no-leader',
  how: 'quorum',
  detail: 'The swarm does not have a leader.',
  managers: ['10.0.0.1', '10.0.0.2', '10.0.0.3'],
}
const REFUSED: EngineResult<never> = { ok: false, problem: { kind: 'refused', address: '' } }
const TIMEOUTS = { pingAfterMs: 2000, pingTimeoutMs: 2000 }
const SSH_TIMEOUTS = { pingAfterMs: 75_000, pingTimeoutMs: 15_000 }

/** Runs `status` on several managers. Those in `silent` do not answer pings. */
class Status {
  readonly app: App
  readonly clock: HeldClock
  verdict: State | null = null
  readonly notices: string[] = []
  #listener: Listener = () => {}

  constructor(options: WaitOptions = {}, hosts: readonly string[] = ['m1'], silent: readonly string[] = []) {
    const hostTimeouts = hosts.map(host => (host.startsWith('ssh:') ? SSH_TIMEOUTS : TIMEOUTS))
    this.app = new App({ hosts, hostTimeouts })
    this.clock = new HeldClock(this.app.now)
    const at = (host: number) => {
      const answer = silent.includes(hosts[host] ?? '') ? REFUSED : { ok: true, value: null }
      return { timeouts: TIMEOUTS, ping: async () => answer } as unknown as Engine
    }
    const subscribe = (listener: Listener) => {
      this.#listener = listener
      return () => {
        this.#listener = () => {}
      }
    }
    const onWait = (notice: string) => this.notices.push(notice)
    const verdict = waitForVerdict(
      { program: { subscribe }, engines: { at } },
      { onWait, clock: this.clock, ...options },
    )
    void verdict.then(state => {
      this.verdict = state
    })
  }

  /** Advances the clock by one second and calls `happen`. */
  async pass(happen: () => unknown): Promise<void> {
    this.clock.advance(1000)
    this.app.pass(1000)
    happen()
    this.#listener(this.app.state, { kind: 'ticked', now: this.app.now })
    for (let turn = 0; turn < 3; turn += 1) await setImmediate()
  }

  async wait(seconds: number, happen: () => unknown = () => {}): Promise<void> {
    for (let second = 0; second < seconds; second += 1) await this.pass(happen)
  }

  get requestId(): number {
    return this.app.state.swarm.polling.inFlight?.requestId ?? -1
  }

  sendData(): void {
    this.app.happen({ kind: 'reading-progressed', requestId: this.requestId })
  }

  /** Fails the reading after a call over ssh has waited its 20 s. */
  timeOut(): void {
    this.app.happen({
      kind: 'reading-failed',
      requestId: this.requestId,
      host: 0,
      problem: NO_LEADER,
      waitedMs: 20_000,
    })
  }

  /** Fails one reading a second until there is a verdict. Returns the number of seconds. */
  async refuse(seconds: number, problem: EngineProblem = NO_LEADER): Promise<number> {
    for (let second = 0; second < seconds; second += 1) {
      if (this.verdict !== null) return second
      await this.pass(() => this.app.fail(problem))
    }
    return seconds
  }
}

/** The exit code and the output of `status`. */
function printResult(context: TestContext, { verdict }: Status): { readonly code: number; readonly text: string } {
  assert.ok(verdict !== null, 'it still waits')
  const output = captureOutput(context)
  const code = printVerdict(verdict, { kind: 'engine', name: 'prod' }, { asJson: false, isAscii: false })
  return { code, text: output.end() }
}

test('status waits for an election with one notice, and is not critical after it', async context => {
  const status = new Status()
  await status.refuse(70)
  assert.deepEqual([status.verdict, status.notices.length], [null, 1])
  await status.pass(() => status.app.answer())
  assert.notEqual(printResult(context, status).code, 2)
})

test('status reports a lost quorum after 90 s without a leader', async context => {
  const status = new Status()
  const seconds = await status.refuse(100)
  assert.ok(seconds >= 90 && seconds <= 92, String(seconds))
  assert.deepEqual(printResult(context, status), {
    code: 2,
    text: 'prod: critical. The swarm has no leader: 2 of its 3 managers must be up and connected; start or reconnect the others\n',
  })
})

test('status over ssh says after 2 s that it waits, and names the election when the engine reports it', async () => {
  const status = new Status({}, ['ssh://m1'])
  await status.wait(1)
  assert.deepEqual(status.notices, [])
  await status.wait(1)
  assert.match(status.notices.join('\n'), /^Waiting for \S+ to answer$/)
  await status.refuse(5)
  assert.deepEqual(status.notices.slice(1), [
    'The swarm has no leader; waiting up to 90 s for an election (--wait SECONDS to wait less)',
  ])
})

for (const loginSeconds of [0, 4]) {
  test(`status over ssh counts the 90 s from the first call, after a login of ${loginSeconds} s`, async context => {
    const status = new Status({}, ['ssh://m1'])
    await status.wait(loginSeconds + 19)
    await status.pass(() => status.timeOut())
    await status.wait(20)
    await status.pass(() => status.timeOut())
    assert.equal(20 + 21 + (await status.refuse(100)), 91)
    assert.equal(printResult(context, status).code, 2)
  })
}

test('status counts the 90 s from the last data if the leader dies during the first reading', async context => {
  const status = new Status()
  await status.pass(() => status.sendData())
  await status.wait(10, () => status.app.answerPing())
  assert.equal(10 + (await status.refuse(100)), 90)
  assert.equal(printResult(context, status).code, 2)
})

test('status does not call a slow engine leaderless', async context => {
  const status = new Status()
  await status.wait(30, () => status.app.answerPing())
  await status.pass(() => status.app.answer(wellReading))
  assert.doesNotMatch(status.notices.join('\n'), /leader/)
  assert.equal(printResult(context, status).code, 0)
})

test('status prints no notice while data arrives', async () => {
  const status = new Status()
  await status.wait(10, () => status.sendData())
  assert.deepEqual(status.notices, [])
})

test('status reads a large swarm to the end after a long election', async context => {
  const status = new Status()
  await status.refuse(85)
  await status.wait(8, () => status.sendData())
  await status.pass(() => status.app.answer(wellReading))
  assert.equal(printResult(context, status).code, 0)
})

test('export and plan name a lost quorum, and do not ask to try again', async () => {
  const status = new Status()
  await status.refuse(100)
  assert.ok(status.verdict !== null)
  assert.match(explainMissingReading(status.verdict.swarm.polling.link), /^the swarm has lost its quorum; start/)
})

test('status asks to restart the only manager of a swarm without a leader', async context => {
  const status = new Status()
  await status.refuse(100, { ...NO_LEADER, managers: ['10.0.0.1'] })
  assert.deepEqual(printResult(context, status), {
    code: 2,
    text: 'prod: critical. The swarm has no leader: its only manager must be restarted\n',
  })
})

for (const [waitMs, least] of [
  [0, 1],
  [30_000, 30],
] as const) {
  test(`status with a wait of ${waitMs} ms does not report a missing leader as critical`, async context => {
    const status = new Status({ waitMs })
    const seconds = await status.refuse(100)
    assert.ok(seconds >= least && seconds <= least + 1, String(seconds))
    assert.deepEqual(printResult(context, status), {
      code: 3,
      text: 'swarmtop: prod: the swarm has no leader yet; elections take up to 90 s, so try again\n',
    })
  })
}

test('status does not wait if two of three managers do not answer pings', async context => {
  const status = new Status({}, ['m1', 'm2', 'm3'], ['m2', 'm3'])
  assert.ok((await status.refuse(100)) <= 3)
  assert.deepEqual([printResult(context, status).code, status.notices.length], [2, 0])
})

test('status waits for an election if one of three managers does not answer pings', async () => {
  const status = new Status({}, ['m1', 'm2', 'm3'], ['m3'])
  await status.refuse(60)
  assert.deepEqual([status.verdict, status.notices.length], [null, 1])
})

test('status waits for a new leader if the last one reached no majority', async context => {
  const others = ['m2', 'm3'].map(name => apiManager(name, { reachability: 'unreachable' }))
  const alone = { nodes: [apiManager('m1', { isLeader: true }), ...others] }
  const status = new Status()
  for (let second = 0; second < 14; second += 1) await status.pass(() => status.app.answer(alone))
  assert.deepEqual(status.notices, ['The leader reaches too few managers; waiting for them or for an election'])
  await status.refuse(40)
  assert.equal(status.verdict, null)
  await status.pass(() => status.app.answer(wellReading))
  assert.equal(printResult(context, status).code, 0)
})

test('status does not wait if the leader has lost a second manager after one that was Down', async context => {
  const others = [
    apiManager('m2', { reachability: 'unreachable', state: 'down' }),
    apiManager('m3', { reachability: 'unreachable' }),
  ]
  const status = new Status()
  await status.pass(() => status.app.answer({ nodes: [apiManager('m1', { isLeader: true }), ...others] }))
  assert.deepEqual([printResult(context, status).code, status.notices], [2, []])
})

test('status does not count a discovered host without an answer as a failed manager', async () => {
  const others = ['m2', 'm3'].map(name => apiManager(name, { reachability: 'unreachable' }))
  const found = ['m1', '10.0.0.2', '10.0.0.3']
  const status = new Status({}, found, found.slice(1))
  status.app.happen({
    kind: 'hosts-found',
    connection: { source: { kind: 'engine', name: 'm1' }, hosts: found, namedHostCount: 1, usableHosts: [0, 1, 2] },
  })
  await status.pass(() => status.app.answer({ nodes: [apiManager('m1', { isLeader: true }), ...others] }))
  await status.refuse(40)
  assert.equal(status.verdict, null)
})

test('status reports an engine that answers only pings', async context => {
  const status = new Status()
  for (let second = 0; second < 99; second += 1) await status.pass(() => status.app.answerPing())
  assert.match(printResult(context, status).text, /This engine has not answered \/info/)
})

test('status abandons an answer that never ends within 100 s', async context => {
  const status = new Status()
  let seconds = 0
  for (; status.verdict === null && seconds < 200; seconds += 1) {
    await status.pass(() => {
      const { inFlight } = status.app.state.swarm.polling
      status.app.happen({ kind: 'reading-progressed', requestId: inFlight?.requestId ?? -1 })
    })
  }
  assert.ok(seconds < 100)
  assert.deepEqual(printResult(context, status), {
    code: 3,
    text: 'swarmtop: prod: no complete answer in time; check the engine and the connection to it\n',
  })
})

test('after waiting in vain, status names no leader, and gives the age of its tables', async context => {
  const status = new Status()
  const lost = ['m2', 'm3'].map(name => apiManager(name, { reachability: 'unreachable' }))
  await status.pass(() => status.app.answer({ ...wellReading, nodes: [apiManager('m1', { isLeader: true }), ...lost] }))
  const seconds = await status.refuse(100)
  const { code, text } = printResult(context, status)
  assert.equal(code, 2)
  for (const part of [
    '!! The swarm has no leader',
    `Nodes ${seconds} s ago:`,
    `Services ${seconds} s ago:`,
    'Was leader',
  ])
    assert.ok(text.includes(part), `${part}\n${text}`)
  assert.doesNotMatch(text, /leader m1|Leader|leader reaches|\d tasks,/)

  const output = captureOutput(context)
  printVerdict(status.verdict, { kind: 'engine', name: 'prod' }, { asJson: true, isAscii: false })
  const { quorum, nodes, ageSeconds, time, problems } = JSON.parse(output.end())
  assert.deepEqual([quorum.leader, nodes[0].managerStatus, ageSeconds], [null, 'reachable', seconds])
  assert.equal(Date.parse(time), status.verdict.now - seconds * 1000)
  assert.equal(problems[1].text, 'The last leader reached 1 of 3 managers, and 2 are needed')
})
