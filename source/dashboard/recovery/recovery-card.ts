import { formatShortDuration } from '../../basics/durations.ts'
import { formatAlternatives, formatNames } from '../../basics/name-lists.ts'
import { formatLocked } from '../../swarm/cluster/autolock.ts'
import type { RecoveryPlan, RecoveryStep } from '../../swarm/cluster/recovery.ts'
import type { Area } from '../drawing/area.ts'
import type { Card } from '../drawing/card.ts'
import { cardTextWidth, paragraph } from '../drawing/card-text.ts'
import { commandRows } from '../drawing/command-rows.ts'
import { BORDER_ROWS } from '../drawing/panel.ts'
import { type Row, type Span, span } from '../drawing/row.ts'
import { DANGER, GOOD, glyphsOf, KEY, type Looks, PLAIN, QUIET, STRONG, WARNING } from '../drawing/theme.ts'
import { measureLeaderlessMs } from '../state/lost-quorum.ts'
import type { State } from '../state/state.ts'
import {
  type RecoveryCardContent as Content,
  formatUnlockCommand,
  type RecoveryChoice,
  selectedCardLine,
} from './recovery.ts'

export function recoveryCard(state: State, card: Content, body: Area, looks: Looks): Card {
  if (card.kind === 'remaining') {
    const rows = remainingRows(card.steps, selectedCardLine(state, card), cardTextWidth(body), looks)
    return { title: `New cluster on ${card.survivor}: what is left to do`, rows }
  }
  const since =
    state.swarm.polling.link.kind === 'no-leader' ? ` for ${formatShortDuration(measureLeaderlessMs(state))}` : ''
  const versions = DETAILS.map(detail => lostRows(state, card, detail, cardTextWidth(body), looks))
  const rows = versions.find(({ length }) => length <= body.height - BORDER_ROWS) ?? versions.at(-1) ?? []
  return { title: `No quorum${since}`, rows }
}

/** The most detailed version that fits is shown. Each begins with the danger, or with the unlock if autolock is on. */
const DETAILS = ['whole', 'brief', 'minimal'] as const
type Detail = (typeof DETAILS)[number]

function lostRows(
  state: State,
  card: Content & { readonly kind: 'lost' },
  detail: Detail,
  width: number,
  looks: Looks,
): readonly Row[] {
  const { recovery, choices } = card
  const { command, survivor, locked } = recovery
  const lines = (text: string, look = PLAIN) => paragraph(text, width, looks, look)
  const isTight = detail === 'minimal' && choices.length > 0
  const onlyInWhole = (...rows: readonly Row[]) => (detail === 'whole' ? rows : [])
  const where = survivor?.name ?? 'one running manager (replace ADDRESS with its address)'
  const lastResort = `Last resort, on ${where} only${formatCondition(recovery)}:`
  return [
    ...(locked === null
      ? []
      : [
          ...lines(explainUnlock(recovery, locked), STRONG),
          ...commandRows(formatUnlockCommand(state, locked), width, looks),
          ...onlyInWhole([]),
        ]),
    ...lines(formatDanger(recovery, detail), DANGER),
    ...onlyInWhole([], [span(`${locked === null ? 'First' : 'Then'}: bring managers back`, STRONG)]),
    // If machines can be started from the card, its choices say so in fewer lines.
    ...(isTight ? [] : lines(explainReturn(recovery))),
    ...onlyInWhole([]),
    ...(isTight ? [] : lines(lastResort, STRONG)),
    ...commandRows(command, width, looks),
    ...onlyInWhole(
      ...lines('It keeps services, networks, secrets, configs and workers. Tasks on this manager restart.'),
    ),
    ...(detail === 'minimal' ? [] : lines(explainFollowUp(recovery), WARNING)),
    ...onlyInWhole([]),
    ...choiceRows(state, choices, selectedCardLine(state, card), detail, looks),
    hintRow(choices.length > 0 && state.swarm.recovery.forcingOn === null, locked !== null),
  ]
}

function explainUnlock({ missing }: RecoveryPlan, locked: readonly string[]): string {
  if (locked.length > 0) return `First: unlock. ${formatLocked(locked)}. Run there, and enter the key:`
  const where = missing.length === 0 ? 'there' : `on ${formatNames(missing.map(({ name }) => name))}`
  return `First: unlock. With autolock, a restarted manager waits for its key. Run ${where}:`
}

function formatCondition({ otherManagers: [first, ...more] }: RecoveryPlan): string {
  if (first === undefined) return ''
  return more.length === 0 ? `, if you can't bring ${first.name} back` : ", if you can't bring the others back"
}

/** A manager that is cut off looks exactly like the only one left. */
function formatDanger({ survivor, otherManagers }: RecoveryPlan, detail: Detail): string {
  const only = `Maybe only ${survivor?.name ?? 'one manager'} is cut off.`
  if (otherManagers.length === 0)
    return `${survivor?.name ?? 'This node'} is the only manager, but it isn't the leader.`
  const named = otherManagers
    .slice(0, MAX_NAMED[detail])
    .map(({ name, address }) => `${name}${address && ` (${address})`}`)
  const more = otherManagers.length > named.length ? ` or ${otherManagers.length - named.length} more` : ''
  return detail === 'minimal'
    ? `${only} Run docker node ls on ${named.join(', ')}${more} first. If it works, the command below deletes what the swarm has done since.`
    : `${only} To check, run docker node ls on another manager: ${named.join(', ')}${more}. If it works, don't run the command below: it deletes what the swarm has done since.`
}

const MAX_NAMED: Readonly<Record<Detail, number>> = { whole: 6, brief: 4, minimal: 2 }

function explainReturn({ members, majority, up, missing, neededCount, locked }: RecoveryPlan): string {
  if (missing.length === 0) return 'Restart its engine.'
  const names = missing.map(({ name }) => name)
  const which =
    neededCount === names.length
      ? names.join(' and ')
      : neededCount === 1
        ? formatAlternatives(names)
        : `${neededCount} of ${names.join(', ')}`
  const runningText =
    up.length === 0 ? '' : ` (${up.map(({ name }) => name).join(', ')} ${up.length === 1 ? 'is' : 'are'} up)`
  const areAllLocked = names.every(name => locked?.includes(name))
  const verb = areAllLocked ? 'Unlock' : locked === null ? 'Start or reconnect' : 'Start, reconnect or unlock'
  return `${verb} ${which}. The swarm recovers automatically when ${majority} of ${members} managers are connected${runningText}.`
}

function explainFollowUp({ otherManagers, survivor }: RecoveryPlan): string {
  const only = `After that, ${survivor?.name ?? 'it'} is the only manager.`
  return otherManagers.length === 0
    ? `${only} Promote nodes until you have three.`
    : `${only} Old managers rejoin when they return. Remove lost ones with docker node rm. Promote nodes until you have three managers.`
}

/** Only a simulation has choices. */
function choiceRows(
  { swarm: { recovery } }: State,
  choices: readonly RecoveryChoice[],
  chosen: string | null,
  detail: Detail,
  looks: Looks,
): readonly Row[] {
  if (recovery.forcingOn !== null) {
    return [
      [span(`Forcing a new cluster on ${recovery.forcingOn}. The swarm doesn't answer until this is done.`, STRONG)],
    ]
  }
  if (choices.length === 0) return []
  const { pointer } = glyphsOf(looks)
  return [
    ...(detail === 'minimal' ? [] : [[span('This is a simulation: you can do it from here', STRONG)]]),
    ...choices.map(({ id, text }) => [span(id === chosen ? `${pointer} ` : '  ', KEY), span(text)]),
    ...(detail === 'whole' ? [[]] : []),
  ]
}

const hintRow = (hasChoices: boolean, isAutolocked: boolean): Row => [
  ...(hasChoices ? hint('Enter', 'run') : []),
  ...hint('Esc', 'close'),
  ...hint('c', isAutolocked ? 'copy the unlock command' : 'copy the command', ''),
]

const hint = (key: string, label: string, gap = '  '): readonly Span[] => [
  span(key, KEY),
  span(` ${label}${gap}`, QUIET),
]

function remainingRows(
  steps: readonly RecoveryStep[],
  chosen: string | null,
  width: number,
  looks: Looks,
): readonly Row[] {
  const { pointer } = glyphsOf(looks)
  return [
    [],
    ...steps.flatMap(({ id, isDone, text }) =>
      paragraph(text, width, looks, isDone ? GOOD : PLAIN, `${id === chosen ? pointer : ' '} [${isDone ? 'x' : ' '}] `),
    ),
    [],
    [...hint('Enter', 'go there'), ...hint('Esc', 'close (:recovery reopens it)', '')],
  ]
}
