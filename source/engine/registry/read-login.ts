import { homedir } from 'node:os'
import { join } from 'node:path'
import { LIMITS } from '../../basics/limits.ts'
import { isJsonObject, parseJsonOrNull } from '../../basics/objects.ts'
import { explainMissingLogin } from '../../swarm/connection/image-lookup.ts'
import { DEFAULT_REGISTRY, registryOf } from '../../swarm/rules/images.ts'
import { asText } from '../../swarm/snapshot/read-field.ts'
import { parseFirstValue, readDockerJson, readFieldIgnoringCase } from '../endpoints/docker-config.ts'
import { getDockerConfigDirectory } from '../endpoints/find-endpoints.ts'
import { findProgram, runProgram } from '../run-program.ts'

/** `credentials`: the header `X-Registry-Auth`, which is a secret. `text`: a clause with the reason and the fix. */
export type LoginResult =
  { readonly ok: true; readonly credentials: string } | { readonly ok: false; readonly text: string }

export type ReadLogin = (image: string, signal: AbortSignal) => Promise<LoginResult>

/** In the words of the Engine API. Empty fields are not sent. */
type Login = Readonly<Partial<Record<'username' | 'password' | 'identitytoken' | 'registrytoken', string>>>

/**
 * Reads the login that the docker CLI would use for an image. Nothing is cached: many helpers return short-lived tokens.
 * Source: docker/cli cli/config/configfile/file.go (GetCredentialsStore), cli/config/credentials
 */
export async function readLogin(image: string, env: NodeJS.ProcessEnv, signal: AbortSignal): Promise<LoginResult> {
  const registry = registryOf(image)
  const server = registry === DEFAULT_REGISTRY ? 'https://index.docker.io/v1/' : registry
  const login =
    findInAuths(parseJsonOrNull(env.DOCKER_AUTH_CONFIG ?? ''), server) ?? (await readStoredLogin(server, env, signal))
  if (login === null) return { ok: false, text: explainMissingLogin(image) }
  if (typeof login === 'string') return { ok: false, text: login }
  const fields = Object.entries({ ...login, serveraddress: server }).filter(([, value]) => value !== '')
  // Engines need the padding, which Node's base64url leaves out.
  const encoded = Buffer.from(JSON.stringify(Object.fromEntries(fields))).toString('base64')
  return { ok: true, credentials: encoded.replaceAll('+', '-').replaceAll('/', '_') }
}

/** `null`: the user has no login. A text says why it can't be read. */
type StoredLogin = Login | string | null

async function readStoredLogin(server: string, env: NodeJS.ProcessEnv, signal: AbortSignal): Promise<StoredLogin> {
  const file = join(getDockerConfigDirectory({ env, home: env.HOME || homedir() }), 'config.json')
  const config = await readDockerJson(file, parseFirstValue)
  if (!config.ok) return config.isMissing ? null : `${file} can't be read: ${config.reason}`
  const ownHelper = readFieldIgnoringCase(readFieldIgnoringCase(config.value, 'credHelpers'), server)
  const helper = asText(ownHelper ?? readFieldIgnoringCase(config.value, 'credsStore'))
  return helper === '' ? findInAuths(config.value, server) : askHelper(helper, server, env, signal)
}

/** Older entries have a URL as their key. */
function findInAuths(config: unknown, server: string): Login | null {
  const auths = readFieldIgnoringCase(config, 'auths')
  const entries = isJsonObject(auths) ? Object.entries(auths) : []
  const hostOf = (key: string): string => key.replace(/^https?:\/\//, '').replace(/\/.*$/s, '')
  const [, entry] = entries.find(([key]) => key === server) ?? entries.find(([key]) => hostOf(key) === server) ?? []
  const read = (name: string): string => asText(readFieldIgnoringCase(entry, name))
  const decoded = Buffer.from(read('auth'), 'base64').toString()
  const [, username = read('username'), password = read('password')] = /^([^:]+):(.*)$/s.exec(decoded) ?? []
  const secrets = { password, identitytoken: read('identitytoken'), registrytoken: read('registrytoken') }
  return Object.values(secrets).some(secret => secret !== '') ? { username, ...secrets } : null
}

/** The output of a helper is never quoted, because it can contain the password. */
async function askHelper(
  helper: string,
  server: string,
  env: NodeJS.ProcessEnv,
  signal: AbortSignal,
): Promise<StoredLogin> {
  const name = `docker-credential-${helper}`
  const program = findProgram(name, env)
  if (program === null) return `${name} is not in the PATH: install it`
  // With this variable, gpg would ask for its passphrase on top of the dashboard.
  const { GPG_TTY: _, ...environment } = env
  const words = ['/bin/sh', '-c', 'printf %s "$1" | "$0" get 2>/dev/null', program, server]
  const limit = LIMITS.programs.credentialHelper
  const ended = await runProgram(words, { environment, limit, signal }).catch(() => null)
  if (ended?.output.trim() === NOT_STORED) return null
  const answer = ended?.exitCode === 0 ? parseJsonOrNull(ended.output) : null
  if (!isJsonObject(answer)) return `${name} failed: try docker login in another terminal`
  const username = asText(readFieldIgnoringCase(answer, 'Username'))
  const secret = asText(readFieldIgnoringCase(answer, 'Secret'))
  if (secret === '') return null
  return username === '<token>' ? { identitytoken: secret } : { username, password: secret }
}

/** Part of the helpers' protocol. */
const NOT_STORED = 'credentials not found in native keychain'
