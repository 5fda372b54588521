import type { ReactNode } from 'react'
import { isUpdating } from '../../../swarm/cluster/update-progress.ts'
import { isJob } from '../../../swarm/snapshot/service.ts'
import type { Area } from '../../components/area.ts'
import { useDashboardState } from '../../components/contexts.ts'
import type { Fact } from '../../components/facts/fact.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { factsPanel } from '../panels/facts-panel.tsx'
import { layoutTwo } from '../panels/layout.ts'
import type { PanelDefinition, ScreenDefinition, ScreenLayout, ScreenProps } from '../panels/panel.ts'
import { Panes } from '../panels/panes.tsx'
import { findShownService, hasService } from '../shown-service.ts'
import { SLOTS } from '../slots/slots-panel.tsx'
import { TASKS } from '../tasks/tasks.tsx'
import { lastChangeFacts } from './last-change.ts'
import { progressFacts } from './progress-facts.ts'
import { serviceFacts } from './service-facts.ts'
import { findLoad } from './service-load.ts'
import { ServiceSummary } from './service-summary.tsx'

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
  needs: ({ screen, focus }) => [
    { kind: 'networks' },
    ...(focus === 'spec-diff' && screen.ref?.kind === 'service' ? [screen.ref] : []),
  ],
  exists: hasService,
  layout: layoutService,
  Component: ServiceScreen,
} as const satisfies ScreenDefinition

function ServiceScreen({ body }: ScreenProps): ReactNode {
  const { top, bands } = layoutService(useDashboardState(), body)
  return (
    <>
      <ServiceSummary height={top} />
      <Panes bands={bands} />
    </>
  )
}

function layoutService(state: State, body: Area): ScreenLayout {
  const hasLoad = findLoad(state, findShownService(state)?.service.name ?? '') !== null
  return layoutTwo(body, currentView(state).focus, {
    extraSummaryRows: hasLoad ? 1 : 0,
    upper: SLOTS,
    rows: SLOTS.rows(state).length,
    lower: [TASKS],
    beside: [PROGRESS, SERVICE_DETAILS, LAST_CHANGE],
    shownBeside: hasProgress(state) ? PROGRESS : SERVICE_DETAILS,
  })
}

function hasProgress(state: State): boolean {
  const service = findShownService(state)?.service
  return service !== undefined && (isUpdating(service) || isJob(service))
}
