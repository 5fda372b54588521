import { formatServiceCommand } from './changes/docker-command.ts'
import { areLabelsSet, changeLabels, explainLabelChange, formatLabelOptions, guardLabels } from './changes/labels.ts'
import { followService, type OnService, updateService } from './changes/service-operation.ts'
import { explainRunningUpdate, resumesUpdate } from './consequences/any-update.ts'
import { info } from './consequences/consequence.ts'
import type { ValueOperationDefinition } from './definition.ts'
import { converged, failed } from './progress/progress.ts'
import type { LabelChange } from './progress/recorded-values.ts'
import { createLabelValue } from './values/label-value.ts'

/** Changes the labels of the service, not those of its containers. */
export type LabelService = { readonly kind: 'label-service' } & OnService & LabelChange

export const labelService: ValueOperationDefinition<LabelService> = {
  fields: { serviceId: 'service-id', name: 'service', set: 'labels', unset: 'label-names' },
  value: createLabelValue(
    ({ service }) => service.labels,
    ({ services }) => services,
  ),
  title: ({ name }) => `Change the labels of the service ${name}?`,
  guard: (operation, { service }) => guardLabels(operation, service.name, service.labels),
  isDone: (operation, { service }) => areLabelsSet(operation, service.labels),
  consequences: (operation, entry, cluster) => [
    ...explainLabelChange(operation, entry.service.labels),
    ...explainRunningUpdate(entry, cluster),
    info('Containers keep their labels: this changes only the service'),
  ],
  mayStopTasks: (_, service) => resumesUpdate(service),
  command: (operation, cluster) =>
    formatServiceCommand(['update', ...formatLabelOptions(operation)], operation.serviceId, cluster),
  calls: operation =>
    updateService(operation, spec => ({ body: { ...spec, Labels: changeLabels(operation, spec.Labels) } })),
  replaces: 'service',
  follow: (operation, watch) =>
    followService(operation, watch, ({ service }) =>
      areLabelsSet(operation, service.labels)
        ? converged({ kind: 'labels-changed' })
        : failed({ kind: 'service-labels-changed' }),
    ),
}
