import assert from 'node:assert/strict'
import { chmod, mkdir, readdir, readFile, stat, writeFile } from 'node:fs/promises'
import { hostname } from 'node:os'
import { dirname, join } from 'node:path'
import { describe, type TestContext, test } from 'node:test'
import {
  findStoredManager,
  loadMaintenance,
  removeMaintenance,
  saveMaintenance,
} from '../../../source/dashboard/runtime/maintenance-files.ts'
import { createSwarmBaseline } from '../../../source/operations/maintenance/find-changes.ts'
import { proposeMaintenance } from '../../../source/operations/maintenance/maintenance.ts'
import { formatMaintenanceFile } from '../../../source/operations/maintenance/maintenance-file.ts'
import { clusterOf, wellReading } from '../../helpers/builders/cluster.ts'
import { temporaryFolder } from '../../helpers/process/temporary-folder.ts'

const maintenance = proposeMaintenance(clusterOf(wellReading).nodes, {
  clusterId: 'cluster',
  by: 'ops@bastion',
  startedAt: 0,
  manner: 'plain',
})

const fileIn = async (t: TestContext) => join(temporaryFolder(t), 'state', 'swarmtop', 'maintenance-cluster.json')
const modeOf = async (path: string) => ((await stat(path)).mode & 0o777).toString(8)

describe('a saved maintenance', () => {
  test('is loaded as it was saved, and only its owner can read the file', async t => {
    const file = await fileIn(t)
    assert.equal(await saveMaintenance(file, maintenance, true), null)
    assert.equal(await saveMaintenance(file, { ...maintenance, manner: 'graceful' }, false), null)
    assert.deepEqual(await loadMaintenance(file), {
      found: { maintenance: { ...maintenance, manner: 'graceful' }, otherSession: '' },
      error: null,
    })
    assert.deepEqual([await modeOf(file), await modeOf(dirname(file))], ['600', '700'])
    assert.deepEqual(await readdir(dirname(file)), ['maintenance-cluster.json'])
  })

  test('is found by its host while one of its managers may be off', async t => {
    const file = await fileIn(t)
    const standing = { ...createSwarmBaseline(clusterOf(wellReading)), host: 'ssh://m1' }
    const find = async (name, host) => {
      const nodes = maintenance.nodes.map(node => (node.name === name ? { ...node, step: 'in-hand' } : node))
      await saveMaintenance(file, { ...maintenance, nodes, standing }, true)
      return findStoredManager(dirname(file), host)
    }
    assert.deepEqual(
      [await find('m1', 'ssh://m1'), await find('m1', 'ssh://other'), await find('w1', 'ssh://m1')],
      ['m1', null, null],
    )
  })

  test('gets private permissions again with each save', async t => {
    const file = await fileIn(t)
    await saveMaintenance(file, maintenance, true)
    await chmod(file, 0o644)
    assert.equal(await saveMaintenance(file, maintenance, true), null)
    assert.equal(await modeOf(file), '600')
  })

  test('can be missing or removed without an error', async t => {
    const file = await fileIn(t)
    assert.deepEqual(await loadMaintenance(file), { found: null, error: null })
    await removeMaintenance(file)
    await saveMaintenance(file, maintenance, true)
    await removeMaintenance(file)
    assert.deepEqual(await loadMaintenance(file), { found: null, error: null })
  })

  test('is renamed and reported if it is damaged', async t => {
    const file = await fileIn(t)
    await mkdir(dirname(file), { recursive: true })
    await writeFile(file, '{"version": 1, "maint')
    const { found, error } = await loadMaintenance(file)
    assert.equal(found, null)
    assert.match(
      error ?? '',
      /^The saved maintenance is damaged: it is not a JSON object\. The file was renamed to .*maintenance-cluster\.json\.damaged-\d{8}T\d{6}Z$/,
    )
    const [renamed = ''] = await readdir(dirname(file))
    assert.equal(await readFile(join(dirname(file), renamed), 'utf8'), '{"version": 1, "maint')
    assert.deepEqual(await loadMaintenance(file), { found: null, error: null })
  })

  for (const [writer, session] of [
    ['another session', { pid: process.pid + 1, host: hostname() }],
    ['another container with the same host name', { pid: process.pid, host: hostname(), id: 'other' }],
  ] as const) {
    test(`is not overwritten if ${writer} wrote it last, except to take it over`, async t => {
      const file = await fileIn(t)
      await mkdir(dirname(file), { recursive: true })
      const otherContent = formatMaintenanceFile(maintenance, session)
      await writeFile(file, otherContent)
      assert.equal(await saveMaintenance(file, maintenance, false), 'another session has taken over')
      assert.equal(await readFile(file, 'utf8'), otherContent)
      assert.equal(await saveMaintenance(file, maintenance, true), null)
    })
  }

  test('names the session that wrote it only if that process still runs on this machine', async t => {
    const file = await fileIn(t)
    await mkdir(dirname(file), { recursive: true })
    const sessions = [
      [{ pid: process.ppid, host: hostname() }, `Another session here (process ${process.ppid})`],
      [{ pid: 2 ** 22 + 1, host: hostname() }, ''],
      [{ pid: process.ppid, host: 'elsewhere' }, ''],
    ] as const
    for (const [session, expected] of sessions) {
      await writeFile(file, formatMaintenanceFile(maintenance, session))
      assert.equal((await loadMaintenance(file)).found?.otherSession, expected)
    }
  })

  test('reports why it cannot be written or read', async t => {
    const file = await fileIn(t)
    await mkdir(dirname(dirname(file)), { recursive: true })
    await writeFile(dirname(file), '')
    assert.equal(await saveMaintenance(file, maintenance, true), 'part of the path is not a folder')
    assert.match(
      (await loadMaintenance(file)).error ?? '',
      /^Can't read the saved maintenance in .*: part of the path is not a folder$/,
    )
  })

  test('reports a missing permission to write', { skip: process.getuid?.() === 0 }, async t => {
    const file = await fileIn(t)
    await mkdir(dirname(file), { recursive: true })
    await chmod(dirname(file), 0o500)
    assert.equal(await saveMaintenance(file, maintenance, true), 'permission denied')
  })
})

test('the old file of a simulation goes to the first scenario with its nodes and services', async t => {
  const oldFile = await fileIn(t)
  const swarm = {
    ...createSwarmBaseline(clusterOf(wellReading)),
    services: [{ serviceId: 's', name: 'web', isShort: false }],
  }
  const stored = { ...maintenance, standing: swarm }
  await saveMaintenance(oldFile, stored, true)
  const load = async (name, change) =>
    (await loadMaintenance(join(dirname(oldFile), name), { file: oldFile, swarm: { ...swarm, ...change } })).found
  assert.equal(await load('other-nodes', { nodes: swarm.nodes.slice(1) }), null)
  assert.equal(await load('other-services', { services: [] }), null)
  assert.deepEqual((await load('own', {})).maintenance, stored)
  assert.deepEqual(await readdir(dirname(oldFile)), ['own'])
})
