import { HOUR_MS, MILLISECOND_NS } from '../../basics/time-units.ts'
import { updateLeadership } from '../leadership.ts'
import { canCommit } from '../raft.ts'
import { type Machine, newManagerState } from '../state/machine.ts'
import { draw, drawWithin } from '../state/random.ts'
import { transact } from '../state/store.ts'
import type { Swarm } from '../state/swarm.ts'
import { setTimer } from '../state/timers.ts'
import { machineOfNode, swarmOf, type World } from '../state/world.ts'
import { raftAddress } from './addresses.ts'

/** Time from the change of a role to the new certificate. */
const CERTIFICATE_MS = [250, 450] as const

/**
 * `noticed`: time until a manager notices that it is no longer a raft member, and stops. `restored`: time from then
 * until it is a manager again.
 */
const EXPULSION_MS = { noticed: 17_500, restored: 31_500 } as const

/** Time from the new certificate until the manager joins the raft. */
const PROMOTION_MS = 60

/**
 * Schedules a new certificate if a machine does not have the role of its node yet. This is also needed when the agent
 * registers, because the machine may have been disconnected when the role changed.
 *
 * Source: moby/swarmkit node/node.go (superviseManager), ca/renewer.go
 */
export function scheduleCertificate(world: World, swarm: Swarm, nodeId: string): void {
  const machine = machineOfNode(world, swarm, nodeId)
  if (machine === undefined || !hasOutdatedRole(swarm, machine)) return
  const isExpelled = machine.membership?.isExpelled === true
  const delayMs = isExpelled ? EXPULSION_MS.noticed : drawWithin(world.random, CERTIFICATE_MS)
  setTimer(world, delayMs, { kind: 'certificate', machine: machine.name, nodeId })
}

/** Starts or stops the machine's manager when the certificate for the current role arrives. */
export function receiveCertificate(world: World, machine: Machine, nodeId: string): void {
  const swarm = findConnectedSwarm(world, machine, nodeId)
  if (swarm === null || machine.membership === null || !hasOutdatedRole(swarm, machine)) return
  if (machine.membership.isExpelled === true) {
    machine.membership.isExpelled = false
    machine.membership.manager = null
    setTimer(world, EXPULSION_MS.restored, { kind: 'certificate', machine: machine.name, nodeId })
    // Calls that waited for a leader are answered as by a worker.
    setTimer(world, 0, { kind: 'retry-calls' })
    return
  }
  renewCertificate(world, swarm, nodeId)
  if (swarm.nodes[nodeId]?.role === 'manager') {
    machine.membership.manager ??= newManagerState({ isReady: false })
    setTimer(world, PROMOTION_MS, { kind: 'raft-join', machine: machine.name, nodeId })
  } else {
    machine.membership.manager = null
    renewCertificate(world, swarm, nodeId)
  }
}

const MANAGER_START_MS = [300, 450] as const

/** Adds a new manager to the raft. Its API is ready a moment later. */
export function joinRaft(world: World, machine: Machine, nodeId: string): void {
  const swarm = findConnectedSwarm(world, machine, nodeId)
  const node = swarm?.nodes[nodeId]
  if (swarm === null || node?.role !== 'manager' || machine.membership?.manager == null) return
  swarm.raft.members[nodeId] = { address: raftAddress(machine) }
  updateLeadership(world, swarm)
  setTimer(world, drawWithin(world.random, MANAGER_START_MS), { kind: 'manager-ready', machine: machine.name, nodeId })
}

export function markManagerReady(machine: Machine, nodeId: string): void {
  const { membership } = machine
  if (membership?.nodeId === nodeId && membership.manager !== null) membership.manager.isReady = true
}

/** Updates the node twice without a visible change: for the request and for the new certificate. */
export function renewCertificate(world: World, swarm: Swarm, nodeId: string): void {
  touchNode(world, swarm, nodeId)
  touchNode(world, swarm, nodeId)
}

/**
 * Writes a node without a visible change. A removed raft member causes one such write when it requests a new
 * certificate.
 */
export function touchNode(world: World, swarm: Swarm, nodeId: string): void {
  transact(world, swarm, transaction => transaction.updateNode(nodeId, {}))
}

/** A node renews its certificate at a random time between these fractions of its lifetime. */
const RENEWAL_WINDOW = { from: 0.5, to: 0.8 } as const
const RENEWAL_RETRY_MS = HOUR_MS

/**
 * Source: moby/swarmkit ca/renewer.go, ca/certificates.go (calculateRandomExpiry)
 * Leaves out: certificates that expire, since no machine here is away for three months.
 */
export function scheduleCertificateRenewal(world: World, { cluster }: Swarm, machine: Machine): void {
  const lifeMs = Number(cluster.spec.CAConfig?.NodeCertExpiry ?? 0) / MILLISECOND_NS
  const lifeFraction = RENEWAL_WINDOW.from + draw(world.random) * (RENEWAL_WINDOW.to - RENEWAL_WINDOW.from)
  const nodeId = machine.membership?.nodeId ?? ''
  if (lifeMs > 0) setTimer(world, lifeMs * lifeFraction, { kind: 'certificate-renewal', machine: machine.name, nodeId })
}

/** A disconnected node tries again every hour. */
export function onCertificateRenewalDue(world: World, machine: Machine, nodeId: string): void {
  const swarm = swarmOf(world, machine)
  if (swarm === undefined || machine.membership?.nodeId !== nodeId) return
  if (findConnectedSwarm(world, machine, nodeId) === null || swarm.nodes[nodeId] === undefined) {
    setTimer(world, RENEWAL_RETRY_MS, { kind: 'certificate-renewal', machine: machine.name, nodeId })
    return
  }
  renewCertificate(world, swarm, nodeId)
  scheduleCertificateRenewal(world, swarm, machine)
}

/** Returns the swarm of a machine, or null if the machine is no longer this node or has no leader that can commit. */
function findConnectedSwarm(world: World, machine: Machine, nodeId: string): Swarm | null {
  const { membership } = machine
  const swarm = swarmOf(world, machine)
  if (swarm === undefined || membership?.nodeId !== nodeId || machine.power !== 'on') return null
  return membership.session === swarm.raft.term && canCommit(world, swarm) ? swarm : null
}

function hasOutdatedRole(swarm: Swarm, { membership }: Machine): boolean {
  if (membership === null) return false
  const isMember = swarm.raft.members[membership.nodeId] !== undefined
  if (swarm.nodes[membership.nodeId]?.role === 'manager') return !isMember
  return membership.manager !== null && !isMember
}
