import type { ReactNode } from 'react'
import { capitalise } from '../../../basics/text.ts'
import type { Passage } from '../../../text/passage.ts'
import { type Area, BORDER_COLUMNS, BORDER_ROWS } from '../../components/area.ts'
import { useDashboardState } from '../../components/contexts.ts'
import { Panel } from '../../components/panel.tsx'
import { ScrolledPassages } from '../../components/passages.tsx'
import { keyHint } from '../../state/key-hints.ts'
import type { MaintenanceRun } from '../../state/maintenance.ts'
import type { State } from '../../state/state.ts'
import { typesetterOf } from '../../state/typesetting.ts'
import { type MaintenanceLine, toMaintenancePassage, weightedLine } from './maintenance-line.ts'
import { listSystemChanges } from './result-text.ts'
import { listOutputOfWork, listWorkPlanLines, summariseWorkPlan } from './work-text.ts'

/** The plan of a maintenance with commands, from its top. After the first command, the end of the output. Last, the result. */
export function WorkPanel({ run, width, height }: Area & { readonly run: MaintenanceRun }): ReactNode {
  const state = useDashboardState()
  const { passages, firstRow, isCut } = layOutWork(state, run, { width, height }, run.session.scrolledRows)
  const content = chooseWorkContent(run)
  const keys = ['page-up', 'page-down'].map(name => keyHint(state, name, key => ` ${key}`)).join('')
  return (
    <Panel
      width={width}
      height={height}
      title={content === 'output' ? `Output of ${run.session.output?.name}` : capitalise(content)}
      note={content === 'plan' ? summariseWorkPlan(run) : ''}
      position={isCut ? `more:${keys}` : ''}
    >
      <ScrolledPassages passages={passages} firstRow={firstRow} height={height - BORDER_ROWS} />
    </Panel>
  )
}

export function chooseWorkContent({ phase, maintenance, session }: MaintenanceRun): 'plan' | 'output' | 'result' {
  if (phase === 'over' && listSystemChanges(maintenance.nodes).length > 0) return 'result'
  return session.output === null ? 'plan' : 'output'
}

/** The output of the last node stays available below the versions. */
function listResult(run: MaintenanceRun): readonly MaintenanceLine[] {
  const { output } = run.session
  const heading = output === null ? [] : [weightedLine('quiet', `Output of ${output.name}:`)]
  return [...listSystemChanges(run.maintenance.nodes), ...heading, ...listOutputOfWork(run)]
}

/** `scrolledRows`: as far as the text allows. */
type WorkLayout = {
  readonly passages: readonly Passage[]
  readonly firstRow: number
  readonly scrolledRows: number
  readonly isCut: boolean
}

/** Each line takes at least one row, so the lines beyond the wanted rows are not wrapped. */
export function layOutWork(state: State, run: MaintenanceRun, { width, height }: Area, wantedRows: number): WorkLayout {
  const rows = height - BORDER_ROWS
  const count = wantedRows + rows + 1
  const content = chooseWorkContent(run)
  const lines =
    content === 'output'
      ? listOutputOfWork(run).slice(-count)
      : (content === 'plan' ? listWorkPlanLines(state, run) : listResult(run)).slice(0, count)
  const passages = lines.map(toMaintenancePassage)
  const hiddenRows = Math.max(0, typesetterOf(state).layOut(passages, width - BORDER_COLUMNS).length - rows)
  const scrolledRows = Math.min(wantedRows, hiddenRows)
  return {
    passages,
    firstRow: content === 'output' ? hiddenRows - scrolledRows : scrolledRows,
    scrolledRows,
    isCut: hiddenRows > 0,
  }
}
