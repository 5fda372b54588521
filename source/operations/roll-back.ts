import { formatCount } from '../basics/text.ts'
import type { ApiServiceSpec } from '../swarm/api/service.ts'
import type { ClusterService } from '../swarm/cluster/cluster.ts'
import { explainStoppedUpdate } from '../swarm/cluster/update-progress.ts'
import { MASK } from '../swarm/masking/masking.ts'
import { isSameSpec } from '../swarm/rules/same-spec.ts'
import { diffSpecs, joinReferences, type SettingChange, whyNothingDiffers } from '../swarm/snapshot/diff-specs.ts'
import { asObject } from '../swarm/snapshot/read-field.ts'
import { readService, type Service } from '../swarm/snapshot/service.ts'
import { formatServiceCommand } from './changes/docker-command.ts'
import { followService, type OnService, updateService } from './changes/service-operation.ts'
import { type Consequence, effect, info, warning } from './consequences/consequence.ts'
import { explainNewRun, mayReplaceTasks } from './consequences/renewal.ts'
import { findDataEffectOfUpdate } from './data/data-effect.ts'
import { findDataOfService } from './data/service-data.ts'
import type { OperationDefinition } from './definition.ts'
import { followUpdate, hasBegun, isCreatedFrom } from './progress/follow-update.ts'

export type RollBack = { readonly kind: 'roll-back' } & OnService

export const rollBack: OperationDefinition<RollBack> = {
  fields: { serviceId: 'service-id', name: 'service' },
  title: ({ name }) => `Roll ${name} back?`,
  guard: (_, { service }) =>
    service.hasPreviousSpec ? null : `${service.name} has no previous version to roll back to`,
  consequences: (_, service) => explainRollback(service),
  data: (_, entry, { cluster }) =>
    findDataEffectOfUpdate(previousVersion(entry.service), findDataOfService(entry, cluster), cluster),
  mayStopTasks: (_, service) => mayReplaceTasks(service),
  command: ({ serviceId }, cluster) => formatServiceCommand(['rollback'], serviceId, cluster),
  // The engine ignores the spec and uses its own copy of the previous one.
  calls: operation => updateService(operation, spec => ({ body: spec, query: { rollback: 'previous' } })),
  followsUpdate: true,
  follow: (operation, watch) =>
    followService(operation, watch, entry =>
      followUpdate(entry, watch.after, {
        isNew: isCreatedFrom(entry.service),
        before: watch.before,
        isRollback: true,
        hasBegun: hasBegun(watch),
      }),
    ),
}

/** Returns the service with its previous spec, whose constraints may differ. */
const previousVersion = (service: Service): Service => ({
  ...readService({ ID: service.id, Spec: service.specs.previous as ApiServiceSpec }),
  ports: service.ports,
})

/** Source: moby/swarmkit manager/controlapi/service.go (UpdateService, ROLLBACK_PREVIOUS): the whole spec goes back. */
function explainRollback(entry: ClusterService): readonly Consequence[] {
  const { service } = entry
  const { present, previous } = service.specs
  const changes = joinReferences(diffSpecs(present, previous)).filter(({ before, after }) => before !== after)
  const shown = changes.slice(0, SHOWN_SETTINGS)
  return [
    ...shown.map(explainChange),
    ...(changes.length > shown.length ? [effect(`${formatCount(changes.length - shown.length, 'more setting')}`)] : []),
    ...(changes.length === 0 ? [info(NOTHING_DIFFERS[whyNothingDiffers(present, previous)])] : []),
    ...(isSameSpec(templateOf(present), templateOf(previous)) ? [] : explainNewRun(entry)),
    { ...info('Roll back again to return to this version'), needsObjects: true },
    ...explainCancelledUpdate(entry),
  ]
}

const SHOWN_SETTINGS = 8

const templateOf = (spec: unknown): ApiServiceSpec['TaskTemplate'] => asObject(spec as ApiServiceSpec).TaskTemplate

/** Some tasks may still be replaced; the plan shows which. */
const NOTHING_DIFFERS = {
  same: 'The previous settings are the same as now',
  'same as recorded': 'The previous settings are the same as now, as far as they are recorded',
  'other form': 'The previous settings mean the same: only their order or empty fields differ',
} as const

function explainCancelledUpdate(entry: ClusterService): readonly Consequence[] {
  const { update } = entry.service
  if (update?.state === 'updating') return [warning('Cancels the running update and undoes it')]
  if (update?.state === 'rollback_started') return [warning('Cancels the running rollback')]
  return update?.state === 'paused' ? [info(`Cancels the paused update (${explainStoppedUpdate(entry)})`)] : []
}

/** The arguments of a command can contain passwords, so the text for files only says that they change. */
function explainChange(change: SettingChange): Consequence {
  const consequence = effect(formatChange(change))
  return change.isCommand ? { ...consequence, recorded: formatChange({ ...change, isSecret: true }) } : consequence
}

/** `image: api:1.9 → api:1.8`. */
function formatChange({ title, before, after, isSecret }: SettingChange): string {
  if (before === null) return `${title}: added${after === '' || isSecret ? '' : ` (${after})`}`
  if (after === null) return `${title}: removed${before === '' || isSecret ? '' : ` (was ${before})`}`
  return isSecret ? `${title}: changes (${MASK})` : `${title}: ${before} → ${after}`
}
