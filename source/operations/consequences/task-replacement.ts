import { formatNames } from '../../basics/name-lists.ts'
import { capitalise, formatCount } from '../../basics/text.ts'
import { MINUTE_MS, SECOND_MS } from '../../basics/time-units.ts'
import type { Cluster, ClusterService } from '../../swarm/cluster/cluster.ts'
import { findEligibleNodes } from '../../swarm/cluster/placement/placement.ts'
import { endsByItself } from '../../swarm/cluster/service-kind.ts'
import { isRecycling } from '../../swarm/cluster/slots/slot-condition.ts'
import { judgePausedUpdate } from '../../swarm/cluster/updates/update-condition.ts'
import { hasNeverBeenHealthy } from '../../swarm/cluster/updates/versions.ts'
import { isSameSpec } from '../../swarm/rules/same-spec.ts'
import type { Service } from '../../swarm/snapshot/service.ts'
import { readTaskTemplate } from '../../swarm/snapshot/task-template.ts'
import { setImage } from '../changes/image-resolution.ts'
import { explainSharedWrites } from '../data/shared-writes.ts'
import { createClauseRisk, type Risk, warning } from '../risks/risk.ts'
import {
  findAddressRace,
  findOtherSystem,
  findRejection,
  formatLastingHarm,
  guessOutage,
} from '../risks/service-risks.ts'
import { specOf } from '../service-edit/merge-specs.ts'
import { explainRunningUpdate } from './any-update.ts'
import { type Consequence, guess, info } from './consequence.ts'

/**
 * The consequences of an update that replaces all tasks of the service. `image`: the new one, if it changes. Some tasks
 * may have it already, after an earlier update that did not finish. Swarm does not replace them.
 */
export function explainReplacement(entry: ClusterService, cluster: Cluster, image?: string): readonly Consequence[] {
  const { service, slots } = entry
  const { mode } = service
  if (mode.kind === 'replicated-job') return [info(`The job needs ${formatCount(mode.totalCompletions, 'completion')}`)]
  if (mode.kind === 'global-job') return [info('The job runs one task on each node')]
  const keepsSome = slots.some(({ liveTask }) => liveTask !== null && liveTask.image === image)
  const paused = listPausedNodes(entry, cluster)
  const tasks = mode.kind === 'replicated' ? mode.replicas : entry.desired - paused.length
  return [
    ...explainPace(entry, tasks, {
      keepsSome,
      where: mode.kind === 'global' ? ` on ${formatCount(tasks, 'node')}` : '',
    }),
    ...(paused.length === 0 ? [] : [info(max => `Skips paused nodes: ${formatNames(paused, max)}`)]),
    ...findReplacementRisks(entry, image === undefined ? service : withImage(service, image), cluster),
    ...explainShortage(entry),
    ...explainRunningUpdate(entry, cluster, image === undefined ? 'Resumes' : 'Replaces'),
  ]
}

function withImage(service: Service, image: string): Service {
  const template = readTaskTemplate(setImage(specOf(service), { image }).TaskTemplate)
  return { ...service, image, template }
}

/** The risks of replacing the tasks of a service by those of `next`, with the update settings of `next`. */
export function findReplacementRisks(entry: ClusterService, next: Service, cluster: Cluster): readonly Risk[] {
  if (entry.kind === 'job') return []
  const isWorking = next.image === entry.service.image && entry.running > 0 && !entry.isBelowTarget
  // If the new tasks fail, an outage lasts longer than a moment. `explainRunningUpdate` warns of that.
  const isFailing =
    next.image === entry.service.image && judgePausedUpdate(entry, cluster.snapshot.takenAt) === 'failing'
  const stopsAll = listPausedNodes(entry, cluster).length === 0 && stopsAllTasks(entry, next)
  const unknownStart = explainUnknownStart(entry, next, stopsAll, cluster)
  return [
    ...unknownStart,
    ...(stopsAll && !isFailing && unknownStart.length === 0 ? [explainOutage(entry)] : []),
    ...explainSharedWrites(entry, next, cluster),
    ...(isWorking ? findStartRisksAnywhere(entry, next, entry.running > 1, cluster) : []),
    ...findAddressRace(entry, formatHarmWithoutAddress(entry, next), cluster),
    ...explainUpdatedRun(entry, next),
  ]
}

function formatHarmWithoutAddress({ running }: ClusterService, next: Service): string {
  if (next.settings.updateConfig.order === 'start-first') return 'never finish its update'
  return formatLastingHarm(countAtOnce(next, running) < running)
}

/** The risks that new tasks fail on a node that `next` allows: it has rejected them before, or has another system. */
export function findStartRisksAnywhere(
  entry: ClusterService,
  next: Service,
  keepsTask: boolean,
  cluster: Cluster,
): readonly Risk[] {
  const listNodeIds = () => findEligibleNodes(next, cluster.nodes).map(({ node }) => node.id)
  return [
    ...findRejection(entry, next, listNodeIds, keepsTask, cluster),
    ...findOtherSystem(entry, listNodeIds, cluster).map(guess),
  ]
}

/** Source: moby/swarmkit manager/orchestrator/global/global.go, which neither adds to nor updates a paused node. */
const listPausedNodes = ({ service, slots }: ClusterService, { nodeById }: Cluster): readonly string[] =>
  (service.mode.kind === 'global' ? slots : []).flatMap(({ liveTask }) => {
    const node = liveTask === null ? undefined : nodeById.get(liveTask.nodeId)
    return node?.node.availability === 'pause' ? [node.name] : []
  })

export function explainPace(
  { service }: ClusterService,
  tasks: number,
  { keepsSome, where = '' }: { readonly keepsSome: boolean; readonly where?: string },
): readonly Consequence[] {
  if (tasks === 0) return [info('No tasks to replace')]
  const isStartFirst = service.settings.updateConfig.order === 'start-first'
  const order = isStartFirst ? 'new task starts first' : 'old task stops first'
  return [
    info(
      `Replaces ${keepsSome ? 'up to ' : ''}${formatCount(tasks, 'task')}${where}${formatPace(service, tasks)} (${order})`,
    ),
    ...(isStartFirst
      ? [info(`Needs room for ${formatCount(countAtOnce(service, tasks), 'more task')} during the update`)]
      : []),
  ]
}

/** ` all at once`, ` 2 at a time, 10 s apart`; `''` for a single task. */
function formatPace(service: Service, tasks: number): string {
  if (tasks <= 1) return ''
  const together = countAtOnce(service, tasks)
  if (together === tasks) return ' all at once'
  const { delayMs } = service.settings.updateConfig
  const delay = delayMs === 0 ? '' : `, ${formatDelay(delayMs)} apart`
  return ` ${together === 1 ? 'one' : together} at a time${delay}`
}

/** The number of tasks that are replaced at the same time. */
const countAtOnce = ({ settings }: Service, tasks: number): number =>
  Math.min(settings.updateConfig.parallelism || tasks, tasks)

const formatDelay = (ms: number): string => (ms % MINUTE_MS === 0 ? `${ms / MINUTE_MS} min` : `${ms / SECOND_MS} s`)

/** Whether all running tasks of a server may stop at once. After an unfinished update, Swarm keeps those that match `next`. */
function stopsAllTasks(entry: ClusterService, next: Service): boolean {
  const { kind, running } = entry
  if (kind !== 'server' || running === 0 || next.settings.updateConfig.order === 'start-first') return false
  return countAtOnce(next, running) >= running && !returnsToRunningTask(entry, next)
}

/** Other ports replace all tasks, although no version shows them. */
function returnsToRunningTask({ service, slots }: ClusterService, next: Service): boolean {
  const { version } = next.template
  const keepsPorts = isSameSpec(specOf(service).EndpointSpec, specOf(next).EndpointSpec)
  if (version === service.template.version || !keepsPorts) return false
  return slots.some(({ runningTasks }) => runningTasks.some(task => task.template.version === version))
}

/** With a single task, an outage is unavoidable. With several tasks the settings cause it, which is rarely intended. */
function explainOutage(entry: ClusterService): Risk {
  const reason = entry.running === 1 ? 'its only running task stops first' : `all ${entry.running} tasks stop at once`
  const outage = guessOutage(entry)
  return guess({ ...outage, text: `${outage.text}: ${reason}` })
}

/** For an update that keeps the image of a version that has never been healthy. Plans then give no duration. */
function explainUnknownStart(
  entry: ClusterService,
  next: Service,
  stopsAll: boolean,
  cluster: Cluster,
): readonly Risk[] {
  const { service } = entry
  const dropsCheck = service.template.healthCheck !== null && next.template.healthCheck === null
  if (next.image !== service.image || dropsCheck || returnsToRunningTask(entry, next)) return []
  if (!hasNeverBeenHealthy(entry, cluster)) return []
  const describe = (weight: Risk['weight'], clause: string): Risk =>
    createClauseRisk(weight, 'unknown-start', service, clause)
  return stopsAll
    ? [describe('danger', 'its last working task may stop until the new one is healthy')]
    : [
        {
          ...describe('info', 'this version has never been healthy, so the time of its start is unknown'),
          isOngoing: true,
        },
      ]
}

/** Warns that an update starts a run at once, even if none was due. Only for services whose tasks are meant to end. */
export function explainNewRun(entry: ClusterService): readonly Risk[] {
  const { service, kind, running, desired } = entry
  if (!endsByItself(kind) || desired === 0) return []
  const { name } = service
  return [
    running === 0
      ? warning('runs-again', entry, `Runs ${name} again now`)
      : warning('stops-run', entry, `Stops the current run of ${name}, and starts a new one`),
  ]
}

/** The risk of the restart condition `any`. A worker that has exited with 0 looks like a migration that has finished. */
export function explainEndlessRuns(entry: ClusterService): readonly Risk[] {
  if (!endsByItself(entry.kind)) return []
  const clause = 'a migration or setup task would run again and again'
  return [{ ...warning('runs-endlessly', entry, capitalise(clause)), clause }]
}

function explainUpdatedRun(entry: ClusterService, next: Service): readonly Risk[] {
  const isNowRestarted = next.restartCondition === 'any' && entry.service.restartCondition !== 'any'
  const run = [...(isNowRestarted ? explainEndlessRuns(entry) : []), ...explainNewRun(entry)]
  const rollback = run.length === 0 ? null : explainRollbackOfRun(next)
  return rollback === null ? run : [...run, warning('undone-by-swarm', entry, rollback)]
}

/**
 * Swarm counts every task that ends within the monitor time as failed.
 * Source: moby/swarmkit manager/orchestrator/update/updater.go (Run: failureTriggersAction)
 */
export function explainRollbackOfRun({ settings: { updateConfig } }: Service): string | null {
  return updateConfig.failureAction === 'rollback'
    ? `Swarm rolls the update back if the task completes within ${formatDelay(updateConfig.monitorMs)}: set the failure action to continue`
    : null
}

function explainShortage(entry: ClusterService): readonly Risk[] {
  const { slots, isBelowTarget, running, desired } = entry
  const missing = slots.filter(slot => slot.downReason !== null)
  if (!isBelowTarget || (missing.length > 0 && missing.every(isRecycling))) return []
  const names = missing.map(({ name }) => name)
  const format = (max: number): string =>
    `Already below target: ${running} of ${desired} running${names.length === 0 ? '' : `, missing ${formatNames(names, max)}`}`
  const isOngoing =
    missing.length > 0 && missing.every(({ downReason }) => downReason?.kind === 'failing' && downReason.times > 1)
  return [{ ...warning('below-target', entry, format), size: desired - running, isOngoing }]
}

/**
 * Whether tasks are stopped. Tasks that keep failing run in one reading and not in the next, so the desired number of
 * tasks counts as well. `kept`: the number of tasks that stay.
 */
export const mayReplaceTasks = ({ running, desired }: ClusterService, kept = 0): boolean =>
  Math.max(running, desired) > kept
