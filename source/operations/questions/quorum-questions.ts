import { formatAlternatives, formatNames } from '../../basics/name-lists.ts'
import { formatShellCommand } from '../../basics/shell-command.ts'
import { ALL_MACHINES, type ApiMachine, type MachineAction } from '../../swarm/api/simulation.ts'
import type { Cluster, QuorumMember } from '../../swarm/cluster/cluster.ts'
import { findMember } from '../../swarm/cluster/managers/quorum.ts'
import { suggestRecovery } from '../../swarm/cluster/managers/recovery.ts'
import { info } from '../consequences/consequence.ts'
import { formatTolerance, toleranceOf } from '../consequences/tolerance.ts'
import { danger, SWARM, warning } from '../risks/risk.ts'
import { listConsequences } from './create-question.ts'
import type { Fault, NewCluster, Question } from './question.ts'

/**
 * The question before a fault that loses the quorum; `null` for other faults, since a simulated machine is easy to
 * restore. `machines`: from the simulation, since the swarm notices a lost machine late. `directory`: the sockets of
 * the simulation; `null` if only this dashboard uses them.
 */
export function askBeforeFault(
  fault: Fault,
  known: { readonly cluster: Cluster; readonly machines: readonly ApiMachine[]; readonly directory: string | null },
): Question | null {
  const { cluster, machines, directory } = known
  const remedy = REMEDIES[fault.action]
  if (remedy === undefined) return null
  const { members } = cluster.quorum
  const present = members.filter(member => member.canVote && isConnected(member, cluster, machines))
  // The selected node may be an old entry of the machine.
  const struckId = findMember(cluster.quorum, fault.nodeId)?.successor?.nodeId ?? fault.nodeId
  const isForAll = fault.machine === ALL_MACHINES
  const after = toleranceOf(members.length, isForAll ? 0 : present.filter(({ nodeId }) => nodeId !== struckId).length)
  if (toleranceOf(members.length, present.length).canLose < 0 || after.canLose >= 0) return null
  const target = fault.action === 'cut' ? fault.machine : `the machine ${fault.machine}`
  const tasks =
    isForAll && fault.action !== 'cut'
      ? 'All tasks stop.'
      : 'Running tasks keep running, but nothing can be changed or replaced.'
  return {
    action: fault,
    title: `${TITLES[fault.action]} ${isForAll ? 'all machines' : target}?`,
    ...listConsequences([
      danger('quorum-lost', SWARM, `Loses the quorum (${formatTolerance(after)}). ${tasks}`),
      info(`This is a simulation: ${isForAll ? 'you can bring them back' : remedy}`),
    ]),
    commands:
      directory === null
        ? []
        : [formatShellCommand(['swarmtop', 'machine', fault.action, fault.machine, '--listen', directory])],
    confirmation: { kind: 'default-no' },
  }
}

/** A machine that the simulation does not list counts as connected. */
function isConnected({ nodeId }: QuorumMember, cluster: Cluster, machines: readonly ApiMachine[]): boolean {
  const hostname = cluster.nodeById.get(nodeId)?.node.hostname
  const machine = machines.find(({ name }) => name === hostname)
  return machine === undefined || (machine.power === 'on' && !machine.isCut && machine.swarm !== 'inactive')
}

/** How to undo a fault. */
const REMEDIES: Readonly<Partial<Record<MachineAction, string>>> = {
  kill: 'you can start the machine again',
  poweroff: 'you can start the machine again',
  stop: 'you can start the machine again',
  cut: 'you can heal the network again',
}

const TITLES: Readonly<Record<MachineAction, string>> = {
  kill: 'Kill',
  poweroff: 'Power off',
  stop: 'Stop',
  start: 'Start',
  cut: 'Cut the network of',
  heal: 'Heal the network of',
}

/** `startable`: managers that are down and can be started instead. */
export function askBeforeNewCluster(action: NewCluster, cluster: Cluster, startable: readonly string[]): Question {
  const { otherManagers, command } = suggestRecovery(cluster, { survivorId: action.nodeId })
  const names = otherManagers.map(({ name }) => name)
  return {
    action,
    title: `Force a new cluster on ${action.name}?`,
    ...listConsequences([
      danger(
        'removal',
        SWARM,
        max => `${action.name} becomes the only manager. Changes that only ${formatNames(names, max)} had are lost.`,
      ),
      ...(startable.length === 0
        ? []
        : [warning('needless', SWARM, `Starting ${formatAlternatives(startable)} is enough, and safer`)]),
      info(`Services, networks, secrets, configs and workers stay. Tasks on ${action.name} are replaced.`),
      info('Takes up to 30 s. The swarm does not answer during this time.'),
    ]),
    commands: [command],
    confirmation: { kind: 'type', name: action.name },
  }
}
