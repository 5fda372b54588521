import { assertNever } from '../../basics/assert-never.ts'
import { type Clock, SYSTEM_CLOCK, withTimeout } from '../../basics/clock.ts'
import { LIMITS } from '../../basics/limits.ts'
import { runInSteps } from '../../basics/steps.ts'
import type { Engines } from '../../connections/engines.ts'
import type { Engine } from '../../engine/engine.ts'
import type { ConnectUnixSocket } from '../../engine/http/open-socket.ts'
import { NodeVolumeReader } from '../../engine/node-volume-reader.ts'
import type { NodeRule } from '../../engine/nodes/node-rules.ts'
import { askRegistries } from '../../engine/registry/ask-registries.ts'
import { type ReadLogin, readLogin as readDockerLogin } from '../../engine/registry/read-login.ts'
import { listFolder } from '../../files/list-folder.ts'
import type { Operation } from '../../operations/operation.ts'
import type { Outage } from '../../operations/what-if/outage.ts'
import { type StartPlanWorker, startWorker } from '../../planning/worker-calls.ts'
import { createWorkerPool } from '../../planning/worker-pool.ts'
import type { ApiReading } from '../../swarm/api/info.ts'
import type { Cluster } from '../../swarm/cluster/cluster.ts'
import { hasMovableVolume, withNodeVolumes } from '../../swarm/cluster/data/node-volumes.ts'
import { buildEarlyCluster } from '../../swarm/cluster/early-cluster.ts'
import { processReading } from '../../swarm/process-reading.ts'
import { listEarlierStates } from '../../swarm/snapshot/seen-state.ts'
import { readSnapshot } from '../../swarm/snapshot/snapshot.ts'
import type { Effect } from '../state/effect.ts'
import { resourceKey } from '../state/resource.ts'
import { createLogFollower, writeLogFile } from './follow-logs.ts'
import { lookUpReferences } from './look-up-references.ts'
import { performControl } from './perform-control.ts'
import type { NodePerformer } from './perform-nodes.ts'
import { performPlan } from './perform-plans.ts'
import { performImageLookup, performWithLogin, type RegistryContext } from './perform-registry.ts'
import { createSeek, type SeekableTimeline } from './perform-seek.ts'
import type { Event, Perform } from './program.ts'
import type { ProgramTerminal } from './terminal-port.ts'

type Dispatch = (event: Event) => void

export type PerformDependencies = {
  readonly clock?: Clock
  /** For looking at the past. */
  readonly timeline?: SeekableTimeline
  /** This and `startPlanWorker` are for a program that runs in one thread with its simulated swarm. */
  readonly connect?: ConnectUnixSocket
  readonly startPlanWorker?: StartPlanWorker
  /** For the commands that the user runs. */
  readonly environment?: NodeJS.ProcessEnv
  readonly readLogin?: ReadLogin
  readonly nodeRules?: readonly NodeRule[]
  /** Whether a reading needs the volumes of the connected engine. Left out: while a task can move away from one. */
  readonly needsVolumes?: ((cluster: Cluster) => boolean) | undefined
  /** For a copy, whose engines invent their volumes: those of the real swarm. */
  readonly nodeVolumes?: ApiReading['nodeVolumes']
  /** Shows the dashboard on a copy. Omitted by programs that cannot. */
  readonly playOutage?: (outage: Outage, reading: ApiReading) => Promise<void>
  /** Receives a message for the time after the last frame. */
  readonly warnAtExit?: (text: string) => void
}

const NO_TIMELINE: SeekableTimeline = {
  seek: () => 'No history yet',
  outline: () => ({ from: 0, to: 0, periods: [], events: [], clock: [] }),
  dropBefore: () => {},
}

/**
 * Performs the effects of the program, and dispatches the results as events. All calls to engines, files and the
 * terminal start here. After a change of the docker context, results from the old engines are dropped.
 */
export function createPerform(
  engines: Engines,
  terminal: ProgramTerminal,
  {
    clock = SYSTEM_CLOCK,
    timeline = NO_TIMELINE,
    connect,
    startPlanWorker = startWorker,
    environment = process.env,
    readLogin = (image, signal) => readDockerLogin(image, environment, signal),
    nodeRules: rules = [],
    needsVolumes = cluster => cluster.services.some(entry => hasMovableVolume(entry, cluster)),
    nodeVolumes,
    playOutage,
    warnAtExit = () => {},
  }: PerformDependencies = {},
): Perform {
  const pendingCalls = new Map<number, AbortController>()
  const logs = createLogFollower(clock)
  const workers = createWorkerPool(clock, startPlanWorker)
  const seek = createSeek(timeline)
  const volumes = new NodeVolumeReader(clock, nodeVolumes)
  let eventWatch: AbortController | null = null
  let commandPlan: AbortController | null = null
  let imageLookup: AbortController | null = null
  let nodes: Promise<NodePerformer> | null = null
  let contextChanges = 0
  let commandsOnLogin = 0
  const commandContext = { engines, environment, startPlanWorker }
  const registryContext = { engines, readLogin, clock }

  return async (effect, dispatchAlways) => {
    const contextAtStart = contextChanges
    const dispatch: Dispatch = event => {
      if (contextAtStart === contextChanges) dispatchAlways(event)
    }
    switch (effect.kind) {
      case 'read':
        return runAbortable(effect.requestId, signal => read(effect, signal, dispatch))
      case 'ping':
        return runAbortable(effect.requestId, signal =>
          ping(engines.at(effect.host), effect.requestId, signal, dispatch),
        )
      case 'abandon':
        return abandon(effect.requestId)
      case 'probe':
        return probe(engines.at(effect.host), effect.requestId, dispatch, clock)
      case 'find-hosts':
        engines.findHosts(effect.host, effect.managers, effect.isSimulated)
        return dispatch({ kind: 'hosts-found', connection: engines.connectionSettings() })
      case 'operate':
        return operate(effect, registryContext, dispatch)
      case 'look-up-image':
        return askRegistry(effect, dispatch)
      case 'check-images':
        return askRegistries(engines.at(effect.host), effect.images, clock, (image, status) =>
          dispatch({ kind: 'image-checked', image, status }),
        )
      case 'cancel-image-lookup':
        return imageLookup?.abort()
      case 'request-plan':
      case 'plan-maintenance':
      case 'what-if':
        return performPlan(effect, { workers, engines, clock }, dispatch)
      case 'cancel-plan':
        return workers.cancelPlan()
      case 'play-outage': {
        const reading = workers.readingOf(effect.host)
        const fail = ({ message }: Error) => dispatch({ kind: 'copy-ended', error: message })
        return reading && playOutage?.(effect.outage, reading).catch(fail)
      }
      // The dashboard on a copy handles this itself.
      case 'leave-copy':
        return
      case 'plan-command':
        return planCommand(effect, dispatch)
      case 'cancel-command-plan':
        return commandPlan?.abort()
      case 'run-command': {
        const { runUserCommand } = await import('./perform-commands.ts')
        const { requestId, operation } = effect
        const outcome = await runUserCommand(effect, commandContext, keepLoginUntil)
        return dispatch({ kind: 'operation-answered', requestId, operation, outcome })
      }
      case 'change-membership': {
        const { changeMembership } = await import('./perform-membership.ts')
        const { change } = effect
        return dispatch({ kind: 'membership-answered', change, error: await changeMembership(change, engines, clock) })
      }
      case 'watch':
        eventWatch?.abort()
        eventWatch = new AbortController()
        return watch(engines.at(effect.host), eventWatch.signal, dispatch)
      case 'unwatch':
        eventWatch?.abort()
        eventWatch = null
        return
      case 'look-at-simulation':
      case 'change-clock':
      case 'strike':
      case 'force-new-cluster':
        return performControl(effect, dispatch, clock, connect)
      case 'fetch':
        return fetchResource(engines.at(effect.host), effect, dispatch, clock)
      case 'read-usage':
      case 'read-health':
      case 'read-inventory':
      case 'read-containers':
      case 'list-images':
      case 'reach-task':
      case 'operate-on-node':
      case 'find-leave-route':
      case 'leave-swarm':
      case 'open-shell':
      case 'cancel-node-call':
      case 'copy-shell-command':
      case 'read-machine':
      case 'run-on-machine':
      case 'unlock-machine':
      case 'check-network':
      case 'stop-network-check':
        nodes ??= loadNodePerformer()
        return (await nodes).perform(effect, dispatch)
      case 'allow-logins':
        engines.allowLogins()
        return (await nodes)?.allowLogins()
      case 'log-in':
        if (!(await terminal.logIn?.(engines.listTerminalLogins()))) engines.allowLogins()
        return dispatch({ kind: 'login-ended' })
      case 'follow-logs':
        return logs.follow(engines.at(effect.host), effect, dispatch)
      case 'unfollow-logs':
        return logs.unfollow()
      case 'save-file': {
        const { file, lines } = effect
        return dispatch({ kind: 'file-saved', file, error: await writeLogFile(file, lines) })
      }
      case 'load-maintenance': {
        const { loadMaintenance } = await import('./maintenance-files.ts')
        const { clusterId, file, old } = effect
        return dispatch({ kind: 'maintenance-loaded', clusterId, ...(await loadMaintenance(file, old)) })
      }
      case 'find-awaited-manager': {
        const { findStoredManager } = await import('./maintenance-files.ts')
        const name = await findStoredManager(effect.folder, effect.host)
        return name === null ? undefined : dispatch({ kind: 'awaited-manager-found', name })
      }
      case 'save-maintenance': {
        const { saveMaintenance } = await import('./maintenance-files.ts')
        const { requestId, file, maintenance, isTakeover } = effect
        const error = await saveMaintenance(file, maintenance, isTakeover)
        return dispatch({ kind: 'maintenance-saved', requestId, error })
      }
      case 'remove-maintenance': {
        const { removeMaintenance } = await import('./maintenance-files.ts')
        return removeMaintenance(effect.file)
      }
      case 'seek':
        return seek(effect, dispatch)
      case 'forget':
        return timeline.dropBefore(effect.before)
      case 'list-contexts':
        return dispatch({ kind: 'contexts-listed', list: await engines.listContexts() })
      case 'change-context':
        return changeContext(effect, dispatchAlways)
      case 'copy':
        return dispatch({ kind: 'copied', isConfirmed: await terminal.copy(effect.text), notice: effect.notice })
      case 'ring':
        return terminal.ring()
      case 'open-elsewhere': {
        const problem = await terminal.open(effect.program, effect)
        return dispatch({ kind: 'program-closed', program: effect.program, problem })
      }
      case 'edit-spec': {
        const { editSpec } = await import('./perform-edit.ts')
        return dispatch({ kind: 'spec-edited', ...(await editSpec(effect, terminal)) })
      }
      case 'look-up-references': {
        const result = await lookUpReferences(engines.at(effect.host), effect.edit, clock)
        return dispatch({ kind: 'references-looked-up', requestId: effect.requestId, result })
      }
      case 'read-content':
      case 'look-up-secrets':
      case 'edit-config': {
        const { performSecretEffect } = await import('./perform-secrets.ts')
        return dispatch(await performSecretEffect(effect, { engines, terminal, clock }))
      }
      case 'list-folder':
        return dispatch({ ...effect, kind: 'folder-listed', names: await listFolder(effect.path) })
      case 'quit':
        stopWork()
        if (commandsOnLogin > 0)
          warnAtExit('waiting for a docker command that needs this ssh login; Ctrl+C interrupts it')
        return terminal.quit()
      default:
        return assertNever(effect)
    }
  }

  function stopWork(): void {
    logs.unfollow()
    workers.reset()
    imageLookup?.abort()
    commandPlan?.abort()
  }

  async function keepLoginUntil(whenEnded: Promise<unknown>): Promise<void> {
    engines.onClose(() => whenEnded)
    commandsOnLogin += 1
    await whenEnded
    commandsOnLogin -= 1
  }

  async function loadNodePerformer(): Promise<NodePerformer> {
    engines.onClose(async () => {
      await (await nodes)?.close()
      nodes = null
    })
    const { createNodePerformer } = await import('./perform-nodes.ts')
    return createNodePerformer(engines, terminal, { rules, environment }, { clock, connect, volumes, warnAtExit })
  }

  async function planCommand(effect: Effect & { kind: 'plan-command' }, dispatch: Dispatch): Promise<void> {
    commandPlan?.abort()
    commandPlan = new AbortController()
    const { signal } = commandPlan
    const { planUserCommand } = await import('./perform-commands.ts')
    const seenStates = workers.readingOf(effect.host)?.seenStates
    const result = await planUserCommand({ ...effect, seenStates, nodeVolumes: volumes.known }, commandContext, signal)
    if (!signal.aborted) dispatch({ kind: 'command-planned', requestId: effect.requestId, result })
  }

  async function askRegistry(effect: Effect & { kind: 'look-up-image' }, dispatch: Dispatch): Promise<void> {
    imageLookup?.abort()
    imageLookup = new AbortController()
    const { signal } = imageLookup
    const lookup = await performImageLookup(effect, registryContext, signal)
    if (!signal.aborted) dispatch({ kind: 'image-looked-up', requestId: effect.requestId, lookup })
  }

  /** Aborts the calls to the old engines, which would otherwise continue until they fail. */
  async function changeContext(
    { requestId, name }: Effect & { kind: 'change-context' },
    dispatchAlways: Dispatch,
  ): Promise<void> {
    const result = await engines.changeContext(name, () => {
      contextChanges += 1
      for (const call of pendingCalls.values()) call.abort()
      pendingCalls.clear()
      eventWatch?.abort()
      eventWatch = null
      stopWork()
      dispatchAlways({ kind: 'context-changed', requestId, connection: engines.connectionSettings() })
    })
    if (!result.ok) dispatchAlways({ kind: 'context-refused', requestId, text: result.text })
  }

  /** A reading and the pings that check on it have the same request ID, and are aborted together. */
  async function runAbortable(requestId: number, call: (signal: AbortSignal) => Promise<void>): Promise<void> {
    const controller = pendingCalls.getOrInsertComputed(requestId, () => new AbortController())
    await call(controller.signal)
  }

  function abandon(requestId: number): void {
    // The reason saves time: without one, `abort` creates an exception with a stack for each reading.
    pendingCalls.get(requestId)?.abort('abandoned')
    pendingCalls.delete(requestId)
  }

  async function read(effect: Effect & { kind: 'read' }, signal: AbortSignal, dispatch: Dispatch): Promise<void> {
    const { requestId, host, scope, clusterOptions, sharedPaths, restartedTaskIds, wantsEarlyReading } = effect
    const engine = engines.at(host)
    const startedAt = clock.monotonicNow()
    const showEarlyReading = (reading: ApiReading) =>
      dispatch({
        kind: 'early-reading-received',
        requestId,
        cluster: buildEarlyCluster(readSnapshot(reading), clusterOptions.zoneLabel),
      })
    const answer = await engine.readSwarm(
      signal,
      () => dispatch({ kind: 'reading-progressed', requestId }),
      scope,
      wantsEarlyReading ? showEarlyReading : undefined,
    )
    const roundTripMs = clock.monotonicNow() - startedAt
    if (signal.aborted) return
    if (!answer.ok) {
      // Ends the ping that checks on this reading.
      abandon(requestId)
      const { problem, waitedMs } = answer
      return dispatch({ kind: 'reading-failed', requestId, host, problem, ...(waitedMs !== undefined && { waitedMs }) })
    }
    const { value, tasksAgeMs = 0 } = answer
    const swarm = { ...value, ...(sharedPaths && { sharedPaths }), ...(restartedTaskIds && { restartedTaskIds }) }
    const { cluster, previous } = await runInSteps(processReading(addVolumes(swarm), clusterOptions), clock)
    const { self, isSimulatedCopy } = cluster.snapshot
    // Before the reading is reported, so that no event and no alert claims that a shared volume has stayed behind.
    if (!signal.aborted && !isSimulatedCopy && needsVolumes(cluster)) await volumes.readConnected(self.nodeId, engine)
    if (signal.aborted) return
    abandon(requestId)
    const reading = addVolumes(swarm)
    const processed = { cluster: withNodeVolumes(cluster, volumes.known), previous }
    workers.setReading(host, { ...reading, seenStates: listEarlierStates(processed.cluster.snapshot.tasks) })
    dispatch({ kind: 'reading-received', requestId, host, reading, roundTripMs, tasksAgeMs, processed })
  }

  function addVolumes(reading: ApiReading): ApiReading {
    return volumes.known === undefined ? reading : { ...reading, nodeVolumes: volumes.known }
  }
}

async function ping(engine: Engine, requestId: number, signal: AbortSignal, dispatch: Dispatch): Promise<void> {
  const answer = await engine.ping(signal)
  if (signal.aborted) return
  if (answer.ok) dispatch({ kind: 'ping-answered', requestId })
  else dispatch({ kind: 'ping-failed', requestId, problem: answer.problem })
}

async function probe(engine: Engine, requestId: number, dispatch: Dispatch, clock: Clock): Promise<void> {
  const { pingAfterMs, pingTimeoutMs } = engine.timeouts
  const answer = await withTimeout(clock, pingAfterMs + pingTimeoutMs, signal => engine.readSwarm(signal, () => {}))
  if (answer.ok) dispatch({ kind: 'probe-answered', requestId, clusterId: answer.value.info.Swarm?.Cluster?.ID ?? '' })
  else dispatch({ kind: 'probe-failed', requestId, problem: answer.problem })
}

async function operate(
  { requestId, host, operation }: Effect & { kind: 'operate' },
  context: RegistryContext,
  dispatch: Dispatch,
): Promise<void> {
  const answer = await withTimeout(context.clock, maxDurationOf(operation), signal =>
    'resolution' in operation && operation.resolution.sendsLogin
      ? performWithLogin(host, operation, context, signal)
      : context.engines.at(host).performOperation(operation, signal),
  )
  if (answer.ok) dispatch({ kind: 'operation-answered', requestId, operation, outcome: answer.value })
  else dispatch({ kind: 'operation-failed', requestId, operation, problem: answer.problem })
}

const maxDurationOf = (operation: Operation): number =>
  operation.kind === 'remove-node' || 'stack' in operation ? LIMITS.callsMs.removal : LIMITS.callsMs.operation

async function fetchResource(
  engine: Engine,
  { requestId, ref, known }: Effect & { kind: 'fetch' },
  dispatch: Dispatch,
  clock: Clock,
): Promise<void> {
  const answer = await withTimeout(clock, LIMITS.callsMs.fetch, signal => engine.fetchResource(ref, signal, known))
  const key = resourceKey(ref)
  if (answer.ok) dispatch({ kind: 'fetched', key, requestId, value: answer.value })
  else dispatch({ kind: 'fetch-failed', key, requestId, problem: answer.problem })
}

function watch(engine: Engine, signal: AbortSignal, dispatch: Dispatch): Promise<void> {
  return new Promise(resolve => {
    signal.addEventListener('abort', () => resolve(), { once: true })
    engine.watchEvents(
      signal,
      () => dispatch({ kind: 'swarm-event-received' }),
      () => {
        dispatch({ kind: 'watch-ended' })
        resolve()
      },
    )
  })
}
