import { formatDuration } from '../../../basics/durations.ts'
import { formatNames } from '../../../basics/name-lists.ts'
import { capitaliseFirstLetter, formatCount } from '../../../basics/text.ts'
import { colourOf } from '../../../operations/consequences/consequence.ts'
import { explainFailedChecks } from '../../../operations/maintenance/ask-maintenance.ts'
import {
  BUILT_IN_NAMES,
  type CommandSystem,
  expandCommand,
  UPGRADE,
} from '../../../operations/maintenance/built-in-commands.ts'
import {
  formatBusyMachine,
  isMachineBusy,
  listOpenAccessChecks,
  type OpenAccessCheck,
} from '../../../operations/maintenance/check-access.ts'
import { isLocalNode, type MaintainedNode, workProgressOf } from '../../../operations/maintenance/maintenance.ts'
import { explainShortages } from '../../../operations/maintenance/maintenance-plan.ts'
import { chooseRebootCommand, MASKED_WORK } from '../../../operations/maintenance/node-work.ts'
import { listWorkWarnings, mayReboot } from '../../../operations/maintenance/work-warnings.ts'
import { findNewRisks } from '../../../operations/risks/find-new-risks.ts'
import { findInventoryRisks, isAboutData } from '../../../operations/risks/inventory-risks.ts'
import type { Risk } from '../../../operations/risks/risk.ts'
import { RISK_COLOURS } from '../../../operations/risks/risk-kinds.ts'
import { summariseRisks } from '../../../operations/risks/summarise-risks.ts'
import { formatTimeSince } from '../../state/clock.ts'
import {
  findMachineStatus,
  isCommandRunning,
  listPlannedShortages,
  type MaintenanceRun,
} from '../../state/maintenance.ts'
import { isSimulated } from '../../state/simulation.ts'
import type { State } from '../../state/state.ts'
import { findOpenChecks, findRestartNotes } from './maintenance-checks.ts'
import { listNextMoves } from './maintenance-inputs.ts'
import { keyLine, type MaintenanceLine, riskLine, weightedLine } from './maintenance-line.ts'

/** The failed checks, the effects and the commands, for the decision to start or to continue. The texts of named commands come last. */
export function listWorkPlanLines(state: State, run: MaintenanceRun): readonly MaintenanceLine[] {
  const { work, nodes } = run.maintenance
  if (work === undefined) return []
  const { condition, limitMs } = work
  const commands = listCommands(run).map(command => ({ ...command, name: findCommandName(state, command.source) }))
  // While a node is drained, the checks of the others would count its tasks as missing.
  const checks = run.phase === 'proposed' || run.phase === 'found' ? findOpenChecks(state, run) : []
  const checkedRisks = checks.flatMap(({ check }) => check.risks ?? [])
  return [
    ...explainFailedChecks(checks).map(line => riskLine(colourOf(line), line.text)),
    ...listShortageLines(run, findImageRisks(state, run), checkedRisks),
    ...commands.flatMap(({ label, name, text }) => splitCommand('plain', label, name ?? text)),
    ...findRestartNotes(state, nodes).map(text => weightedLine('plain', text)),
    weightedLine(
      'quiet',
      condition !== '' && run.session.plan !== null ? 'The plan assumes that --if skips no node' : '',
    ),
    weightedLine('quiet', `Each command may take ${formatDuration(limitMs)}`),
    ...commands.flatMap(({ name, text }) => (name === undefined ? [] : splitCommand('quiet', `${name}  `, text))),
  ].filter(({ text }) => text !== '')
}

const findCommandName = ({ settings }: State, source: string): string | undefined =>
  BUILT_IN_NAMES.includes(source)
    ? source
    : Object.entries(settings.work?.commands ?? {}).find(([, text]) => text === source)?.[0]

export const listCommandLines = (run: MaintenanceRun): readonly MaintenanceLine[] =>
  listCommands(run).flatMap(({ label, text }) => splitCommand('plain', label, text))

/** Built-in names and the reboot appear as the nodes get them. Texts that differ have a comment with their nodes. */
function listCommands(run: MaintenanceRun): readonly Readonly<Record<'label' | 'source' | 'text', string>>[] {
  const { work, nodes } = run.maintenance
  if (work === undefined) return []
  const { condition, command, reboot } = work
  const machines = nodes.flatMap(({ nodeId, name }) => {
    const status = findMachineStatus(run, nodeId)
    return status?.kind === 'reached' ? { ...status, name } : []
  })
  const format = (choose: (system: CommandSystem) => string): string => {
    const groups = [...Map.groupBy(machines, choose)]
    return groups.length > 1
      ? groups.map(([text, group]) => `# ${formatNames(group.map(({ name }) => name))}\n${text}`).join('\n')
      : choose(machines[0] ?? { isRoot: false, packageManager: null })
  }
  const rebootText = reboot === null ? '' : format(({ isRoot }) => chooseRebootCommand(reboot, isRoot))
  return [
    { label: 'if      ', source: condition, text: format(system => expandCommand(condition, system)) },
    { label: 'run     ', source: command, text: format(system => expandCommand(command, system)) },
    { label: 'reboot  ', source: '', text: rebootText },
  ]
}

/** A command from the configuration can have several lines. */
const splitCommand = (weight: MaintenanceLine['weight'], label: string, command: string): readonly MaintenanceLine[] =>
  command.split('\n').map((text, index) => ({ weight, text, sign: index === 0 ? label : ' '.repeat(label.length) }))

const findImageRisks = ({ swarm: { reading, inventory } }: State, { maintenance }: MaintenanceRun): readonly Risk[] =>
  reading === null
    ? []
    : findInventoryRisks(listNextMoves(maintenance, reading.cluster), reading.cluster, inventory).filter(
        risk => !isAboutData(risk),
      )

/**
 * The copy presumes that every node has every image, so its times are wrong for a service that stays down.
 * `checkedRisks` have their lines already.
 */
function listShortageLines(
  { session: { plan } }: MaintenanceRun,
  imageRisks: readonly Risk[],
  checkedRisks: readonly Risk[],
): readonly MaintenanceLine[] {
  if (plan === null) return []
  const { result } = plan
  if (result === null) return [weightedLine('quiet', AWAITED_PLAN)]
  if (typeof result === 'string') return [weightedLine('warning', `The effects are unknown: ${result}`)]
  const { shortages, failing, untriedCount } = result
  const downNames = imageRisks.flatMap(({ kind, subjects }) =>
    kind === 'may-stay-down' ? subjects.map(({ name }) => name) : [],
  )
  const untried = `The copy did not get to ${formatCount(untriedCount, 'node')}: their effects are unknown`
  const lines = [
    ...(untriedCount === 0 ? [] : [weightedLine('warning', untried)]),
    ...summariseRisks(findNewRisks(checkedRisks, imageRisks)).map(risk => riskLine(colourOf(risk), risk.text)),
    ...explainShortages(shortages.filter(({ service }) => !downNames.includes(service))).map(({ kind, text }) =>
      riskLine(RISK_COLOURS[kind], text),
    ),
    ...(failing.length === 0
      ? []
      : [weightedLine('warning', `Not predicted, because tasks keep failing: ${formatNames(failing)}`)]),
  ]
  const isHarmless = lines.length + imageRisks.length === 0
  return isHarmless ? [weightedLine('good', 'No service will be down or have too few tasks')] : lines
}

/** `2 services down, 5 services with too few tasks`, for a plan that does not fit on the screen. */
export function summariseWorkPlan(run: MaintenanceRun): string {
  const groups = Map.groupBy(listPlannedShortages(run), ({ lowestRunning }) =>
    lowestRunning === 0 ? 'down' : 'with too few tasks',
  )
  return Array.from(groups, ([word, { length }]) => `${formatCount(length, 'service')} ${word}`).join(', ')
}

const AWAITED_PLAN = 'Trying the maintenance on a copy of the swarm…'

export function listOutputOfWork({ session: { output } }: MaintenanceRun): readonly MaintenanceLine[] {
  return (output?.runs ?? []).flatMap(({ command, lines }) => [
    ...splitCommand('key', '$ ', command),
    // Wrapping would drop the indent.
    ...lines.map(text => ({ ...weightedLine('plain', text), sign: /^ {0,20}/.exec(text)?.[0] ?? '' })),
  ])
}

/** Facts that the user must see before the start, even if the plan does not fit on the screen. */
export function listWorkNotes(state: State, { maintenance }: MaintenanceRun): readonly MaintenanceLine[] {
  const { work } = maintenance
  if (work === undefined) return []
  const local = formatNames(
    maintenance.nodes.flatMap(node => (isLocalNode(node) && node.step !== 'over' ? node.name : [])),
  )
  return [
    weightedLine('danger', work.reboot === null && mayReboot(work.command) ? HIDDEN_REBOOT : ''),
    ...listWorkWarnings(work, (work.reboot ?? state.settings.work?.reboot)?.command ?? '').map(text =>
      weightedLine('warning', text),
    ),
    weightedLine('plain', work.command === UPGRADE ? `${UPGRADE} may also upgrade and restart Docker itself` : ''),
    weightedLine('plain', local && `Last and by hand, because swarmtop runs there: ${local}`),
    weightedLine('warning', work.isMasked ? capitaliseFirstLetter(MASKED_WORK) : ''),
    weightedLine('quiet', isSimulated(state) ? 'This swarm is simulated: commands are only shown, and never run' : ''),
  ]
}

const HIDDEN_REBOOT = 'The command seems to reboot, so several nodes may be off at once: use --reboot instead'

/** The first node that fails the access check. */
export const findFailedAccess = (run: MaintenanceRun): OpenAccessCheck | undefined =>
  listOpenAccessChecks(run.maintenance, nodeId => findMachineStatus(run, nodeId))
    .filter(({ check }) => check.verdict !== 'waits')
    .toSorted((one, other) => Number(one.check.verdict === 'bad') - Number(other.check.verdict === 'bad'))[0]

/** The lines for the steps that only a maintenance with commands has. `null` for the others. */
export function listWorkingLines(
  state: State,
  run: MaintenanceRun,
  node: MaintainedNode,
): readonly MaintenanceLine[] | null {
  const { unlock, wait } = run.session
  if (unlock?.requestId != null) return [weightedLine('plain', `Unlocking ${node.name}`)]
  if (unlock !== null)
    return [weightedLine('warning', run.waitReason), keyLine(state, ['go-on', 'enter the key'], ['give-up', 'abort'])]
  if (isAskingToContinue(run)) {
    const { length } = run.maintenance.nodes.filter(({ step }) => step === 'waiting')
    return [
      weightedLine(
        'good',
        `${node.name} is finished. Go on with ${formatCount(length, 'more node')}? This is asked only once.`,
      ),
      keyLine(state, ['go-on', 'go on'], ['give-up', 'abort']),
    ]
  }
  if (node.step !== 'working' && node.step !== 'testing') return null
  return [
    weightedLine('plain', `${run.waitReason || `Working on ${node.name}`} (${formatTimeSince(state, wait.since)})`),
    keyLine(state, ['hold', 'hold after this'], ['give-up', 'abort']),
  ]
}

export const isAskingToContinue = ({ maintenance: { nodes, work } }: MaintenanceRun): boolean =>
  work?.isConfirmed === false &&
  nodes.some(({ step, outcome }) => step === 'confirming' && outcome === 'done') &&
  nodes.some(({ step }) => step === 'waiting')

/** Says whether a command runs on the node, where the user can't see that from the result. */
export function formatCommandActivity(run: MaintenanceRun, node: MaintainedNode): string {
  const { kind = 'exited' } = workProgressOf(node).attempt ?? {}
  const status = findMachineStatus(run, node.nodeId)
  if (isMachineBusy(status) && (kind === 'exited' || kind === 'timed-out')) return formatBusyMachine(node.name, status)
  if (isCommandRunning(run, node.nodeId)) return `The command runs on ${node.name} until its end or its time limit`
  if (kind === 'exited') return ''
  if (kind === 'timed-out') return `The command was stopped. Check what it has left unfinished on ${node.name}.`
  return status?.kind === 'reached'
    ? `The command does not run on ${node.name} now`
    : `The command may still run on ${node.name}`
}
