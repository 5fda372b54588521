import { createContext, use } from 'react'
import type { State } from '../state/state.ts'
import type { Looks } from './theme/theme.ts'

/** The theme, and the colours and characters of the terminal. */
export const LooksContext = createContext<Looks>({ theme: 'safe', depth: 1, isAscii: false })

export const useLooks = (): Looks => use(LooksContext)

/** The columns that text can use: those of the terminal, or those inside a panel. */
export const WidthContext = createContext(80)

export const useWidth = (): number => use(WidthContext)

/** For the parts of the frame and for cards. The components of this folder receive their data as props. */
export const StateContext = createContext<State | null>(null)

export function useDashboardState(): State {
  const state = use(StateContext)
  if (state === null) throw new Error('The component is outside <DashboardProvider>')
  return state
}
