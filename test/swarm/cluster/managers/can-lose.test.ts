import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { stateOf } from '../../../helpers/builders/state.ts'
import { readingOf } from '../../../helpers/planning-builders.ts'
import { HAS_USUAL_CASES, seeded } from '../../../helpers/properties.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'
import { driveSwarm } from '../../../helpers/simulated-swarm.ts'
import { members, type SwarmMembership } from '../../../helpers/simulator/membership.ts'

const MACHINES = ['node1', 'node2', 'node3', 'node4', 'node5', 'node6', 'node7']
/** Long enough for any election, and for nodes to go Down. */
const SETTLING_SECONDS = 240

type Change = (swarm: SwarmMembership, machine: string, via: string) => unknown

const joinAs =
  (role: 'manager' | 'worker'): Change =>
  (swarm, machine, via) =>
    swarm.join(machine, swarm.token(role, via), via)

const rejoinAs =
  (role: 'manager' | 'worker'): Change =>
  (swarm, machine, via) => {
    const token = swarm.token(role, via)
    swarm.leave(machine, 'force')
    swarm.wait(SETTLING_SECONDS)
    swarm.join(machine, token, findServingManager(swarm) ?? via)
  }

/** `age`: 0 for the oldest node of the machine, -1 for the newest. */
const setRole =
  (Role: string, age: 0 | -1): Change =>
  (swarm, machine, via) => {
    const node = driveSwarm(swarm.simulator, via)
      .nodes()
      .filter(({ Description }) => Description?.Hostname === machine)
      .toSorted((one, other) => Date.parse(one.CreatedAt) - Date.parse(other.CreatedAt))
      .at(age)
    if (node) swarm.ask(via, 'POST', `/nodes/${node.ID}/update?version=${node.Version.Index}`, { ...node.Spec, Role })
  }

/** The swarm may refuse any of them. */
const CHANGES = {
  'join as manager': joinAs('manager'),
  'join as worker': joinAs('worker'),
  'rejoin as manager': rejoinAs('manager'),
  'rejoin as worker': rejoinAs('worker'),
  leave: (swarm, machine) => swarm.leave(machine, 'force'),
  promote: setRole('manager', -1),
  demote: setRole('worker', -1),
  'demote the oldest entry': setRole('worker', 0),
  kill: (swarm, machine) => swarm.strike(machine, 'kill'),
  poweroff: (swarm, machine) => swarm.strike(machine, 'poweroff'),
  cut: (swarm, machine) => swarm.strike(machine, 'cut'),
} satisfies Record<string, Change>

/** A change of a machine that has failed repairs the machine instead. */
function applyChange(swarm: SwarmMembership, change: keyof typeof CHANGES, machine: string): void {
  const { power, isNetworkCut } = swarm.simulator.world.machines[machine]
  const via = findServingManager(swarm)
  if (power !== 'on') swarm.strike(machine, 'start')
  else if (isNetworkCut) swarm.strike(machine, 'heal')
  else if (via !== undefined) CHANGES[change](swarm, machine, via)
  swarm.wait(SETTLING_SECONDS)
}

/** Only managers that have a leader list the nodes. In a settled swarm, they are the ones that vote. */
const listServingManagers = ({ simulator, begin }: SwarmMembership) =>
  MACHINES.filter(
    name => simulator.world.machines[name].power === 'on' && begin('GET', '/nodes', undefined, name)()?.status === 200,
  )

const findServingManager = (swarm: SwarmMembership) => listServingManagers(swarm)[0]

const story = fc.record({
  seed: fc.nat(),
  managers: fc.constantFrom(3, 4, 5),
  changes: fc.array(fc.tuple(fc.constantFrom(...Object.keys(CHANGES)), fc.constantFrom(...MACHINES)), {
    minLength: 2,
    maxLength: 12,
  }),
  order: fc.shuffledSubarray(MACHINES, { minLength: MACHINES.length }),
})

test('a leader remains after the loss of as many managers as the screen allows, and none after one more', async () => {
  const seen = new Set<string>()
  const property = fc.property(story, ({ seed, managers, changes, order }) => {
    const swarm = members({ seed, managers, workers: 6 - managers, strangers: 1 })
    for (const [change, machine] of changes) applyChange(swarm, change, machine)
    const serving = listServingManagers(swarm)
    fc.pre(serving.length > 0)
    const reading = readingOf(driveSwarm(swarm.simulator, serving[0]))
    const [, votes, canLose] = /(\d+) of \d+ managers? · can lose (\d+)/
      .exec(frameOf(stateOf({ reading, rows: 24 })))
      .map(Number)
    const hasOldEntry = swarm.table(serving[0]).some(line => line.endsWith('down manager reachable'))
    seen.add(`${canLose}${hasOldEntry ? ' with an old entry' : ''}`)

    const voters = order.filter(name => serving.includes(name))
    for (const name of voters.slice(0, canLose)) swarm.strike(name, 'poweroff')
    swarm.wait(SETTLING_SECONDS)
    assert.equal(listServingManagers(swarm).length, votes - canLose, 'the other managers have a leader')
    swarm.strike(voters[canLose], 'poweroff')
    swarm.wait(SETTLING_SECONDS)
    assert.deepEqual(listServingManagers(swarm), [])
  })
  await fc.assert(property, seeded())
  if (!HAS_USUAL_CASES) return
  for (const kind of ['0', '1', '2', '0 with an old entry', '1 with an old entry']) assert.ok(seen.has(kind), kind)
})
