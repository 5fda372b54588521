import { formatDuration } from '../../../basics/durations.ts'
import { formatCount } from '../../../basics/text.ts'
import { type Advice, type AdviceStep, judgeCluster } from '../../../operations/remedies/judge-cluster.ts'
import { offerLogs } from '../../../operations/remedies/remedies-for-failure.ts'
import type { Cluster, ClusterService } from '../../../swarm/cluster/cluster.ts'
import { hasCrashed, KEEPS_RUNNING_LABEL } from '../../../swarm/cluster/service-kind.ts'
import { createWantedFilter } from '../../../swarm/cluster/updates/task-version.ts'
import { findTaskThatStoppedUpdate } from '../../../swarm/cluster/updates/update-progress.ts'
import { isPausedState } from '../../../swarm/rules/update-states.ts'
import { createTypesetter } from '../../../text/typesetter.ts'
import { createPrinter } from '../../printer.ts'
import { formatSteps } from '../status/format-status.ts'
import type { DeployOutcome, ServiceReport, WaitRequest } from './follow-deploy.ts'
import { findAwaitedKind } from './judge-service.ts'

/**
 * The last lines of `wait`: the verdict, with the cause and the first fix for each service that is not ready. They are
 * neither wrapped nor coloured, so that a terminal and the log of a pipeline get the same text.
 */
export function formatOutcome(
  { kind, reports, cluster }: Extract<DeployOutcome, { readonly cluster: Cluster }>,
  { names, timeoutMs }: WaitRequest,
  isAscii: boolean,
): readonly string[] {
  const printer = createPrinter({ isAscii })
  const { ready = [], waiting = [], undecided = [], failed = [] } = Object.groupBy(reports, report => report.kind)
  const pauses = ready
    .filter(({ service }) => isPausedState(service.update?.state))
    .map(({ line }) => printer.show(`${line}, but its update stays paused`))
  if (kind === 'ready')
    return [...pauses, printer.show(`ready: ${names.join(', ')} (${formatCount(reports.length, 'service')})`)]

  const typesetter = createTypesetter(isAscii ? 'ascii' : 'unicode')
  const { advice } = judgeCluster(cluster)
  const formatReport = (label: string, report: ServiceReport): readonly string[] => [
    printer.show(`${label}: ${report.line}`),
    ...listSteps(report, advice, cluster).flatMap(step => formatSteps([step], printer, typesetter)),
  ]
  return [
    ...pauses,
    ...(kind === 'timed-out' ? [`timed out after ${formatDuration(timeoutMs)}`] : []),
    ...[...waiting, ...undecided].flatMap(report => formatReport('not ready', report)),
    ...failed.flatMap(report => formatReport('failed', report)),
  ]
}

/** The first fix, and the command for the logs. */
function listSteps(
  { service, finding }: ServiceReport,
  advice: readonly Advice[],
  cluster: Cluster,
): readonly AdviceStep[] {
  const entry = cluster.serviceById.get(service.id)
  if (entry === undefined) return []
  const logs = findLogsStep(entry, cluster)
  const own = advice.find(({ kind, subjects }) => kind === finding && subjects.some(({ id }) => id === service.id))
  const fix = own?.steps.find(({ commands }) => !commands.some(command => logs?.commands.includes(command)))
  const mayBeServer = findAwaitedKind(entry) === 'one-shot' && entry.running > 0
  return [fix ?? (mayBeServer ? DECLARE_SERVER : null), logs].filter(step => step !== null)
}

const DECLARE_SERVER: AdviceStep = {
  text: `It counts as a one-shot service. If it should keep running, give it the label ${KEEPS_RUNNING_LABEL}=true`,
  commands: [],
  hasWarning: false,
}

/** `null` unless a task of the deploy has crashed. */
function findLogsStep(entry: ClusterService, cluster: Cluster): AdviceStep | null {
  const { service, kind, slots } = entry
  const hasWantedVersion = createWantedFilter(entry)
  const crashed = slots.flatMap(({ tasks }) => tasks).filter(task => hasWantedVersion(task) && hasCrashed(task, kind))
  const stopping = findTaskThatStoppedUpdate(entry)?.task ?? []
  const [logs] = crashed.concat(stopping).flatMap(task => offerLogs(task, service, cluster))
  return logs === undefined ? null : { text: logs.instruction, commands: [logs.command], hasWarning: false }
}
