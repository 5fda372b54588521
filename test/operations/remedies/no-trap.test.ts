/*
 * Follows each fix of the doctor on a copy of the swarm. A copy without the fix is the control. The judges read only the
 * simulator's world.
 */

import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { MINUTE_MS } from '../../../source/basics/time-units.ts'
import { findRemedies } from '../../../source/operations/remedies/find-remedies.ts'
import { diagnoseWithMaintenance, judgeCluster } from '../../../source/operations/remedies/judge-cluster.ts'
import { formatRemedy } from '../../../source/operations/remedies/remedy.ts'
import { findRisks } from '../../../source/operations/risks/find-risks.ts'
import { createSimulator } from '../../../source/simulator/simulator.ts'
import { EMPTY_CONTEXT } from '../../../source/swarm/doctor/diagnose.ts'
import { clusterOf } from '../../helpers/builders/cluster.ts'
import { applyCommand, changesSwarm } from '../../helpers/operations/apply-command.ts'
import { PANEL_SERVICES, panelSwarm } from '../../helpers/operations/panel-swarm.ts'
import { readingOf } from '../../helpers/planning-builders.ts'
import { HAS_USUAL_CASES, SEED, seeded } from '../../helpers/properties.ts'
import { driveSwarm } from '../../helpers/simulated-swarm.ts'
import { startScenario } from '../../helpers/simulator/scenario-run.ts'
import { listStepsBefore, listWaysToFollow } from './follow-advice.ts'
import {
  findRequiredProblem,
  hasDoubtfulReport,
  judgeDataAdvice,
  judgeStep,
  listHarms,
  listPinnedNodes,
  readSlot,
} from './judge-advice.ts'
import { judgeOutage, judgeRedNotes, judgeRollbackResult } from './judge-first-fix.ts'
import { judgeNextSteps, judgeWayBack } from './judge-way-on.ts'
import { listViews, playStory, story, storyOfDeploy, storyOfMove } from './play-past.ts'

const SEEDS = [SEED, SEED + 1, SEED + 2]

const SWARMS = {
  'home-lab': seed => startScenario('home-lab', seed).simulator.world,
  'real-stacks': seed => startScenario('real-stacks', seed).simulator.world,
  'the swarm of a panel': seed => panelSwarm(PANEL_SERVICES, { seed }).simulator.world,
}

const copyWorld = world => driveSwarm(createSimulator(structuredClone(world)), Object.keys(world.machines)[0])

/** The fixes with a command, in the order in which the doctor shows them. */
function listFixes(world) {
  const cluster = clusterOf(readingOf(copyWorld(world)))
  return diagnoseWithMaintenance(cluster, EMPTY_CONTEXT).flatMap(finding =>
    finding.subjects
      .flatMap(subject => findRemedies(finding, subject, cluster))
      .filter(({ command }) => changesSwarm(command))
      .map(remedy => ({ ...remedy, finding: finding.kind })),
  )
}

const listNodeIds = (world, serviceId) =>
  Object.values(world.swarms.s0.tasks)
    .filter(task => task.serviceId === serviceId && task.status.state === 'running')
    .map(({ nodeId }) => nodeId)

const isLocalData = ({ Type, Source, ReadOnly, VolumeOptions }) =>
  !ReadOnly && (Type === 'bind' ? !Source.endsWith('.sock') : Type === 'volume' && !VolumeOptions?.DriverConfig)

/** Force-updates every service after the fixes, as a panel or a pipeline would. Returns harms such as `db data`. */
function play(world, fixes) {
  const swarm = copyWorld(world)
  for (const { command } of fixes) applyCommand(swarm, command)
  swarm.pass(2 * MINUTE_MS)
  for (const { ID, Version, Spec } of swarm.services()) {
    const forced = { ...Spec, TaskTemplate: { ...Spec.TaskTemplate, ForceUpdate: 100 } }
    assert.equal(swarm.call('POST', `/services/${ID}/update?version=${Version.Index}`, forced).status, 200)
  }
  swarm.pass(10 * MINUTE_MS)
  return Object.values(world.swarms.s0.services).flatMap(({ id, spec }) => {
    const [before, after] = [listNodeIds(world, id), listNodeIds(swarm.simulator.world, id)]
    if (before.every(nodeId => after.includes(nodeId))) return []
    const harms = {
      down: after.length === 0,
      data: spec.TaskTemplate.ContainerSpec.Mounts?.some(isLocalData),
      port: spec.EndpointSpec?.Ports?.some(({ PublishMode }) => PublishMode === 'host'),
    }
    return Object.keys(harms).flatMap(harm => (harms[harm] ? `${spec.Name} ${harm}` : []))
  })
}

/** Whether the service starts on another node if its own take no tasks. Then any update may move it, without a fix too. */
function canMove(world, name) {
  const swarm = copyWorld(world)
  const { ID } = swarm.call('GET', `/services/${name}`).value
  const before = listNodeIds(world, ID)
  for (const nodeId of before) swarm.changeNode(nodeId, { Availability: 'drain' })
  swarm.pass(5 * MINUTE_MS)
  return listNodeIds(swarm.simulator.world, ID).some(nodeId => !before.includes(nodeId))
}

const WARNS_OF = {
  'stays-down': ['down'],
  'may-stay-down': ['down'],
  'data-left': ['data'],
  'port-moves': ['port'],
  untied: ['data', 'port'],
}

const listWarnedHarms = ({ risks }) =>
  risks.flatMap(({ kind, subjects }) => subjects.flatMap(({ name }) => WARNS_OF[kind]?.map(harm => `${name} ${harm}`)))

for (const [name, createWorld] of Object.entries(SWARMS)) {
  test(`no fix on ${name} adds a harm without a warning`, t => {
    const worlds = SEEDS.map(createWorld)
    // Any fix changes Swarm's later choices, so a harm of one control counts for all seeds.
    const anyway = worlds.flatMap(world => play(world, []))
    const played = worlds.flatMap(world => listFixes(world).map(fix => ({ fix, harms: play(world, [fix]) })))
    const isChance = harm => !harm.endsWith(' down') && canMove(worlds[0], harm.split(' ')[0])
    const unwarned = played.flatMap(({ fix, harms }) =>
      harms
        .filter(harm => ![...anyway, ...listWarnedHarms(fix)].includes(harm) && !isChance(harm))
        .map(harm => `${fix.command}: ${harm}`),
    )
    t.diagnostic(`${played.length} fixes; harms of the control: ${[...new Set(anyway)].join(', ') || 'none'}`)
    assert.ok(played.length >= SEEDS.length)
    assert.deepEqual(unwarned, [])
  })
}

test('a promotion alone harms the services of a panel, and all steps of its tip do not', () => {
  for (const world of SEEDS.map(SWARMS['the swarm of a panel'])) {
    const steps = listFixes(world).filter(({ finding }) => finding === 'single-manager')
    assert.ok(play(world, steps.slice(-1)).includes('proxy port'))
    assert.deepEqual(play(world, steps), [])
  }
})

/** The services with one replica and a volume. */
const listDatabases = swarm =>
  swarm.services().filter(({ Spec }) => Spec.TaskTemplate.ContainerSpec.Mounts && Spec.Mode.Replicated.Replicas <= 1)

function judgeData(swarm, cluster, count) {
  const findings = diagnoseWithMaintenance(cluster, EMPTY_CONTEXT)
  const { advice } = judgeCluster(cluster)
  return listDatabases(swarm).flatMap(({ Spec: { Name, Mode, TaskTemplate } }) => {
    if (Mode.Replicated.Replicas === 0) return []
    const isDataLeft = ({ kind, subjects }) => kind === 'data-left' && subjects[0].name === `${Name}.1`
    const [found, missing] = [advice.find(isDataLeft), findings.find(isDataLeft)?.missing[0]]
    if (found) count(`evidence ${missing.evidence}`)
    const workers = swarm.nodes().flatMap(node => (node.Spec.Role === 'manager' ? [] : node.Description.Hostname))
    const isAllowed = node => swarm.hasNode(node) && (!TaskTemplate.Placement.Constraints || workers.includes(node))
    const required = findRequiredProblem(swarm, Name, isAllowed)
    const hasConstraint = JSON.stringify(found?.steps ?? []).includes('--constraint-add')
    const isReported = found?.severity === 'degraded' && (hasConstraint || required !== 'constraint')
    if (required !== null) count(`required ${required}`)
    const isExcused = required !== null && !isReported && hasDoubtfulReport(swarm, Name)
    if (isExcused) count('exception: a node has reported its tasks again')
    const isMissed = required !== null && !isReported && !isExcused
    // A stop deletes the task that shows how long it has worked. `judgeRemedies` still requires a warning.
    const isStored = swarm.log.stops.get(Name)?.nodes.includes(missing?.dataNode.node.hostname)
    const wrong = found ? judgeDataAdvice(swarm, Name, missing, found) : []
    if (isStored && wrong.length > 0) count('exception: the node of a stop has less work')
    const faults = [...(isStored ? [] : wrong), ...(isMissed ? [`no ${required}`] : [])]
    return faults.map(fault => `${Name}: ${fault}`)
  })
}

/** The constraint that a confirmation offers must not lead to a volume with less work either, unless its risk says so. */
function judgeConfirmations(swarm, cluster) {
  return listDatabases(swarm).flatMap(({ ID: serviceId, Spec: { Name: name } }) => {
    const { hasLessWork, runs } = readSlot(swarm, name)
    const last = runs.findLast(({ isBadVersion }) => !isBadVersion)?.node
    const operations = [{ kind: 'force-update' }, { kind: 'roll-back' }, { kind: 'scale', replicas: 1 }]
    return operations
      .flatMap(operation => findRisks([{ ...operation, serviceId, name }], cluster))
      .filter(({ text }) => !text.includes('what it has written'))
      .flatMap(({ remedy }) => listPinnedNodes(remedy?.command ?? ''))
      .filter(node => node !== runs.at(-1)?.node && hasLessWork(node, last))
      .map(node => `${name}: a confirmation has a constraint to ${node}, but ${last} has more work`)
  })
}

/** The label of a tip moves nothing until the labelled node is away. */
const drainLabelledNode = swarm => swarm.hasNode('node2') && swarm.changeNode('node2', { Availability: 'drain' })

/** The fixes of `status`, and those of a dashboard that has watched the last deploy. */
function listOffers(swarm, cluster) {
  const views = listViews(swarm, cluster)
  return diagnoseWithMaintenance(cluster, EMPTY_CONTEXT).flatMap(finding =>
    finding.subjects.flatMap(subject => {
      const lists = views.map(view => findRemedies(finding, subject, view))
      return [...new Map(lists.map(list => [list.map(formatRemedy).join(), list])).values()].flatMap(list =>
        list.map((remedy, index) => ({
          finding,
          remedy,
          before: list.slice(0, index),
          subject: subject.name.split('.')[0],
        })),
      )
    }),
  )
}

const judgeRollbacks = (swarm, cluster, count) =>
  listOffers(swarm, cluster).flatMap(({ remedy, before }) => {
    for (const [, words] of remedy.instruction.matchAll(/^(Return to|First find out why|Resume it if)/g)) count(words)
    return judgeRollbackResult(swarm, remedy, listStepsBefore(remedy, before), count)
  })

/** The first fix of each finding, apart from those that only look. */
function judgeFirstFixes(swarm, cluster, count) {
  const isChange = ({ effect }) => effect !== 'look'
  const firsts = listOffers(swarm, cluster).filter(({ remedy, before }) => isChange(remedy) && !before.some(isChange))
  return [
    ...new Map(firsts.map(offer => [`${offer.remedy.instruction} ${offer.remedy.command}`, offer])).values(),
  ].flatMap(({ finding, remedy }) =>
    [...judgeOutage(swarm, remedy), ...judgeRedNotes(swarm, cluster, remedy, count)].map(
      fault => `${finding.kind}: ${fault}`,
    ),
  )
}

function judgeRemedies(swarm, cluster, count) {
  const harmsAnyway = listHarms(swarm)
  return listOffers(swarm, cluster).flatMap(({ finding: { kind, severity }, remedy, before, subject }) =>
    listWaysToFollow(remedy, subject, listStepsBefore(remedy, before)).flatMap(follow => {
      count(changesSwarm(remedy.command) ? `command for ${kind}` : `sentence: ${remedy.effect}`)
      const text = [...(remedy.instruction.startsWith('Then') ? before : listStepsBefore(remedy, before)), remedy]
        .map(formatRemedy)
        .join('. ')
      const followAndDrain = copy => {
        follow(copy)
        drainLabelledNode(copy)
      }
      const isLabelTip = severity === 'advice' && text.includes('the label')
      const later = isLabelTip ? judgeStep(swarm, followAndDrain, text, listHarms(swarm, drainLabelledNode)) : []
      const faults = [
        ...judgeStep(swarm, follow, text, harmsAnyway),
        ...later.filter(fault => fault.startsWith('store')),
      ]
      return faults.map(fault => `${kind}: ${fault}`)
    }),
  )
}

/**
 * Plays each story, and asserts that `judge` finds no fault. `minimums`: how often the usual stories must reach each case that
 * the judges count. A judge that no story reaches would pass anything.
 */
function judgeStories(t, stories, judge, minimums) {
  const counts = new Map()
  const count = name => counts.set(name, (counts.get(name) ?? 0) + 1)
  const faults = stories.flatMap((input, index) => {
    const swarm = playStory(input)
    if (input.retry) count(`second try: ${input.retry.kind}`)
    if (input.lastDeploy) count(`deploy: ${input.lastDeploy.kind}`)
    return judge(swarm, clusterOf(readingOf(swarm)), count).map(fault => `swarm ${index}: ${fault}`)
  })
  for (const [name, times] of [...counts].toSorted()) t.diagnostic(`${name}: ${times}`)
  assert.deepEqual([...new Set(faults)], [])
  const tooRare = Object.keys(minimums).filter(name => (counts.get(name) ?? 0) < minimums[name])
  if (HAS_USUAL_CASES) assert.deepEqual(tooRare, [])
}

test('on swarms with a random past, advice names the true place of the data, and no step harms without saying so', async t => {
  const judge = (...input) =>
    [judgeData, judgeConfirmations, judgeRemedies, judgeFirstFixes, judgeRollbacks].flatMap(judgeOne =>
      judgeOne(...input),
    )
  judgeStories(t, await fc.sample(story, seeded(200)), judge, {
    'confirmation of a first fix': 200,
    'sentence: bring-back': 40,
    'sentence: run-elsewhere': 100,
    'sentence: tie': 40,
    'command for data-left': 8,
    'command for no-spare-node': 10,
    'command for pending': 60,
    'command for single-manager': 15,
    'command for update-blocked': 15,
    'command for update-paused': 20,
  })
})

test('after a deploy or a second change, a failing slot has a next step, no step harms without saying so, and a good rollback is kept', async t => {
  const judge = (...input) =>
    [judgeRemedies, judgeFirstFixes, judgeRollbacks, judgeNextSteps, judgeWayBack].flatMap(judgeOne =>
      judgeOne(...input),
    )
  judgeStories(t, await fc.sample(storyOfDeploy, seeded(100)), judge, {
    'rollback without if': 10,
    'rollback with if': 10,
    'Return to': 4,
    'First find out why': 1,
    'Resume it if': 2,
    'failing slot': 60,
    'good rollback': 20,
  })
})

test('a service that has just left its data is a problem, after a random past too', async t => {
  const judge = (...input) => [...judgeData(...input), ...judgeConfirmations(...input)]
  judgeStories(t, await fc.sample(storyOfMove, seeded(150)), judge, {
    'required constraint': 30,
    'required problem': 10,
    'evidence home': 50,
    'evidence left': 5,
    'evidence visited': 10,
  })
})
