import type { ApiMount } from '../../../source/swarm/api/task.ts'
import type { DataAfterMove } from '../../../source/swarm/snapshot/mount.ts'

export const volume = (name: string, options?: Readonly<Record<string, string>>, driver = 'local'): ApiMount => ({
  Type: 'volume',
  Source: name,
  Target: '/data',
  ...(options === undefined ? {} : { VolumeOptions: { DriverConfig: { Name: driver, Options: options } } }),
})
export const bind = (path: string): ApiMount => ({ Type: 'bind', Source: path, Target: '/data' })
export const readOnly = (mount: ApiMount): ApiMount => ({ ...mount, ReadOnly: true })

/** Typical mounts, and the data that a task finds in them on another node. */
export const MOUNTS: readonly (readonly [mount: ApiMount, data: DataAfterMove])[] = [
  [volume('dbdata'), 'volume'],
  [volume('dbdata', {}, ''), 'volume'],
  [volume('dbdata', { size: '10G' }), 'volume'],
  [readOnly(volume('pages')), 'volume'],
  [volume(''), 'task-volume'],
  [readOnly(volume('')), 'none'],
  [volume('dbdata', { type: 'none', o: 'bind', device: '/srv/db' }), 'path'],
  [volume('dbdata', { type: 'ext4', device: '/srv/disk.img' }), 'path'],
  [volume('dbdata', { type: 'xfs', device: '/dev/sdb1' }), 'path'],
  [volume('cache', { type: 'tmpfs', device: 'tmpfs', o: 'size=64m' }), 'none'],
  [volume('share', { type: 'nfs', o: 'addr=10.0.0.9,rw', device: ':/export' }), 'none'],
  [volume('share', { type: 'nfs4', device: 'nas:/export' }), 'none'],
  [volume('share', { type: 'cifs', o: 'username=db', device: '//nas/db' }), 'none'],
  [volume('share', { type: 'smb3', device: '//nas/db' }), 'none'],
  [volume('share', { type: 'ceph', device: '10.0.0.9:6789:/' }), 'none'],
  [volume('share', { type: 'glusterfs' }), 'none'],
  [volume('share', { type: '9p', device: 'share0' }), 'none'],
  [volume('share', { type: 'unheard-of', o: 'rw,addr=10.0.0.9', device: 'share' }), 'none'],
  [volume('share', {}, 'rexray/ebs:latest'), 'none'],
  [{ Type: 'cluster', Source: 'csi', Target: '/data' }, 'none'],
  [{ Type: 'tmpfs', Target: '/data' }, 'none'],
  [{ Type: 'npipe', Source: '\\\\.\\pipe\\docker_engine', Target: '\\\\.\\pipe\\docker_engine' }, 'none'],
  [bind('/srv/db'), 'path'],
  [bind('/var/lib/postgresql'), 'path'],
  [bind('/var/lib/docker/volumes/dbdata/_data'), 'path'],
  [bind('/runner/work'), 'path'],
  [readOnly(bind('/srv/nginx.conf')), 'files'],
  ...['/srv/nginx.conf', '/srv/app.YML', '/srv/app/.env', '/srv/tls/site.pem', '/srv/tls/site.key'].map(
    path => [bind(path), 'files'] as const,
  ),
  [{ ...bind('/srv/zones/Berlin'), Target: '/etc/localtime' }, 'files'],
  ...['/srv/acme.json', '/srv/app.db', '/srv/conf.d', '/srv/site.conf/', '/home/ops/.config', '/srv/conf'].map(
    path => [bind(path), 'path'] as const,
  ),
  [readOnly(bind('/var/log')), 'none'],
  ...[
    '/',
    '/var/run/docker.sock',
    '/run/containerd',
    '/run',
    '/srv/app/php-fpm.sock',
    '/dev',
    '/dev/snd',
    '/proc',
    '/sys/fs/cgroup',
    '/etc/localtime',
    '/lib/modules',
    '/var/lib/docker',
    '/var/lib/docker/containers',
  ].flatMap(path => [[bind(path), 'none'] as const, [readOnly(bind(path)), 'none'] as const]),
]
