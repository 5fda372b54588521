import { compareNaturally } from '../../../basics/text.ts'
import type { Task } from '../../snapshot/task.ts'
import type { Cluster } from '../cluster.ts'

export const discardsLog = ({ logDriver }: Pick<Task, 'logDriver'>): boolean => logDriver?.name === 'none'

/**
 * Returns a clause that names the setting for which the task's node has no log to send, or `null`. Swarm reports no
 * error for such a log: it is just empty. Since 20.10, an engine keeps a copy of the lines that a driver sends away.
 * Source: moby/moby daemon/logs.go (ContainerLogs), daemon/container/container.go (StartLogger)
 */
export function explainLogDriver(task: Task, { nodeById }: Pick<Cluster, 'nodeById'>): string | null {
  if (discardsLog(task)) return 'the log driver is none'
  const { name = '', options = {} } = task.logDriver ?? {}
  if (!SENDING_DRIVERS.includes(name)) return null
  if (GO_TRUE.test(options['cache-disabled'] ?? '')) return `they go only to ${name}, because cache-disabled is set`
  const version = nodeById.get(task.nodeId)?.node.engineVersion ?? ''
  const hasCache = !/^\d/.test(version) || compareNaturally(version, '20.10') >= 0
  return hasCache ? null : `they go only to ${name}, because Engine ${version} keeps no copy`
}

/** The built-in drivers that cannot read their lines back. A plugin may be able to. */
const SENDING_DRIVERS: readonly string[] = [
  'awslogs',
  'etwlogs',
  'fluentd',
  'gcplogs',
  'gelf',
  'logentries',
  'splunk',
  'syslog',
]

const GO_TRUE = /^(?:1|t|true)$/i
