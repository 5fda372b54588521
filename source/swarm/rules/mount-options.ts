import type { ApiMount } from '../api/task.ts'

/**
 * The options of another type of mount. A manager accepts them, and the node rejects the task.
 * Source: moby/moby daemon/volume/mounts/linux_parser.go (validateMountConfigImpl)
 */
export function findForeignOptions({ Type, VolumeOptions, BindOptions }: Partial<ApiMount>): keyof ApiMount | null {
  if ((Type || 'bind') === 'bind') return VolumeOptions == null ? null : 'VolumeOptions'
  const hasBindOptions = BindOptions?.Propagation || BindOptions?.NonRecursive
  return hasBindOptions && (Type === 'volume' || Type === 'tmpfs') ? 'BindOptions' : null
}
