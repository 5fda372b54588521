import type { Alert } from './alert.ts'

const MAX_WAITING = 100

/**
 * Sends alerts one after the other, critical problems first. If a problem ends before its begin was sent, neither is
 * sent. `onSkipped` is called for a begin if the queue is full.
 */
export function queueAlerts(
  send: (alert: Alert) => Promise<void>,
  onSkipped: (alert: Alert) => void,
): (alert: Alert) => void {
  let waiting: readonly Alert[] = []
  /** Problems whose begin is waiting or was skipped. */
  const unsent = new Set<string>()
  let isSending = false

  async function sendAll(): Promise<void> {
    isSending = true
    for (let next = findNext(waiting); next !== undefined; next = findNext(waiting)) {
      waiting = waiting.toSpliced(waiting.indexOf(next), 1)
      if (next.event === 'begin') unsent.delete(next.id)
      await send(next)
    }
    isSending = false
  }

  function queueBegin(alert: Alert): void {
    const begin: Alert = { ...alert, event: 'begin' }
    if (waiting.some(other => isBeginOf(other, alert))) {
      waiting = waiting.map(other => (isBeginOf(other, alert) ? begin : other))
    } else if (waiting.length < MAX_WAITING) waiting = [...waiting, begin]
    else if (alert.event === 'begin') onSkipped(alert)
  }

  return alert => {
    const { event, id } = alert
    if (event === 'begin') unsent.add(id)
    if (!unsent.has(id)) waiting = [...waiting, alert]
    else if (event !== 'end') queueBegin(alert)
    else {
      waiting = waiting.filter(other => !isBeginOf(other, alert))
      unsent.delete(id)
    }
    if (!isSending) void sendAll()
  }
}

/** The messages about one problem keep their order. */
function findNext(waiting: readonly Alert[]): Alert | undefined {
  const urgent = waiting.find(({ event, severity }) => event !== 'end' && severity === 'critical')
  return urgent === undefined ? waiting[0] : waiting.find(({ id }) => id === urgent.id)
}

const isBeginOf = (other: Alert, { id }: Alert): boolean => other.event === 'begin' && other.id === id
