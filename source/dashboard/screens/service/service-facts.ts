import { formatCores, formatMemory, formatPercent } from '../../../basics/amounts.ts'
import { assertNever } from '../../../basics/assert-never.ts'
import { formatDuration } from '../../../basics/durations.ts'
import { memoizeLast } from '../../../basics/memoize.ts'
import { formatCount } from '../../../basics/text.ts'
import { SECOND_MS } from '../../../basics/time-units.ts'
import { specOf } from '../../../operations/service-edit/merge-specs.ts'
import { readVariables } from '../../../operations/service-edit/variables.ts'
import type { ObjectKind } from '../../../swarm/api/references.ts'
import type { Cluster, ClusterService } from '../../../swarm/cluster/cluster.ts'
import { formatAge } from '../../../swarm/cluster/docker-format.ts'
import { maskArguments } from '../../../swarm/masking/mask-arguments.ts'
import { maskSetting } from '../../../swarm/masking/mask-text.ts'
import { MASK, NOT_RECORDED } from '../../../swarm/masking/masking.ts'
import { removeDigest } from '../../../swarm/rules/images.ts'
import type { Mount } from '../../../swarm/snapshot/mount.ts'
import { readNetworkList } from '../../../swarm/snapshot/network.ts'
import type { Resources } from '../../../swarm/snapshot/node.ts'
import { type FileReference, type Port, type Service, stackOf } from '../../../swarm/snapshot/service.ts'
import type { HealthCheck, ServiceSettings, UpdateSettings } from '../../../swarm/snapshot/service-settings.ts'
import { span } from '../../../text/row.ts'
import { PLAIN, QUIET, STRONG } from '../../../text/theme/theme.ts'
import {
  type Fact,
  type FactLine,
  type FactPart,
  fact,
  factList,
  heading,
  imageFact,
} from '../../components/facts/fact.ts'
import { swarmNow } from '../../state/clock.ts'
import type { Resource } from '../../state/observations.ts'
import { findResource } from '../../state/resource.ts'
import { screenOf } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { formatMaskHint, isRevealed } from '../inspect/inspected-document.ts'
import { labelFacts } from '../panels/labels.ts'
import { findShownService } from '../shown-service.ts'
import { placementFacts } from './placement-facts.ts'

/** The page about a service's spec: ports, mounts, networks, constraints and the nodes that match them. */
export function serviceFacts(state: State, service = findShownService(state)): readonly Fact[] {
  const cluster = state.swarm.reading?.cluster
  if (service === null || cluster === undefined) return []
  const now = Math.floor(swarmNow(state) / SECOND_MS) * SECOND_MS
  return factsOf(
    service,
    cluster,
    now,
    findResource(state, { kind: 'networks' }),
    isRevealed(state),
    formatMaskHint(state),
  )
}

const factsOf = memoizeLast(
  (
    entry: ClusterService,
    cluster: Cluster,
    now: number,
    networks: Resource | null,
    showsValues: boolean,
    maskHint: string,
  ): readonly Fact[] => {
    const { service } = entry
    return [
      ...identityFacts(service, now),
      ...placementFacts(entry, cluster),
      ...networkFacts(service, networks),
      ...fileFacts(service),
      ...containerFacts(service, supportsStartInterval(cluster), showsValues),
      ...variableFacts(service, showsValues, maskHint),
      ...resourceFacts(service),
      ...lifecycleFacts(service.settings, service.restartCondition, showsValues),
      heading('Update'),
      ...updateSettingFacts('update', service.settings.updateConfig),
      heading('Rollback'),
      ...updateSettingFacts('rollback', service.settings.rollbackConfig),
      ...labelFacts('Labels', service.labels, showsValues),
      ...labelFacts('Container labels', service.settings.containerLabels, showsValues),
    ]
  },
)

function identityFacts(service: Service, now: number): readonly Fact[] {
  const digest = service.image.slice(removeDigest(service.image).length + 1)
  const stack = stackOf(service)
  return [
    imageFact(service.image),
    ...(digest === '' ? [] : [{ ...fact('digest', span(digest, QUIET)), copies: digest }]),
    fact('mode', span(formatMode(service))),
    ...(stack === '' ? [] : [{ ...fact('stack', span(stack)), opens: screenOf({ kind: 'stack', id: stack }) }]),
    fact('created', span(formatAge(service.createdAt, now) || 'unknown')),
    fact('last change', span(formatAge(service.updatedAt, now) || 'unknown')),
    { ...fact('ID', span(service.id)), copies: service.id },
  ]
}

function formatMode({ mode }: Service): string {
  switch (mode.kind) {
    case 'replicated':
      return `replicated, ${formatCount(mode.replicas, 'replica')}`
    case 'global':
      return 'global: one task on each matching node'
    case 'replicated-job':
      return `replicated job: ${formatCount(mode.totalCompletions, 'completion')}, ${mode.maxConcurrent} at a time`
    case 'global-job':
      return 'global job: once on each matching node'
    default:
      return assertNever(mode)
  }
}

function networkFacts(service: Service, resource: Resource | null): readonly Fact[] {
  const names = new Map(readNetworkList(resource?.value).map(({ id, name }) => [id, name]))
  const ports = service.ports.map((port, index): FactLine => ({ name: String(index), parts: [span(formatPort(port))] }))
  const networks = service.networks.map((target): FactLine => {
    const name = names.get(target)
    return {
      name: target,
      parts: [span(name ?? target, name === undefined ? PLAIN : STRONG)],
      opens: { kind: 'inspect', ref: { kind: 'network', id: target } },
    }
  })
  return [
    heading('Network'),
    ...(ports.length === 0 ? [fact('ports', span('none', QUIET))] : factList('ports', ports)),
    ...(networks.length === 0 ? [fact('networks', span('none', QUIET))] : factList('networks', networks)),
    fact('endpoint', span(service.settings.endpointMode === 'vip' ? 'virtual IP' : 'DNS round robin')),
  ]
}

/** If the service does not set a published port, Swarm chooses one, or in host mode the node's engine. */
function formatPort({ protocol, target, published, mode }: Port): string {
  const scope = mode === 'ingress' ? 'ingress: on every node' : 'host: on the nodes with a task'
  return `${published === 0 ? 'any free port' : published} → ${target}/${protocol}  ${scope}`
}

function fileFacts({ mounts, secrets, configs }: Service): readonly Fact[] {
  if (mounts.length + secrets.length + configs.length === 0) return []
  return [
    heading('Files'),
    ...factList(
      'mounts',
      mounts.map((mount, index) => ({ name: String(index), parts: mountParts(mount) })),
    ),
    ...factList('secrets', secrets.map(referenceLine('secret'))),
    ...factList('configs', configs.map(referenceLine('config'))),
  ]
}

const mountParts = ({ type, source, target, isReadOnly, sizeBytes }: Mount): readonly FactPart[] => [
  span(type, QUIET),
  ...(source !== '' ? [span(` ${source}`)] : type === 'volume' ? [span(' anonymous', QUIET)] : []),
  span(` → ${target}`),
  span(isReadOnly ? '  read-only' : '', QUIET),
  span(sizeBytes === 0 ? '' : `  at most ${formatMemory(sizeBytes)}`, QUIET),
]

const referenceLine =
  (kind: ObjectKind) =>
  ({ id, name, target }: FileReference, index: number): FactLine => ({
    name: String(index),
    parts: [span(name || id), span(target === '' ? '' : ` → ${formatMountedPath(kind, target)}`, QUIET)],
    opens: { kind: 'inspect', ref: { kind, id } },
  })

/** Docker puts a secret without an absolute path into /run/secrets. */
const formatMountedPath = (kind: ObjectKind, target: string): string =>
  kind === 'secret' && !target.startsWith('/') ? `/run/secrets/${target}` : target

/**
 * Engines before version 25 use the normal interval from the start.
 * Source: moby/moby daemon/health.go (monitor)
 */
const supportsStartInterval = ({ nodes }: Cluster): boolean =>
  nodes.every(({ node }) => node.engineVersion === '' || Number.parseInt(node.engineVersion, 10) >= 25)

function containerFacts({ settings }: Service, hasStartInterval: boolean, showsValues: boolean): readonly Fact[] {
  const { command, args, user, workingDirectory, hostname, hosts, nameServers, isReadOnly } = settings
  const facts = [
    ...textFact('command', (showsValues ? command : maskArguments(command)).map(quoteWord).join(' ')),
    ...textFact('arguments', (showsValues ? args : maskArguments(args, command)).map(quoteWord).join(' ')),
    ...textFact('user', user),
    ...textFact('directory', workingDirectory),
    ...textFact('hostname', hostname),
    ...factList(
      'hosts file',
      hosts.map((line, index) => ({ name: String(index), parts: [span(line)] })),
    ),
    ...textFact('name servers', nameServers.join(' ')),
    ...(isReadOnly ? [fact('root file system', span('read-only'))] : []),
    ...healthCheckFacts(settings.healthCheck, hasStartInterval, showsValues),
  ]
  return facts.length === 0 ? [] : [CONTAINER_HEADING, ...facts]
}

export const CONTAINER_HEADING = heading('Container')
export const VARIABLES_TITLE = 'Variables'

function variableFacts(service: Service, showsValues: boolean, maskHint: string): readonly Fact[] {
  const values = readVariables(specOf(service))
  const lines = [...new Set(service.settings.environmentNames)].map((name): FactLine => {
    const value = showsValues ? span(`=${values.get(name) ?? ''}`, STRONG) : span(`=${MASK}`, QUIET)
    return { name, parts: name === NOT_RECORDED ? [span(name)] : [span(name), value] }
  })
  return lines.length === 0 ? [] : [heading(VARIABLES_TITLE, span(maskHint, QUIET)), ...factList('environment', lines)]
}

/** The lines whose values the user can reveal. */
export function listMaskedFactIds(state: State): readonly string[] {
  const facts = state.past === null ? serviceFacts(state) : []
  return facts.filter(({ parts }) => parts.some(part => 'text' in part && part.text.includes(MASK))).map(({ id }) => id)
}

const textFact = (label: string, text: string): readonly Fact[] => (text === '' ? [] : [fact(label, span(text))])

const quoteWord = (word: string): string =>
  /^[\w@%+=:,./•-]+$/.test(word) || word === NOT_RECORDED ? word : `'${word.replaceAll("'", "'\\''")}'`

/** Shows the engine's defaults for values that the service does not set. Source: moby/moby daemon/health.go */
export function healthCheckFacts(
  check: HealthCheck | null,
  hasStartInterval: boolean,
  showsValues = false,
): readonly Fact[] {
  if (check === null) return []
  const [kind, ...command] = showsValues ? check.test : maskArguments(check.test)
  if (kind === 'NONE') return [fact('health check', span('disabled'))]
  const test = kind === undefined ? 'from the image' : kind === NOT_RECORDED ? kind : command.join(' ')
  const { timeoutMs, retries, startPeriodMs } = check
  return [
    fact('health check', span(test)),
    {
      ...fact(
        '',
        span(
          `${formatCheckInterval(check, hasStartInterval)}, timeout ${formatDuration(timeoutMs || 30_000)}, ` +
            `unhealthy after ${formatCount(retries || 3, 'failure')}` +
            (startPeriodMs === 0 ? '' : `, start period ${formatDuration(startPeriodMs)}`),
          QUIET,
        ),
      ),
      id: 'health check pace',
    },
  ]
}

/** `every 2 s while starting, then every 60 s` */
function formatCheckInterval(
  { intervalMs, startPeriodMs, startIntervalMs }: HealthCheck,
  hasStartInterval: boolean,
): string {
  const interval = `every ${formatDuration(intervalMs || 30_000)}`
  return startPeriodMs === 0 || !hasStartInterval
    ? interval
    : `every ${formatDuration(startIntervalMs || 5_000)} while starting, then ${interval}`
}

function resourceFacts({ reservation, settings }: Service): readonly Fact[] {
  const { limits, pidsLimit, swapBytes, swappiness, genericReservations } = settings
  const generic = genericReservations.map(({ kind, count, name }) => `${kind} ${name || count}`)
  const reserved = [...formatAmounts(reservation), ...generic]
  const limited = [
    ...formatAmounts(limits),
    ...(swapBytes === null ? [] : [swapBytes < 0 ? 'unlimited swap' : `${formatMemory(swapBytes)} swap`]),
    ...(pidsLimit === 0 ? [] : [formatCount(pidsLimit, 'PID')]),
  ]
  return [
    heading('Resources', span('  per task', QUIET)),
    fact('reservations', span(reserved.join(', ') || 'none', reserved.length === 0 ? QUIET : PLAIN)),
    fact('limits', span(limited.join(', ') || 'none', limited.length === 0 ? QUIET : PLAIN)),
    ...(swappiness === null ? [] : [fact('swappiness', span(String(swappiness)))]),
  ]
}

/** `0.5 CPU`, `256 MiB`. Leaves out amounts that are not set. */
export const formatAmounts = ({ nanoCpus, memoryBytes }: Resources): readonly string[] => [
  ...(nanoCpus === 0 ? [] : [`${formatCores(nanoCpus)} CPU`]),
  ...(memoryBytes === 0 ? [] : [formatMemory(memoryBytes)]),
]

function lifecycleFacts(
  settings: ServiceSettings,
  condition: Service['restartCondition'],
  showsValues: boolean,
): readonly Fact[] {
  const { stopGraceMs, stopSignal, logDriver } = settings
  return [
    heading('Lifecycle'),
    fact('restart', span(formatRestartPolicy(settings.restart, condition))),
    fact(
      'stop',
      span(`${stopSignal || 'SIGTERM'}, SIGKILL after ${formatDuration(stopGraceMs ?? DEFAULT_STOP_GRACE_MS)}`),
    ),
    ...(logDriver === null
      ? []
      : [
          fact('log driver', span(logDriver.name)),
          ...factList(
            'log options',
            Object.entries(logDriver.options).map(([name, value]) => ({
              name,
              parts: [span(`${name}=${showsValues ? value : maskSetting(name, value)}`)],
            })),
          ),
        ]),
  ]
}

/** Source: moby/moby container/container.go (defaultStopTimeout, defaultStopSignal) */
const DEFAULT_STOP_GRACE_MS = 10_000

function formatRestartPolicy(
  { delayMs, maxAttempts, windowMs }: ServiceSettings['restart'],
  condition: string,
): string {
  if (condition === 'none') return 'never'
  const policy = condition === 'on-failure' ? 'on failure' : 'always'
  const attempts = maxAttempts === 0 ? '' : `, at most ${formatCount(maxAttempts, 'time')}`
  const window = maxAttempts === 0 || windowMs === 0 ? '' : ` in ${formatDuration(windowMs)}`
  return `${policy}, delay ${formatDuration(delayMs)}${attempts}${window}`
}

function updateSettingFacts(kind: 'update' | 'rollback', settings: UpdateSettings): readonly Fact[] {
  const { parallelism, delayMs, order } = settings
  const atOnce = parallelism === 0 ? 'all at once' : `${parallelism} at a time`
  return [
    {
      ...fact('pace', span(`${atOnce}, ${delayMs === 0 ? 'no delay' : `delay ${formatDuration(delayMs)}`}`)),
      id: `${kind} pace`,
    },
    {
      ...fact('order', span(order === 'stop-first' ? 'old task stops first' : 'new task starts first')),
      id: `${kind} order`,
    },
    { ...fact('on failure', span(formatFailureAction(settings))), id: `${kind} failure` },
  ]
}

function formatFailureAction({ failureAction, monitorMs, maxFailureRatio }: UpdateSettings): string {
  if (failureAction === 'continue') return 'continue'
  const action = failureAction === 'pause' ? 'pause' : 'roll back'
  const condition =
    maxFailureRatio === 0 ? 'a new task fails' : `more than ${formatPercent(maxFailureRatio)} of the new tasks fail`
  return `${action} if ${condition} within ${formatDuration(monitorMs)}`
}
