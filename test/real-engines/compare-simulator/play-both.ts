import type { Lab } from '../lab/lab.ts'
import { createSwarm } from './create-swarm.ts'
import { labTarget } from './lab-target.ts'
import { play, type Recording } from './play.ts'
import { reset } from './reset-swarm.ts'
import type { Script } from './script.ts'

import { startSimulatorTarget } from './simulator-target.ts'

/** Plays a script on the lab and on a simulator at once. */
export async function playBoth(script: Script, lab: Lab): Promise<readonly [lab: Recording, simulator: Recording]> {
  return Promise.all([playOnLab(script, lab), playOnSimulator(script)])
}

/** Leaves the lab as the script has left it. */
export async function playOnLab(script: Script, lab: Lab): Promise<Recording> {
  const target = labTarget(lab)
  await reset(target, script.start)
  return play(script, target)
}

export async function playOnSimulator(script: Script): Promise<Recording> {
  const target = await startSimulatorTarget()
  try {
    await createSwarm(target, script.start)
    return await play(script, target)
  } finally {
    await target.close()
  }
}
