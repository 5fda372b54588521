import { DeployFollower, type DeployOutcome } from '../../../../source/cli/commands/wait/follow-deploy.ts'
import { formatOutcome } from '../../../../source/cli/commands/wait/format-outcome.ts'
import { HEADLESS_LOGIC } from '../../../../source/dashboard/headless.ts'
import { AppOnSwarm } from '../../../helpers/dashboard/app-on-swarm.ts'
import type { SimulatedSwarm } from '../../../helpers/simulated-swarm.ts'

const MAX_TIMEOUT_MS = 600_000

/** The loop of `wait` on a simulated swarm, with one reading a second. It has its first reading at once. */
export class WaitOnSwarm {
  /** The changes, the gaps, and at last the verdict. */
  readonly lines: string[] = []
  /** The second of each line of a change. */
  readonly times: number[] = []
  readonly program: AppOnSwarm
  outcome: DeployOutcome | null = null
  seconds = 0

  constructor(swarm: SimulatedSwarm, { names = ['shop'], forMs = null, timeoutMs = MAX_TIMEOUT_MS } = {}) {
    const request = { names, forMs, timeoutMs }
    const follower = new DeployFollower(request, {
      onChange: line => {
        this.lines.push(line)
        this.times.push(this.seconds)
      },
      onGap: reason => this.lines.push(`gap: ${reason}`),
    })
    const observe = (_event, _before, state) => {
      if (this.outcome !== null) return
      this.outcome = follower.observe(state, this.seconds * 1000)
      if (this.outcome?.cluster) this.lines.push(...formatOutcome(this.outcome, request, false))
    }
    this.program = new AppOnSwarm(swarm, { settings: { hasHistory: false }, observe })
    this.program.app.logic = HEADLESS_LOGIC
  }

  get text(): string {
    return this.lines.join('\n')
  }

  /** Ends early with the outcome. */
  pass(seconds: number): this {
    for (let second = 0; second < seconds && this.outcome === null; second += 1) {
      this.seconds += 1
      this.program.pass(1)
    }
    return this
  }

  finish(): DeployOutcome['kind'] {
    return this.pass(MAX_TIMEOUT_MS / 1000).outcome.kind
  }
}
