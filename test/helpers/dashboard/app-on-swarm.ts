import type { Observe } from '../../../source/dashboard/runtime/program.ts'
import type { Effect } from '../../../source/dashboard/state/effect.ts'
import type { StoredMaintenance } from '../../../source/dashboard/state/maintenance.ts'
import { resourceKey } from '../../../source/dashboard/state/resource.ts'
import type { Settings } from '../../../source/dashboard/state/state.ts'
import type { Maintenance } from '../../../source/operations/maintenance/maintenance.ts'
import type { Operation } from '../../../source/operations/operation.ts'
import { planOperations } from '../../../source/planning/plan-operations.ts'
import type { ApiReading } from '../../../source/swarm/api/info.ts'
import type { ResourceRef } from '../../../source/swarm/api/references.ts'
import type { EngineProblem } from '../../../source/swarm/connection/engine-problem.ts'
import type { ReadingScope } from '../../../source/swarm/connection/reading-periods.ts'
import type { NodeHealth } from '../../../source/swarm/nodes/health.ts'
import { carryOut } from '../operations/carry-out.ts'
import { driveSwarm, type SimulatedSwarm } from '../simulated-swarm.ts'
import { readInFull, SimulatedReader } from '../simulator/simulated-reader.ts'
import { App } from './app.ts'

/** The files of maintenances, which remain after a session ends. */
type Files = Map<string, { readonly maintenance: Maintenance; readonly session: string }>

const GONE: EngineProblem = { kind: 'unreachable', address: '', detail: 'gone' }

/** A step that the session has just completed: a file written, or a call sent. */
export type CompletedStep = { readonly written: Maintenance } | { readonly sent: string }

/**
 * The state loop of the program on a simulated swarm. The clocks of both advance together, effects on the engine are
 * carried out, and files are kept in memory. `session`: the name with which this session signs its files. Another
 * session still runs if its name is in `alive`.
 */
export class AppOnSwarm {
  readonly app: App
  readonly swarm: SimulatedSwarm
  readonly files: Files
  /** The operations that were sent to the engine, in order: `drain w1`. */
  readonly sent: string[] = []
  /** The reason why files can't be written; `null` if they can. */
  trouble: string | null = null
  /** The error of a host that can't answer. `null`: the host sends no answer, not even to a ping. */
  refusal: EngineProblem | null = GONE
  /** No reading arrives before this time of the program. */
  cutOffUntil = 0
  /** Changes a reading before the program receives it. */
  adapt: (reading: ApiReading) => ApiReading = reading => reading
  /** The health of nodes, by name. The engines of other nodes cannot be reached. */
  health: Readonly<Record<string, NodeHealth>> = {}
  /** The session crashes after the first step for which this returns true. */
  dieAt: (done: CompletedStep) => boolean = () => false
  /** Called before each operation. It can lose the request, or the answer to a request that the engine has carried out.
   * `silence`: that answer neither arrives nor times out. */
  onRequest: (operation: Operation) => 'request' | 'answer' | 'silence' | null = () => null
  /** Receives the effects that this class does not carry out. */
  onOtherEffect: (effect: Effect) => void = () => {}
  /** Without it, every plan fails, which is much faster. `silent`: no answer arrives. */
  hasPlans: boolean | 'silent' = false
  isDead = false
  #lastReading: ApiReading | null = null
  readonly #session: string
  readonly #alive: ReadonlySet<string>
  /** One client for each manager of the swarm. */
  readonly #hosts: readonly SimulatedSwarm[]
  readonly #readers: readonly SimulatedReader[]

  constructor(
    swarm: SimulatedSwarm,
    options: {
      readonly files?: Files
      readonly session?: string
      readonly alive?: ReadonlySet<string>
      readonly machines?: readonly string[]
      readonly settings?: Partial<Settings>
      readonly observe?: Observe
    } = {},
  ) {
    const {
      files = new Map(),
      session = 'one',
      alive = new Set(),
      machines = ['node1', 'node2'],
      settings = {},
      observe = () => {},
    } = options
    this.swarm = swarm
    this.files = files
    this.#session = session
    this.#alive = alive
    this.#hosts = machines.map(machine => driveSwarm(swarm.simulator, machine))
    this.#readers = machines.map(machine => new SimulatedReader(swarm, machine))
    const hosts = machines.map(machine => `unix:///${machine}.sock`)
    this.app = new App({ stateFolder: '/state', operator: `ops@${session}`, hosts, ...settings })
    this.app.observe = observe
    this.app.now = Math.round(this.swarm.simulator.world.epochMs + this.swarm.simulator.world.now)
    this.app.happen({ kind: 'ticked' })
    this.settle()
  }

  /** Presses each key after the time that a user needs to read the screen. */
  press(...keys: string[]): this {
    for (const key of keys) {
      this.app.readScreen().press(key)
      this.settle()
    }
    return this
  }

  type(text: string): this {
    this.app.type(text)
    return this
  }

  /** Advances the clocks. The program reads the swarm once a second. */
  pass(seconds: number, look: () => void = () => {}): this {
    for (let second = 0; second < seconds; second += 1) {
      if (this.isDead) return this
      this.swarm.pass(1000)
      this.app.pass(1000)
      this.settle()
      look()
    }
    return this
  }

  /** Advances the clocks until the condition is true. Throws after ten minutes. */
  passUntil(what: string, isSo: () => boolean, look: () => void = () => {}): this {
    for (let second = 0; second < 600; second += 1) {
      if (isSo()) return this
      this.pass(1, look)
    }
    throw new Error(`Timed out while waiting until ${what}: ${JSON.stringify(this.steps())} ${this.app.notice}`)
  }

  /** The step of each node in the maintenance: `w1 in-hand`. */
  steps(): readonly string[] {
    return this.app.state.swarm.maintenance.run?.maintenance.nodes.map(({ name, step }) => `${name} ${step}`) ?? []
  }

  get held(): string {
    return this.app.state.swarm.maintenance.run?.maintenance.held?.reason ?? ''
  }

  get phase(): string {
    return this.app.state.swarm.maintenance.run?.phase ?? 'none'
  }

  /** Carries out all effects, including those that follow from them. */
  settle(): void {
    while (this.app.effects.length + this.app.nodeReads.length > 0 && !this.isDead) {
      for (const { requestId, target } of this.app.nodeReads.splice(0)) {
        const health = this.health[target.node.name]
        const result = health
          ? { ok: true, value: { nodeId: target.node.id, health } }
          : { ok: false, problem: { kind: 'no-rule' } }
        this.app.happen({ kind: 'node-answered', requestId, nodeId: target.node.id, result })
      }
      const [effect, ...rest] = this.app.effects
      this.app.effects = rest
      if (effect !== undefined) this.#perform(effect)
    }
  }

  #perform(effect: Effect): void {
    switch (effect.kind) {
      case 'read':
        this.#answer(effect.requestId, effect.host, effect.scope)
        return
      case 'fetch':
        this.#fetch(effect.requestId, effect.host, effect.ref)
        return
      case 'operate': {
        const { requestId, operation, host } = effect
        const lost = this.onRequest(operation)
        if (lost === 'request' || readInFull(this.#hosts[host] ?? this.swarm) === null) {
          this.app.happen({ kind: 'operation-failed', requestId, operation, problem: GONE })
          return
        }
        this.sent.push(`${operation.kind} ${operation.name}`)
        const { outcome } = carryOut(this.#hosts[host] ?? this.swarm, operation)
        if (this.#dies({ sent: operation.kind })) return
        if (lost === 'answer') this.app.happen({ kind: 'operation-failed', requestId, operation, problem: GONE })
        if (!lost) this.app.happen({ kind: 'operation-answered', requestId, operation, outcome })
        return
      }
      case 'look-up-image':
        this.app.lookUp()
        return
      case 'request-plan':
        this.#plan(effect.requestId, effect.operations)
        return
      case 'load-maintenance': {
        const kept = this.files.get(effect.file)
        const { clusterId } = effect
        this.app.happen({
          kind: 'maintenance-loaded',
          clusterId,
          found: kept === undefined ? null : this.#found(kept),
          error: null,
        })
        return
      }
      case 'save-maintenance': {
        const { requestId, file, maintenance, isTakeover } = effect
        const isOfAnother = !isTakeover && (this.files.get(file)?.session ?? this.#session) !== this.#session
        const error = isOfAnother ? 'another session has taken over' : this.trouble
        if (error === null) this.files.set(file, { maintenance: structuredClone(maintenance), session: this.#session })
        if (this.#dies({ written: maintenance })) return
        this.app.happen({ kind: 'maintenance-saved', requestId, error })
        return
      }
      case 'remove-maintenance':
        this.files.delete(effect.file)
        return
      default:
        this.onOtherEffect(effect)
    }
  }

  #plan(requestId: number, operations: readonly Operation[]): void {
    if (this.hasPlans === 'silent') return
    const reading = this.hasPlans ? this.#lastReading : null
    this.app.happen(
      reading === null
        ? { kind: 'plan-failed', requestId, text: 'rehearsals are not available in this test' }
        : { kind: 'plan-received', requestId, plan: planOperations({ reading, operations }) },
    )
  }

  #dies(done: CompletedStep): boolean {
    this.isDead ||= this.dieAt(done)
    return this.isDead
  }

  #found({ maintenance, session }: { readonly maintenance: Maintenance; readonly session: string }): StoredMaintenance {
    return {
      maintenance,
      otherSession: session !== this.#session && this.#alive.has(session) ? `Another session (${session})` : '',
    }
  }

  #answer(requestId: number, host: number, scope: ReadingScope): void {
    const reading = this.app.now < this.cutOffUntil ? null : (this.#readers[host]?.read(scope) ?? null)
    if (reading !== null) {
      this.#lastReading = this.adapt(reading)
      this.app.happen({ kind: 'reading-received', requestId, host, reading: this.#lastReading, roundTripMs: 5 })
    } else if (this.refusal !== null) {
      this.app.happen({ kind: 'reading-failed', requestId, host, problem: this.refusal })
    }
  }

  /** Answers requests for lists. If the call fails, no answer is sent. */
  #fetch(requestId: number, host: number, ref: ResourceRef): void {
    if ('id' in ref) return
    try {
      const { status, value } = (this.#hosts[host] ?? this.swarm).call('GET', `/${ref.kind}`)
      if (status === 200) this.app.happen({ kind: 'fetched', key: resourceKey(ref), requestId, value })
    } catch {
      // The machine is off, or the swarm has no leader.
    }
  }
}
