import { formatMemory, formatPercent } from '../../basics/amounts.ts'
import { assertNever } from '../../basics/assert-never.ts'
import { formatRoundedDuration } from '../../basics/durations.ts'
import { formatList } from '../../basics/name-lists.ts'
import { compareNaturally, formatCount } from '../../basics/text.ts'
import { SECOND_MS } from '../../basics/time-units.ts'
import {
  ACCEPT_RISK_LABEL,
  CASE_RESULTS,
  type CauseAndRemedy,
  isHarmful,
  isUneventful,
  listFullNodes,
  type MemoryImpact,
  measureMemoryShare,
  type QuorumImpact,
  type ServiceImpact,
  type WhatIfCase,
} from './what-if-case.ts'

/** One effect of an outage in words. `subject`: `quorum`, or a name. Texts are untrusted. */
export type CaseLine = CauseAndRemedy & {
  readonly subject: string
  readonly text: string
  readonly isHarmful: boolean
  readonly isAccepted: boolean
  /** The cause is the lost quorum, so a short text leaves it out. */
  readonly isCauseObvious: boolean
  /** For several services: the names after the first, and a text such as `3 services stay down`. */
  readonly likewise?: readonly string[]
  readonly countedText?: string
}

/** The quorum if it is lost, then the services, then the nodes that become full. */
export const explainCase = (one: WhatIfCase): readonly CaseLine[] =>
  explainGroups(
    one,
    one.services.map(service => [service]),
  )

/** In a long list, services with the same effect and cause share the line of the one that is down longest. */
export function explainCaseBriefly(one: WhatIfCase): readonly CaseLine[] {
  if (one.services.length <= MAX_SEPARATE_SERVICES) return explainCase(one)
  const groups = Map.groupBy(one.services, ({ name, downMs, ...shared }) => JSON.stringify([shared, downMs === 0]))
  return explainGroups(
    one,
    [...groups.values()].map(group => group.toSorted((first, second) => (second.downMs ?? 0) - (first.downMs ?? 0))),
  )
}

const MAX_SEPARATE_SERVICES = 5

/** `db stays down: it needs node.labels.disk == ssd`. */
export function formatCaseLine({ text, cause, isCauseObvious, likewise = [] }: CaseLine, maxNames?: number): string {
  const others = likewise.length === 0 ? '' : `; likewise ${formatList(likewise, maxNames)}`
  return `${isCauseObvious ? text : `${text}: ${cause}`}${others}`
}

/** The effects in one line. Services with the same effect are counted. */
export function summariseCase(one: WhatIfCase): string {
  if (isUneventful(one)) return one.sampledFrom.length > 0 ? 'survives (sampled)' : 'survives'
  const groups = [...Map.groupBy(one.services, ({ effect, isAccepted }) => `${effect} ${isAccepted}`).values()]
  const lines = explainGroups(one, groups)
  return lines.map(line => line.countedText ?? (lines.length === 1 ? formatCaseLine(line) : line.text)).join('; ')
}

/** `quorum kept (2 of 3 managers), with a new leader`. */
export function formatQuorumImpact({ hasQuorum, reachable, members, losesLeader }: QuorumImpact): string {
  const election = hasQuorum && losesLeader ? ', with a new leader' : ''
  return `quorum ${hasQuorum ? 'kept' : 'lost'} (${reachable} of ${formatCount(members, 'manager')})${election}`
}

/** `2 harmful, 1 degraded, 5 survived`. */
export const formatCaseCounts = (cases: readonly WhatIfCase[]): string =>
  CASE_RESULTS.flatMap(wanted => {
    const { length } = cases.filter(({ result }) => result === wanted)
    return length === 0 ? [] : `${length} ${wanted === 'survives' ? 'survived' : wanted}`
  }).join(', ')

/** The worst first, and zones before nodes. */
export const compareCases = (one: WhatIfCase, other: WhatIfCase): number =>
  CASE_RESULTS.indexOf(one.result) - CASE_RESULTS.indexOf(other.result) ||
  Number(isUneventful(one)) - Number(isUneventful(other)) ||
  Number(other.kind === 'zone') - Number(one.kind === 'zone') ||
  compareNaturally(one.name, other.name)

export const ACCEPTANCE_HINT = `To accept a known risk, label the service or the node ${ACCEPT_RISK_LABEL}=true`

const explainGroups = (one: WhatIfCase, groups: readonly (readonly ServiceImpact[])[]): readonly CaseLine[] => [
  ...(one.quorum.hasQuorum ? [] : [explainLostQuorum(one.quorum)]),
  ...groups.flatMap(group => explainServices(group, one.quorum)),
  ...listFullNodes(one).map(explainFullNode),
]

function explainLostQuorum(quorum: QuorumImpact): CaseLine {
  const { cause, remedy, isAccepted } = quorum
  const text = markAccepted(formatQuorumImpact(quorum), isAccepted)
  return { subject: 'quorum', text, cause, remedy, isHarmful: !isAccepted, isAccepted, isCauseObvious: false }
}

function explainServices(
  [first, ...others]: readonly ServiceImpact[],
  { hasQuorum }: QuorumImpact,
): readonly CaseLine[] {
  if (first === undefined) return []
  const { name, effect, cause, remedy, isAccepted } = first
  const text = markAccepted(`${name} ${formatEffect(first)}`, isAccepted)
  const line = {
    subject: name,
    text,
    cause,
    remedy,
    isHarmful: isHarmful(first),
    isAccepted,
    isCauseObvious: !hasQuorum,
  }
  if (others.length === 0) return [line]
  const chance = [first, ...others].every(({ isCertain }) => isCertain) ? '' : 'up to '
  const countedText = markAccepted(`${chance}${others.length + 1} services ${PLURAL_EFFECTS[effect]}`, isAccepted)
  return [{ ...line, likewise: others.map(other => other.name), countedText }]
}

const PLURAL_EFFECTS: Readonly<Record<ServiceImpact['effect'], string>> = {
  'stays-down': 'stay down',
  'without-data': 'start without their data',
  'stays-short': 'stay short',
  interrupted: 'are down for a time',
}

function formatEffect({ effect, before, after, downMs, isCertain }: ServiceImpact): string {
  const kept = `${after} of ${before} tasks`
  const pause = formatRoundedDuration(Math.ceil((downMs ?? 0) / SECOND_MS) * SECOND_MS)
  switch (effect) {
    case 'stays-down':
      return isCertain ? 'stays down' : 'may stay down'
    case 'without-data':
      return `${isCertain ? 'starts' : 'may start'} without its data${after < before ? `, with ${kept}` : ''}`
    case 'stays-short':
      return `${downMs ? `is down for ${pause}, then ` : ''}${isCertain ? 'keeps' : 'may keep only'} ${kept}`
    case 'interrupted':
      return `${isCertain ? 'is' : 'may be'} down for ${pause}`
    default:
      return assertNever(effect)
  }
}

const explainFullNode = (memory: MemoryImpact): CaseLine => ({
  subject: memory.node,
  text: `${memory.node} ${memory.isCertain ? 'would' : 'may'} use ${formatPercent(measureMemoryShare(memory))} of its memory`,
  cause: `it receives ${formatMemory(memory.addedBytes)}`,
  remedy: 'Reserve the memory that the services use, or add a node: Swarm counts only reservations',
  isHarmful: false,
  isAccepted: false,
  isCauseObvious: false,
})

const markAccepted = (text: string, isAccepted: boolean): string => (isAccepted ? `${text} (accepted)` : text)
