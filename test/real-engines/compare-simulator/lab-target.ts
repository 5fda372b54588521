import { setTimeout as sleep } from 'node:timers/promises'
import type { Lab } from '../lab/lab.ts'
import type { Target } from './target.ts'

/** Only states that last for seconds are compared, and each look keeps all engines busy. */
const BETWEEN_LOOKS_MS = 500

export function labTarget(lab: Lab): Target {
  // The lab itself would read all its control groups for each question.
  const running = new Set(lab.machines.map(({ name }) => name).filter(lab.isRunning))
  return {
    name: 'lab',
    machines: lab.machines,
    strike: async (action, machine) => {
      if (action === 'kill' || action === 'poweroff' || action === 'stop') running.delete(machine)
      await lab[action](machine)
      if (action === 'start') running.add(machine)
    },
    isRunning: machine => running.has(machine),
    now: () => performance.now(),
    pass: ms => sleep(ms),
    watch: look => {
      let isOver = false
      const watching = (async () => {
        while (!isOver) await look().then(() => sleep(BETWEEN_LOOKS_MS))
      })()
      return {
        stop: () => {
          isOver = true
          return watching
        },
      }
    },
  }
}
