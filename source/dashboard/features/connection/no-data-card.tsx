import { Box } from 'ink'
import type { ReactNode } from 'react'
import { assertNever } from '../../../basics/assert-never.ts'
import { formatShellCommand } from '../../../basics/shell-command.ts'
import { capitaliseFirstLetter } from '../../../basics/text.ts'
import type { ConnectionStatus } from '../../../recording/entry.ts'
import { formatLocked, UNLOCK_COMMAND } from '../../../swarm/cluster/managers/autolock.ts'
import { BLANK_LINE, type Passage } from '../../../text/passage.ts'
import { DANGER, QUIET, WARNING } from '../../../text/theme/theme.ts'
import { type Area, BORDER_ROWS } from '../../components/area.ts'
import { Card } from '../../components/card.tsx'
import { useDashboardState } from '../../components/contexts.ts'
import { CardKeys, type KeyHint } from '../../components/key-hints.tsx'
import { Paragraph, Passages } from '../../components/passages.tsx'
import { formatTimeSince } from '../../state/clock.ts'
import { describeFailure, formatRetry, RESTART_REQUEST } from '../../state/explain-failure.ts'
import { hostUrl } from '../../state/hosts.ts'
import { keyHint } from '../../state/key-hints.ts'
import { isElectionOverdue, listAddressesForRecovery, listLockedManagers } from '../../state/lost-quorum.ts'
import { isMajorityMissing } from '../../state/manager-states.ts'
import { isInitSuggested } from '../../state/read-only-reason.ts'
import type { State } from '../../state/state.ts'
import { isLoginOffered } from './ssh-login.ts'

type NoDataCardProps = {
  readonly body: Area
  /** Shown if an election takes longer than usual. */
  readonly recoverySteps?: readonly Passage[]
}

/**
 * Shown before the first reading: the host that is being connected or, after a failure, the reason and the next
 * attempt.
 */
export function NoDataCard({ body, recoverySteps = [] }: NoDataCardProps): ReactNode {
  const state = useDashboardState()
  const title = state.settings.source.name
  if (state.past !== null) {
    return (
      <Card body={body} title={title} isAlone>
        <Paragraph>{explainNoMoment(state)}</Paragraph>
      </Card>
    )
  }
  const restart = state.ui.isProgramReplaced ? [{ text: RESTART_REQUEST, look: WARNING }] : []
  const isOverdue = isElectionOverdue(state) && !isMajorityMissing(state)
  const link = isOverdue ? overdueParagraphs(recoverySteps, state) : linkParagraphs(state.swarm.polling.link, state)
  return (
    <Card body={body} title={title} isAlone>
      <Passages
        passages={[...explainMaintenanceWait(state), ...link, ...restart]}
        maxRows={body.height - BORDER_ROWS}
      />
      <Box marginTop={1}>
        <CardKeys hints={listKeys(state)} />
      </Box>
    </Card>
  )
}

function explainMaintenanceWait({ swarm: { maintenance } }: State): readonly Passage[] {
  const { awaitedManager: name = '' } = maintenance
  const text = `Waiting for ${name}, which is in maintenance. You can continue when the swarm answers.`
  return name === '' ? [] : [{ text, look: WARNING }, BLANK_LINE]
}

function listKeys(state: State): readonly KeyHint[] {
  const hint = (action: string, label: string): KeyHint => [keyHint(state, action, key => key), label]
  const init = !state.settings.isReadOnly && isInitSuggested(state) ? [hint('init', 'create a swarm')] : []
  return [...init, hint('read-now', isLoginOffered(state) ? 'log in' : 'retry now'), hint('leave', 'quit')].filter(
    ([key]) => key !== '',
  )
}

const explainNoMoment = (state: State): string =>
  state.past?.moment == null
    ? 'Loading the recording…'
    : `No data yet at this time${keyHint(state, 'step', key => `: ${key} steps forward`)}`

function linkParagraphs(link: ConnectionStatus, state: State): readonly Passage[] {
  const host = hostUrl(state, state.swarm.polling.host)
  switch (link.kind) {
    case 'live':
    case 'connecting':
      return [{ text: `Connecting to ${host}` }, ...explainWait(state)]
    case 'late':
      return [{ text: `${host} hasn't answered for ${formatTimeSince(state, link.since)}` }]
    case 'no-leader':
      return [...lockedParagraphs(state), ...noLeaderParagraphs(link, host, state), ...machineCommands(state)]
    case 'failed': {
      const { text, remedy } = describeFailure(state, link.problem)
      return [
        { text, look: DANGER },
        ...(remedy === undefined ? [] : [{ text: remedy.text }]),
        ...(remedy?.command === undefined ? [] : [{ command: remedy.command }]),
        { text: capitaliseFirstLetter(formatRetry(link, state)), look: QUIET },
      ]
    }
    default:
      return assertNever(link)
  }
}

const SLOW_CONNECTION_MS = 2_000

function explainWait({ now, swarm: { polling } }: State): readonly Passage[] {
  const { inFlight, link } = polling
  const isResponding = inFlight?.ping === 'answered' || inFlight?.hasData === true
  if (!isResponding || link.kind === 'live' || now - link.since < SLOW_CONNECTION_MS) return []
  const text = 'The engine responds, but has not sent all nodes, services and tasks. Its manager may be overloaded.'
  return [{ text, look: WARNING }]
}

function noLeaderParagraphs(
  { phase, problem }: ConnectionStatus & { readonly kind: 'no-leader' },
  host: string,
  state: State,
): readonly Passage[] {
  const hasRecovery = listAddressesForRecovery(state).length > 0
  if (phase === 'election' && !isMajorityMissing(state)) {
    return [
      { text: `${host} answers. Its swarm is electing a leader.`, look: WARNING },
      { text: 'This usually takes 10 to 20 s, and up to 90 s after a network fault.' },
    ]
  }
  const managers = problem?.managers ?? []
  const which = managers.length === 0 ? 'its managers' : `these managers: ${managers.join(', ')}`
  return [
    {
      text: `${host} answers, but its swarm has ${phase === 'election' ? 'no majority' : 'lost its quorum'}`,
      look: DANGER,
    },
    { text: `Start or reconnect more than half of ${which}. The swarm then recovers automatically.` },
    // Without a leader, no engine reports whether autolock is on.
    { text: `With autolock, a restarted manager also needs ${UNLOCK_COMMAND}.` },
    ...(hasRecovery ? [{ text: 'If they are lost for good, :recovery shows the last resort.' }] : []),
  ]
}

/** Explains a long election. The last resort is left out, because the managers may still elect a leader. */
function overdueParagraphs(steps: readonly Passage[], state: State): readonly Passage[] {
  return [
    ...lockedParagraphs(state),
    { text: `${hostUrl(state, state.swarm.polling.host)} answers, but its swarm has no leader`, look: DANGER },
    ...(steps.length === 0 ? [] : [BLANK_LINE, ...steps, BLANK_LINE]),
    { text: 'After a network fault, an election can take 90 s. Further steps are shown after that time.', look: QUIET },
  ]
}

function lockedParagraphs(state: State): readonly Passage[] {
  const locked = listLockedManagers(state)
  return locked.length === 0
    ? []
    : [{ text: `${formatLocked(locked)}. Run there:`, look: DANGER }, { command: UNLOCK_COMMAND }]
}

/** A simulation may start without a quorum. The dashboard then lists no nodes, so machines are started by command. */
function machineCommands({ settings: { source, hosts }, swarm: { polling } }: State): readonly Passage[] {
  const [, folder] = /^unix:\/\/(.*)\/[^/]*$/.exec(hosts[polling.host] ?? '') ?? []
  if (source.kind !== 'simulator' || folder === undefined) return []
  const command = (...args: readonly string[]) =>
    formatShellCommand(['swarmtop', 'machine', ...args, '--listen', folder])
  return [
    { text: 'To list its machines, run this in another terminal:' },
    { command: command('list') },
    { text: 'To start a machine:' },
    { command: command('start', 'NAME') },
  ]
}
