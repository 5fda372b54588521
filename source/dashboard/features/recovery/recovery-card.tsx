import { Box } from 'ink'
import type { ReactNode } from 'react'
import { formatShortDuration } from '../../../basics/durations.ts'
import { SECOND_MS } from '../../../basics/time-units.ts'
import { lacksAddress } from '../../../swarm/cluster/managers/recovery.ts'
import { span } from '../../../text/row.ts'
import { GOOD, KEY, PLAIN, QUIET, STRONG } from '../../../text/theme/theme.ts'
import { type Area, BORDER_ROWS } from '../../components/area.ts'
import { Card } from '../../components/card.tsx'
import { cardTextWidth, KEY_ROWS } from '../../components/card-size.ts'
import { useDashboardState, useGlyphs } from '../../components/contexts.ts'
import { CardKeys, type KeyHint } from '../../components/key-hints.tsx'
import { Line } from '../../components/line.tsx'
import { Paragraph, Passages, useCountRows } from '../../components/passages.tsx'
import { MAX_ELECTION_MS, measureLeaderlessMs } from '../../state/lost-quorum.ts'
import {
  explainAfterNewCluster,
  explainRecovery,
  listHarmlessSteps,
  RECOVERY_DETAILS,
  type RecoveryDetail,
} from './explain-recovery.ts'
import { offersNewCluster, type RecoveryCardContent, type RecoveryChoice, selectedCardLine } from './recovery.ts'

type Props<Kind = RecoveryCardContent['kind']> = {
  readonly body: Area
  readonly content: RecoveryCardContent & { readonly kind: Kind }
}

/** The way back from a lost quorum, or the steps that remain after a new cluster was forced. */
export function RecoveryCard({ body, content }: Props): ReactNode {
  if (content.kind === 'election') return <Election body={body} content={content} />
  return content.kind === 'lost' ? (
    <LostQuorum body={body} content={content} />
  ) : (
    <RemainingSteps body={body} content={content} />
  )
}

function Election({ body, content }: Props<'election'>): ReactNode {
  const state = useDashboardState()
  const passages = [
    ...listHarmlessSteps(state, content.recovery),
    { text: `An election can take ${MAX_ELECTION_MS / SECOND_MS} s. The last resort appears only then.`, look: QUIET },
  ]
  const isLeaderless = state.swarm.polling.link.kind === 'no-leader'
  const title = isLeaderless ? `No leader for ${formatShortDuration(measureLeaderlessMs(state))}` : 'No majority'
  return (
    <Card body={body} title={title}>
      <Passages passages={passages} maxRows={body.height - BORDER_ROWS} />
      <CardKeys hints={[['Esc', 'close']]} />
    </Card>
  )
}

function LostQuorum({ body, content }: Props<'lost'>): ReactNode {
  const state = useDashboardState()
  const countRows = useCountRows(cardTextWidth(body))
  const { forcingOn } = state.swarm.recovery
  const canForce = offersNewCluster(content)
  const hasDetails = canForce && state.swarm.recovery.hasDetails
  const choices = forcingOn === null && !hasDetails ? content.choices : []
  const height = body.height - BORDER_ROWS
  const explain = (detail: RecoveryDetail) =>
    hasDetails ? explainAfterNewCluster(content.recovery, detail) : explainRecovery(state, content, detail)
  const fits = (detail: RecoveryDetail) => {
    const lowerRows = forcingOn === null ? countChoiceRows(choices, detail) : 1
    return countRows(...explain(detail)) + lowerRows + KEY_ROWS <= height
  }
  const detail = RECOVERY_DETAILS.find(fits) ?? 'minimal'
  const isLeaderless = state.swarm.polling.link.kind === 'no-leader'
  const title = isLeaderless ? `No quorum for ${formatShortDuration(measureLeaderlessMs(state))}` : 'No quorum'
  const keys: readonly KeyHint[] = [
    ...(choices.length > 0 ? [['Enter', 'run'] as const] : []),
    ['Esc', 'close'],
    ...(canForce && lacksAddress(content.recovery)
      ? []
      : [['c', canForce ? 'copy the command' : 'copy the unlock command'] as const]),
    ...(canForce ? [['Tab', hasDetails ? 'back' : 'what to do after it'] as const] : []),
  ]
  return (
    <Card body={body} title={hasDetails ? `${title}: after a forced new cluster` : title}>
      <Passages passages={explain(detail)} maxRows={height} />
      {forcingOn !== null && <Line look={STRONG}>{formatForcing(forcingOn)}</Line>}
      {choices.length > 0 && <Choices choices={choices} chosen={selectedCardLine(state, content)} detail={detail} />}
      <CardKeys hints={keys} />
    </Card>
  )
}

const formatForcing = (machine: string): string =>
  `Forcing a new cluster on ${machine}. The swarm doesn't answer until this is done.`

type ChoicesProps = {
  readonly choices: readonly RecoveryChoice[]
  readonly chosen: string | null
  readonly detail: RecoveryDetail
}

/** Only a simulation has choices. */
function Choices({ choices, chosen, detail }: ChoicesProps): ReactNode {
  const { pointer } = useGlyphs()
  return (
    <Box flexDirection="column" marginBottom={detail === 'whole' ? 1 : 0}>
      {detail !== 'minimal' && <Line look={STRONG}>This is a simulation: you can do it from here</Line>}
      {choices.map(({ id, text }) => (
        <Line key={id}>{[span(id === chosen ? `${pointer} ` : '  ', KEY), span(text)]}</Line>
      ))}
    </Box>
  )
}

const countChoiceRows = ({ length }: readonly RecoveryChoice[], detail: RecoveryDetail): number =>
  length === 0 ? 0 : length + ROWS_AROUND_CHOICES[detail]

const ROWS_AROUND_CHOICES: Readonly<Record<RecoveryDetail, number>> = { whole: 2, brief: 1, minimal: 0 }

function RemainingSteps({ body, content }: Props<'remaining'>): ReactNode {
  const { pointer } = useGlyphs()
  const chosen = selectedCardLine(useDashboardState(), content)
  return (
    <Card body={body} title={`New cluster on ${content.survivor}: what is left to do`}>
      <Box flexDirection="column" marginY={1}>
        {content.steps.map(({ id, isDone, text }) => (
          <Paragraph
            key={id}
            look={isDone ? GOOD : PLAIN}
            sign={`${id === chosen ? pointer : ' '} [${isDone ? 'x' : ' '}] `}
          >
            {text}
          </Paragraph>
        ))}
      </Box>
      <CardKeys hints={STEP_KEYS} />
    </Card>
  )
}

const STEP_KEYS: readonly KeyHint[] = [
  ['Enter', 'go there'],
  ['Esc', 'close (:recovery reopens it)'],
]
