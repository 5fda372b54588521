import { rankWeight } from '../consequences/consequence.ts'
import type { KnownRisk, Risk } from './risk.ts'
import { impliesKind } from './risk-kinds.ts'

/**
 * Returns the risks for which a user who has read `before` is not prepared: those with another kind or subject, a higher
 * weight, a greater size or more certainty. Each has only its new subjects.
 */
export function findNewRisks(before: readonly KnownRisk[], now: readonly Risk[]): readonly Risk[] {
  const known = groupBySubject(before)
  return now.flatMap(risk => {
    const subjects = risk.subjects.filter(({ id }) => !known.get(id)?.some(old => covers(old, risk)))
    return risk.isOngoing || subjects.length === 0 ? [] : [{ ...risk, subjects }]
  })
}

/** Leaves out the risks that a worse one implies: a service that stays down has no outage of five seconds. */
export function dropImpliedRisks(risks: readonly Risk[]): readonly Risk[] {
  const all = groupBySubject(risks)
  return risks.filter(risk => {
    const isCovered = (others: readonly KnownRisk[] = []) =>
      others.some(({ kind }) => impliesKind(kind, risk.kind)) || isRepeated(risk, others)
    return !risk.subjects.every(({ id }) => isCovered(all.get(id)))
  })
}

/** Earlier rejections and a missing image predict the same harm. The first of the heaviest stands for both. */
function isRepeated(risk: Risk, ofSubject: readonly KnownRisk[]): boolean {
  if (risk.kind !== 'may-stay-down' && risk.kind !== 'rejected') return false
  const [first] = ofSubject.filter(({ kind }) => kind === risk.kind).toSorted(compareByWeight)
  return first !== risk
}

const compareByWeight = (one: KnownRisk, other: KnownRisk): number => rankWeight(other) - rankWeight(one)

function covers(old: KnownRisk, risk: Risk): boolean {
  if (old.kind !== risk.kind) return impliesKind(old.kind, risk.kind)
  const isHeavier = rankWeight(risk) > rankWeight(old)
  // A plan that confirms a guess tells nothing new.
  const isSurer = old.isCertain === false && risk.isCertain === true && old.isGuess === risk.isGuess
  return !isHeavier && !isSurer && (risk.size ?? 0) <= (old.size ?? Number.POSITIVE_INFINITY)
}

function groupBySubject(risks: readonly KnownRisk[]): ReadonlyMap<string, readonly KnownRisk[]> {
  const pairs = risks.flatMap(risk => risk.subjects.map(({ id }) => ({ id, risk })))
  return new Map([...Map.groupBy(pairs, ({ id }) => id)].map(([id, group]) => [id, group.map(({ risk }) => risk)]))
}
