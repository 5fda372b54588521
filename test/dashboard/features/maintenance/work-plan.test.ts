import assert from 'node:assert/strict'
import { test } from 'node:test'
import { listWorkPlanLines } from '../../../../source/dashboard/screens/maintenance/work-text.ts'
import { withContainer } from '../../../helpers/operations/command-plans.ts'
import { serviceSpec } from '../../../helpers/simulated-swarm.ts'
import { createWorld, propose, screenOf } from './work-world.ts'

const readPlan = ({ app: { state } }) =>
  listWorkPlanLines(state, state.swarm.maintenance.run).map(({ weight, text }) => `${weight} ${text}`)

/** The last node of the maintenance has the data of `cache`. */
function proposeWithData(statuses) {
  const world = createWorld({ statuses })
  const others = world.swarm.nodes().flatMap(({ Description: { Hostname } }) => (Hostname === 'node5' ? [] : Hostname))
  for (const name of others) world.swarm.changeNode(name, { Availability: 'pause' })
  const Mounts = [{ Type: 'volume', Source: 'cache', Target: '/data' }]
  world.swarm.create(withContainer({ Mounts })(serviceSpec('cache')))
  world.swarm.pass(60_000)
  for (const name of others) world.swarm.changeNode(name, { Availability: 'active' })
  return propose(world.open(), 'node4 node5 -- sudo true').pass(2)
}

test('the plan begins with the failed checks of all nodes, the worst first', () => {
  const session = proposeWithData({ node4: { sudo: 'fails' } })
  const [first, second] = readPlan(session)
  assert.match(first, /^danger cache starts empty/)
  assert.match(second, /^warning "sudo -n true" fails on node4/)
  assert.match(screenOf(session), /─ Plan ─.*\n│ ✗ cache starts empty/)
})

test('the plan of a maintenance that has begun has no checks', () => {
  const session = proposeWithData({}).press('enter').pass(1).press('y').pass(1)
  assert.equal(session.phase, 'going')
  assert.doesNotMatch(readPlan(session).join('\n'), /cache/)
})
