/* Judges the fix that a user tries first, and its confirmation, by what happens on a copy of the swarm. */
import assert from 'node:assert/strict'
import { MINUTE_MS } from '../../../source/basics/time-units.ts'
import { isRed } from '../../../source/operations/consequences/consequence.ts'
import { createEditOperation } from '../../../source/operations/edit-service.ts'
import { addPlanToQuestion } from '../../../source/operations/plan/explain-plan.ts'
import { createQuestion } from '../../../source/operations/questions/create-question.ts'
import { findRemedyAction, formatRemedy } from '../../../source/operations/remedies/remedy.ts'
import { createSequence } from '../../../source/operations/sequence.ts'
import { applyCommand, changesSwarm } from '../../helpers/operations/apply-command.ts'
import { carryOut } from '../../helpers/operations/carry-out.ts'
import { rehearseOn } from '../../helpers/planning-builders.ts'
import { findNodeToLabel, runCommands } from './follow-advice.ts'
import { readSlot } from './judge-advice.ts'
import { isBadVersion, LABELS } from './play-past.ts'

const listRuns = ({ log }, service) =>
  [...log.tasks.values()].filter(task => task.service === service && task.from !== null)

const isRunning = (swarm, service) =>
  listRuns(swarm, service).some(({ to, isBadVersion }) => to === null && !isBadVersion)

/** A client without its server runs for a moment, again and again. */
export const isSteady = (swarm, service) =>
  listRuns(swarm, service).some(
    ({ from, to, isBadVersion }) => to === null && !isBadVersion && swarm.simulator.world.now - from > MINUTE_MS,
  )

export function continueCopy(swarm, change) {
  const copy = swarm.copy()
  change(copy)
  copy.pass(5 * MINUTE_MS)
  return copy
}

/** A command must not leave down a service that was running. A warning about a new image counts only if that image fails. */
export function judgeOutage(swarm, remedy) {
  if (!changesSwarm(remedy.command)) return []
  const after = continueCopy(swarm, copy => applyCommand(copy, remedy.command))
  return after.services().flatMap(({ Spec: { Name, TaskTemplate } }) => {
    if (
      !isRunning(swarm, Name) ||
      isRunning(after, Name) ||
      !isSteady(
        continueCopy(swarm, () => {}),
        Name,
      )
    )
      return []
    const sentences = formatRemedy(remedy).split('. ')
    const warnings = sentences.filter(
      one => one.includes(Name) && /stays? down|may fail too|failing tasks may|which does not run/.test(one),
    )
    const isWarned = warnings.some(one => !one.includes('if it fails') || isBadVersion(TaskTemplate))
    return isWarned ? [] : `${Name} stays down after: ${formatRemedy(remedy)}: ${remedy.command}`
  })
}

/** A rollback without "if" must lead to a version that runs. No step before any rollback may overwrite a good previous spec. */
export function judgeRollbackResult(swarm, remedy, steps, count) {
  const [, service] = /^docker service rollback (\w+)/.exec(remedy.command) ?? []
  if (service === undefined) return []
  const isCertain = !/\bif\b/i.test(remedy.instruction)
  count(`rollback ${isCertain ? 'without' : 'with'} if`)
  const read = one => one.call('GET', `/services/${service}`).value
  const after = continueCopy(swarm, copy => runCommands(copy, [...steps, remedy]))
  const { TaskTemplate, Mode } = read(after).Spec
  const isDown = Mode.Replicated?.Replicas !== 0 && !isSteady(after, service)
  const isSpoilt = isBadVersion(TaskTemplate) && !isBadVersion(read(swarm).PreviousSpec.TaskTemplate)
  return isSpoilt || (isCertain && isDown) ? [`${service} does not run after: ${formatRemedy(remedy)}`] : []
}

/** The operations that Enter starts for a fix, or that a user starts for its sentence about a label. */
function listOperations(swarm, remedy) {
  const labelled = remedy.command === '' && findNodeToLabel(remedy.instruction)
  if (labelled) return [{ kind: 'label-node', nodeId: swarm.idOf(labelled), name: labelled, set: LABELS, unset: [] }]
  const action = findRemedyAction(remedy)
  if (action?.kind !== 'update') return action?.operations ?? []
  if (!changesSwarm(remedy.command)) return []
  const readSpec = one => one.call('GET', `/services/${action.serviceId}`).value.Spec
  const edited = swarm.copy()
  applyCommand(edited, remedy.command)
  const target = { serviceId: action.serviceId, name: readSpec(swarm).Name }
  return [createEditOperation(target, readSpec(swarm), { spec: readSpec(edited), flags: null }, { image: '' })]
}

const listNewRuns = (before, after, service) =>
  listRuns(after, service).filter(({ from }) => from > before.simulator.world.now)

const hasMoved = (before, after, service) =>
  listNewRuns(before, after, service).some(({ slot, node }) => node !== readSlot(before, service, slot).last)

/** For each kind of red note, whether it has come true for a service. */
const COMES_TRUE = {
  'stays-down': (_, after, service) => !isRunning(after, service),
  'data-left': (before, after, service) =>
    listNewRuns(before, after, service).some(({ slot, node }) =>
      readSlot(before, service, slot).runs.some(run => run.node !== node),
    ),
  'port-moves': hasMoved,
  'shared-writes': (_, after, service) => {
    const places = listRuns(after, service).flatMap(({ to, node, volume }) => (to === null ? `${node} ${volume}` : []))
    return new Set(places).size < places.length
  },
  failing: (before, after, service) => listNewRuns(before, after, service).every(task => task.isBadVersion),
  'update-fails': (_, after, service) =>
    /paused|^rollback/.test(after.call('GET', `/services/${service}`).value.UpdateStatus?.State),
}

/** These only describe the change itself, or the managers. The tests of the quorum judge those. */
const FACTS = ['removal', 'history-deleted', 'data-abandoned', 'no-spare-manager', 'old-entry']

/** Each red note of the confirmation must come true, unless it says "may" or "unless". `count` gets the kinds of the judged notes. */
export function judgeRedNotes(swarm, cluster, remedy, count) {
  const operations = listOperations(swarm, remedy)
  if (operations.length === 0) return []
  count('confirmation of a first fix')
  const action = operations.length === 1 ? operations[0] : createSequence(operations)
  const { risks } = addPlanToQuestion(createQuestion(action, cluster), rehearseOn(swarm, operations), cluster)
  const promises = risks.filter(
    risk => isRed(risk) && !/\b(?:may|unless)\b/.test(risk.text) && !FACTS.includes(risk.kind),
  )
  if (promises.length === 0) return []
  const after = continueCopy(swarm, copy => {
    for (const operation of operations) carryOut(copy, operation)
  })
  return promises.flatMap(({ kind, subjects, text }) => {
    assert.ok(kind in COMES_TRUE, `${kind} needs a rule: ${text}`)
    count(`red note ${kind}`)
    const isTrue = subjects.every(({ name }) => COMES_TRUE[kind](swarm, after, name))
    return isTrue ? [] : `"${text}" does not come true after: ${remedy.instruction}`
  })
}
