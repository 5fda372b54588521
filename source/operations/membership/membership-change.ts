import { formatShellCommand, type ShellWord } from '../../basics/shell-command.ts'
import type { Cluster } from '../../swarm/cluster/cluster.ts'
import type { NodeRole } from '../../swarm/rules/node-spec.ts'

/**
 * An engine creates a swarm, joins one or leaves one. Unlike an operation, the call goes to that engine itself, and no
 * swarm has to answer. `name`: of the engine or its node, for texts. `host`: the index of a host in the settings.
 */
export type MembershipChange = InitSwarm | JoinSwarm | LeaveSwarm

type OnEngine<Action> = {
  readonly kind: 'membership'
  readonly action: Action
  readonly name: string
  readonly host: number
}

/** `address`: for the other nodes; `''` lets the engine choose. */
export type InitSwarm = OnEngine<'init'> & { readonly address: string }

/** The simulated machine `name` joins the manager `host`, which has this `address`. */
export type JoinSwarm = OnEngine<'join'> & { readonly role: NodeRole; readonly address: string }

/** `nodeId`: `null` for the engine `host` itself. A manager leaves only by force. */
export type LeaveSwarm = OnEngine<'leave'> & {
  readonly nodeId: string | null
  readonly isForced: boolean
  /** The words that run docker on the node, such as `ssh -J m1 10.0.0.4 docker`; empty if there is no way. */
  readonly docker?: readonly string[]
}

/** `engine`: the value of `docker -H`, `''` for the default engine, or all words before `swarm`. */
export function formatMembershipCommand(
  change: InitSwarm | LeaveSwarm,
  engine: string | readonly string[] = '',
): string {
  const start = typeof engine === 'string' ? ['docker', ...(engine === '' ? [] : ['-H', engine])] : engine
  const docker = [...start, 'swarm', change.action]
  if (change.action === 'leave') return formatShellCommand([...docker, ...(change.isForced ? ['--force'] : [])])
  return formatShellCommand([...docker, ...(change.address === '' ? [] : ['--advertise-addr', change.address])])
}

/** The command that `docker swarm join-token` prints. */
export const formatJoinCommand = (token: ShellWord, address: string): string =>
  formatShellCommand(['docker', 'swarm', 'join', '--token', token], [address])

/** The address of the connected manager. */
export const findJoinAddress = ({ nodeById, snapshot, quorum }: Cluster): string =>
  nodeById.get(snapshot.self.nodeId)?.node.manager?.address || quorum.leader?.address || 'ADDRESS'
