export type Platform = { readonly os: string; readonly architecture: string }

/**
 * Whether one of the platforms of an image matches a node. An empty field of the image matches every node.
 * Source: moby/swarmkit manager/scheduler/filter.go (PlatformFilter)
 */
export const supportsPlatform = (supported: readonly Platform[], node: Platform): boolean =>
  supported.some(
    ({ os, architecture }) =>
      (os === '' || os === node.os) &&
      (architecture === '' || normaliseArchitecture(architecture) === normaliseArchitecture(node.architecture)),
  )

/** Nodes report the kernel's name of their architecture, and images Go's. Swarm translates only these two. */
function normaliseArchitecture(architecture: string): string {
  if (architecture === 'x86_64') return 'amd64'
  return architecture === 'aarch64' ? 'arm64' : architecture
}

/** Whether the image is built for a 32-bit ARM node such as `armv7l`, although Swarm does not match it with `arm`. */
export const isArmMismatch = (supported: readonly Platform[], node: Platform): boolean =>
  /^armv\d/.test(node.architecture) &&
  supported.some(({ os, architecture }) => os === node.os && architecture === 'arm')
