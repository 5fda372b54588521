import type { ApiServiceSpec } from '../swarm/api/service.ts'
import type { Cluster, ClusterService } from '../swarm/cluster/cluster.ts'
import { findEligibleNodes } from '../swarm/cluster/placement/placement.ts'
import { haveSameTasks, readPreviousVersion } from '../swarm/cluster/updates/task-version.ts'
import { hasSecretPart } from '../swarm/masking/mask-text.ts'
import { MASK } from '../swarm/masking/masking.ts'
import { isSameSpec } from '../swarm/rules/same-spec.ts'
import { readServiceVersion, type Service } from '../swarm/snapshot/service.ts'
import { explainFailureAction, explainOtherImage } from './change-image.ts'
import { formatServiceArgument } from './changes/docker-command.ts'
import { setImage, type WithImage } from './changes/image-resolution.ts'
import { followService, type OnService, updateService } from './changes/service-operation.ts'
import { listDelayFlags, type WithDelay } from './changes/update-delay.ts'
import { formatServiceProgress, RUNS_COMMAND } from './commands/follow-services.ts'
import { explainRunningUpdate, resumesUpdate } from './consequences/any-update.ts'
import { type Consequence, guess, info } from './consequences/consequence.ts'
import {
  explainSettingChange,
  explainTypedChange,
  joinMounts,
  listSettingChanges,
} from './consequences/setting-changes.ts'
import { explainPace, findReplacementRisks, mayReplaceTasks } from './consequences/task-replacement.ts'
import { explainChangedMounts } from './data/changed-mounts.ts'
import { findDataEffectOfUpdate } from './data/data-effect.ts'
import { explainLastNode, explainNewPlacement } from './data/new-placement.ts'
import { findDataOfService } from './data/service-data.ts'
import type { OperationDefinition } from './definition.ts'
import { pairOptions } from './new-service/service-options.ts'
import { converged, describeReplicas, type Progress, type WatchedOperation } from './progress/progress.ts'
import { warning } from './risks/risk.ts'
import { explainDataOfScaled, explainFewReplicas } from './scale.ts'
import { findEditConflict } from './service-edit/check-edit.ts'
import { listChangedPaths, type MergedSpec, mergeEdit, type SpecEdit, specOf } from './service-edit/merge-specs.ts'
import type { Flag } from './service-edit/setting.ts'
import { VARIABLES } from './service-edit/settings.ts'
import { formatUpdateCommand, type ShowsValue } from './service-edit/update-command.ts'
import { explainOddVariables } from './service-edit/variables.ts'

/** Changes any settings of a service. `image`: `''` if it stays. */
export type EditService = {
  readonly kind: 'edit-service'
  /** Left out in the journal and in recordings. */
  readonly edit?: SpecEdit
  /** The names of the variables whose old values the user has seen. If left out, all values are masked. */
  readonly revealed?: readonly string[]
  /** The flags of `docker service update` apart from the image, each followed by its value. */
  readonly options: readonly string[]
  /** False if the flags can't describe the edit. */
  readonly hasCommand: boolean
  /** In older recordings: the flags of variables were removed with their values. */
  readonly isPartial: boolean
} & WithImage &
  WithDelay &
  OnService

export const editService: OperationDefinition<EditService> = {
  fields: {
    serviceId: 'service-id',
    name: 'service',
    edit: 'unrecorded',
    revealed: 'unrecorded',
    options: 'arguments',
    hasCommand: 'flag',
    isPartial: 'flag',
    image: 'image',
    resolution: 'image-resolution',
    addsDelay: 'flag?',
  },
  format: ({ name }) => `edit ${name}`,
  title: ({ name }) => `Edit the service ${name}?`,
  guard: guardEdit,
  consequences: explainEdit,
  keepsWayBack: returnsToPreviousVersion,
  findUntriedSpec: (operation, entry, cluster) => {
    const next = predictService(operation, entry)
    const replaced = countReplacedTasks(entry, next, cluster)
    return replaced > 1 && replaced >= Math.min(entry.desired, countReplicas(next, entry)) ? next : null
  },
  data: (operation, entry, { cluster }) => {
    const next = predictService(operation, entry)
    const scaled = explainDataOfScaled(countReplicas(next, entry), entry, cluster, next)
    if (countReplacedTasks(entry, next, cluster) === 0) return scaled
    const updated = findDataEffectOfUpdate(next, findDataOfService(entry, cluster), cluster)
    return { ...scaled, ...updated, otherRisks: [...(scaled.otherRisks ?? []), ...(updated.otherRisks ?? [])] }
  },
  mayStopTasks: (operation, entry) => {
    const next = predictService(operation, entry)
    const kept = haveSameTasks(entry.service, next) ? countReplicas(next, entry) : 0
    return mayReplaceTasks(entry, kept) || resumesUpdate(entry)
  },
  command: formatEditCommand,
  calls: operation =>
    updateService(operation, present => {
      const { spec, conflicts } = applyEdit(operation, present)
      return conflicts.length === 0 ? { body: spec } : { refusal: { kind: 'edit-conflict' } }
    }),
  replaces: 'service',
  follow: (operation, watch) => followService(operation, watch, entry => followEdit(entry, watch)),
  removeSecrets: ({ edit: _, revealed: __, ...operation }) => {
    const options = pairOptions(operation.options).flatMap(([name, value]) => [
      name,
      VARIABLES.flags.includes(name) ? MASK : value,
    ])
    return { ...operation, options }
  },
}

export type ProposedEdit = EditService & { readonly edit: SpecEdit; readonly revealed: readonly string[] }

/** `flags`: those that lead from `before` to `spec`; `null` if there are none that do. */
export function createEditOperation(
  target: OnService,
  before: ApiServiceSpec,
  { spec, flags }: { readonly spec: ApiServiceSpec; readonly flags: readonly Flag[] | null },
  image: WithImage,
): ProposedEdit {
  const edit = { before, after: image.image === '' ? spec : setImage(spec, image) }
  const options = flags?.flat() ?? []
  return {
    kind: 'edit-service',
    ...target,
    ...image,
    edit,
    revealed: [],
    options,
    hasCommand: flags !== null,
    isPartial: false,
  }
}

const NO_EDIT: SpecEdit = { before: {}, after: {} }

function applyEdit(operation: EditService, present: ApiServiceSpec): MergedSpec {
  const { spec, conflicts } = mergeEdit(operation.edit ?? NO_EDIT, present)
  return { spec: operation.image === '' ? spec : setImage(spec, operation), conflicts }
}

const predictService = (operation: EditService, { service }: ClusterService): Service =>
  readServiceVersion(service.id, applyEdit(operation, specOf(service)).spec)

/** Whether the edit returns to the program of the previous spec, on whichever nodes. */
export function returnsToPreviousVersion(operation: EditService, entry: ClusterService): boolean {
  const { service } = entry
  const next = predictService(operation, entry)
  return (
    service.hasPreviousSpec &&
    changesOnlyPlacement(readPreviousVersion(service), next) &&
    !changesOnlyPlacement(service, next)
  )
}

function guardEdit(operation: EditService, { service }: ClusterService): string | null {
  const present = specOf(service)
  const conflict = findEditConflict(operation.edit ?? NO_EDIT, present)
  if (conflict !== null) return `${conflict.text}. Edit it again`
  const isSame = operation.resolution?.image !== '' && isSameSpec(applyEdit(operation, present).spec, present)
  return isSame ? `${service.name} already has these settings` : null
}

function formatEditCommand(operation: EditService, cluster: Cluster): string {
  const name = formatServiceArgument(operation.serviceId, cluster)
  if (!operation.hasCommand) return `# edited spec of ${name}, through the API`
  const { service } = cluster.serviceById.get(operation.serviceId) ?? {}
  const spec = service === undefined ? {} : specOf(service)
  // The last value of a flag counts, and that must be the user's.
  const options = [...listDelayFlags(operation, spec), ...operation.options]
  const showsValue: ShowsValue = (...variable) => operation.revealed !== undefined && !hasSecretPart(...variable)
  return formatUpdateCommand({ ...operation, options, showsValue }, name, spec)
}

function explainEdit(operation: EditService, entry: ClusterService, cluster: Cluster): readonly Consequence[] {
  const { service } = entry
  const next = predictService(operation, entry)
  const changes = listSettingChanges(specOf(service), specOf(next)).filter(
    ({ listItem }) => operation.image === '' || listItem?.field !== 'Platforms',
  )
  const { revealed } = operation
  const settings =
    changes.length > 0
      ? joinMounts(changes).map(change =>
          revealed ? explainTypedChange(change, revealed) : explainSettingChange(change),
        )
      : [info('Only an order, an empty field or a default value differs')]
  const replaced = countReplacedTasks(entry, next, cluster)
  const replicas = countReplicas(next, entry)
  const hasSameProgram = haveSameTasks(service, next) || changesOnlyPlacement(service, next)
  return [
    ...settings.map(setting => ({ ...setting, isEffect: false, isSummaryLine: true })),
    ...explainOddVariables(operation.edit ?? NO_EDIT).map(text => warning('odd-variable', entry, text)),
    ...(entry.kind === 'job'
      ? []
      : explainPace({ ...entry, service: next }, replaced, { keepsSome: false }).map(guess)),
    ...explainLastNode(entry, next, cluster.nodes),
    ...explainChangedMounts(entry, next, cluster),
    ...explainNewPlacement(entry, next, cluster.nodes, cluster),
    ...explainOtherImage(entry, next.image),
    ...(replaced === 0
      ? []
      : [...findReplacementRisks(entry, next, cluster), ...explainFailureAction(entry, next, cluster)]),
    ...(replicas === entry.desired ? [] : explainFewReplicas(replicas, entry)),
    ...explainRunningUpdate(entry, cluster, hasSameProgram ? 'Resumes' : 'Replaces'),
  ]
}

const countReplicas = ({ mode }: Service, { desired }: ClusterService): number =>
  mode.kind === 'replicated' ? mode.replicas : desired

/**
 * A new placement alone keeps the tasks whose nodes it allows.
 * Source: moby/swarmkit manager/orchestrator/task.go (IsTaskDirty)
 */
function countReplacedTasks(entry: ClusterService, next: Service, { nodes }: Cluster): number {
  if (haveSameTasks(entry.service, next)) return 0
  const remaining = Math.min(entry.desired, countReplicas(next, entry))
  if (!changesOnlyPlacement(entry.service, next)) return remaining
  const allowed = new Set(findEligibleNodes(next, nodes).map(({ node }) => node.id))
  return Math.min(
    remaining,
    entry.slots.filter(({ liveTask }) => liveTask !== null && !allowed.has(liveTask.nodeId)).length,
  )
}

/** Settings outside the tasks don't count. */
const changesOnlyPlacement = (service: Service, next: Service): boolean =>
  !listChangedPaths(specOf(service), specOf(next)).some(
    ([part, inner]) => part === 'EndpointSpec' || (part === 'TaskTemplate' && inner !== 'Placement'),
  )

export function followEdit(entry: ClusterService, watch: WatchedOperation): Progress {
  const progress = RUNS_COMMAND.follow({ services: [entry.service.name] }, watch)
  if (progress.kind === 'converged') return converged(describeReplicas(entry))
  const isUnderWay = progress.kind === 'running' && progress.steadySince === undefined
  return isUnderWay ? { ...progress, text: formatServiceProgress(entry, watch.before) } : progress
}
