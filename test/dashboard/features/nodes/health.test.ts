import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, test } from 'node:test'
import { READ_ONLY } from '../../../../source/operations/guard-operation.ts'
import { temporaryFolder } from '../../../helpers/process/temporary-folder.ts'
import { startDashboard } from '../../../helpers/start-dashboard.ts'

describe('disk, images and clock', () => {
  test('are on the page of a node', async t => {
    const program = await startDashboard(t, 'full-disk')
    await program.enter(':node node4')
    await program.press('tab')
    assert.match(program.screen(), /disk +low: 1\.9 GiB free of 40 GiB \(5%\)/)
    assert.match(program.screen(), /images +5 unused images, 6\.5 GiB/)
    assert.match(program.screen(), /clock +within 0\.1 s of the connected manager/)
  })

  test('are reported for a very large disk and for idle tasks', async t => {
    const file = join(temporaryFolder(t), 'idle.yaml')
    const machines = [{ name: 'm1', role: 'manager', disk: '20000GiB' }]
    writeFileSync(
      file,
      JSON.stringify({ machines, images: { api: { cpu: 0 } }, services: { api: { image: 'api:1' } } }),
    )
    const program = await startDashboard(t, file)
    await program.enter(':node m1')
    await program.press('tab')
    assert.match(program.screen(), /disk +.* free of .* \(80%\)/)
    assert.match(program.screen(), /CPU used .* 1% +0\.04 of 4 +tasks 0%/)
  })

  test('are findings of the doctor', async t => {
    const program = await startDashboard(t, 'full-disk')
    await program.enter(':doctor')
    assert.match(program.screen(), /▲ +node4 is low on disk: 1\.9 GiB free/)
    assert.match(program.screen(), /node5 has a clock that is 42 s ahead/)
    assert.match(program.screen(), /node4 has 5 unused images, 6\.5 GiB/)
    assert.match(program.screen(), /:prune node4/)
  })

  test('are checks of a maintenance, which include the nodes that get the tasks', async t => {
    const program = await startDashboard(t, 'full-disk')
    await program.enter(':maintenance node5')
    assert.match(program.screen(), /▲ disk +node4 may get tasks and is low on disk/)
    assert.match(program.screen(), /▲ clock +The clock of node5 is 42 s ahead of the connected manager/)
  })

  test('do not count in a maintenance after the node has stopped answering', async t => {
    const program = await startDashboard(t, 'full-disk')
    await program.enter(':doctor')
    await program.press('2 end up K y')
    await program.enter(':maintenance node4')
    await program.press('R')
    assert.match(program.screen(), /\? disk +The disk of node4 was not checked/)
  })
})

describe(':prune', () => {
  const listImages = (screen: string) => Array.from(screen.matchAll(/GiB +(shop\/\S+)/g), ([, name]) => name)

  test('lists the images without those of the current and the previous spec, and deletes them', async t => {
    const program = await startDashboard(t, 'full-disk')
    await program.enter(':doctor')
    await program.press('1')
    await program.enter(':prune node4')
    await program.press('?')
    assert.deepEqual(
      listImages(program.screen()),
      [4, 5, 6, 7, 8].map(minor => `shop/api:1.${minor}`),
    )
    await program.enter('node4')
    assert.match(program.screen(), /prune node4: 5 images deleted/)
    assert.match(program.screen(), /\b2 tips/)
    await program.enter(':prune node4')
    assert.match(program.screen(), /Nothing to delete/)
  })

  test('keeps an image that only a previous spec names', async t => {
    const program = await startDashboard(t, 'full-disk')
    await program.enter(':scale api 0')
    await program.press('y')
    await program.pass(20_000)
    for (const tag of ['1.4', '1.5']) {
      await program.enter(`:image api :${tag}`)
      await program.press('y')
    }
    await program.enter(':prune node4')
    await program.press('?')
    assert.deepEqual(
      listImages(program.screen()),
      ['1.6', '1.7', '1.8', '1.9', '2.0'].map(tag => `shop/api:${tag}`),
    )
  })

  test('deletes nothing without the name of the node, or with --read-only', async t => {
    const program = await startDashboard(t, 'full-disk')
    await program.enter(':prune node4')
    await program.press('y enter esc')
    await program.enter(':prune node4')
    assert.match(program.screen(), /Deletes 5 /)
    const reader = await startDashboard(t, 'full-disk', { isReadOnly: true })
    await reader.enter(':prune node4')
    assert.ok(reader.screen().includes(READ_ONLY))
  })
})
