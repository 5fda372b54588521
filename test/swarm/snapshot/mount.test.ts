import assert from 'node:assert/strict'
import { test } from 'node:test'
import { findNodeLocalMounts } from '../../../source/swarm/cluster/local-data.ts'
import { readMounts } from '../../../source/swarm/snapshot/mount.ts'
import { bind, MOUNTS, readOnly, volume } from '../../helpers/builders/mounts.ts'

for (const [mount, data] of MOUNTS) {
  const { Type, Source, ReadOnly, VolumeOptions } = mount
  const words = [Type, Source, ReadOnly && 'read-only', VolumeOptions && JSON.stringify(VolumeOptions.DriverConfig)]
  test(`${words.filter(Boolean).join(' ')}: ${data}`, () => {
    assert.deepEqual(
      readMounts([mount]).map(read => read.dataAfterMove),
      [data],
    )
  })
}

test('finds the volumes and paths whose data stays on a node', () => {
  const mounts = readMounts([
    volume('dbdata'),
    volume(''),
    bind('/srv/db'),
    readOnly(bind('/srv/db.conf')),
    bind('/var/run/docker.sock'),
    volume('share', { type: 'nfs', device: ':/export' }),
  ])
  assert.deepEqual(
    findNodeLocalMounts({ mounts }).map(({ source }) => source),
    ['dbdata', '', '/srv/db'],
  )
})
