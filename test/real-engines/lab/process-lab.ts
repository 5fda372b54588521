import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { type Lab, startLab } from './lab.ts'
import type { SwarmOptions } from './swarm.ts'

type NewSwarmOptions = Partial<SwarmOptions> & {
  /** Restarts the engines. One that has left a swarm can keep port 7946, and then has no gossip in the next swarm. */
  readonly needsGossip?: boolean
}

let lab: Promise<Lab> | null = null

/**
 * A new swarm on the lab of this process, which starts with the first one: test files that run in one process share its
 * engines. The first `nodes` machines join. The lab is removed when the process ends.
 */
export async function newSwarm({
  nodes = 5,
  managers = 3,
  hasIngress = false,
  needsGossip = false,
}: NewSwarmOptions = {}): Promise<Lab> {
  lab ??= startWithImages()
  const shared = await lab
  await Promise.all(shared.machines.map(machine => leaveSwarm(shared, machine)))
  if (needsGossip) await Promise.all(shared.machines.slice(0, nodes).map(({ name }) => restartEngine(shared, name)))
  await shared.formSwarm({ nodes, managers, hasIngress })
  return shared
}

async function startWithImages(): Promise<Lab> {
  const started = await startLab({ engines: 5 })
  await started.loadImages()
  return started
}

/** A machine that is off forgets its swarm before it starts: a manager would wait for the others. */
async function leaveSwarm(shared: Lab, { name, directory }: Lab['machines'][number]): Promise<void> {
  if (!shared.isRunning(name)) {
    rmSync(join(directory, 'data', 'swarm'), { recursive: true, force: true })
    await shared.start(name)
    return
  }
  await shared.heal(name)
  const state = await shared.docker(name, 'info', '--format', '{{.Swarm.LocalNodeState}}')
  if (state !== 'inactive') await shared.docker(name, 'swarm', 'leave', '--force')
}

async function restartEngine(shared: Lab, name: string): Promise<void> {
  await shared.stop(name)
  await shared.start(name)
}
