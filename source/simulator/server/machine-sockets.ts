import type { World } from '../state/world.ts'
import type { SocketListener } from './unix-sockets.ts'

export type MachineSockets = {
  /** Opens the sockets of machines that are on and closes the others. Resolves when all sockets are open or closed. */
  readonly update: () => Promise<void>
  /** Closes all sockets permanently. */
  readonly close: () => Promise<void>
}

/** A machine has a socket while it is on or booting. Closing the socket also closes its connections. */
export function createMachineSockets(
  world: World,
  listen: (machine: string) => Promise<SocketListener>,
): MachineSockets {
  const sockets = Object.values(world.machines).map(machine => ({
    machine,
    setListening: createListenerSwitch(() => listen(machine.name)),
  }))
  let isClosed = false
  const update = () =>
    waitForAll(sockets.map(({ machine, setListening }) => setListening(machine.power !== 'off' && !isClosed)))
  return {
    update,
    close: () => {
      isClosed = true
      return update()
    },
  }
}

/**
 * Returns a function that opens or closes a listener. Changes run one after the other, even if the function is called
 * again before the last one is complete. It returns null if nothing has to change.
 */
function createListenerSwitch(listen: () => Promise<SocketListener>): (isOn: boolean) => Promise<void> | null {
  let isRequestedOn = false
  let listener: SocketListener | null = null
  let pending: Promise<void> | null = null

  const apply = async (isOn: boolean, before: Promise<void> | null) => {
    await before?.catch(() => {})
    if (isOn) listener ??= await listen()
    else {
      await listener?.close()
      listener = null
    }
  }
  return isOn => {
    if (isOn !== isRequestedOn) {
      isRequestedOn = isOn
      const change = apply(isOn, pending).finally(() => {
        if (pending === change) pending = null
      })
      pending = change
    }
    return pending
  }
}

async function waitForAll(steps: readonly (Promise<void> | null)[]): Promise<void> {
  await Promise.all(steps.filter(step => step !== null))
}
