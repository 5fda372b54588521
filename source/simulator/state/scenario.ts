import type { Labels } from '../../swarm/api/field.ts'
import type { ApiServiceSpec } from '../../swarm/api/service.ts'
import type { MachineAction } from '../../swarm/api/simulation.ts'
import type { NodeAvailability, NodeRole } from '../../swarm/rules/node-spec.ts'
import type { ImageBehaviour } from './images.ts'
import type { MachineHealth } from './machine.ts'

/** The initial state of a simulation and its scripted changes. Times are in milliseconds from its start. */
export type Scenario = {
  readonly name: string
  /** The age of the swarm at the start. */
  readonly historyMs: number
  /** The first manager is the leader. */
  readonly machines: readonly ScenarioMachine[]
  /** The key is `name:tag`, `name` for all tags, or `*:tag` for all names. */
  readonly images: Readonly<Record<string, ImageBehaviour>>
  /** Created within a minute after the swarm. */
  readonly services: readonly ApiServiceSpec[]
  readonly timeline: readonly ScenarioStep[]
}

export type ScenarioMachine = {
  readonly health?: MachineHealth
  /** Images that the machine has before the first task. */
  readonly images?: readonly string[]
  readonly name: string
  readonly address: string
  /** `null` if the machine is in no swarm. */
  readonly role: NodeRole | null
  readonly availability: NodeAvailability
  readonly nanoCpus: number
  readonly memoryBytes: number
  readonly os: string
  readonly architecture: string
  /** Node labels, as `docker node update --label-add` sets them. */
  readonly labels: Labels
  /** If missing, the default version. */
  readonly engineVersion?: string
  readonly engineLabels: Labels
}

export type ScenarioStep = {
  readonly at: number
  /** The interval between repetitions in milliseconds. `null`: the step runs once. */
  readonly every: number | null
  readonly action: ScenarioAction
}

/** If a step repeats, each run uses the next entry of its list. After the last entry it starts again with the first. */
export type ScenarioAction =
  | { readonly kind: 'create-service'; readonly spec: ApiServiceSpec }
  | { readonly kind: 'create-network'; readonly name: string; readonly labels: Labels }
  | { readonly kind: 'create-secret' | 'create-config'; readonly name: string }
  | { readonly kind: 'change-image'; readonly service: string; readonly images: readonly string[] }
  | { readonly kind: 'scale'; readonly service: string; readonly replicas: readonly number[] }
  | { readonly kind: 'set-load'; readonly service: string; readonly requestsPerSecond: readonly number[] }
  | { readonly kind: 'force-update' | 'roll-back' | 'remove-service'; readonly services: readonly string[] }
  | { readonly kind: 'kill-container'; readonly services: readonly string[]; readonly exitCode: number }
  | { readonly kind: 'set-availability'; readonly nodes: readonly string[]; readonly availability: NodeAvailability }
  | { readonly kind: 'set-role'; readonly nodes: readonly string[]; readonly role: NodeRole }
  /** `machines` are names, `leader` for the leader at that time, or `all`. */
  | { readonly kind: 'change-machine'; readonly machines: readonly string[]; readonly action: MachineAction }
  | { readonly kind: 'set-dns'; readonly machines: readonly string[]; readonly isBroken: boolean }
