import type { ReactNode } from 'react'
import type { Cluster, ClusterService } from '../../../swarm/cluster/cluster.ts'
import {
  explainDockerCounts,
  findServiceIdleReason,
  formatAge,
  formatCompletions,
  formatIdleReason,
  formatImage,
  formatOwnLabels,
  formatPorts,
  formatReplicas,
  formatServiceMode,
} from '../../../swarm/cluster/docker-format.ts'
import { hasNoNode } from '../../../swarm/cluster/placement/placement.ts'
import { findUnplacedReplacements, formatShortageCause } from '../../../swarm/cluster/slots/shortage.ts'
import { shortenTaskError } from '../../../swarm/cluster/slots/task-end.ts'
import { findSuspectPeer } from '../../../swarm/cluster/updates/down-peers.ts'
import { findUpdateStop, formatUpdateStop } from '../../../swarm/cluster/updates/update-progress.ts'
import {
  describeUpdate,
  findStalledUpdate,
  formatNoProgress,
  type UpdateDescription,
} from '../../../swarm/cluster/updates/updates.ts'
import type { BrokenObject } from '../../../swarm/doctor/broken-objects.ts'
import { rateShortage } from '../../../swarm/doctor/finding.ts'
import { type ServiceUpdateStatus, stackOf } from '../../../swarm/snapshot/service.ts'
import { joinRows, type Row, SEPARATOR, type Span, span } from '../../../text/row.ts'
import { DANGER, GOOD, KEY, PLAIN, QUIET, updateLook, WARNING } from '../../../text/theme/theme.ts'
import { BORDER_COLUMNS } from '../../components/area.ts'
import { useDashboardState } from '../../components/contexts.ts'
import { Line } from '../../components/line.tsx'
import { swarmNow } from '../../state/clock.ts'
import { listChangeBindings } from '../../state/key-hints.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { typesetterOf } from '../../state/typesetting.ts'
import { hasRollbackFix } from '../doctor/diagnosis.ts'
import { drawTriedPorts } from '../network-check/check-results.ts'
import { WIDE_COLUMNS } from '../panels/layout.ts'
import type { SummaryPane } from '../panels/panel.ts'
import { Summary } from '../panels/panes.tsx'
import { problemsOf } from '../problems/problems.ts'
import { findShownService } from '../shown-service.ts'
import { findWaysToFinish, formatWaysToFinish } from './finish-update.ts'
import { findLoad, loadRow } from './service-load.ts'

/** The state, the last update, the settings, the tried ports and the simulated load of the shown service, one row each. */
export function ServiceSummary({ height, shown }: SummaryPane): ReactNode {
  const state = useDashboardState()
  const cluster = state.swarm.reading?.cluster
  const entry = findShownService(state)
  if (cluster === undefined || entry === null) return null
  const { takeFitting, keepTag, measure } = typesetterOf(state)
  const width = state.ui.size.columns - BORDER_COLUMNS
  const counts = drawCounts(entry, cluster, problemsOf(state).get(entry.service.id))
  const image = keepTag(formatImage(entry.service.image), width - measure([counts, SEPARATOR]))
  const spec = shown.includes('service-facts') ? [] : [span(image), span(formatPorts(entry.service))]
  const dockerCounts = span(explainDockerCounts(entry, cluster), QUIET)
  const load = findLoad(state, entry.service.name)
  const triedPorts = drawTriedPorts(state, entry.service.id)
  return (
    <Summary height={height} title={`Service ${entry.service.name}`}>
      <Line>{joinRows(toParts([counts, ...spec]))}</Line>
      <Line>{joinRows([updateRow(entry, cluster, state), ...toParts([dockerCounts])])}</Line>
      {hasSettingsRow(state) && <Line>{takeFitting(listSettings(entry), SEPARATOR, width)}</Line>}
      {triedPorts !== null && <Line>{triedPorts}</Line>}
      {load !== null && <Line>{loadRow(load)}</Line>}
    </Summary>
  )
}

/** A wide page of a service has the settings beside its tasks. */
export const hasSettingsRow = (state: State): boolean =>
  currentView(state).screen.kind !== 'service' || state.ui.size.columns < WIDE_COLUMNS

const toParts = (spans: Row): readonly Row[] => spans.flatMap(part => (part.text === '' ? [] : [[part]]))

/** All tasks of a crash loop can run for a moment, so the counts have the colour of the service's problem. */
function drawCounts(entry: ClusterService, cluster: Cluster, problem: BrokenObject | undefined): Span {
  const isShort = entry.isBelowTarget || hasNoNode(entry)
  const severity = problem?.severity ?? (isShort ? rateShortage(entry) : null)
  const look = severity === null ? GOOD : severity === 'critical' ? DANGER : WARNING
  return span(formatModeAndCounts(entry, cluster.snapshot.takenAt), look)
}

/** Docker's `0/1` would make a service that has done its work look down. */
function formatModeAndCounts(entry: ClusterService, now: number): string {
  const mode = formatServiceMode(entry.service)
  const completions = formatCompletions(entry)
  if (completions !== null)
    return `${mode}, ${completions} completed${entry.running === 0 ? '' : `, ${entry.running} running`}`
  const idle = findServiceIdleReason(entry)
  return idle === null ? `${mode} ${formatReplicas(entry, now)}` : `${mode}, ${formatIdleReason(idle, now)}`
}

const listSettings = ({ service }: ClusterService): readonly Row[] =>
  toParts([
    span(service.constraints.join(', ')),
    span(`restart ${service.restartCondition}`),
    span(`update ${service.settings.updateConfig.order}`),
    span(stackOf(service) && `stack ${stackOf(service)}`),
    span(formatOwnLabels(service.labels), QUIET),
  ])

/**
 * The state of the update, its age and Swarm's message. For a stopped update, the reason and the keys that finish it.
 */
function updateRow(entry: ClusterService, cluster: Cluster, state: State): Row {
  const { update, hasPreviousSpec } = entry.service
  const described = describeUpdate(entry, cluster)
  if (update === null || described === null)
    return [span(hasPreviousSpec ? 'No update running' : 'Never updated', QUIET)]
  const { text, counts, problem } = described
  const ways = findWaysToFinish(entry, cluster).filter(
    way => way !== 'roll-back' || hasRollbackFix(entry.service.id, state),
  )
  const keys = formatWaysToFinish(ways, listChangeBindings(state))
  const reason = explainUpdate(entry, cluster, problem)
  const isFailing = problem === 'failing' && findSuspectPeer(entry, cluster) === null
  const change = update.state === 'completed' ? 'update' : 'rollback'
  return [
    span(isFailing ? `failing after the ${change}` : `${text}${counts}`, updateLook(update.state, problem)),
    ...(keys === ''
      ? [span(ageOfUpdate(update, isFailing ? '' : counts, swarmNow(state)), QUIET)]
      : [span(' (', QUIET), span(keys, KEY), span(')', QUIET)]),
    span(reason && `: ${reason}`, PLAIN),
  ]
}

function ageOfUpdate({ startedAt, completedAt }: ServiceUpdateStatus, counts: string, now: number): string {
  if (completedAt !== null) return `${counts && ','} ${formatAge(completedAt, now)}`
  return startedAt === null ? '' : `, started ${formatAge(startedAt, now)}`
}

function explainUpdate(entry: ClusterService, cluster: Cluster, problem: UpdateDescription['problem']): string {
  if (problem === 'failing') return shortenTaskError(formatShortageCause(entry, cluster))
  if (problem === 'blocked')
    return findUnplacedReplacements(entry).length > 0 ? 'no node accepts the new task' : "the new task can't start"
  const stalled = problem === 'stalled' ? findStalledUpdate(entry, cluster) : null
  if (stalled !== null) return formatNoProgress(stalled, cluster.snapshot.takenAt)
  const stop = findUpdateStop(entry, cluster)
  return formatUpdateStop(stop.kind === 'task' ? { ...stop, error: shortenTaskError(stop.error) } : stop)
}
