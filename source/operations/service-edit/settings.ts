import { compareTexts } from '../../basics/text.ts'
import { SECOND_NS } from '../../basics/time-units.ts'
import type { ApiPort, ApiServiceSpec } from '../../swarm/api/service.ts'
import { hasPartOfMask } from '../../swarm/masking/masking.ts'
import { parseConstraints } from '../../swarm/rules/constraints.ts'
import { asText } from '../../swarm/snapshot/read-field.ts'
import { SERVICE_OPTIONS } from '../new-service/service-options.ts'
import { nameOfVariable, type SpecPath } from './merge-specs.ts'
import {
  type ApiReference,
  formatReference,
  parseReference,
  pathOfReferences,
  REFERENCE_KINDS,
  type ReferenceKind,
} from './references.ts'
import { defineList, defineValue, type EditableSetting } from './setting.ts'

/*
 * The settings of the form, and the flags that change them.
 * Source: docker/cli cli/command/service/update.go (updateService)
 */

const CONTAINER = ['TaskTemplate', 'ContainerSpec']
const LIMITS = ['TaskTemplate', 'Resources', 'Limits']
const RESERVATIONS = ['TaskTemplate', 'Resources', 'Reservations']

export const IMAGE_PATH: SpecPath = [...CONTAINER, 'Image']

export const imageOf = (spec: ApiServiceSpec): string => asText(spec.TaskTemplate?.ContainerSpec?.Image)

export const REPLICAS = defineValue({ label: 'Replicas', flag: '--replicas', path: ['Mode', 'Replicated', 'Replicas'] })

export const formatCpuFlag = (nanoCpus: number): string => String(nanoCpus / 1e9)
const formatSeconds = (ns: number): string => `${ns / SECOND_NS}s`

/** A size without rounding, as the docker CLI reads it: `512M`. */
export function formatSizeFlag(bytes: number): string {
  const power = [3, 2, 1].find(one => bytes % 1024 ** one === 0)
  return power === undefined ? String(bytes) : `${bytes / 1024 ** power}${' KMG'[power]}`
}

const CPUS = { hint: 'such as 0.5; empty: none', formatNumber: formatCpuFlag }
const MEMORY = { hint: 'such as 512M; empty: none', formatNumber: formatSizeFlag }

export const MEMORY_LIMIT = defineValue({
  ...MEMORY,
  label: 'Memory limit',
  flag: '--limit-memory',
  path: [...LIMITS, 'MemoryBytes'],
})
export const MEMORY_RESERVATION = defineValue({
  ...MEMORY,
  label: 'Reserved memory',
  flag: '--reserve-memory',
  path: [...RESERVATIONS, 'MemoryBytes'],
})
export const CPU_LIMIT = defineValue({
  ...CPUS,
  label: 'CPU limit',
  flag: '--limit-cpu',
  path: [...LIMITS, 'NanoCPUs'],
})
export const CPU_RESERVATION = defineValue({
  ...CPUS,
  label: 'Reserved CPU',
  flag: '--reserve-cpu',
  path: [...RESERVATIONS, 'NanoCPUs'],
})

/** Each variable has a row of its own, so this field starts empty. */
export const VARIABLES: EditableSetting = {
  ...defineList<string>({
    label: 'Variables',
    hint: 'NAME=VALUE, or a name to find',
    flag: '--env',
    path: [...CONTAINER, 'Env'],
    expects: 'NAME=VALUE with the whole value',
    isPrivate: true,
    // The docker CLI takes the value from its own environment.
    needsCli: ([name, value]) => name === '--env-add' && /^[^=]+$/.test(value),
    parse: word => (/^[^=]+=/.test(word) && !hasPartOfMask(word) ? word : null),
    formatItem: variable => (typeof variable === 'string' ? variable : null),
    nameOf: nameOfVariable,
    // The last value of a name counts, as in a container.
    arrange: variables => [...new Map(variables.map(variable => [nameOfVariable(variable), variable])).values()],
  }),
  format: () => '',
}

export const PUBLISHED_PORTS = defineList<ApiPort>({
  label: 'Ports',
  hint: 'such as 8080:80 53:53/udp',
  flag: '--publish',
  path: ['EndpointSpec', 'Ports'],
  expects: SERVICE_OPTIONS['--publish'].expects,
  needsCli: ([, value]) => SERVICE_OPTIONS['--publish'].needsCli?.test(value) === true,
  parse: word => SERVICE_OPTIONS['--publish'].toSpec(word)?.EndpointSpec?.Ports?.[0] ?? null,
  removalHint: 'name the target port, with its protocol and mode',
  formatItem: formatPortFlag,
  nameOf: port => formatPortFlag({ ...port, PublishedPort: 0 }),
  arrange: ports => ports.toSorted((one, other) => compareTexts(toSortKey(one), toSortKey(other))),
  tidy: words => words.flatMap(word => word.split(/,(?!\w+=)/)).filter(word => word !== ''),
})

export function formatPortFlag({ PublishedPort, TargetPort, Protocol = 'tcp', PublishMode }: ApiPort): string {
  if (PublishMode !== 'host')
    return `${PublishedPort ? `${PublishedPort}:` : ''}${TargetPort}${Protocol === 'tcp' ? '' : `/${Protocol}`}`
  const protocol = Protocol === 'tcp' ? '' : `protocol=${Protocol},`
  return `${PublishedPort ? `published=${PublishedPort},` : ''}target=${TargetPort},${protocol}mode=host`
}

const toSortKey = ({ PublishedPort = 0, TargetPort, Protocol, PublishMode }: ApiPort): string =>
  `${PublishedPort}:${TargetPort}/${Protocol}/${PublishMode}`

export const CONSTRAINTS = defineList<string>({
  label: 'Constraints',
  hint: 'such as node.role==worker',
  flag: '--constraint',
  path: ['TaskTemplate', 'Placement', 'Constraints'],
  expects: SERVICE_OPTIONS['--constraint'].expects,
  parse: rule => (parseConstraints([rule]).ok ? rule : null),
  formatItem: rule => (typeof rule === 'string' ? rule : null),
  nameOf: rule => rule,
  arrange: rules => rules.toSorted(compareTexts),
  // Stack files have blanks around the operator, so users type them here too.
  tidy: words =>
    words
      .join('\0')
      .replace(/\0(?=[!=]=)|(?<=[!=]=)\0/g, ' ')
      .split('\0')
      .filter(rule => rule !== ''),
})

const defineReferences = (kind: ReferenceKind): EditableSetting =>
  defineList<ApiReference>({
    label: `${kind}s`,
    hint: 'NAME, or source=NAME,target=FILE',
    flag: `--${kind.toLowerCase()}`,
    path: pathOfReferences(kind),
    expects: 'a name, or source=NAME with target=, uid=, gid= or mode=0400',
    parse: word => parseReference(kind, word),
    formatItem: reference => formatReference(kind, reference),
    nameOf: reference => asText(reference[`${kind}Name`]),
  })

const UPDATE_SETTINGS: readonly EditableSetting[] = [
  defineValue({
    label: 'Update at once',
    hint: 'tasks; 0: all',
    flag: '--update-parallelism',
    path: ['UpdateConfig', 'Parallelism'],
  }),
  defineValue({
    label: 'Update delay',
    hint: 'between two tasks, such as 10s',
    flag: '--update-delay',
    path: ['UpdateConfig', 'Delay'],
    formatNumber: formatSeconds,
  }),
  defineValue({
    label: 'Update order',
    choices: ['stop-first', 'start-first'],
    flag: '--update-order',
    path: ['UpdateConfig', 'Order'],
  }),
  defineValue({
    label: 'Update monitor',
    hint: 'of each new task, such as 30s',
    flag: '--update-monitor',
    path: ['UpdateConfig', 'Monitor'],
    formatNumber: formatSeconds,
  }),
  defineValue({
    label: 'Failure ratio',
    hint: 'of tasks that may fail, 0 to 1',
    flag: '--update-max-failure-ratio',
    path: ['UpdateConfig', 'MaxFailureRatio'],
  }),
  defineValue({
    label: 'Failure action',
    choices: ['pause', 'continue', 'rollback'],
    flag: '--update-failure-action',
    path: ['UpdateConfig', 'FailureAction'],
  }),
]

/** In the order of the form. */
const EDITABLE_SETTINGS: readonly EditableSetting[] = [
  REPLICAS,
  VARIABLES,
  MEMORY_LIMIT,
  CPU_LIMIT,
  MEMORY_RESERVATION,
  CPU_RESERVATION,
  PUBLISHED_PORTS,
  CONSTRAINTS,
  ...REFERENCE_KINDS.map(defineReferences),
  ...UPDATE_SETTINGS,
]

/** Only a replicated service has replicas, and a job has no rolling updates. */
export const listSettingsOf = ({ Mode }: ApiServiceSpec): readonly EditableSetting[] =>
  EDITABLE_SETTINGS.filter(setting =>
    setting === REPLICAS
      ? Mode?.Replicated != null
      : !UPDATE_SETTINGS.includes(setting) || (Mode?.ReplicatedJob ?? Mode?.GlobalJob) == null,
  )

export const findSettingOfFlag = (flag: string): EditableSetting | undefined =>
  EDITABLE_SETTINGS.find(({ flags }) => flags.includes(flag))
