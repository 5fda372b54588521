import { compareNaturally } from '../../basics/text.ts'
import type { Outage } from './outage.ts'

/** `memoryByTask`: the measured bytes, by task ID. */
export type WhatIfRequest = {
  readonly outages: readonly Outage[]
  readonly memoryByTask: ReadonlyMap<string, number>
}

/** Cases in the order in which they were found. `presumptions`: sentences; only the last part has them. */
export type WhatIfPart = { readonly cases: readonly WhatIfCase[]; readonly presumptions: readonly string[] | null }

export type WhatIfReport = { readonly cases: readonly WhatIfCase[]; readonly presumptions: readonly string[] }

/**
 * The effects of one outage. `swarmtop what-if --json` prints these objects, so their fields and words never change.
 * Texts are untrusted.
 */
export type WhatIfCase = {
  readonly kind: Outage['kind']
  readonly name: string
  /** Names of nodes. */
  readonly lost: readonly string[]
  /** The swarm has no other node. */
  readonly isOnlyNode: boolean
  readonly result: CaseResult
  readonly quorum: QuorumImpact
  /** The worst first. */
  readonly services: readonly ServiceImpact[]
  /** The nodes that receive measured tasks, the fullest first. */
  readonly memory: readonly MemoryImpact[]
  /** The nodes that were simulated in place of this one; empty if it was simulated itself. */
  readonly sampledFrom: readonly string[]
  /** Risks of images, volumes, host ports and sockets that don't change the result. */
  readonly warnings: readonly CaseWarning[]
}

export type CaseWarning = {
  readonly services: readonly string[]
  readonly text: string
  readonly remedy: string
  /** Only for a moved port, a worker's socket and a shared volume. */
  readonly kind?: 'port-moves' | 'worker-socket' | 'unchecked-volume'
}

/** The worst first. */
export const CASE_RESULTS = ['harmful', 'degraded', 'survives'] as const
export type CaseResult = (typeof CASE_RESULTS)[number]

export type CauseAndRemedy = { readonly cause: string; readonly remedy: string }

/** The cause and the remedy are `''` unless the quorum is lost. */
export type QuorumImpact = CauseAndRemedy & {
  readonly hasQuorum: boolean
  readonly members: number
  readonly reachable: number
  readonly majority: number
  readonly losesLeader: boolean
  readonly isAccepted: boolean
}

/** The worst first. */
const SERVICE_EFFECTS = ['stays-down', 'without-data', 'stays-short', 'interrupted'] as const

export type ServiceImpact = CauseAndRemedy & {
  readonly name: string
  readonly effect: (typeof SERVICE_EFFECTS)[number]
  /** The numbers of running tasks before the outage and at its end. */
  readonly before: number
  readonly after: number
  /** The time without a running task; `null` if the service stays down. */
  readonly downMs: number | null
  /** False if another seed had a better effect or more tasks, or if the effect depends on a task that keeps failing. */
  readonly isCertain: boolean
  readonly isAccepted: boolean
  /** `null`: the effect is a surprise. */
  readonly obviousCause: ObviousCause | null
}

/** The author of a service expects these effects. `tied`: its constraints allow only one node of the swarm. */
export type ObviousCause = 'no-quorum' | 'tied' | 'one-replica'

/** `usedBytes` includes `addedBytes`. `isCertain`: the node receives as much with each seed. */
export type MemoryImpact = {
  readonly node: string
  readonly addedBytes: number
  readonly usedBytes: number
  readonly totalBytes: number
  readonly isCertain: boolean
}

/** A case that a planned command makes worse. It has only the services that are worse off. */
export type WorsenedCase = WhatIfCase & {
  readonly resultBefore: CaseResult
  /** The services had the same risk on as many other nodes, or zones, before. */
  readonly isMoved: boolean
  /** A harm that has not just moved here. */
  readonly hasNewHarm: boolean
}

export type WhatIfComparison = { readonly cases: readonly WorsenedCase[]; readonly presumptions: readonly string[] }

/** The worst first. */
export const compareEffects = (one: ServiceImpact, other: ServiceImpact): number =>
  Number(isHarmful(other)) - Number(isHarmful(one)) ||
  SERVICE_EFFECTS.indexOf(one.effect) - SERVICE_EFFECTS.indexOf(other.effect)

export const compareImpacts = (one: ServiceImpact, other: ServiceImpact): number =>
  compareEffects(one, other) || compareNaturally(one.name, other.name)

/** An accepted harm counts as `degraded`. */
export function judgeCase({ quorum, services }: Pick<WhatIfCase, 'quorum' | 'services'>): CaseResult {
  if ((!quorum.hasQuorum && !quorum.isAccepted) || services.some(isHarmful)) return 'harmful'
  return !quorum.hasQuorum || services.length > 0 ? 'degraded' : 'survives'
}

export const isHarmful = ({ effect, isAccepted }: ServiceImpact): boolean =>
  !isAccepted && (effect === 'stays-down' || effect === 'without-data')

export const findWorstResult = (cases: readonly WhatIfCase[]): CaseResult =>
  CASE_RESULTS.find(wanted => cases.some(({ result }) => result === wanted)) ?? 'survives'

export const measureMemoryShare = ({ usedBytes, totalBytes }: MemoryImpact): number => usedBytes / totalBytes

/** The system and the engine need memory too, and only tasks are measured. */
const FULL_SHARE = 0.9

export const listFullNodes = ({ memory }: WhatIfCase): readonly MemoryImpact[] =>
  memory.filter(node => measureMemoryShare(node) >= FULL_SHARE)

/** Whether there is nothing to report. Warnings and full nodes do not change the result, but are reported. */
export const isUneventful = (one: WhatIfCase): boolean =>
  one.result === 'survives' && one.warnings.length === 0 && listFullNodes(one).length === 0

/** An outage and its case have the same ID. */
export const identifyOutage = ({ kind, name }: Pick<Outage, 'kind' | 'name'>): string => `${kind} ${name}`
