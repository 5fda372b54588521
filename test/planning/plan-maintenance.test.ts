import assert from 'node:assert/strict'
import { test } from 'node:test'
import { formatMaintenanceShortage } from '../../source/operations/maintenance/maintenance-plan.ts'
import { planMaintenance } from '../../source/planning/plan-maintenance.ts'
import { serviceSpec, simulatedSwarm } from '../helpers/simulated-swarm.ts'
import { readInFull } from '../helpers/simulator/simulated-reader.ts'

const PINNED = { Placement: { Constraints: ['node.hostname==node4'] } }
const START_FIRST = { replicas: 2, update: { Order: 'start-first', Parallelism: 1 } }

for (const [name, settings, template, manner, expected] of [
  ['three replicas', { replicas: 3 }, {}, 'plain', /^web will have too few tasks \(2\/3\) for \d+ s$/],
  ['one replica', { replicas: 1 }, {}, 'plain', /^web will be down for \d+ s$/],
  ['a pinned task', { replicas: 1 }, PINNED, 'plain', /^web will be down for \d\d s, plus the work on node4$/],
  ['a global service', { replicas: 'global' }, {}, 'plain', /^$/],
  ['a global service on one node', { replicas: 'global' }, PINNED, 'plain', /down for \d+ s, plus the work on node4$/],
  ['no restarts', { replicas: 2 }, { RestartPolicy: { Condition: 'none' } }, 'plain', /down, and will not recover$/],
  ['start-first, drained plainly', START_FIRST, {}, 'plain', /too few tasks \(1\/2\)/],
  ['start-first, drained gracefully', START_FIRST, {}, 'graceful', /^$/],
]) {
  test(`the plan of all nodes for ${name}`, () => {
    const swarm = simulatedSwarm()
    const spec = serviceSpec('web', settings)
    swarm.create({ ...spec, TaskTemplate: { ...spec.TaskTemplate, ...template } })
    swarm.pass(120_000)
    const nodes = swarm.nodes().map(node => ({ nodeId: node.ID, name: node.Description.Hostname }))
    const { shortages, untriedCount } = planMaintenance(readInFull(swarm), { manner, nodes })
    assert.match(shortages.map(formatMaintenanceShortage).join('\n'), expected)
    assert.equal(untriedCount, 0)
  })
}
