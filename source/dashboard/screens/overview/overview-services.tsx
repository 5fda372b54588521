import type { ReactNode } from 'react'
import type { ClusterService } from '../../../swarm/cluster/cluster.ts'
import {
  findServiceIdleReason,
  formatCompletions,
  formatRatio,
  formatShortImage,
} from '../../../swarm/cluster/docker-format.ts'
import { formatTaskTotal } from '../../../swarm/cluster/slots/shortage.ts'
import { isStoppedWithStack } from '../../../swarm/cluster/stacks.ts'
import { hasUnfinishedUpdate, isUpdateRunning } from '../../../swarm/cluster/updates/update-progress.ts'
import { isJob, type Service } from '../../../swarm/snapshot/service.ts'
import { findTag } from '../../../text/cut-name.ts'
import { addMargins, type Row, type Span, span } from '../../../text/row.ts'
import { GOOD, PLAIN, QUIET, WARNING } from '../../../text/theme/theme.ts'
import { BORDER_ROWS } from '../../components/area.ts'
import { useDashboardState } from '../../components/contexts.ts'
import { drawLevel } from '../../components/level.ts'
import { Panel } from '../../components/panel.tsx'
import { formatPosition, listWidth, type Window } from '../../components/table/list-size.ts'
import { COLUMN_GAP, measureColumns, placeColumns } from '../../components/table/place-columns.ts'
import { Table } from '../../components/table/table.tsx'
import { isStale } from '../../state/last-known.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { shortenName, typesetterOf } from '../../state/typesetting.ts'
import type { CellContext, Column } from '../panels/column.ts'
import type { PanelDefinition, PaneProps } from '../panels/panel.ts'
import { emptyText, findSelectedId, findSelectedRow, listRows } from '../panels/rows.ts'
import { listColumns } from '../panels/table-columns.ts'
import { useClickableRows } from '../panels/use-list.ts'
import { problemsOf } from '../problems/problems.ts'
import { countMostTasks, drawServiceSigns } from '../services/service-signs.ts'
import {
  drawUpdate,
  formatChangingTasks,
  formatIdleState,
  isJobDone,
  lookOfService,
  SERVICES,
} from '../services/services.tsx'
import { drawStackSigns } from '../services/stack-health.ts'
import {
  findServiceWindow,
  listLineServices,
  listServiceLines,
  listWholeNames,
  measureLabels,
  noteHiddenTrouble,
  type ServiceLine,
  toLineColumn,
} from './service-lines.ts'

/** The services on the overview, with a sign for each task. A list of stacks has one for each service. */
export const OVERVIEW_SERVICES: PanelDefinition<ClusterService, 'services'> = {
  ...SERVICES,
  Component: OverviewServices,
}

/** The width for the names, the replicas and some signs. */
export function measureNarrowServices(state: State): number {
  const services = state.swarm.reading?.cluster.services ?? []
  return services.length === 0
    ? EMPTY_WIDTH
    : Math.min(MAX_NAME_WIDTH, measureLabels(listWholeNames(services), typesetterOf(state))) + BESIDE_NAME
}

/** Fits the hint that creates a service. */
const EMPTY_WIDTH = 36

const MAX_NAME_WIDTH = 40
const BESIDE_NAME = 24

function OverviewServices(pane: PaneProps): ReactNode {
  const state = useDashboardState()
  const typesetter = typesetterOf(state)
  const isConfigured = state.ui.preferences.columns.services !== undefined
  const height = pane.height - BORDER_ROWS - 1
  const lines = listServiceLines(state, height)
  const own = isConfigured ? SERVICES : { ...SERVICES, columns: chooseColumns(state, pane.width, lines) }
  const selectedId = findSelectedId(state, SERVICES)
  const selected = Math.max(
    0,
    lines.findIndex(line => idOfLine(line) === selectedId),
  )
  const window = findServiceWindow(state, lines, height, selected)
  // A click on a stack selects its first service.
  const ids = lines
    .slice(window.first, window.end)
    .map((line, index) => idOfLine(line) || idOfLine(lines[window.first + index + 1] ?? line))
  useClickableRows(SERVICES.name, { top: BORDER_ROWS / 2 + 1, ids })
  const columns = listColumns(state, own, pane.width).map(column => toLineColumn(state, column, lines, window))
  const hasChanges =
    isConfigured ||
    pane.width >= measureNarrowServices(state) + MIN_SPARE_FOR_CHANGES ||
    placeColumns(measureColumns(typesetter, columns, lines), listWidth(pane)).some(
      ({ column: { name } }) => name === 'image' || name === 'update',
    )
  const position = formatServicePosition(lines, window)
  const trouble = noteHiddenTrouble(state, lines, window, listWidth(pane))
  const marks = pane.isFocused ? (currentView(state).marks.services ?? []) : []
  const isMarked = (line: ServiceLine) => listLineServices(line).some(({ service }) => marks.includes(service.id))
  return (
    <Panel
      {...pane}
      note={position === '' || pane.width >= MIN_WIDTH_WITH_BOTH_NOTES ? noteTasks(state) : ''}
      position={position}
      caption={
        hasChanges || trouble.length > 0 ? trouble : noteChange(state, listRows(state, SERVICES), listWidth(pane))
      }
    >
      <Table
        columns={columns}
        rows={lines}
        idOf={idOfLine}
        window={window}
        selectedId={selectedId}
        marks={lines.slice(window.first, window.end).filter(isMarked).map(idOfLine)}
        isFocused={pane.isFocused}
        emptyText={emptyText(state, SERVICES)}
      />
    </Panel>
  )
}

/** A folded stack has the ID of its first service. */
const idOfLine = (line: ServiceLine): string => listLineServices(line)[0]?.service.id ?? ''

/** Counts services, also those of folded stacks. */
function formatServicePosition(lines: readonly ServiceLine[], { first, end }: Window): string {
  const countBefore = (index: number) => lines.slice(0, index).flatMap(listLineServices).length
  return formatPosition({ first: countBefore(first), end: countBefore(end) }, countBefore(lines.length))
}

const MIN_WIDTH_WITH_BOTH_NOTES = 56

/** A table without room for changes has one in its border: that of the selected service, or else the first. */
function noteChange(state: State, rows: readonly ClusterService[], width: number): Row {
  const { measure } = typesetterOf(state)
  const selected = findSelectedRow(state, SERVICES)
  const isChanging = (entry: ClusterService) =>
    hasUnfinishedUpdate(entry.service) || formatChangingTasks(entry, state) !== ''
  const idle = selected !== null && formatIdleState(selected, state) !== '' ? selected : undefined
  const entry = selected !== null && isChanging(selected) ? selected : (rows.find(isChanging) ?? idle)
  if (entry === undefined) return []
  const change = drawChange(entry, { state, isNarrow: true })
  return addMargins([span(`${shortenName(state, entry.service.name, width - measure(change.text) - 1)} `), change])
}

function noteTasks(state: State): Row {
  const cluster = state.swarm.reading?.cluster
  if (cluster === undefined || cluster.desired === 0) return []
  const isShort = cluster.running < cluster.desired && problemsOf(state).size > 0
  const total = formatTaskTotal(cluster)
  return [span(isStale(state) ? `was ${total}` : `${total} tasks`, isShort ? WARNING : QUIET)]
}

/** A column for updates would push the others aside when one begins. So a narrow table has them in place of the image. */
function chooseColumns(state: State, width: number, lines: readonly ServiceLine[]): readonly Column<ClusterService>[] {
  const nameWidth = measureLabels(lines, typesetterOf(state))
  const spare = Math.max(0, width - BESIDE_NAME - Math.min(MAX_NAME_WIDTH, nameWidth))
  const mostTasks = countMostTasks(SERVICES.rows(state))
  const changeWidth = `updating ${mostTasks}/${mostTasks}`.length
  const signsRoom = MIN_SIGNS + (spare >= changeWidth + COLUMN_GAP ? spare - changeWidth - COLUMN_GAP : spare)
  const allSigns = Math.max(MIN_SIGNS, mostTasks)
  const taskSignsWidth =
    allSigns <= Math.min(signsRoom, MAX_SIGNS) ? allSigns : Math.min(signsRoom, COUNTED_SIGNS_WIDTH)
  const stacks = measureStackColumns(lines, width, nameWidth)
  const signsWidth = stacks?.signs ?? taskSignsWidth
  const sorted = currentView(state).sorts.services?.column ?? ''
  const ofList = (...names: readonly string[]) => (SERVICES.columns ?? []).filter(({ name }) => names.includes(name))
  const drawSigns = (entry: ClusterService): Row =>
    stacks === null ? drawServiceSigns(state, entry, signsWidth) : drawStackSigns(state, [entry], 1)
  const reservedWidth = stacks !== null && spare >= STACK_RATIO_WIDTH ? STACK_RATIO_WIDTH : 0
  const tasks: readonly Column<ClusterService>[] = [
    {
      name: 'replicas',
      title: 'REPLICAS',
      narrowTitle: 'TASKS',
      rank: 1,
      isRight: true,
      reservedWidth,
      cell: drawRatio,
    },
    { name: 'signs', title: stacks ? STACK_SIGNS_TITLE : '', rank: 2, fixedWidth: signsWidth, cell: drawSigns },
  ]
  const ratioWidth = Math.max(reservedWidth, `▲ ${mostTasks}/${mostTasks}`.length)
  const imageWidth = listWidth({ width }) - nameWidth - ratioWidth - signsWidth - 3 * COLUMN_GAP
  const drawImage = (entry: ClusterService, context: CellContext): Span => drawChangeOrImage(entry, context, imageWidth)
  const changes: readonly Column<ClusterService>[] =
    stacks === null && spare - signsWidth >= MIN_SPARE_FOR_CHANGES
      ? [
          ...ofList('image'),
          {
            name: 'update',
            title: 'STATE',
            rank: 2,
            minWidth: changeWidth,
            reservedWidth: changeWidth,
            cell: drawChangeOrMode,
          },
        ]
      : [{ name: 'image', title: 'IMAGE', rank: 3, minWidth: changeWidth, isImage: true, cell: drawImage }]
  return [
    ...ofList('name').map(column => ({
      ...column,
      minWidth: stacks?.name ?? Math.min(MAX_NAME_WIDTH, width - BESIDE_NAME + MIN_SIGNS),
    })),
    ...(sorted === 'mode' ? ofList(sorted) : []),
    ...tasks,
    ...changes,
    ...ofList('ports'),
  ]
}

/** Long names are cut for the signs of the largest stack, but not for its state. `null` without stacks. */
function measureStackColumns(
  lines: readonly ServiceLine[],
  width: number,
  nameWidth: number,
): Readonly<Record<'name' | 'signs', number>> | null {
  const largest = lines.reduce((most, { group }) => Math.max(most, group?.services.length ?? 0), 0)
  if (largest === 0) return null
  const room = listWidth({ width }) - STACK_RATIO_WIDTH - 2 * COLUMN_GAP
  const name = Math.min(nameWidth, MIN_NAME_WIDTH, room + COLUMN_GAP)
  const least = Math.max(
    STACK_SIGNS_TITLE.length,
    Math.min(largest > MAX_SIGNS ? COUNTED_SIGNS_WIDTH : largest, room - name),
  )
  return { name, signs: Math.max(least, Math.min(least + ' 1 problem'.length, room - nameWidth)) }
}

const STACK_SIGNS_TITLE = 'SERVICES'
const STACK_RATIO_WIDTH = '▲ 10/10'.length
const MIN_NAME_WIDTH = 18
const MIN_SIGNS = 7
const MAX_SIGNS = 30
/** Fits `1x 2+ 97*`. */
const COUNTED_SIGNS_WIDTH = 10
const MIN_SPARE_FOR_CHANGES = 32

function drawRatio(entry: ClusterService, { state }: CellContext): Span {
  const { id } = entry.service
  const ratio = formatCompletions(entry) ?? formatRatio(entry)
  if (problemsOf(state).has(id)) return drawLevel(lookOfService(state, id), ratio)
  if (entry.isBelowTarget) return span(`  ${ratio}`, PLAIN)
  const isIdle = entry.desired === 0 || (entry.running === 0 && entry.kind !== 'job')
  return span(`  ${ratio}`, isIdle ? QUIET : GOOD)
}

/** Fits `done 59 min ago`. */
const NARROW_IDLE_WIDTH = 15

/** An update, tasks that start or stop, the last or next run, or the progress of a job. */
function drawChange(entry: ClusterService, context: CellContext): Span {
  const idle = formatIdleState(entry, context.state, context.isNarrow ? NARROW_IDLE_WIDTH : undefined)
  if (idle !== '') return span(idle, QUIET)
  const update = drawUpdate(entry, context)
  if (update.text !== '') return update
  const changing = formatChangingTasks(entry, context.state)
  if (changing !== '') return span(changing, WARNING)
  if (isStoppedWithStack(entry.service)) return span('stopped', QUIET)
  if (!isJob(entry.service)) return span('')
  return span(isJobDone(entry) ? 'job done' : `job, ${entry.running} running`, QUIET)
}

function drawChangeOrMode(entry: ClusterService, context: CellContext): Span {
  const change = drawChange(entry, context)
  return change.text === '' && entry.service.mode.kind === 'global' ? span('global', QUIET) : change
}

function drawChangeOrImage(entry: ClusterService, context: CellContext, width: number): Span {
  const change = drawChange(entry, context)
  const isDone =
    !isStoppedWithStack(entry.service) &&
    entry.service.update?.state === 'completed' &&
    change.look === QUIET &&
    findServiceIdleReason(entry) === null
  if (change.text === '' || isDone) return span(formatShortImage(entry.service.image))
  const isResult = !isUpdateRunning(entry.service) && change.text === drawUpdate(entry, context).text
  return isResult ? { ...change, text: addTag(change.text, entry.service, width) } : change
}

/** `1.8, rolled back`: the result of an update stays for long, so it has the tag that the service now has. */
function addTag(result: string, { image, update }: Service, width: number): string {
  const tag = findTag(formatShortImage(image)).slice(1)
  if (tag === '') return result
  const both = `${tag}, ${result}`
  if (both.length <= width) return both
  return update?.state === 'rollback_completed' ? `back to ${tag}` : result
}
