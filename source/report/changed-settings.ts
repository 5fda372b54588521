import { formatHiddenChange, listSpecChanges } from '../operations/consequences/setting-changes.ts'
import { MASK } from '../swarm/masking/masking.ts'
import { isSameSpec } from '../swarm/rules/same-spec.ts'
import type { SettingChange } from '../swarm/snapshot/diff-specs.ts'
import type { Service } from '../swarm/snapshot/service.ts'

/**
 * Names the settings that differ between two readings of a service, without their values. `mayBeRenumbered`: a
 * recording has numbers instead of hidden values, such as variables, and each run of the recorder assigns its own.
 */
export function nameChangedSettings(older: Service, newer: Service, mayBeRenumbered: boolean): readonly string[] {
  if (older.version === newer.version) return []
  const changes = mayBeRenumbered ? compareAcrossRuns(older, newer) : compareSpecs(older, newer)
  // The image and the replicas have their own lines. The docker CLI takes the platforms from the image.
  return changes
    .filter(({ title }) => title !== 'image' && title !== 'replicas')
    .filter(({ listItem }) => listItem?.field !== 'Platforms' || older.image === newer.image)
    .map(change => (isAddedOrRemoved(change) ? formatHiddenChange(change.title, change) : change.title))
}

/** Skips equal specs, because each step of an update also gives the service a new version. */
const compareSpecs = ({ specs: older }: Service, { specs: newer }: Service): readonly SettingChange[] =>
  isSameSpec(older.present, newer.present) ? [] : listSpecChanges(older.present, newer.present)

/** Takes the hidden values from the last change, if that is new: its two specs have the numbers of one run. */
function compareAcrossRuns(older: Service, newer: Service): readonly SettingChange[] {
  const { hasPreviousSpec, specs, update } = newer
  const isSameUpdate = update !== null && update.startedAt === older.update?.startedAt
  const last = hasPreviousSpec && !isSameUpdate ? listSpecChanges(specs.previous, specs.present) : []
  return [...compareSpecs(older, newer).filter(change => !isHidden(change)), ...last.filter(isHidden)]
}

const isAddedOrRemoved = ({ before, after }: SettingChange): boolean => before === null || after === null

const isHidden = ({ masked }: SettingChange): boolean => masked?.before === MASK && masked.after === MASK
