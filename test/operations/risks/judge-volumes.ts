/*
 * Follows the volume that each task opens, by the simulator's world. `before`, `after` and `anyway` have the running
 * tasks of one service in each second: before the operation, after it, and in the twin swarm without it.
 */

export const DATA_FOLDER = '/var/lib/postgresql/data'

/** The ends of the names. */
export const VOLUME_NAMES = { 'one name': '', 'for each slot': '-{{.Task.Slot}}', 'for each task': '-{{.Task.ID}}' }

const mountOf = ({ spec }) => spec.ContainerSpec.Mounts?.[0]

/** The node and the name of the volume with the task's data. Without a mount there, the task has its own. */
function volumeOf(task) {
  const { id, slot, nodeId } = task
  const { Source, Target } = mountOf(task) ?? {}
  const name = Target === DATA_FOLDER ? Source : id
  return `${nodeId} ${name.replace('{{.Task.Slot}}', slot || nodeId).replace('{{.Task.ID}}', id)}`
}

const listVolumes = tasks => new Set(tasks.map(volumeOf))
const slotOf = ({ slot, nodeId }) => slot || nodeId

/** The tasks that have run for the last half minute. */
export const listWorking = moments => moments.at(-1).filter(({ id }) => moments.at(-30).some(task => task.id === id))

const listLastTasks = moments => [...new Map(moments.flat().map(task => [slotOf(task), task])).values()]

export function listNewTasks({ before, after }) {
  const oldIds = new Set(before.flat().map(({ id }) => id))
  return [...new Map(after.flat().map(task => [task.id, task])).values()].filter(({ id }) => !oldIds.has(id))
}

const shareVolume = (one, other) => one.id !== other.id && volumeOf(one) === volumeOf(other)

const haveSharingSlots = tasks =>
  tasks.some(one => tasks.some(other => slotOf(one) !== slotOf(other) && shareVolume(one, other)))

/** A new slot with its own volume has no data to lose. */
const hadData = (task, { before, volume }) =>
  before.flat().some(old => volume === 'one name' || slotOf(old) === slotOf(task))

/** A single replica that has moved has data on its first node and on its last one. Other replicas may take each other's. */
function lacksData(task, facts) {
  const { before, replicas } = facts
  const own = before.flat().filter(old => slotOf(old) === slotOf(task))
  if (replicas === 1 && own.length > 0) return [own.at(0), own.at(-1)].some(old => volumeOf(old) !== volumeOf(task))
  const current = own.some(({ id }) => before.at(-1).some(old => old.id === id)) ? before.at(-1) : listLastTasks(before)
  return hadData(task, facts) && !listVolumes(current).has(volumeOf(task))
}

/** Whether a new task has left a volume that nothing opens at the end. */
const leavesVolume = facts =>
  listNewTasks(facts).some(task =>
    facts.before
      .at(-1)
      .some(old => slotOf(old) === slotOf(task) && !listVolumes(facts.after.at(-1)).has(volumeOf(old))),
  )

/** Whether the service no longer has a mount for any of its old volumes. */
const dropsVolume = ({ before, service }) =>
  listLastTasks(before).some(old => {
    const spec = service.spec.TaskTemplate
    return volumeOf(old) !== volumeOf({ ...old, spec })
  })

/** By the kind of a certain red note: whether it has come true. */
export const DATA_NOTES = {
  'data-left': (facts, text) => {
    const lacking = listNewTasks(facts).filter(task => lacksData(task, facts))
    if (text.includes('empty')) return lacking.length > 0
    return lacking.length > 0 || (facts.before.some(haveSharingSlots) && leavesVolume(facts))
  },
  'shared-writes': facts =>
    listNewTasks(facts).some(task =>
      facts.after.some(
        tasks => tasks.some(({ id }) => id === task.id) && tasks.some(other => shareVolume(task, other)),
      ),
    ),
  'data-abandoned': dropsVolume,
  'data-misplaced': facts => facts.isDatabase && dropsVolume(facts),
  'data-deleted': ({ volume, before, after }) =>
    volume === 'for each task' && before.at(-1).some(old => !listVolumes(after.at(-1)).has(volumeOf(old))),
}

/** Even a note with "may" needs a volume that two tasks can open. A task that waits for a node may have the old mounts. */
export function mayShareVolume({ service, volume, order, limit }) {
  const { Source = '' } = mountOf({ spec: service.spec.TaskTemplate }) ?? {}
  if (volume === 'one name' && limit === 'one per node') return true
  return Source !== '' && !Source.includes('.Task.ID') && (!Source.includes('.Task.Slot') || order === 'start-first')
}

/** Whether a working task has a volume that no task had before, and that none opens without the operation. */
function opensNewVolume(facts) {
  const { before, after, anyway, volume, replicas, action } = facts
  if (!volume || (replicas === 'global' && action !== 'mount')) return false
  if (volume === 'for each task')
    return listWorking(before).some(task => isAtEnd(task, anyway) && !isAtEnd(task, after))
  const known = listVolumes([...before, ...anyway].flat())
  return listWorking(after).some(task => hadData(task, facts) && !known.has(volumeOf(task)))
}

const isAtEnd = (task, moments) => moments.at(-1).some(({ id }) => id === task.id)

const hasOtherPath = ({ service }) => mountOf({ spec: service.spec.TaskTemplate })?.Target === '/var/lib/postgresql'

/** Only the image of a database shows that the program does not follow its volume to the new path. */
const mayFollowVolume = facts => hasOtherPath(facts) && !facts.isDatabase

/** The lasting harms, with the kinds of the notes that name them. */
export const DATA_HARMS = {
  'starts without its data': {
    kinds: ['data-left', 'data-abandoned', 'data-misplaced', 'data-deleted'],
    happens: facts => opensNewVolume(facts) && !mayFollowVolume(facts),
  },
  'finds its volume at another path': {
    kinds: ['may-miss-data', 'data-deleted'],
    isYellow: true,
    happens: facts => opensNewVolume(facts) && mayFollowVolume(facts),
  },
  'shares a volume for the first time': {
    kinds: ['shared-writes'],
    happens: ({ before, after, anyway }) =>
      haveSharingSlots(listWorking(after)) && ![...before, ...anyway].some(haveSharingSlots),
  },
}
