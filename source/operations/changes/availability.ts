import type { ClusterNode } from '../../swarm/cluster/cluster.ts'
import type { NodeAvailability } from '../../swarm/rules/node-spec.ts'
import type { OperationDefinition } from '../definition.ts'
import { failed, type Progress, type WatchedOperation } from '../progress/progress.ts'
import type { LabelChange } from '../progress/recorded-values.ts'
import { formatNodeCommand } from './docker-command.ts'
import { areLabelsSet, changeLabels, formatLabelOptions } from './labels.ts'
import { followNode, type OnNode, updateNode } from './node-operation.ts'

/** `labels`: changes of labels in the same update. */
export type AvailabilityChange = OnNode & { readonly labels?: LabelChange }

type SharedPart = Pick<
  OperationDefinition<AvailabilityChange>,
  'fields' | 'guard' | 'isDone' | 'command' | 'calls' | 'replaces' | 'follow'
>

/**
 * Defines what drain, activate and pause have in common. `follow` gets the node until someone else changes its
 * availability, which ends the operation as failed.
 */
export function defineAvailabilityChange(
  availability: NodeAvailability,
  follow: (node: ClusterNode, watch: WatchedOperation) => Progress,
): SharedPart {
  const isDone = ({ labels }: AvailabilityChange, { node }: ClusterNode): boolean =>
    node.availability === availability && (labels === undefined || areLabelsSet(labels, node.labels))
  return {
    fields: { nodeId: 'node-id', name: 'node', labels: 'label-change' },
    guard: (operation, node) => (isDone(operation, node) ? `${node.name} is already ${STATES[availability]}` : null),
    isDone,
    command: ({ nodeId, labels }, cluster) => {
      const options = labels === undefined ? [] : formatLabelOptions(labels)
      return formatNodeCommand(['update', '--availability', availability, ...options], [nodeId], cluster)
    },
    calls: operation =>
      updateNode(operation, spec => ({
        ...spec,
        Availability: availability,
        ...(operation.labels === undefined ? {} : { Labels: changeLabels(operation.labels, spec.Labels) }),
      })),
    replaces: 'other',
    follow: (operation, watch) =>
      followNode(operation, watch, entry =>
        entry.node.availability === availability
          ? follow(entry, watch)
          : failed({ kind: 'availability-changed', node: entry.name, availability: entry.node.availability }),
      ),
  }
}

const STATES: Readonly<Record<NodeAvailability, string>> = { active: 'active', drain: 'drained', pause: 'paused' }
