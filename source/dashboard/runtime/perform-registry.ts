import type { Clock } from '../../basics/clock.ts'
import type { Engines } from '../../connections/engines.ts'
import { type EngineResult, okResult } from '../../engine/engine.ts'
import { lookUpImage } from '../../engine/registry/look-up-image.ts'
import type { ReadLogin } from '../../engine/registry/read-login.ts'
import { type Outcome, refusedOutcome } from '../../operations/changes/calls.ts'
import { LOGIN_SWITCH } from '../../operations/changes/image-resolution.ts'
import type { ImageOperation } from '../../operations/questions/image-question.ts'
import type { ImageLookup } from '../../swarm/connection/image-lookup.ts'
import type { Effect } from '../state/effect.ts'

/** Logins exist only within these calls. Each has a client of its own, which keeps its headers until it is closed. */
export type RegistryContext = {
  readonly engines: Engines
  readonly readLogin: ReadLogin
  readonly clock: Clock
}

export function performImageLookup(
  { host, image, sendsLogin }: Effect & { readonly kind: 'look-up-image' },
  { engines, readLogin, clock }: RegistryContext,
  signal: AbortSignal,
): Promise<ImageLookup> {
  const { askRegistry, close } = engines.openAgain(host)
  const options = { askRegistry, readLogin: () => readLogin(image, signal), sendsLogin, clock, signal }
  return lookUpImage(image, options).finally(close)
}

/** Sends an operation with the user's login for its image. */
export async function performWithLogin(
  host: number,
  operation: ImageOperation,
  { engines, readLogin }: RegistryContext,
  signal: AbortSignal,
): Promise<EngineResult<Outcome>> {
  const engine = engines.openAgain(host)
  try {
    const login = await readLogin(operation.image, signal)
    return login.ok
      ? await engine.performOperation(operation, signal, login.credentials)
      : okResult(refusedOutcome({ kind: 'not-run', text: `${LOGIN_SWITCH} needs a login, but ${login.text}` }))
  } finally {
    engine.close()
  }
}
