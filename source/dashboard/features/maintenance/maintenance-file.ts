import { createHash } from 'node:crypto'
import { createSwarmBaseline } from '../../../operations/maintenance/find-changes.ts'
import { notify, withSwarm } from '../../state/change-state.ts'
import { type Step, stay } from '../../state/effect.ts'
import type { MaintenanceRun, StoredMaintenance } from '../../state/maintenance.ts'
import type { State } from '../../state/state.ts'
import { goTo } from '../navigation/views.ts'
import { createMaintenanceRun, setMaintenanceRun } from './maintenance-run.ts'

/**
 * The path of a cluster's maintenance file. `null` for our own simulation, which ends with the program, and for an
 * invalid cluster ID, which must not become part of a path.
 *
 * Each scenario has its own file, because it can have the cluster ID of another scenario, or of the swarm that it copies.
 */
export function maintenanceFileOf(state: State, clusterId: string, scenario = identifyScenario(state)): string | null {
  const { stateFolder, source } = state.settings
  if (stateFolder === undefined || source.kind === 'simulator' || !/^[A-Za-z0-9_-]{1,64}$/.test(clusterId)) return null
  const suffix = scenario === '' ? '' : `_${createHash('sha256').update(scenario).digest('hex').slice(0, 12)}`
  return `${stateFolder}/maintenance-${clusterId}${suffix}.json`
}

/** `''` for a real swarm. */
function identifyScenario({ swarm }: State): string {
  const { scenario = '', scenarioId } = swarm.reading?.cluster.snapshot ?? {}
  return scenario === '' ? '' : `${scenario} ${scenarioId}`
}

/** How often the progress of another session is read. */
const POLL_INTERVAL_MS = 5_000

/** Loads the file once the cluster is known, and repeatedly while another session runs the maintenance. */
export function loadMaintenanceIfDue(state: State): Step {
  const cluster = state.swarm.reading?.cluster
  const { maintenance } = state.swarm
  const isFollowed = maintenance.run?.phase === 'elsewhere' && state.now >= maintenance.requestedAt + POLL_INTERVAL_MS
  if (cluster === undefined || cluster.snapshot.clusterId === '') return findAwaitedManagerIfDue(state)
  const { clusterId, isSimulatedCopy } = cluster.snapshot
  const scenario = identifyScenario(state)
  const isSameScenario = (maintenance.scenario ?? scenario) === scenario
  if (maintenance.requestedClusterId === clusterId && isSameScenario && !isFollowed) return stay(state)
  const file = maintenanceFileOf(state, clusterId)
  const oldFile = scenario === '' || isSimulatedCopy ? null : maintenanceFileOf(state, clusterId, '')
  const old = oldFile === null ? {} : { old: { file: oldFile, swarm: createSwarmBaseline(cluster) } }
  const run = isSameScenario ? maintenance.run : null
  return {
    state: withSwarm(state, {
      maintenance: { ...maintenance, run, scenario, requestedClusterId: clusterId, requestedAt: state.now },
    }),
    effects: file === null ? [] : [{ kind: 'load-maintenance', clusterId, file, ...old }],
  }
}

/** Without a reading, the cluster and its file are unknown. A maintenance may be the reason why there is none. */
function findAwaitedManagerIfDue(state: State): Step {
  const { stateFolder: folder, source, hosts } = state.settings
  const { maintenance, polling } = state.swarm
  const hasFailed = polling.link.kind === 'failed' || polling.link.kind === 'no-leader'
  if (!hasFailed || folder === undefined || source.kind !== 'engine' || maintenance.awaitedManager !== undefined)
    return stay(state)
  return {
    state: setAwaitedManager(state, ''),
    effects: [{ kind: 'find-awaited-manager', folder, host: hosts[0] ?? '' }],
  }
}

export const setAwaitedManager = (state: State, awaitedManager: string): State =>
  withSwarm(state, { maintenance: { ...state.swarm.maintenance, awaitedManager } })

/**
 * Shows an unfinished maintenance at once, so that the user can continue it. `fileError`: a sentence about an invalid
 * file.
 */
export function onMaintenanceLoaded(
  state: State,
  clusterId: string,
  found: StoredMaintenance | null,
  fileError: string | null,
): State {
  const { maintenance: previous } = state.swarm
  if (previous.requestedClusterId !== clusterId) return state
  if (fileError !== null)
    return notify(withSwarm(state, { maintenance: { ...previous, fileError } }), 'warning', fileError)
  if (previous.run?.phase === 'elsewhere') return followOtherSession(state, previous.run, found)
  const isBusy = previous.run !== null && previous.run.phase !== 'proposed'
  if (found === null || found.maintenance.clusterId !== clusterId || isBusy) return state
  const { maintenance, otherSession } = found
  const phase = otherSession === '' ? 'found' : 'elsewhere'
  const run = { ...createMaintenanceRun(maintenance, phase, state.now), otherSession }
  const text =
    otherSession === ''
      ? 'Found an unfinished maintenance. Check it, then continue or abort.'
      : `${otherSession} is running this maintenance`
  return notify(goTo(setMaintenanceRun(state, run), { kind: 'maintenance' }), 'warning', text)
}

/**
 * Shows the progress of the other session. If that session has ended, the user can continue its maintenance. Without a
 * file, the maintenance has finished.
 */
function followOtherSession(state: State, run: MaintenanceRun, found: StoredMaintenance | null): State {
  if (found === null)
    return notify(setMaintenanceRun(state, null), 'info', 'The maintenance of the other session has finished')
  const { maintenance, otherSession } = found
  if (otherSession !== '') return setMaintenanceRun(state, { ...run, maintenance, otherSession })
  const interrupted = { ...createMaintenanceRun(maintenance, 'found', state.now), otherSession }
  return notify(
    setMaintenanceRun(state, interrupted),
    'warning',
    `${run.otherSession} is gone. Check its maintenance, then continue or abort.`,
  )
}
