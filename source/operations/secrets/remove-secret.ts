import { formatShellCommand } from '../../basics/shell-command.ts'
import { findSecretUse, formatSecretUse } from '../../swarm/cluster/secret-use.ts'
import type { SecretKind } from '../../swarm/rules/secret-rules.ts'
import { acceptedOutcome, type Calls, refusedBy } from '../changes/calls.ts'
import { info } from '../consequences/consequence.ts'
import type { OperationDefinition } from '../definition.ts'
import { converged } from '../progress/progress.ts'
import { danger } from '../risks/risk.ts'

/** Removes a secret or a config. `isForced`: even if a rollback or an old task needs it. */
export type RemoveSecret<Kind extends SecretKind = SecretKind> = {
  readonly kind: `remove-${Kind}`
  readonly id: string
  readonly name: string
  readonly isForced: boolean
}

export function defineSecretRemoval<Kind extends SecretKind>(
  kind: Kind,
): OperationDefinition<RemoveSecret<Kind>, null> {
  return {
    fields: { id: `${kind}-id`, name: kind, isForced: 'flag' },
    title: ({ name }) => `Remove the ${kind} ${name}?`,
    guard: ({ id, name, isForced }, _, cluster) => {
      const use = findSecretUse(id, cluster)
      if (use === null) return null
      if (use.by === 'spec') return `${name} is used by ${formatSecretUse(use)}: edit the service first`
      return isForced ? null : `${name} is kept for ${formatSecretUse(use)}: add --force to remove it`
    },
    consequences: ({ id, name }, _, cluster) => {
      const use = findSecretUse(id, cluster)
      return [
        danger('removal', { id, name }, "The content is lost. You can't undo this."),
        use === null
          ? info(`No service, task or rollback needs ${name}`)
          : danger('missing-object', { id, name }, `Without ${name}, ${formatSecretUse(use)} can't start`),
      ]
    },
    mayStopTasks: () => false,
    command: ({ name }) => formatShellCommand(['docker', kind, 'rm'], [name]),
    *calls({ id }): Calls {
      const reply = yield { kind: 'call', method: 'DELETE', path: `/${kind}s/${encodeURIComponent(id)}`, query: {} }
      return reply.ok || reply.status === 404 ? acceptedOutcome() : refusedBy(reply)
    },
    follow: () => converged({ kind: 'value-set' }),
    isRemoval: true,
  }
}
