import { type CommandContext, readAndPlan } from '../dashboard/runtime/perform-commands.ts'
import type { Perform } from '../dashboard/runtime/program.ts'
import type { Effect } from '../dashboard/state/effect.ts'
import { acceptedOutcome, type Outcome, refusedOutcome } from '../operations/changes/calls.ts'
import { openCommandCopy } from '../planning/commands/command-copy.ts'
import { sendRequest } from '../planning/commands/command-trial.ts'
import { replayWrites, type Write } from '../planning/commands/writes.ts'
import type { InitialSwarm } from '../planning/initial-swarm.ts'
import type { Simulator } from '../simulator/simulator.ts'
import { machineOfNode } from '../simulator/state/world.ts'

type DemoContext = Omit<CommandContext, 'startPlanWorker'> & { readonly simulator: Simulator }

/** Lets a demo use `:deploy` on its simulated swarm. A tape must not start other programs, so `:plan` is refused. */
export function withDemoDeploys(perform: Perform, context: DemoContext): Perform {
  return async (effect, dispatch) => {
    if (effect.kind === 'plan-command' && effect.command.kind !== 'deploy') {
      const result = { kind: 'failed', text: "A demo can't run other programs: use :deploy" } as const
      return dispatch({ kind: 'command-planned', requestId: effect.requestId, result })
    }
    if (effect.kind !== 'run-command') return perform(effect, dispatch)
    const { requestId, operation } = effect
    dispatch({ kind: 'operation-answered', requestId, operation, outcome: await deploy(effect, context) })
  }
}

/**
 * The docker CLI sends the services of a stack in a random order, which would change the picture each time. So it runs
 * on a copy once more, and its requests are then sent to the swarm by name.
 */
async function deploy(effect: Effect & { readonly kind: 'run-command' }, context: DemoContext): Promise<Outcome> {
  let writes: readonly Write[] = []
  const openCopy = (initial: InitialSwarm) => {
    const copy = openCommandCopy(initial)
    writes = copy.writes
    return copy
  }
  const planned = await readAndPlan(effect, context, openCopy, new AbortController().signal)
  if (!planned.ok) return refusedOutcome({ kind: 'not-run', text: planned.text })
  const { simulator } = context
  const { world } = simulator
  const swarm = Object.values(world.swarms).find(({ raft }) => raft.leaderId !== '')
  const machine = swarm && machineOfNode(world, swarm, swarm.raft.leaderId)
  const isSent =
    swarm !== undefined &&
    machine !== undefined &&
    replayWrites(
      { copy: { world, swarm }, send: request => sendRequest(simulator, machine.name, request), wait: () => {} },
      writes,
      null,
    )
  return isSent && planned.plan.exitCode === 0
    ? acceptedOutcome()
    : refusedOutcome({ kind: 'command-failed', exitCode: 1, text: 'the swarm refused a change' })
}
