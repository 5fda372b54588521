import { capitalise } from '../../basics/text.ts'
import { type Row, span } from '../../text/row.ts'
import { KEY, QUIET, selectedLook } from '../../text/theme/theme.ts'
import { findActiveKey } from '../features/navigation/active-keys.ts'
import { listCrumbs } from '../features/navigation/crumbs.ts'
import { FIRST_SCREENS } from '../screens/registry.ts'
import type { MouseTarget } from '../state/event.ts'
import { formatKey } from '../state/key-groups.ts'
import { TAB_SCREENS } from '../state/screen.ts'
import type { State } from '../state/state.ts'
import { shortenName, typesetterOf } from '../state/typesetting.ts'

/** A part of the tabs. `target`: where a click on it leads. */
export type TabPart = { readonly row: Row; readonly target: MouseTarget | null }

/**
 * The screens with their keys, in at most `width` cells: `[1:Overview] 2:Nodes 3-9:more`. The current tab continues with
 * the path to the open screen. One hint replaces the last tabs if they do not fit.
 */
export function layoutTabs(state: State, width: number): readonly TabPart[] {
  const { measure } = typesetterOf(state)
  const tabs = listTabs(state)
  const current = drawCurrentTab(state, tabs, Math.max(Math.min(width, MIN_PATH_WIDTH), width - MORE_WIDTH))
  const arrange = (namedCount: number, gap: string): readonly TabPart[] =>
    [...tabs.slice(0, namedCount), ...foldTabs(tabs.slice(namedCount))].flatMap((tab, index) => [
      ...(index === 0 ? [] : [{ row: [span(gap)], target: null }]),
      ...(tab.isCurrent ? current : [drawTab(tab)]),
    ])
  const fits = (parts: readonly TabPart[]): boolean => measure(parts.flatMap(({ row }) => row)) <= width
  const spacious = arrange(tabs.length, '  ')
  if (fits(spacious)) return spacious
  for (let namedCount = tabs.length; namedCount >= 0; namedCount--) {
    const parts = arrange(namedCount, ' ')
    if (fits(parts)) return parts
  }
  return current
}

const drawTab = ({ name, key, title }: Tab): TabPart => ({
  row: [span(key, KEY), span(key === '' ? title : `:${title}`, QUIET)],
  target: { kind: 'screen', name },
})

/**
 * `5-9:more`: one tab for all but the current one. Clicks on it go through their screens. A single tab keeps its name.
 */
function foldTabs(tabs: readonly Tab[]): readonly Tab[] {
  const reachable = tabs.filter(({ key, isCurrent }) => key !== '' || isCurrent)
  const hidden = reachable.filter(({ isCurrent }) => !isCurrent)
  const [first, second] = hidden
  if (first === undefined || second === undefined) return reachable
  const currentIndex = tabs.findIndex(({ isCurrent }) => isCurrent)
  const next = hidden.find(tab => tabs.indexOf(tab) > currentIndex) ?? first
  const keys = hidden.map(({ key }) => key)
  const areDigits = hidden.every(({ name, key }) => key === String(TAB_SCREENS.indexOf(name) + 1))
  const more = { ...next, key: areDigits ? `${first.key}-${keys.at(-1)}` : keys.join(' '), title: 'more' }
  return tabs.filter(tab => tab.isCurrent || tab === first).map(tab => (tab === first ? more : tab))
}

const MORE_WIDTH = ' 1-9:more'.length

/** The path is more important than the keys of other screens. */
const MIN_PATH_WIDTH = 28

/** `key`: `''` if no key leads to the screen from here. */
type Tab = { readonly name: string; readonly key: string; readonly title: string; readonly isCurrent: boolean }

/** A screen without a digit has a tab while it is open. */
function listTabs(state: State): readonly Tab[] {
  const current = state.ui.navigation.stack[findTabDepth(state)]?.screen.kind
  return [...new Set([...TAB_SCREENS, ...FIRST_SCREENS.filter(name => name === current)])].map(name => ({
    name,
    key: formatKey(findActiveKey(state, name) ?? ''),
    title: state.settings.bindings.some(binding => binding.name === name) ? capitalise(name) : `:${name}`,
    isCurrent: name === current,
  }))
}

/** The last screen that is not about an object. The overview is below all others. */
const findTabDepth = ({ ui }: State): number =>
  ui.navigation.stack.findLastIndex(({ screen }, depth) => depth === 0 || screen.ref === undefined)

/** Brackets mark the tab without colours. A long path loses its middle first, then the middle of its last name. */
function drawCurrentTab(state: State, tabs: readonly Tab[], width: number): readonly TabPart[] {
  const { measure, glyphs } = typesetterOf(state)
  const { key = '', title = '' } = tabs.find(({ isCurrent }) => isCurrent) ?? {}
  const depth = findTabDepth(state)
  const path = listCrumbs(state)
    .map((text, index): Step => ({ text, depth: index }))
    .slice(depth + 1)
  const head = { text: key === '' ? title : `${key}:${title}`, depth }
  const separator = ` ${glyphs.step} `
  const widthOf = (steps: readonly Step[]) => measure(steps.map(({ text }) => text).join(separator)) + 2
  const choices = path.map((_, hidden) => [
    head,
    ...(hidden === 0 ? [] : [{ text: glyphs.cut, depth: null }]),
    ...path.slice(hidden),
  ])
  const shortHead = { text: key || glyphs.cut, depth }
  const room = width - widthOf([shortHead]) - measure(separator)
  const shortest = [shortHead, ...path.slice(-1).map(last => ({ ...last, text: shortenName(state, last.text, room) }))]
  const steps = path.length === 0 ? [head] : (choices.find(choice => widthOf(choice) <= width) ?? shortest)
  const [open, close] = state.ui.terminal.depth === 1 ? '[]' : '  '
  return steps.map(({ text, depth }, index) => ({
    row: [span(`${index === 0 ? open : separator}${text}${index === steps.length - 1 ? close : ''}`, CURRENT_TAB)],
    target: depth === null ? null : { kind: 'crumb', depth },
  }))
}

/** `depth`: the index in the stack of views. `null` for the sign that replaces hidden steps. */
type Step = { readonly text: string; readonly depth: number | null }

const CURRENT_TAB = selectedLook(KEY, true)
