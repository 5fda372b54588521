import { assertNever } from '../basics/assert-never.ts'
import type { Cluster, ClusterService } from '../swarm/cluster/cluster.ts'
import {
  formatImage,
  formatImageBeside,
  formatImageChange,
  formatPinnedImage,
  formatShortImage,
} from '../swarm/cluster/docker-format.ts'
import { hasRunOnlyWithMoreMemory } from '../swarm/cluster/updates/earlier-versions.ts'
import { isServiceFailing } from '../swarm/cluster/updates/update-condition.ts'
import {
  isImageReference,
  isSameRepository,
  normaliseImage,
  removeDigest,
  repositoryOf,
} from '../swarm/rules/images.ts'
import type { Service } from '../swarm/snapshot/service.ts'
import { wasRolledBack } from '../swarm/snapshot/service.ts'
import { formatServiceCommand } from './changes/docker-command.ts'
import { resolvedImageOf, setImage, toImageArguments, UNRESOLVED, type WithImage } from './changes/image-resolution.ts'
import { followService, type OnService, updateService } from './changes/service-operation.ts'
import { listDelayFlags, type WithDelay } from './changes/update-delay.ts'
import { type Consequence, info } from './consequences/consequence.ts'
import { explainReplacement, mayReplaceTasks } from './consequences/task-replacement.ts'
import { explainChangedMounts } from './data/changed-mounts.ts'
import { findDataEffectOfUpdate } from './data/data-effect.ts'
import { findDataOfService } from './data/service-data.ts'
import type { ValueOperationDefinition } from './definition.ts'
import { followUpdate, hasBegun } from './progress/follow-update.ts'
import { failed, type Progress, type WatchedOperation } from './progress/progress.ts'
import { type Risk, warning } from './risks/risk.ts'
import { specOf } from './service-edit/merge-specs.ts'
import { imageOf } from './service-edit/settings.ts'
import { acceptValue, type InitialText, type Parsed, rejectValue } from './values/typed-value.ts'

/** `replaced`: the image that the user has seen in a form. No other one is overwritten. */
export type ChangeImage = { readonly kind: 'change-image'; readonly replaced?: WithImage } & WithImage &
  WithDelay &
  OnService

export const changeImage: ValueOperationDefinition<ChangeImage> = {
  fields: {
    serviceId: 'service-id',
    name: 'service',
    image: 'image',
    resolution: 'image-resolution',
    replaced: 'unrecorded',
    addsDelay: 'flag?',
  },
  value: {
    label: targets => `Image of ${targets}`,
    initialText: selectTag,
    parse: (text, entry) => parseNewImage(text, entry?.service.image ?? ''),
    probe: { image: '', resolution: UNRESOLVED },
    whyOnlyOne: 'You can change the image of one service at a time. Clear the marks first.',
  },
  title: ({ name }) => `Change the image of ${name}?`,
  guard: (operation, entry) => {
    if (changesNothing(operation, entry)) return explainSameImage(operation, entry)
    const { image } = entry.service
    return isOvertaken(operation, image) ? `Someone else has changed the image to ${formatShortImage(image)}` : null
  },
  isDone: changesNothing,
  consequences: explainImage,
  findUntriedSpec: (operation, { service }) => (resolvedImageOf(operation) === service.image ? null : service),
  data: (_, entry, { cluster }) => findDataEffectOfUpdate(entry.service, findDataOfService(entry, cluster), cluster),
  mayStopTasks: (_, service) => mayReplaceTasks(service),
  command: (operation, cluster) => {
    const { service } = cluster.serviceById.get(operation.serviceId) ?? {}
    const { switches, image } = toImageArguments(operation, service?.image)
    const delay = listDelayFlags(operation, service === undefined ? {} : specOf(service))
    return formatServiceCommand(['update', ...switches, '--image', image, ...delay], operation.serviceId, cluster)
  },
  calls: operation =>
    updateService(operation, spec =>
      isOvertaken(operation, imageOf(spec))
        ? { refusal: { kind: 'edit-conflict' } }
        : { body: setImage(spec, operation) },
    ),
  replaces: 'service',
  followsUpdate: true,
  follow: (operation, watch) => followService(operation, watch, entry => followImage(operation, entry, watch)),
  removeSecrets: ({ replaced: _, ...operation }) => operation,
}

const isOvertaken = ({ replaced }: ChangeImage, image: string): boolean =>
  replaced !== undefined && replaced.image !== image

/**
 * Only the registry's answer shows whether the same tag has a newer build. The same build can be sent again with a
 * login, so the question also stays open if a missing login may be the reason for missing tasks.
 */
function changesNothing({ image, resolution }: ChangeImage, { service, running, desired }: ClusterService): boolean {
  if (resolution === undefined) return service.image === image
  return service.image === resolution.image && !resolution.sendsLogin && !(resolution.isPrivate && running < desired)
}

function explainSameImage({ resolution }: ChangeImage, { service: { name, image } }: ClusterService): string {
  const text = `${name} already has the image ${formatPinnedImage(image).replace(/^.*\//, '')}`
  return resolution === undefined || image.includes('@') ? text : `${text}. A force update pulls it`
}

/** The present image without its digest. The tag is selected, because it is what usually changes. */
function selectTag({ service }: ClusterService): InitialText {
  const text = removeDigest(service.image)
  return { text, selectionStart: findTagStart(text) }
}

export const findTagStart = (image: string): number => Math.min(image.length, repositoryOf(image).length + 1)

/** `:1.9` alone is another tag of the present image. */
export function parseNewImage(text: string, present: string): Parsed<WithImage> {
  const typed = text.trim()
  if (typed === '') return rejectValue('Enter an image with its tag, for example nginx:1.27')
  const image = normaliseImage(typed.startsWith(':') ? repositoryOf(present) + typed : typed)
  return isImageReference(image)
    ? acceptValue({ image, resolution: UNRESOLVED })
    : rejectValue(`"${image}" is not a valid image: write nginx:1.27 or registry:5000/team/api:1.9`)
}

function explainImage(operation: ChangeImage, entry: ClusterService, cluster: Cluster): readonly Consequence[] {
  const { service } = entry
  const image = resolvedImageOf(operation)
  return [
    service.image === image
      ? info(`${image.includes('@') ? 'Image' : 'Tag'} stays the same: ${formatShortImage(image)}`)
      : {
          ...info(`Image: ${formatImageChange(service.image, image)}`),
          fullText: `Image: ${formatImageBeside(service.image, image)} → ${formatImageBeside(image, service.image)}`,
        },
    ...explainOtherImage(entry, image),
    ...(hasRunOnlyWithMoreMemory(image, entry, cluster)
      ? [warning('may-fail', entry, `${service.name} may fail too: this image has run only with a higher memory limit`)]
      : []),
    ...explainChangedMounts(entry, { ...service, image }, cluster),
    ...explainReplacement(entry, cluster, image),
    ...explainFailureAction(entry, service, cluster),
    ...(image.includes('@') ? [] : [info("The image isn't pinned: nodes may pull different builds of this tag")]),
  ]
}

export function explainOtherImage(entry: ClusterService, image: string): readonly Risk[] {
  const present = entry.service.image
  const text = `A different image, not just a new tag: ${repositoryOf(present)} → ${repositoryOf(image)}`
  return isSameRepository(present, image) ? [] : [warning('other-image', entry, text)]
}

/** Any update makes the present spec the previous one, so Swarm's own rollback would return to it even if it fails. */
export function explainFailureAction(entry: ClusterService, next: Service, cluster: Cluster): readonly Consequence[] {
  if (entry.kind === 'job') return []
  const isBroken = (entry.desired > 0 && entry.running === 0) || isServiceFailing(entry, cluster)
  const text = `If a new task fails, Swarm rolls ${entry.service.name} back to the version that fails now`
  return isBroken && next.settings.updateConfig.failureAction === 'rollback'
    ? [warning('undone-by-swarm', entry, text)]
    : [info(`If a new task fails, ${formatFailureAction(next)}`)]
}

function formatFailureAction({ settings }: Service): string {
  const { failureAction } = settings.updateConfig
  switch (failureAction) {
    case 'pause':
      return 'the update is paused'
    case 'continue':
      return 'the update continues'
    case 'rollback':
      return 'the update is rolled back'
    default:
      return assertNever(failureAction)
  }
}

/** An automatic rollback restores the old image. It is reported as a rollback, not as a change by someone else. */
function followImage(operation: ChangeImage, entry: ClusterService, watch: WatchedOperation): Progress {
  const isRolledBack = wasRolledBack(entry.service)
  const sent = resolvedImageOf(operation)
  // Engines before 17.06 add the digest themselves.
  const image = !isRolledBack && formatImage(entry.service.image) === sent ? entry.service.image : sent
  if (entry.service.image !== image && !isRolledBack) {
    return failed({ kind: 'image-changed', image: entry.service.image })
  }
  return followUpdate(entry, watch.after, {
    isNew: task => task.image === image,
    before: watch.before,
    isRollback: false,
    hasBegun: hasBegun(watch),
  })
}
