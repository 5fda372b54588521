import type { ReactNode } from 'react'
import { memoizeLast } from '../../../basics/memoize.ts'
import { formatList } from '../../../basics/name-lists.ts'
import { formatCount } from '../../../basics/text.ts'
import { type CaseLine, explainCase, formatQuorumImpact } from '../../../operations/what-if/explain-case.ts'
import type { WhatIfCase } from '../../../operations/what-if/what-if-case.ts'
import { ACCEPT_RISK_LABEL } from '../../../swarm/cluster/data/accepted-risk.ts'
import { span } from '../../../text/row.ts'
import { KEY, type Look, QUIET } from '../../../text/theme/theme.ts'
import { useDashboardState } from '../../components/contexts.ts'
import { type Fact, factList } from '../../components/facts/fact.ts'
import { drawLevel, RISK_LOOKS } from '../../components/level.ts'
import { Panel } from '../../components/panel.tsx'
import { Table } from '../../components/table/table.tsx'
import { findKeyName } from '../../state/key-hints.ts'
import { currentView } from '../../state/screen.ts'
import { advicePanel } from '../panels/advice-panel.tsx'
import type { PanelDefinition, PaneProps } from '../panels/panel.ts'
import { findSelectedRow } from '../panels/rows.ts'
import { useTable } from '../panels/use-list.ts'
import { troubleFacts } from '../problems/advice-facts.ts'
import { CASES } from './what-if.tsx'

/** `name`: of a service, a node or the quorum. `facts`: shown below the table while the row is selected. */
type EffectRow = Pick<CaseLine, 'effect' | 'cause'> & {
  readonly name: string
  readonly look: Look
  readonly facts: readonly Fact[]
}

/** The effects of the selected outage, the surprises first. */
export const CASE_EFFECTS: PanelDefinition<EffectRow, 'case-effects'> = {
  name: 'case-effects',
  title: state => `Without ${findSelectedRow(state, CASES)?.outage.name ?? 'a node'}`,
  detailsOf: CASES.name,
  isSkippedIfEmpty: true,
  rows: state => {
    const found = findSelectedRow(state, CASES)?.found
    return found ? listEffectRows(found, state.swarm.whatIf?.presumptions ?? null) : NONE
  },
  idOf: ({ name, effect, cause }) => `${name} ${effect} ${cause}`,
  fieldsOf: ({ name, effect, cause }) => ({ name, service: name, effect, cause }),
  columns: [
    { name: 'result', rank: 0, cell: ({ look }) => drawLevel(look) },
    {
      name: 'service',
      title: 'SERVICE',
      rank: 1,
      minWidth: 16,
      nameOf: ({ name }) => name,
      cell: ({ name }) => span(name),
    },
    { name: 'effect', title: 'EFFECT', rank: 2, minWidth: 23, cell: ({ effect }) => span(effect) },
    {
      name: 'cause',
      title: 'CAUSE',
      rank: 3,
      minWidth: 24,
      yieldsToNames: true,
      hasNodeNames: true,
      cell: ({ cause }) => span(cause),
    },
  ],
  empty: 'Not simulated yet',
  Component: Effects,
}

export const EFFECT_ADVICE = advicePanel({
  name: 'case-advice',
  title: 'Details',
  detailsOf: CASE_EFFECTS.name,
  isSkippedIfEmpty: true,
  facts: state => findSelectedRow(state, CASE_EFFECTS)?.facts ?? NONE,
  empty: '',
})

const NONE: readonly never[] = []

function Effects(pane: PaneProps): ReactNode {
  const table = useTable(CASE_EFFECTS, pane)
  const state = useDashboardState()
  const key = currentView(state).focus === CASES.name ? findKeyName(state.settings.bindings, 'next-panel') : ''
  return (
    <Panel
      {...pane}
      position={table.position}
      caption={key === '' ? [] : [span(` ${key}`, KEY), span(' to choose a service ', QUIET)]}
    >
      <Table {...table} />
    </Panel>
  )
}

const listEffectRows = memoizeLast((one: WhatIfCase, presumptions: readonly string[] | null): readonly EffectRow[] => [
  ...explainCase(one).map(line => toRow(line, one)),
  summarise(one, presumptions ?? []),
])

function toRow({ subjects, effect, colour, ...line }: CaseLine, { quorum, isOnlyNode }: WhatIfCase): EffectRow {
  const needsQuorum = line.isObvious && line.cause === '' && !isOnlyNode
  const cause = needsQuorum ? 'without a quorum, Swarm replaces no tasks' : line.cause || line.text
  const facts = troubleFacts('effect', [
    { label: 'cause', text: cause },
    { label: 'fix', text: needsQuorum ? quorum.remedy : line.remedy },
    { label: 'accept', text: colour === 'red' ? `Label the service or the node ${ACCEPT_RISK_LABEL}=true` : '' },
  ])
  return { name: formatList(subjects), look: RISK_LOOKS[colour], effect, cause, facts }
}

/** The last row has the facts about the whole case. */
function summarise({ lost, quorum, sampledFrom, services }: WhatIfCase, presumptions: readonly string[]): EffectRow {
  const facts = [
    ...troubleFacts('case', [
      { label: 'lost', text: `${formatList(lost)}; ${formatQuorumImpact(quorum)}` },
      { label: 'sample', text: sampledFrom.length === 0 ? '' : `this is the result of ${formatList(sampledFrom)}` },
    ]),
    ...factList(
      'assumes',
      presumptions.map(name => ({ name, parts: [span(name, QUIET)], hasBullet: true })),
    ),
  ]
  const effect = services.length === 0 ? 'all services keep running' : formatCount(presumptions.length, 'assumption')
  return { name: '(this case)', look: QUIET, effect, cause: '', facts }
}
