import { assertNever } from '../../basics/assert-never.ts'
import { memoize } from '../../basics/memoize.ts'
import type { Slot } from '../../swarm/cluster/cluster.ts'
import type { UpdateDescription } from '../../swarm/cluster/updates/updates.ts'
import type { Severity } from '../../swarm/doctor/finding.ts'
import type { NodeAvailability } from '../../swarm/rules/node-spec.ts'
import type { TaskActivity } from '../../swarm/rules/task-activity.ts'
import type { TaskState } from '../../swarm/rules/task-states.ts'
import type { UpdateState } from '../../swarm/rules/update-states.ts'
import type { NodeState } from '../../swarm/snapshot/node.ts'
import type { Depth } from './terminal.ts'
import { METER_COLOURS, type Role, SELECTION_COLOURS, type ShownTheme, type Style, THEMES } from './themes.ts'

/** The colours in which looks are drawn. */
export type Palette = {
  readonly theme: ShownTheme
  readonly depth: Depth
  /** All text is quiet, whatever its look is. */
  readonly isFaded?: boolean
  /** A card has the attention: everything but the rows that it is about is faint. */
  readonly isFaint?: boolean
}

/** The role of a text and its emphasis. Looks never carry information that the text does not have. */
export type Look = {
  /** Plain if left out. */
  readonly role?: Role
  /** The colours of a log line, as SGR parameters: `31`, `1;38;5;208;44`. */
  readonly ownColours?: string
  /** The step of a meter's gradient. It replaces the role on a terminal with 256 colours. */
  readonly meterStep?: number
  readonly bold?: boolean
  readonly inverse?: boolean
  /** The text is part of the selected row of a panel. */
  readonly selection?: 'focused' | 'unfocused'
  /** A border shows no data, so it keeps its colour on a faded screen. */
  readonly isBorder?: true
}

export const isSameLook = (one: Look, other: Look): boolean =>
  one.role === other.role &&
  one.ownColours === other.ownColours &&
  one.meterStep === other.meterStep &&
  one.bold === other.bold &&
  one.inverse === other.inverse &&
  one.selection === other.selection &&
  one.isBorder === other.isBorder

export const PLAIN: Look = {}
export const FAINT: Look = { role: 'faint' }
export const QUIET: Look = { role: 'quiet' }
export const STRONG: Look = { role: 'strong' }
export const CALM: Look = { role: 'calm' }
export const GOOD: Look = { role: 'good' }
export const WARNING: Look = { role: 'warning' }
export const DANGER: Look = { role: 'danger' }
/** For the worst state of a swarm: it has no majority. */
export const ALARM: Look = { role: 'danger', inverse: true }
export const KEY: Look = { role: 'key' }
/** For facts that the user must not overlook: a simulation, read-only mode. */
export const BADGE: Look = { role: 'badge' }

export const SEVERITY_LOOKS: Readonly<Record<Severity, Look>> = { critical: DANGER, degraded: WARNING, advice: QUIET }

/** Earlier versions of a service, the latest first. They repeat after the last one. */
export const OLD_VERSIONS: readonly [Look, ...Look[]] = [{ role: 'old' }, { role: 'older' }]
/** A search result. */
export const HIT: Look = { role: 'warning', inverse: true }
/** The name of a field beside its value. */
export const FIELD: Look = { role: 'series-1' }

/** Distinguish tasks in logs. They repeat after the last one. */
export const SERIES: readonly [Look, ...Look[]] = [
  { role: 'series-1' },
  { role: 'series-2' },
  { role: 'series-3' },
  { role: 'series-4' },
  { role: 'series-5' },
  { role: 'series-6' },
]

export const CPU_LOOK: Look = { role: 'series-1' }
export const MEMORY_LOOK: Look = { role: 'series-4' }

/** The look of a used share, where 1 is all. `calm`: while there is room. */
export const levelLook = (share: number, calm: Look): Look =>
  share >= DANGER_SHARE ? DANGER : share >= WARNING_SHARE ? WARNING : calm

/** The look of a meter's cell at a position from 0 to 1. `bar`: the look of the whole bar with 16 colours. */
export const gradientLook = (position: number, bar: Look): Look =>
  listGradientLooks(bar)[GRADIENT_STARTS.findLastIndex(start => position >= start)] ?? bar

const listGradientLooks = memoize((bar: Look) => GRADIENT_STARTS.map((_, meterStep): Look => ({ ...bar, meterStep })))

const WARNING_SHARE = 0.8
const DANGER_SHARE = 0.95
const GRADIENT_STARTS = [0, 0.2, 0.35, 0.5, 0.65, WARNING_SHARE, 0.88, DANGER_SHARE]

/** The style of a look on this terminal. */
export function styleOf(look: Look, palette: Palette): Style {
  const { theme, depth, isFaded, isFaint } = palette
  if (depth === 1) return {}
  if (isFaint && look.selection === undefined) return THEMES[theme].faint[depth]
  const { role = 'plain', meterStep, bold, inverse, selection } = isFaded && !look.isBorder ? QUIET : look
  if (selection !== undefined) return styleOfSelected(look, selection, palette)
  const colour = depth === 256 && meterStep !== undefined ? METER_COLOURS[theme]?.[meterStep] : undefined
  const style = colour === undefined ? THEMES[theme][role][depth] : { colour }
  if (bold === undefined && inverse === undefined) return style
  if (!inverse && !style.inverse) return { ...style, ...(bold && { bold }) }
  // Inverse text is never bold: PuTTY would brighten its dark letters.
  const { bold: _, ...regular } = style
  return { ...regular, inverse: true }
}

/**
 * A selected row keeps its colours on a grey background. The first 16 colours have no grey that suits every terminal:
 * there the row is inverse in the panel in focus, and only warnings keep their colour.
 */
function styleOfSelected(
  { selection: _, ...look }: Look,
  selection: 'focused' | 'unfocused',
  { theme, depth }: Palette,
): Style {
  const palette = { theme, depth }
  const { role = 'plain' } = look
  const colours = depth === 256 ? SELECTION_COLOURS[theme] : null
  if (colours !== null) {
    const style = styleOf(role === 'quiet' ? PLAIN : role === 'calm' ? GOOD : look, palette)
    return { colour: colours.text, ...style, background: colours[selection] }
  }
  if (selection === 'unfocused') return styleOf({ ...look, bold: true }, palette)
  const isWarning = role === 'warning' || role === 'danger'
  return styleOf({ ...(isWarning && { role }), inverse: true }, palette)
}

export type TextWeight = 'good' | 'info' | 'warning' | 'danger'

export function weightLook(weight: TextWeight): Look {
  switch (weight) {
    case 'good':
      return GOOD
    case 'info':
      return PLAIN
    case 'warning':
      return WARNING
    case 'danger':
      return DANGER
    default:
      return assertNever(weight)
  }
}

export function nodeStateLook(state: NodeState): Look {
  switch (state) {
    case 'ready':
      return GOOD
    case 'down':
      return DANGER
    case 'unknown':
    case 'disconnected':
      return WARNING
    default:
      return assertNever(state)
  }
}

export const availabilityLook = (availability: NodeAvailability): Look => (availability === 'active' ? PLAIN : WARNING)

export const taskLook = (state: TaskState, activity: TaskActivity): Look =>
  activity === 'stopping' || activity === 'unknown' ? WARNING : taskStateLook(state)

export function taskStateLook(state: TaskState): Look {
  switch (state) {
    case 'running':
      return GOOD
    case 'failed':
    case 'rejected':
    case 'orphaned':
      return DANGER
    case 'complete':
    case 'shutdown':
    case 'remove':
      return QUIET
    case 'new':
    case 'allocated':
    case 'pending':
    case 'assigned':
    case 'accepted':
    case 'preparing':
    case 'ready':
    case 'starting':
      return WARNING
    default:
      return assertNever(state)
  }
}

/** `problem`: a problem that Docker does not report, because it calls the update `updating` or `completed`. */
export function updateLook(state: UpdateState, problem: UpdateDescription['problem'] = null): Look {
  if (problem !== null) return problem === 'stalled' ? DANGER : WARNING
  switch (state) {
    case 'completed':
      return QUIET
    case 'paused':
    case 'rollback_paused':
      return DANGER
    case 'updating':
    case 'rollback_started':
    case 'rollback_completed':
      return WARNING
    default:
      return assertNever(state)
  }
}

/** For a slot that is not running. */
export const downReasonLook = (why: NonNullable<Slot['downReason']>): Look =>
  why.kind === 'failing' || why.kind === 'on-down-node' || (why.kind === 'ended' && why.state !== 'shutdown')
    ? DANGER
    : WARNING

export const borderLook = (isFocused: boolean): Look => (isFocused ? FOCUSED_BORDER : BORDER)

const BORDER: Look = { ...FAINT, isBorder: true }
const FOCUSED_BORDER: Look = { ...KEY, isBorder: true }

export const titleLook = (isFocused: boolean): Look => (isFocused ? KEY : STRONG)
export const selectedLook = (look: Look, isFocused: boolean): Look => ({
  ...look,
  selection: isFocused ? 'focused' : 'unfocused',
})
