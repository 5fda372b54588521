import type { ReactNode } from 'react'
import type { ListedContext } from '../../../swarm/connection/docker-context.ts'
import type { Passage } from '../../../text/passage.ts'
import { span } from '../../../text/row.ts'
import { DANGER, GOOD, PLAIN, QUIET, STRONG } from '../../../text/theme/theme.ts'
import { useDashboardState } from '../../components/contexts.ts'
import { Panel } from '../../components/panel.tsx'
import { Table } from '../../components/table/table.tsx'
import type { State } from '../../state/state.ts'
import { nameColumn } from '../panels/column.ts'
import type { PanelDefinition, PaneProps } from '../panels/panel.ts'
import { useTable } from '../panels/use-list.ts'

/** The docker contexts as `docker context ls` lists them. `*` marks the one that `docker` uses. */
export const CONTEXTS: PanelDefinition<ListedContext, 'contexts'> = {
  name: 'contexts',
  worksWithoutTasks: true,
  title: 'Docker contexts',
  isCounted: true,
  command: { aliases: ['context', 'ctx'], argument: ['context'], description: 'docker contexts, or switch to one' },
  rows: state => state.ui.contexts?.list ?? NONE,
  idOf: ({ name }) => name,
  fieldsOf: ({ name, description, endpoint, problem }) => ({ name, description, endpoint, error: problem }),
  columns: [
    {
      ...nameColumn('name', 16, ({ name }) => name),
      cell: (context, { state }) =>
        span(`${context.name}${context.isCurrent ? ' *' : ''}`, isInUse(context, state) ? STRONG : PLAIN),
    },
    {
      name: 'here',
      rank: 1,
      isOptional: true,
      cell: (context, { state }) => span(isInUse(context, state) ? 'in use' : '', GOOD),
    },
    {
      name: 'endpoint',
      title: 'DOCKER ENDPOINT',
      rank: 2,
      minWidth: 16,
      keepsEnds: true,
      sortBy: ({ endpoint }) => endpoint,
      cell: ({ endpoint }) => span(endpoint),
    },
    {
      name: 'description',
      title: 'DESCRIPTION',
      rank: 4,
      minWidth: 12,
      sortBy: ({ description }) => description,
      cell: ({ description }) => span(description, QUIET),
    },
    {
      name: 'error',
      title: 'ERROR',
      rank: 3,
      minWidth: 16,
      isOptional: true,
      sortBy: ({ problem }) => problem || '~',
      cell: ({ problem }) => span(problem, DANGER),
    },
  ],
  empty: explainEmpty,
  Component: Contexts,
}

function Contexts(pane: PaneProps): ReactNode {
  const { past } = useDashboardState()
  const table = useTable(CONTEXTS, pane)
  return (
    <Panel {...pane} note={past === null ? 'Enter switches' : ''} position={table.position}>
      <Table {...table} />
    </Panel>
  )
}

const NONE: readonly ListedContext[] = []

const isInUse = ({ name }: ListedContext, { settings }: State): boolean => name === settings.source.context

function explainEmpty({ ui: { contexts }, past }: State): string {
  if (contexts?.list != null) return 'No docker contexts'
  return past !== null && past.live === null ? 'A recording has no docker contexts' : 'Loading docker contexts…'
}

export const describeContext = ({ endpoint, description, problem }: ListedContext): readonly Passage[] =>
  [{ text: endpoint }, { text: description, look: QUIET }, { text: problem, look: DANGER }].filter(
    ({ text }) => text !== '',
  )
