import { formatMemory, formatPercent } from '../../basics/amounts.ts'
import { assertNever } from '../../basics/assert-never.ts'
import { formatRoundedDuration } from '../../basics/durations.ts'
import { memoize } from '../../basics/memoize.ts'
import { formatList } from '../../basics/name-lists.ts'
import { compareNaturally, formatCount } from '../../basics/text.ts'
import { SECOND_MS } from '../../basics/time-units.ts'
import { ACCEPT_RISK_LABEL } from '../../swarm/cluster/data/accepted-risk.ts'
import { RISK_COLOURS, type RiskColour, type RiskKind } from '../risks/risk-kinds.ts'
import { rateOutage } from '../risks/service-risks.ts'
import {
  CASE_RESULTS,
  type CaseWarning,
  type CauseAndRemedy,
  isUneventful,
  listFullNodes,
  type MemoryImpact,
  measureMemoryShare,
  type ObviousCause,
  type QuorumImpact,
  type ServiceImpact,
  type WhatIfCase,
} from './what-if-case.ts'

/** One effect of an outage in words. An empty cause or remedy is left out. Texts are untrusted. */
export type CaseLine = CauseAndRemedy & {
  /** `quorum`, a node, or the services with this effect. */
  readonly subjects: readonly string[]
  readonly text: string
  /** For a table, without the subject: `stays down`. */
  readonly effect: string
  /** For several services: `3 services stay down`. */
  readonly countedText?: string
  readonly colour: RiskColour
  readonly isAccepted: boolean
  readonly isObvious: boolean
}

/** The quorum if it is lost, the surprises, the warnings, the nodes that become full, and then the obvious effects. */
export const explainCase = (one: WhatIfCase): readonly CaseLine[] => explainGroups(one, ({ name }) => name)

/** The obvious effects share a line for each kind. So do the equal surprises in a long list. */
export function explainCaseBriefly(one: WhatIfCase): readonly CaseLine[] {
  const isLong = one.services.filter(({ obviousCause }) => obviousCause === null).length > MAX_SEPARATE_SURPRISES
  return explainGroups(one, service => {
    const { name, downMs, before, ...shared } = service
    if (service.obviousCause !== null) return identifyKind(service)
    return isLong ? JSON.stringify([shared, downMs === 0, shared.after > 0 && before]) : name
  })
}

const MAX_SEPARATE_SURPRISES = 5

const identifyKind = ({ effect, obviousCause, isAccepted }: ServiceImpact): string =>
  `${effect} ${obviousCause} ${isAccepted}`

/** `db stays down: it needs node.labels.disk == ssd`, `2 services with one replica are down for up to 20 s: a and b`. */
export function formatCaseLine({ subjects, text, countedText, cause, isObvious }: CaseLine, maxNames?: number): string {
  if (isObvious && countedText !== undefined)
    return `${countedText}: ${formatList(subjects.toSorted(compareNaturally), maxNames)}`
  const others = subjects.length < 2 ? '' : `; likewise ${formatList(subjects.slice(1), maxNames)}`
  return `${cause === '' ? text : `${text}: ${cause}`}${others}`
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

/** The worst first. Among equal results, the cases with a surprise come first. */
export const compareBySurprise = (one: WhatIfCase, other: WhatIfCase): number =>
  CASE_RESULTS.indexOf(one.result) - CASE_RESULTS.indexOf(other.result) ||
  Number(hasSurprise(other)) - Number(hasSurprise(one))

const hasSurprise = memoize((one: WhatIfCase): boolean =>
  explainGroups(one, identifyKind).some(({ isObvious, isAccepted }) => !isObvious && !isAccepted),
)

/** A long outage and a moved port are red, although they do not make the result harmful. */
export const isCaseRed = ({ result, services, warnings }: WhatIfCase): boolean =>
  result === 'harmful' ||
  services.some(service => colourOfImpact(service) === 'red') ||
  warnings.map(colourOfWarning).includes('red')

export const colourOfWarning = ({ kind }: CaseWarning): RiskColour =>
  kind === undefined ? 'yellow' : RISK_COLOURS[kind]

export function colourOfImpact({ effect, downMs, isAccepted }: ServiceImpact): RiskColour {
  if (effect === 'without-data') return colourOfLoss('data-left', isAccepted)
  const hasOutage = effect === 'interrupted' || (effect === 'stays-short' && downMs !== 0)
  return colourOfLoss(hasOutage ? rateOutage(downMs ?? 0) : effect, isAccepted)
}

const colourOfLoss = (kind: RiskKind, isAccepted: boolean): RiskColour => (isAccepted ? 'yellow' : RISK_COLOURS[kind])

export const ACCEPTANCE_HINT = `To accept a known risk, label the service or the node ${ACCEPT_RISK_LABEL}=true`

/** Services with the same key share a line. */
function explainGroups(one: WhatIfCase, keyOf: (service: ServiceImpact) => string): readonly CaseLine[] {
  if (one.isOnlyNode) return [explainOnlyNode(one)]
  const lines = [...Map.groupBy(one.services, keyOf).values()].flatMap(explainServices)
  return [
    ...(one.quorum.hasQuorum ? [] : [explainLostQuorum(one.quorum)]),
    ...lines.filter(({ isObvious }) => !isObvious),
    ...one.warnings.map(explainWarning),
    ...listFullNodes(one).map(explainFullNode),
    ...lines.filter(({ isObvious }) => isObvious),
  ]
}

function explainOnlyNode({ lost, result }: WhatIfCase): CaseLine {
  const isAccepted = result !== 'harmful'
  const text = markAccepted('it is the only node, so all services stay down until it is back', isAccepted)
  const effect = markAccepted('all services stay down', isAccepted)
  return {
    subjects: lost,
    text,
    effect,
    cause: '',
    remedy: '',
    colour: colourOfLoss('stays-down', isAccepted),
    isAccepted,
    isObvious: true,
  }
}

function explainLostQuorum(quorum: QuorumImpact): CaseLine {
  const { cause, remedy, isAccepted, members } = quorum
  const text = markAccepted(formatQuorumImpact(quorum), isAccepted)
  const effect = markAccepted(`lost: ${quorum.reachable} of ${formatCount(members, 'manager')}`, isAccepted)
  return {
    subjects: ['quorum'],
    text,
    effect,
    cause,
    remedy,
    colour: colourOfLoss('quorum-lost', isAccepted),
    isAccepted,
    isObvious: members === 1,
  }
}

/** The service that is down longest stands for its group. */
function explainServices(group: readonly ServiceImpact[]): readonly CaseLine[] {
  const sorted = group.toSorted((one, other) => (other.downMs ?? 0) - (one.downMs ?? 0))
  const [first] = sorted
  if (first === undefined) return []
  const { name, obviousCause, isAccepted } = first
  const line = {
    subjects: sorted.map(service => service.name),
    text: markAccepted(`${name} ${formatEffect(first)}`, isAccepted),
    effect: markAccepted(formatEffect(first), isAccepted),
    cause: first.cause,
    remedy: first.remedy,
    colour: colourOfImpact(first),
    isAccepted,
    isObvious: obviousCause !== null,
    ...(obviousCause === 'no-quorum' && SHOWN_WITH_QUORUM),
  }
  if (group.length === 1) return [line]
  const { noun, ...shared } = obviousCause === null ? { noun: 'services' } : OBVIOUS_GROUPS[obviousCause]
  const chance = group.every(({ isCertain }) => isCertain) ? '' : 'up to '
  const countedText = markAccepted(`${chance}${group.length} ${noun} ${formatPluralEffect(first)}`, isAccepted)
  return [{ ...line, ...shared, countedText }]
}

/** The line of the lost quorum has the cause and the remedy. */
const SHOWN_WITH_QUORUM = { cause: '', remedy: '' } as const

/** `remedy`: for a group whose services can have different ones. */
const OBVIOUS_GROUPS: Readonly<Record<ObviousCause, { readonly noun: string; readonly remedy?: string }>> = {
  'no-quorum': { noun: 'services' },
  tied: {
    noun: 'services that are tied to one node',
    remedy: 'Move any data to shared storage, then let another node run them',
  },
  'one-replica': { noun: 'services with one replica' },
}

const formatPluralEffect = ({ effect, downMs }: ServiceImpact): string =>
  ({
    'stays-down': 'stay down',
    'without-data': 'start without their data',
    'stays-short': 'keep too few tasks',
    interrupted: `are down for up to ${formatDowntime(downMs)}`,
  })[effect]

export const formatDowntime = (downMs: number | null): string =>
  formatRoundedDuration(Math.ceil((downMs ?? 0) / SECOND_MS) * SECOND_MS)

function formatEffect({ effect, before, after, downMs, isCertain }: ServiceImpact): string {
  const kept = `${after} of ${before} tasks`
  const pause = formatDowntime(downMs)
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

/** Its text names the services. */
const explainWarning = (warning: CaseWarning): CaseLine => ({
  subjects: [formatList(warning.services)],
  text: warning.text,
  effect: warning.kind === 'port-moves' ? 'its port moves' : 'at risk',
  cause: '',
  remedy: warning.remedy,
  colour: colourOfWarning(warning),
  isAccepted: false,
  isObvious: false,
})

const explainFullNode = (memory: MemoryImpact): CaseLine => ({
  subjects: [memory.node],
  text: `${memory.node} ${formatMemoryEffect(memory)}`,
  effect: formatMemoryEffect(memory),
  cause: `it receives ${formatMemory(memory.addedBytes)}`,
  remedy: 'Reserve the memory that the services use, or add a node: Swarm counts only reservations',
  colour: 'yellow',
  isAccepted: false,
  isObvious: false,
})

const formatMemoryEffect = (memory: MemoryImpact): string =>
  `${memory.isCertain ? 'would' : 'may'} use ${formatPercent(measureMemoryShare(memory))} of its memory`

const markAccepted = (text: string, isAccepted: boolean): string => (isAccepted ? `${text} (accepted)` : text)
