import { isFullReadingAwaited } from '../../../source/dashboard/features/connection/reading-scope.ts'
import { markNewRisks, questionRemarks } from '../../../source/dashboard/features/operations/question-remarks.ts'
import { KEY_ACTIONS } from '../../../source/dashboard/input/key-actions.ts'
import type { Observe } from '../../../source/dashboard/runtime/program.ts'
import { firstView } from '../../../source/dashboard/screens/registry.ts'
import { withPolling } from '../../../source/dashboard/state/change-state.ts'
import type { Effect } from '../../../source/dashboard/state/effect.ts'
import type { AppEvent } from '../../../source/dashboard/state/event.ts'
import { createInitialState } from '../../../source/dashboard/state/initial-state.ts'
import { describeEntry } from '../../../source/dashboard/state/journal-text.ts'
import { liveStateOf } from '../../../source/dashboard/state/live-state.ts'
import { currentView } from '../../../source/dashboard/state/screen.ts'
import type { Preferences, Settings, State } from '../../../source/dashboard/state/state.ts'
import { DASHBOARD_LOGIC } from '../../../source/dashboard/update.ts'
import type { Plan } from '../../../source/operations/plan/plan.ts'
import type { ApiReading } from '../../../source/swarm/api/info.ts'
import type { NodeInventory, PullStatus, ServiceContainer } from '../../../source/swarm/cluster/data/inventory.ts'
import type { ConnectionSettings } from '../../../source/swarm/connection/connection-settings.ts'
import type { EngineProblem } from '../../../source/swarm/connection/engine-problem.ts'
import type { LoginUse, RegistryAnswer } from '../../../source/swarm/connection/image-lookup.ts'
import { apiReading, NOW } from '../builders/api.ts'
import { planOf } from '../builders/plan.ts'

const NO_ACCESS = { ok: false, problem: { kind: 'no-rule' } }

type WithoutNow<T> = T extends unknown ? Omit<T, 'now'> : never

/** The initial state, apart from the settings. `screen`: the name of a list. */
type Begin = { readonly preferences?: Preferences; readonly screen?: string }

/** Calls `update` for the unit tests of decisions: events go in, and effects come out as data. Nothing runs. */
export class App {
  state: State
  now = NOW
  logic = DASHBOARD_LOGIC
  /** The effects since the last call of `asked`. */
  effects: Effect[] = []
  /** The regular requests to the engines of nodes. They are not in `effects`. */
  nodeReads: Extract<Effect, { readonly kind: 'read-usage' | 'read-health' }>[] = []
  inventoryRequests: Extract<Effect, { readonly kind: 'check-images' | 'read-inventory' }>[] = []
  /** Whether these requests are answered at once. */
  answersInventory = true
  askRegistry: (image: string) => PullStatus = () => 'unknown'
  /** `null`: the node cannot be reached. */
  readInventory: (node: string, containers: readonly ServiceContainer[]) => NodeInventory | null = () => null
  /** Receives all events, as a recorder does. */
  observe: Observe = () => {}
  #lastAnswer: Partial<ApiReading> | null = null

  constructor(settings: Partial<Settings> = {}, { screen = 'overview', ...begin }: Begin = {}) {
    const usual: Settings = {
      source: { kind: 'engine', name: 'test' },
      hosts: ['unix:///m1.sock'],
      bindings: KEY_ACTIONS,
      intervalMs: 1000,
      isReadOnly: false,
    }
    this.state = createInitialState({
      settings: { ...usual, ...settings },
      view: firstView(screen),
      now: NOW,
      columns: 120,
      rows: 36,
      ...begin,
    })
  }

  happen(event: WithoutNow<AppEvent>): this {
    const happened = { ...event, now: this.now } as AppEvent
    const before = this.state
    const step = this.logic.update(before, happened)
    this.state = step.state
    this.observe(happened, liveStateOf(before), liveStateOf(step.state))
    for (const effect of step.effects) {
      if (effect.kind === 'read-usage' || effect.kind === 'read-health') this.nodeReads.push(effect)
      else if (effect.kind === 'check-images' || effect.kind === 'read-inventory') this.inventoryRequests.push(effect)
      else this.effects.push(effect)
      if (effect.kind === 'copy') this.happen({ kind: 'copied', isConfirmed: true, notice: effect.notice })
    }
    return this.answersInventory ? this.answerInventory() : this
  }

  /** Answers the pending requests for the inventory. */
  answerInventory(): this {
    for (const effect of this.inventoryRequests.splice(0)) {
      if (effect.kind === 'check-images') {
        for (const image of effect.images)
          this.happen({ kind: 'image-checked', image, status: this.askRegistry(image) })
        continue
      }
      const { id: nodeId, name } = effect.target.node
      const inventory = this.readInventory(name, effect.containers)
      const result = inventory === null ? NO_ACCESS : { ok: true, value: { nodeId, inventory } }
      this.happen({ kind: 'node-answered', requestId: effect.requestId, nodeId, result })
    }
    return this
  }

  /** Advances the clock and sends a tick. */
  pass(ms: number): this {
    this.now += ms
    return this.happen({ kind: 'ticked' })
  }

  /** Advances the clock while the process does not run. */
  pause(ms: number): this {
    this.now += ms
    return this.happen({ kind: 'resumed', pausedMs: ms })
  }

  press(...keys: string[]): this {
    for (const key of keys) this.happen({ kind: 'key-pressed', key })
    return this
  }

  /** Like `readScreen`, for tests in which a yes need not wait for its full reading. */
  consider(plan: Plan = planOf()): this {
    return this.readScreen(plan).keepFresh()
  }

  /** As if a full reading had just found no change. */
  keepFresh(): this {
    this.state = withPolling(this.state, { fullReadingAt: this.now })
    return this
  }

  /** Lets the time pass that a user needs to read the screen, and delivers the data and the plan of the open question. */
  readScreen(plan: Plan = planOf()): this {
    const { question } = this.state.swarm.operations
    const isAwaited = () => question !== null && isFullReadingAwaited({ ...this.state, now: question.openedAt })
    // A reading of changes may be in flight before the full one.
    for (let count = 0; count < 2 && this.#lastAnswer !== null && isAwaited(); count += 1) {
      if (this.state.swarm.polling.inFlight === null) this.pass(250)
      this.answer(this.#lastAnswer)
    }
    this.plan(plan).now += 1200
    return this
  }

  /** Delivers the result of the rehearsal for which the open question waits. */
  plan(plan: Plan = planOf()): this {
    this.lookUp()
    const requestId = this.state.swarm.operations.question?.planRequest?.requestId ?? null
    return requestId === null ? this : this.happen({ kind: 'plan-received', requestId, plan })
  }

  /** Delivers the answer of the registry for which the open question waits. The default is that of a simulation. */
  lookUp(answer: RegistryAnswer = { kind: 'no-registry' }, login: LoginUse = { kind: 'unused' }): this {
    const request = this.state.swarm.operations.question?.request
    if (request?.kind !== 'image' || request.lookup !== null) return this
    this.effects = this.effects.filter(({ kind }) => kind !== 'look-up-image')
    return this.happen({ kind: 'image-looked-up', requestId: request.requestId, lookup: { answer, login } })
  }

  type(text: string): this {
    return this.press(...Array.from(text, letter => (letter === ' ' ? 'space' : letter)))
  }

  /** Answers the pending read request. */
  answer(fields: Partial<ApiReading> = {}): this {
    const { inFlight, host } = liveStateOf(this.state).swarm.polling
    const requestId = inFlight?.requestId ?? -1
    this.#lastAnswer = fields
    return this.happen({ kind: 'reading-received', requestId, host, reading: apiReading(fields), roundTripMs: 12 })
  }

  /** Answers the pending requests apart from the reading. */
  fetched(answers: Readonly<Record<string, unknown>>): this {
    for (const [key, { requestId }] of Object.entries(this.state.swarm.resources)) {
      if (requestId !== null && Object.hasOwn(answers, key)) {
        this.happen({ kind: 'fetched', key, requestId, value: answers[key] })
      }
    }
    return this
  }

  fail(problem: EngineProblem): this {
    const { inFlight, host } = liveStateOf(this.state).swarm.polling
    return this.happen({ kind: 'reading-failed', requestId: inFlight?.requestId ?? -1, host, problem })
  }

  /** Fails one reading a second, because the swarm has no leader. */
  refuse(seconds: number, how: 'quorum' | 'timeout' = 'quorum'): this {
    const detail = 'The swarm does not have a leader.'
    for (let second = 0; second < seconds; second += 1) this.pass(1000).fail({ kind: 'no-leader', how, detail })
    return this
  }

  answerPing(): this {
    return this.happen({ kind: 'ping-answered', requestId: this.state.swarm.polling.inFlight?.requestId ?? -1 })
  }

  /** Advances the clock by one second and delivers the next reading. */
  readNext(fields: Partial<ApiReading> = {}): this {
    return this.pass(1000).answer(fields)
  }

  /**
   * Returns the kinds of the effects since the last call, such as `read 1`. Only calls to engines count, so
   * rehearsals, the search for hosts and allowed logins are left out.
   */
  asked(): readonly string[] {
    const ofWorld = this.effects.filter(
      ({ kind }) => !['request-plan', 'cancel-plan', 'find-hosts', 'allow-logins'].includes(kind),
    )
    const asked = ofWorld.map(effect => ('host' in effect ? `${effect.kind} ${effect.host}` : effect.kind))
    this.effects = []
    return asked
  }

  journal(): readonly string[] {
    return this.state.swarm.journal.map(entry => describeEntry(entry).text)
  }

  /** The remarks above the answers of the open question. */
  get remarks(): string {
    const { question } = this.state.swarm.operations
    return question === null
      ? ''
      : questionRemarks(question)
          .map(({ text }) => text)
          .join('\n')
  }

  /** The notes that the question marks as new. */
  get newNotes(): string {
    const lines = markNewRisks(this.state.swarm.operations.question).summary?.risks ?? []
    return lines.flatMap(({ text, isNew }) => (isNew ? text : [])).join('\n')
  }

  get view() {
    return currentView(this.state)
  }

  get notice(): string {
    return this.state.ui.navigation.notice?.text ?? ''
  }
}

/** The engines of a docker context. */
export const placeOfContext = (context: string): Required<ConnectionSettings> => ({
  source: { kind: 'engine', name: `${context} (ssh://ops@${context})`, context },
  hosts: [`ssh://ops@${context}`],
  namedHostCount: 1,
  usableHosts: [0],
  apiVersion: null,
  hostTimeouts: [],
  controlSockets: [null],
})

/** A state in which a recording is being made. */
export function recordedApp(observe: Observe): App {
  const app = new App({ recording: { file: 'night.jsonl', startedAt: null, stopReason: null, stoppedAt: null } })
  return Object.assign(app, { observe })
}

/** A state that has received its first reading. */
export function appWith(fields: Partial<ApiReading>, settings: Partial<Settings> = {}, begin: Begin = {}): App {
  const app = new App(settings, begin).pass(0).answer(fields)
  app.effects = []
  return app
}
