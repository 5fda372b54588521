import { findNewRisks } from '../risks/find-new-risks.ts'
import type { KnownRisk, Risk } from '../risks/risk.ts'
import { summariseRisks } from '../risks/summarise-risks.ts'
import type { CheckKind, MaintainedNode, Maintenance, NodeCheck } from './maintenance.ts'

/** A check that has failed because of these risks. */
export const failCheck = (kind: CheckKind, risks: readonly Risk[]): NodeCheck => ({
  kind,
  verdict: 'bad',
  text: summariseRisks(risks)
    .map(line => line.fullText ?? line.text)
    .join('. '),
  remedies: risks.flatMap(({ remedy }) => remedy ?? []),
  // The user accepts an ongoing failure too.
  risks: risks.map(risk => ({ ...risk, isOngoing: false })),
})

/** The checks that keep a node from its next step. A bad one keeps only the risks that are new or have grown. */
export function listOpenChecks(
  checks: readonly NodeCheck[],
  { acceptedRisks = [] }: Maintenance,
  { accepted }: MaintainedNode,
): readonly NodeCheck[] {
  return checks.flatMap(check => {
    const { kind, verdict, risks } = check
    if (verdict === 'good' || (kind !== 'quorum' && accepted.includes(kind))) return []
    if (risks === undefined) return check
    const open = findNewRisks(acceptedRisks, risks)
    return open.length === 0 ? [] : failCheck(kind, open)
  })
}

/** Stores the data of the risks, without their texts. */
export function acceptRisks(maintenance: Maintenance, risks: readonly KnownRisk[]): Maintenance {
  // A replica that joins another one leaves its own data, also when a later drain sends it to an empty node.
  const left = risks.flatMap(risk => (risk.kind === 'shared-writes' ? { ...risk, kind: 'data-left' as const } : []))
  const known = [...risks, ...left].map(({ kind, subjects, weight, size, isCertain, isGuess }) => ({
    kind,
    subjects,
    weight,
    ...(size !== undefined && { size }),
    ...(isCertain !== undefined && { isCertain }),
    ...(isGuess !== undefined && { isGuess }),
  }))
  return known.length === 0
    ? maintenance
    : { ...maintenance, acceptedRisks: [...(maintenance.acceptedRisks ?? []), ...known] }
}
