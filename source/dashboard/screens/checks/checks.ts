import { sum } from '../../../basics/amounts.ts'
import { type Area, BORDER_ROWS } from '../../components/area.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { DOCTOR } from '../doctor/doctor.tsx'
import { FINDING_ADVICE } from '../doctor/finding-advice.ts'
import { CHECK_RESULTS } from '../network-check/check-results.ts'
import { PAIRS } from '../network-check/network-check.tsx'
import { shareFairly } from '../panels/layout.ts'
import type { PanelDefinition, ScreenDefinition, ScreenLayout } from '../panels/panel.ts'
import { measureList } from '../panels/rows.ts'
import { CASE_EFFECTS, EFFECT_ADVICE } from '../what-if/case-effects.tsx'
import { CASES } from '../what-if/what-if.tsx'

/** The doctor, what-if and the network check. */
export const CHECKS_SCREEN = {
  name: 'checks',
  command: { aliases: [], argument: null, description: 'doctor, what-if and network check' },
  panels: [DOCTOR, FINDING_ADVICE, CASES, CASE_EFFECTS, EFFECT_ADVICE, CHECK_RESULTS, PAIRS],
  // For the probes of earlier checks.
  needs: (_, state) => (findChecksTab(state) === NETWORK_TAB ? [{ kind: 'networks' }] : []),
  adjustView: view => ({ ...view, mayLogIn: false }),
  layout: layoutChecks,
} as const satisfies ScreenDefinition

/** `list` has the title of the tab, and `below` explains it. `focus`: the panel that has the focus first. */
export type ChecksTab = {
  readonly list: PanelDefinition
  readonly below: readonly PanelDefinition[]
  readonly focus: string
}

export const DOCTOR_TAB: ChecksTab = { list: DOCTOR, below: [FINDING_ADVICE], focus: DOCTOR.name }
export const WHAT_IF_TAB: ChecksTab = { list: CASES, below: [CASE_EFFECTS, EFFECT_ADVICE], focus: CASES.name }
export const NETWORK_TAB: ChecksTab = { list: PAIRS, below: [CHECK_RESULTS], focus: CHECK_RESULTS.name }

const TABS = [DOCTOR_TAB, WHAT_IF_TAB, NETWORK_TAB]

/** The visible tab, or its neighbour. `null` on other screens. */
export function findChecksTab(state: State, offset: -1 | 0 | 1 = 0): ChecksTab | null {
  const { focus } = currentView(state)
  const index = TABS.findIndex(({ list, below }) => [list, ...below].some(({ name }) => name === focus))
  return index < 0 ? null : (TABS.at((index + offset) % TABS.length) ?? null)
}

function layoutChecks(state: State, body: Area): ScreenLayout {
  const { list, below } = findChecksTab(state) ?? DOCTOR_TAB
  const { focus } = currentView(state)
  const shown = below.filter(({ name, rows }) => name === focus || rows(state).length > 0)
  const heights = shareHeight(state, [list, ...shown], body)
  const tabs = TABS.map(tab => tab.list)
  const bands = [list, ...shown].map((panel, index) => [
    { panel, area: { ...body, height: heights[index] ?? 0 }, tabs: panel === list ? tabs : [] },
  ])
  return { top: 0, bands }
}

/**
 * The list keeps its height while it has the focus. The last panel has the spare rows. In a small window, the
 * last panel or the one above it gets none until it has the focus.
 */
function shareHeight(state: State, panels: readonly PanelDefinition[], area: Area): readonly number[] {
  const focused = panels.findIndex(({ name }) => name === currentView(state).focus)
  if (panels.length > 2 && area.height < panels.length * MIN_HEIGHT) {
    const hidden = focused === 2 ? 1 : 2
    return shareHeight(state, panels.toSpliced(hidden, 1), area).toSpliced(hidden, 0, 0)
  }
  const [wish = 0, ...wishes] = panels.map(panel => panel.measure?.({ state, area }) ?? measureList(state, panel))
  const below = wishes.map(rows => Math.max(rows, MIN_HEIGHT))
  const room = area.height - (focused === 0 ? below.length * MIN_HEIGHT : sum(below))
  const first = Math.floor(Math.min(wish, area.height * MAX_SHARE, Math.max(room, area.height / panels.length)))
  const others = shareFairly(below, area.height - first)
  const upper = [first, ...others].slice(0, -1)
  return [...upper, area.height - sum(upper)]
}

const MIN_HEIGHT = BORDER_ROWS + 4
const MAX_SHARE = 0.6
