import type { Endpoint } from './endpoint.ts'

/** The variables by which a docker CLI finds and trusts its engine, apart from `DOCKER_HOST`. */
const CONNECTION_VARIABLES = ['DOCKER_CONTEXT', 'DOCKER_TLS', 'DOCKER_TLS_VERIFY', 'DOCKER_CERT_PATH']

/** The environment in which a docker CLI uses this unix socket or ssh URL, and no other engine. */
export function withDockerHost(environment: NodeJS.ProcessEnv, url: string): NodeJS.ProcessEnv {
  const others = Object.entries(environment).filter(([name]) => !CONNECTION_VARIABLES.includes(name))
  return { ...Object.fromEntries(others), DOCKER_HOST: url }
}

/**
 * The environment in which a docker CLI uses this endpoint. `isNamed`: the user has named it; it was not found among
 * the managers. Null for a found manager that needs the certificates of a context, which only swarmtop can use there.
 */
export function withEndpoint(
  environment: NodeJS.ProcessEnv,
  endpoint: Endpoint,
  isNamed: boolean,
): NodeJS.ProcessEnv | null {
  const { DOCKER_HOST: _, DOCKER_CONTEXT: __, ...others } = environment
  if (endpoint.context !== '' && isNamed) return { ...others, DOCKER_CONTEXT: endpoint.context }
  if (endpoint.kind !== 'tcp' || endpoint.tls === null) return withDockerHost(environment, endpoint.name)
  return endpoint.context === '' ? { ...others, DOCKER_HOST: endpoint.name } : null
}
