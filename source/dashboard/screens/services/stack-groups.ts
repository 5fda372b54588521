import { memoize, memoizeLast } from '../../../basics/memoize.ts'
import type { ClusterService } from '../../../swarm/cluster/cluster.ts'
import { servicesByStack } from '../../../swarm/cluster/stacks.ts'
import { stackOf } from '../../../swarm/snapshot/service.ts'
import { BORDER_ROWS, TABLE_ROWS } from '../../components/area.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { bodySize } from '../../state/terminal-size.ts'
import type { Problems } from '../problems/problems.ts'

/** The services of a stack. `stack`: `''` for a single service, which needs no line for a stack. */
export type StackGroup = { readonly stack: string; readonly services: readonly ClusterService[] }

/** Whether the screen is an overview that shows stacks, because their services don't fit. */
export function isGroupedByStack(state: State): boolean {
  const services = state.swarm.reading?.cluster.services
  if (services === undefined || currentView(state).screen.kind !== 'overview') return false
  const { lists } = measureOverviewBands(state, bodySize(state.ui.size).rows)
  return services.length > lists - TABLE_ROWS && listGroups(services).length < services.length
}

/** Broken services stay in their stacks. Those without one come first. */
export const listStackGroups = memoizeLast(
  (services: readonly ClusterService[], problems: Problems): readonly StackGroup[] => {
    const isFirst = (group: StackGroup): number =>
      Number(group.stack === '' && group.services.some(({ service }) => problems.has(service.id)))
    return listGroups(services).toSorted((one, other) => isFirst(other) - isFirst(one))
  },
)

export const listGroupedServices = memoize((groups: readonly StackGroup[]): readonly ClusterService[] =>
  groups.flatMap(({ services }) => services),
)

const listGroups = memoize((services: readonly ClusterService[]): readonly StackGroup[] =>
  services.flatMap(entry => {
    const stack = stackOf(entry.service)
    const members = servicesByStack({ services }).get(stack) ?? []
    if (stack === '' || members.length < 2) return { stack: '', services: [entry] }
    return members[0] === entry ? { stack, services: members } : []
  }),
)

/**
 * The least height of the overview's problems, and the height of its lists. The slots keep more than half of the other
 * rows, unless the lists would then have fewer than six, or the stacks would not fit. Stacks stay unfolded if that
 * leaves ten slots.
 */
export function measureOverviewBands(state: State, height: number): Readonly<Record<'problems' | 'lists', number>> {
  const { nodes = [], services = [] } = state.swarm.reading?.cluster ?? {}
  const problems = height < MIN_ROWS_FOR_TWO_PROBLEMS ? 3 : height < MIN_ROWS_FOR_THREE_PROBLEMS ? 4 : 5
  const room = height - problems
  const least = Math.min(TABLE_ROWS + 6, Math.max(TABLE_ROWS + 2, room - 8))
  const heightOf = (lines: number, share: number): number =>
    Math.min(TABLE_ROWS + Math.max(1, lines), Math.max(least, Math.floor(room * share)))
  const lists = Math.max(
    heightOf(nodes.length, 0.35),
    heightOf(services.length, 0.45),
    heightOf(countLines(services), 0.55),
  )
  const unfolded = TABLE_ROWS + services.length
  const fitsUnfolded = countLines(services) > 0 && room - unfolded >= BORDER_ROWS + 10
  return { problems, lists: fitsUnfolded ? Math.max(lists, unfolded) : lists }
}

const MIN_ROWS_FOR_TWO_PROBLEMS = 18
const MIN_ROWS_FOR_THREE_PROBLEMS = 40

/** The lines of all groups while the largest stack is unfolded. 0 without stacks. */
const countLines = memoize((services: readonly ClusterService[]): number => {
  const groups = listGroups(services)
  const largest = groups.reduce((most, group) => Math.max(most, group.services.length), 0)
  return largest < 2 ? 0 : Math.min(services.length, groups.length + largest)
})
