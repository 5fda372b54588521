import { Box } from 'ink'
import type { ReactNode } from 'react'
import { formatCount } from '../../basics/text.ts'
import { joinRows, type Row, span } from '../../text/row.ts'
import { dropDomain } from '../../text/short-names.ts'
import { QUIET, STRONG, weightLook } from '../../text/theme/theme.ts'
import { Bar } from '../components/bar.tsx'
import { useDashboardState, useTypesetter, useWidth, WidthContext } from '../components/contexts.ts'
import { type KeyHint, keyHintsRow } from '../components/key-hints.tsx'
import { drawLevel } from '../components/level.ts'
import { Line } from '../components/line.tsx'
import { nodeTarget, serviceTarget, targetNodes, targetServices } from '../features/operations/targets.ts'
import { visibleRecoveryCard } from '../features/recovery/recovery.ts'
import { type BarKey, listBackKey, listBarKeys, listFixedKeys, listPastKeys, toBarKey } from '../input/bar-keys.ts'
import { listHelpKeys } from '../input/help-keys.ts'
import { currentView } from '../state/screen.ts'
import type { Notice, State } from '../state/state.ts'
import { shortenName, typesetterOf } from '../state/typesetting.ts'

/** The last line of the screen while no prompt is open: the notice, else the keys that are useful here. */
export function KeyBar(): ReactNode {
  const { notice } = useDashboardState().ui.navigation
  return <LastLine>{notice === null ? <UsefulKeys /> : <NoticeWithKeys notice={notice} />}</LastLine>
}

/** Leaves a margin at the left. Only a text that is too long uses the last column. */
export function LastLine({ children }: { readonly children: ReactNode }): ReactNode {
  return (
    <Box height={1} paddingLeft={1}>
      <WidthContext value={useWidth() - 1}>{children}</WidthContext>
    </Box>
  )
}

/** A notice that is too long hides the fixed keys, and so does a question. A command stands alone, to be copied. */
function NoticeWithKeys({ notice }: { readonly notice: Notice }): ReactNode {
  const state = useDashboardState()
  const { measure, toPrintable } = useTypesetter()
  const width = useWidth() - 1
  if (notice.command !== undefined) {
    const isForShell = !notice.command.startsWith(':')
    const command = `${isForShell ? '$ ' : ''}${toPrintable(notice.command)}`
    if (measure(command) > width) return <Line look={QUIET}>make the window wider to see the command</Line>
    return <Line>{command}</Line>
  }
  const text = noticeRow(notice)
  const keys = [GAP, ...keyHintsRow(listFixedKeys(state))]
  const isAlone = state.swarm.operations.question !== null || measure([...text, ...keys]) > width
  return isAlone ? <Line>{text}</Line> : <Bar left={text} right={keys} width={width} />
}

export function noticeRow(notice: Notice): Row {
  const look = weightLook(notice.weight)
  return [notice.weight === 'info' ? span(notice.text, look) : drawLevel(look, notice.text)]
}

/** The keys of the top layer: the help or the screen. Cards have their own keys, which the bar does not repeat. */
function UsefulKeys(): ReactNode {
  const state = useDashboardState()
  if (state.swarm.operations.question !== null) return null
  if (state.ui.navigation.isHelpOpen) {
    const back: KeyHint = ['Esc', state.ui.navigation.helpSearch === '' ? 'close' : 'clear']
    return <Keys keys={listHelpKeys(state).map(toBarKey)} back={[back]} />
  }
  if (visibleRecoveryCard(state) === null)
    return <Keys keys={listBarKeys(state, state.ui.size.columns - MIN_RIGHT_WIDTH)} back={listBackKey(state)} />
  const keys: readonly KeyHint[] = state.past === null ? [['Ctrl+C', 'quit']] : listPastKeys(state)
  return <Keys keys={keys.map(toBarKey)} back={[]} />
}

/**
 * As many of `keys` as fit at the left. `back` and the fixed keys are at the right, and give way only to pinned keys.
 * The overview acts on a node and on a service, so a wide bar names both before their keys. A narrow one names
 * them after their first keys.
 */
function Keys({
  keys: given,
  back,
}: {
  readonly keys: readonly BarKey[]
  readonly back: readonly KeyHint[]
}): ReactNode {
  const state = useDashboardState()
  const { measure, countFitting } = useTypesetter()
  const width = useWidth() - 1
  const hasNamesInKeys = width < MIN_WIDTH_WITH_NAMES && width >= MIN_WIDTH_WITH_NODE
  const { keys, fixed } = hasNamesInKeys
    ? fitNames(state, given, back, width)
    : { keys: given, fixed: [...back, ...listFixedKeys(state)] }
  const pinned = keys.filter(({ isPinned }) => isPinned)
  const rightChoices = fixed.map((_, dropped) => [GAP, ...keyHintsRow(fixed.slice(dropped))])
  const right = rightChoices.find(row => measure(row) + measure(joinRows(pinned.map(drawKey), GAP)) <= width) ?? []
  const hasNames = pinned.length > 0 && width >= MIN_WIDTH_WITH_NAMES
  const kept = keys.slice(0, keys.findLastIndex(outranksNames) + 1)
  const nameRoom = width - measure(right) - measure(joinRows(kept.map(drawKey), GAP))
  const names = hasNames ? nameSubjects(state, nameRoom) : { node: [], service: [] }
  const room = width - measure(right) - measure([...names.node, ...names.service])
  const ranked = hasNames ? [...new Set([...keys.filter(outranksNames), ...keys])] : keys
  const fitting = ranked.slice(0, Math.min(MAX_LEFT_KEYS, countFitting(ranked.map(drawKey), GAP, room)))
  const shown = keys.filter(key => fitting.includes(key))
  const drawGroup = (subject: BarKey['subject']): readonly Row[] => {
    const own = shown.filter(key => (pinned.length === 0 ? null : key.subject) === subject).map(drawKey)
    return own.length === 0 ? [] : [[...(subject === null ? [] : names[subject]), ...joinRows(own, GAP)]]
  }
  return (
    <Bar
      left={joinRows([...drawGroup('node'), ...drawGroup('service'), ...drawGroup(null)], GAP)}
      right={right}
      width={width}
    />
  )
}

const outranksNames = ({ isPinned, cutsNames = false }: BarKey): boolean => isPinned || cutsNames

/** More keys are not read at a glance. The help has all of them. */
const MAX_LEFT_KEYS = 10

/** Fits `: command  ? help`. */
const MIN_RIGHT_WIDTH = 19

const drawKey = ({ hint, isPossible }: BarKey): Row =>
  isPossible ? keyHintsRow([hint]) : [span(hint.join(' '), QUIET)]

const MIN_WIDTH_WITH_NAMES = 110
const MIN_WIDTH_WITH_NODE = 70
const MAX_NAME_WIDTH = 18
const MIN_NAME_WIDTH = 9
const AFTER_NAME = ': '

type BarParts = { readonly keys: readonly BarKey[]; readonly fixed: readonly KeyHint[] }

/**
 * Adds the node to its first pinned key, as in `d drain w1`, because the focus is usually in another list. The name takes
 * its room from the key of the filter, and is then cut, so that `back` and the first urgent key stay. While the
 * cursor is in the nodes, the service is named too if it fits. Without a node, the filter gives way to the urgent keys.
 */
function fitNames(state: State, keys: readonly BarKey[], back: readonly KeyHint[], width: number): BarParts {
  const { measure } = typesetterOf(state)
  const fixedKeys = listFixedKeys(state)
  const first = keys.find(({ isPinned, subject }) => isPinned && subject === 'node')
  const name = first === undefined ? '' : nameNodes(state)
  if (first === undefined || name === '') {
    const urgent = keys.filter(({ isUrgent }) => isUrgent).map(drawKey)
    const choices = [fixedKeys, fixedKeys.slice(1)].map(fixed => [...back, ...fixed])
    const fixed = choices.find(right => measure(joinRows([...urgent, keyHintsRow(right)], GAP)) <= width)
    return { keys, fixed: fixed ?? [...back, ...fixedKeys] }
  }
  const [key, label] = first.hint
  const arrange = (nameWidth: number, droppedCount: number): BarParts => ({
    keys: keys.with(keys.indexOf(first), {
      ...first,
      hint: [key, `${label} ${shortenSubject(state, name, nameWidth)}`],
    }),
    fixed: [...back, ...fixedKeys.slice(droppedCount)],
  })
  const fits = ({ keys: all, fixed }: BarParts): boolean => {
    const urgent = all.find(({ isUrgent }) => isUrgent)
    const needed = all.filter(one => one.isPinned || one === urgent).map(drawKey)
    return measure(joinRows([...needed, keyHintsRow(fixed)], GAP)) <= width
  }
  const withNode = [arrange(NARROW_NAME_WIDTH, 0), arrange(NARROW_NAME_WIDTH, 1)]
  const withBoth = currentView(state).focus === 'nodes' ? withNode.map(parts => addServiceName(state, parts)) : []
  return [...withBoth, ...withNode].find(fits) ?? arrange(MIN_NAME_WIDTH, 1)
}

function addServiceName(state: State, { keys, fixed }: BarParts): BarParts {
  const name = shortenSubject(state, nameServices(state), NARROW_NAME_WIDTH)
  const addName = (key: BarKey): BarKey => ({ ...key, hint: [key.hint[0], `${key.hint[1]} ${name}`.trim()] })
  return { keys: keys.map(key => (key.isPinned && key.subject === 'service' ? addName(key) : key)), fixed }
}

const NARROW_NAME_WIDTH = 13

const formatTargets = (names: readonly string[], noun: string): string =>
  names.length > 1 ? formatCount(names.length, noun) : (names[0] ?? '')

const nameNodes = (state: State): string =>
  formatTargets(
    targetNodes(state).map(id => nodeTarget(state, id).name),
    'node',
  )

const nameServices = (state: State): string =>
  formatTargets(
    targetServices(state).map(id => serviceTarget(state, id).name),
    'service',
  )

const shortenSubject = (state: State, name: string, width: number): string =>
  dropDomain(shortenName(state, name, width), typesetterOf(state).domain)

/** Each name gets half of `width`, and the room that the other one leaves. */
function nameSubjects(state: State, width: number): Readonly<Record<'node' | 'service', Row>> {
  const { domain, measure } = typesetterOf(state)
  const [node, service] = [nameNodes(state), nameServices(state)]
  const room = width - 2 * AFTER_NAME.length
  const draw = (name: string, other: string): Row => {
    const own = Math.max(MIN_NAME_WIDTH, Math.floor(room / 2), room - measure(dropDomain(other, domain)))
    const short = shortenSubject(state, name, Math.min(MAX_NAME_WIDTH, own))
    return name === '' ? [] : [span(short + AFTER_NAME, STRONG)]
  }
  return { node: draw(node, service), service: draw(service, node) }
}

const GAP = span('  ')
