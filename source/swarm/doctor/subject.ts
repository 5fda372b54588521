import { formatShortDuration } from '../../basics/durations.ts'
import { formatCount } from '../../basics/text.ts'
import { MINUTE_MS } from '../../basics/time-units.ts'
import type { Ref } from '../api/references.ts'
import type { ClusterNode, ClusterService, Slot } from '../cluster/cluster.ts'

export type Subjects = readonly [Subject, ...Subject[]]

/** Names are untrusted text. */
export type Subject = SubjectRef & {
  readonly name: string
  /** Distinguishes this subject from the others: a version, a digest, names of services, or a node's maintainer. */
  readonly detail?: string
  readonly count?: number
  /** The count may be too low. */
  readonly isMinimum?: true
  /** The state began at this time or earlier. Milliseconds since 1970 by the swarm's clock. */
  readonly since?: number
}

/** `status --json` contains the kinds, and scripts match them: never rename one. `managers`: all of them together. */
type SubjectRef =
  | { readonly kind: 'swarm' | 'managers' }
  | Ref<'node' | 'service' | 'slot'>
  | (Ref<'network'> & { readonly isIngress: boolean })

export const SWARM_SUBJECT: Subject = { kind: 'swarm', name: 'swarm' }
export const MANAGERS_SUBJECT: Subject = { kind: 'managers', name: 'managers' }

export type SubjectDetails = Pick<Subject, 'detail' | 'count' | 'isMinimum' | 'since'>

export const nodeSubject = (
  { node, name }: Pick<ClusterNode, 'node' | 'name'>,
  details: SubjectDetails = {},
): Subject => ({
  kind: 'node',
  id: node.id,
  name,
  ...details,
})

export const serviceSubject = (
  { service }: Pick<ClusterService, 'service'>,
  details: SubjectDetails = {},
): Subject => ({
  kind: 'service',
  id: service.id,
  name: service.name,
  ...details,
})

export const slotSubject = (
  { service }: Pick<ClusterService, 'service'>,
  slot: Slot,
  details: SubjectDetails = {},
): Subject => ({
  kind: 'slot',
  serviceId: service.id,
  slot: slot.key,
  name: slot.name,
  ...details,
})

/** Returns `w1 is drained`, or `3 nodes are drained` if there are several subjects. */
export const formatSubjects = (subjects: Subjects, noun: string, one: string, many: string): string =>
  subjects.length === 1 ? `${subjects[0].name} ${one}` : `${formatCount(subjects.length, noun)} ${many}`

export const formatAgeAndOperator = (subject: Subject, now: number): string =>
  [formatMinimumAge(subject, now), formatMaintenance(subject)].filter(Boolean).join(', ')

export const formatMaintenance = ({ detail }: Subject): string =>
  detail === undefined ? '' : `in maintenance by ${detail}`

export const afterComma = (words: string): string => words && `, ${words}`

/** `''` below one minute, and then in whole minutes, so that the text does not change every second. */
export const formatMinimumAge = ({ since = 0 }: Subject, now: number): string =>
  since === 0 || now - since < MINUTE_MS ? '' : `≥ ${formatShortDuration(roundDownToMinutes(now - since))}`

const roundDownToMinutes = (ms: number): number => Math.floor(ms / MINUTE_MS) * MINUTE_MS

/** `''` unless the subject is a service or a slot. */
export function findServiceId(subject: Subject): string {
  if (subject.kind === 'slot') return subject.serviceId
  return subject.kind === 'service' ? subject.id : ''
}
