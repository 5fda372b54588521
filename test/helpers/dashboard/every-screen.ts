import { KEY_ACTIONS } from '../../../source/dashboard/input/key-actions.ts'
import { panelNames, SCREENS } from '../../../source/dashboard/screens/registry.ts'
import { withUi } from '../../../source/dashboard/state/change-state.ts'
import type { ScreenRef } from '../../../source/dashboard/state/screen.ts'
import { nodeIdOf, serviceIdOf } from '../builders/api.ts'
import type { App } from './app.ts'

/** The screens that a command opens. */
export const LIST_SCREENS: readonly ScreenRef[] = SCREENS.flatMap(({ name, command }) =>
  command ? { kind: name } : [],
)

/** One screen of each kind, about objects that the readings of the tests contain. */
export const EVERY_SCREEN: readonly ScreenRef[] = [
  ...LIST_SCREENS,
  { kind: 'node', ref: { kind: 'node', id: nodeIdOf('m1') } },
  { kind: 'service', ref: { kind: 'service', id: serviceIdOf('api') } },
  { kind: 'slot', ref: { kind: 'slot', serviceId: serviceIdOf('api'), slot: '1' } },
  { kind: 'lanes', ref: { kind: 'service', id: serviceIdOf('api') } },
  { kind: 'stack', ref: { kind: 'stack', id: '' } },
  { kind: 'logs', ref: { kind: 'service', id: serviceIdOf('api') } },
  { kind: 'inspect', ref: { kind: 'swarm', id: '' } },
]

/** Returns each screen with each panel that can have the focus there. */
export const everyPlace = (
  screens: readonly ScreenRef[] = EVERY_SCREEN,
): readonly { readonly screen: ScreenRef; readonly focus: string }[] =>
  screens.flatMap(screen => panelNames(screen).map(focus => ({ screen, focus })))

/** All keys in the key table, except those that end the program. */
export const EVERY_KEY: readonly string[] = [...new Set(KEY_ACTIONS.flatMap(({ keys }) => keys))].filter(
  key => key !== 'ctrl+c' && key !== 'q',
)

/** Opens a screen above the first one, as on its first visit. */
export function openScreenAt<A extends App>(app: A, screen: ScreenRef, focus: string): A {
  const [first] = app.state.ui.navigation.stack
  if (first === undefined) throw new Error('There is always a screen')
  const view = { ...first, screen, focus, selection: {}, selectedParts: {}, sorts: {}, marks: {} }
  app.state = withUi(app.state, { navigation: { ...app.state.ui.navigation, stack: [first, view] } })
  return app
}
