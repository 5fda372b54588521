/*
 * Follows each fix of the doctor, and then force-updates every service, as a panel or a pipeline would. The same updates
 * without the fix are the control. The judge reads only the simulator's world.
 */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { MINUTE_MS } from '../../../source/basics/time-units.ts'
import { findRemedies } from '../../../source/operations/remedies/find-remedies.ts'
import { diagnoseWithMaintenance } from '../../../source/operations/remedies/judge-cluster.ts'
import { createSimulator } from '../../../source/simulator/simulator.ts'
import { EMPTY_CONTEXT } from '../../../source/swarm/doctor/diagnose.ts'
import { clusterOf } from '../../helpers/builders/cluster.ts'
import { applyCommand, changesSwarm } from '../../helpers/operations/apply-command.ts'
import { PANEL_SERVICES, panelSwarm } from '../../helpers/operations/panel-swarm.ts'
import { readingOf } from '../../helpers/planning-builders.ts'
import { driveSwarm } from '../../helpers/simulated-swarm.ts'
import { startScenario } from '../../helpers/simulator/scenario-run.ts'

const SEEDS = [1, 2, 3]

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

/** Returns harms such as `db data`. */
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
    const unwarned = played.flatMap(({ fix, harms }) =>
      harms.filter(harm => ![...anyway, ...listWarnedHarms(fix)].includes(harm)).map(harm => `${fix.command}: ${harm}`),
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
