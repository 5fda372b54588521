/** The answer to `GET /simulation` on the control.sock of a simulation. This API is swarmtop's own. */
export type ApiSimulation = {
  readonly scenario: string
  readonly seed: number
  /** The simulated time, RFC 3339. */
  readonly now: string
  /** Simulated seconds for each real second. A pause does not change it. */
  readonly speed: number
  readonly isPaused: boolean
  readonly machines: readonly ApiMachine[]
  readonly load: readonly ApiLoad[]
}

export type ApiMachine = {
  /** Also the hostname of the machine's node. */
  readonly name: string
  readonly address: string
  readonly power: 'on' | 'booting' | 'off'
  /** True if the machine is disconnected from the network. */
  readonly isCut: boolean
  /** The `LocalNodeState` in the engine's `/info`. */
  readonly swarm: 'inactive' | 'pending' | 'active' | 'locked' | 'error'
  /** `''` if the machine is not in a swarm. */
  readonly role: 'manager' | 'worker' | ''
  /** The size of the raft group in the machine's swarm. Managers that have left by force still count. */
  readonly raftMembers: number
}

/** External requests to a service. `requests` and `failures` count from the creation of the service. */
export type ApiLoad = {
  readonly service: string
  readonly requestsPerSecond: number
  /** The tasks that share the requests, and how many of them answer. */
  readonly backends: number
  readonly answeringBackends: number
  readonly requests: number
  readonly failures: number
}

/** `POST /ports` takes a list of these, and returns what a TCP connection to each would find. It changes nothing. */
export type ApiPortTarget = { readonly address: string; readonly port: number }

export const PORT_ANSWERS = ['silent', 'refused', 'open'] as const
export type ApiPortAnswer = (typeof PORT_ANSWERS)[number]

/** The body of `POST /clock`. Missing fields leave the value unchanged. */
export type ApiClockChange = {
  readonly speed?: number
  readonly isPaused?: boolean
  /** Advances the simulated time by this amount at once, also during a pause. */
  readonly stepMs?: number
}

/**
 * Actions on a simulated machine that have no Engine API call.
 *
 * - `kill`: ends its processes. Its peers receive connection resets.
 * - `poweroff`: turns the machine off. Its peers receive nothing more.
 * - `stop`: shuts the machine down cleanly.
 * - `start`: turns the machine on.
 * - `cut`, `heal`: disconnects the machine from the network, and connects it again.
 */
export const MACHINE_ACTIONS = ['kill', 'poweroff', 'stop', 'start', 'cut', 'heal'] as const

export type MachineAction = (typeof MACHINE_ACTIONS)[number]

export const isMachineAction = (word: string): word is MachineAction => MACHINE_ACTIONS.some(action => action === word)

/** Timelines and commands accept these words in place of a machine's name. */
export const ALL_MACHINES = 'all'
export const LEADER_MACHINE = 'leader'

/** The limits of `speed`. 0 is not a valid speed: a pause is set with `isPaused`, and keeps the speed. */
export const MIN_SPEED = 0.01
export const MAX_SPEED = 1000

export const isValidSpeed = (speed: number): boolean => speed >= MIN_SPEED && speed <= MAX_SPEED

/** The engines of a simulation have this label if it is the copy of a real swarm. */
export const COPY_LABEL = 'swarmtop.copy'

/** This label in `/info` distinguishes scenarios that have the same name. */
export const SCENARIO_ID_LABEL = 'swarmtop.scenario-id'

/** The HTTP status with which a simulated engine reports that it has no digest for an image. */
export const NO_REGISTRY_STATUS = 501
