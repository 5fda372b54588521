/* The last change of a service in a few words: for the why page, the events, and a service without tasks. */

import { memoize } from '../../../basics/memoize.ts'
import { explainValues, joinMounts, listSettingChanges } from '../../../operations/consequences/setting-changes.ts'
import { formatAgeInMinutes } from '../../../swarm/cluster/docker-format.ts'
import { isScaledToZero } from '../../../swarm/cluster/stacks.ts'
import { readPreviousVersion } from '../../../swarm/cluster/task-version.ts'
import type { SettingChange } from '../../../swarm/snapshot/diff-specs.ts'
import type { Network } from '../../../swarm/snapshot/network.ts'
import type { Service } from '../../../swarm/snapshot/service.ts'
import { swarmNow } from '../../state/clock.ts'
import type { State } from '../../state/state.ts'
import { findShownService } from '../shown-service.ts'

/** `recorded`: for the clipboard, without the values that may be secrets. */
type ChangeSummary = { readonly text: string; readonly recorded: string }

/** `image web 1 → 2, memory limit 64 MiB → 128 MiB`. `null` if no setting has changed. Untrusted text. */
export function summariseLastChange(service: Service, networks: readonly Network[]): ChangeSummary | null {
  const lines = listLastChanges(service)
    .map(change => replaceNetworkId(change, networks))
    .map(change => explainValues(change.title, change))
  if (lines.length === 0) return null
  return {
    text: lines.map(({ text }) => text).join(', '),
    recorded: lines.map(({ text, recorded = text }) => recorded).join(', '),
  }
}

/** The settings of the tasks come first, because a summary may be cut, and a deploy changes labels too. */
export const listLastChanges = memoize(({ hasPreviousSpec, specs }: Service): readonly SettingChange[] => {
  const changes = hasPreviousSpec ? joinMounts(listSettingChanges(specs.previous, specs.present)) : []
  const isLabel = ({ title }: SettingChange): boolean => title.startsWith('label ')
  return changes
    .filter(({ title }) => title !== 'label com.docker.stack.image')
    .toSorted((one, other) => Number(isLabel(one)) - Number(isLabel(other)))
})

/** Swarm also renews `updatedAt` with each new state of an update. */
export const findChangeTime = ({ update, updatedAt }: Service): number => update?.startedAt ?? updatedAt

/** When a service was scaled to 0: `3 min ago`. Swarm keeps only the time of the last change. */
export function formatTimeAtZero(service: Service, now: number): string {
  const isEarlier = service.hasPreviousSpec && isScaledToZero(readPreviousVersion(service))
  return `${formatAgeInMinutes(findChangeTime(service), now)}${isEarlier ? ' or earlier' : ''}`
}

/** The text of a panel that lists no task of the shown service. */
export function explainNoTasks(state: State): string {
  const service = findShownService(state)?.service
  return service && isScaledToZero(service)
    ? `Scaled to 0 replicas ${formatTimeAtZero(service, swarmNow(state))}`
    : 'No tasks yet'
}

/** Specs refer to networks by ID. The title shows the name instead. */
export function replaceNetworkId(setting: SettingChange, networks: readonly Network[]): SettingChange {
  const { title, listItem } = setting
  const name = listItem?.field === 'Networks' ? networks.find(({ id }) => id === listItem.name)?.name : undefined
  return listItem === null || name === undefined
    ? setting
    : { ...setting, title: title.replace(listItem.name, () => name) }
}
