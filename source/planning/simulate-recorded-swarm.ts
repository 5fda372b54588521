import { newRecord } from '../basics/objects.ts'
import { compareNaturally } from '../basics/text.ts'
import { MINUTE_MS } from '../basics/time-units.ts'
import { scheduleCertificateRenewal } from '../simulator/membership/certificates.ts'
import { createSimulator, type Simulator } from '../simulator/simulator.ts'
import type { Machine } from '../simulator/state/machine.ts'
import { collectDigests } from '../simulator/state/registry.ts'
import type { Swarm } from '../simulator/state/swarm.ts'
import { machineOfNode, type World } from '../simulator/state/world.ts'
import { COPY_LABEL } from '../swarm/api/simulation.ts'
import { majorityOf } from '../swarm/rules/quorum.ts'
import { asObject, asText } from '../swarm/snapshot/read-field.ts'
import { listVoterIds } from './copied-quorum.ts'
import type { NameMachine } from './copy-nodes.ts'
import { resumeAgents, resumeLeader } from './copy-swarm.ts'
import { copyWholeSwarm } from './copy-whole-swarm.ts'
import type { InitialSwarm } from './initial-swarm.ts'

/**
 * Creates a simulator that starts with the recorded state of a swarm. Each node gets a machine, and containers behave
 * as their tasks did in the recording. Unknown values are the usual ones.
 *
 * `name`: the name of the simulation, like that of a scenario. `epochMs`: the present, in milliseconds since 1970.
 * Recorded objects are as old at this time as they were at the end of the recording.
 */
export function simulateRecordedSwarm(
  initial: InitialSwarm,
  { name, seed, epochMs }: { readonly name: string; readonly seed: number; readonly epochMs: number },
): Simulator {
  const { world: copiedWorld, swarm } = copyWholeSwarm(initial, seed, nameAsFile)
  const world: World = {
    ...copiedWorld,
    machines: newRecord(
      Object.entries(copiedWorld.machines).toSorted(([one], [other]) => compareNaturally(one, other)),
    ),
    scenario: name,
    digests: collectDigests(listImages(swarm)),
    epochMs: epochMs - (initial.hasQuorum ? 0 : QUORUM_LOSS_MS),
  }
  resumeAgents(world, swarm, { keepIdle: false })
  resumeLeader(world, swarm)
  for (const machine of Object.values(world.machines)) {
    labelAsSimulated(swarm, machine, name)
    scheduleCertificateRenewal(world, swarm, machine)
  }
  const simulator = createSimulator(world)
  simulator.advance(0)
  if (!initial.hasQuorum) simulateQuorumLoss(simulator, swarm, asText(asObject(initial.reading.info.Swarm).NodeID))
  return simulator
}

/** The present images of the services, and then their previous ones. */
function listImages(swarm: Swarm): readonly string[] {
  const services = Object.values(swarm.services)
  return [...services, ...services.map(({ previous }) => previous)].flatMap(
    version => version?.spec.TaskTemplate?.ContainerSpec?.Image ?? [],
  )
}

/** After this time, all managers have noticed that the quorum is lost. */
const QUORUM_LOSS_MS = MINUTE_MS

/**
 * Clients recognise a simulated engine and a copy by these labels. Those of a recorded simulation are replaced.
 */
function labelAsSimulated(swarm: Swarm, machine: Machine, name: string): void {
  const ownLabels = Object.entries(machine.engineLabels).filter(([key]) => !key.startsWith('swarmtop.'))
  const engineLabels = { ...Object.fromEntries(ownLabels), 'swarmtop.simulation': name, [COPY_LABEL]: 'true' }
  const node = swarm.nodes[machine.membership?.nodeId ?? '']
  Object.assign(machine, {
    engineLabels,
    ...(machine.descriptionOverride && { descriptionOverride: { ...machine.descriptionOverride, engineLabels } }),
  })
  if (node !== undefined) swarm.nodes[node.id] = { ...node, description: { ...node.description, engineLabels } }
}

/**
 * The recording does not show which managers were lost. Stops the leader first, then as many others as necessary, and
 * last the manager whose engine sent the reading.
 */
function simulateQuorumLoss(simulator: Simulator, swarm: Swarm, answeringNodeId: string): void {
  const { world } = simulator
  const members = Object.keys(swarm.raft.members)
  const reachable = listVoterIds({ world, swarm })
  const inOrder = reachable.toSorted((one, other) => lossOrder(one) - lossOrder(other))
  const lostCount = reachable.length - majorityOf(members.length) + 1
  for (const id of inOrder.slice(0, Math.max(0, lostCount))) {
    const machine = machineOfNode(world, swarm, id)
    if (machine !== undefined) simulator.inject({ kind: 'machine', machine: machine.name, action: 'poweroff' })
  }
  simulator.advance(QUORUM_LOSS_MS)

  function lossOrder(id: string): number {
    if (id === answeringNodeId) return 2
    return id === swarm.raft.leaderId ? 0 : 1
  }
}

/** The name of a machine is also the file name of its socket. */
const nameAsFile: NameMachine = ({ description }, isTaken) => {
  const plain =
    description.hostname
      .replace(/[^\w.-]+/g, '-')
      .replace(/^\.+/, '')
      .slice(0, MAX_NAME_LENGTH) || 'node'
  const isFree = (name: string) => name !== 'control' && !isTaken(name)
  if (isFree(plain)) return plain
  for (let number = 2; ; number++) if (isFree(`${plain}-${number}`)) return `${plain}-${number}`
}

const MAX_NAME_LENGTH = 40
