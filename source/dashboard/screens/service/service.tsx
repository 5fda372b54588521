import { hasUnfinishedUpdate } from '../../../swarm/cluster/updates/update-progress.ts'
import { isJob } from '../../../swarm/snapshot/service.ts'
import type { Area } from '../../components/area.ts'
import type { Fact } from '../../components/facts/fact.ts'
import { NO_FILTER } from '../../state/filter.ts'
import { currentView, serviceIdOfScreen, type View } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { drawTriedPorts } from '../network-check/check-results.ts'
import { factsPanel } from '../panels/facts-panel.tsx'
import { layoutTwo } from '../panels/layout.ts'
import type { PanelDefinition, ScreenDefinition, ScreenLayout } from '../panels/panel.ts'
import { findShownService, hasService } from '../shown-service.ts'
import { SLOTS } from '../slots/slots-panel.tsx'
import { selectedTaskDetails } from '../tasks/task-details.ts'
import { TASKS } from '../tasks/tasks.tsx'
import { lastChangeFacts } from './last-change.ts'
import { progressFacts } from './progress-facts.ts'
import { serviceFacts } from './service-facts.ts'
import { findLoad } from './service-load.ts'
import { hasSettingsRow, ServiceSummary } from './service-summary.tsx'

const PROGRESS: PanelDefinition<Fact, 'progress'> = factsPanel({
  name: 'progress',
  title: 'Progress',
  hasNodeNames: true,
  facts: progressFacts,
  empty: 'No update, rollback or job running',
})

const SERVICE_DETAILS: PanelDefinition<Fact, 'service-facts'> = factsPanel({
  name: 'service-facts',
  title: 'Details',
  facts: serviceFacts,
  empty: 'No details yet',
})

const LAST_CHANGE: PanelDefinition<Fact, 'spec-diff'> = factsPanel({
  name: 'spec-diff',
  title: 'Last change',
  facts: lastChangeFacts,
  empty: 'No changes',
})

/** The page of a service. */
export const SERVICE_SCREEN = {
  name: 'service',
  panels: [SLOTS, TASKS, PROGRESS, SERVICE_DETAILS, LAST_CHANGE],
  firstFocus: 'tasks',
  keys: ['service'],
  needs: () => [{ kind: 'networks' }],
  exists: hasService,
  layout: layoutService,
  adjustView: focusProgress,
  Summary: ServiceSummary,
  details: selectedTaskDetails,
} as const satisfies ScreenDefinition

function layoutService(state: State, body: Area): ScreenLayout {
  const hasLoad = findLoad(state, findShownService(state)?.service.name ?? '') !== null
  const hasTriedPorts = drawTriedPorts(state, findShownService(state)?.service.id ?? '') !== null
  return layoutTwo(body, currentView(state).focus, {
    extraSummaryRows: Number(hasLoad) + Number(hasTriedPorts) - Number(!hasSettingsRow(state)),
    upper: SLOTS,
    rows: SLOTS.rows(state).length,
    lower: [TASKS],
    beside: [PROGRESS, SERVICE_DETAILS, LAST_CHANGE],
    shownBeside: hasProgress(state) ? PROGRESS : SERVICE_DETAILS,
  })
}

function hasProgress(state: State): boolean {
  const service = findShownService(state)?.service
  return service !== undefined && (hasUnfinishedUpdate(service) || isJob(service))
}

/** A service with an unfinished update opens on its progress, and on its tasks when the update is over. */
function focusProgress(view: View, { swarm: { reading } }: State): View {
  const service = reading?.cluster.serviceById.get(serviceIdOfScreen(view.screen) ?? '')?.service
  if (service === undefined || isJob(service) || hasUnfinishedUpdate(service) === (view.focus === PROGRESS.name))
    return view
  return { ...view, focus: hasUnfinishedUpdate(service) ? PROGRESS.name : TASKS.name, filter: NO_FILTER }
}
