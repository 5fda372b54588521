import { memoize, memoizeLast, memoizePair } from '../../../basics/memoize.ts'
import type { ClusterService } from '../../../swarm/cluster/cluster.ts'
import { stackOf } from '../../../swarm/snapshot/service.ts'
import { visibleWindow, type Window } from '../../components/table/list-size.ts'
import type { TableColumn } from '../../components/table/place-columns.ts'
import { span } from '../../components/text/row.ts'
import { type Typesetter, typesetterOf } from '../../components/text/typesetter.ts'
import { QUIET } from '../../components/theme/theme.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { listRows } from '../panels/rows.ts'
import { type Problems, problemsOf } from '../problems/problems.ts'
import { lookOfService, SERVICES } from '../services/services.tsx'
/**
 * A line in the overview's list of services. `entry`: `null` for the heading of a stack. `stack`: the heading above a
 * service whose `label` lacks that prefix; otherwise `''`.
 */
export type ServiceLine = { readonly entry: ClusterService | null; readonly stack: string; readonly label: string }

/**
 * The services with their whole names. If those are wider than `nameWidth`, each stack is named once, as a heading. A
 * list that fits into `height` has no headings, because they would push services out of sight.
 */
export function listServiceLines(state: State, nameWidth: number, height: number): readonly ServiceLine[] {
  const services = listRows(state, SERVICES)
  const whole = listWholeNames(services)
  const isSorted = currentView(state).sorts.services !== undefined
  const hasHeadings = !isSorted && services.length > height && measureLabels(whole, typesetterOf(state)) > nameWidth
  return hasHeadings ? listByStack(services, problemsOf(state)) : whole
}

const toWholeName = (entry: ClusterService): ServiceLine => ({ entry, stack: '', label: entry.service.name })
export const listWholeNames = memoize((services: readonly ClusterService[]): readonly ServiceLine[] =>
  services.map(toWholeName),
)

/** Broken services lead the list, away from their stacks, so they keep their whole names. */
const listByStack = memoizeLast((services: readonly ClusterService[], problems: Problems): readonly ServiceLine[] => {
  const stacks = services.map(({ service }) =>
    !problems.has(service.id) && service.name.startsWith(`${stackOf(service)}_`) ? stackOf(service) : '',
  )
  return services.flatMap((entry, index) => {
    const stack = stacks[index] ?? ''
    const isFirst = stacks[index - 1] !== stack
    if (stack === '' || (isFirst && stacks[index + 1] !== stack)) return toWholeName(entry)
    const line = { entry, stack, label: entry.service.name.slice(stack.length + 1) }
    return isFirst ? [{ entry: null, stack: '', label: stack }, line] : line
  })
})

const indentLabel = ({ stack, label }: ServiceLine): string => (stack === '' ? label : `  ${label}`)

export const measureLabels = memoizeLast((lines: readonly ServiceLine[], { measure }: Typesetter): number =>
  lines.reduce((longest, line) => Math.max(longest, measure(indentLabel(line))), 'NAME'.length),
)

/** Adapts a column of services to lines. The heading of a stack that has scrolled out of sight replaces the title. */
export function toLineColumn(
  state: State,
  column: TableColumn<ClusterService>,
  lines: readonly ServiceLine[],
  { first }: Window,
): TableColumn<ServiceLine> {
  const { cell, nameOf, ...rest } = column
  if (nameOf === undefined) return { ...rest, cell: ({ entry }) => (entry === null ? span('') : cell(entry)) }
  return {
    ...rest,
    title: lines[first]?.stack || column.title,
    nameOf: ({ label }) => label,
    among: listLabels(SERVICES.rows(state), lines),
    cell: line => span(indentLabel(line), line.entry === null ? QUIET : lookOfService(state, line.entry.service.id)),
  }
}

/** A shortened label must also differ from the names that a filter hides. */
const listLabels = memoizePair((all: readonly ClusterService[], lines: readonly ServiceLine[]): readonly string[] => {
  const listed = new Set(lines.map(({ entry }) => entry))
  const hidden = all.filter(entry => !listed.has(entry)).map(toWholeName)
  return [...new Set([...lines, ...hidden].map(({ label }) => label))]
})

/**
 * The visible lines. While the selection is among the broken services at the top, or just below them, the list scrolls as
 * little as it can.
 */
export function findServiceWindow(
  state: State,
  lines: readonly ServiceLine[],
  height: number,
  selected: number,
): Window {
  const problems = problemsOf(state)
  const firstHealthy = lines.findIndex(({ entry }) => entry !== null && !problems.has(entry.service.id))
  const startsBroken = problems.has(lines[0]?.entry?.service.id ?? '')
  if (!startsBroken || selected > Math.max(firstHealthy, height - 1))
    return visibleWindow(lines.length, height, selected)
  const first = Math.max(0, selected - height + 1)
  return { first, end: Math.min(lines.length, first + height) }
}
