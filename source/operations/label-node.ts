import { formatNames } from '../basics/name-lists.ts'
import type { Cluster, ClusterNode, ClusterService } from '../swarm/cluster/cluster.ts'
import { parseConstraints } from '../swarm/rules/constraints.ts'
import type { Node } from '../swarm/snapshot/node.ts'
import { formatNodeCommand } from './changes/docker-command.ts'
import { areLabelsSet, changeLabels, explainLabelChange, formatLabelOptions, guardLabels } from './changes/labels.ts'
import { followNode, type OnNode, updateNode } from './changes/node-operation.ts'
import { type Consequence, info } from './consequences/consequence.ts'
import { explainExpelled, hasExpelled } from './consequences/tasks-on-node.ts'
import { findDataEffectOfNodeChange } from './data/data-effect.ts'
import type { ValueOperationDefinition } from './definition.ts'
import { converged, failed } from './progress/progress.ts'
import type { LabelChange } from './progress/recorded-values.ts'
import { createLabelValue } from './values/label-value.ts'

export type LabelNode = { readonly kind: 'label-node' } & OnNode & LabelChange

export const labelNode: ValueOperationDefinition<LabelNode> = {
  fields: { nodeId: 'node-id', name: 'node', set: 'labels', unset: 'label-names' },
  value: createLabelValue(
    ({ node }) => node.labels,
    ({ nodes }) => nodes,
  ),
  title: ({ name }) => `Change the labels of ${name}?`,
  guard: (operation, { node, name }) => guardLabels(operation, name, node.labels),
  isDone: (operation, { node }) => areLabelsSet(operation, node.labels),
  consequences: explainLabels,
  predictNode: (operation, node) => labelled(node, operation),
  data: (operation, node, context) => findDataEffectOfNodeChange(labelled(node.node, operation), node, context),
  mayStopTasks: (operation, node, cluster) => hasExpelled(labelled(node.node, operation), node, cluster),
  command: (operation, cluster) =>
    formatNodeCommand(['update', ...formatLabelOptions(operation)], [operation.nodeId], cluster),
  calls: operation => updateNode(operation, spec => ({ ...spec, Labels: changeLabels(operation, spec.Labels) })),
  replaces: 'other',
  follow: (operation, watch) =>
    followNode(operation, watch, ({ node, name }) =>
      areLabelsSet(operation, node.labels)
        ? converged({ kind: 'labels-changed' })
        : failed({ kind: 'node-labels-changed', node: name }),
    ),
}

const labelled = (node: Node, change: LabelChange): Node => ({ ...node, labels: changeLabels(change, node.labels) })

/** The plan shows where stopped tasks start again. */
function explainLabels(operation: LabelNode, entry: ClusterNode, cluster: Cluster): readonly Consequence[] {
  const changed = [...Object.keys(operation.set), ...operation.unset]
  const readers = cluster.services.filter(service => changed.some(name => readsLabel(service, `node.labels.${name}`)))
  return [
    ...explainLabelChange(operation, entry.node.labels),
    ...explainExpelled(labelled(entry.node, operation), entry, cluster),
    ...(readers.length === 0
      ? []
      : [
          info(
            max =>
              `May change where these services run: ${formatNames(
                readers.map(({ service }) => service.name),
                max,
              )}`,
          ),
        ]),
  ]
}

function readsLabel({ service }: ClusterService, key: string): boolean {
  const parsed = parseConstraints(service.constraints)
  const isConstrained = parsed.ok && parsed.constraints.some(constraint => constraint.key === key)
  return isConstrained || service.settings.spreadPreferences.includes(key)
}
