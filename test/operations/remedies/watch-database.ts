/* A database with a volume and no constraint. The dashboard and `watch` read its swarm, each with its own memory. */
import assert from 'node:assert/strict'
import { DAY_MS, MINUTE_MS } from '../../../source/basics/time-units.ts'
import { createProblemFinder } from '../../../source/cli/commands/watch/find-open-problems.ts'
import { followProblems } from '../../../source/cli/commands/watch/follow-problems.ts'
import { HEADLESS_LOGIC } from '../../../source/dashboard/headless.ts'
import { diagnosisOf } from '../../../source/dashboard/screens/doctor/diagnosis.ts'
import { slotFacts } from '../../../source/dashboard/screens/slot/why.ts'
import { explainFinding } from '../../../source/swarm/doctor/explain-finding.ts'
import { AppOnSwarm } from '../../helpers/dashboard/app-on-swarm.ts'
import { listFactLines } from '../../helpers/rendering/fact-lines.ts'
import { serviceSpec, setHistoryLimit, simulatedSwarm } from '../../helpers/simulated-swarm.ts'

const exits = (afterMs, code = 1) => ({ exit: { chance: 1, afterMs: [afterMs, afterMs], code } })
const IMAGES = {
  'postgres:16': { memoryBytes: 400 * 2 ** 20 },
  'postgres:16-typo': { isMissing: true, pullMs: [1_000, 3_000] },
  'postgres:16-crash': exits(2_000),
  'postgres:16-slow': exits(25_000),
  'postgres:16-late': exits(70_000),
  'postgres:16-quit': exits(2_000, 0),
  'postgres:16-sick': { unhealthy: { chance: 1, afterMs: [0, 0] } },
}

export const HOME = 'node2'
export const OTHERS = ['node3', 'node4']

export class WatchedDatabase {
  /** `begin data-left: …`. */
  readonly alerts: string[] = []

  /**
   * The database has run on `HOME` for `ageMs` when the observers start, with `deploys` updates of a variable meanwhile.
   * `busyTasks` of another service make the scheduler prefer the other nodes.
   */
  constructor({ seed = 1, ageMs = 30 * DAY_MS, deploys = 0, busyTasks = 2, historyLimit = 5, change = () => {} } = {}) {
    const swarm = simulatedSwarm({ seed, managers: 1, workers: 3, images: IMAGES })
    this.swarm = swarm
    setHistoryLimit(swarm, historyLimit)
    swarm.changeNode('node1', { Availability: 'drain' })
    for (const name of OTHERS) swarm.changeNode(name, { Availability: 'pause' })
    const spec = serviceSpec('db', { image: 'postgres:16' })
    spec.Labels['com.docker.stack.namespace'] = 'shop'
    spec.TaskTemplate.ContainerSpec.Mounts = [{ Type: 'volume', Source: 'dbdata', Target: '/var/lib/postgresql/data' }]
    change(spec.TaskTemplate, spec)
    swarm.create(spec)
    swarm.create(serviceSpec('busy', { image: 'nginx:1', replicas: busyTasks }))
    for (let deploy = 0; deploy <= deploys; deploy += 1) {
      if (deploy > 0) this.update(({ ContainerSpec }) => Object.assign(ContainerSpec, { Env: [`BUILD=${deploy}`] }))
      swarm.pass(Math.max(2 * MINUTE_MS, Math.round(ageMs / (deploys + 1))))
    }
    for (const name of OTHERS) swarm.changeNode(name, { Availability: 'active' })
    this.dashboard = new AppOnSwarm(swarm, { machines: ['node1'] })
    this.dashboard.hasPlans = true
    this.watch = new AppOnSwarm(swarm, { machines: ['node1'], settings: { bindings: [], hasHistory: false } })
    this.watch.app.logic = HEADLESS_LOGIC
    const [observe, follow] = [createProblemFinder('here', 30_000), followProblems(30_000)]
    this.watch.app.observe = (_cause, _before, state) => {
      const observation = observe(state, state.now)
      for (const { event, problem } of observation === null ? [] : follow(observation))
        this.alerts.push(`${event} ${problem.kinds.join(' ')}: ${problem.text}`)
    }
    this.pass(5)
  }

  update(change): this {
    const answer = this.swarm.changeService('db', old => {
      const spec = structuredClone(old)
      change(spec.TaskTemplate, spec)
      return spec
    })
    assert.equal(answer.status, 200, answer.body)
    return this
  }

  /** Both observers read after each step. */
  pass(seconds: number, stepSeconds = 1): this {
    for (let passed = 0; passed < seconds; passed += stepSeconds) {
      this.swarm.pass(stepSeconds * 1000)
      for (const observer of [this.dashboard, this.watch]) {
        observer.app.pass(stepSeconds * 1000)
        observer.settle()
      }
    }
    return this
  }

  /** Opens the page of `w`, and returns its text. */
  why(): string {
    this.dashboard.type(':why db').press('enter')
    return listFactLines(slotFacts(this.dashboard.app.state)).join('\n')
  }

  /** The fixes on the page of `w` that Enter starts. */
  listFixes() {
    this.why()
    return slotFacts(this.dashboard.app.state).flatMap(fact =>
      fact.action === undefined ? [] : { ...fact, name: fact.parts[0].text },
    )
  }

  /** Opens a confirmation by its key, and returns the lines that it shows without the details. */
  ask(key: string): string {
    this.why()
    this.dashboard.press(key)
    return this.pass(2).question
  }

  get question(): string {
    const { question } = this.dashboard.app.state.swarm.operations.question ?? assert.fail(this.dashboard.app.notice)
    const { title, consequences, summary, commands } = question
    const lines = [...consequences.filter(({ isSummaryLine }) => isSummaryLine), ...summary.effects, ...summary.risks]
    return [title, ...new Set(lines.map(({ text }) => text)), ...commands].join('\n')
  }

  /** Says yes, also to new risks. Returns all that the confirmation has shown meanwhile. */
  confirm(): string {
    const shown = []
    while (this.dashboard.app.state.swarm.operations.question !== null) {
      assert.ok(shown.push(this.question) < 10, shown.at(-1))
      this.dashboard.press('y')
      this.pass(1)
    }
    return shown.join('\n')
  }

  /** The problems and tips about left data: `degraded: db runs on …`. */
  get findings(): readonly string[] {
    const { state } = this.dashboard.app
    return diagnosisOf(state)
      .filter(({ kind }) => kind === 'data-left')
      .map(one => `${one.severity}: ${explainFinding(one, state.swarm.reading.cluster.snapshot.takenAt).text}`)
  }

  /** The simulator's own answer: the node of the running task, or `null`. */
  get node(): string | null {
    const task = this.swarm
      .tasks('db')
      .find(({ Status, DesiredState }) => Status.State === 'running' && DesiredState === 'running')
    return this.swarm.nodes().find(({ ID }) => ID === task?.NodeID)?.Description.Hostname ?? null
  }
}

export const withImage = Image => template => Object.assign(template.ContainerSpec, { Image })
