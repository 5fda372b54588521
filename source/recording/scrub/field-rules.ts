import type { Field, FieldTable, MapContent, TextContent } from '../../swarm/api/field.ts'
import type { ApiMount } from '../../swarm/api/task.ts'
import { NOT_RECORDED } from '../../swarm/masking/masking.ts'
import { readVolumeGroup } from '../../swarm/rules/cluster-volumes.ts'
import { TASK_STATES } from '../../swarm/rules/task-states.ts'
import { readMountData } from '../../swarm/snapshot/mount.ts'
import { replaceConstraint, replaceSpread } from './constraints.ts'
import { keepKnownSystem, replaceArchitecture, replaceDriver, replaceOperatingSystem } from './known-values.ts'
import { labelsRule, replaceLabelName, replaceLabelValue } from './labels.ts'
import type { IdKind, NameReplacer, StackObjectKind } from './names.ts'
import {
  keepFlag,
  keepNotRecordedSign,
  keepNumber,
  keepTime,
  keepVersion,
  keepWord,
  type Replacers,
  type Rule,
  replaceEntries,
  replaceFields,
  replaceList,
  replaceText,
} from './rules.ts'

/**
 * Returns a function that makes the rule for an object from its table. A field without a rule is left out.
 * `replaceSpecKey`: replaces the key of a task template.
 */
export function createFieldRules(
  replacers: Replacers,
  replaceSpecKey: (key: string) => string,
): (fields: FieldTable) => Rule {
  const textRules = createTextRules(replacers)
  const mapRules = createMapRules(replacers.names)
  return ruleOfTable

  function ruleOfTable(fields: FieldTable): Rule {
    const rules: Record<string, Rule> = {}
    for (const [name, field] of Object.entries(fields)) {
      const rule = ruleOf(field)
      if (rule !== null) rules[name] = rule
    }
    return replaceFields(rules)
  }

  function ruleOf(field: Field): Rule | null {
    if (field.isUnrecorded || field.isScrubbedAway) return null
    if (field.isRecordedAsKey) return replaceText(replaceSpecKey)
    switch (field.type) {
      case 'text':
        if (field.content === null) return null
        return typeof field.content === 'string' ? textRules[field.content] : keepWord(...field.content)
      case 'flag':
        return keepFlag
      case 'number':
        return keepNumber
      case 'command':
      case 'variables':
        return keepNotRecordedSign
      case 'map': {
        if (field.content !== 'subnets') return mapRules[field.content]
        const rule = ruleOf(field.item)
        return rule && replaceEntries(replacers.names.replaceAddress, () => rule)
      }
      case 'list': {
        const rule = ruleOf(field.item)
        return rule && replaceList(rule)
      }
      case 'struct':
        return ruleOfTable(field.fields)
      case 'base64':
        return null
    }
  }
}

function createTextRules({
  names,
  replaceSentences,
  replaceCertificates,
}: Replacers): Readonly<Record<TextContent, Rule>> {
  const idOf = (kind: IdKind) => replaceText(id => names.ids.replace(kind, id))
  const nameOf = (kind: StackObjectKind) => replaceText(name => names.replaceName(kind, name))
  const using = (replace: (names: NameReplacer, text: string) => string | undefined) =>
    replaceText(text => replace(names, text))
  return {
    swarm: replaceText(name => (name === 'default' || name === '' ? name : 'cluster')),
    node: replaceText(names.replaceNode),
    service: nameOf('service'),
    network: nameOf('network'),
    volume: nameOf('volume'),
    secret: nameOf('secret'),
    config: nameOf('config'),
    'swarm ID': idOf('clus'),
    'node ID': idOf('node'),
    'service ID': idOf('serv'),
    'network ID': idOf('netw'),
    'volume ID': idOf('volu'),
    'secret ID': idOf('secr'),
    'config ID': idOf('conf'),
    'task ID': idOf('task'),
    'container ID': replaceText(names.replaceContainerId),
    'user ID': keepMatch(/^\d{1,6}$/),
    'network name or ID': using(replaceNetwork),
    'volume group': replaceText(group => names.replaceOther('group', group)),
    'volume or group': using(replaceVolume),
    'storage ID': keepWord(NOT_RECORDED),
    image: replaceText(names.replaceImage),
    path: replaceText(names.replacePath),
    'mount source': (source, mount) =>
      typeof source === 'string' ? replaceMountSource(names, source, mount as ApiMount) : undefined,
    address: replaceText(names.replaceAddress),
    URL: replaceText(names.replaceHost),
    driver: using(replaceDriver),
    label: using(replaceLabel),
    constraint: using(replaceConstraint),
    spread: using(replaceSpread),
    'operating system': using(replaceOperatingSystem),
    distribution: replaceText(keepKnownSystem),
    architecture: using(replaceArchitecture),
    'resource kind': replaceText(kind => names.replaceOther('kind', kind)),
    resource: replaceText(name => names.replaceOther('resource', name)),
    certificates: replaceText(replaceCertificates),
    issuer: keepWord(DEFAULT_ISSUER),
    'public key': idOf('item'),
    'task state': keepWord(...TASK_STATES),
    message: replaceText(replaceSentences),
    time: keepTime,
    version: keepVersion,
  }
}

const createMapRules = (names: NameReplacer): Readonly<Record<MapContent, Rule | null>> => ({
  labels: labelsRule(names),
  // They can contain the address and the password of a server.
  options: null,
  // These options show whether the data of a volume is bound to its node.
  'volume options': replaceFields({
    type: keepMatch(KNOWN_FILE_SYSTEM),
    device: replaceText(names.replacePath),
    o: keepMatch(/\baddr=/),
  }),
  'network options': replaceEntries(
    name => (KNOWN_NETWORK_OPTIONS.has(name) ? name : ''),
    () => keepMatch(/^(?:|0|1|f|t|true|false|\d{1,8}(?:,\d{1,8}){0,9})$/i),
  ),
  topology: replaceEntries(
    name => names.replaceOther('segment', name),
    () => replaceText(value => names.replaceOther('place', value)),
  ),
  sysctls: null,
  'left out': replaceEntries(
    path => (/^[A-Z]\w*(?:\.[A-Z]\w*)*$/i.test(path) ? path : ''),
    () => keepNumber,
  ),
})

const keepMatch = (pattern: RegExp): Rule => replaceText(text => pattern.exec(text)?.[0])

/** Replaces a label in the format `zone=a`. */
function replaceLabel(names: NameReplacer, label: string): string | undefined {
  const [key = ''] = label.split('=', 1)
  const name = replaceLabelName(names, key)
  return name === '' ? undefined : `${name}=${replaceLabelValue(names, key, label.slice(key.length + 1))}`
}

const replaceNetwork = (names: NameReplacer, target: string): string =>
  isSwarmId(target) ? names.ids.replace('netw', target) : names.replaceName('network', target)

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
      // System paths and configuration files are no data of the service, so their replacements must not be either.
      const data = readMountData(mount)
      if (data === 'files' && mount.ReadOnly !== true) return `${path}.conf`
      return path === source || data !== 'none' ? path : `/run${path}`
    }
  }
}

/** A mount may name a group of volumes, `group:NAME`, and gets any volume of it. */
function replaceVolume(names: NameReplacer, name: string): string {
  const group = readVolumeGroup(name)
  return group === null ? names.replaceName('volume', name) : `group:${names.replaceOther('group', group)}`
}

const KNOWN_FILE_SYSTEM =
  /^(?:none|ext[234]|xfs|btrfs|tmpfs|ramfs|nfs4?|cifs|smb3?|ceph|(?:fuse\.)?glusterfs|9p|virtiofs|lustre)$/

const KNOWN_NETWORK_OPTIONS: ReadonlySet<string> = new Set([
  'encrypted',
  'com.docker.network.driver.overlay.vxlanid_list',
  'com.docker.network.driver.mtu',
])

/** `swarm-ca` in DER, the issuer name of the root certificates that Swarm creates. */
const DEFAULT_ISSUER = 'MBMxETAPBgNVBAMTCHN3YXJtLWNh'
