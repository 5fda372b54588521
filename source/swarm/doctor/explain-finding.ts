import { formatCount } from '../../basics/text.ts'
import { AGENT_EXPLANATIONS } from './check-agents.ts'
import { EXTRA_TASK_EXPLANATIONS } from './check-extra-tasks.ts'
import { FAILURE_EXPLANATIONS, formatFailureNumber } from './check-failures.ts'
import { HEALTH_EXPLANATIONS } from './check-health.ts'
import { MANAGER_EXPLANATIONS } from './check-managers.ts'
import { NETWORK_EXPLANATIONS } from './check-networks.ts'
import { NODE_EXPLANATIONS } from './check-nodes.ts'
import { OUTAGE_EXPLANATIONS } from './check-outages.ts'
import { REDUNDANCY_EXPLANATIONS } from './check-redundancy.ts'
import { ROLE_EXPLANATIONS } from './check-roles.ts'
import { SERVICE_EXPLANATIONS } from './check-services.ts'
import { SLOT_EXPLANATIONS } from './check-slots.ts'
import { UPDATE_EXPLANATIONS } from './check-updates.ts'
import type { Explanation, Explanations, Finding } from './finding.ts'
import { afterComma, formatAgeAndOperator, formatMinimumAge, type Subject } from './subject.ts'

/** `now`: milliseconds by the swarm's clock. */
export function explainFinding(finding: Finding, now: number): Explanation {
  // TypeScript does not see that this function takes findings of this kind.
  const explain = EXPLANATIONS[finding.kind] as (finding: Finding, now: number) => Explanation
  return explain(finding, now)
}

const EXPLANATIONS: Explanations = {
  ...MANAGER_EXPLANATIONS,
  ...ROLE_EXPLANATIONS,
  ...NODE_EXPLANATIONS,
  ...OUTAGE_EXPLANATIONS,
  ...EXTRA_TASK_EXPLANATIONS,
  ...AGENT_EXPLANATIONS,
  ...HEALTH_EXPLANATIONS,
  ...SLOT_EXPLANATIONS,
  ...FAILURE_EXPLANATIONS,
  ...UPDATE_EXPLANATIONS,
  ...NETWORK_EXPLANATIONS,
  ...SERVICE_EXPLANATIONS,
  ...REDUNDANCY_EXPLANATIONS,
}

/** Returns details about one of a finding's subjects; `''` if there are none. Contains untrusted text. */
export function explainSubject({ kind }: Finding, subject: Subject, now: number): string {
  const { detail = '', count = 0 } = subject
  switch (kind) {
    case 'node-drained':
    case 'node-down':
    case 'manager-down':
      return formatAgeAndOperator(subject, now)
    case 'no-raft-member':
    case 'still-raft-member':
    case 'node-paused':
    case 'pending':
    case 'stuck-task':
    case 'update-blocked':
    case 'run-overdue':
      return formatMinimumAge(subject, now)
    case 'stop-overdue':
    case 'duplicate-task':
      return `${detail}${afterComma(formatMinimumAge(subject, now))}`
    case 'unreserved-on-manager':
      return `runs ${detail}`
    case 'all-on-one-node':
      return `all on ${detail}`
    case 'crash-loop':
    case 'recovered':
      return formatFailureNumber(count, subject.isMinimum)
    case 'dead-counted':
      return `${formatCount(count, 'task')} of a dead node in ${detail}`
    case 'removed-counted':
      return `${formatCount(count, 'task')} of removed nodes in ${detail}`
    case 'mixed-engines':
      return `Engine ${detail}`
    default:
      return detail
  }
}
