import { formatList } from '../../basics/name-lists.ts'
import { sortUnique } from '../../basics/text.ts'
import { withTag } from '../../simulator/state/images.ts'
import type { Swarm } from '../../simulator/state/swarm.ts'
import type { Cluster } from '../../swarm/cluster/cluster.ts'
import { isPath } from '../../swarm/cluster/data/local-data.ts'
import { endsByItself } from '../../swarm/cluster/service-kind.ts'
import { isSameSpec } from '../../swarm/rules/same-spec.ts'
import { findKindInCopy } from '../service-kinds.ts'
import type { ServiceEffects } from './service-problems.ts'
import type { Write } from './writes.ts'

/** `isSampled`: false if there was no time for other runs. */
type UnknownsInput = {
  readonly swarm: Swarm
  /** The swarm before the command. */
  readonly cluster: Cluster
  readonly writes: readonly Write[]
  readonly isSampled: boolean
  readonly presumedFixed: readonly string[]
}

type Unknown = readonly [names: readonly string[], format: (list: string) => string]

/** Everything that the plan of these services can't predict, with what it presumes. */
export function listUnknowns(
  services: readonly ServiceEffects[],
  { swarm, cluster, writes, isSampled, presumedFixed }: UnknownsInput,
): readonly string[] {
  // A new service without moves has tasks that end by themselves.
  const started = services.filter(
    ({ before, moves, pendingTasks }) =>
      moves.some(({ to }) => to !== null) || (before === undefined && pendingTasks.length === 0),
  )
  const renewed = started.flatMap(({ before, after }) =>
    after === undefined || isSameSpec(before?.spec.TaskTemplate, after.spec.TaskTemplate) ? [] : [after],
  )
  const containers = started.flatMap(({ after }) => after?.spec.TaskTemplate?.ContainerSpec ?? [])
  const images = renewed.map(({ spec }) => withTag(spec.TaskTemplate?.ContainerSpec?.Image ?? ''))
  const paths = containers.flatMap(({ Mounts }) => Mounts ?? []).filter(({ Type }) => Type === 'bind')
  const leftPaths = services
    .filter(({ risks }) => risks.some(({ kind }) => kind === 'data-left'))
    .flatMap(({ id }) => cluster.serviceById.get(id)?.service.mounts.filter(isPath) ?? [])
  const newPorts = started.flatMap(({ before, after }) =>
    (after?.spec.EndpointSpec?.Ports ?? []).filter(
      port => !before?.spec.EndpointSpec?.Ports?.some(old => isSameSpec(old, port)),
    ),
  )
  const updates = writes.filter(({ verb, refusal }) => verb === 'update' && refusal === null)
  const secrets = updates.filter(({ kind }) => kind === 'secret')
  const configs = updates.filter(({ kind, id }) => kind === 'config' && swarm.configs[id]?.data === '')
  const settings = sortUnique(writes.flatMap(({ uncompared }) => uncompared))
  const lists: readonly Unknown[] = [
    ...settings.map(
      (setting): Unknown => [
        writes.filter(({ uncompared }) => uncompared.includes(setting)).map(({ name }) => name),
        list => `A setting that the recording lacks: ${setting}. Assumed unchanged: ${list}`,
      ],
    ),
    [images, list => `Whether an image exists and starts. Assumed to start: ${list}`],
    [presumedFixed, list => `Whether the change ends a failure. Assumed fixed: ${list}`],
    [secrets.map(({ name }) => name), list => `A secret's content. Swarm refuses the command if it differs: ${list}`],
    [configs.map(({ name }) => name), list => `A config's content. Swarm refuses the command if it differs: ${list}`],
    [paths.map(({ Source = '' }) => Source), list => `Whether the nodes have a path. Assumed to exist: ${list}`],
    [
      leftPaths.map(({ source }) => source),
      list => `Whether the nodes share a path. Assumed local, unless the setting shared-paths has it: ${list}`,
    ],
    [
      newPorts.flatMap(({ PublishedPort }) => (PublishedPort === undefined ? [] : String(PublishedPort))),
      list => `Whether other programs on the nodes use a port. Assumed free: ${list}`,
    ],
    [
      started.flatMap(({ after }) => (after?.job == null ? [] : (after.spec.Name ?? ''))),
      list => `How long a job runs and how it ends. Assumed to complete: ${list}`,
    ],
    [
      started.flatMap(({ id, after }) => (endsByItself(findKindInCopy(swarm, id)) ? (after?.spec.Name ?? '') : [])),
      list => `How long a run takes and how it ends. Assumed to complete: ${list}`,
    ],
    [
      isSampled ? [] : started.flatMap(({ after }) => (after?.spec.Mode?.Global ? [] : (after?.spec.Name ?? []))),
      list => `Which nodes get the tasks. The plan shows one possible run for ${list}`,
    ],
    [
      writes.flatMap(({ kind, stack, refusal }) =>
        kind === 'service' && refusal !== null && stack !== '' ? stack : [],
      ),
      list => `Which services of ${list} change before the refusal: docker sends them in a random order`,
    ],
  ]
  return lists.flatMap(([names, format]) => (names.length === 0 ? [] : format(formatList(sortUnique(names)))))
}
