import type { ReactNode } from 'react'
import { type Area, BORDER_COLUMNS, BORDER_ROWS } from '../../components/area.ts'
import { useDashboardState } from '../../components/contexts.ts'
import { Panel } from '../../components/panel.tsx'
import { ScrolledPassages } from '../../components/passages.tsx'
import type { Passage } from '../../components/text/passage.ts'
import { typesetterOf } from '../../components/text/typesetter.ts'
import { keyHint } from '../../state/key-hints.ts'
import type { MaintenanceRun } from '../../state/maintenance.ts'
import type { State } from '../../state/state.ts'
import { toMaintenancePassage } from './maintenance-line.ts'
import { listOutputOfWork, listWorkPlanLines, summariseWorkPlan } from './work-text.ts'

/** The plan of a maintenance with commands, from its top. After the first command, the end of the output. */
export function WorkPanel({ run, width, height }: Area & { readonly run: MaintenanceRun }): ReactNode {
  const state = useDashboardState()
  const { passages, firstRow, isCut } = layOutWork(state, run, { width, height }, run.session.scrolledRows)
  const { output } = run.session
  const keys = ['page-up', 'page-down'].map(name => keyHint(state, name, key => ` ${key}`)).join('')
  return (
    <Panel
      width={width}
      height={height}
      title={output === null ? 'Plan' : `Output of ${output.name}`}
      note={output === null ? summariseWorkPlan(run) : ''}
      position={isCut ? `more:${keys}` : ''}
    >
      <ScrolledPassages passages={passages} firstRow={firstRow} height={height - BORDER_ROWS} />
    </Panel>
  )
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
  const isPlan = run.session.output === null
  const lines = isPlan ? listWorkPlanLines(state, run).slice(0, count) : listOutputOfWork(run).slice(-count)
  const passages = lines.map(toMaintenancePassage)
  const hiddenRows = Math.max(0, typesetterOf(state).layOut(passages, width - BORDER_COLUMNS).length - rows)
  const scrolledRows = Math.min(wantedRows, hiddenRows)
  return { passages, firstRow: isPlan ? scrolledRows : hiddenRows - scrolledRows, scrolledRows, isCut: hiddenRows > 0 }
}
