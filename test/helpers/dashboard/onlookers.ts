import type { TestContext } from 'node:test'
import { printVerdict } from '../../../source/cli/commands/status/run-status.ts'
import { type DescribedChange, describeChange } from '../../../source/cli/commands/watch/alert.ts'
import { createProblemFinder } from '../../../source/cli/commands/watch/find-open-problems.ts'
import { followProblems, type OpenProblem } from '../../../source/cli/commands/watch/follow-problems.ts'
import { WHY } from '../../../source/dashboard/screens/slot/why-panel.ts'
import { createReport } from '../../../source/report/report.ts'
import { canCommit, findLeader } from '../../../source/simulator/raft.ts'
import type { ApiReading } from '../../../source/swarm/api/info.ts'
import { recordingOf } from '../builders/timed-recording.ts'
import { captureOutput } from '../process/capture-output.ts'
import { listFactLines } from '../rendering/fact-lines.ts'
import { frameOf } from '../rendering/frame.tsx'
import type { SimulatedSwarm } from '../simulated-swarm.ts'
import { App } from './app.ts'

/** The dashboard, `status`, `watch` and a recording, all on the same readings of a simulated swarm. */
export class Onlookers {
  readonly app = new App({}, { columns: 160, rows: 44 })
  readonly recording = recordingOf()
  /** `begin critical service web`. */
  readonly alerts: string[] = []
  /** The same alerts in full, with their time. */
  readonly notices: (DescribedChange & { readonly seconds: number })[] = []
  /** The problems that `watch` found in the last reading. */
  watched: readonly OpenProblem[] = []
  reading: Partial<ApiReading> = {}
  seconds = 0
  readonly swarm: SimulatedSwarm
  readonly #context: TestContext
  readonly #observe = createProblemFinder('here', 30_000)
  readonly #follow = followProblems(30_000)

  constructor(context: TestContext, swarm: SimulatedSwarm) {
    this.#context = context
    this.swarm = swarm
    this.recording.begin(0)
  }

  /** Lets time pass, with a reading after each step. */
  pass(seconds: number, stepSeconds = 1): this {
    for (let passed = 0; passed < seconds; passed += stepSeconds) this.#read(stepSeconds)
    return this
  }

  /** Without a leader, the readings fail. */
  get hasLeader(): boolean {
    const { world } = this.swarm.simulator
    return Object.values(world.swarms).every(store => findLeader(world, store) !== undefined && canCommit(world, store))
  }

  #read(seconds: number): void {
    const { swarm, app } = this
    swarm.pass(seconds * 1000)
    this.seconds += seconds
    if (!this.hasLeader) {
      app.refuse(seconds)
      this.#watch()
      return
    }
    const info = swarm.call('GET', '/info').value as ApiReading['info']
    this.reading = { info, nodes: swarm.nodes(), services: swarm.services(), tasks: swarm.tasks() }
    app.pass(seconds * 1000).answer(this.reading)
    app.effects = []
    this.recording.read(this.seconds, this.reading)
    this.#watch()
  }

  #watch(): void {
    const { app } = this
    const observation = this.#observe(app.state, app.now)
    if (observation === null) return
    this.watched = observation.problems
    for (const change of this.#follow(observation)) {
      this.alerts.push(`${change.event} ${change.problem.severity} ${change.problem.object}`)
      this.notices.push({ ...describeChange(change, app.state, 'here'), seconds: this.seconds })
    }
  }

  /** The frame after these keys. The dashboard then returns to where it was. */
  screen(...keys: string[]): string {
    const { state } = this.app
    const frame = frameOf(this.app.press(...keys).state)
    this.app.state = state
    return frame
  }

  /** The page that `w` opens, with all fixes unfolded. */
  why(): string {
    const { state } = this.app
    const lines = listFactLines(WHY.rows(this.app.press('w').state))
    this.app.state = state
    return lines.join('\n')
  }

  /** The text without its line breaks inside paragraphs. */
  status(): { readonly code: number; readonly text: string } {
    const { code, text } = this.#print(false)
    return { code, text: text.replaceAll(/\n {3,}(?![ $])/g, ' ') }
  }

  json() {
    return JSON.parse(this.#print(true).text)
  }

  #print(asJson: boolean) {
    const output = captureOutput(this.#context)
    const code = printVerdict(this.app.state, { kind: 'engine', name: 'prod' }, { asJson, isAscii: false })
    return { code, text: output.end() }
  }

  async report(): Promise<string> {
    const report = await createReport(
      async take => {
        for (const line of this.recording.lines) take(line)
        return { ok: true }
      },
      { from: null, to: null },
      'utc',
    )
    return report.ok ? report.markdown : report.text
  }
}
