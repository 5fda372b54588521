import type { ApiServiceSpec } from '../../swarm/api/service.ts'
import type { SettingChange } from '../../swarm/snapshot/diff-specs.ts'

/**
 * The changes of a service for people. A port or mount that is added or removed is one change instead of one for each of
 * its settings. A new service has only its ports and mounts.
 */
export function outlineService(
  old: ApiServiceSpec | undefined,
  now: ApiServiceSpec,
  changes: readonly SettingChange[],
): readonly SettingChange[] {
  const [before, after] = [listItems(old), listItems(now)]
  const [removed, added] = [subtract(before, after), subtract(after, before)]
  const joinedKeys = new Set([...removed, ...added].map(({ key }) => key))
  const plain = { listItem: null, masked: null, isCommand: false }
  return [
    ...(old === undefined ? [] : changes).filter(
      ({ listItem }) => !joinedKeys.has(`${listItem?.field} ${listItem?.name}`),
    ),
    ...removed.map(({ title, text }) => ({ ...plain, title, before: text, after: null })),
    ...added.map(({ title, text }) => ({ ...plain, title, before: null, after: text })),
  ]
}

/** `key`: the list and the name of the item, as in `SettingChange.listItem`. `text`: as in a stack file. */
type Item = { readonly key: string; readonly title: 'port' | 'mount'; readonly text: string }

/** The text of a port has all its settings, and two ports can have the same key. */
function subtract(items: readonly Item[], others: readonly Item[]): readonly Item[] {
  const identify = ({ title, key, text }: Item): string => (title === 'port' ? text : key)
  const known = new Set(others.map(identify))
  return items.filter(item => !known.has(identify(item)))
}

function listItems({ EndpointSpec, TaskTemplate }: ApiServiceSpec = {}): readonly Item[] {
  const ports = (EndpointSpec?.Ports ?? []).map(({ PublishedPort, TargetPort, Protocol, PublishMode }): Item => {
    const text = `${PublishedPort || 'any'}:${TargetPort}${Protocol === 'tcp' ? '' : `/${Protocol}`}`
    return {
      key: `Ports ${TargetPort}/${Protocol}`,
      title: 'port',
      text: PublishMode === 'host' ? `${text} (host)` : text,
    }
  })
  const mounts = (TaskTemplate?.ContainerSpec?.Mounts ?? []).map(
    ({ Type, Source, Target, ReadOnly, VolumeOptions, BindOptions }): Item => {
      const { Name: driver = '', Options } = VolumeOptions?.DriverConfig ?? {}
      const facts = [
        ReadOnly ? 'read-only' : '',
        driver === 'local' ? '' : driver,
        /\baddr=[^,]+/.exec(Options?.o ?? '')?.[0],
        Options?.device,
        VolumeOptions?.Subpath && `subpath ${VolumeOptions.Subpath}`,
        BindOptions?.Propagation,
      ].filter(Boolean)
      const text = `${Source || Type} at ${Target}`
      return {
        key: `Mounts ${Target}`,
        title: 'mount',
        text: facts.length === 0 ? text : `${text} (${facts.join(', ')})`,
      }
    },
  )
  return [...ports, ...mounts]
}
