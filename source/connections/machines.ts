import type { NodeCommand } from '../operations/maintenance/action.ts'
import type { MachineStatus } from '../operations/maintenance/check-access.ts'
import type { CommandAttempt, NodeWork } from '../operations/maintenance/node-work.ts'
import type { MachineTarget } from '../swarm/nodes/node-target.ts'

/** The machines of the nodes, real or simulated. */
export type Machines = {
  /** `work`: `null` for a manager that gets no commands, but may be busy. */
  readonly read: (
    call: MachineCall & { readonly work: NodeWork | null; readonly isAccessCheck: boolean },
  ) => Promise<MachineStatus>
  readonly run: (
    call: MachineCall & { readonly command: NodeCommand },
    onOutput: (read: () => string) => void,
  ) => Promise<{ readonly attempt: CommandAttempt; readonly output: string }>
  /** Resolves with `null`, or with a sentence about the failure. */
  readonly unlock: (call: MachineCall & { readonly key: string }) => Promise<string | null>
}

type MachineCall = { readonly target: MachineTarget }
