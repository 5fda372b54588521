import type { Field, FieldTable, TextContent } from '../../swarm/api/field.ts'
import { PLATFORM, RESOURCES, TASK_SPEC } from '../../swarm/api/service-spec.ts'
import type { ApiMount } from '../../swarm/api/task.ts'
import { readVolumeGroup } from '../../swarm/rules/cluster-volumes.ts'
import { readMountData } from '../../swarm/snapshot/mount.ts'
import { replaceConstraint, replaceSpread } from './constraints.ts'
import { replaceArchitecture, replaceDriver, replaceOperatingSystem } from './known-values.ts'
import { labelsRule } from './labels.ts'
import type { NameReplacer } from './names.ts'
import {
  keepFlag,
  keepNotRecordedSign,
  keepNumber,
  keepWord,
  type Rule,
  replaceEntries,
  replaceFields,
  replaceList,
  replaceText,
} from './rules.ts'

/** The task template of a service, and the copy of it that each task keeps. */
export const taskSpecRule = (names: NameReplacer): Rule =>
  replaceFields({ ...createFieldRules(names, TASK_SPEC.fields), LeftOut: leftOutRule })

export const resourcesRule = (names: NameReplacer): Rule => replaceFields(createFieldRules(names, RESOURCES.fields))
export const platformRule = (names: NameReplacer): Rule => replaceFields(createFieldRules(names, PLATFORM.fields))

/** Keeps only the name of a driver: its options can contain the address and the password of a server. */
export const driverNameRule = (names: NameReplacer): Rule =>
  replaceFields({ Name: replaceText(value => replaceDriver(names, value)) })

/** The numbers of values that are not recorded, by path. */
export const leftOutRule: Rule = replaceEntries(
  name => (/^[A-Z]\w*(?:\.[A-Z]\w*)*$/i.test(name) ? name : ''),
  () => keepNumber,
)

/** The rules for the fields of an object. A field without a rule is left out. */
export function createFieldRules(names: NameReplacer, fields: FieldTable): Readonly<Record<string, Rule>> {
  const rules: Record<string, Rule> = {}
  for (const [name, field] of Object.entries(fields)) {
    const rule = field.isUnrecorded || field.isScrubbedAway ? null : ruleOf(names, field)
    if (rule !== null) rules[name] = rule
  }
  return rules
}

function ruleOf(names: NameReplacer, field: Field): Rule | null {
  switch (field.type) {
    case 'text':
      return textRule(names, field.content)
    case 'flag':
      return keepFlag
    case 'number':
      return keepNumber
    case 'command':
    case 'variables':
      return keepNotRecordedSign
    case 'map':
      if (field.content === 'labels') return labelsRule(names)
      return field.content === 'volume options' ? volumeOptions(names) : null
    case 'list': {
      const rule = ruleOf(names, field.item)
      return rule === null ? null : replaceList(rule)
    }
    case 'struct':
      return replaceFields(createFieldRules(names, field.fields))
    case 'base64':
      return null
  }
}

function textRule(names: NameReplacer, content: TextContent | readonly string[] | null): Rule | null {
  if (content === null) return null
  if (typeof content !== 'string') return keepWord(...content)
  const replace = REPLACEMENTS[content]
  return (value, parent) => (typeof value === 'string' ? replace(names, value, parent) : undefined)
}

/** `parent`: the object with the text. */
type Replace = (names: NameReplacer, text: string, parent: unknown) => string | undefined

const REPLACEMENTS: Readonly<Record<TextContent, Replace>> = {
  service: (names, name) => names.replaceName('service', name),
  image: (names, image) => names.replaceImage(image),
  path: (names, path) => names.replacePath(path),
  'mount source': (names, source, mount) => replaceMountSource(names, source, mount as ApiMount),
  network: (names, target) =>
    isSwarmId(target) ? names.ids.replace('netw', target) : names.replaceName('network', target),
  secret: (names, name) => names.replaceName('secret', name),
  'secret ID': (names, id) => names.ids.replace('secr', id),
  config: (names, name) => names.replaceName('config', name),
  'config ID': (names, id) => names.ids.replace('conf', id),
  'user ID': (_, id) => /^\d{1,6}$/.exec(id)?.[0],
  driver: replaceDriver,
  constraint: replaceConstraint,
  spread: replaceSpread,
  'operating system': replaceOperatingSystem,
  architecture: replaceArchitecture,
  'resource kind': (names, kind) => names.replaceOther('kind', kind),
  resource: (names, name) => names.replaceOther('resource', name),
}

const isSwarmId = (value: string): boolean => /^[0-9a-z]{25}$/.test(value)

function replaceMountSource(names: NameReplacer, source: string, mount: ApiMount): string {
  switch (mount.Type) {
    case 'volume':
    case 'cluster':
      return replaceVolume(names, source)
    case 'image':
      return names.replaceImage(source)
    default: {
      const path = names.replacePath(source)
      // The replacement of a system path is a system path, too: such mounts don't count as data of the service.
      return path === source || readMountData(mount) !== 'none' ? path : `/run${path}`
    }
  }
}

/** A mount may name a group of volumes, `group:NAME`, and gets any volume of it. */
export function replaceVolume(names: NameReplacer, name: string): string {
  const group = readVolumeGroup(name)
  return group === null ? names.replaceName('volume', name) : `group:${names.replaceOther('group', group)}`
}

/** Keeps only the options that show whether the data of a volume is bound to its node. */
const volumeOptions = (names: NameReplacer): Rule =>
  replaceFields({
    type: value => (typeof value === 'string' ? KNOWN_FILE_SYSTEM.exec(value)?.[0] : undefined),
    device: replaceText(names.replacePath),
    o: value => (typeof value === 'string' ? /\baddr=/.exec(value)?.[0] : undefined),
  })

const KNOWN_FILE_SYSTEM =
  /^(?:none|ext[234]|xfs|btrfs|tmpfs|ramfs|nfs4?|cifs|smb3?|ceph|(?:fuse\.)?glusterfs|9p|virtiofs|lustre)$/
