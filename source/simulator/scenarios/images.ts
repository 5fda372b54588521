import { getField } from '../../basics/objects.ts'
import { repositoryOf, toFamiliarName } from '../../swarm/rules/images.ts'
import { findBehaviourField } from '../state/behaviour-fields.ts'
import { BUILT_IN_IMAGES, DEFAULT_BEHAVIOUR, findBehaviour, type ImageBehaviour } from '../state/images.ts'
import { ONLY_ON, type ScenarioFile, TAGS } from './schema.ts'

type Images = Record<string, ImageBehaviour>

/** Returns the built-in images with the changes and additions of the file. A tag inherits from its image. */
export function toImages(entries: ScenarioFile['images']): Readonly<Images> {
  const images: Images = { ...BUILT_IN_IMAGES }
  for (const [written, fields] of Object.entries(entries)) {
    const image = toFamiliarName(written)
    const inherited =
      image === repositoryOf(image) ? (getField(images, image) ?? DEFAULT_BEHAVIOUR) : findBehaviour(images, image)
    let behaviour = inherited
    for (const [name, lines] of Object.entries(fields)) {
      behaviour = findBehaviourField(name)?.apply(behaviour, lines.join('\n')) ?? behaviour
    }
    const onlyOn = fields[ONLY_ON]
    if (onlyOn !== undefined) behaviour = { ...behaviour, onlyOn }
    images[image] = { ...behaviour, setByScenario: findChangedFields(inherited, behaviour) }
  }
  for (const [written, { [TAGS]: tags }] of Object.entries(entries)) {
    if (tags !== undefined) restrictTags(images, toFamiliarName(written), tags)
  }
  return images
}

function findChangedFields(before: ImageBehaviour, after: ImageBehaviour): ImageBehaviour['setByScenario'] {
  const keys = Object.keys(DEFAULT_BEHAVIOUR) as readonly (keyof ImageBehaviour)[]
  return keys.filter(key => after[key] !== before[key] || after.setByScenario.includes(key))
}

/** Gives each tag an entry. The entry of the repository then stands for all other tags, which no machine has. */
function restrictTags(images: Images, repository: string, tags: readonly string[]): void {
  const behaviour = images[repository] ?? DEFAULT_BEHAVIOUR
  for (const tag of tags) images[`${repository}:${tag}`] ??= behaviour
  images[repository] = { ...behaviour, isMissing: true, ...(behaviour.onlyOn && { onlyOn: [] }) }
}

/** With `failing-tags`, these tags of any image make an update fail. */
export const FAILING_TAGS: Readonly<Images> = {
  '*:missing': { ...DEFAULT_BEHAVIOUR, isMissing: true },
  '*:crash': {
    ...DEFAULT_BEHAVIOUR,
    exit: { chance: 1, afterMs: [10, 30], code: 1 },
    lastLines: ['2> fatal: this version crashes at the start'],
    setByScenario: ['exit', 'lastLines'],
  },
}
