import { decodeUrlPart } from '../../basics/text.ts'
import { type CommandPlan, judgePlan } from '../../operations/commands/command-plan.ts'
import { findService } from '../../simulator/control-api/find.ts'
import type { StoredService } from '../../simulator/state/objects.ts'
import { seedRandom } from '../../simulator/state/random.ts'
import type { ApiReading } from '../../swarm/api/info.ts'
import { hasCopyLabel } from '../../swarm/snapshot/snapshot.ts'
import type { InitialSwarm } from '../initial-swarm.ts'
import { readCopy, readUpdateState } from '../read-copy.ts'
import { FIRST_SEED, limitRuns, sampleRuns } from '../sample-runs.ts'
import { findWorsenedCases } from '../what-if/compare-cases.ts'
import { buildCommandPlan, type CommandEnd } from './build-command-plan.ts'
import { type CommandRun, type CopyAnswer, type CopyRequest, startCommandTrial } from './command-trial.ts'
import { addRacedNodes } from './race-for-nodes.ts'
import { toRealAnswer, toSimulatedRequest, withJson } from './translate-api.ts'
import { keepUnrecorded, markUnrecorded } from './unrecorded-settings.ts'
import { recordWrite, replayWrites, routeOf, type Write } from './writes.ts'

/** Adds the outages that the command makes worse to its plan. */
export type WhatIfOptions = { readonly zoneLabel: string }

/** The copy of a swarm on which a command runs. */
export type CommandCopy = {
  /** Returns null if the command has to be stopped: it waits for something that does not happen. */
  readonly answer: (request: CopyRequest) => CopyAnswer | null
  /** Lets the swarm settle after the end of the command, and compares it with the reading. */
  readonly finish: (end: CommandEnd, whatIf?: WhatIfOptions) => CommandPlan
  readonly writes: readonly Write[]
}

/** Simulated time stands still while the command works. If the command waits for the swarm, the swarm settles at once. */
export function openCommandCopy(original: InitialSwarm): CommandCopy {
  const initial = hasCopyLabel(original.reading.info.Labels) ? markUnrecorded(original) : original
  const trial = startCommandTrial(initial, FIRST_SEED)
  const { swarm } = trial.copy
  const writes: Write[] = []
  /** How often each path was read since the last write. */
  const reads = new Map<string, number>()
  const sentServiceIds = new Set<string>()
  /** The services whose progress the docker CLI has shown. */
  const watchedIds = new Set<string>()
  let isSettled = true

  return {
    writes,
    answer: request => {
      const answer = request.method === 'GET' || request.method === 'HEAD' ? read(request) : write(request)
      return answer === null ? null : toRealAnswer(request, answer, initial.reading)
    },
    finish,
  }

  function write(request: CopyRequest): CopyAnswer {
    const stored = findServiceOf(request)?.spec ?? {}
    const { body, uncompared } = keepUnrecorded(request, stored)
    const recorded = recordWrite(trial, toSimulatedRequest({ ...request, body }, stored.TaskTemplate?.LeftOut), writes)
    writes.push({ ...recorded.write, sentBody: request.body, uncompared })
    sentServiceIds.add(recorded.write.id)
    reads.clear()
    return recorded.answer
  }

  function read(request: CopyRequest): CopyAnswer | null {
    const watchedId = findWatchedService(request)
    if (watchedId !== null) watchedIds.add(watchedId)
    const repeats = POLLED_ROUTE.test(routeOf(request)) ? (reads.get(request.path) ?? 0) : 0
    reads.set(request.path, repeats + 1)
    if (writes.length > 0 && (watchedId !== null || repeats > 0)) isSettled &&= trial.settle()
    const makesNoProgress = repeats > 0 && (!isSettled || (watchedId !== null && trial.isBehind(watchedId)))
    if (makesNoProgress || repeats >= MAX_POLLS) {
      isSettled &&= !makesNoProgress && !trial.isBehind()
      if (!isSettled) trial.waitUntilLimit()
      return null
    }
    const answer = trial.send(request)
    return watchedId === null || !isDone(watchedId)
      ? answer
      : withJson(answer, service => ({ ...service, UpdateStatus: { State: 'completed' } }))
  }

  /** Without the status `completed`, the CLI would watch the running tasks for five real seconds or more. */
  function isDone(serviceId: string): boolean {
    const { updateStatus, previous } = swarm.services[serviceId] ?? {}
    // Swarm's own rollback drops the previous spec. A requested one keeps it.
    const isRolledBackAsAsked = updateStatus?.state === 'rollback_completed' && previous !== null
    const isPausedByCompletion = readUpdateState(trial.copy, serviceId) !== updateStatus?.state
    return !trial.isBehind(serviceId) && (updateStatus == null || isRolledBackAsAsked || isPausedByCompletion)
  }

  /**
   * The ID of the service whose progress the docker CLI shows; null for other requests. After a change without
   * `--detach`, the CLI inspects the service until it has converged.
   * Source: docker/cli cli/command/service/progress/progress.go (ServiceProgress)
   */
  function findWatchedService(request: CopyRequest): string | null {
    const id = findServiceOf(request)?.id ?? null
    return id !== null && sentServiceIds.has(id) ? id : null
  }

  function findServiceOf(request: CopyRequest): StoredService | null {
    const [, term] = /^\/services\/([^/]+)(?:\/update)?$/.exec(routeOf(request)) ?? []
    const found = term === undefined ? null : findService(swarm, decodeUrlPart(term))
    return found?.ok ? found.value : null
  }

  function finish(end: CommandEnd, whatIf?: WhatIfOptions): CommandPlan {
    const { maxRuns, maxRepeats } = limitRuns(initial.reading)
    // The first replay has a fixed order, so that the plan does not depend on the order that the CLI has drawn.
    const replayed = isSettled && maxRuns > 0 ? replay(FIRST_SEED) : null
    isSettled &&= replayed !== null || trial.settle()
    const first = replayed ?? trial.result()
    const affordable = isSettled ? Math.floor(STEPS_FOR_REPLAYS / Math.max(1, first.stepCount)) : 0
    const replays = Math.min(maxRuns, MAX_REPLAYS, affordable)
    const [shown, ...others] = sampleRuns(first, replay, { maxRuns: replays, maxRepeats })
    const runs = [addRacedNodes(shown), ...others.map(addRacedNodes)] as const
    const [{ copy }] = runs
    const baseline = copy.isIdle ? null : runWithoutCommand(copy.world.now)
    const { sharedPaths = [] } = initial.reading
    const { nodeVolumes = initial.reading.nodeVolumes } = end
    const reading = { ...initial.reading, nodeVolumes }
    const plan = buildCommandPlan({
      reading,
      runs,
      baseline,
      writes,
      watchedIds,
      isSettled,
      isSampled: replays > 0,
      end,
    })
    if (whatIf === undefined) return plan
    if (judgePlan(plan) === 'failed' || plan.quorum.after.canLose < 0 || copy.swarm.raft.leaderId === '')
      return { ...plan, whatIf: null }
    const readRun = (run: CommandRun): ApiReading => ({ ...readCopy(run.copy), sharedPaths, nodeVolumes })
    const after = [readRun(runs[0]), ...others.slice(0, MAX_OTHER_PLACEMENTS).map(readRun)] as const
    const before = baseline === null ? reading : readRun(baseline)
    return { ...plan, whatIf: findWorsenedCases(before, after, whatIf.zoneLabel) }
  }

  function replay(seed: number): CommandRun | null {
    const other = startCommandTrial(initial, seed)
    const random = seed === FIRST_SEED ? null : seedRandom(seed)
    return replayWrites(other, writes, random) && other.settle() ? other.result() : null
  }

  function runWithoutCommand(untilMs: number): CommandRun {
    const other = startCommandTrial(initial, FIRST_SEED)
    other.wait(untilMs)
    return other.result()
  }
}

/** The docker CLI reads these again and again while it waits: for a service, a removed stack or a new root CA. */
const POLLED_ROUTE = /^\/(?:services|tasks|swarm)\b/
/** About 30 s. A CLI that polls longer waits for something that does not happen on the copy. */
const MAX_POLLS = 150
/** Together about half a second. */
const STEPS_FOR_REPLAYS = 12_000
const MAX_REPLAYS = 30
const MAX_OTHER_PLACEMENTS = 7
