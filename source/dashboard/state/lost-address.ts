import { type Risk, warning } from '../../operations/risks/risk.ts'
import { removePort } from '../../swarm/rules/subnets.ts'
import { isQuorumLost } from './lost-quorum.ts'
import { findAllHealth } from './node-reports.ts'
import type { ChangeRequest } from './operations.ts'
import type { State } from './state.ts'

/**
 * Warns if the connected manager advertises an IP address that its machine does not have. After a restart with another
 * address, Swarm keeps advertising the old one, even after `--force-new-cluster`. `null` if the machine has the
 * address, if its addresses have not been read, or if other managers reach it.
 */
export function findLostAddressRisk(state: State): Risk | null {
  const cluster = state.swarm.reading?.cluster
  const entry = cluster?.nodeById.get(cluster.snapshot.self.nodeId)
  if (entry === undefined || !isAddressUnproven(state)) return null
  const address = removePort(entry.node.manager?.address ?? '')
  const { addresses } = findAllHealth(state).get(entry.node.id) ?? {}
  if (addresses === undefined || !IP_ADDRESS.test(address) || addresses.includes(address)) return null
  const consequence = 'Unless NAT forwards it, other nodes cannot reach this manager'
  const text = `${entry.name} advertises ${address}, but its machine does not have that address. ${consequence}: give the machine its old address back first`
  return warning('lost-address', entry, text)
}

/** Lists the node whose addresses must be read for `findLostAddressRisk`, during a join, a promotion or a lost quorum. */
export function listNodesForAddressCheck(state: State): readonly string[] {
  const { reading, operations } = state.swarm
  const { question } = operations
  const form = state.ui.navigation.prompt?.form?.kind
  const isPromoting = form === 'promote' || (question !== null && isPromotion(question.request))
  const isNeeded = form === 'join' || isPromoting || isQuorumLost(state)
  return reading !== null && isNeeded && isAddressUnproven(state) ? [reading.cluster.snapshot.self.nodeId] : []
}

export const isPromotion = (request: ChangeRequest): boolean =>
  request.kind === 'operations' && request.operations.some(({ kind }) => kind === 'promote')

const IP_ADDRESS = /^[\d.]+$|:/

/** A quorum of several managers proves that the address works. A single manager or a lost quorum does not. */
const isAddressUnproven = (state: State): boolean =>
  state.swarm.reading?.cluster.quorum.members.length === 1 || isQuorumLost(state)
