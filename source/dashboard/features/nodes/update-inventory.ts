import { HOUR_MS, MINUTE_MS } from '../../../basics/time-units.ts'
import type { PullStatus } from '../../../swarm/cluster/data/inventory.ts'
import { withSwarm } from '../../state/change-state.ts'
import { type Step, stay } from '../../state/effect.ts'
import type { ImageChecked } from '../../state/inventory.ts'
import type { State } from '../../state/state.ts'

/** Docker Hub counts the request for an existing image as a pull. A missing image may be pushed at any time. */
const IMAGE_INTERVALS_MS: Readonly<Record<PullStatus, number>> = {
  pullable: HOUR_MS,
  refused: MINUTE_MS,
  unpullable: MINUTE_MS,
  unknown: 10 * MINUTE_MS,
  asked: MINUTE_MS,
}

/** A node is read several times in this time while it is needed. */
const NODE_VALID_MS = MINUTE_MS

/** Lets the manager ask for the images without a recent answer. An old answer stays until the new one arrives. */
export function checkImagesIfDue(state: State, needed: readonly string[]): Step {
  const { inventory, reading, polling } = state.swarm
  const { now } = state
  const images = needed.filter(image => {
    const known = inventory.registry.get(image)
    return known === undefined || Math.abs(now - known.at) >= IMAGE_INTERVALS_MS[known.status]
  })
  if (images.length === 0 || reading === null || polling.link.kind !== 'live') return stay(state)
  const registry = new Map([...inventory.registry].filter(([, { at }]) => now - at < HOUR_MS))
  for (const image of images) registry.set(image, { status: registry.get(image)?.status ?? 'asked', at: now })
  return {
    state: withSwarm(state, { inventory: { ...inventory, registry } }),
    effects: [{ kind: 'check-images', host: reading.host, images }],
  }
}

/** A failed request leaves the earlier answer. */
export function onImageChecked(state: State, { image, status: answered }: ImageChecked): State {
  const { inventory } = state.swarm
  const { status: known = 'asked' } = inventory.registry.get(image) ?? {}
  const status = answered === 'unknown' && known !== 'asked' ? known : answered
  const registry = new Map(inventory.registry).set(image, { status, at: state.now })
  return withSwarm(state, { inventory: { ...inventory, registry } })
}

/** Drops the inventories of nodes that were not read in the last minute: images come and go. */
export function dropOldInventories(state: State): State {
  const { inventory } = state.swarm
  const recent = [...inventory.nodes].filter(([, { at }]) => Math.abs(state.now - at) < NODE_VALID_MS)
  return recent.length === inventory.nodes.size
    ? state
    : withSwarm(state, { inventory: { ...inventory, nodes: new Map(recent) } })
}
