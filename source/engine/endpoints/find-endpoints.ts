import { existsSync } from 'node:fs'
import { isAbsolute, join } from 'node:path'
import { configurationFailed, type EngineResult, okResult } from '../engine.ts'
import { chooseCustomHeaders } from './custom-headers.ts'
import { type DockerConfig, readDockerConfig } from './docker-config.ts'
import { readDockerContext } from './docker-context.ts'
import type { Endpoint, EndpointAddress, TlsMaterial } from './endpoint.ts'
import { DEFAULT_SOCKET_PATH, type ParsedHost, parseContextHost, parseHost } from './parse-host.ts'
import { explainInvalidProxy, readProxySettings } from './proxy.ts'
import { readTlsMaterial } from './tls.ts'

export type EndpointOptions = {
  /** Each `--host`. */
  readonly hosts: readonly string[]
  /** `--context`, or `null`. */
  readonly context: string | null
  readonly env: Readonly<Record<string, string | undefined>>
  /** The home directory, which contains `.docker`. */
  readonly home: string
}

type FoundEndpoints = {
  readonly endpoints: readonly Endpoint[]
  /** One sentence about errors in `config.json`, or `''`. */
  readonly warning: string
}

/**
 * Finds the engine that the docker CLI would use. The first of these settings counts: `--context`, `--host`,
 * `DOCKER_HOST`, `DOCKER_CONTEXT`, the current context, the default socket. Each `--host` gives one endpoint. A failure
 * is a `configuration` problem.
 * Source: docker/cli cli/command/cli.go (resolveContextName, resolveDefaultDockerEndpoint)
 */
export async function findEndpoints(options: EndpointOptions): Promise<EngineResult<FoundEndpoints>> {
  const config = await readDockerConfig(getDockerConfigDirectory(options))
  const found = await resolveEndpoints(options, config)
  if (!found.ok) return found
  const headers = chooseCustomHeaders(options.env.DOCKER_CUSTOM_HEADERS, config.headers)
  if (!headers.ok) return headers
  const proxies = readProxySettings(options.env)
  const endpoints = found.value.map((endpoint): Endpoint => {
    const withHeaders = { ...endpoint, headers: headers.value }
    return withHeaders.kind === 'tcp' ? { ...withHeaders, proxies } : withHeaders
  })
  for (const endpoint of endpoints) {
    const problem = endpoint.kind === 'tcp' ? explainInvalidProxy(endpoint) : null
    if (problem !== null) return configurationFailed(problem)
  }
  return okResult({ endpoints, warning: config.warning })
}

async function resolveEndpoints(
  options: EndpointOptions,
  config: DockerConfig,
): Promise<EngineResult<readonly Endpoint[]>> {
  const { hosts, env } = options
  const context = options.context ?? ''
  if (context !== '' && hosts.length > 0) {
    return configurationFailed('Use either --host or --context, not both')
  }
  if (context !== '') return resolveContext(context, '--context', options)
  if (hosts.length > 0) return collectEndpoints(hosts.map(host => resolveHost(host, '--host', options)))
  if (env.DOCKER_HOST) return toSingleEndpoint(resolveHost(env.DOCKER_HOST, 'DOCKER_HOST', options))
  if (env.DOCKER_CONTEXT) return resolveContext(env.DOCKER_CONTEXT, 'DOCKER_CONTEXT', options)
  return resolveContext(
    config.currentContext || 'default',
    `currentContext in ${getDockerConfigDirectory(options)}/config.json`,
    options,
  )
}

/** The context `default` means the settings without contexts: `DOCKER_HOST` or the default socket. */
async function resolveContext(
  name: string,
  settingName: string,
  options: EndpointOptions,
): Promise<EngineResult<readonly Endpoint[]>> {
  if (name === 'default') return toSingleEndpoint(resolveHost(options.env.DOCKER_HOST ?? '', 'DOCKER_HOST', options))
  const found = await readDockerContext(getDockerConfigDirectory(options), name, settingName)
  if (!found.ok) return found
  const { host, tls } = found.value
  const url = host || `unix://${DEFAULT_SOCKET_PATH}`
  return toSingleEndpoint(createEndpoint(url, name, `The context "${name}" has the host`, parseContextHost(url, tls)))
}

/** An empty host means the default socket, or with TLS the default TCP port. */
async function resolveHost(
  host: string,
  settingName: string,
  options: EndpointOptions,
): Promise<EngineResult<Endpoint>> {
  const isTlsWanted = Boolean(options.env.DOCKER_TLS_VERIFY) || Boolean(options.env.DOCKER_TLS)
  const url = host.trim() || (isTlsWanted ? 'tcp://localhost:2376' : `unix://${DEFAULT_SOCKET_PATH}`)
  const plain = createEndpoint(url, '', settingName, parseHost(url, null))
  if (!plain.ok || plain.value.kind !== 'tcp' || !isTlsWanted) return plain
  const tls = await readEnvironmentTls(options)
  return tls.ok ? createEndpoint(url, '', settingName, parseHost(url, tls.value)) : tls
}

/**
 * Reads the certificates for `DOCKER_TLS_VERIFY` and `DOCKER_TLS`. Any value of `DOCKER_TLS_VERIFY` turns verification
 * on, even `0`. `DOCKER_TLS` alone turns on TLS without verification. Both need a CA.
 * Source: docker/cli cli/flags/options.go (SetDefaultOptions)
 */
async function readEnvironmentTls(options: EndpointOptions): Promise<EngineResult<TlsMaterial>> {
  const { env } = options
  const directory = env.DOCKER_CERT_PATH || getDockerConfigDirectory(options)
  const material = await readTlsMaterial(directory, { verify: Boolean(env.DOCKER_TLS_VERIFY) })
  if (!material.ok || material.value.ca !== null) return material
  const settingName = env.DOCKER_TLS_VERIFY ? 'DOCKER_TLS_VERIFY' : 'DOCKER_TLS'
  const text = `${settingName} turns on TLS, but ${join(directory, 'ca.pem')} is missing; put it there, or set DOCKER_CERT_PATH to its folder`
  return configurationFailed(text)
}

function createEndpoint(
  url: string,
  context: string,
  messageStart: string,
  parsed: ParsedHost,
): EngineResult<Endpoint> {
  const reason = parsed.ok ? explainRelativePath(parsed.address) : parsed.reason
  if (!parsed.ok || reason !== '') {
    return configurationFailed(hidePassword(`${messageStart} "${url}": ${reason}`, url))
  }
  const name = parsed.address.kind === 'tcp' ? hidePassword(url.replace(/^([^/]*:\/\/)?[^/@]*@/, '$1')) : url
  return okResult({ name, context, ...parsed.address })
}

/** Docker reads a relative socket path from the current folder. Usually this is a typing error: a slash is missing. */
function explainRelativePath(address: EndpointAddress): string {
  if (address.kind !== 'unix' || isAbsolute(address.path) || existsSync(address.path)) return ''
  return `there is no ${address.path} in the current folder; use unix:///${address.path}`
}

/**
 * Hides the password of a URL in a text that may contain it several times. The password ends at the last `@`, because
 * it may contain any character.
 */
export function hidePassword(text: string, url = text): string {
  const afterScheme = url.replace(/^(?:[^/:]*:\/\/|(?:unix|tcp|ssh):)?\/*/i, '')
  const [login, user] = /^([^:@]*:).+@/s.exec(afterScheme) ?? []
  return login === undefined ? text : text.replaceAll(login, `${user}…@`)
}

/** Returns the folder with the settings of the docker CLI. */
export function getDockerConfigDirectory({ env, home }: Pick<EndpointOptions, 'env' | 'home'>): string {
  return env.DOCKER_CONFIG || join(home, '.docker')
}

async function toSingleEndpoint(
  endpoint: Promise<EngineResult<Endpoint>> | EngineResult<Endpoint>,
): Promise<EngineResult<readonly Endpoint[]>> {
  return collectEndpoints([endpoint])
}

async function collectEndpoints(
  endpoints: readonly (Promise<EngineResult<Endpoint>> | EngineResult<Endpoint>)[],
): Promise<EngineResult<readonly Endpoint[]>> {
  const found: Endpoint[] = []
  for (const answer of await Promise.all(endpoints)) {
    if (!answer.ok) return answer
    found.push(answer.value)
  }
  return okResult(found)
}
