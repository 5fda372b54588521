import type { Effect } from '../../../source/dashboard/state/effect.ts'
import type { Settings } from '../../../source/dashboard/state/state.ts'
import type { ApiReading } from '../../../source/swarm/api/info.ts'
import { App } from '../../helpers/dashboard/app.ts'
import type { SimulatedSwarm } from '../../helpers/simulated-swarm.ts'
import { SimulatedReader } from '../../helpers/simulator/simulated-reader.ts'

/** `cut`: no host answers. `offline`: each call fails at once. `silence`: the manager in use no longer answers. */
export type WatcherFault = 'sleep' | 'cut' | 'offline' | 'silence'

/** `loginS`: the time of a new ssh login. `null`: the hosts are reached over TCP. */
type Route = { readonly machines: readonly string[]; readonly loginS: number | null }

type Call = Extract<Effect, { kind: 'read' | 'ping' | 'probe' }> & { readonly sentAt: number }

const SSH_TIMEOUTS = { pingAfterMs: 75_000, pingTimeoutMs: 15_000 }
/** An engine waits this long for a leader. */
const CALL_LIMIT_MS = 20_000
const PROBE_LIMIT_MS = 30_000

/**
 * The state loop on another machine than its simulated swarm, which it takes for a real one. It has only the Engine API,
 * and a machine that is off is silent.
 */
export class RemoteApp {
  readonly app: App
  /** The reading of the present second, if there is one. */
  reading: ApiReading | null = null
  readonly #swarm: SimulatedSwarm
  readonly #route: Route
  readonly #readers: SimulatedReader[]
  /** When each fault ends. */
  readonly #faults = new Map<string, number>()
  /** When the login at each host is complete. */
  readonly #logins = new Map([[0, 0]])
  #calls: Call[] = []

  constructor(swarm: SimulatedSwarm, route: Route, settings: Partial<Settings> = {}) {
    const { machines, loginS } = route
    this.#swarm = swarm
    this.#route = route
    this.#readers = machines.map(machine => new SimulatedReader(swarm, machine))
    const hosts = machines.map(machine => `${loginS === null ? 'tcp' : 'ssh'}://${machine}`)
    this.app = new App({ hosts, hostTimeouts: loginS === null ? [] : hosts.map(() => SSH_TIMEOUTS), ...settings })
    this.app.now = this.#now
  }

  get isAsleep(): boolean {
    return this.#has('sleep')
  }

  get hasFault(): boolean {
    return [...this.#faults.keys()].some(name => this.#has(name))
  }

  hit(fault: WatcherFault, seconds: number): void {
    const name = fault === 'silence' ? `silence ${this.app.state.swarm.polling.host}` : fault
    this.#faults.set(name, this.#now + seconds * 1000)
  }

  /** Call this after each second of the swarm. */
  catchUp(): this {
    const { app } = this
    this.reading = null
    // The simulator sends no end for the event stream of an engine that stops: its server closes the socket.
    for (const [host, machine] of this.#route.machines.entries())
      if (!this.#isOn(machine)) this.#readers[host] = new SimulatedReader(this.#swarm, machine)
    if (this.isAsleep) return this
    const ms = this.#now - app.now
    if (ms > 1000) app.pause(ms)
    else app.pass(ms)
    do {
      for (const effect of app.effects.splice(0)) {
        if (effect.kind === 'abandon') this.#calls = this.#calls.filter(call => call.requestId !== effect.requestId)
        if (['read', 'ping', 'probe'].includes(effect.kind)) this.#calls.push({ ...effect, sentAt: app.now } as Call)
      }
      this.#calls = this.#calls.filter(call => !this.#answer(call))
    } while (app.effects.length > 0)
    return this
  }

  get #now(): number {
    const { epochMs, now } = this.#swarm.simulator.world
    return Math.round(epochMs + now)
  }

  #isOn(machine: string): boolean {
    return this.#swarm.simulator.world.machines[machine]?.power === 'on'
  }

  #has(fault: string): boolean {
    return this.#now < (this.#faults.get(fault) ?? 0)
  }

  /** Returns false while the call hangs. */
  #answer(call: Call): boolean {
    const { kind, requestId, host } = call
    const { simulator } = this.#swarm
    const [machine, waitedMs] = [this.#route.machines[host] ?? '', this.#now - call.sentAt]
    const send = event => this.app.happen({ requestId, host, ...event }) !== null
    const fail = problem => send({ kind: kind === 'read' ? 'reading-failed' : `${kind}-failed`, problem })
    if (!this.#isOn(machine) || ['cut', 'offline', `silence ${host}`].some(fault => this.#has(fault))) {
      this.#logins.delete(host)
      this.#readers[host] = new SimulatedReader(this.#swarm, machine)
      const hasFailed = this.#has('offline') || (kind === 'probe' && waitedMs >= PROBE_LIMIT_MS)
      return hasFailed && fail({ kind: 'unreachable', address: machine, detail: 'no route to host' })
    }
    const loggedInAt = this.#logins.get(host) ?? this.#now + (this.#route.loginS ?? 0) * 1000
    this.#logins.set(host, loggedInAt)
    if (this.#now < loggedInAt) return false
    if (kind === 'ping') return send({ kind: 'ping-answered' })

    const answer = this.#readers[host]?.read(call.kind === 'read' ? call.scope : { kind: 'full' }) ?? null
    if (answer === null) {
      const hangs =
        simulator.handle({ machine, method: 'GET', path: '/nodes', headers: {}, body: '' }).kind !== 'answer'
      if (hangs && waitedMs < CALL_LIMIT_MS) return false
      return fail({ kind: 'no-leader', how: hangs ? 'timeout' : 'quorum', detail: '' })
    }
    if (kind === 'probe') return send({ kind: 'probe-answered', clusterId: answer.info.Swarm?.Cluster?.ID })
    this.reading = { ...answer, info: { ...answer.info, Labels: [] } }
    return send({ kind: 'reading-received', reading: this.reading, roundTripMs: waitedMs + 5 })
  }
}
