import { assertNever } from '../../basics/assert-never.ts'
import type { Cluster, ClusterService } from '../../swarm/cluster/cluster.ts'
import { formatLoginCommand, type ImageLookup, type LoginUse } from '../../swarm/connection/image-lookup.ts'
import { isSameRepository, normaliseImage, registryOf } from '../../swarm/rules/images.ts'
import { LOGIN_SWITCH } from '../changes/image-resolution.ts'
import type { Risk } from './risk.ts'

export type ImageUse = {
  readonly image: string
  readonly lookup: ImageLookup
  readonly sendsLogin: boolean
  /** The service before the change. Left out for a new one. */
  readonly entry: ClusterService | undefined
}

/** `clause` follows the name of the service. It leaves out the image, so that several services can share a line. */
export type ImageRisk = Pick<Risk, 'weight' | 'kind'> & { readonly clause: string }

/** The risk in a registry's answer about the new image of a service, for questions and for plans of commands. */
export function findImageRisk({ image, lookup, sendsLogin, entry }: ImageUse, { snapshot }: Cluster): ImageRisk | null {
  const { answer, login } = lookup
  const registry = registryOf(image)
  const mayHaveLogin =
    entry !== undefined && isSameRepository(entry.service.image, image) && !isRejected(entry, snapshot)
  const name = normaliseImage(image)
  const isRunning = snapshot.tasks.some(task => task.image === name && task.state === 'running')
  const unchecked = image.includes('@') ? "the image isn't checked" : "the image isn't checked or pinned"
  switch (answer.kind) {
    case 'no-registry':
      return null
    case 'found':
      if (login.kind !== 'sent' || sendsLogin) return null
      if (!mayHaveLogin)
        return cannotPull(`the nodes need your login for ${registry} to pull the image: use ${LOGIN_SWITCH}`)
      // The API never shows a service's login. The docker CLI pins a private image only if it sends one.
      return entry.service.image.includes('@')
        ? null
        : unconfirmed(`the image is private, and the service may have no login: use ${LOGIN_SWITCH}`)
    case 'missing':
      return isRunning
        ? unconfirmed(`${registry} doesn't have this image, so ${ONLY_LOCAL}`)
        : cannotPull(`${registry} doesn't have this image, so the nodes can't pull it. Check the name and the tag`)
    case 'refused': {
      const refusal = explainRefusal(image, login, sendsLogin)
      if (sendsLogin) return cannotPull(refusal)
      if (mayHaveLogin) return unconfirmed(`${unchecked}: ${refusal}`)
      return isRunning
        ? unconfirmed(`${registry} refuses the image, so ${ONLY_LOCAL}. A private one needs ${LOGIN_SWITCH}`)
        : cannotPull(refusal)
    }
    case 'failed':
      return unconfirmed(`${unchecked}, because asking ${registry} failed: ${answer.text}`)
    default:
      return assertNever(answer)
  }
}

const ONLY_LOCAL = 'it starts only on nodes that have it'

/** Whether the nodes may have failed to pull the present image. A task that crashes has pulled it. */
const isRejected = ({ service, running }: ClusterService, { tasks }: Cluster['snapshot']): boolean =>
  running === 0 &&
  tasks.some(
    ({ serviceId, image, state }) => serviceId === service.id && image === service.image && state === 'rejected',
  )

const cannotPull = (clause: string): ImageRisk => ({ weight: 'danger', kind: 'cannot-pull', clause })
const unconfirmed = (clause: string): ImageRisk => ({ weight: 'warning', kind: 'unconfirmed-image', clause })

function explainRefusal(image: string, login: LoginUse, sendsLogin: boolean): string {
  const refusal = `${registryOf(image)} refuses the image`
  const nextStep = sendsLogin ? '' : `, then use ${LOGIN_SWITCH}`
  if (login.kind === 'unused') return `${refusal} without a login: check its name, or use ${LOGIN_SWITCH}`
  return login.kind === 'unavailable'
    ? `${refusal}. Its name is wrong, or it needs a login and ${login.text}${nextStep}`
    : `${refusal}. Its name or your login is wrong: run ${formatLoginCommand(image)}${nextStep}`
}
