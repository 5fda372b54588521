import type { Area } from '../../components/area.ts'
import { currentView } from '../../state/screen.ts'
import type { State } from '../../state/state.ts'
import { layoutTwo } from '../layout.ts'
import type { Band, ScreenDefinition } from '../panel.ts'
import { NETWORKS } from '../resources/networks.ts'
import { SERVICES } from '../services/services.ts'
import { TASKS } from '../tasks/tasks.ts'

/** The page of a stack. */
export const STACK_SCREEN = {
  name: 'stack',
  panels: [SERVICES, TASKS, NETWORKS],
  needs: () => [{ kind: 'networks' }],
  layout: (state: State, body: Area): readonly Band[] =>
    layoutTwo(body, currentView(state).focus, {
      upper: SERVICES,
      rows: SERVICES.rows(state).length + 1,
      lower: [TASKS],
      beside: [NETWORKS],
      shownBeside: NETWORKS,
    }),
} as const satisfies ScreenDefinition
