/** `type`: `Volume`, `Network` or `Log`. Engines also list their built-in drivers as plugins. */
export type Plugin = { readonly type: string; readonly name: string }

/** The drivers that a task names. `''` stands for the engine's default. */
type Drivers = { readonly volumes: readonly string[]; readonly networks: readonly string[]; readonly log: string }

/** Source: moby/swarmkit manager/scheduler/filter.go (PluginFilter) */
export function listNeededPlugins({ volumes, networks, log }: Drivers): readonly Plugin[] {
  const plugins: Plugin[] = []
  for (const name of volumes) if (name !== '' && name !== 'local') plugins.push({ type: 'Volume', name })
  for (const name of networks) if (name !== '') plugins.push({ type: 'Network', name })
  if (log !== '' && log !== 'none') plugins.push({ type: 'Log', name: log })
  return plugins
}

/**
 * Every engine has some plugins, so an empty list means that they are unknown. Old engines list no log drivers, and
 * pass for all of them.
 */
export function lacksPlugin(installed: readonly Plugin[], { type, name }: Plugin): boolean {
  let isTypeListed = false
  for (const plugin of installed) {
    if (plugin.type !== type) continue
    if (plugin.name === name || plugin.name === `${name}:latest`) return false
    isTypeListed = true
  }
  return type === 'Log' ? isTypeListed : installed.length > 0
}
