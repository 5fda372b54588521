import type { ApiReading } from '../../../source/swarm/api/info.ts'
import { FOR_S, type Played } from './play-history.ts'

/** Compares the alerts of `watch` with the answers that it got. */

const MAX_OUTAGE_S = FOR_S + 10
const MAX_SILENCE_S = 70

/** The active nodes that are down, and the services without a running task on another node. */
function listOutages({ nodes, services, tasks }: ApiReading): readonly string[] {
  const down = nodes.filter(({ Status }) => Status?.State === 'down')
  const running = tasks.filter(task => task.Status?.State === 'running' && !down.some(({ ID }) => ID === task.NodeID))
  return [
    ...down.flatMap(node => (node.Spec?.Availability === 'active' ? `node ${node.Description?.Hostname}` : [])),
    ...services
      .filter(({ Spec }) => Spec?.Mode?.Replicated?.Replicas !== 0)
      .flatMap(({ ID, Spec }) => (running.some(task => task.ServiceID === ID) ? [] : `service ${Spec?.Name}`)),
  ]
}

const isAboutData = (object: string) => object === 'engine' || object === 'quorum'

/** Describes each alert of a healthy history whose service has neither lost all its tasks nor a task without a node. */
export function findFalseAlerts({ watched, seconds }: Played): readonly string[] {
  const begins = watched.flatMap(({ at, alerts }) =>
    alerts.flatMap(alert => (alert.event === 'begin' ? { at, alert } : [])),
  )
  return begins.flatMap(({ at, alert: { object, summary, durationSeconds } }) => {
    const name = object.replace(/^service /, '')
    const from = at - durationSeconds - READING_AGE_S
    const firstRunAt = [...seconds].find(([, { up }]) => up.has(name))?.[0] ?? at
    const hasLostAll = [...seconds].some(
      ([second, { serving }]) => second > Math.max(from, firstRunAt) && second <= at && !serving.has(name),
    )
    const lacksNode = watched.some(one => one.at >= from && one.at <= at && hasUnplacedTask(one.reading, name))
    return hasLostAll || lacksNode ? [] : `a false alert in second ${at}: ${summary}`
  })
}

const READING_AGE_S = 6

function hasUnplacedTask(reading: ApiReading | null, name: string): boolean {
  const id = reading?.services.find(({ Spec }) => Spec?.Name === name)?.ID
  return (
    reading?.tasks.some(({ ServiceID, Status }) => ServiceID === id && /^no suitable/.test(Status?.Err ?? '')) === true
  )
}

/** Describes each alert that is missing, repeated or left open. */
export function compareAlerts({ watched }: Played, counts: Record<string, number>): readonly string[] {
  const wrong = new Map<string, number>()
  /** The objects of the open alerts, by their IDs. */
  const open = new Map<string, string>()
  let shownSince = new Map<string, number>()
  let [silentS, silenceAlerts] = [0, 0]
  for (const { at, isAsleep, reading, alerts } of watched) {
    const expect = (isSo: boolean, text: string) => isSo || wrong.has(text) || wrong.set(text, at)
    for (const { event, id, object } of alerts) {
      expect(open.get(id) === (event === 'begin' ? undefined : object), `${object} has a stray ${event}`)
      if (event === 'end') open.delete(id)
      else open.set(id, object)
      if (event === 'begin' && isAboutData(object)) expect(++silenceAlerts === 1, 'one silence has two alerts')
    }
    const objects = [...open.values()]
    if (reading === null) {
      if (!isAsleep) silentS += 1
      if (silentS === MAX_SILENCE_S) counts.silences = (counts.silences ?? 0) + 1
      expect(silentS < MAX_SILENCE_S || objects.some(isAboutData), 'a silence has no alert')
      // Nothing shows that an outage has lasted through a sleep, or through a silence that has its own alert.
      if (isAsleep || silentS >= 59) shownSince.clear()
      continue
    }
    ;[silentS, silenceAlerts] = [0, 0]
    shownSince = new Map(listOutages(reading).map(object => [object, shownSince.get(object) ?? at]))
    for (const [object, since] of shownSince)
      expect(at - since < MAX_OUTAGE_S || objects.includes(object), `the outage of ${object} has no alert`)
  }
  return [
    ...Array.from(wrong, ([text, at]) => `${text} in second ${at}`),
    ...Array.from(open.values(), object => `the alert of ${object} never ends`),
  ]
}
