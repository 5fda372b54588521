import { parseByteSize, parseChance, parseNumber } from '../../basics/amounts.ts'
import { parseDuration } from '../../basics/durations.ts'
import { getField, isJsonObject } from '../../basics/objects.ts'
import { MILLISECOND_NS, SECOND_MS } from '../../basics/time-units.ts'
import type { ApiPort, ApiServiceSpec } from '../../swarm/api/service.ts'
import { parseConstraints } from '../../swarm/rules/constraints.ts'
import { normaliseImage } from '../../swarm/rules/images.ts'
import { DEFAULT_RESTART_POLICY, DEFAULT_UPDATE_CONFIG } from '../../swarm/rules/service-defaults.ts'

/** An option of `docker service create` that swarmtop can send without the docker CLI. */
export type ServiceOption = {
  /** For the error message: `a whole number`. */
  readonly expects: string
  /** The part of the spec for this value; `null` if the value is invalid. */
  readonly toSpec: (value: string) => ApiServiceSpec | null
  /** Rewrites a valid value that the docker CLI would refuse. */
  readonly normalise?: (value: string) => string
  /** Matches values that only the docker CLI can read. */
  readonly needsCli?: RegExp
  /** The value can contain a secret, so it is never stored. */
  readonly isPrivate?: true
}

type ValueType<T> = Omit<ServiceOption, 'toSpec'> & { readonly parse: (text: string) => T | null }

const TEXT: ValueType<string> = { expects: 'a value', parse: text => text || null }

const COUNT: ValueType<number> = {
  expects: 'a whole number',
  parse: text => (/^\d{1,9}$/.test(text) ? Number(text) : null),
  normalise: text => String(Number(text)),
}

export const DURATION_NS: ValueType<number> = {
  expects: 'a duration such as 10s or 1m30s',
  parse: text => scale(text.startsWith('-') ? null : parseDuration(text), MILLISECOND_NS),
  needsCli: /\d[nuµ]s/,
  normalise: text => (/^(?:[\d.]+(?:ms|s|m|h))+$/.test(text) ? text : `${(parseDuration(text) ?? 0) / SECOND_MS}s`),
}

export const CPU_COUNT: ValueType<number> = {
  expects: 'a number such as 0.5',
  parse: text => scale(parseNumber(text), 1e9),
}
export const BYTE_SIZE: ValueType<number> = { expects: 'a size such as 512M', parse: parseByteSize }

const RATIO: ValueType<number> = {
  expects: 'a number from 0 to 1',
  parse: parseChance,
  normalise: text => String(parseChance(text)),
}

const LABEL: ValueType<Record<string, string>> = {
  expects: 'NAME=VALUE',
  parse: text => {
    const [, name, value = ''] = /^([^=\s]+)(?:=(.*))?$/s.exec(text) ?? []
    return name === undefined ? null : { [name]: value }
  },
  isPrivate: true,
}

const VARIABLE: ValueType<string> = {
  expects: 'NAME=VALUE',
  parse: text => (text.startsWith('=') ? null : text),
  needsCli: /^[^=]*$/,
  isPrivate: true,
}

const CONSTRAINT: ValueType<string> = {
  expects: 'a rule such as node.role==worker',
  parse: text => (parseConstraints([text]).ok ? text : null),
}

const PORT: ValueType<ApiPort> = {
  expects: 'PUBLISHED:TARGET from 1 to 65535, such as 8080:80 or 53:53/udp',
  parse: parsePort,
  needsCli: /\d-\d|[A-Z]/,
}

const oneOf = (...words: readonly string[]): ValueType<string> => ({
  expects: `one of ${words.join(', ')}`,
  parse: text => (words.includes(text) ? text : null),
})

function option<T>({ parse, ...type }: ValueType<T>, toSpec: (value: T) => ApiServiceSpec): ServiceOption {
  return {
    ...type,
    toSpec: text => {
      const value = parse(text)
      return value === null ? null : toSpec(value)
    },
  }
}

type TaskSpec = NonNullable<ApiServiceSpec['TaskTemplate']>
type ContainerSpec = NonNullable<TaskSpec['ContainerSpec']>

const task = (TaskTemplate: TaskSpec): ApiServiceSpec => ({ TaskTemplate })
const container = (ContainerSpec: ContainerSpec): ApiServiceSpec => task({ ContainerSpec })
const health = (Healthcheck: NonNullable<ContainerSpec['Healthcheck']>): ApiServiceSpec => container({ Healthcheck })

/** Source: docker/cli cli/command/service/opts.go (addServiceFlags, ToService) */
export const SERVICE_OPTIONS = {
  '--replicas': option(COUNT, Replicas => ({ Mode: { Replicated: { Replicas } } })),
  '--mode': option({ ...oneOf('replicated', 'global'), needsCli: /-job$/ }, mode => ({
    Mode: mode === 'global' ? { Global: {} } : { Replicated: {} },
  })),
  '--publish': option(PORT, port => ({ EndpointSpec: { Ports: [port] } })),
  '--label': option(LABEL, Labels => ({ Labels })),
  '--container-label': option(LABEL, Labels => container({ Labels })),
  '--env': option(VARIABLE, variable => container({ Env: [variable] })),
  '--hostname': option(TEXT, Hostname => container({ Hostname })),
  '--user': option(TEXT, User => container({ User })),
  '--workdir': option(TEXT, Dir => container({ Dir })),
  '--stop-grace-period': option(DURATION_NS, StopGracePeriod => container({ StopGracePeriod })),
  '--constraint': option(CONSTRAINT, rule => task({ Placement: { Constraints: [rule] } })),
  '--replicas-max-per-node': option(COUNT, MaxReplicas => task({ Placement: { MaxReplicas } })),
  '--limit-cpu': option(CPU_COUNT, NanoCPUs => task({ Resources: { Limits: { NanoCPUs } } })),
  '--limit-memory': option(BYTE_SIZE, MemoryBytes => task({ Resources: { Limits: { MemoryBytes } } })),
  '--reserve-cpu': option(CPU_COUNT, NanoCPUs => task({ Resources: { Reservations: { NanoCPUs } } })),
  '--reserve-memory': option(BYTE_SIZE, MemoryBytes => task({ Resources: { Reservations: { MemoryBytes } } })),
  '--restart-condition': option(oneOf('any', 'on-failure', 'none'), Condition =>
    task({ RestartPolicy: { Condition } }),
  ),
  '--restart-delay': option(DURATION_NS, Delay => task({ RestartPolicy: { Delay } })),
  '--restart-max-attempts': option(COUNT, MaxAttempts => task({ RestartPolicy: { MaxAttempts } })),
  '--update-delay': option(DURATION_NS, Delay => ({ UpdateConfig: { Delay } })),
  '--update-monitor': option(DURATION_NS, Monitor => ({ UpdateConfig: { Monitor } })),
  '--update-parallelism': option(COUNT, Parallelism => ({ UpdateConfig: { Parallelism } })),
  '--update-max-failure-ratio': option(RATIO, MaxFailureRatio => ({ UpdateConfig: { MaxFailureRatio } })),
  '--update-order': option(oneOf('stop-first', 'start-first'), Order => ({ UpdateConfig: { Order } })),
  '--update-failure-action': option(oneOf('pause', 'continue', 'rollback'), FailureAction => ({
    UpdateConfig: { FailureAction },
  })),
  '--health-cmd': option({ ...TEXT, isPrivate: true }, command => health({ Test: ['CMD-SHELL', command] })),
  '--health-interval': option(DURATION_NS, Interval => health({ Interval })),
  '--health-timeout': option(DURATION_NS, Timeout => health({ Timeout })),
  '--health-start-period': option(DURATION_NS, StartPeriod => health({ StartPeriod })),
  '--health-retries': option(COUNT, Retries => health({ Retries })),
} as const satisfies Record<string, ServiceOption>

/** The rest of a sentence that begins with the option. */
export const explainBadValue = (
  { expects, isPrivate }: Pick<ServiceOption, 'expects' | 'isPrivate'>,
  value: string,
): string => `needs ${expects}${value === '' || isPrivate ? '' : `, not "${value}"`}`

/** The pairs in a list of options that each have a value. */
export const pairOptions = (options: readonly string[]): readonly (readonly [name: string, value: string])[] =>
  options.flatMap((name, index) => (index % 2 === 0 ? [[name, options[index + 1] ?? ''] as const] : []))

/** `options`: long names, each followed by a valid value. `args`: the words after the image. */
export type ServiceArguments = {
  readonly name: string
  readonly image: string
  readonly options: readonly string[]
  readonly args: readonly string[]
}

/** Like the docker CLI, adds the tag `latest`, and completes a section that an option has begun. */
export function buildServiceSpec({ name, image, options, args }: ServiceArguments): ApiServiceSpec {
  const parts = pairOptions(options).flatMap(([key, value]) => getField(SERVICE_OPTIONS, key)?.toSpec(value) ?? [])
  const Image = normaliseImage(image)
  const defaults: readonly ApiServiceSpec[] = [
    { Name: name, Labels: {}, EndpointSpec: { Mode: 'vip' } },
    container({ Image, Init: false, ...(args.length > 0 && { Args: args }) }),
    parts.some(({ Mode }) => Mode !== undefined) ? {} : { Mode: { Replicated: {} } },
    parts.some(({ UpdateConfig }) => UpdateConfig !== undefined) ? { UpdateConfig: DEFAULT_UPDATE_CONFIG } : {},
    parts.some(part => part.TaskTemplate?.RestartPolicy) ? task({ RestartPolicy: DEFAULT_RESTART_POLICY }) : {},
  ]
  return [...defaults, ...parts].reduce((spec, part) => merge(spec, part) as ApiServiceSpec)
}

/** Lists are joined, except for the command of a health check. Other values of `added` win. */
function merge(base: unknown, added: unknown, field = ''): unknown {
  if (Array.isArray(base) && Array.isArray(added) && field !== 'Test') return [...base, ...added]
  if (!isJsonObject(base) || !isJsonObject(added)) return added
  const merged = Object.entries(added).map(([name, value]) => [name, merge(getField(base, name), value, name)])
  return { ...base, ...Object.fromEntries(merged) }
}

function scale(number: number | null, factor: number): number | null {
  return number === null ? null : Math.round(number * factor)
}

/**
 * Reads `80`, `8080:80/udp` or `published=8080,target=80,mode=host`. Without a published port, Swarm chooses one.
 * Source: docker/cli opts/swarmopts/port.go
 */
function parsePort(text: string): ApiPort | null {
  const fields = text.includes('=')
    ? Object.fromEntries(text.split(',').map(field => field.split(/=(.*)/s)))
    : /^(?:(?<published>\d+):)?(?<target>\d+)(?:\/(?<protocol>.+))?$/.exec(text)?.groups
  const { target = '', published = '0', protocol = 'tcp', mode = 'ingress', ...others } = fields ?? {}
  const isValid =
    [target, published].every(port => /^\d{1,5}$/.test(port) && Number(port) <= 65_535) &&
    Number(target) > 0 &&
    ['tcp', 'udp', 'sctp'].includes(protocol) &&
    ['ingress', 'host'].includes(mode) &&
    Object.keys(others).length === 0
  return isValid
    ? { Protocol: protocol, TargetPort: Number(target), PublishedPort: Number(published), PublishMode: mode }
    : null
}
