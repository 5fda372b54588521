import { createContext, use } from 'react'
import type { Glyphs } from '../../text/theme/glyphs.ts'
import type { Palette } from '../../text/theme/theme.ts'
import { createTypesetter, type Typesetter } from '../../text/typesetter.ts'
import type { State } from '../state/state.ts'

/** Only `<Line>` and `<Panel>` turn looks into colours. */
export const PaletteContext = createContext<Palette>({ theme: 'safe', depth: 1 })
export const usePalette = (): Palette => use(PaletteContext)

export const TypesetterContext = createContext(createTypesetter('unicode'))
export const useTypesetter = (): Typesetter => use(TypesetterContext)
export const useGlyphs = (): Glyphs => useTypesetter().glyphs

/** The columns that text can use: those of the terminal, or those inside a panel. */
export const WidthContext = createContext(80)

export const useWidth = (): number => use(WidthContext)

/** Whether a card lies over the screen and has the keys. */
export const BehindCardContext = createContext(false)

/** The IDs of the rows that this card is about. They are lit instead of the selected rows. `null`: the selection stays. */
export const CardSubjectsContext = createContext<readonly string[] | null>(null)

/** For screens, the parts of the frame and cards. The components of this folder receive their data as props. */
export const StateContext = createContext<State | null>(null)

export function useDashboardState(): State {
  const state = use(StateContext)
  if (state === null) throw new Error('The component is outside <DashboardProvider>')
  return state
}
