import { formatList } from '../basics/name-lists.ts'
import { getField } from '../basics/objects.ts'
import { MASKED_VALUE } from '../basics/shell-command.ts'
import type { ApiPort } from '../swarm/api/service.ts'
import type { Cluster, ClusterService } from '../swarm/cluster/cluster.ts'
import { isApiBelow } from '../swarm/cluster/engines/engine-versions.ts'
import { formatMaskedCommand } from '../swarm/masking/format-masked-command.ts'
import { isSameRepository } from '../swarm/rules/images.ts'
import { type Port, readPorts } from '../swarm/snapshot/service.ts'
import { acceptedOutcome, type Calls, refusedBy } from './changes/calls.ts'
import { setImage, toImageArguments, type WithImage } from './changes/image-resolution.ts'
import { RUNS_COMMAND } from './commands/follow-services.ts'
import { type Consequence, info } from './consequences/consequence.ts'
import type { OperationDefinition } from './definition.ts'
import { buildServiceSpec, pairOptions, SERVICE_OPTIONS, type ServiceArguments } from './new-service/service-options.ts'
import {
  AWAITING_READING,
  converged,
  describeReplicas,
  failed,
  formatReplicaProgress,
  type Progress,
  type WatchedOperation,
} from './progress/progress.ts'

/** `name`: `''` lets the engine choose one. `isPartial`: arguments that can contain secrets were removed. */
export type CreateService = { readonly kind: 'create-service'; readonly isPartial: boolean } & ServiceArguments &
  WithImage

export const createService: OperationDefinition<CreateService> = {
  fields: {
    name: 'service',
    image: 'image',
    options: 'arguments',
    args: 'arguments',
    isPartial: 'flag',
    resolution: 'image-resolution',
  },
  format: ({ name, image }) => (name === '' ? `create a service from ${image}` : `create ${name}`),
  title: ({ name, image }) => (name === '' ? `Create a service from ${image}?` : `Create the service ${name}?`),
  guard: (operation, _, cluster) =>
    findConflict(operation, cluster)?.text ??
    explainNewOption(
      pairOptions(operation.options).map(([name]) => name),
      cluster,
    ),
  consequences: explainCreation,
  mayStopTasks: () => false,
  command: operation =>
    `${formatMaskedCommand(listCreateWords(operation))}${operation.isPartial ? ` ${MASKED_VALUE}` : ''}`,
  calls,
  follow: followCreation,
  removeSecrets,
}

export function listCreateWords(operation: CreateService): readonly string[] {
  const { name, options, args } = operation
  const { switches, image } = toImageArguments(operation)
  return [
    'docker',
    'service',
    'create',
    ...switches,
    ...(name === '' ? [] : ['--name', name]),
    ...options,
    image,
    ...args,
  ]
}

/** A name or an ingress port that another service has. `option`: the one to correct. */
export function findConflict(
  operation: CreateService,
  { services }: Cluster,
): { readonly option: string; readonly text: string } | null {
  const name = operation.name.toLowerCase()
  const twin = name === '' ? undefined : services.find(({ service }) => service.name.toLowerCase() === name)
  if (twin !== undefined) {
    return { option: '--name', text: `The service ${twin.service.name} already exists: choose another name` }
  }
  const ports = readPorts(buildServiceSpec(operation).EndpointSpec?.Ports)
  const [text] = ports.flatMap(port => explainTakenPort(port, services) ?? [])
  return text === undefined ? null : { option: '--publish', text }
}

/** Several services can share a port only in host mode. */
export function explainTakenPort(port: Port, services: readonly ClusterService[]): string | null {
  const isSame = ({ published, protocol, mode }: Port): boolean =>
    published === port.published && protocol === port.protocol && [mode, port.mode].includes('ingress')
  const owner = port.published === 0 ? undefined : services.find(({ service }) => service.ports.some(isSame))
  return owner === undefined
    ? null
    : `${owner.service.name} already publishes port ${port.published}: choose another one`
}

/** An old engine would create the service without these settings. The docker CLI refuses them too. */
export function explainNewOption(names: readonly string[], { snapshot }: Cluster): string | null {
  for (const option of names) {
    const version = getField(FIRST_API_VERSIONS, option)
    if (version !== undefined && isApiBelow(snapshot, version))
      return `${option} needs API ${version}, and this engine has ${snapshot.apiVersion}: leave it out`
  }
  return null
}

const FIRST_API_VERSIONS = {
  '--replicas-max-per-node': '1.40',
  '--update-order': '1.29',
  '--health-start-period': '1.29',
  '--update-monitor': '1.25',
}

/** The plan shows where the tasks start. */
function explainCreation(operation: CreateService): readonly Consequence[] {
  const ports = buildServiceSpec(operation).EndpointSpec?.Ports ?? []
  return [
    ...(operation.name === '' ? [info('Docker chooses a name')] : []),
    ...(ports.length === 0 ? [] : [info(`Publishes ${formatList(ports.map(formatPort))}`)]),
  ]
}

const formatPort = ({ PublishedPort, TargetPort, PublishMode }: ApiPort): string =>
  `${TargetPort} as ${PublishedPort ? `port ${PublishedPort}` : 'a free port'}${PublishMode === 'host' ? ' on the nodes of its tasks' : ''}`

function* calls(operation: CreateService): Calls {
  const created = yield {
    kind: 'call',
    method: 'POST',
    path: '/services/create',
    query: {},
    body: setImage(buildServiceSpec(operation), operation),
  }
  return created.ok ? acceptedOutcome() : refusedBy(created)
}

/** The new service in a reading. Without a name, it is recognised by its image. */
export const findCreatedService = (
  { name, image }: CreateService,
  { before, after }: Pick<WatchedOperation, 'before' | 'after'>,
): ClusterService | undefined =>
  after.services.find(
    ({ service }) =>
      !before.serviceById.has(service.id) &&
      (name === '' ? isSameRepository(service.image, image) : service.name === name),
  )

function followCreation(operation: CreateService, watch: WatchedOperation): Progress {
  const entry = findCreatedService(operation, watch)
  if (entry === undefined) {
    const { previous } = watch
    const wasSeen = previous !== AWAITING_READING && previous?.kind === 'running' && previous.total > 0
    return wasSeen ? failed({ kind: 'service-removed', service: operation.name }) : AWAITING_READING
  }
  const progress = RUNS_COMMAND.follow({ services: [entry.service.name] }, watch)
  if (progress.kind === 'converged') return converged(describeReplicas(entry))
  return progress.kind === 'running' ? { ...progress, text: formatReplicaProgress(entry) } : progress
}

/** Recordings have no commands of services and no values of variables. */
function removeSecrets(operation: CreateService): CreateService {
  const options = pairOptions(operation.options)
    .filter(([name]) => getField(SERVICE_OPTIONS, name)?.isPrivate !== true)
    .flat()
  const isPartial = options.length < operation.options.length || operation.args.length > 0
  return { ...operation, options, args: [], isPartial }
}
