import type { Cluster, ClusterService } from '../../swarm/cluster/cluster.ts'
import type { ImageLookup } from '../../swarm/connection/image-lookup.ts'
import { type Platform, supportsPlatform } from '../../swarm/rules/platforms.ts'
import {
  CLI_WITHOUT_LOOKUP,
  LOGIN_SWITCH,
  LOGIN_SWITCH_KEY,
  resolveImage,
  toImageArguments,
  UNRESOLVED,
} from '../changes/image-resolution.ts'
import { type Consequence, toDetailLine } from '../consequences/consequence.ts'
import { type OperationOf, targetKeyOf } from '../operation.ts'
import { findImageRisk } from '../risks/image-risks.ts'
import { createClauseRisk, danger, warning } from '../risks/risk.ts'
import { createQuestion } from './create-question.ts'
import type { Question } from './question.ts'

export type ImageOperation = OperationOf<'change-image' | 'create-service' | 'edit-service'>

/** An operation with the state of its question to the registry. `lookup`: `null` until the answer arrives. */
export type ImageChange = {
  readonly operation: ImageOperation
  readonly sendsLogin: boolean
  readonly lookup: ImageLookup | null
}

export const resolveOperation = ({ operation, sendsLogin, lookup }: ImageChange): ImageOperation => ({
  ...operation,
  resolution: lookup === null ? { ...UNRESOLVED, sendsLogin } : resolveImage(operation.image, lookup, sendsLogin),
})

/** The question about the operation, with the registry's answer. The switch shows only where a login matters. */
export function askAboutImage(change: ImageChange, cluster: Cluster): Question {
  const { sendsLogin, lookup } = change
  const question = createQuestion(resolveOperation(change), cluster, [
    ...explainLookup(change, cluster),
    ...explainCliDifference(resolveOperation(change), cluster),
  ])
  if (!sendsLogin && lookup?.login.kind !== 'sent' && lookup?.answer.kind !== 'refused') return question
  return {
    ...question,
    switches: [{ name: LOGIN_SWITCH, key: LOGIN_SWITCH_KEY, isOn: sendsLogin }, ...(question.switches ?? [])],
    // An empty login would replace the one that the service has.
    ...(sendsLogin && lookup?.login.kind === 'unavailable' && { obstacle: 'There is no login to send' }),
  }
}

function explainLookup({ operation, sendsLogin, lookup }: ImageChange, cluster: Cluster): readonly Consequence[] {
  if (lookup === null) return []
  const { image, name } = operation
  const entry = 'serviceId' in operation ? cluster.serviceById.get(operation.serviceId) : undefined
  const subject = { id: targetKeyOf(operation), name: name || image }
  const { answer, login } = lookup
  if (sendsLogin && login.kind === 'unavailable')
    return [danger('cannot-pull', subject, `${LOGIN_SWITCH} needs a login, but ${login.text}`)]
  const risk = findImageRisk({ image, lookup, sendsLogin, entry }, cluster)
  const stored = sendsLogin && entry !== undefined ? [warnOfReplacedLogin(entry)] : []
  if (risk !== null) return [createClauseRisk(risk.weight, risk.kind, subject, risk.clause), ...stored]
  const isLoginKept = answer.kind === 'found' && login.kind === 'sent' && !sendsLogin
  return isLoginKept ? [toDetailLine('The image is private: the nodes use the login that the service has now')] : stored
}

/** Says what the printed command leaves out with a docker CLI that asks no registry. No flag sets the platforms. */
function explainCliDifference(operation: ImageOperation, { nodes, serviceById }: Cluster): readonly Consequence[] {
  const service = 'serviceId' in operation ? serviceById.get(operation.serviceId)?.service : undefined
  const { image, platforms } = operation.resolution ?? UNRESOLVED
  if (service === undefined || !image.includes('@')) return []
  const next = platforms.map(({ OS, Architecture = '' }) => ({ os: OS, architecture: Architecture }))
  const listNodes = (allowed: readonly Platform[]): string =>
    nodes
      .flatMap(({ node }) => (allowed.length === 0 || supportsPlatform(allowed, node.platform) ? node.id : []))
      .join()
  const fitsOtherNodes = next.length > 0 && listNodes(next) !== listNodes(service.settings.platforms)
  const lead = `With ${CLI_WITHOUT_LOOKUP}, the command`
  if (fitsOtherNodes) return [{ ...toDetailLine(`${lead} keeps the old platforms`), isEffect: true }]
  return toImageArguments(operation, service.image).image === image
    ? []
    : [toDetailLine(`${lead} doesn't pin the image`)]
}

/** A plan has no logins, so it does not show the rejected tasks that start with the new one. */
const warnOfReplacedLogin = (entry: ClusterService): Consequence => ({
  ...warning('replaces-login', entry, `Your login replaces any that ${entry.service.name} has now`),
  hasUnplannedTasks: true,
})
