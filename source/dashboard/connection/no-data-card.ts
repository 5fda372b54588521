import { assertNever } from '../../basics/assert-never.ts'
import { formatShortDuration } from '../../basics/durations.ts'
import { formatShellCommand } from '../../basics/shell-command.ts'
import { capitaliseFirstLetter } from '../../basics/text.ts'
import type { ConnectionStatus } from '../../recording/entry.ts'
import { formatLocked, UNLOCK_COMMAND } from '../../swarm/cluster/autolock.ts'
import type { Area } from '../drawing/area.ts'
import type { Card } from '../drawing/card.ts'
import { cardTextWidth, paragraph } from '../drawing/card-text.ts'
import { commandRows } from '../drawing/command-rows.ts'
import { type Row, span } from '../drawing/row.ts'
import { DANGER, KEY, type Look, type Looks, PLAIN, QUIET, WARNING } from '../drawing/theme.ts'
import { keyHint } from '../state/key-hints.ts'
import { listLockedManagers } from '../state/lost-quorum.ts'
import type { State } from '../state/state.ts'
import { describeFailure, formatRetry, hostName } from './explain-failure.ts'

/**
 * Shown before the first reading: the host that is being connected or, after a failure, the reason and the next
 * attempt.
 */
export function noDataCard(state: State, body: Area, looks: Looks): Card {
  const title = state.settings.source.name
  const width = cardTextWidth(body)
  if (state.past !== null) return { title, rows: paragraph(explainNoMoment(state), width, looks) }
  const paragraphs = linkParagraphs(state.swarm.polling.link, state)
  const rows: readonly Row[] = [
    ...paragraphs.flatMap(({ text, look, command }) => [
      ...paragraph(text, width, looks, look),
      ...(command === undefined ? [] : commandRows(command, width, looks)),
    ]),
    [],
    [
      ...(canInit(state) ? keySpans(state, 'init', ' create a swarm   ') : []),
      ...keySpans(state, 'read-now', ' retry now   '),
      ...keySpans(state, 'leave', ' quit'),
    ],
  ]
  return { title, rows }
}

const canInit = ({ settings, swarm: { polling } }: State): boolean =>
  !settings.isReadOnly && polling.link.kind === 'failed' && polling.link.problem.kind === 'not-a-swarm'

const explainNoMoment = (state: State): string =>
  state.past?.moment == null
    ? 'Loading the recording…'
    : `No data yet at this time${keyHint(state, 'step', key => `: ${key} steps forward`)}`

function keySpans(state: State, name: string, text: string): Row {
  const key = keyHint(state, name, own => own)
  return key === '' ? [] : [span(key, KEY), span(text, QUIET)]
}

type Paragraph = { readonly text: string; readonly look: Look; readonly command?: string }

function linkParagraphs(link: ConnectionStatus, state: State): readonly Paragraph[] {
  const host = hostName(state, state.swarm.polling.host)
  switch (link.kind) {
    case 'live':
    case 'connecting':
      return [{ text: `Connecting to ${host}`, look: PLAIN }, ...explainWait(state)]
    case 'late':
      return [{ text: `${host} hasn't answered for ${formatShortDuration(state.now - link.since)}`, look: PLAIN }]
    case 'no-leader':
      return [...lockedParagraphs(state), ...noLeaderParagraphs(link, host), ...machineCommands(state)]
    case 'failed': {
      const { text, remedy } = describeFailure(state, link.problem)
      return [
        { text, look: DANGER },
        ...(remedy === undefined ? [] : [{ ...remedy, look: PLAIN }]),
        { text: capitaliseFirstLetter(formatRetry(link, state)), look: QUIET },
      ]
    }
    default:
      return assertNever(link)
  }
}

const SLOW_CONNECTION_MS = 2_000

function explainWait({ now, swarm: { polling } }: State): readonly Paragraph[] {
  const { inFlight, link } = polling
  const isResponding = inFlight?.ping === 'answered' || inFlight?.hasData === true
  if (!isResponding || link.kind === 'live' || now - link.since < SLOW_CONNECTION_MS) return []
  const text = 'The engine responds, but has not sent all nodes, services and tasks. Its manager may be overloaded.'
  return [{ text, look: WARNING }]
}

function noLeaderParagraphs(
  { phase, problem }: ConnectionStatus & { readonly kind: 'no-leader' },
  host: string,
): readonly Paragraph[] {
  if (phase === 'election') {
    return [
      { text: `${host} answers. Its swarm is electing a leader.`, look: WARNING },
      { text: 'This usually takes 10 to 20 s, and up to 90 s after a network fault.', look: PLAIN },
    ]
  }
  const managers = problem?.managers ?? []
  const which = managers.length === 0 ? 'its managers' : `these managers: ${managers.join(', ')}`
  return [
    { text: `${host} answers, but its swarm has lost its quorum`, look: DANGER },
    { text: `Start or reconnect more than half of ${which}. The swarm then recovers automatically.`, look: PLAIN },
    // Without a leader, no engine reports whether autolock is on.
    { text: `With autolock, a restarted manager also needs ${UNLOCK_COMMAND}.`, look: PLAIN },
  ]
}

function lockedParagraphs(state: State): readonly Paragraph[] {
  const locked = listLockedManagers(state)
  return locked.length === 0
    ? []
    : [{ text: `${formatLocked(locked)}. Run there:`, look: DANGER, command: UNLOCK_COMMAND }]
}

/** A simulation may start without a quorum. The dashboard then lists no nodes, so machines are started by command. */
function machineCommands({ settings: { source, hosts }, swarm: { polling } }: State): readonly Paragraph[] {
  const [, folder] = /^unix:\/\/(.*)\/[^/]*$/.exec(hosts[polling.host] ?? '') ?? []
  if (source.kind !== 'simulator' || folder === undefined) return []
  const command = (...args: readonly string[]) =>
    formatShellCommand(['swarmtop', 'machine', ...args, '--listen', folder])
  return [
    { text: 'To list its machines, run this in another terminal:', look: PLAIN, command: command('list') },
    { text: 'To start a machine:', look: PLAIN, command: command('start', 'NAME') },
  ]
}
