import { assertNever } from '../../../basics/assert-never.ts'
import { EXIT_FAILED } from '../../../basics/exit-codes.ts'
import type { NextAction } from '../../../operations/maintenance/action.ts'
import { changeWorkProgress, findCurrentNode, workProgressOf } from '../../../operations/maintenance/maintenance.ts'
import { type Step, stay } from '../../state/effect.ts'
import type { MaintenanceRun } from '../../state/maintenance.ts'
import type { WorkEvent } from '../../state/node-work.ts'
import type { State } from '../../state/state.ts'
import { addMaintenanceEvents } from './maintenance-journal.ts'
import {
  changeWorkSession,
  createMachineTarget,
  dropMachineStatus,
  setMaintenanceRun,
  takeRequestId,
} from './maintenance-run.ts'
import { dropOutdatedStatus, onMachineRead } from './read-machines.ts'
import { onUnlockAnswered } from './unlock-manager.ts'

export function runOnMachine(
  before: State,
  run: MaintenanceRun,
  { nodeId, command }: NextAction & { kind: 'run' },
): Step {
  const { state, requestId } = takeRequestId(before)
  const target = createMachineTarget(state, nodeId)
  if (target === null || state.settings.isReadOnly) return stay(before)
  const { name } = target.node
  const earlier = run.session.output?.nodeId === nodeId ? run.session.output.runs.slice(-MAX_EARLIER_RUNS) : []
  const { stage, text } = command
  // A built-in command keeps its name, because the plan has shown its long text.
  const typed = stage === 'reboot' ? text : (run.maintenance.work?.[stage] ?? text)
  const output = { nodeId, name, runs: [...earlier, { command: typed, lines: [] }] }
  const sent = changeWorkSession(state, { command: { nodeId, requestId }, output, scrolledRows: 0 })
  return {
    state: stage === 'condition' ? sent : addMaintenanceEvents(sent, [{ what: `${stage}-started`, nodes: [name] }]),
    effects: [{ kind: 'run-on-machine', requestId, target, command }],
  }
}

const MAX_EARLIER_RUNS = 3

/** Starts the time of a wait again with each step, command and hold. */
export function trackWait(state: State): State {
  const { maintenance, reading } = state.swarm
  const { run } = maintenance
  const node = run?.maintenance.work && reading && findCurrentNode(run.maintenance, reading.cluster)
  if (run?.phase !== 'going' || !node) return state
  const { command, wait, unlock } = run.session
  const parts = [node.nodeId, node.step, workProgressOf(node).stage, node.renewing?.serviceId, command?.requestId]
  const subject = [...parts, run.maintenance.held === null, unlock === null].join()
  if (subject === wait.subject) return state
  return dropOutdatedStatus(changeWorkSession(state, { wait: { subject, since: state.now } }), run, node)
}

/** Answers to earlier requests are dropped. */
export function onWorkEvent(state: State, event: WorkEvent): State {
  const { run } = state.swarm.maintenance
  if (run === null) return state
  const { machines, command, unlock, plan } = run.session
  switch (event.kind) {
    case 'machine-read':
      return machines.get(event.nodeId)?.requestId === event.requestId ? onMachineRead(state, run, event) : state
    case 'machine-output':
      return command?.requestId === event.requestId ? onOutput(state, run, event) : state
    case 'unlock-answered':
      return unlock?.requestId === event.requestId ? onUnlockAnswered(state, event.error) : state
    case 'maintenance-planned':
      return plan?.requestId === event.requestId
        ? changeWorkSession(state, { plan: { ...plan, requestId: null, answeredAt: state.now, result: event.result } })
        : state
    default:
      return assertNever(event)
  }
}

function onOutput(
  state: State,
  run: MaintenanceRun,
  { lines, attempt }: WorkEvent & { kind: 'machine-output' },
): State {
  const { output } = run.session
  const node = run.maintenance.nodes.find(({ nodeId }) => nodeId === output?.nodeId)
  const last = output?.runs.at(-1)
  if (output === null || node === undefined || last === undefined) return state
  const addedLines = run.session.scrolledRows === 0 ? 0 : lines.length - last.lines.length
  const session = {
    ...run.session,
    output: { ...output, runs: output.runs.with(-1, { ...last, lines }) },
    scrolledRows: Math.max(0, run.session.scrolledRows + addedLines),
  }
  if (attempt === null) return setMaintenanceRun(state, { ...run, session })
  const maintenance = changeWorkProgress(run.maintenance, node, { attempt })
  const conditionErrors = new Map(session.conditionErrors)
  if (node.step === 'testing' && (attempt.exitCode ?? 0) > EXIT_FAILED)
    conditionErrors.set(node.nodeId, lines.at(-1) ?? '')
  const ended = setMaintenanceRun(state, {
    ...run,
    maintenance,
    session: { ...session, command: null, conditionErrors },
  })
  return node.step === 'testing' && attempt.kind === 'exited' ? ended : dropMachineStatus(ended, [node.nodeId])
}
