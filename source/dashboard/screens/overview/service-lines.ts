import { memoize, memoizeLast, memoizePair } from '../../../basics/memoize.ts'
import type { ClusterService } from '../../../swarm/cluster/cluster.ts'
import { dropStackName } from '../../../swarm/cluster/stacks.ts'
import { stackOf } from '../../../swarm/snapshot/service.ts'
import { type Row, type Span, span } from '../../../text/row.ts'
import { STRONG } from '../../../text/theme/theme.ts'
import type { Typesetter } from '../../../text/typesetter.ts'
import { levelSign } from '../../components/level.ts'
import { visibleWindow, type Window } from '../../components/table/list-size.ts'
import type { TableColumn } from '../../components/table/place-columns.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { typesetterOf } from '../../state/typesetting.ts'
import { findFilter, findSelectedRow, listRows } from '../panels/rows.ts'
import { problemsOf } from '../problems/problems.ts'
import { lookOfService, SERVICES } from '../services/services.tsx'
import { isGroupedByStack, listStackGroups, type StackGroup } from '../services/stack-groups.ts'
import { drawStackRatio, drawStackSigns, findTroubleLook } from '../services/stack-health.ts'

/**
 * A line in the overview's list of services. `entry`: `null` for the line of a stack. `group`: the stack of that line, or
 * of a service below it.
 */
export type ServiceLine = {
  readonly entry: ClusterService | null
  readonly group: StackGroup | null
  readonly label: string
  readonly isFolded?: boolean
}

/**
 * The services with their whole names, or by stack if they don't fit. Only the stack with the selection is unfolded. A
 * filter unfolds all stacks, and needs none if its services fit into `height`.
 */
export function listServiceLines(state: State, height: number): readonly ServiceLine[] {
  const services = listRows(state, SERVICES)
  const groups = findGroups(state)
  const isFiltered = findFilter(state, SERVICES.name).terms.length > 0
  if (groups === null || (isFiltered && services.length <= height)) return listWholeNames(services)
  const selected = findSelectedRow(state, SERVICES)
  return listByStack(groups, services, isFiltered || selected === null ? null : stackOf(selected.service))
}

/** A sorted list has no groups. */
function findGroups(state: State): readonly StackGroup[] | null {
  const services = state.swarm.reading?.cluster.services
  if (services === undefined || !isGroupedByStack(state) || currentView(state).sorts.services !== undefined) return null
  return listStackGroups(services, problemsOf(state))
}

/**
 * The ID of the first service of the next or the previous stack. `null` if there is none, or if more than a page of single
 * services comes first.
 */
export function findNextStack(state: State, direction: 1 | -1): string | null {
  const [groups, selected] = [findGroups(state), findSelectedRow(state, SERVICES)]
  if (groups === null || selected === null) return null
  const lines = listByStack(groups, listRows(state, SERVICES), null)
  const index = lines.findIndex(({ entry }) => entry === selected)
  const isFirst = ({ group }: ServiceLine, at: number): boolean =>
    lines[at - 1]?.entry === null && group !== lines[index]?.group && Math.sign(at - index) === direction
  const target = direction > 0 ? lines.findIndex(isFirst) : lines.findLastIndex(isFirst)
  const skipped = lines.slice(Math.min(index, target), Math.max(index, target)).filter(({ group }) => group === null)
  return skipped.length > state.ui.size.rows / 2 ? null : (lines[target]?.entry?.service.id ?? null)
}

const toWholeName = (entry: ClusterService): ServiceLine => ({ entry, group: null, label: entry.service.name })
export const listWholeNames = memoize((services: readonly ClusterService[]): readonly ServiceLine[] =>
  services.map(toWholeName),
)

/** `unfolded`: the name of a stack, or `null` for all. */
const listByStack = memoizeLast(
  (
    groups: readonly StackGroup[],
    services: readonly ClusterService[],
    unfolded: string | null,
  ): readonly ServiceLine[] => {
    const listed = new Set(services)
    return groups.flatMap(group => {
      const { stack } = group
      const own = group.services.filter(entry => listed.has(entry))
      if (stack === '' || own.length === 0) return own.map(toWholeName)
      const isFolded = unfolded !== null && unfolded !== stack
      const below = isFolded
        ? []
        : own.map(entry => ({ entry, group, label: dropStackName(entry.service.name, stack) }))
      return [{ entry: null, group, label: stack, isFolded }, ...below]
    })
  },
)

/** The services that only this line shows. */
export const listLineServices = ({ entry, group, isFolded }: ServiceLine): readonly ClusterService[] =>
  entry === null ? (isFolded && group?.services) || [] : [entry]

const INDENT = '  '

export const measureLabels = memoizeLast((lines: readonly ServiceLine[], { measure }: Typesetter): number =>
  lines.reduce(
    (longest, { group, label }) => Math.max(longest, measure(group === null ? label : INDENT + label)),
    'NAME'.length,
  ),
)

/** Adapts a column of services to lines. The name of a stack whose line has scrolled out of sight replaces the title. */
export function toLineColumn(
  state: State,
  column: TableColumn<ClusterService>,
  lines: readonly ServiceLine[],
  { first }: Window,
): TableColumn<ServiceLine> {
  const { cell, nameOf, ...rest } = column
  if (nameOf === undefined)
    return {
      ...rest,
      cell: ({ entry, group }) => (entry === null ? drawStackCell(state, column, group?.services ?? []) : cell(entry)),
    }
  const top = lines[first]
  return {
    ...rest,
    title: (top?.entry && top.group?.stack) || column.title,
    nameOf: ({ label }) => label,
    among: listLabels(SERVICES.rows(state), lines),
    cell: line => drawLabel(state, line),
  }
}

function drawLabel(state: State, { entry, group, label, isFolded }: ServiceLine): Span {
  if (entry !== null) return span(group === null ? label : INDENT + label, lookOfService(state, entry.service.id))
  const { folded, unfolded } = typesetterOf(state).glyphs
  return span(`${isFolded ? folded : unfolded} ${label}`, findTroubleLook(state, group?.services ?? []) ?? STRONG)
}

function drawStackCell(
  state: State,
  { name, fixedWidth = CONFIGURED_SIGNS_WIDTH }: TableColumn<ClusterService>,
  services: readonly ClusterService[],
): Span | Row {
  if (name === 'signs') return drawStackSigns(state, services, fixedWidth)
  return name === 'replicas' ? drawStackRatio(state, services) : span('')
}

const CONFIGURED_SIGNS_WIDTH = 12

/** A shortened label must also differ from the names that a filter hides. */
const listLabels = memoizePair((all: readonly ClusterService[], lines: readonly ServiceLine[]): readonly string[] => {
  const listed = new Set(lines.flatMap(listLineServices))
  const hidden = all.filter(entry => !listed.has(entry)).map(toWholeName)
  return [...new Set([...lines, ...hidden].map(({ label }) => label))]
})

/**
 * The visible lines. While the selection is among the broken services at the top, or just below them, the list scrolls as
 * little as it can. The stack with the selection is shown whole if it fits.
 */
export function findServiceWindow(
  state: State,
  lines: readonly ServiceLine[],
  height: number,
  selected: number,
): Window {
  const group = lines[selected]?.group ?? null
  const start = lines.findIndex(line => line.group === group)
  const end = lines.findLastIndex(line => line.group === group) + 1
  if (group !== null) {
    const first =
      end - start <= height
        ? Math.max(0, end - height)
        : start + visibleWindow(end - start, height, selected - start).first
    return { first, end: Math.min(lines.length, first + height) }
  }
  const problems = problemsOf(state)
  const firstHealthy = lines.findIndex(({ entry }) => entry !== null && !problems.has(entry.service.id))
  const startsBroken = problems.has(lines[0]?.entry?.service.id ?? '')
  if (!startsBroken || selected > Math.max(firstHealthy, height - 1))
    return visibleWindow(lines.length, height, selected)
  const first = Math.max(0, selected - height + 1)
  return { first, end: Math.min(lines.length, first + height) }
}

/** `▲ below: billing, shop`: the trouble that is out of sight. If the names don't fit, its services are counted. */
export function noteHiddenTrouble(state: State, lines: readonly ServiceLine[], window: Window, width: number): Row {
  const problems = problemsOf(state)
  if (problems.size === 0 || !isGroupedByStack(state)) return []
  const listBroken = (line: ServiceLine) => listLineServices(line).filter(({ service }) => problems.has(service.id))
  const sides = Object.entries({ above: lines.slice(0, window.first), below: lines.slice(window.end) })
    .map(([side, hidden]) => ({
      side,
      labels: hidden.flatMap(line => (listBroken(line).length > 0 ? line.label : [])),
      broken: hidden.flatMap(listBroken),
    }))
    .filter(({ broken }) => broken.length > 0)
  const look = findTroubleLook(
    state,
    sides.flatMap(({ broken }) => broken),
  )
  if (look === null) return []
  const named = sides.map(({ side, labels }) => `${side}: ${labels.join(', ')}`).join(' · ')
  const counted = sides.map(({ side, broken }) => `${broken.length} ${side}`).join(' · ')
  return [span(` ${levelSign(look)} ${typesetterOf(state).measure(`▲ ${named}`) <= width ? named : counted} `, look)]
}
