import type { ReactNode } from 'react'
import { memoizePair } from '../../../basics/memoize.ts'
import { formatList } from '../../../basics/name-lists.ts'
import { formatCount } from '../../../basics/text.ts'
import { formatOperation, type Operation } from '../../../operations/operation.ts'
import { formatSequence, formatSequenceStop } from '../../../operations/sequence.ts'
import { cutRows } from '../../../text/command.ts'
import { BLANK_LINE, type Passage } from '../../../text/passage.ts'
import { type Span, span } from '../../../text/row.ts'
import { DANGER, GOOD, KEY, type Look, PLAIN, QUIET, STRONG, WARNING } from '../../../text/theme/theme.ts'
import { useDashboardState, useTypesetter } from '../../components/contexts.ts'
import { Panel } from '../../components/panel.tsx'
import { ListRows } from '../../components/table/list.tsx'
import { listWidth } from '../../components/table/list-size.ts'
import { Table } from '../../components/table/table.tsx'
import { formatClockTime } from '../../state/calendar.ts'
import { formatTimeSince } from '../../state/clock.ts'
import { formatOperationResult, listExceptions } from '../../state/journal-text.ts'
import type { JournalEntry } from '../../state/observations.ts'
import { typesetterOf } from '../../state/typesetting.ts'
import { findOperationScreen } from '../events/event-target.ts'
import type { CellContext } from '../panels/column.ts'
import type { PanelDefinition, PaneProps } from '../panels/panel.ts'
import { findSelectedRow, measureList } from '../panels/rows.ts'
import { useTable } from '../panels/use-list.ts'
import { drawProgressMeter, formatStepNumber } from './progress-row.ts'
import { formatTrackedProgress, type TrackedOperation, trackedOperations } from './tracked-operations.ts'

/** A running or finished operation. */
export type OperationRow = {
  readonly id: string
  readonly name: string
  /** `ended`: done, but it has left something for the user. */
  readonly state: 'running' | 'stopping' | 'done' | 'ended' | 'failed' | 'untracked' | 'stopped'
  /** Its progress or its result. Untrusted. */
  readonly text: string
  readonly command: string
  /** The end of the operation, by this machine's or the simulation's clock. `null` while it is running. */
  readonly at: number | null
  /** `null` for a finished operation. */
  readonly tracked: TrackedOperation | null
  /** `null` if the row stands for several operations. */
  readonly operation: Operation | null
}

/** Running operations first, then finished ones, the newest first. */
export const OPERATIONS_PANEL: PanelDefinition<OperationRow, 'operations'> = {
  name: 'operations',
  title: 'Operations',
  isCounted: true,
  command: { aliases: ['operation', 'ops', 'op'], argument: null, description: 'running and finished operations' },
  keys: ['operation'],
  rows: state => listOperations(trackedOperations(state), state.swarm.journal),
  idOf: ({ id }) => id,
  fieldsOf: ({ name, state, text, command }) => ({ name, state, text, command }),
  columns: [
    {
      name: 'time',
      title: 'TIME',
      rank: 1,
      sortBy: ({ at }) => at ?? Number.POSITIVE_INFINITY,
      cell: drawTime,
    },
    {
      name: 'name',
      title: 'OPERATION',
      rank: 0,
      minWidth: 16,
      hasNodeNames: true,
      sortBy: ({ name }) => name,
      cell: ({ name, at }) => span(name, at === null ? STRONG : PLAIN),
    },
    {
      name: 'state',
      title: 'STATE',
      rank: 0,
      sortBy: ({ state }) => state,
      cell: ({ state }) => span(state, STATE_LOOKS[state]),
    },
    {
      name: 'bar',
      rank: 3,
      isOptional: true,
      cell: ({ tracked }, { state }) => (tracked === null ? [] : drawProgressMeter(state, tracked)),
    },
    {
      name: 'text',
      title: 'PROGRESS',
      rank: 2,
      minWidth: 24,
      hasNodeNames: true,
      sortBy: ({ text }) => text,
      cell: ({ text }) => span(text),
    },
    // Without `minWidth` the column is never cut: a part of a command would be another command.
    {
      name: 'command',
      title: 'COMMAND',
      rank: 4,
      sortBy: ({ command }) => command,
      cell: ({ command }, { state }) => span(typesetterOf(state).toPrintable(command), KEY),
    },
  ],
  opens: ({ operation }, { swarm: { reading } }) =>
    operation === null || reading === null ? null : findOperationScreen(operation, reading.cluster),
  measure: ({ state }) => measureList(state, OPERATIONS_PANEL, 4),
  empty: 'No operations yet: drains, updates and your other changes appear here',
  Component: Operations,
}

function Operations(pane: PaneProps): ReactNode {
  const state = useDashboardState()
  const { layOut } = useTypesetter()
  const selected =
    pane.hasDetails || pane.height < MIN_HEIGHT_WITH_DETAILS ? null : findSelectedRow(state, OPERATIONS_PANEL)
  const details =
    selected === null
      ? []
      : cutRows(layOut([BLANK_LINE, ...describeOperationRow(selected)], listWidth(pane)), Math.floor(pane.height / 2))
  const table = useTable(OPERATIONS_PANEL, pane, { below: details.length })
  return (
    <Panel {...pane} position={table.position}>
      <Table {...table} />
      <ListRows rows={details} />
    </Panel>
  )
}

const listOperations = memoizePair(
  (tracked: readonly TrackedOperation[], journal: readonly JournalEntry[]): readonly OperationRow[] => [
    ...tracked.map(createTrackedRow),
    ...journal.toReversed().flatMap(createEndedRows),
  ],
)

function createTrackedRow(tracked: TrackedOperation): OperationRow {
  const { number, name, running, sequence } = tracked
  return {
    id: `running ${number}`,
    name,
    state: sequence?.phase === 'stopping' ? 'stopping' : 'running',
    text:
      sequence === null
        ? formatTrackedProgress(tracked)
        : `${formatStepNumber(tracked)}: ${formatTrackedProgress(tracked)}`,
    command: running?.command ?? '',
    at: null,
    tracked,
    operation: running?.operation ?? null,
  }
}

function createEndedRows(entry: JournalEntry): readonly OperationRow[] {
  const shared = { id: `ended ${entry.number}`, at: entry.at, tracked: null }
  if (entry.kind === 'sequence')
    return [{ ...shared, name: formatSequence(entry.title), operation: null, ...describeSequenceResult(entry) }]
  if (entry.kind !== 'operation' || entry.result.kind === 'asked') return []
  const { operation, command, result } = entry
  const row = { ...shared, name: formatOperation(operation), command, operation }
  if (result.kind === 'left') return [{ ...row, state: 'untracked', text: 'no longer tracked' }]
  const text = formatOperationResult(result)
  if (result.kind === 'failed') return [{ ...row, state: 'failed', text }]
  return [{ ...row, state: result.detail.kind === 'node-emptied' ? 'ended' : 'done', text }]
}

function describeSequenceResult({
  result,
  title,
}: JournalEntry & { readonly kind: 'sequence' }): Pick<OperationRow, 'state' | 'text' | 'command'> {
  if (result.kind === 'converged') {
    const { reminder } = result
    const text = [...listExceptions(result, title), ...(reminder === undefined ? [] : [reminder.text])].join('. ')
    return { state: result.halted === undefined ? 'done' : 'ended', text, command: reminder?.command ?? '' }
  }
  const reason = [formatSequenceStop(result.stop), ...listExceptions(result, title)].join('; ')
  const text = `after ${result.done} of ${formatCount(result.of, 'operation')}: ${reason}`
  return { state: result.done < result.of ? 'stopped' : 'failed', text, command: '' }
}

function drawTime({ at, tracked }: OperationRow, { state }: CellContext): Span {
  if (at !== null) return span(formatClockTime(at, state.ui.preferences.timeZone), QUIET)
  return span(tracked === null ? '' : `for ${formatTimeSince(state, tracked.startedAt)}`, QUIET)
}

/** An operation in full. */
export function describeOperationRow({ name, state, text, command, tracked }: OperationRow): readonly Passage[] {
  const steps = tracked?.sequence?.sequence.operations.map(formatOperation) ?? []
  return [
    { text: `${name}: ${state}`, look: STRONG },
    ...(text === '' ? [] : [{ text, look: STATE_LOOKS[state] }]),
    ...(steps.length === 0 ? [] : [{ text: `in this order: ${formatList(steps)}`, look: QUIET }]),
    ...(command === '' ? [] : [{ command }]),
  ]
}

const MIN_HEIGHT_WITH_DETAILS = 12

const STATE_LOOKS: Readonly<Record<OperationRow['state'], Look>> = {
  running: WARNING,
  stopping: WARNING,
  done: GOOD,
  ended: WARNING,
  failed: DANGER,
  untracked: QUIET,
  stopped: WARNING,
}
