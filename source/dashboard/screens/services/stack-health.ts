import { formatCount } from '../../../basics/text.ts'
import { summarizeServices } from '../../../swarm/cluster/build-cluster.ts'
import type { ClusterService } from '../../../swarm/cluster/cluster.ts'
import { isStoppedWithStack } from '../../../swarm/cluster/stacks.ts'
import { hasUnfinishedUpdate, isUpdateRunning } from '../../../swarm/cluster/updates/update-progress.ts'
import { joinRows, type Row, type Span, span, textOfRow } from '../../../text/row.ts'
import { DANGER, GOOD, type Look, PLAIN, QUIET, WARNING } from '../../../text/theme/theme.ts'
import { drawLevel } from '../../components/level.ts'
import { lacksTasks } from '../../state/live-state.ts'
import type { State } from '../../state/state.ts'
import { typesetterOf } from '../../state/typesetting.ts'
import { problemLook, problemsOf } from '../problems/problems.ts'

type Services = readonly ClusterService[]

/** The look of the worst problem of these services. `null` if they have none. */
export function findTroubleLook(state: State, services: Services): Look | null {
  const problems = problemsOf(state)
  const looks =
    problems.size === 0 ? [] : services.flatMap(({ service }) => problems.get(service.id) ?? []).map(problemLook)
  return looks.includes(DANGER) ? DANGER : (looks[0] ?? null)
}

/** `▲ 6/7`: the running and desired tasks of a stack, or `stopped`. */
export function drawStackRatio(state: State, services: Services): Span {
  const { running, desired } = summarizeServices(services)
  const trouble = findTroubleLook(state, services)
  if (trouble !== null) return drawLevel(trouble, `${running}/${desired}`)
  const stopped = formatStopped(services)
  if (stopped === STOPPED) return span(stopped, QUIET)
  return span(`${running}/${desired}`, desired === 0 || stopped !== '' ? QUIET : running < desired ? PLAIN : GOOD)
}

/** `●●●✗●● 1 down`: a sign for each service, and the state if it fits. Too many signs are counted, the worst first. */
export function drawStackSigns(state: State, services: Services, width: number): Row {
  if (lacksTasks(state)) return []
  const signs = services.map(entry => drawSign(state, entry))
  const row = signs.length <= width ? signs : countAlike(signs, width)
  const note = drawStackState(state, services)
  return note.text !== STOPPED && textOfRow([...row, note]).length < width ? [...row, span(' '), note] : row
}

function drawSign(state: State, entry: ClusterService): Span {
  const { glyphs } = typesetterOf(state)
  const { service, running, desired, stopping, unreported, isBelowTarget } = entry
  const trouble = findTroubleLook(state, [entry])
  if (trouble !== null) return drawLevel(trouble)
  if (unreported > 0) return span('?', WARNING)
  if (isBelowTarget || stopping > 0 || hasUnfinishedUpdate(service)) return span(glyphs.halfDot, WARNING)
  if (running > 0) return span(glyphs.dot, GOOD)
  return span(desired === 0 ? glyphs.slot.stopped : glyphs.done, QUIET)
}

const isDown = ({ kind, running, unreported }: ClusterService): boolean =>
  kind === 'server' && running + unreported === 0

function countAlike(signs: Row, width: number): Row {
  const rankOf = ({ look }: Span): number => [DANGER, WARNING, GOOD, QUIET].indexOf(look)
  const sorted = signs.toSorted((one, other) => rankOf(one) - rankOf(other))
  const counts = [...Map.groupBy(sorted, ({ text }) => text)].map(([sign, all]) => [
    span(all.length + sign, all[0]?.look),
  ])
  const choices = counts.map((_, index) => joinRows(counts.slice(0, index + 1), span(' ')))
  return choices.findLast(row => textOfRow(row).length <= width) ?? []
}

function drawStackState(state: State, services: Services): Span {
  const trouble = findTroubleLook(state, services)
  if (trouble !== null) {
    const broken = services.filter(({ service }) => problemsOf(state).has(service.id))
    const down = broken.filter(isDown).length
    return span(down > 0 ? `${down} down` : formatCount(broken.length, 'problem'), trouble)
  }
  if (services.some(({ service }) => isUpdateRunning(service))) return span('updating', WARNING)
  return span(formatStopped(services), QUIET)
}

/** `stopped`, or `2 stopped` if other replicated servers run. `''` for a stack that was not stopped. */
export function formatStopped(services: Services): string {
  const count = services.filter(({ service }) => isStoppedWithStack(service)).length
  const runs = ({ kind, service, desired }: ClusterService): boolean =>
    kind === 'server' && service.mode.kind === 'replicated' && desired > 0
  if (count === 0) return ''
  return services.some(runs) ? `${count} ${STOPPED}` : STOPPED
}

const STOPPED = 'stopped'
