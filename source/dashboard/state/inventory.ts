import type { NodeInventory, PullStatus } from '../../swarm/cluster/inventory.ts'

/** The inventory of this session. It is never recorded. `at`: by this machine's clock. */
export type DatedInventory = {
  readonly registry: ReadonlyMap<string, { readonly status: PullStatus; readonly at: number }>
  readonly nodes: ReadonlyMap<string, NodeInventory & { readonly at: number }>
}

/** Answered with an `image-checked` for each image. */
export type CheckImages = { readonly kind: 'check-images'; readonly host: number; readonly images: readonly string[] }

export type ImageChecked = { readonly kind: 'image-checked'; readonly image: string; readonly status: PullStatus }

/** Whether the registry has not answered for one of the images, although it was asked less than `limitMs` ago. */
export const isRegistryAwaited = (
  { registry }: DatedInventory,
  images: readonly string[],
  now: number,
  limitMs: number,
): boolean =>
  images.some(image => {
    const { status = 'asked', at = now } = registry.get(image) ?? {}
    return status === 'asked' && now < at + limitMs
  })
