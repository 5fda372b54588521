import type { ListedContext } from '../../swarm/connection/docker-context.ts'
import { explainEngineProblem } from '../../swarm/connection/engine-problem.ts'
import { readDockerConfig } from './docker-config.ts'
import { readStoredContexts, type StoredContext } from './docker-context.ts'
import { type EndpointOptions, findEndpoints, getDockerConfigDirectory, hidePassword } from './find-endpoints.ts'
import { DEFAULT_SOCKET_PATH } from './parse-host.ts'

type DockerEnvironment = Pick<EndpointOptions, 'env' | 'home'>

/**
 * Lists the docker contexts like `docker context ls`, with `default` first. Broken contexts are listed too, with their
 * problem.
 * Source: docker/cli cli/command/context/list.go
 */
export async function listContexts(environment: DockerEnvironment): Promise<readonly ListedContext[]> {
  const [stored, current] = await Promise.all([
    readStoredContexts(getDockerConfigDirectory(environment)),
    findCurrentContext(environment),
  ])
  const others = stored
    .filter(({ name }) => name !== 'default')
    .map(context => describeStoredContext(context, current, environment))
  return Promise.all([describeDefaultContext(current, environment), ...others])
}

async function describeDefaultContext(current: string, environment: DockerEnvironment): Promise<ListedContext> {
  const found = await checkContext('default', environment)
  return {
    name: 'default',
    description: 'DOCKER_HOST, or this machine',
    endpoint: found.endpoint || `unix://${DEFAULT_SOCKET_PATH}`,
    isCurrent: current === 'default',
    problem: found.problem,
  }
}

async function describeStoredContext(
  { name, folder, ...stored }: StoredContext,
  current: string,
  environment: DockerEnvironment,
) {
  const { description, host, reason } = stored
  if (name === null) {
    const shown = folder.slice(0, SHOWN_DIGITS)
    return { name: shown, description, endpoint: '', isCurrent: false, problem: `Can't use it: ${reason}` }
  }
  const found = await checkContext(name, environment)
  return {
    name,
    description,
    endpoint: found.endpoint || hidePassword(host),
    isCurrent: name === current,
    problem: found.problem,
  }
}

/** The folder of a context is named after the SHA-256 of its name. The first digits are enough to identify it. */
const SHOWN_DIGITS = 12

/** Checks a context and its TLS files without connecting to its engine. */
async function checkContext(
  context: string,
  environment: DockerEnvironment,
): Promise<{ readonly endpoint: string; readonly problem: string }> {
  const found = await findEndpoints({ hosts: [], context, ...environment })
  return found.ok
    ? { endpoint: found.value.endpoints[0]?.name ?? '', problem: '' }
    : { endpoint: '', problem: explainEngineProblem(found.problem) }
}

/** Returns the context that the docker CLI uses. */
async function findCurrentContext(environment: DockerEnvironment): Promise<string> {
  if (environment.env.DOCKER_HOST) return 'default'
  if (environment.env.DOCKER_CONTEXT) return environment.env.DOCKER_CONTEXT
  return (await readDockerConfig(getDockerConfigDirectory(environment))).currentContext || 'default'
}
