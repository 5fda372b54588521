/* Judges whether a failing service has a way on, in the doctor and on the why page. The simulator's world says what fails. */
import { listSlotFixes } from '../../../source/dashboard/screens/slot/fixes.ts'
import { findRemedies } from '../../../source/operations/remedies/find-remedies.ts'
import { diagnoseWithMaintenance } from '../../../source/operations/remedies/judge-cluster.ts'
import { isDiagnostic } from '../../../source/operations/remedies/remedy.ts'
import { EMPTY_CONTEXT } from '../../../source/swarm/doctor/diagnose.ts'
import { NO_CONTAINER_ENDS } from '../../../source/swarm/snapshot/container-end.ts'
import { serviceNamed } from '../../helpers/builders/cluster.ts'
import { applyCommand, changesSwarm } from '../../helpers/operations/apply-command.ts'
import { continueCopy, isSteady } from './judge-first-fix.ts'
import { isBadVersion, listViews } from './play-past.ts'

/** The keys of the slots in which the last task that has started has failed. */
function listFailingSlots(swarm, name) {
  const bySlot = Map.groupBy(swarm.tasks(name), ({ Slot, NodeID }) => String(Slot ?? NodeID))
  return [...bySlot].flatMap(([key, tasks]) => {
    const [next, last] = tasks.toSorted((one, other) => Date.parse(other.CreatedAt) - Date.parse(one.CreatedAt))
    const hasFailed = ['failed', 'rejected'].includes(last?.Status.State) && isBadVersion(last.Spec)
    const isReplaced = next.DesiredState === 'ready' && isBadVersion(next.Spec) && next.NodeID !== undefined
    return hasFailed && isReplaced && !tasks.some(({ Status }) => Status.State === 'running') ? key : []
  })
}

/** The command of each fix on the why page; `''` for a sentence. */
function readPage(cluster, name, key) {
  const service = serviceNamed(cluster, name)
  const slot = service.slots.find(one => one.key === key)
  const tasks = slot.tasks.map(task => ({ task, removedAt: null, nodeLostAt: null }))
  const now = cluster.snapshot.takenAt
  const fixes = listSlotFixes({ service, slot, tasks, cluster, now, networks: null, containers: NO_CONTAINER_ENDS })
  return fixes.map(({ command }) => command)
}

/** Like `readPage`, for each problem of the service in the doctor. */
const readDoctor = (cluster, name) =>
  diagnoseWithMaintenance(cluster, EMPTY_CONTEXT)
    .filter(
      ({ severity, phase, subjects }) => severity !== 'advice' && !phase && subjects[0].name.split('.')[0] === name,
    )
    .map(finding => ({
      kind: finding.kind,
      commands: findRemedies(finding, finding.subjects[0], cluster).flatMap(one =>
        isDiagnostic(one) ? [] : one.command,
      ),
    }))

const nameView = ({ lastTasksByService }) => (lastTasksByService ? 'a dashboard' : 'a fresh reading')

/** Each failing slot has a fix, and in a crash loop the doctor has the changes of its page. */
export const judgeNextSteps = (swarm, cluster, count) =>
  swarm.services().flatMap(({ Spec: { Name } }) =>
    listFailingSlots(swarm, Name).flatMap(key =>
      listViews(swarm, cluster).flatMap(view => {
        count('failing slot')
        const [page, doctor] = [readPage(view, Name, key), readDoctor(view, Name)]
        const where = `${Name}.${key} in ${nameView(view)}`
        if (page.length === 0) return `${where} has no next step`
        if (!doctor.some(({ kind }) => kind === 'crash-loop')) return []
        const inDoctor = doctor.filter(({ kind }) => /^(?:crash-loop|update-)/.test(kind)).flatMap(one => one.commands)
        if (inDoctor.length === 0) return `${where} has no next step in the doctor`
        const [one, other] = [page, inDoctor].map(list => [...new Set(list.filter(changesSwarm))].toSorted().join(', '))
        return one === other ? [] : `${where} has "${one}" on its page, and "${other}" in the doctor`
      }),
    ),
  )

/** If the last update has broken a service and a rollback repairs it, no list of fixes begins with another update of it. */
export const judgeWayBack = (swarm, cluster, count) =>
  swarm.services().flatMap(({ Spec: { Name, TaskTemplate }, PreviousSpec }) => {
    if (!PreviousSpec || !isBadVersion(TaskTemplate) || isBadVersion(PreviousSpec.TaskTemplate)) return []
    const tasks = swarm.tasks(Name).filter(({ Spec }) => isBadVersion(Spec))
    if (!tasks.some(({ Status }) => ['failed', 'rejected'].includes(Status.State))) return []
    const after = continueCopy(swarm, copy => {
      if (copy.log.hasClient) copy.simulator.inject({ kind: 'machine', machine: 'node3', action: 'start' })
      applyCommand(copy, `docker service rollback ${Name}`)
    })
    if (!isSteady(after, Name)) return []
    count('good rollback')
    const isUpdate = command => new RegExp(`^docker service (?:update .*\\b${Name}$|scale ${Name}=)`).test(command)
    return listViews(swarm, cluster).flatMap(view =>
      [
        ...listFailingSlots(swarm, Name).map(key => readPage(view, Name, key)),
        ...readDoctor(view, Name).map(({ commands }) => commands),
      ].flatMap(commands => {
        const first = commands.find(changesSwarm) ?? ''
        if (!isUpdate(first) || isTiedRollback(swarm, Name, first)) return []
        const exception = findException(swarm, Name, first)
        if (exception === null) return `${nameView(view)} overwrites the rollback by: ${first}`
        count(`exception: ${exception}`)
        return []
      }),
    )
  })

/** Whether the command ties the service to a node, and repairs it as the rollback does. */
const isTiedRollback = (swarm, name, command) =>
  command.includes('--constraint-add') &&
  isSteady(
    continueCopy(swarm, copy => {
      if (copy.log.hasClient) copy.simulator.inject({ kind: 'machine', machine: 'node3', action: 'start' })
      applyCommand(copy, command)
    }),
    name,
  )

function findException(swarm, name, command) {
  const { Spec, PreviousSpec } = swarm.call('GET', `/services/${name}`).value
  const [present, previous] = [Spec, PreviousSpec].map(({ TaskTemplate }) => String(TaskTemplate.Placement.Constraints))
  if (Spec.TaskTemplate.ContainerSpec.Mounts && present !== previous && command.includes('--image app:1 '))
    return 'the old image comes first, because a rollback would free the service from its data'
  const runsNow = ({ service, isBadVersion, from, to }) =>
    service === name && isBadVersion && from !== null && to === null && swarm.simulator.world.now - from > 25_000
  const isResume = command === `docker service update ${name}`
  return isResume && [...swarm.log.tasks.values()].some(runsNow)
    ? 'the new version has outlived the failure that paused it, like a good one'
    : null
}
