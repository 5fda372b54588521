import type { ClusterNode, ClusterService } from '../../swarm/cluster/cluster.ts'
import { ACCEPT_DATA_LOSS_LABEL } from '../../swarm/cluster/data/accepted-risk.ts'
import type { DataOwner } from '../../swarm/cluster/data/store-data.ts'
import { type Consequence, describe, type RiskSubject, type Wording } from '../consequences/consequence.ts'
import type { RiskKind } from './risk-kinds.ts'

/**
 * A harm that a change may do. Decisions use its kind, subjects, weight and size. The texts are for people only. A danger
 * is harm that the change does, and a warning is harm that it probably does. Both have the colour of their kind.
 */
export type Risk = Consequence & {
  readonly kind: RiskKind
  readonly subjects: readonly RiskSubject[]
  /** The extent of the harm, such as the number of missing tasks. Comparable only within a kind. */
  readonly size?: number
  /** For an outage. Left out if it is a moment. */
  readonly durationMs?: number
  /** For an outage that is longer if the old tasks use their stop grace period. */
  readonly maxDurationMs?: number
  /** For an outage that is longer if the new tasks start as slowly as the old ones. */
  readonly mayTakeLonger?: true
  /** The harm happens whichever nodes Swarm chooses. Left out for a certain shortage, and for most other kinds. */
  readonly isCertain?: boolean
  /** The data of a well-known store is harmed, so the plan of a command is harmful. See `rateStoreHarm`. */
  readonly harmsStore?: true
  /** The harm needs a second step: the user switches the drained node off. */
  readonly assumesShutdown?: true
  /** The text without its subject, for a line that names the subject elsewhere. */
  readonly clause?: string
  /** The reason, as a clause about one subject and about several. */
  readonly cause?: RiskCause
}

/** The data by which a later risk is compared with one that the user has read. */
export type KnownRisk = Pick<Risk, 'kind' | 'subjects' | 'weight' | 'size' | 'isCertain' | 'isGuess'>

export type RiskCause = { readonly one: string; readonly many: string }

export const SWARM: RiskSubject = { id: 'swarm', name: 'the swarm' }

type Affected = RiskSubject | ClusterNode | ClusterService

const createRisk =
  (weight: Risk['weight']) =>
  (kind: RiskKind, affected: Affected | readonly Affected[], wording: Wording): Risk => ({
    kind,
    subjects: listSubjects([affected].flat().map(toSubject)),
    weight,
    ...describe(wording),
  })

export const note = createRisk('info')
export const warning = createRisk('warning')
export const danger = createRisk('danger')

/** A note that only the details of a question show. */
export const sideNote: typeof note = (...parts) => ({ ...note(...parts), isDetailLine: true })

function toSubject(affected: Affected): RiskSubject {
  if ('node' in affected) return { id: affected.node.id, name: affected.name }
  const { id, name } = 'service' in affected ? affected.service : affected
  return { id, name }
}

/** Each subject once. */
export const listSubjects = (subjects: readonly RiskSubject[]): readonly RiskSubject[] => [
  ...new Map(subjects.map(subject => [subject.id, subject])).values(),
]

export const isRisk = (consequence: Consequence): consequence is Risk => 'subjects' in consequence

/** A risk whose sentence is the name of its subject and a clause: `api: its update is paused`. */
export const createClauseRisk = (
  weight: Risk['weight'],
  kind: RiskKind,
  subject: RiskSubject,
  clause: string,
): Risk => ({
  ...createRisk(weight)(kind, subject, `${subject.name}: ${clause}`),
  clause,
})

/** Marks a harm to the data of a well-known store. `isAccepted`: the service has the label, which makes the risk yellow. */
export function rateStoreHarm(risk: Risk, isAccepted: boolean): Risk {
  if (!isAccepted) return { ...risk, harmsStore: true }
  const { text, fullText = text, clause = text } = risk
  const accept = (words: string): string => `${words} (accepted by ${ACCEPT_DATA_LOSS_LABEL})`
  return { ...risk, kind: 'tolerated-loss', text: accept(text), fullText: accept(fullText), clause: accept(clause) }
}

/** Rates data that is certainly lost with its task. */
export function rateDeletion(risk: Risk, owner: DataOwner, isAccepted: boolean): Risk {
  if (owner === 'cache') return { ...risk, kind: 'tolerated-loss' }
  return owner === 'database' ? rateStoreHarm(risk, isAccepted) : risk
}
