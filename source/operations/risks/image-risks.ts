import { assertNever } from '../../basics/assert-never.ts'
import type { ClusterService } from '../../swarm/cluster/cluster.ts'
import type { ImageLookup, LoginUse } from '../../swarm/connection/image-lookup.ts'
import { formatLoginCommand } from '../../swarm/connection/image-lookup.ts'
import { isSameRepository, registryOf } from '../../swarm/rules/images.ts'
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
export function findImageRisk({ image, lookup, sendsLogin, entry }: ImageUse): ImageRisk | null {
  const { answer, login } = lookup
  const registry = registryOf(image)
  // The API never shows the login that is stored with a service. Running tasks suggest that it has one.
  const mayHaveLogin = entry !== undefined && entry.running > 0 && isSameRepository(entry.service.image, image)
  const unchecked = image.includes('@') ? "the image isn't checked" : "the image isn't checked or pinned"
  switch (answer.kind) {
    case 'no-registry':
      return null
    case 'found':
      return login.kind === 'sent' && !sendsLogin && !mayHaveLogin
        ? cannotPull(`the nodes need your login for ${registry} to pull the image: use ${LOGIN_SWITCH}`)
        : null
    case 'missing':
      return cannotPull(`${registry} doesn't have this image, so the nodes can't pull it. Check the name and the tag`)
    case 'refused': {
      const refusal = explainRefusal(image, login, sendsLogin)
      return mayHaveLogin && !sendsLogin ? unconfirmed(`${unchecked}: ${refusal}`) : cannotPull(refusal)
    }
    case 'failed':
      return unconfirmed(`${unchecked}, because asking ${registry} failed: ${answer.text}`)
    default:
      return assertNever(answer)
  }
}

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
