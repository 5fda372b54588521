import { isTrueInGo } from '../../basics/amounts.ts'
import { parseTime } from '../../basics/durations.ts'
import { LOCK_LABEL } from '../../operations/maintenance/lock.ts'
import { COPY_LABEL } from '../../swarm/api/simulation.ts'
import { ACCEPT_DATA_LOSS_LABEL, ACCEPT_RISK_LABEL } from '../../swarm/cluster/data/accepted-risk.ts'
import { ZONE_LABELS } from '../../swarm/cluster/managers/quorum.ts'
import { CRON_LABEL, KEEPS_RUNNING_LABEL, PROXY_LABEL } from '../../swarm/cluster/service-kind.ts'
import { REPLICAS_LABEL, readKeptReplicas } from '../../swarm/cluster/stacks.ts'
import { STACK_LABEL } from '../../swarm/snapshot/service.ts'
import type { NameReplacer } from './names.ts'
import { type Rule, replaceEntries, replaceText } from './rules.ts'

/** Returns `''` if the label must be left out: the simulator's own labels can contain the path of a folder. */
export function replaceLabelName(names: NameReplacer, key: string): string {
  if (KNOWN_LABELS.has(key) || BEHAVIOUR_LABEL.test(key)) return key
  return key.startsWith('swarmtop.') ? '' : names.replaceOther('label', key)
}

/** Labels of Docker and swarmtop, and usual labels for zones and kinds of services. Their names are kept. */
const KNOWN_LABELS: ReadonlySet<string> = new Set([
  ...ZONE_LABELS,
  STACK_LABEL,
  LOCK_LABEL,
  ACCEPT_RISK_LABEL,
  ACCEPT_DATA_LOSS_LABEL,
  KEEPS_RUNNING_LABEL,
  REPLICAS_LABEL,
  CRON_LABEL,
  PROXY_LABEL,
  'com.docker.stack.image',
  'com.docker.volume.anonymous',
  'swarmtop.simulation',
  COPY_LABEL,
])
/** Labels that set the behaviour of a service's containers in a simulation. */
const BEHAVIOUR_LABEL =
  /^swarmtop\.sim\.(?:pull|missing|create|start|stop|exit-after|exit-code|exit-chance|exit-pattern|healthy-after|unhealthy-after|unhealthy-chance|memory)$/

/** Equal values stay equal, also if they differ only in case, because constraints ignore the case. */
export function replaceLabelValue(names: NameReplacer, key: string, value: string): string {
  if (value === '') return ''
  if (BEHAVIOUR_LABEL.test(key)) return BEHAVIOUR_VALUE.test(value) ? value : ''
  switch (key) {
    case STACK_LABEL:
      return names.replaceStack(value)
    case 'com.docker.stack.image':
      return names.replaceImage(value)
    case REPLICAS_LABEL:
      return String(readKeptReplicas({ [key]: value }) ?? '')
    case LOCK_LABEL:
      return replaceLock(names, value)
    case CRON_LABEL:
    case PROXY_LABEL:
      return isTrueInGo(value) ? value : replaceOtherValue(names, value)
    case 'swarmtop.simulation':
      return 'simulation'
    default:
      return ZONE_LABEL_NAMES.has(key) ? names.replaceValue('zone', value) : replaceOtherValue(names, value)
  }
}

const BEHAVIOUR_VALUE =
  /^(?:(?:\d{1,8}(?:\.\d{1,4})?[a-zA-Z]{0,3}){1,3}(?:\.\.(?:\d{1,8}(?:\.\d{1,4})?[a-zA-Z]{0,3}){1,3})?|true|false|never|(?:exit|run)(?:,(?:exit|run))*)$/

const ZONE_LABEL_NAMES: ReadonlySet<string> = new Set(ZONE_LABELS)

const replaceOtherValue = (names: NameReplacer, value: string): string =>
  /^(?:true|false)$/i.test(value) ? value : names.replaceValue('value', value)

/** The value contains the operator of a maintenance and its start time. */
function replaceLock(names: NameReplacer, value: string): string {
  const at = value.lastIndexOf(' ')
  const since = at === -1 ? 0 : parseTime(value.slice(at + 1))
  if (since === 0) return names.replaceOther('operator', value)
  return `${names.replaceOther('operator', value.slice(0, at))} ${new Date(since).toISOString()}`
}

export const labelsRule = (names: NameReplacer): Rule =>
  replaceEntries(
    key => replaceLabelName(names, key),
    key => replaceText(value => replaceLabelValue(names, key, value)),
  )
