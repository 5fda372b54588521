import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { before, describe, test } from 'node:test'
import { LOGIN, openBothClients } from '../helpers/docker-cli/compare-image-changes.ts'
import { temporaryFolder } from '../helpers/process/temporary-folder.ts'
import { waitFor } from '../helpers/process/wait-for.ts'
import { answer } from '../helpers/terminal/dashboard-keys.ts'
import { findCommand } from './lab/commands.ts'
import type { Lab } from './lab/lab.ts'
import { newSwarm } from './lab/process-lab.ts'
import { REGISTRY_ADDRESS, registryObstacle } from './lab/registry.ts'

const API = `${REGISTRY_ADDRESS}/shop/api`
const imageOf = spec => spec.TaskTemplate.ContainerSpec.Image

describe('an image in a private registry', { skip: registryObstacle() ?? false }, () => {
  let lab: Lab
  let digests: string[]

  before(async () => {
    lab = await newSwarm({ nodes: 2, managers: 1 })
    await lab.registry.start()
    digests = [
      await lab.registry.push('swarmtop-lab:1', 'shop/api:1'),
      await lab.registry.push('swarmtop-lab:2', 'shop/api:2'),
    ]
  })

  const open = (t, config = lab.registry.dockerConfig) =>
    openBothClients(t, { socket: lab.socket('node1'), config, cli: findCommand('docker') })
  /** The second node has no image of the registry until it pulls one. */
  const ON_WORKER = ['--constraint', 'node.role==worker']
  const runs = (service, image) =>
    waitFor(
      `${service} to run ${image}`,
      () => lab.docker('node1', 'service', 'ps', '--no-trunc', '--format', '{{.Image}} {{.CurrentState}}', service),
      {
        until: tasks => tasks.includes(`${image} Running`),
      },
    )

  test('is pinned as by the docker CLI with a login', async t => {
    const { createPair, compareChange, quitWithout } = await open(t)
    await createPair('sent', ...ON_WORKER, '--no-resolve-image', 'swarmtop-lab:1')
    const sent = await compareChange('sent', { to: `${API}:1`, sendsLogin: true, question: /\[x\] --with-registry/ })
    assert.equal(sent.TaskTemplate.Placement.Platforms.length, 1)
    await runs('sent-ours', `${API}:1@${digests[0]}`)

    await lab.registry.push('swarmtop-lab:1', 'shop/api:latest')
    await createPair('kept', ...ON_WORKER, LOGIN, API)
    await runs('kept-ours', `${API}:latest@${digests[0]}`)
    await lab.registry.push('swarmtop-lab:2', 'shop/api:latest')
    await compareChange('kept', { to: API, switches: [LOGIN], question: /api latest@\w{12} → latest@\w{12} / })
    await runs('kept-ours', `${API}:latest@${digests[1]}`)

    await createPair('typo', '--replicas', '0', LOGIN, `${API}:1`)
    await compareChange('typo', { to: `${API}:9`, switches: [LOGIN], question: /doesn't have this image/ })
    await quitWithout(lab.registry.password)
  })

  test('is sent as by the docker CLI without a login, and with a wrong one', async t => {
    const config = temporaryFolder(t)
    const { createPair, compareChange, quitWithout } = await open(t, config)
    for (const name of ['none', 'wrong']) await createPair(name, '--replicas', '0', `${API}:1@${digests[0]}`)
    const spec = await compareChange('none', { to: `${API}:2`, question: /you have none: run docker login/ })
    assert.equal(imageOf(spec), `${API}:2`)

    const auths = { [REGISTRY_ADDRESS]: { auth: btoa('deployer:expired-token') } }
    writeFileSync(join(config, 'config.json'), JSON.stringify({ auths }))
    await compareChange('wrong', { to: `${API}:2`, switches: [LOGIN], question: /your login is wrong/ })
    await quitWithout('expired-token')
  })

  test('needs the switch for a new service and for a deploy', async t => {
    const digest = await lab.registry.push('swarmtop-lab:stubborn', 'shop/web:1')
    const image = `${REGISTRY_ADDRESS}/shop/web:1`
    const file = join(temporaryFolder(t), 'stack.yml')
    writeFileSync(file, `version: '3.8'\nservices: { web: { image: '${image}' } }\n`)
    const { terminal, enter, shows, asks, quitWithout } = await open(t)
    enter(`:create --name web --stop-grace-period 1s ${ON_WORKER.join(' ')} ${image}`)
    await asks(/✗ web: the nodes need your login/)
    terminal.press('ctrl+r')
    await asks(/\[x\] --with-registry-auth/)
    await answer(terminal)
    await runs('web', `${image}@${digest}`)

    // The manager has no image with this digest either.
    enter(`:create --name late --stop-grace-period 1s --constraint node.role==manager ${image}`)
    await asks(/✗ late: the nodes need your login/)
    await answer(terminal)
    await shows(/No such image|pull access denied/)
    enter(':image late :1')
    await asks(/Change the image.*✗ late: the nodes need your login/)
    terminal.press('ctrl+r')
    await asks(/\[x\] --with-registry-auth/)
    await answer(terminal)
    await runs('late', `${image}@${digest}`)
    await shows(/change image late: 1 task replaced/)

    enter(`:deploy shop ${file}`)
    await asks(/✗ Without a login, the registry refuses the image of shop_web.*--with-registry-auth/)
    terminal.press('ctrl+r')
    assert.doesNotMatch(await asks(/\[x\] --with-registry-auth.* y deploy/), /refuses/)
    await quitWithout(lab.registry.password)
  })

  test('is sent as by the docker CLI while the registry is down', async t => {
    const { createPair, compareChange, quitWithout } = await open(t)
    await createPair('down', '--replicas', '0', LOGIN, `${API}:1`)
    await lab.registry.stop()
    const spec = await compareChange('down', {
      to: `${API}:2`,
      question: /isn't checked or pinned.*connection refused/,
    })
    assert.equal(imageOf(spec), `${API}:2`)
    await quitWithout(lab.registry.password)
  })
})
