import { type ReactNode, useMemo } from 'react'
import { PaletteContext, usePalette } from './contexts.ts'

/** Keeps its colours while the rest of the screen is faded: its content is current even if the data is old. */
export function Unfaded({ children }: { readonly children: ReactNode }): ReactNode {
  const palette = usePalette()
  const unfaded = useMemo(() => ({ ...palette, isFaded: false }), [palette])
  return <PaletteContext value={unfaded}>{children}</PaletteContext>
}
