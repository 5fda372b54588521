import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { judgePlan } from '../../../../source/operations/commands/command-plan.ts'
import { judgeCluster } from '../../../../source/operations/remedies/judge-cluster.ts'
import { findOldVolume } from '../../../../source/swarm/cluster/data/volume-options.ts'
import { readService } from '../../../../source/swarm/snapshot/service.ts'
import { planRequests, printPlan, withContainer } from '../../../helpers/operations/command-plans.ts'
import { serviceSpec, simulatedSwarm } from '../../../helpers/simulated-swarm.ts'
import { setImageBehaviour } from '../../../helpers/simulator/ending-services.ts'
import { askWithPlan, editService, readCluster } from '../../../operations/risks/play-confirmation.ts'

const OLD = { type: 'nfs', o: 'addr=192.0.2.10,rw', device: ':/media' }
const NEW = { ...OLD, o: 'addr=192.0.2.20,rw' }
const mount = (Options, more = {}) => ({
  Mounts: [
    { Type: 'volume', Source: 'media', Target: '/media', VolumeOptions: { DriverConfig: { Options } }, ...more },
  ],
})
const specWith = container => withContainer(container)(serviceSpec('files', { image: 'files:1' }))

function swarmWith(container) {
  const swarm = simulatedSwarm({ managers: 1, workers: 0 })
  swarm.create(specWith(container))
  swarm.pass(60_000)
  return swarm
}

describe('new options of a volume', () => {
  const WARNING = 'files: nodes that have the volume media keep its old options: give it a new name'
  const planChange = (swarm, after) =>
    planRequests(swarm, ({ changeService }) => changeService('files', withContainer(after)))

  for (const [what, before, after, isWarned] of [
    ['another server', mount(OLD), mount(NEW), true],
    ['a share for a local volume', mount({}), mount(NEW), true],
    ['a read-only mount', mount(OLD, { ReadOnly: true }), mount(NEW, { ReadOnly: true }), true],
    ['a new name', mount(OLD), mount(NEW, { Source: 'media-2' }), false],
    ['the same options in a new mount', mount(OLD), mount(OLD, { ReadOnly: true }), false],
    ['a volume without a name', mount(OLD, { Source: '' }), mount(NEW, { Source: '' }), false],
    ['a volume for each task', mount(OLD, { Source: '{{.Task.ID}}' }), mount(NEW, { Source: '{{.Task.ID}}' }), false],
  ])
    test(`${what}: ${isWarned ? 'a' : 'no'} warning`, () => {
      const swarm = swarmWith(before)
      const plan = planChange(swarm, after)
      assert.deepEqual([judgePlan(plan), printPlan(plan).includes(`! ${WARNING}`)], ['changes', isWarned])
      const { risks } = askWithPlan(
        swarm,
        editService(swarm, 'files', task => Object.assign(task.ContainerSpec, after)),
      )
      assert.equal(
        risks.some(({ text }) => text === WARNING),
        isWarned,
      )
    })

  test('have plain names, and the return to the old ones gets no warning', () => {
    const swarm = swarmWith(mount(OLD))
    const changed = mount({ ...NEW, device: ':/new' })
    const { fields } = planChange(swarm, changed).objects[0]
    assert.deepEqual(fields.map(({ name }) => name).sort(), [
      'mount /media volume device',
      'mount /media volume options',
    ])
    swarm.changeService('files', withContainer(changed))
    swarm.pass(60_000)
    assert.doesNotMatch(printPlan(planChange(swarm, mount(OLD))), /old options/)
  })
})

const failed = (device, rest) =>
  `failed to mount local volume: mount ${device}:/var/lib/docker/volumes/media/_data${rest}`
const NFS_ERROR = failed(':/media', ', data: addr=192.0.2.10: no route to host')

describe('the error of a mount', () => {
  const SMB_ERROR = failed('//192.0.2.10/media', ', data: vers=3.0: host is down')
  const BIND_ERROR = failed('/srv/old', ', flags: 0x1000: no such file or directory')
  for (const [error, options, expected] of [
    [NFS_ERROR, NEW, '192.0.2.10'],
    [NFS_ERROR, { ...OLD, device: ':/export/media' }, '/media'],
    [NFS_ERROR, OLD, undefined],
    [NFS_ERROR, { ...OLD, device: ':/media/' }, undefined],
    [NFS_ERROR, { ...OLD, o: 'addr=nas.example.com' }, undefined],
    [NFS_ERROR, { ...OLD, device: ':/{{.Service.Name}}' }, undefined],
    [NFS_ERROR, {}, undefined],
    [SMB_ERROR, { type: 'cifs', device: '//192.0.2.20/media' }, '192.0.2.10'],
    [SMB_ERROR, { type: 'cifs', device: '//nas/media' }, undefined],
    [BIND_ERROR, { o: 'bind', device: '/srv/new' }, '/srv/old'],
    [BIND_ERROR, { o: 'bind', device: '/srv/old' }, undefined],
  ])
    test(`${error.slice(30)} with ${JSON.stringify(options)} shows ${expected ?? 'no old option'}`, () => {
      assert.equal(findOldVolume(error, readService({ Spec: specWith(mount(options)) }))?.value, expected)
    })

  function adviseAfter(change) {
    const swarm = swarmWith(mount(OLD))
    setImageBehaviour(swarm, 'files:1', { prepareError: NFS_ERROR })
    swarm.changeService('files', withContainer(change))
    swarm.pass(120_000)
    return JSON.stringify(judgeCluster(readCluster(swarm)).advice)
  }

  test('with the old address gets a new name as its fix, and no rollback', () => {
    const advice = adviseAfter(mount(NEW))
    assert.match(advice, /node1 keeps the old options of the volume media: the service no longer has 192\.0\.2\.10/)
    assert.match(advice, /Give the volume a new name/)
    assert.doesNotMatch(advice, /roll.?back|roll it back|Check that the server runs/i)
  })

  test('with the present address keeps its own fixes, and gets no rollback to the same mount', () => {
    const advice = adviseAfter({ Env: ['A=1'] })
    assert.match(advice, /can't reach the file server 192\.0\.2\.10/)
    assert.doesNotMatch(advice, /docker service rollback/)
  })
})
