import { memoize } from '../../basics/memoize.ts'
import { getField } from '../../basics/objects.ts'
import { MINUTE_MS } from '../../basics/time-units.ts'
import { repositoryOf } from '../../swarm/rules/images.ts'
import { identifySpec } from '../../swarm/rules/same-spec.ts'
import type { ContainerSpec, StoredTask } from './objects.ts'

/** The behaviour of an image's containers. Each container gets random times within the ranges. */
export type ImageBehaviour = {
  /** Pull time if the image is not on the machine yet. */
  readonly pullMs: Range
  /** The image is in no registry, so its tasks are rejected. */
  readonly isMissing: boolean
  /** Only a service with a login can pull the image. Every login is accepted. */
  readonly isPrivate?: boolean
  /** All machines can run the image, but it comes from no registry and has no digest. */
  readonly isLocal?: boolean
  /** The machines on which the image was built. It is in no registry, so all others reject its tasks. */
  readonly onlyOn?: readonly string[]
  readonly createMs: Range
  /** The error with which a node rejects the tasks before it has a container. Missing if it prepares them. */
  readonly prepareError?: string
  readonly startMs: Range
  /** The engine's error if containers do not start; `''` if they do. */
  readonly startError: string
  /** From the stop signal to the exit. `'ignores-signal'`: the container is killed after the stop grace period. */
  readonly stopMs: Range | 'ignores-signal'
  /** The exit code after the stop signal, unless the container is killed. */
  readonly stopCode: number
  /** The container exits by itself. `chance` is from 0 to 1. */
  readonly exit: { readonly chance: number; readonly afterMs: Range; readonly code: number } | null
  /**
   * Which containers of a service exit by themselves, in the order of their starts; the pattern repeats. If it is
   * empty, `exit.chance` decides.
   */
  readonly exitPattern: readonly boolean[]
  /** The health check passes after this time. Without a health check it has no effect. */
  readonly healthyAfterMs: Range
  /** The health check fails after this time. With `afterMs` 0 it never passes. */
  readonly unhealthy: { readonly chance: number; readonly afterMs: Range } | null
  /** Memory that a container uses. If its limit is lower, it is killed. */
  readonly memoryBytes: number
  /** The most CPU that a container uses without requests. This field and the next three are missing unless they are set. */
  readonly nanoCpus?: number
  /** The CPU time for each request of the service's load. */
  readonly requestCpuNs?: number
  readonly sizeBytes?: number
  /** The best shell in the image. An image with a shell also has `sh`. */
  readonly shell?: ImageShell
  /** Written at the start. In all log fields, lines with the prefix `2> ` go to standard error. */
  readonly firstLines: readonly string[]
  /** Written before the container exits by itself. */
  readonly lastLines: readonly string[]
  /**
   * Written in between, in a loop. In all log fields, `{n}` is replaced by the number of the line within its field,
   * from 0, and `{date}` by the time.
   */
  readonly log: { readonly everyMs: Range; readonly lines: readonly string[] } | null
  /** Without a command, the container runs a shell. */
  readonly isShell: boolean
  /** The fields that the scenario sets. A container's command does not change them. */
  readonly setByScenario: readonly (keyof ImageBehaviour)[]
}

export const IMAGE_SHELLS = ['bash', 'ash', 'sh'] as const
export type ImageShell = (typeof IMAGE_SHELLS)[number] | 'none'

export function findDefaultShell(image: string): ImageShell {
  const name = repositoryOf(image)
  if (['debian', 'ubuntu', 'nginx', 'postgres', 'redis'].includes(name) && !image.includes('alpine')) return 'bash'
  return /alpine|busybox|swarmtop-lab/.test(image) ? 'ash' : 'sh'
}

/** Both ends included. */
export type Range = readonly [from: number, to: number]

export const DEFAULT_BEHAVIOUR: ImageBehaviour = {
  pullMs: [1_200, 4_000],
  isMissing: false,
  createMs: [20, 60],
  startMs: [180, 600],
  startError: '',
  stopMs: [20, 80],
  stopCode: 0,
  exit: null,
  exitPattern: [],
  healthyAfterMs: [0, 0],
  unhealthy: null,
  memoryBytes: 0,
  firstLines: [],
  lastLines: [],
  log: null,
  isShell: false,
  setByScenario: [],
}

/** Looks up `name:tag`, then `*:tag`, then `name`, and falls back to the default behaviour. */
export function findBehaviour(images: Readonly<Record<string, ImageBehaviour>>, image: string): ImageBehaviour {
  const tagged = withTag(image)
  const tag = tagged.slice(tagged.lastIndexOf(':'))
  return (
    getField(images, tagged) ??
    getField(images, `*${tag}`) ??
    getField(images, repositoryOf(image)) ??
    DEFAULT_BEHAVIOUR
  )
}

/** The key for state per service and image. */
export function behaviourKey({ serviceId, spec }: Pick<StoredTask, 'serviceId' | 'spec'>): string {
  return `${serviceId} ${withTag(spec.ContainerSpec?.Image ?? '')}`
}

/** The key for all tags of an image in a service. */
export const repositoryKey = ({ serviceId, spec }: Pick<StoredTask, 'serviceId' | 'spec'>): string =>
  `${serviceId} ${repositoryOf(spec.ContainerSpec?.Image ?? '')}`

/** The key for a behaviour that a service shows only with these settings. A force update keeps the key. */
export const versionBehaviourKey = ({ serviceId, spec }: Pick<StoredTask, 'serviceId' | 'spec'>): string =>
  `${serviceId} ${identifyVersion(spec)}`

const identifyVersion = memoize(({ ContainerSpec, Resources, Networks, LogDriver }: StoredTask['spec']): string =>
  identifySpec({ ContainerSpec, Resources, Networks, LogDriver }),
)

/** The same on one node only. */
export const nodeBehaviourKey = (task: Pick<StoredTask, 'serviceId' | 'spec' | 'nodeId'>): string =>
  `${versionBehaviourKey(task)} ${task.nodeId}`

function withoutDigest(image: string): string {
  const digestAt = image.indexOf('@')
  return digestAt < 0 ? image : image.slice(0, digestAt)
}

/** The image without its digest. Like an engine, adds `:latest` if there is no tag. */
export function withTag(image: string): string {
  const name = withoutDigest(image)
  return /:[^/]*$/.test(name) ? name : `${name}:latest`
}

/** Returns the default process of an image. An unknown image is assumed to run a program with its own name. */
export function findImageProgram(image: string): ImageProgram {
  const name = repositoryOf(image)
  return getField(PROGRAMS, name) ?? program([], [name.replace(/^.*\//, '')])
}

/**
 * Returns the entrypoint and command of a container. A command in the service replaces both of the image's.
 * Source: moby/moby daemon/commit.go (merge)
 */
export function resolveProcess({ Image = '', Command, Args }: ContainerSpec): {
  readonly entrypoint: readonly string[]
  readonly command: readonly string[]
} {
  if (Command?.length) return { entrypoint: Command, command: Args ?? [] }
  const { entrypoint, command } = findImageProgram(Image)
  return { entrypoint, command: Args?.length ? Args : command }
}

/** The default process of an image and the ports that it exposes. */
type ImageProgram = {
  readonly entrypoint: readonly string[]
  readonly command: readonly string[]
  readonly ports: readonly string[]
}

const PROGRAMS: Readonly<Record<string, ImageProgram>> = {
  alpine: program([], ['/bin/sh']),
  busybox: program([], ['sh']),
  debian: program([], ['bash']),
  ubuntu: program([], ['/bin/bash']),
  nginx: program(['/docker-entrypoint.sh'], ['nginx', '-g', 'daemon off;'], '80/tcp'),
  traefik: program(['/entrypoint.sh'], ['traefik'], '80/tcp'),
  redis: program(['docker-entrypoint.sh'], ['redis-server'], '6379/tcp'),
  postgres: program(['docker-entrypoint.sh'], ['postgres'], '5432/tcp'),
}

function program(entrypoint: readonly string[], command: readonly string[], ...ports: readonly string[]): ImageProgram {
  return { entrypoint, command, ports }
}

/** The kernel ignores a signal to process 1 if the process has no handler for it. Only SIGKILL ends it. */
const IGNORES_SIGNAL = 'ignores-signal'
const SHORT_PULL_MS: Range = [900, 2_500]
/** The image is on every engine already. */
const NO_PULL_MS: Range = [0, 0]

const SHELL: ImageBehaviour = { ...DEFAULT_BEHAVIOUR, pullMs: SHORT_PULL_MS, stopMs: IGNORES_SIGNAL, isShell: true }

const WEB: ImageBehaviour = {
  ...DEFAULT_BEHAVIOUR,
  log: {
    everyMs: [700, 2_600],
    lines: [
      '10.0.0.2 - - "GET / HTTP/1.1" 200 615',
      '10.0.0.2 - - "GET /favicon.ico HTTP/1.1" 404 153',
      '10.0.0.2 - - "GET /status HTTP/1.1" 200 2',
    ],
  },
}

const LAB: ImageBehaviour = { ...DEFAULT_BEHAVIOUR, pullMs: NO_PULL_MS, isLocal: true }

/**
 * Images that work without an entry in the scenario: common images for trying things out, and the images of the tests
 * with real engines (`test/real-engines/lab/images.ts`).
 */
export const BUILT_IN_IMAGES: Readonly<Record<string, ImageBehaviour>> = {
  alpine: SHELL,
  busybox: SHELL,
  debian: SHELL,
  ubuntu: SHELL,
  nginx: {
    ...WEB,
    firstLines: [
      '/docker-entrypoint.sh: Configuration complete; ready for start up',
      '2> [notice] 1#1: start worker processes',
    ],
  },
  api: { ...WEB, startMs: [400, 1_500], firstLines: ['listening on :8080'] },
  traefik: { ...WEB, firstLines: ['INF Starting provider aggregator', 'INF Starting provider *swarm.Provider'] },
  redis: {
    ...DEFAULT_BEHAVIOUR,
    pullMs: [2_000, 5_000],
    firstLines: ['1:M * Server initialized', '1:M * Ready to accept connections tcp'],
    log: { everyMs: [MINUTE_MS, MINUTE_MS], lines: ['1:M * 1 changes in 3600 seconds. Saving...'] },
  },
  postgres: {
    ...DEFAULT_BEHAVIOUR,
    pullMs: [6_000, 9_000],
    startMs: [1_500, 3_000],
    stopMs: [900, 2_500],
    firstLines: [
      '2> [1] LOG:  listening on IPv4 address "0.0.0.0", port 5432',
      '2> [1] LOG:  database system is ready to accept connections',
    ],
    log: {
      everyMs: [5 * MINUTE_MS, 5 * MINUTE_MS],
      lines: ['2> [27] LOG:  checkpoint starting: time', '2> [27] LOG:  checkpoint complete'],
    },
  },
  'swarmtop-lab': { ...LAB, isMissing: true },
  'swarmtop-lab:1': LAB,
  'swarmtop-lab:2': LAB,
  'swarmtop-lab:stubborn': { ...LAB, stopMs: IGNORES_SIGNAL },
  'swarmtop-lab:crash': { ...LAB, stopMs: IGNORES_SIGNAL, exit: { chance: 1, afterMs: [3_000, 3_010], code: 1 } },
  'swarmtop-lab:bad': { ...LAB, exit: { chance: 1, afterMs: [5, 30], code: 1 } },
  'swarmtop-lab:done': { ...LAB, stopMs: IGNORES_SIGNAL, exit: { chance: 1, afterMs: [1_000, 1_010], code: 0 } },
}
