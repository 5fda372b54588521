import { Box } from 'ink'
import { render } from 'ink-testing-library'
import type { ReactNode } from 'react'
import { DashboardProvider } from '../../../source/dashboard/app.tsx'
import type { State } from '../../../source/dashboard/state/state.ts'
import { stateOf } from '../builders/state.ts'
import type { FrameOptions } from './frame.tsx'
import { withTerminal } from './frame.tsx'

type Options = FrameOptions & { readonly state?: State; readonly columns?: number }

/** The lines of a component in a column as wide as the terminal. Without a `depth`, they have no colours. */
export function renderLines(element: ReactNode, options: Options = {}): readonly string[] {
  const { state: given = stateOf(), columns = 70, ...terminal } = options
  const state = { ...given, ui: { ...given.ui, size: { ...given.ui.size, columns } } }
  const { lastFrame, unmount } = render(
    <DashboardProvider state={withTerminal(state, terminal)}>
      <Box flexDirection="column" width={columns}>
        {element}
      </Box>
    </DashboardProvider>,
  )
  const frame = lastFrame() ?? ''
  unmount()
  return frame.split('\n')
}

/** The title of the card in a body of this height, and the lines inside its border. */
export function renderCard(card: ReactNode, height: number, options: Options = {}): readonly string[] {
  const lines = renderLines(<Box height={height}>{card}</Box>, options).filter(line => line !== '')
  const [, title = ''] = /^┏━ (.*) ━*┓$/.exec(lines[0] ?? '') ?? []
  return [title, ...lines.slice(1, -1).map(line => line.slice(2, -1).trimEnd())]
}
