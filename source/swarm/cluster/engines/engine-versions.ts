import { compareNaturally } from '../../../basics/text.ts'
import type { Node } from '../../snapshot/node.ts'
import type { Snapshot } from '../../snapshot/snapshot.ts'

/** An engine that reports no version counts as current. */
export const isApiBelow = ({ apiVersion }: Snapshot, version: string): boolean =>
  apiVersion !== '' && compareNaturally(apiVersion, version) < 0

/** Compares the numbers of versions such as `28.5.2` and `20.10.24+dfsg1`. A version such as `dev` is the oldest. */
export function compareEngineVersions(one: string, other: string): number {
  const [numbers, others] = [readNumbers(one), readNumbers(other)]
  return numbers.map((number, index) => number - (others[index] ?? 0)).find(difference => difference !== 0) ?? 0
}

const readNumbers = (version: string): readonly number[] =>
  /^(\d+)\.(\d+)\.(\d+)/.exec(version)?.slice(1).map(Number) ?? [0, 0, 0]

/** `hasNewApi`: more than the last number differs. Docker adds no settings in patch releases. */
export type NewerManager = { readonly node: Node; readonly hasNewApi: boolean }

/**
 * The manager with the newest engine, if that is newer than the connected one; a reachable one if there is a choice. A
 * manager that is down counts too, because its settings stay in the services.
 */
export function findNewerManager(nodes: readonly Node[], ownVersion: string): NewerManager | null {
  const [major, minor] = readNumbers(ownVersion)
  const [node] = nodes
    .filter(({ manager, engineVersion }) => manager !== null && compareEngineVersions(engineVersion, ownVersion) > 0)
    .toSorted(
      (one, other) =>
        compareEngineVersions(other.engineVersion, one.engineVersion) ||
        Number(isReachable(other)) - Number(isReachable(one)),
    )
  // The age of a build from source is unknown.
  if (node === undefined || major === 0) return null
  const [newMajor, newMinor] = readNumbers(node.engineVersion)
  return { node, hasNewApi: newMajor !== major || newMinor !== minor }
}

const isReachable = ({ manager }: Node): boolean => manager?.reachability === 'reachable'
