import type { NodeAvailability } from '../../swarm/rules/node-spec.ts'
import { DEFAULT_DATA_PATH_PORT } from '../../swarm/rules/overlay.ts'
import { type ClusterSpec, type KeyRotation, mergeClusterSpec, updateCluster } from '../control-api/cluster.ts'
import { unlockSwarm } from '../machines.ts'
import {
  addDefaultManagerPort,
  checkListenAddress,
  chooseAdvertiseAddress,
  chooseManagerPort,
  DEFAULT_MANAGER_PORT,
} from '../membership/addresses.ts'
import { forkSwarm, longestStopMs } from '../membership/force-new-cluster.ts'
import { type InitSwarmOptions, initSwarm } from '../membership/join.ts'
import { deleteUnusedMembership, failLockedRestart, leaveSwarm } from '../membership/leave.ts'
import { canCommit, reachLeader } from '../raft.ts'
import { type Answer, granted, refused } from '../state/answer.ts'
import type { RouteResult } from '../state/call.ts'
import type { Machine } from '../state/machine.ts'
import { DEFAULT_CLUSTER_SPEC, DEFAULT_SUBNET_SIZE, readTokenDigest } from '../state/new-swarm.ts'
import { swarmOf } from '../state/world.ts'
import { beginJoin } from './join.ts'
import { checkManager, isManagerReady, NOT_A_MANAGER, SWARM_LOCKED } from './leader.ts'
import { type Call, type ClusterCall, readBody, readBoolean, readLooseBoolean, readVersion } from './request.ts'
import { clusterSpecShape, initRequestShape, joinRequestShape, unlockRequestShape } from './request-shapes.ts'
import { EMPTY_RESULT, errorResult, jsonResult, toResult } from './result.ts'
import { renderCluster } from './swarm-info.ts'

const LEAVE_MS = 700
const COUNT_TIMEOUT_MS = 5_000
const UNLOCK_MS = 300
const INIT_MS = 600
const DATA_PATH_PORTS = { from: 1_024, to: 49_151 } as const
const MAX_SUBNET_SIZE = 29

/* Source: moby/moby daemon/server/router/swarm/cluster_routes.go */

export function inspectSwarm({ world, swarm }: ClusterCall): RouteResult {
  const { worker, manager } = swarm.cluster.joinTokens
  return jsonResult({ ...renderCluster(world, swarm), JoinTokens: { Worker: worker, Manager: manager } })
}

export function getUnlockKey({ swarm }: ClusterCall): RouteResult {
  return jsonResult({ UnlockKey: swarm.cluster.unlockKey })
}

export function postSwarmUpdate(call: ClusterCall): RouteResult {
  const body = readBody(call, 'Spec', clusterSpecShape)
  if (!body.ok) return toResult(body)
  const version = readVersion(call, 'swarm')
  if (!version.ok) return toResult(version)
  const rotation = readRotation(call)
  if (!rotation.ok) return toResult(rotation)
  return toResult(updateCluster(call.world, call.swarm, version.value, body.value, rotation.value), () => EMPTY_RESULT)
}

/**
 * A manager can force a new cluster: it continues alone with its copy of the swarm. Any other machine must not be in a
 * swarm.
 *
 * Source: moby/moby daemon/cluster/swarm.go (Init, Join)
 */
export function postSwarmInit(call: Call): RouteResult {
  const { world, machine } = call
  const body = readBody(call, 'InitRequest', initRequestShape)
  if (!body.ok) return toResult(body)
  const isForced = isInSwarm(machine) && body.value.ForceNewCluster === true
  if (isInSwarm(machine) && !isForced) return errorResult(503, ALREADY_IN_SWARM)
  if (isForced && !isManagerReady(machine)) return errorResult(503, NOT_A_MANAGER)
  const options = readInitOptions(machine, body.value)
  if (!options.ok) return toResult(options)
  if (machine.unusedMembership !== undefined) return refuseLockedFiles(call, body.value.ForceNewCluster === true)
  const swarm = swarmOf(world, machine)
  if (isForced && swarm !== undefined && swarm.cluster.unlockKey !== '') {
    failLockedRestart(world, swarm, machine)
    return errorResult(503, SWARM_LOCKED)
  }
  if (isForced) {
    const nodeId = machine.membership?.nodeId
    return { kind: 'delayed', delayMs: forkSwarm(world, machine), result: jsonResult(nodeId) }
  }
  initSwarm(world, machine, options.value)
  return { kind: 'delayed', delayMs: INIT_MS, result: jsonResult(machine.membership?.nodeId) }
}

export function postSwarmJoin(call: Call): RouteResult {
  const { world, machine } = call
  const body = readBody(call, 'JoinRequest', joinRequestShape)
  if (!body.ok) return toResult(body)
  if (isInSwarm(machine)) return errorResult(503, ALREADY_IN_SWARM)
  const { ListenAddr = '', AdvertiseAddr = '', RemoteAddrs = [], JoinToken = '', Availability = '' } = body.value
  const listen = checkListenAddress(ListenAddr)
  if (!listen.ok) return toResult(listen)
  const [remote] = RemoteAddrs
  if (remote === undefined) return errorResult(400, 'at least 1 RemoteAddr is required to join')
  if (remote === '') return errorResult(400, 'invalid remoteAddr "": invalid empty address')
  const availability = readAvailability(Availability)
  if (!availability.ok) return toResult(availability)
  if (readTokenDigest(JoinToken) === null) return errorResult(500, 'invalid join token')
  if (machine.unusedMembership !== undefined) return refuseLockedFiles(call, false)
  // Without a valid address to advertise, the managers use the address that the connection comes from.
  const advertised = chooseAdvertiseAddress(machine, AdvertiseAddr)
  return beginJoin(world, machine, {
    remoteAddress: addDefaultManagerPort(remote),
    token: JoinToken,
    availability: availability.value,
    advertiseAddress: advertised.ok ? advertised.value : '',
    managerPort: chooseManagerPort(ListenAddr, AdvertiseAddr),
  })
}

/** The engine finds the encrypted files of its former swarm. It keeps them only for a forced new cluster. */
function refuseLockedFiles({ world, machine }: Call, isForced: boolean): RouteResult {
  if (!isForced) deleteUnusedMembership(world, machine)
  return errorResult(503, SWARM_LOCKED)
}

/**
 * Before a manager refuses to leave, it requests the number of managers from the leader. Without a leader, that request
 * has to time out first.
 */
export function postSwarmLeave(call: Call): RouteResult {
  const { world, machine } = call
  const stopMs = LEAVE_MS + longestStopMs(machine)
  const hasNoLeader = isManagerReady(machine) && ['none', 'silent'].includes(reachLeader(world, machine).kind)
  const answer = leaveSwarm(world, machine, readLooseBoolean(call, 'force'))
  if (answer.ok) return { kind: 'delayed', delayMs: stopMs, result: EMPTY_RESULT }
  return hasNoLeader ? { kind: 'delayed', delayMs: COUNT_TIMEOUT_MS, result: toResult(answer) } : toResult(answer)
}

/** The call ends when the manager has a leader. Leaves out: a real engine waits for that without a time limit. */
export function postSwarmUnlock(call: Call): RouteResult {
  const { world, machine, waitPhase } = call
  if (waitPhase !== 'fresh') return waitPhase === 'over' ? EMPTY_RESULT : awaitLeader(call)
  const body = readBody(call, 'UnlockRequest', unlockRequestShape)
  if (!body.ok) return toResult(body)
  if (machine.membership?.state !== 'locked') {
    const manager = checkManager(world, machine)
    return toResult(manager.ok ? refused(409, 'swarm is not locked') : manager)
  }
  const unlocked = unlockSwarm(world, machine, body.value.UnlockKey ?? '')
  return toResult(unlocked, () => awaitLeader(call))
}

function awaitLeader({ world, machine }: Call): RouteResult {
  const swarm = swarmOf(world, machine)
  return swarm !== undefined && canCommit(world, swarm)
    ? { kind: 'delayed', delayMs: UNLOCK_MS, result: EMPTY_RESULT }
    : { kind: 'wait', waitsFor: { kind: 'leader' } }
}

function readRotation(call: Call): Answer<KeyRotation> {
  const invalid = ROTATION_PARAMETERS.find(name => !readBoolean(call, name).ok)
  if (invalid !== undefined) return refused(400, `invalid value for ${invalid}: ${call.query.get(invalid)}`)
  const [workerToken = false, managerToken = false, unlockKey = false] = ROTATION_PARAMETERS.map(name => {
    const flag = readBoolean(call, name)
    return flag.ok && flag.value
  })
  return granted({ workerToken, managerToken, unlockKey })
}

const ROTATION_PARAMETERS = ['rotateWorkerToken', 'rotateManagerToken', 'rotateManagerUnlockKey']

type InitRequest = NonNullable<ReturnType<typeof initRequestShape>>

const ALREADY_IN_SWARM =
  'This node is already part of a swarm. Use "docker swarm leave" to leave this swarm and join another one.'

function isInSwarm({ membership, pendingJoin }: Machine): boolean {
  return membership !== null || pendingJoin !== undefined
}

function readInitOptions(machine: Machine, request: InitRequest): Answer<InitSwarmOptions> {
  const listen = checkListenAddress(request.ListenAddr ?? '')
  if (!listen.ok) return listen
  const spec = mergeClusterSpec(DEFAULT_CLUSTER_SPEC, request.Spec)
  if (!spec.ok) return spec
  const advertised = chooseAdvertiseAddress(machine, request.AdvertiseAddr ?? '')
  if (!advertised.ok) return advertised
  const { DefaultAddrPool = [], SubnetSize = DEFAULT_SUBNET_SIZE, DataPathPort = DEFAULT_DATA_PATH_PORT } = request
  if (SubnetSize > MAX_SUBNET_SIZE) return refused(500, `subnet size is out of range: ${SubnetSize}`)
  const badPool = DefaultAddrPool.find(pool => !/^(\d{1,3}\.){3}\d{1,3}\/\d{1,2}$/.test(pool.trim()))
  if (badPool !== undefined) {
    return refused(500, `invalid base pool ${badPool}: invalid CIDR address: ${badPool}`)
  }
  if (DataPathPort < DATA_PATH_PORTS.from || DataPathPort > DATA_PATH_PORTS.to) {
    const { from, to } = DATA_PATH_PORTS
    return refused(400, `Datapath port number is not in valid range (${from}-${to}) : ${DataPathPort}`)
  }
  const availability = readAvailability(request.Availability ?? '')
  if (!availability.ok) return availability
  const managerPort = chooseManagerPort(request.ListenAddr ?? '', request.AdvertiseAddr ?? '')
  const isLocked = request.AutoLockManagers === true || spec.value.EncryptionConfig?.AutoLockManagers === true
  return granted({
    availability: availability.value,
    ...(advertised.value !== machine.address && { advertiseAddress: advertised.value }),
    ...(managerPort !== DEFAULT_MANAGER_PORT && { managerPort }),
    isLocked,
    cluster: {
      spec: withAutolock(spec.value, isLocked),
      defaultAddressPool: DefaultAddrPool.map(pool => pool.trim()),
      subnetSize: SubnetSize,
      dataPathPort: DataPathPort,
    },
  })
}

function withAutolock(spec: ClusterSpec, AutoLockManagers: boolean): ClusterSpec {
  return { ...spec, EncryptionConfig: { AutoLockManagers } }
}

function readAvailability(text: string): Answer<NodeAvailability> {
  const word = text.toLowerCase()
  if (word === '' || word === 'active') return granted('active')
  if (word === 'pause' || word === 'drain') return granted(word)
  return refused(500, `invalid Availability: ${JSON.stringify(text)}`)
}
