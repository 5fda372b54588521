import { addToJournal } from '../../state/add-to-journal.ts'
import { formatClockTime } from '../../state/calendar.ts'
import { notify, withSwarm } from '../../state/change-state.ts'
import { displayNow, swarmNow } from '../../state/clock.ts'
import { toDisplayTime } from '../../state/display-clock.ts'
import { type Step, stay } from '../../state/effect.ts'
import { dropOlderHalf } from '../../state/log.ts'
import type { PastOutline } from '../../state/observations.ts'
import type { State } from '../../state/state.ts'
import { dropTasksBefore } from '../../state/task-history.ts'

/**
 * Deletes the older half of the recorded history, with its tasks, and half of the log. The journal and the trends stay,
 * because they are small.
 */
export function freeMemory(state: State, { from, to, clock }: PastOutline): Step {
  if (from === to) return stay(state)
  const before = Math.round((from + to) / 2)
  const shown = toDisplayTime(clock, before)
  const sinceThenMs = displayNow(state) - shown
  const time = formatClockTime(shown, state.ui.preferences.timeZone).slice(0, 'HH:MM'.length)
  const text = `Low on memory: deleted the history before ${time}`
  const reduced = withSwarm(state, {
    taskHistory: dropTasksBefore(state.swarm.taskHistory, swarmNow(state) - sinceThenMs),
    log: state.swarm.log && dropOlderHalf(state.swarm.log),
  })
  const logged = addToJournal(reduced, [{ kind: 'memory-short', text }])
  return { state: notify(logged, 'warning', text), effects: [{ kind: 'forget', before }] }
}
