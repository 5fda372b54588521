import { appendFileSync, readdirSync } from 'node:fs'
import { trackListeners } from '../helpers/process/live-listeners.ts'

/** What a program holds when its garbage has been taken away. */
export type Held = {
  readonly heapMb: number
  readonly rssMb: number
  readonly listeners: number
  readonly listenersOfOne: number
  readonly files: number
  /** Sockets, timers, threads: all that Node knows to be open. */
  readonly resources: number
}

// Loaded into a program before it begins, by `node --import`: at each SIGUSR2 it writes what that holds into the file that
// HELD_FILE names.
const countListeners = trackListeners()

process.on('SIGUSR2', () => {
  const { all, sockets, ofOne: listenersOfOne } = countListeners()
  const { heapUsed, rss } = process.memoryUsage()
  const held: Held = {
    heapMb: heapUsed / 2 ** 20,
    rssMb: rss / 2 ** 20,
    listeners: all + sockets,
    listenersOfOne,
    files: readdirSync('/proc/self/fd').length,
    resources: process.getActiveResourcesInfo().length,
  }
  appendFileSync(process.env.HELD_FILE ?? '', `${JSON.stringify(held)}\n`)
})
