import assert from 'node:assert/strict'
import { test } from 'node:test'
import { readLabVersion } from './lab/engine.ts'
import { startLab } from './lab/lab.ts'

for (const hasContainerdStore of [false, true]) {
  const store = hasContainerdStore ? 'containerd' : 'the engine'
  const skip = hasContainerdStore && Number.parseInt(readLabVersion(), 10) < 24 && 'this store needs Engine 24'

  test(`the lab's registry needs a login and survives a restart, with the image store of ${store}`, {
    skip,
  }, async t => {
    const { docker, registry, loadImages, down } = await startLab({ engines: 2, hasContainerdStore })
    t.after(down)
    assert.equal((await docker('node2', 'info')).includes('io.containerd.snapshotter'), hasContainerdStore)
    await loadImages()
    await registry.start()
    const image = `${registry.address}/shop/api:latest`
    const pull = (): Promise<string> => docker('node2', '--config', registry.dockerConfig, 'pull', image)

    const oldDigest = await registry.push('swarmtop-lab:1', 'shop/api:latest')
    const digest = await registry.push('swarmtop-lab:2', 'shop/api:latest')
    assert.notEqual(digest, oldDigest)
    assert.doesNotMatch(await docker('node1', 'images', '--digests'), /shop\/api/)
    await assert.rejects(docker('node2', 'pull', image), /no basic auth credentials/)

    await registry.stop()
    await assert.rejects(pull(), /connection refused/)
    await registry.start()
    assert.match(await pull(), new RegExp(digest))
    assert.equal(await docker('node2', 'run', '--rm', image, 'echo', 'runs'), 'runs')
  })
}
