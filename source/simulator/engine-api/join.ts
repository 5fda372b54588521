import { assertNever } from '../../basics/assert-never.ts'
import type { NodeRole } from '../../swarm/rules/node-spec.ts'
import { advertisedAddress, DEFAULT_MANAGER_PORT, matchesManagerPort } from '../membership/addresses.ts'
import { joinSwarm } from '../membership/join.ts'
import { canCommit, canReachMember, findLeader, isManagerRunning } from '../raft.ts'
import { refused, refusedBySwarm } from '../state/answer.ts'
import type { RouteResult } from '../state/call.ts'
import type { Machine, PendingJoin } from '../state/machine.ts'
import { readTokenDigest } from '../state/new-swarm.ts'
import { digestCertificate } from '../state/root-certificate.ts'
import type { Swarm } from '../state/swarm.ts'
import { setTimer } from '../state/timers.ts'
import { linkBetween, swarmOf, type World } from '../state/world.ts'
import { NO_LEADER } from './leader.ts'
import { EMPTY_RESULT, errorResult, toResult } from './result.ts'

const RETRY_MS = 2_000
const MAX_ATTEMPTS = 5
const TIMEOUT_MS = 20_000
/** Time until the agent has registered. A manager also joins the raft. */
const JOIN_MS = { worker: 160, manager: 750 } as const

const TIMED_OUT =
  'Timeout was reached before node joined. The attempt to join the swarm will continue in the background. Use the "docker info" command to see the current swarm status of your node.'

/**
 * Starts a join. A refused join is tried five times. An unanswered join is retried forever, and the API call fails
 * after 20 seconds. The returned result is the answer of the call, unless `retryJoin` replaces it before it is due.
 *
 * Source: moby/moby daemon/cluster/swarm.go (Join), moby/swarmkit ca/certificates.go (GetRemoteCA,
 * GetRemoteSignedCertificate)
 */
export function beginJoin(
  world: World,
  machine: Machine,
  request: Omit<PendingJoin, 'serial' | 'attempts'>,
): RouteResult {
  const joining = { ...request, serial: world.timerSerial, attempts: 1 }
  const attempt = tryJoin(world, machine, joining)
  switch (attempt.kind) {
    case 'accepted':
      return { kind: 'delayed', delayMs: acceptJoin(world, machine, joining, attempt), result: EMPTY_RESULT }
    case 'refused':
      retryLater(world, machine, joining)
      return { kind: 'delayed', delayMs: MAX_ATTEMPTS * RETRY_MS, result: attempt.result }
    case 'silent':
      retryLater(world, machine, joining)
      return { kind: 'delayed', delayMs: TIMEOUT_MS, result: errorResult(503, TIMED_OUT) }
    default:
      return assertNever(attempt)
  }
}

export function retryJoin(world: World, name: string, serial: number): void {
  const machine = world.machines[name]
  const joining = machine?.pendingJoin
  if (machine === undefined || joining?.serial !== serial) return
  delete machine.pendingJoin
  if (machine.power !== 'on') return
  const attempt = tryJoin(world, machine, joining)
  if (attempt.kind === 'accepted') {
    answerPendingJoin(world, machine, acceptJoin(world, machine, joining, attempt), EMPTY_RESULT)
  } else if (attempt.kind === 'silent' || joining.attempts < MAX_ATTEMPTS) {
    joining.attempts++
    retryLater(world, machine, joining)
  } else answerPendingJoin(world, machine, 0, attempt.result)
}

function retryLater(world: World, machine: Machine, joining: PendingJoin): void {
  machine.pendingJoin = joining
  setTimer(world, RETRY_MS, { kind: 'join', machine: machine.name, serial: joining.serial })
}

/** Answers a machine's pending call of `POST /swarm/join` with this result after `delayMs`. */
function answerPendingJoin(world: World, machine: Machine, delayMs: number, result: RouteResult): void {
  const call = Object.values(world.pendingCalls).find(({ request }) => {
    const [path = ''] = request.path.split('?')
    return request.machine === machine.name && request.method === 'POST' && path.replace(VERSION, '') === '/swarm/join'
  })
  if (call === undefined) return
  world.pendingCalls[call.id] = { ...call, deadline: world.now + delayMs, waitsFor: { kind: 'delayed', result } }
  setTimer(world, delayMs, { kind: 'call-deadline', call: call.id })
}

const VERSION = /^\/v[0-9.]+(?=\/)/

/** Returns the duration in milliseconds. */
function acceptJoin(world: World, machine: Machine, joining: PendingJoin, { swarm, role }: AcceptedAttempt): number {
  const { availability, advertiseAddress, managerPort } = joining
  joinSwarm(world, swarm, machine, role, {
    availability,
    ...(advertiseAddress !== '' && advertiseAddress !== machine.address && { advertiseAddress }),
    ...(managerPort !== DEFAULT_MANAGER_PORT && { managerPort }),
  })
  return JOIN_MS[role]
}

type AcceptedAttempt = { readonly kind: 'accepted'; readonly swarm: Swarm; readonly role: NodeRole }
type Attempt =
  AcceptedAttempt | { readonly kind: 'refused'; readonly result: RouteResult } | { readonly kind: 'silent' }

/** Any manager can accept a join. It forwards the request to the leader. */
function tryJoin(world: World, machine: Machine, { remoteAddress, token }: PendingJoin): Attempt {
  const manager = findMachineAt(world, remoteAddress)
  if (manager === null || linkBetween(machine, manager) === 'silent') return { kind: 'silent' }
  const swarm = swarmOf(world, manager)
  const isListening = isManagerRunning(manager) && matchesManagerPort(manager, remoteAddress)
  if (swarm === undefined || !isListening || linkBetween(machine, manager) === 'refused') {
    const cause = `dial tcp ${remoteAddress}: connect: connection refused`
    const text = `connection error: desc = "transport: Error while dialing: ${cause}"`
    return refuseAttempt(refused(503, `rpc error: code = Unavailable desc = ${text}`))
  }
  const digest = readTokenDigest(token)
  if (digest !== digestCertificate(swarm.cluster.trustRoot)) {
    return refuseAttempt(refused(500, `remote CA does not match fingerprint. Expected: ${digest}`))
  }
  const leader = findLeader(world, swarm)
  const hasLeader = leader !== undefined && canReachMember(world, swarm, leader, manager.membership?.nodeId ?? '')
  if (!hasLeader || !canCommit(world, swarm)) return refuseAttempt(refusedBySwarm('Unknown', NO_LEADER))
  const { joinTokens } = swarm.cluster
  if (token === joinTokens.worker) return { kind: 'accepted', swarm, role: 'worker' }
  if (token === joinTokens.manager) return { kind: 'accepted', swarm, role: 'manager' }
  return refuseAttempt(refusedBySwarm('InvalidArgument', 'A valid join token is necessary to join this cluster'))
}

function refuseAttempt(answer: ReturnType<typeof refused>): Attempt {
  return { kind: 'refused', result: toResult(answer) }
}

/** `remote`: an IP address or a host name, with or without a port. */
function findMachineAt(world: World, remote: string): Machine | null {
  const machines = Object.values(world.machines)
  const host = remote.replace(/:\d+$/, '')
  return machines.find(machine => [machine.address, advertisedAddress(machine), machine.name].includes(host)) ?? null
}
