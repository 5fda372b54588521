import { memoize, memoizeLast } from '../../basics/memoize.ts'
import type { ClusterService } from '../../swarm/cluster/cluster.ts'
import { dropDomain, nodeDomain, nodeNames } from '../../text/short-names.ts'
import type { Terminal } from '../../text/theme/terminal.ts'
import type { ShownTheme } from '../../text/theme/themes.ts'
import { createTypesetter, type Typesetter } from '../../text/typesetter.ts'
import type { State } from './state.ts'

/** The same object while the terminal and the domain of the nodes stay the same. A new one renders every line again. */
export function typesetterOf({ ui, swarm: { reading } }: State): Typesetter {
  return reuseTypesetter(ui.terminal, reading === null ? '' : nodeDomain(reading.cluster))
}

const reuseTypesetter = memoizeLast(({ charset }: Terminal, domain: string) => createTypesetter(charset, domain))

export function findShownTheme({ ui: { preferences, terminal } }: State): ShownTheme {
  if (!terminal.isBackgroundUnknown || preferences.isThemeChosen) return preferences.theme
  return terminal.depth === 256 ? 'painted' : 'neutral'
}

/** The length of the longest name of a node, without the domain that all share. */
export const measureNodeNames = (state: State): number =>
  state.swarm.reading === null ? 0 : measureLongest(nodeNames(state.swarm.reading.cluster), typesetterOf(state))

const measureLongest = memoizeLast((names: readonly string[], { measure, domain }: Typesetter): number =>
  names.reduce((longest, name) => Math.max(longest, measure(dropDomain(name, domain))), 1),
)

/** The name of a node or a service in `width` cells. It differs from all others, also from those out of sight. */
export function shortenName(state: State, name: string, width: number): string {
  const { measure, shorten } = typesetterOf(state)
  if (measure(name) <= width) return name
  const cluster = state.swarm.reading?.cluster
  const lists = cluster === undefined ? [] : [nodeNames(cluster), listServiceNames(cluster.services)]
  return shorten(lists.find(names => names.includes(name)) ?? [name], width)(name)
}

const listServiceNames = memoize((services: readonly ClusterService[]) => services.map(({ service }) => service.name))
