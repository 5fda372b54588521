import assert from 'node:assert/strict'
import { test } from 'node:test'
import { judgePlan } from '../../../source/operations/commands/command-plan.ts'
import { colourOf } from '../../../source/operations/consequences/consequence.ts'
import { planRequests, printPlan, withContainer, withTaskSettings } from '../../helpers/operations/command-plans.ts'
import { forceUpdate, onNode } from '../../helpers/planning-builders.ts'
import { serviceSpec, simulatedSwarm } from '../../helpers/simulated-swarm.ts'
import { askWithPlan } from '../risks/play-confirmation.ts'

const LOCAL = { Type: 'volume', Source: 'data', Target: '/var/lib/postgresql/data' }
const SHARE = { ...LOCAL, VolumeOptions: { DriverConfig: { Options: { type: 'nfs', o: 'addr=nas', device: ':/a' } } } }
const NOTE =
  'db: if a task needs over a minute to stop, Swarm starts the next one anyway, and both write to the same data'

function swarmWith(mount, seconds, workers, options) {
  const swarm = simulatedSwarm({ managers: 1, workers })
  const container = { Image: 'postgres:17', Mounts: [mount], StopGracePeriod: seconds * 1e9 }
  swarm.create(withContainer(container)(serviceSpec('db', options)))
  swarm.pass(60_000)
  return swarm
}

function assertNote(swarm, operation, command, hasNote) {
  const notes = askWithPlan(swarm, operation).risks.filter(({ kind }) => kind === 'slow-stop')
  assert.deepEqual(
    notes.map(risk => `${colourOf(risk)} ${risk.text.replace(/ \(.*/, '')}`),
    hasNote ? [`yellow ${NOTE}`] : [],
  )
  const plan = planRequests(swarm, command)
  assert.equal(printPlan(plan).includes(NOTE), hasNote, printPlan(plan))
  if (hasNote) assert.equal(judgePlan(plan), 'changes')
}

for (const [what, mount, seconds, options, hasNote] of [
  ['a grace period of over a minute', LOCAL, 61, {}, true],
  ['a grace period of a minute', LOCAL, 60, {}, false],
  ['a limit of one task per node', LOCAL, 180, { maxReplicasPerNode: 1 }, true],
  ['a read-only volume', { ...LOCAL, ReadOnly: true }, 180, {}, false],
  ['a volume for each task', { ...LOCAL, Source: '{{.Task.ID}}' }, 180, {}, false],
  ['replicas that already write to one share', SHARE, 180, { replicas: 2 }, false],
  ['a share for each slot', { ...SHARE, Source: 'data-{{.Task.Slot}}' }, 180, { replicas: 2 }, true],
])
  test(`an update with ${what} gets ${hasNote ? 'a' : 'no'} note`, () => {
    const swarm = swarmWith(mount, seconds, 0, options)
    const force = ({ changeService }) => changeService('db', withTaskSettings({ ForceUpdate: 1 }))
    assertNote(swarm, forceUpdate(swarm, 'db'), force, hasNote)
  })

for (const [what, mount, seconds, hasNote] of [
  ['a share', SHARE, 180, true],
  ['a share and a short grace period', SHARE, 30, false],
  ['a local volume', LOCAL, 180, false],
])
  test(`a drain with ${what} gets ${hasNote ? 'a' : 'no'} note`, () => {
    const swarm = swarmWith(mount, seconds, 2)
    const node = swarm.nodes().find(({ ID }) => ID === swarm.tasks('db')[0].NodeID).Description.Hostname
    const drain = ({ changeNode }) => changeNode(node, { Availability: 'drain' })
    assertNote(swarm, onNode(swarm, 'drain', node), drain, hasNote)
  })

test('start-first with a share for each slot is harmful, however fast the tasks stop', () => {
  const options = { replicas: 2, update: { Order: 'start-first' } }
  const swarm = swarmWith({ ...SHARE, Source: 'data-{{.Task.Slot}}' }, 10, 1, options)
  const plan = planRequests(swarm, ({ changeService }) => changeService('db', withTaskSettings({ ForceUpdate: 1 })))
  assert.match(printPlan(plan), /^✗ db: two tasks may write to the same data.*^Harmful/ms)
})
