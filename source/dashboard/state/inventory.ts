import type { NodeInventory, PullStatus } from '../../swarm/cluster/data/inventory.ts'

/** The inventory of this session. It is never recorded. `at`: by this machine's clock. */
export type DatedInventory = {
  readonly registry: ReadonlyMap<string, { readonly status: PullStatus; readonly at: number }>
  readonly nodes: ReadonlyMap<string, NodeInventory & { readonly at: number }>
}

/** Answered with an `image-checked` for each image. */
export type CheckImages = { readonly kind: 'check-images'; readonly host: number; readonly images: readonly string[] }

export type ImageChecked = { readonly kind: 'image-checked'; readonly image: string; readonly status: PullStatus }

/** Whether one of the images has no answer of its registry yet. */
export const lacksRegistryAnswer = ({ registry }: DatedInventory, images: readonly string[]): boolean =>
  images.some(image => (registry.get(image)?.status ?? 'asked') === 'asked')
