import assert from 'node:assert/strict'
import { once } from 'node:events'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, test } from 'node:test'
import { drawFrame } from '../../../source/demo/draw-frame.tsx'
import { redactState } from '../../../source/demo/redact-state.ts'
import { DEFAULT_BEHAVIOUR } from '../../../source/simulator/state/images.ts'
import { onSockets, swarmtop } from '../../helpers/built-program.ts'
import { dockerClis } from '../../helpers/docker-cli/docker-clis.ts'
import { temporaryFolder } from '../../helpers/process/temporary-folder.ts'
import { servedWorld } from '../../helpers/servers/served-world.ts'
import { driveSwarm, serviceSpec, simulatedSwarm } from '../../helpers/simulated-swarm.ts'
import { startDashboard } from '../../helpers/start-dashboard.ts'

/*
 * Each field of a service that can hold a secret gets one of its own, such as `planted7variable`. The digit is the
 * version of the spec. The words are too plain to look generated, so only their place can give them away.
 */

/** No rule can recognise these. "Masked values" in media/docs/reference.md names both exceptions. */
const ONLY_ON_SCREEN = ['plaincommand', 'plainargument', 'plaincheck']
/** The quote of a log shows these, and only on the live screen. */
const IN_THE_LOG = ['logline', 'hostname', 'secretfile']
const EVERYWHERE = ['plainlabel', 'plainoption']

/** Each has another digit: eight equal characters would mask them all, and hide a leak. */
const LOGGED_VARIABLES = [
  'DB_PASSWORD=planted6password-and-more',
  'DB_URL=postgres://app:planted7urlstart/x7@db.internal:5423/db-planted8urlpath',
  'DB_HOST=app:planted9hostpassword@tcp(db:3306)/shop',
  'CACHE_HOST=planted5hostname.internal',
  'KEY_FILE=/run/secrets/db-planted5secretfile',
  'LICENSE_SUPPORT=planted4licence-of-shop',
  'WEBHOOK_URL=https://planted0hookhost.example.net',
]

function plantSecrets(version: number) {
  const secret = (place: string) => `planted${version}${place}`
  const labels = (owner: string) => ({
    'db.password': secret(`${owner}name`),
    'notify.url': `https://hooks.slack.com/services/T0/B0/${secret(`${owner}webhook`)}`,
    'backup.command': `/backup.sh ${secret(`${owner}command`)}`,
  })
  return {
    labels: {
      ...labels('label'),
      'traefik.http.routers.a.rule': `Host(\`shop.example.com\`) && Header(\`X-Origin\`, \`${secret('header')}\`)`,
      'traefik.http.routers.b.rule': `Query(\`token\`, \`${secret('query')}\`)`,
      'traefik.http.middlewares.c.headers.customrequestheaders.X-Verify': secret('requestheader'),
      licence: secret('plainlabel'),
    },
    containerLabels: labels('container'),
    command: ['redis-server', secret('plaincommand'), '--masterauth', secret('command'), '--requirepass'],
    args: [
      secret('argument'),
      '--maxmemory',
      `${version}00mb`,
      '--token',
      `two ${secret('words')}`,
      secret('plainargument'),
    ],
    check: ['CMD-SHELL', `redis-cli -a ${secret('check')} ping ${secret('plaincheck')}`],
    variables: [`MODE=${secret('variable')}`, ...LOGGED_VARIABLES],
    logOptions: {
      'splunk-token': secret('logoption'),
      'splunk-url': `https://me:${secret('logurl')}@logs`,
      tag: secret('plainoption'),
    },
    volumeOptions: {
      type: 'cifs',
      device: `//me:${secret('device')}@nas/a`,
      o: `password=${secret('share')},,${secret('comma')},vers=3`,
    },
    volumeLabels: labels('volume'),
    networkOptions: { token: secret('network') },
  }
}

function createSpec(version: number) {
  const planted = plantSecrets(version)
  const spec = serviceSpec('shop_vault', { image: 'vault:1' })
  const VolumeOptions = { Labels: planted.volumeLabels, DriverConfig: { Options: planted.volumeOptions } }
  const ContainerSpec = {
    Image: 'vault:1',
    Labels: planted.containerLabels,
    Command: planted.command,
    Args: planted.args,
    Healthcheck: { Test: planted.check, Interval: 1e9 },
    Env: planted.variables,
    Mounts: [{ Type: 'volume', Source: 'shop_data', Target: '/data', VolumeOptions }],
  }
  const LogDriver = { Name: 'splunk', Options: planted.logOptions }
  const Networks = [{ Target: 'back', DriverOpts: planted.networkOptions }]
  // Its failures bring the service into problems, advice and alerts.
  const failing = { 'swarmtop.sim.exit-after': '8s', 'swarmtop.sim.exit-code': '1' }
  return {
    ...spec,
    Labels: { ...planted.labels, ...failing, 'com.docker.stack.namespace': 'shop' },
    TaskTemplate: { ...spec.TaskTemplate, ContainerSpec, LogDriver, Networks },
  }
}

/** The service has version 2, and version 1 as its previous spec. */
function plantService(swarm) {
  // The program prints the values of its variables and parts of them, in lines that are only for the live screen.
  const values = plantSecrets(2).variables.map(variable => variable.slice(variable.indexOf('=') + 1))
  const lastLines = [`2> FATAL: planted5logline rejects ${values.join(' ')} as 'planted6passw...', 'planted7urlstart'`]
  swarm.simulator.world.images['vault:1'] = { ...DEFAULT_BEHAVIOUR, lastLines }
  swarm.call('POST', '/networks/create', { Name: 'back', Driver: 'overlay' })
  swarm.create(createSpec(1))
  swarm.changeService('shop_vault', () => createSpec(2))
}

/** A deploy of this file changes each secret again. */
function writeStackFile(folder: string): string {
  const planted = plantSecrets(3)
  const vault = {
    image: 'vault:1',
    deploy: { labels: planted.labels },
    labels: planted.containerLabels,
    entrypoint: planted.command,
    command: planted.args,
    healthcheck: { test: planted.check },
    environment: planted.variables,
    logging: { driver: 'splunk', options: planted.logOptions },
    volumes: ['data:/data'],
  }
  const data = { labels: planted.volumeLabels, driver_opts: planted.volumeOptions }
  const file = join(folder, 'stack.yml')
  writeFileSync(file, JSON.stringify({ version: '3.8', services: { vault }, volumes: { data } }))
  return file
}

const findPlaces = (text: string) => [...new Set(text.match(/(?<=planted\d)[a-z]+/g))].toSorted()

function assertOnly(allowed: readonly string[], text: string, where: string): void {
  // A narrow column can cut a word.
  const leaks = findPlaces(text).filter(place => !allowed.some(name => name.startsWith(place)))
  assert.deepEqual(leaks, [], `${where} has secrets:\n${text.match(/.*planted\d.*/g)?.join('\n')}`)
}

describe('a secret in each field of a service', {
  skip: dockerClis().length === 0 && 'there is no docker CLI here',
}, () => {
  test('reaches neither the screens, the clipboard nor a cast', async t => {
    const dashboard = await startDashboard(t, 'tutorial', { columns: 250, rows: 220 })
    plantService(driveSwarm(dashboard.simulator))
    await dashboard.pass(90_000)
    const look = async (where: string, expected: RegExp): Promise<string> => {
      const screen = dashboard.screen()
      assert.match(screen, expected, `${where}:\n${screen}`)
      assertOnly([...EVERYWHERE, ...ONLY_ON_SCREEN, ...IN_THE_LOG], screen, where)
      assertOnly(EVERYWHERE, await drawFrame(redactState(dashboard.state())), `the cast of ${where}`)
      return screen
    }
    const reveal = async (key: string, where: string): Promise<readonly string[]> => {
      await dashboard.press(key)
      assertOnly(EVERYWHERE, await drawFrame(redactState(dashboard.state())), `the cast of the revealed ${where}`)
      const places = findPlaces(dashboard.screen())
      await dashboard.press(key)
      return places
    }
    const copyWhole = async (where: string): Promise<void> => {
      await dashboard.press('c')
      assert.match(dashboard.clipboard(), /vault:1/, where)
      assertOnly(EVERYWHERE, dashboard.clipboard(), `the copy of ${where}`)
    }

    for (const command of [
      'overview',
      'services',
      'tasks',
      'stacks',
      'volumes',
      'events',
      'doctor',
      'why shop_vault',
    ]) {
      await dashboard.enter(`:${command}`)
      await look(command, /shop/)
    }
    for (const command of ['overview', 'why shop_vault']) {
      await dashboard.enter(`:${command}`)
      const screen = (await look(command, /FATAL: planted5logline rejects •••/)).replace(/[\s│┃]+/g, ' ')
      assert.match(screen, /postgres:\/\/•••@db\.internal:5423\/••• ••• planted5hostname\.internal/)
      assert.match(screen, /\/run\/secrets\/db-planted5secretfile ••• ••• as '•••\.\.\.', '•••'/)
    }
    assert.match(dashboard.screen(), /v reveal/)
    await dashboard.press('v')
    assert.match(dashboard.screen(), /planted5logline rejects •••.*MODE\W+planted1variable\W+planted2variable/s)
    assertOnly(EVERYWHERE, await drawFrame(redactState(dashboard.state())), 'the cast of the revealed change')
    await dashboard.press('home')
    for (let row = 0; row < 8; row++) {
      await dashboard.press('c down')
      assertOnly(EVERYWHERE, dashboard.clipboard(), 'a copy from the revealed page')
    }
    await dashboard.enter(':services shop_vault')
    const pages = []
    for (let count = 0; count < 6; count += 1) {
      pages.push(await look(`page ${count} of the service`, /shop_vault/))
      await dashboard.press('tab')
    }
    assert.match(pages.join('\n'), /arguments +••• --maxmemory 200mb --token ••• planted2plainargument/)
    assert.match(pages.join('\n'), /\+ arguments: •••\(new\) --maxmemory 200mb/)
    assert.match(pages.join('\n'), /Host\(`shop\.example\.com`\) && Header\(`X-Origin`, `•••`\)/)
    assert.deepEqual(findPlaces(pages.join('\n')), [...EVERYWHERE, ...ONLY_ON_SCREEN].toSorted())
    const revealed = await reveal('v', 'service')
    for (const place of ['argument', 'command', 'check', 'variable', 'header', 'containername', 'logoption'])
      assert.ok(revealed.includes(place), `v shows the ${place}`)

    await dashboard.enter(':inspect shop_vault')
    for (const format of ['YAML', 'JSON']) {
      await look(format, new RegExp(`${format} of service.*--maxmemory`, 's'))
      await copyWhole(`the service as ${format}`)
      await dashboard.press('y')
    }
    assert.deepEqual(await reveal('v', 'YAML'), findPlaces(JSON.stringify(createSpec(2))))
    await dashboard.enter(':tasks')
    await dashboard.enter('/shop_vault')
    await dashboard.press('i')
    await look('the task', /--maxmemory/)
    await copyWhole('the task')

    await dashboard.enter(':rollback shop_vault')
    await dashboard.press('?')
    await look('the rollback', /arguments: .*--maxmemory 200mb.*--maxmemory 100mb/s)
    assert.ok((await reveal('ctrl+o', 'rollback')).includes('argument'))
    await dashboard.press('esc esc')
    await dashboard.enter(`:deploy shop ${writeStackFile(temporaryFolder(t))}`)
    await dashboard.press('?')
    await look('the deploy', /arguments .*--maxmemory 200mb.*--maxmemory\W+300mb/s)
    await dashboard.press('esc esc')
    await dashboard.enter(':plan docker service update --args planted4plainargument shop_vault')
    await look('a typed command', /Run this command/)
    await dashboard.press('esc')
    await dashboard.enter(':create --name other --health-cmd planted4plaincheck vault:1 run planted4plainargument')
    await dashboard.press('?')
    await look('a new service', /Create .*other/)
  })

  test('reaches neither the output of a command nor a file', async t => {
    const swarm = simulatedSwarm({ managers: 1, workers: 1, epochMs: Date.now() })
    plantService(swarm)
    swarm.pass(90_000)
    const { pathOf } = await servedWorld(t, swarm.simulator)
    const folder = temporaryFolder(t)
    const host = onSockets(pathOf('node1'))
    const run = async (expected: RegExp, ...args: readonly string[]): Promise<void> => {
      const { out, error } = await swarmtop(args).run()
      assert.match(out + error, expected, args.join(' '))
      assertOnly(EVERYWHERE, out + error, args.join(' '))
    }
    const read = (name: string, expected: RegExp): void => {
      const content = readFileSync(join(folder, name), 'utf8')
      assert.match(content, expected, name)
      assertOnly(EVERYWHERE, content, name)
    }

    const deploy = ['docker', 'stack', 'deploy', '-d', '-c', writeStackFile(folder), 'shop']
    const update = 'docker service update -d --args planted4plainargument --health-cmd planted4plaincheck shop_vault'
    for (const format of [[], ['--json'], ['--markdown']]) {
      await run(/arguments.*health check test/s, 'plan', ...host, ...format, '--what-if', '--', ...deploy)
      await run(/arguments/, 'plan', ...host, ...format, '--', ...update.split(' '))
      await run(/node2/, 'what-if', ...host, ...format)
      if (format[0] === '--markdown') continue
      await run(/shop_vault/, 'status', ...host, ...format)
      await run(/tables|node1/, 'check-network', ...host, ...format)
    }
    for (const [expected, command] of [
      [/"created"/, 'service create -d --entrypoint planted4plaincommand vault:1 planted4plainargument'],
      [/invalid argument/, 'service update --args "planted4plainargument shop_vault'],
      [/"unchanged"/, 'service inspect shop_vault'],
      [/no such service/, 'service inspect shop_vault nothing'],
      [/"output": ""/, `stack config -c ${join(folder, 'stack.yml')}`],
    ])
      await run(expected, 'plan', ...host, '--json', '--', 'docker', ...command.split(' '))

    const watch = swarmtop(['watch', ...host, '--for', '0', '--on-trouble', 'cat']).spawn(t, join(folder, 'watch.log'))
    const alert = String(await once(watch.stderr, 'data'))
    assert.match(alert, /shop_vault/)
    assertOnly([], alert, 'the alert')
    read('watch.log', /shop_vault/)

    const [recording, cast] = [join(folder, 'night.jsonl'), join(folder, 'night.cast')]
    const terminal = swarmtop([...host, '--record', recording, '--cast', cast], { rows: 200 }).open(t)
    await terminal.waitForScreen(/planted5logline rejects •••/)
    terminal.type(':inspect shop_vault\r')
    await terminal.waitForScreen(/--maxmemory/)
    terminal.type('v')
    await terminal.waitForScreen(/planted2variable/)
    terminal.kill('SIGTERM')
    await terminal.exited
    read('night.jsonl', /shop\.example\.com/)
    read('night.cast', /shop\.example\.com/)
    await run(/shop_vault/, 'report', recording)
    await run(/^$/, 'export', ...host, '--output', join(folder, 'now.jsonl'))
    await run(/^$/, 'export', recording, '--output', join(folder, 'copy.jsonl'))
    await run(/^$/, 'export', recording, '--scrub', '--output', join(folder, 'scrubbed.jsonl'))
    for (const name of ['now.jsonl', 'copy.jsonl']) read(name, /shop\.example\.com/)
    assertOnly([], readFileSync(join(folder, 'scrubbed.jsonl'), 'utf8'), 'the scrubbed copy')
  })
})
