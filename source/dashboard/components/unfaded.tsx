import { type ReactNode, useMemo } from 'react'
import { PaletteContext, usePalette } from './contexts.ts'

type UnfadedProps = {
  /** The content is current even if the data is old. Otherwise it fades with the data. */
  readonly isCurrent?: boolean
  readonly children: ReactNode
}

/** Keeps its colours while the rest of the screen is faint behind a card, or faded because the data is old. */
export function Unfaded({ isCurrent = true, children }: UnfadedProps): ReactNode {
  const { theme, depth, isFaded = false } = usePalette()
  const staysFaded = isFaded && !isCurrent
  const palette = useMemo(() => ({ theme, depth, isFaded: staysFaded }), [theme, depth, staysFaded])
  return <PaletteContext value={palette}>{children}</PaletteContext>
}
