import { waitFor } from '../helpers/process/wait-for.ts'
import { describeEngine } from '../real-engines/lab/engine.ts'
import { type Lab, startLab } from '../real-engines/lab/lab.ts'
import { labObstacle } from '../real-engines/lab/obstacle.ts'
import { pause } from './processes.ts'
import { serviceNames } from './simulation.ts'
import type { Watched } from './watched.ts'

const WORLD = { nodes: 5, services: 20, tasks: 100 }

/** Five real engines at rest, for as long as the work takes. */
export async function onRealSwarm(work: (lab: Lab, watched: Watched) => Promise<void>): Promise<void> {
  const obstacle = labObstacle()
  if (obstacle !== null) throw new Error(`This needs five real engines: ${obstacle}`)
  console.error(describeEngine())
  const lab = await startLab({ engines: WORLD.nodes })
  try {
    await fillSwarm(lab)
    // Ages below a minute are counted in seconds: only after it nothing changes.
    await pause(75_000)
    const [socket, names] = [lab.socket('node1'), serviceNames(WORLD)]
    await work(lab, { socket, world: WORLD, isReal: true, serviceNames: names, worker: 'node5' })
  } finally {
    await lab.down()
  }
}

async function fillSwarm(lab: Lab): Promise<void> {
  await lab.loadImages()
  await lab.formSwarm({ managers: 3 })
  const replicas = String(WORLD.tasks / WORLD.services)
  for (const name of serviceNames(WORLD)) {
    const options = ['--detach', '--no-resolve-image', '--replicas', replicas, '--name', name]
    await lab.docker('node1', 'service', 'create', ...options, 'swarmtop-lab:1', 'sleep', '1000000')
  }
  const isFull = async () => (await countRunning(lab)) === WORLD.tasks
  await waitFor(`${WORLD.tasks} running tasks`, isFull, { limitMs: 300_000 })
}

export async function countRunning(lab: Lab): Promise<number> {
  const replicas = await lab.docker('node1', 'service', 'ls', '--format', '{{.Replicas}}')
  return replicas.split('\n').reduce((sum, line) => sum + Number(line.split('/')[0] ?? 0), 0)
}
