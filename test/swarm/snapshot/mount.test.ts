import assert from 'node:assert/strict'
import { test } from 'node:test'
import { findNodeLocalMounts } from '../../../source/swarm/cluster/data/local-data.ts'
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

test('a path at or below one of the shared paths is shared', () => {
  const read = (mount: ReturnType<typeof bind>) => readMounts([mount], ['/srv/other', '/mnt/nfs/'])[0]?.dataAfterMove
  for (const path of ['/mnt/nfs', '/mnt/nfs/', '/mnt/nfs/cloud', '/mnt//nfs/site.conf'])
    assert.equal(read(bind(path)), 'shared', path)
  assert.equal(read(readOnly(bind('/mnt/nfs/cloud'))), 'shared')
  assert.equal(read(volume('db', { type: 'none', o: 'bind', device: '/mnt/nfs/db' })), 'shared')
  for (const path of ['/mnt/nfs2', '/mnt', '/mnt/nfs/../local']) assert.equal(read(bind(path)), 'path', path)
})
