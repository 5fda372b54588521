import type { Event, Listener, Program } from './program.ts'

/** The program of the user's swarm, which another one can cover. The covered one keeps polling, recording and working. */
export type SwitchedProgram = Program & {
  /** Shows `other` and sends it the user's input. Returns a function that stops it. */
  readonly cover: (other: Program) => () => void
}

export function switchPrograms(main: Program): SwitchedProgram {
  const listeners = new Set<Listener>()
  let shown = main

  const forward = (program: Program): void =>
    void program.subscribe((state, event) => {
      if (program === shown) for (const listener of listeners) listener(state, event)
    })

  function uncover(): void {
    const other = shown
    shown = main
    if (other !== main) other.stop()
  }

  forward(main)
  return {
    state: () => shown.state(),
    dispatch: event => {
      if (event.kind === 'quit-requested') uncover()
      const receivers = FOR_BOTH.has(event.kind) ? [main, shown] : [USER_INPUT.has(event.kind) ? shown : main]
      for (const program of new Set(receivers)) program.dispatch(event)
    },
    subscribe: listener => {
      listeners.add(listener)
      return () => listeners.delete(listener)
    },
    whenIdle: () => shown.whenIdle(),
    stop: () => {
      uncover()
      main.stop()
    },
    cover: other => {
      uncover()
      shown = other
      forward(other)
      return () => {
        if (shown === other) uncover()
      }
    },
  }
}

const USER_INPUT: ReadonlySet<Event['kind']> = new Set(['key-pressed', 'pasted', 'clicked', 'wheeled'])
const FOR_BOTH: ReadonlySet<Event['kind']> = new Set([
  'resized',
  'terminal-detected',
  'background-reported',
  'charset-reported',
])
