import { formatShellCommand, type ShellWord } from '../../basics/shell-command.ts'
import type { AdviceEffect } from '../cluster/advice-effect.ts'
import type { Cluster } from '../cluster/cluster.ts'
import type { Network } from '../snapshot/network.ts'
import type { Resources } from '../snapshot/node.ts'
import type { Service } from '../snapshot/service.ts'
import type { Task } from '../snapshot/task.ts'

/** A step in the life of a task, with the errors that it can end with. */
export type ErrorStep = {
  readonly name: 'placement' | 'network' | 'mount' | 'pull' | 'create' | 'log driver' | 'start' | 'run'
  /** The words by which an error names this step. No other step can explain such an error. */
  readonly marker: RegExp | null
  /** Sentences that only this step has. */
  readonly errors: readonly KnownError[]
  /** Sentences that many steps have, such as `connection refused`. They count only together with the marker. */
  readonly details?: readonly KnownError[]
  /** Whether the task can have failed in this step at all. */
  readonly isPossible?: (task: Task) => boolean
}

/** A row of the table of errors. `words`: the groups of `sentence`, `''` for a group that did not match. */
export type KnownError = {
  readonly sentence: RegExp
  /** A fact that contradicts the cause. The row then does not match. */
  readonly isRuledOut?: (failure: Failure, ...words: string[]) => boolean
  /** One sentence, with no more than the error and the facts prove. A guess says so: "usually", "probably". */
  readonly cause: (failure: Failure, ...words: string[]) => string
  /** The sentences after the cause: what may be behind it, or the evidence for that. May be `''`. */
  readonly guess?: (failure: Failure, ...words: string[]) => string
  /** Replaces the cause in the list of problems, where only one clause fits. */
  readonly brief?: (failure: Failure, ...words: string[]) => string
  readonly fixes: (failure: Failure, ...words: string[]) => readonly Fix[]
}

/** A task with an error, and the facts that can confirm a cause or rule it out. */
export type Failure = {
  readonly task: Task
  /** `null` if the service was removed. */
  readonly service: Service | null
  /** The name of the task's node. */
  readonly node: string
  /** The running tasks of the service. */
  readonly running: readonly Task[]
  /** Tasks of the service that Swarm may have deleted. */
  readonly seen: readonly Task[]
  /** The names of the other nodes that run the same version of the service, as text; `''` if there are none. */
  readonly workingNodes: string
  readonly cluster: Cluster
  /** `null` if the networks were not read. */
  readonly networks: readonly Network[] | null
}

/** A fix that changes the swarm or restarts an engine must say so, by `flags`, `replicas` or `change`: its guards depend on them. */
export type Fix = {
  readonly effect: AdviceEffect
  readonly instruction: string
  /** For a shell. */
  readonly command?: string
  /** For a `docker service update`. It replaces the tasks of the service, unless `change` is `keeps-tasks`. */
  readonly flags?: readonly ShellWord[]
  /** For a `docker service scale`. */
  readonly replicas?: number
  readonly change?: 'keeps-tasks' | 'replaces-reference' | 'restarts-engine' | 'prunes-images'
}

/** Evidence that the cause is on the task's node; `''` without it. */
export const formatWorkingNodes = ({ workingNodes }: Failure): string =>
  workingNodes && `The same version runs on ${workingNodes}`

export const advise = (effect: AdviceEffect, instruction: string): Fix => ({ effect, instruction })

export const fixWithFlags = (effect: AdviceEffect, instruction: string, ...flags: ShellWord[]): Fix => ({
  effect,
  instruction,
  flags,
})

/** A command for a shell on the task's node. `operands` may come from the cluster. */
export const runOnNode = (
  effect: AdviceEffect,
  node: string,
  purpose: string,
  command: string,
  ...operands: string[]
): Fix => ({
  effect,
  instruction: `On ${node}, ${purpose}`,
  command: formatShellCommand(command.split(' '), operands),
})

export const readEngineLog = (node: string): Fix =>
  runOnNode('look', node, 'read the log of the engine', 'journalctl --unit docker --unit containerd --lines 50')

/** An instruction to restart the engine or the machine of the task's node. */
export const adviseRestart = (instruction: string): Fix => ({ effect: 'other', instruction, change: 'restarts-engine' })

export const restartEngine = (node: string): Fix => adviseRestart(`Restart the engine on ${node}`)

/** An old task keeps its limit until the update reaches its slot. A command for that limit would undo the change. */
export const hasOtherLimit = ({ task, service }: Failure, resource: keyof Resources): boolean =>
  service !== null && service.settings.limits[resource] !== task.limit[resource]

export const LIMIT_CHANGED: Fix = advise(
  'look',
  'The service already has another limit: let its update reach this slot',
)

/** The same words are used for a full tmpfs or share, and for the kernel's limits on mounts, cgroups and keys. */
export const DISK_FULL: KnownError = {
  sentence:
    /(?<!mount to) \/(?!(?:sys|proc|dev|run|var\/run)\/)(?![^:]*\/(?:mounts|_data)\b)[^:]+: no space left on device/,
  cause: ({ node }) => `A disk of ${node} is full, or has no inodes left`,
  fixes: ({ node }) => [
    { effect: 'other', instruction: `Delete unused images with :prune ${node}`, change: 'prunes-images' },
    runOnNode('look', node, 'see what else takes the space', 'docker system df'),
  ],
}

/**
 * A plugin that the scheduler saw on the node can be gone by now.
 * Source: moby/moby daemon/pkg/plugin/errors.go
 */
export const PLUGIN_MISSING: KnownError = {
  sentence: /plugin "?([^\s"]+)"? (not found|found but disabled)/,
  cause: ({ node }, plugin, state) =>
    `The plugin ${plugin} is ${state === 'not found' ? 'not installed' : 'disabled'} on ${node}`,
  fixes: ({ node }, plugin, state) => [
    state === 'not found'
      ? advise('run-elsewhere', `Install the plugin on ${node}, or correct its name`)
      : runOnNode('other', node, 'enable the plugin', 'docker plugin enable', plugin),
  ],
}
