/* The last change of a service in a few words: for the why page, the events, and a service without tasks. */

import { memoize } from '../../../basics/memoize.ts'
import { explainValues, listSpecChanges, replaceNetworkId } from '../../../operations/consequences/setting-changes.ts'
import { formatAgeInMinutes } from '../../../swarm/cluster/docker-format.ts'
import { isScaledToZero } from '../../../swarm/cluster/stacks.ts'
import { readPreviousVersion } from '../../../swarm/cluster/updates/task-version.ts'
import type { SettingChange } from '../../../swarm/snapshot/diff-specs.ts'
import type { Network } from '../../../swarm/snapshot/network.ts'
import type { Service } from '../../../swarm/snapshot/service.ts'

export type ChangeSummary = {
  readonly text: string
  /** For the clipboard, without the values that may be secrets. */
  readonly recorded: string
  /** With all values, for the screen after the user has asked for them. */
  readonly revealed: string
}

/** `image web 1 → 2, memory limit 64 MiB → 128 MiB`. `null` if no setting has changed. Untrusted text. */
export function summariseChanges(
  changes: readonly SettingChange[],
  networks: readonly Network[],
): ChangeSummary | null {
  const lines = changes
    .map(change => replaceNetworkId(change, networks))
    .map(change => explainValues(change.title, change))
  if (lines.length === 0) return null
  return {
    text: lines.map(({ text }) => text).join(', '),
    recorded: lines.map(({ text, recorded = text }) => recorded).join(', '),
    revealed: lines.map(({ text, revealed = text }) => revealed).join(', '),
  }
}

export const listLastChanges = memoize(({ hasPreviousSpec, specs }: Service): readonly SettingChange[] =>
  hasPreviousSpec ? listSpecChanges(specs.previous, specs.present) : [],
)

/** Swarm also renews `updatedAt` with each new state of an update. */
export const findChangeTime = ({ update, updatedAt }: Service): number => update?.startedAt ?? updatedAt

/** When a service was scaled to 0: `3 min ago`. Swarm keeps only the time of the last change. */
export function formatTimeAtZero(service: Service, now: number): string {
  const isEarlier = service.hasPreviousSpec && isScaledToZero(readPreviousVersion(service))
  return `${formatAgeInMinutes(findChangeTime(service), now)}${isEarlier ? ' or earlier' : ''}`
}
