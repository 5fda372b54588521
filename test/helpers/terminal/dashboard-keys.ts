import { confirmQuestion, QUESTION_WITH_PLAN } from './answer-question.ts'
import { allShown, type Shown } from './dashboard-screen.ts'
import type { Terminal } from './terminal.ts'

/** Controls the dashboard with keys. */
export type Dashboard = {
  readonly terminal: Terminal
  /** Waits until the screen shows all of these texts. */
  readonly shows: (...wanted: readonly Shown[]) => Promise<string>
  /** Opens a node by its name and presses a key there. */
  readonly onNode: (name: string, key: string) => Promise<void>
  /** Waits until the question contains all of these texts, and answers yes. */
  readonly agree: (...asked: readonly Shown[]) => Promise<void>
  /** Like `agree`, for a question that the user answers by typing a name. */
  readonly agreeByName: (name: string, ...asked: readonly Shown[]) => Promise<void>
  /** Opens the overview. */
  readonly overview: () => void
}

/** A terminal that shows all details of a question without scrolling. */
export const ROOM_FOR_DETAILS = { columns: 140, rows: 50 }

export function controlByKeys(terminal: Terminal): Dashboard {
  const shows = (...wanted: readonly Shown[]) => terminal.waitForScreen(allShown(...wanted))
  const showsInDetails = async (...wanted: readonly Shown[]) => {
    await shows('? details')
    terminal.press('?')
    await shows('? summary', ...wanted, ...QUESTION_WITH_PLAN)
  }
  return {
    terminal,
    shows,
    onNode: async (name, key) => {
      terminal.press(':')
      await shows('Enter run')
      terminal.type(`node ${name}`)
      terminal.press('enter')
      await shows(new RegExp(`─ node ${name}\\b`, 'i'))
      terminal.press(key)
    },
    agree: async (...asked) => {
      await showsInDetails(...asked)
      await answer(terminal)
    },
    agreeByName: async (name, ...asked) => {
      await showsInDetails(...asked, `Type "${name}" to confirm`)
      await answer(terminal, () => {
        terminal.press('ctrl+u')
        terminal.type(name)
        terminal.press('enter')
      })
    },
    overview: () => terminal.press('1'),
  }
}

/** Waits for the answer of the engine, because no other operation on the same object is accepted before it. */
export async function answer(terminal: Terminal, give?: () => void): Promise<void> {
  await confirmQuestion(terminal, give)
  await terminal.waitForScreen(screen => !/ sent \d+ s/.test(screen))
}
