import { setTimeout as sleep } from 'node:timers/promises'
import { allShown, type Shown } from './dashboard-screen.ts'
import type { Terminal } from './terminal.ts'

const REFUSAL = 'The maintenance just changed'

/**
 * Presses a key on the screen of a maintenance and waits until the screen shows its effect. The screen refuses keys for
 * 0.3 s after a change; then the key is pressed again.
 */
export async function pressUntilShown(terminal: Terminal, key: string, ...effect: readonly Shown[]): Promise<string> {
  const hasWorked = allShown(...effect)
  for (;;) {
    await sleep(400)
    terminal.press(key)
    const screen = await terminal.waitForScreen(hasWorked, { limitMs: 5000 }).catch(() => terminal.screen())
    if (hasWorked(screen)) return screen
    if (!screen.includes(REFUSAL)) return terminal.waitForScreen(hasWorked)
  }
}
