import assert from 'node:assert/strict'
import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { type TestContext, test } from 'node:test'
import { SYSTEM_CLOCK } from '../../source/basics/clock.ts'
import { createApiLink } from '../../source/engine/nodes/node-link.ts'
import { measureLocalDisk } from '../../source/engine/nodes/read-disk.ts'
import { openEngine } from '../../source/engine/open-engine.ts'
import { chooseFullerDisk, formatDiskSpace } from '../../source/swarm/nodes/health.ts'
import { atEnd } from '../helpers/process/at-end.ts'
import { temporaryFolder } from '../helpers/process/temporary-folder.ts'
import { startFakeEngine } from '../helpers/servers/fake-engine.ts'
import { putSshOnPath, SSH_ENDPOINT } from '../helpers/servers/fake-ssh.ts'

const STORE = { DriverStatus: [['driver-type', 'io.containerd.snapshotter.v1']] }

/** Configurations of containerd, and the folder that each one means. `null`: there is no file. */
const CONFIGS = [
  [null, '/var/lib/containerd'],
  ['#root = "/data"\n[plugins.runc]\n  root = "/data"\n', '/var/lib/containerd'],
  ['version = 2\nroot = "/data" # moved\n', '/data'],
  ["root='/data'", '/data'],
] as const

/** Docker's disk has 70 % free, the disk of `fullFolder` 1 %. No other folder exists. */
async function readOverSsh(t: TestContext, info: object, config: string | null, fullFolder: string) {
  const folder = temporaryFolder(t)
  const df = `case $2 in
    /var/lib/docker) echo /dev/sdb 104857600 31457280 73400320 30% /var/lib/docker;;
    ${fullFolder}) echo /dev/sda 104857600 103809024 1048576 99% /;;
    *) exit 1;; esac`
  writeFileSync(join(folder, 'df'), `#!/bin/sh\n${df}`, { mode: 0o755 })
  writeFileSync(join(folder, 'docker'), '#!/bin/sh\necho /var/lib/docker', { mode: 0o755 })
  if (config !== null) writeFileSync(join(folder, 'config.toml'), config)
  const remote = `PATH=${folder}:$PATH sh -c "$(echo "$command" | sed 's|/etc/containerd|${folder}|')"`
  putSshOnPath(t, `for command; do :; done\n${remote}`)
  const engine = openEngine((await startFakeEngine(t, { '/info': info })).endpoint)
  atEnd(t, engine.close)
  return formatDiskSpace(await createApiLink(SSH_ENDPOINT, engine, SYSTEM_CLOCK, () => {}).readDisk(t.signal))
}

const OF_DOCKER = '70 GiB free of 100 GiB (70%)'
const OF_CONTAINERD = '1 GiB free of 100 GiB (1%) for containerd'

for (const [config, root] of CONFIGS) {
  test(`ssh measures ${root} with the configuration ${JSON.stringify(config)}`, async t => {
    assert.equal(await readOverSsh(t, STORE, config, root), OF_CONTAINERD)
  })

  test(`a local socket measures ${root} with the configuration ${JSON.stringify(config)}`, async t => {
    const { endpoint } = await startFakeEngine(t)
    const folder = dirname(endpoint.path)
    const containerd = { configFile: join(folder, 'config.toml'), defaultRoot: join(folder, '/var/lib/containerd') }
    mkdirSync(join(folder, root), { recursive: true })
    if (config !== null) writeFileSync(containerd.configFile, config.replaceAll('/data', join(folder, '/data')))
    const info = { DockerRootDir: join(folder, 'missing') }
    assert.match(
      formatDiskSpace(await measureLocalDisk(endpoint, { ...info, ...STORE }, containerd)),
      /for containerd$/,
    )
    assert.equal(await measureLocalDisk(endpoint, info, containerd), null)
  })
}

const withSocket = (Address: string) => ({ ...STORE, Containerd: { Address } })

for (const [name, info, expected] of [
  ["the system's containerd", withSocket('/run/containerd/containerd.sock'), OF_CONTAINERD],
  ['a containerd of its own', withSocket('/var/run/docker/containerd/containerd.sock'), OF_DOCKER],
  ['the classic image store', { DriverStatus: [['Backing Filesystem', 'extfs']] }, OF_DOCKER],
] as const) {
  test(`an engine with ${name} has ${expected}`, async t => {
    assert.equal(await readOverSsh(t, info, null, '/var/lib/containerd'), expected)
  })
}

test("Docker's disk is shown if containerd's folder is missing", async t => {
  assert.equal(await readOverSsh(t, STORE, null, '/other'), OF_DOCKER)
})

test('a low disk comes first, then the one with the smaller free share', () => {
  const disk = (free: number, total: number) => ({ freeBytes: free * 2 ** 30, totalBytes: total * 2 ** 30 })
  const table = [
    [disk(70, 100), disk(50, 100), 'containerd'],
    [disk(50, 100), disk(70, 100), 'docker'],
    [disk(50, 100), disk(49.99, 100), 'docker'],
    [disk(100, 4000), disk(1, 20), 'containerd'],
    [disk(1, 20), disk(100, 4000), 'docker'],
  ] as const
  for (const [docker, containerd, expected] of table)
    assert.equal(chooseFullerDisk(docker, containerd).isContainerd ? 'containerd' : 'docker', expected)
})
