import { z } from 'zod'
import { parseDuration } from '../../basics/durations.ts'
import { MINUTE_MS } from '../../basics/time-units.ts'
import {
  booleanText,
  chance,
  durationMs,
  durationNs,
  enumOf,
  integerBetween,
  labelText,
  mapByName,
  mapWithKeys,
  memoryBytes,
  nanoCpus,
  nonEmptyListOf,
  nonEmptyText,
  possiblyEmptyListOf,
  textSchema,
  timeOffsetMs,
} from '../../files/yaml-values.ts'
import type { ApiPort } from '../../swarm/api/service.ts'
import type { ApiMount } from '../../swarm/api/task.ts'
import { isImageReference } from '../../swarm/rules/images.ts'
import { DEFAULT_RESTART_POLICY, DEFAULT_UPDATE_CONFIG } from '../../swarm/rules/service-defaults.ts'
import { parseIpv4Address } from '../../swarm/rules/subnets.ts'
import { parseEngineVersion } from '../state/engine-version.ts'

/** The name is the machine's hostname and the name of its socket. */
const machineName = textSchema('a name of letters, digits, dots and hyphens', text =>
  /^[a-zA-Z0-9][a-zA-Z0-9.-]{0,62}$/.test(text) ? text : null,
)

const engineVersion = textSchema('a version of Docker Engine like 29, 20.10 or 28.5.2', parseEngineVersion)

/** An entry of `machines:`. */
const machineSchema = mapWithKeys({
  /** With a `count`, a number is added to the name: `node1`, `node2`, … */
  name: machineName,
  count: integerBetween(1, 5_000).optional(),
  /** The role in the swarm at the start. `none`: the machine is not in a swarm. */
  role: enumOf(['manager', 'worker', 'none']).default('worker'),
  availability: enumOf(['active', 'pause', 'drain']).default('active'),
  cpus: nanoCpus.default(4e9),
  memory: memoryBytes.default(8 * 1024 ** 3),
  /** The size of the disk, and the space that is taken on it apart from images. */
  disk: memoryBytes.optional(),
  'disk-used': memoryBytes.optional(),
  /** Images that the machine has before the first task. */
  images: possiblyEmptyListOf(nonEmptyText).optional(),
  /** The time by which its clock is ahead. */
  clock: textSchema('a time like 42s, or -3m for a clock that is behind', parseDuration).optional(),
  /** For the network check: ports that its firewall drops, and the largest packet to other machines. */
  'closed-ports': possiblyEmptyListOf(integerBetween(1, 65_535)).optional(),
  mtu: integerBetween(576, 65_535).optional(),
  os: enumOf(['linux', 'windows']).default('linux'),
  arch: nonEmptyText.default('x86_64'),
  /** If missing, one of 10.0.1.0/24 and the networks that follow. */
  address: textSchema('an IPv4 address like 10.0.1.1', text =>
    parseIpv4Address(text) === null ? null : text,
  ).optional(),
  /** Node labels, as set by `docker node update --label-add`. */
  labels: mapByName(labelText).default({}),
  /** If missing, the `engine` of the scenario. */
  engine: engineVersion.optional(),
  /** Engine labels, as in `daemon.json`. */
  'engine-labels': mapByName(labelText).default({}),
})

export type MachineEntry = z.output<typeof machineSchema>

const updateSchema = mapWithKeys({
  /** 0: all tasks at once. */
  parallelism: integerBetween(0, 10_000).default(DEFAULT_UPDATE_CONFIG.Parallelism),
  delay: durationNs.default(0),
  monitor: durationNs.default(DEFAULT_UPDATE_CONFIG.Monitor),
  'on-failure': enumOf(['pause', 'continue', 'rollback']).default(DEFAULT_UPDATE_CONFIG.FailureAction),
  'max-failure-ratio': chance.default(DEFAULT_UPDATE_CONFIG.MaxFailureRatio),
  order: enumOf(['stop-first', 'start-first']).default(DEFAULT_UPDATE_CONFIG.Order),
})

const resourcesSchema = mapWithKeys({ cpus: nanoCpus.optional(), memory: memoryBytes.optional() })

const imageName = textSchema('an image like nginx:1.27, with its name in lower case', text =>
  isImageReference(text) ? text : null,
)

/** Both forms of a compose file become `NAME=value`. */
const variablesSchema = z.union(
  [
    possiblyEmptyListOf(z.string()),
    mapByName(z.string()).transform(values => Object.entries(values).map(entry => entry.join('='))),
  ],
  'should be a list like [MODE=test] or a map like { MODE: test }',
)

/** An entry of `services:`. The keys resemble those of a compose file and the flags of `docker service create`. */
const serviceSchema = mapWithKeys({
  image: imageName,
  /** The arguments that follow the image in `docker service create`. */
  args: possiblyEmptyListOf(z.string()).optional(),
  env: variablesSchema.optional(),
  /** The name of `env` in a compose file. */
  environment: variablesSchema.optional(),
  mode: enumOf(['replicated', 'global', 'replicated-job', 'global-job']).default('replicated'),
  /** For a replicated job: how many tasks have to complete. */
  replicas: integerBetween(0, 10_000).default(1),
  /** Only for a replicated job. */
  'max-concurrent': integerBetween(1, 10_000).optional(),
  /** `8080:80`, or `80` for the same port on both sides. `53:53/udp` sets the protocol. */
  ports: possiblyEmptyListOf(textSchema('a port like 80, 8080:80 or 53:53/udp', parsePort)).default([]),
  /** `dbdata:/data` mounts a volume, `/srv/db:/data` a path of the node. `:ro` at the end makes the mount read-only. */
  volumes: possiblyEmptyListOf(textSchema('a volume like dbdata:/data or /srv/db:/data:ro', parseVolume)).default([]),
  constraints: possiblyEmptyListOf(nonEmptyText).default([]),
  /** Placement preferences: the labels to spread over, such as `node.labels.zone`. */
  spread: possiblyEmptyListOf(nonEmptyText).default([]),
  'max-per-node': integerBetween(1, 10_000).optional(),
  reserve: resourcesSchema.default({}),
  limit: resourcesSchema.default({}),
  update: updateSchema.optional(),
  rollback: updateSchema.optional(),
  restart: mapWithKeys({
    condition: enumOf(['any', 'on-failure', 'none']).default(DEFAULT_RESTART_POLICY.Condition),
    delay: durationNs.default(DEFAULT_RESTART_POLICY.Delay),
    /** 0: no limit. */
    'max-attempts': integerBetween(0, 1_000_000).default(DEFAULT_RESTART_POLICY.MaxAttempts),
    window: durationNs.optional(),
  }).optional(),
  health: mapWithKeys({
    test: nonEmptyText.default('true'),
    interval: durationNs.optional(),
    timeout: durationNs.optional(),
    retries: integerBetween(1, 1_000).optional(),
    'start-period': durationNs.optional(),
  }).optional(),
  'stop-grace': durationNs.optional(),
  labels: mapByName(labelText).default({}),
  /** The name of the stack. Adds the label that `docker stack deploy` sets. */
  stack: nonEmptyText.optional(),
  networks: possiblyEmptyListOf(nonEmptyText).default([]),
  secrets: possiblyEmptyListOf(nonEmptyText).default([]),
  configs: possiblyEmptyListOf(nonEmptyText).default([]),
  /** Requests per second from outside the swarm. */
  load: integerBetween(0, 1_000_000).optional(),
})

export type ServiceEntry = z.output<typeof serviceSchema>

function parsePort(text: string): ApiPort | null {
  const [, published, target = published, protocol = 'tcp'] =
    /^(\d{1,5})(?::(\d{1,5}))?(?:\/(tcp|udp|sctp))?$/.exec(text.toLowerCase()) ?? []
  if (!isPort(published) || !isPort(target)) return null
  return {
    Protocol: protocol,
    TargetPort: Number(target),
    PublishedPort: Number(published),
    PublishMode: 'ingress',
  }
}

function parseVolume(text: string): ApiMount | null {
  const [, source, target, readOnly] = /^([^:]+):(\/[^:]*?)(?::rw|(:ro))?$/i.exec(text) ?? []
  if (source === undefined || target === undefined) return null
  return {
    Type: source.startsWith('/') ? 'bind' : 'volume',
    Source: source,
    Target: target,
    ...(readOnly !== undefined && { ReadOnly: true }),
  }
}

function isPort(digits: string | undefined): boolean {
  return Number(digits) >= 1 && Number(digits) <= 65_535
}

const nameList = nonEmptyListOf(nonEmptyText)

/** The actions of the timeline. An entry with `every` uses the next item of a list in each round. */
const ACTIONS = {
  create: mapByName(serviceSchema).optional(),
  image: mapByName(nonEmptyListOf(imageName)).optional(),
  scale: mapByName(nonEmptyListOf(integerBetween(0, 10_000))).optional(),
  /** Requests per second. */
  load: mapByName(nonEmptyListOf(integerBetween(0, 1_000_000))).optional(),
  'force-update': nameList.optional(),
  'roll-back': nameList.optional(),
  remove: nameList.optional(),
  /** Kills one container of the service. */
  crash: nameList.optional(),
  activate: nameList.optional(),
  pause: nameList.optional(),
  drain: nameList.optional(),
  promote: nameList.optional(),
  demote: nameList.optional(),
  /**
   * The names from here on are machines. `leader` is the current leader, `all` every machine that can do the action.
   * `MACHINE_ACTIONS` explains them.
   */
  kill: nameList.optional(),
  poweroff: nameList.optional(),
  stop: nameList.optional(),
  start: nameList.optional(),
  cut: nameList.optional(),
  heal: nameList.optional(),
  /** A machine can't pull images while its DNS is broken. */
  'break-dns': nameList.optional(),
  'fix-dns': nameList.optional(),
}

export type ActionWord = keyof typeof ACTIONS
export const ACTION_WORDS = Object.keys(ACTIONS) as readonly ActionWord[]

/** An entry of `timeline:` has a time and one action. */
const stepSchema = mapWithKeys({
  at: timeOffsetMs,
  /** Repeats the action at this interval. */
  every: durationMs.optional(),
  /** Only for `crash`. */
  'exit-code': integerBetween(1, 255).optional(),
  ...ACTIONS,
})

export type TimelineEntry = z.output<typeof stepSchema>

/** The fields of an image that no label can set: the machines on which it was built, and the tags that exist. */
export const ONLY_ON = 'only-on'
export const TAGS = 'tags'

const DEFAULT_HISTORY_MS = 10 * MINUTE_MS

/**
 * A scenario file. `check.ts` checks the names that refer to other parts of the file. Durations are in milliseconds, or
 * in nanoseconds where Docker's own fields are.
 */
export const scenarioSchema = mapWithKeys({
  /** If missing, the file's name. */
  name: nonEmptyText.optional(),
  /** One sentence about what the scenario shows. */
  about: nonEmptyText.optional(),
  /** The time that the swarm runs before time 0. If missing, 10 minutes, or 0 without services. */
  history: durationMs.optional(),
  /** The version of Docker Engine on the machines that name none. */
  engine: engineVersion.optional(),
  machines: z.array(machineSchema).min(1),
  /** Behaviour of the containers, by image. `state/behaviour-fields.ts` defines the fields, except `ONLY_ON` and `TAGS`. */
  images: mapByName(mapByName(possiblyEmptyListOf(z.string()))).default({}),
  /** The tags `missing` and `crash` of any image do what they say. */
  'failing-tags': booleanText.default(false),
  /** Names of the overlay networks, secrets and configs that services can use. */
  networks: possiblyEmptyListOf(nonEmptyText).default([]),
  secrets: possiblyEmptyListOf(nonEmptyText).default([]),
  configs: possiblyEmptyListOf(nonEmptyText).default([]),
  services: mapByName(serviceSchema).default({}),
  timeline: z.array(stepSchema).default([]),
}).transform(text => ({
  ...text,
  machines: text.machines.map(machine => ({ ...machine, engine: machine.engine ?? text.engine })),
  history: text.history ?? (Object.keys(text.services).length > 0 ? DEFAULT_HISTORY_MS : 0),
}))

export type ScenarioFile = z.output<typeof scenarioSchema>
