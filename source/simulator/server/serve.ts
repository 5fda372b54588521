import { join, resolve } from 'node:path'
import { type Clock, SYSTEM_CLOCK } from '../../basics/clock.ts'
import type { Simulator } from '../simulator.ts'
import type { World } from '../state/world.ts'
import { createControlHandler } from './control.ts'
import { createMachineSockets } from './machine-sockets.ts'
import { type Pace, startPacing } from './pace.ts'
import { createRequestHandler } from './requests.ts'
import { ListenError, type SocketBackend, type SocketListener, UNIX_SOCKETS } from './unix-sockets.ts'
import { createUpgradeHandler } from './upgrades.ts'

export type Simulation = {
  /**
   * One per machine, in the scenario's order. The socket of a machine that is off is created when the machine starts.
   */
  readonly sockets: readonly MachineSocket[]
  /** The path of `control.sock`. */
  readonly control: string
  /** Stops the simulated clock, ends every call and removes the sockets. */
  readonly close: () => Promise<void>
}

type MachineSocket = {
  readonly machine: string
  readonly path: string
  /** The machine's role when the server started. */
  readonly isManager: boolean
}

/**
 * Serves the world of a simulator and continues its time. Each machine serves the Docker Engine API on the unix socket
 * `DIRECTORY/<machine>.sock`. `DIRECTORY/control.sock` controls the simulation. Throws a `ListenError` if a socket
 * cannot be created.
 *
 * - `speed`: simulated seconds per real second.
 * - `seed`: only reported on `control.sock`.
 * - `clock`, `sockets`: replace the real clock and the unix sockets.
 */
export async function serveWorld(
  simulator: Simulator,
  options: {
    readonly speed: number
    readonly directory: string
    readonly seed?: number
    readonly clock?: Clock
    readonly sockets?: SocketBackend
  },
): Promise<Simulation> {
  const { clock = SYSTEM_CLOCK, sockets: backend = UNIX_SOCKETS } = options
  const directory = resolve(options.directory)
  const { world } = simulator
  const unsafeName = Object.keys(world.machines).find(name => name === 'control' || !SAFE_NAME.test(name))
  if (unsafeName !== undefined)
    throw new ListenError(`A machine can't be called "${unsafeName}": its socket needs another name`)
  const control = join(directory, 'control.sock')
  const pathOf = (machine: string) => join(directory, `${machine}.sock`)
  await backend.prepare(directory, [control, ...Object.keys(world.machines).map(pathOf)])

  const requests = createRequestHandler(simulator, () => pace.catchUp())
  const upgrades = createUpgradeHandler(simulator, () => pace.catchUp())
  const machines = createMachineSockets(world, machine =>
    backend.listen(
      pathOf(machine),
      (incoming, response) => requests.serve(machine, incoming, response),
      (incoming, socket, head) => upgrades.serve(machine, incoming, socket, head),
    ),
  )
  let isServing = false
  const pace: Pace = startPacing(
    simulator,
    options.speed,
    deliveries => {
      requests.deliver(deliveries)
      upgrades.deliver(deliveries)
      if (isServing) machines.update().catch(process.emitWarning)
    },
    clock,
  )
  let listener: SocketListener | undefined
  const close = async () => {
    pace.stop()
    requests.closeAll()
    await Promise.all([listener?.close(), machines.close()])
  }
  addControlLabel(world, control)
  try {
    listener = await backend.listen(
      control,
      createControlHandler({ simulator, pace, machines, seed: options.seed ?? 0 }),
    )
    await machines.update()
  } catch (error) {
    await close()
    throw error
  }
  isServing = true
  const sockets = Object.values(world.machines).map(({ name, membership }) => {
    return { machine: name, path: pathOf(name), isManager: (membership?.manager ?? null) !== null }
  })
  return { sockets, control, close }
}

/** Other characters, such as a slash, could place the socket outside its directory. */
const SAFE_NAME = /^[\w-][\w.-]*$/

/** A dashboard that is connected to a machine's socket finds `control.sock` through this engine label. */
function addControlLabel(world: World, control: string): void {
  for (const machine of Object.values(world.machines)) {
    machine.engineLabels = { ...machine.engineLabels, 'swarmtop.control': control }
  }
}
