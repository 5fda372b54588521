/* Judges the advice of `status` by the log of `watchWorld`. It shares no code with the rule about data. */
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../../source/basics/time-units.ts'
import { applyCommand, changesSwarm } from '../../helpers/operations/apply-command.ts'

/** swarmtop sees neither when an ended task started, nor when a node died. Its durations may be wrong by this much. */
const MARGIN_MS = 3 * MINUTE_MS

const sumMs = runs => runs.reduce((total, { ms }) => total + ms, 0)

/** The truth about a slot. `work`: its runs that count, oldest first. `stays`: the same, grouped while the node is the same. */
export function readSlot({ log, simulator: { world } }, service, slot = 1) {
  const tasks = [...log.tasks.values()].filter(task => task.service === service && task.slot === slot)
  const work = tasks
    .filter(({ from }) => from !== null)
    .map(task => ({ ...task, ms: (task.to ?? world.now) - task.from }))
    .filter(({ hasFailed, ms }) => !hasFailed || ms >= MINUTE_MS)
    .toSorted((one, other) => one.from - other.from)
  const stays = []
  for (const run of work) {
    if (stays.at(-1)?.[0].node === run.node) stays.at(-1).push(run)
    else stays.push([run])
  }
  const homeStay = stays.findLast(runs => sumMs(runs) >= DAY_MS) ?? stays[0]
  const workedMs = node => sumMs(work.filter(run => run.node === node))
  const stored = log.stops.get(service)?.nodes ?? []
  return { tasks, work, stays, homeStay, home: homeStay?.[0].node, stored, workedMs, now: world.now }
}

/** The constraints of a step, also of one that has to wait, and so has its command in the text. */
export const listPinnedNodes = text =>
  Array.from(text.matchAll(/--constraint-add '?node\.hostname==(\w+)/g), ([, node]) => node)

/** Returns the faults of the findings about the data of a service with one replica. */
export function judgeDataAdvice(swarm, service, advice) {
  const { home, stored, stays, workedMs, now } = readSlot(swarm, service)
  const isHome = node => node === home || stored.includes(node)
  const pinned = advice?.steps.flatMap(({ text, commands }) => listPinnedNodes([text, ...commands].join(' '))) ?? []
  const faults = pinned.filter(node => !isHome(node)).map(node => `constraint to ${node}, but the home is ${home}`)
  if (advice === undefined || advice.severity === 'advice') return faults
  const [, named] = /stayed on (\w+)/.exec(advice.text)
  if (!isHome(named) && workedMs(named) < HOUR_MS - MARGIN_MS) faults.push(`problem names ${named}, not ${home}`)
  if (!isHome(named) && now - stays.at(-1)[0].from > HOUR_MS + MARGIN_MS) faults.push('problem long after the move')
  return faults
}

/**
 * Returns what the rule requires for a service with one replica, if the listed tasks show it: a problem with a
 * `constraint`, a `problem` without one, or `null`.
 */
export function findRequiredProblem(swarm, service, isAllowed) {
  const { tasks, stays, homeStay, home, now } = readSlot(swarm, service)
  const [arrival, current] = [stays.at(-1)?.[0], stays.at(-1)?.at(-1)]
  const hasJustMoved = stays.length > 1 && now - arrival.from < HOUR_MS - MARGIN_MS
  // A task that has run for less than a minute may still fail within it.
  if (!hasJustMoved || current.to !== null || current.ms < MINUTE_MS + 15_000) return null
  // A stop makes its node the home, which the tests of stacks cover.
  if (swarm.log.stops.has(service)) return null
  const isListedSince = run => tasks.every(task => task.isListed || task.createdAt < run.createdAt)
  const listed = runs => runs.filter(isListedSince)
  const isKnown = isListedSince(tasks[0]) || sumMs(listed(homeStay)) > DAY_MS + MARGIN_MS
  if (isKnown) {
    if (home === current.node || !isAllowed(home)) return null
    return now - homeStay.at(-1).to < HOUR_MS - MARGIN_MS ? 'constraint' : 'problem'
  }
  const left = stays.at(-2)
  const isNewNode = !stays.slice(0, -1).some(runs => runs.some(run => run.isListed && run.node === current.node))
  return isNewNode && sumMs(listed(left)) > HOUR_MS + MARGIN_MS && isAllowed(left[0].node) ? 'problem' : null
}

/**
 * A node that returns reports its ended tasks with new times. After an update, or with a full history, nothing shows
 * whether Swarm has deleted a task after them. This excuses only silence.
 */
export function hasDoubtfulReport(swarm, service) {
  const { tasks } = readSlot(swarm, service)
  const { CreatedAt, UpdatedAt } = swarm.call('GET', `/services/${service}`).value
  const limit = swarm.call('GET', '/swarm').value.Spec.Orchestration.TaskHistoryRetentionLimit
  const isFull = tasks.length >= limit || tasks.some(({ isListed }) => !isListed)
  const isUpdated = Date.parse(UpdatedAt) - Date.parse(CreatedAt) > 10_000
  return (isFull || isUpdated) && tasks.some(({ isListed, hasLostNode }) => isListed && hasLostNode)
}

const WORDS_OF_HARM = {
  'shares a volume': /same data/,
  'leaves its home': /without (?:its|their) data|empty|what it has written/,
  'is down': /stays? down|failing tasks may replace those that run|previous version may fail too|which does not run/,
}

/** Follows a step on a copy of the swarm. Returns the harms that its text does not name, unless they happen anyway. */
export function judgeCommand(swarm, command, text, harmsAnyway) {
  const isAnnounced = ({ service, harm }) => text.includes(service) && WORDS_OF_HARM[harm].test(text)
  return listHarms(swarm, command)
    .filter(
      one =>
        !isAnnounced(one) && !harmsAnyway.some(({ service, harm }) => service === one.service && harm === one.harm),
    )
    .map(({ service, harm }) => `${service} ${harm} after ${command} (${text})`)
}

/** Without a command, these are the harms that happen anyway. */
export function listHarms(before, command = '') {
  const after = before.copy()
  const { now } = before.simulator.world
  if (changesSwarm(command)) applyCommand(after, command)
  after.pass(3 * MINUTE_MS)
  return Object.values(after.simulator.world.swarms.s0.services).flatMap(({ id, spec }) => {
    const service = spec.Name
    const runs = [...after.log.tasks.values()].filter(task => task.service === service && task.from !== null)
    const isWorking = at => task => task.from <= at - MINUTE_MS && (task.to ?? Number.POSITIVE_INFINITY) > at
    const oldSpec = before.simulator.world.swarms.s0.services[id].spec
    const started = isMeantToShare(oldSpec) ? [] : runs.filter(({ from, volume }) => from > now && volume !== undefined)
    const harms = {
      'shares a volume':
        started.some(task => runs.some(other => isSharing(task, other))) || allowsSharing(oldSpec, spec),
      'leaves its home': started.some(task => {
        const { home, stored, work } = readSlot(before, service, task.slot)
        const isAway = task.node !== home && !stored.includes(task.node) && !hasDataOfReplica(before, oldSpec, task)
        return isAway && isWorking(after.simulator.world.now)(task) && work.length > 0 && work.at(-1).node === home
      }),
      'is down': runs.some(isWorking(now)) && !runs.some(isWorking(after.simulator.world.now)),
    }
    return Object.keys(harms).flatMap(harm => (harms[harm] ? { service, harm } : []))
  })
}

/** Several replicas with one volume name and no limit per node share volumes whatever swarmtop advises. */
const isMeantToShare = ({ Mode, TaskTemplate: { Placement, ContainerSpec } }) =>
  Mode.Replicated?.Replicas > 1 && !Placement.MaxReplicas && hasOneVolumeName(ContainerSpec)

/** Replicas with one volume name may exchange their nodes. */
function hasDataOfReplica(swarm, { Name, Mode, TaskTemplate }, { node }) {
  const slots = Array.from({ length: Mode.Replicated?.Replicas ?? 0 }, (_, index) => readSlot(swarm, Name, index + 1))
  return (
    slots.length > 1 &&
    hasOneVolumeName(TaskTemplate.ContainerSpec) &&
    slots.some(({ work }) => work.at(-1)?.node === node)
  )
}

const hasOneVolumeName = ({ Mounts = [] }) => Mounts.some(({ Source }) => !Source.includes('{{'))

const isSharing = (task, other) =>
  other !== task &&
  other.node === task.node &&
  other.volume === task.volume &&
  other.from <= task.from &&
  (other.to ?? Number.POSITIVE_INFINITY) > task.from

/** Swarm uses a higher limit only after the next loss of a node. */
function allowsSharing({ TaskTemplate: old }, { TaskTemplate: { Placement, ContainerSpec } }) {
  return hasOneVolumeName(ContainerSpec) && Number(Placement.MaxReplicas) > Number(old.Placement.MaxReplicas)
}
