/** A swarm that a script is played on: the lab of real engines, or the simulator. */
export type Target = {
  readonly name: 'lab' | 'simulator'
  readonly machines: readonly TargetMachine[]
  /** Comes back when it is done: a machine that was stopped is off then, one that was started answers. */
  readonly strike: (action: Action, machine: string) => Promise<void>
  readonly isRunning: (machine: string) => boolean
  /** Its own time, in milliseconds since some moment. */
  readonly now: () => number
  /** Lets so much of its time go by. */
  readonly pass: (ms: number) => Promise<void>
  /** Looks a few times each second of its time, until it is told to stop. */
  readonly watch: (look: () => Promise<void>) => { readonly stop: () => Promise<void> }
}

export type TargetMachine = {
  readonly name: string
  /** `10.93.0.1` */
  readonly address: string
  /** The Engine API's socket. */
  readonly socket: string
}

export const ACTIONS = ['kill', 'poweroff', 'stop', 'start', 'cut', 'heal'] as const
export type Action = (typeof ACTIONS)[number]

export function findMachine(target: Target, name: string): TargetMachine {
  const machine = target.machines.find(candidate => candidate.name === name)
  if (machine === undefined)
    throw new Error(`no machine ${name}; there are ${target.machines.map(m => m.name).join(', ')}`)
  return machine
}
