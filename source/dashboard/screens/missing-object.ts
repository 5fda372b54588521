import { drawPanel } from '../components/drawn-panel.ts'
import { span } from '../components/text/row.ts'
import { WARNING } from '../components/theme/theme.ts'
import { currentView, serviceIdOf } from '../state/screen.ts'
import type { State } from '../state/state.ts'
import { type PanelDefinition, WITHOUT_ROWS } from './panel.ts'
import { servicesByStack } from './services/services.ts'

/** The kind of object that the screen shows, if the last reading does not contain this object. Otherwise `null`. */
export function findMissingObject(state: State): 'node' | 'service' | 'stack' | null {
  const { screen } = currentView(state)
  const cluster = state.swarm.reading?.cluster
  if (cluster === undefined) return null
  switch (screen.kind) {
    case 'node':
      return cluster.nodeById.has(screen.ref?.id ?? '') ? null : 'node'
    case 'service':
    case 'lanes':
    case 'slot':
      return cluster.serviceById.has(serviceIdOf(screen) ?? '') ? null : 'service'
    case 'stack':
      return servicesByStack(cluster).has(screen.ref?.id ?? '') ? null : 'stack'
    default:
      return null
  }
}

/** Replaces the panels of an object that was removed. */
export const MISSING_OBJECT: PanelDefinition<never> = {
  ...WITHOUT_ROWS,
  name: 'missing-object',
  worksWithoutTasks: true,
  title: state =>
    state.past === null
      ? `This ${findMissingObject(state)} was not found`
      : `This ${findMissingObject(state)} did not exist at this time`,
  draw: ({ state, area, title }) => {
    const text =
      state.past === null
        ? 'It was removed, or is missing from the latest data. Esc goes back.'
        : 'It was created later or removed earlier. Esc goes back.'
    return drawPanel({ area, title: title.map(part => ({ ...part, look: WARNING })), rows: [[span(text)]] })
  },
}
