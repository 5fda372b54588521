import { addToJournal } from '../../state/add-to-journal.ts'
import { notify } from '../../state/change-state.ts'
import type { State } from '../../state/state.ts'

/** The recorder has written the first data to the file. */
export function onRecordingStarted(state: State): State {
  const { recording } = state.settings
  if (recording === undefined || recording.stopReason !== null) return state
  return { ...state, settings: { ...state.settings, recording: { ...recording, startedAt: state.now } } }
}

/**
 * Shows a notice, and adds a journal entry for users who did not see the notice. If a recording of the swarm stops, the
 * header shows that too.
 */
export function onRecordingStopped(state: State, what: 'record' | 'cast', text: string): State {
  const { recording } = state.settings
  const notified = notify(addToJournal(state, [{ kind: 'recording-stopped', text }]), 'danger', text)
  if (what === 'cast' || recording === undefined) return notified
  return {
    ...notified,
    settings: { ...state.settings, recording: { ...recording, stopReason: text, stoppedAt: state.now } },
  }
}
