import { EVENTS } from './events.tsx'

/** The events on the overview. */
export const EVENTS_BELOW: typeof EVENTS = { ...EVENTS, isCounted: false }
