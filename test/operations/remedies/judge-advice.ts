/*
 * Judges advice by the log of `watchWorld`. It has no rule for a home: it counts how long a service has worked in each
 * volume.
 */
import { HOUR_MS, MINUTE_MS } from '../../../source/basics/time-units.ts'

/** Two volumes whose work differs by less are as good as each other. */
const MARGIN_MS = 20_000

const sumMs = runs => runs.reduce((total, { ms }) => total + ms, 0)

/** The truth about a slot. `runs`: oldest first. `workedMs`: in its volume on a node. `fullest`: the node with the most work. */
export function readSlot({ log, simulator: { world } }, service, slot = 1) {
  const tasks = [...log.tasks.values()].filter(task => task.service === service && task.slot === slot)
  const runs = tasks
    .filter(({ from }) => from !== null)
    .map(task => ({ ...task, ms: (task.to ?? world.now) - task.from }))
    .toSorted((one, other) => one.from - other.from)
  const workedMs = node => sumMs(runs.filter(run => run.node === node))
  const hasLessWork = (node, other) => workedMs(node) + MARGIN_MS < workedMs(other)
  const [fullest] = runs.map(({ node }) => node).toSorted((one, other) => workedMs(other) - workedMs(one))
  return { tasks, runs, workedMs, hasLessWork, fullest, last: runs.at(-1)?.node }
}

/** The constraints of a step, also of one that has to wait, and so has its command in the text. */
export const listPinnedNodes = text =>
  Array.from(text.matchAll(/--constraint-add '?node\.hostname==(\w+)/g), ([, node]) => node)

/**
 * Judges the advice for a finding `data-left`. `missing`: its data. A constraint must name a volume with more work than the
 * service has done since it left, whatever its warning says. For a problem, half an hour of work is enough too.
 */
export function judgeDataAdvice(swarm, service, { evidence, dataNode }, { text, severity, steps }) {
  const { runs, workedMs } = readSlot(swarm, service)
  const name = dataNode.node.hostname
  const hasLessWork = named => {
    const since = runs.slice(runs.findLastIndex(({ node, isBadVersion }) => node === named && !isBadVersion) + 1)
    return workedMs(named) + MARGIN_MS < sumMs(since.filter(({ isBadVersion }) => !isBadVersion))
  }
  const isProblem = severity !== 'advice'
  // A visit says only that two nodes have data.
  const isVisit = evidence === 'visited'
  const faults = {
    [`names ${name}, where it has never run`]: runs.every(({ node }) => node !== name),
    [`does not name ${name}`]: !isVisit && !text.includes(name),
    'problem for a visit': isProblem && isVisit,
    [`problem names ${name}, which has little work`]: isProblem && hasLessWork(name) && workedMs(name) < HOUR_MS / 2,
    'constraint to a node with less work': listPinnedNodes(JSON.stringify(steps)).some(hasLessWork),
  }
  return Object.keys(faults).filter(fault => faults[fault])
}

/**
 * A service that has just left hours of listed work for an empty volume needs a `problem`. If its whole history shows only
 * that one volume, it needs a `constraint` too. Otherwise returns `null`.
 */
export function findRequiredProblem(swarm, service, isAllowed) {
  const { tasks, runs, workedMs } = readSlot(swarm, service)
  const [left, current] = [runs.at(-2), runs.at(-1)]
  if (left === undefined || current.to !== null || !runs.every(({ node }) => isAllowed(node))) return null
  const isEmpty = workedMs(current.node) === current.ms && current.ms > 1.5 * MINUTE_MS && current.ms < HOUR_MS / 2
  const isListed = tasks.every(task => task.isListed || task.createdAt < left.createdAt)
  // The tests of stacks cover a stop.
  if (!isEmpty || !isListed || left.ms < 2 * HOUR_MS || swarm.log.stops.has(service)) return null
  const isOnlyVolume =
    tasks.every(({ isListed }) => isListed) && runs.every(run => run === current || run.node === left.node)
  // The API does not show whether a machine that has joined again was installed again.
  return isOnlyVolume && !swarm.log.rejoined.has(left.node) ? 'constraint' : 'problem'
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
  'gets a volume with less work': /without (?:its|their) data|empty|what it has written/,
  'is down':
    /stays? down|failing tasks may replace those that run|previous version may fail too|which does not run|waits for that node/,
}

/** Follows a step on a copy of the swarm. Returns the harms that its text does not name, unless they happen anyway. */
export function judgeStep(swarm, follow, text, harmsAnyway) {
  const isAnnounced = ({ service, harm }) => text.includes(service) && WORDS_OF_HARM[harm].test(text)
  return listHarms(swarm, follow)
    .filter(
      one =>
        !isAnnounced(one) && !harmsAnyway.some(({ service, harm }) => service === one.service && harm === one.harm),
    )
    .map(({ service, harm }) => `${service} ${harm} after: ${text}`)
}

/** Without a step, these are the harms that happen anyway. */
export function listHarms(before, follow = null) {
  const after = before.copy()
  const { now } = before.simulator.world
  follow?.(after)
  after.pass(3 * MINUTE_MS)
  return Object.values(after.simulator.world.swarms.s0.services).flatMap(({ id, spec }) => {
    const service = spec.Name
    const runs = [...after.log.tasks.values()].filter(task => task.service === service && task.from !== null)
    const isWorking = at => task =>
      !task.isBadVersion && task.from <= at - MINUTE_MS && (task.to ?? Number.POSITIVE_INFINITY) > at
    const oldSpec = before.simulator.world.swarms.s0.services[id].spec
    const started = isMeantToShare(oldSpec) ? [] : runs.filter(({ from, volume }) => from > now && volume !== undefined)
    const harms = {
      'shares a volume':
        started.some(task => runs.some(other => isSharing(task, other))) || allowsSharing(oldSpec, spec),
      'gets a volume with less work': started.some(task => {
        const { hasLessWork, last } = readSlot(before, service, task.slot)
        const isWorse = hasLessWork(task.node, last) && !hasDataOfReplica(before, oldSpec, task)
        // A task that restarts without a step gets its node by chance.
        return (isWorse || follow === null) && isWorking(after.simulator.world.now)(task)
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
  return slots.length > 1 && hasOneVolumeName(TaskTemplate.ContainerSpec) && slots.some(({ last }) => last === node)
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
