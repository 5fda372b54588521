import { SCREENS } from '../../../source/dashboard/screens/registry.ts'
import type { TerminalSize } from '../../../source/dashboard/state/terminal-size.ts'
import type { TestScope } from '../process/at-end.ts'
import { startDashboard } from '../start-dashboard.ts'

/** Every screen: the lists by their commands, and the pages by their keys. */
export const PLACES: readonly string[] = [
  ...SCREENS.flatMap(({ name, command }) => (command === undefined ? [] : `:${name}`)),
  ...['2 enter', '3 enter', '3 t', '4 enter', '5 enter', '3 l', '3 i', '2 G M', '4 / ~ enter'],
]

/** Pauses a simulation and opens a screen. `place`: a command, or keys that are separated by spaces. */
export async function openPlace(t: TestScope, place: string, scenario = 'quiet-day', size: Partial<TerminalSize> = {}) {
  const program = await startDashboard(t, scenario, size)
  await program.press('\\')
  await (place.startsWith(':') ? program.enter(place) : program.press(place))
  return program
}
