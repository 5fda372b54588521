import { memoize } from '../../../basics/memoize.ts'
import type { ClusterService } from '../../../swarm/cluster/cluster.ts'
import { hasUnfinishedUpdate } from '../../../swarm/cluster/updates/update-progress.ts'
import { type Fact, heading, listSections } from '../../components/facts/fact.ts'
import type { State } from '../../state/state.ts'
import { factsDetail, slotsDetail } from '../details/details.tsx'
import type { Detail } from '../panels/panel.ts'
import { findShownService } from '../shown-service.ts'
import { progressFacts } from './progress-facts.ts'
import { CONTAINER_HEADING, serviceFacts, VARIABLES_TITLE } from './service-facts.ts'

/** A service below a list: the progress of its update, its slots and its settings. */
export function serviceDetails(state: State, entry: ClusterService | null | undefined): readonly Detail[] {
  if (entry == null) return []
  const { name } = entry.service
  const [progress] = hasUnfinishedUpdate(entry.service) ? listSections(progressFacts(state, entry)) : []
  const settings = listOpenSettings(state, entry)
  const facts = progress === undefined ? settings : [...progress, heading('Settings'), ...settings]
  return [...slotsDetail(`Slots of ${name}`, [entry]), factsDetail(state, `Service ${name}`, facts)]
}

/** Arguments, variables and health checks can contain passwords, so they stay on the page that the user opens for them. */
export const listOpenSettings = (state: State, entry = findShownService(state)): readonly Fact[] =>
  withoutContainer(serviceFacts(state, entry))

const withoutContainer = memoize((facts: readonly Fact[]): readonly Fact[] =>
  listSections(facts)
    .filter(([first]) => first?.id !== CONTAINER_HEADING.id && first?.id !== heading(VARIABLES_TITLE).id)
    .flat(),
)
