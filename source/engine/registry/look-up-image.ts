import { type Clock, withTimeout } from '../../basics/clock.ts'
import { formatShortDuration } from '../../basics/durations.ts'
import { LIMITS } from '../../basics/limits.ts'
import { parseJsonOrNull } from '../../basics/objects.ts'
import { NO_REGISTRY_STATUS } from '../../swarm/api/simulation.ts'
import { explainEngineProblem } from '../../swarm/connection/engine-problem.ts'
import type { ImageLookup, RegistryAnswer } from '../../swarm/connection/image-lookup.ts'
import { isDigest } from '../../swarm/rules/images.ts'
import { asList, asObject, asText } from '../../swarm/snapshot/read-field.ts'
import type { Engine, EngineResult, RawAnswer } from '../engine.ts'
import { diagnoseErrorAnswer } from '../http/answer-problem.ts'
import type { LoginResult } from './read-login.ts'

type LookupOptions = {
  readonly askRegistry: Engine['askRegistry']
  readonly readLogin: () => Promise<LoginResult>
  /** The login will be sent with the service, so the registry has to accept it. */
  readonly sendsLogin: boolean
  readonly clock: Clock
  readonly signal: AbortSignal
}

/**
 * Asks an engine for the digest of an image. The first attempt has no login: its answer shows whether the nodes need
 * one, and for a public image no password leaves this machine.
 */
export async function lookUpImage(image: string, options: LookupOptions): Promise<ImageLookup> {
  const { askRegistry, readLogin, sendsLogin, clock, signal } = options
  const ask = (credentials: string): Promise<RegistryAnswer> =>
    withTimeout(clock, LIMITS.callsMs.imageLookup, async limit => {
      const result = await askRegistry(image, credentials, AbortSignal.any([limit, signal]))
      return limit.aborted ? TIMED_OUT : readRegistryAnswer(result)
    })
  const anonymous = sendsLogin ? null : await ask('')
  if (anonymous !== null && !mayNeedLogin(anonymous)) return { answer: anonymous, login: { kind: 'unused' } }
  const login = await readLogin()
  return login.ok
    ? { answer: await ask(login.credentials), login: { kind: 'sent' } }
    : { answer: anonymous ?? (await ask('')), login: { kind: 'unavailable', text: login.text } }
}

/** Some registries report private images as missing, and some limit anonymous requests. */
const mayNeedLogin = (answer: RegistryAnswer): boolean =>
  answer.kind === 'failed' ? !answer.isUnreachable : answer.kind === 'refused' || answer.kind === 'missing'

const unreachable = (text: string): RegistryAnswer => ({ kind: 'failed', text, isUnreachable: true })

const TIMED_OUT = unreachable(`no answer in ${formatShortDuration(LIMITS.callsMs.imageLookup)}`)

/** Reads the answer to `GET /distribution/…`. The status of an error differs between engines, so its words decide. */
export function readRegistryAnswer(result: EngineResult<RawAnswer>): RegistryAnswer {
  if (!result.ok) return unreachable(explainEngineProblem(result.problem))
  const { status, body } = result.value
  if (status === 200) return readDescription(asObject(parseJsonOrNull(body) as ApiDistribution))
  if (status === NO_REGISTRY_STATUS) return { kind: 'no-registry' }
  const problem = diagnoseErrorAnswer({ status, path: '/distribution', body }, { address: '' })
  if (problem.kind !== 'http') return unreachable(explainEngineProblem(problem))
  // Without the URL and the local port, all images of a registry have the same text.
  const text = problem.message.replace(/^(?:Get|Head) "?https?:\/\/\S+: |read (?:udp|tcp) \S+->\S+: /g, '')
  if (text.endsWith('page not found')) return unreachable('the engine or its proxy does not serve /distribution')
  if (text.includes('by plugin')) return unreachable(text)
  if (NO_CONNECTION.test(text)) return { kind: 'failed', text, isUnreachable: true, isOffline: true }
  if (REFUSAL.test(text)) return { kind: 'refused' }
  return ABSENCE.test(text) ? { kind: 'missing' } : { kind: 'failed', text, isUnreachable: false }
}

const NO_CONNECTION = /dial tcp|x509: |HTTPS client|handshake timeout|Client\.Timeout|deadline exceeded/
const REFUSAL = /\b(?:unauthorized|denied|403 forbidden)\b|authentication required|no basic auth credentials/i
const ABSENCE = /(?:manifest|name|tag) unknown|not found/i

type ApiDistribution = {
  readonly Descriptor?: { readonly digest?: unknown }
  readonly Platforms?: readonly { readonly architecture?: unknown; readonly os?: unknown }[]
}

/**
 * Nodes report `armv7l` where images have `arm`, so this architecture is left out.
 * Source: moby/moby client/service_create.go (imageDigestAndPlatforms)
 */
function readDescription({ Descriptor, Platforms }: ApiDistribution): RegistryAnswer {
  const digest = asText(asObject(Descriptor).digest)
  if (!isDigest(digest)) return unreachable('the answer has no digest')
  const platforms = asList(Platforms)
    .map(asObject)
    .map(({ architecture, os }) => ({
      ...(!/^(?:arm)?$/i.test(asText(architecture)) && { Architecture: asText(architecture) }),
      OS: asText(os),
    }))
  return { kind: 'found', digest, platforms }
}
