import assert from 'node:assert/strict'
import { once } from 'node:events'
import { existsSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { describe, type TestContext, test } from 'node:test'
import { onSockets, swarmtop } from '../../helpers/built-program.ts'
import { dockerClis, runDocker } from '../../helpers/docker-cli/docker-clis.ts'
import { withContainer } from '../../helpers/operations/command-plans.ts'
import { temporaryFolder } from '../../helpers/process/temporary-folder.ts'
import { waitFor } from '../../helpers/process/wait-for.ts'
import { servedWorld } from '../../helpers/servers/served-world.ts'
import { startSocketProxy } from '../../helpers/servers/socket-proxy.ts'
import { serviceSpec, simulatedSwarm } from '../../helpers/simulated-swarm.ts'

const DIGEST = `sha256:${'ab'.repeat(32)}`

const STILL_RUNS = /^swarmtop: the command still runs on the copy.*\n/

/** A simulated swarm behind a proxy that lists the requests, and answers for a registry. node6 is in no swarm. */
async function serveShop(t: TestContext) {
  const swarm = simulatedSwarm({ strangers: 1, epochMs: Date.now() })
  swarm.create(withContainer({ Env: ['TOKEN=hunter2'] })(serviceSpec('web', { replicas: 2, ports: [80] })))
  swarm.pass(60_000)
  const { pathOf, directory } = await servedWorld(t, swarm.simulator)
  const Platforms = [{ architecture: 'amd64', os: 'linux' }]
  const proxy = await startSocketProxy(t, [pathOf('node1')], ({ path }) =>
    path.includes('/distribution/') ? { Descriptor: { digest: DIGEST }, Platforms } : true,
  )
  const socket = join(proxy.directory, 'node1.sock')
  // On a busy machine, any command can take some seconds.
  const plan = async (...words: readonly string[]) => {
    const ended = await swarmtop(['plan', ...onSockets(socket), ...words]).run()
    return { ...ended, error: ended.error.replace(STILL_RUNS, '') }
  }
  return { swarm, pathOf, directory, proxy, socket, plan }
}

const clis = dockerClis()

for (const cli of clis) {
  test(`docker ${cli.version}: a stack is planned with GET requests only, and pinned images stay`, async t => {
    const { swarm, directory, proxy, socket, plan } = await serveShop(t)
    const file = join(directory, 'stack.yml')
    const write = (image: string) =>
      writeFileSync(
        file,
        `version: "3.8"
services:
  api: { image: "${image}", environment: { TOKEN: swordfish }, secrets: [key], deploy: { replicas: 2 } }
  db: { image: "db:1" }
secrets: { key: { file: key.txt } }`,
      )
    writeFileSync(join(directory, 'key.txt'), 'secret')
    const deploy = ['stack', 'deploy', '-c', file, 'shop']
    write('api:1')
    assert.equal((await runDocker(cli, socket, deploy)).code, 0)
    swarm.pass(60_000)
    assert.ok(JSON.stringify(swarm.services()).includes(`api:1@${DIGEST}`))
    const from = proxy.asked.length

    const same = await plan('--', cli.path, ...deploy)
    assert.deepEqual([same.code, same.error], [0, ''])
    assert.match(same.out, /^= 2 services and 1 secret unchanged$/ms)
    write('api:2')
    const changed = await plan('--', cli.path, ...deploy)
    assert.equal(changed.code, 2)
    assert.match(changed.out, /^~ shop_api +image api:1 → api:2\s+all 2 tasks replaced/m)
    assert.deepEqual([...new Set(proxy.asked.slice(from).map(({ method }) => method))], ['GET'])
  })

  test(`docker ${cli.version}: a port whose address Swarm ignores gets advice`, async t => {
    const { plan, directory } = await serveShop(t)
    const file = join(directory, 'stack.yml')
    const ports = ['127.0.0.1:5432:5432', '0.0.0.0:5433:5433', '5434:5434']
    writeFileSync(file, JSON.stringify({ version: '3.8', services: { db: { image: 'db:1', ports } } }))
    const { code, out } = await plan('--', cli.path, 'stack', 'deploy', '-c', file, 'shop')
    assert.equal(code, 2)
    assert.ok(out.startsWith('! shop_db: port 5432 opens on every address: Swarm ignores 127.0.0.1\n\n'), out)
  })

  test(`docker ${cli.version}: an error about a stack file does not quote a value`, async t => {
    const { plan, directory } = await serveShop(t)
    const file = join(directory, 'stack.yml')
    writeFileSync(join(directory, 'db.env'), 'PASSWORD: letmein2\n')
    for (const [format, setting, error] of [
      ['--markdown', 'environment: { DB_PASSWORD: "letmein2$!" }', /invalid interpolation format.*DB_PASSWORD/],
      ['--json', 'environment: { A: *letmein2 }', /unknown anchor/],
      ['--ascii', 'env_file: db.env', /contains whitespaces/],
    ] as const) {
      writeFileSync(file, `version: "3.8"\nservices: { db: { image: db, ${setting} } }`)
      const { code, out } = await plan(format, '--', cli.path, 'stack', 'deploy', '-c', file, 'shop')
      assert.equal(code, 4)
      assert.match(out, error)
      assert.doesNotMatch(out, /letmein2/)
    }
  })

  test(`docker ${cli.version}: a command that waits for the swarm ends, or is stopped after an hour`, async t => {
    const { plan } = await serveShop(t)
    const scaled = await plan('--json', '--', cli.path, 'service', 'scale', 'web=3')
    assert.partialDeepStrictEqual([scaled.code, JSON.parse(scaled.out)], [2, { result: 'changes', exitCode: 0 }])
    const stuck = await plan('--markdown', '--', cli.path, 'service', 'update', '--reserve-memory', '99G', 'web')
    assert.equal(stuck.code, 1)
    assert.match(stuck.out, /^### Plan: harmful.*after one simulated hour.*no node has room/s)
    assert.doesNotMatch(stuck.out, /still runs/)
  })
}

describe('swarmtop plan', { skip: clis.length === 0 && 'there is no docker CLI here' }, () => {
  const [cli] = clis

  test('new options of an existing network get advice', async t => {
    const { swarm, directory, socket, plan } = await serveShop(t)
    const [file, later] = [join(directory, 'stack.yml'), join(directory, 'later.yml')]
    const deploy = ['stack', 'deploy', '-c', file, '-c', later, 'shop']
    writeFileSync(later, 'version: "3.8"')
    const write = (back: string, named = '') =>
      writeFileSync(
        file,
        `version: "3.8"
services: { api: { image: "api:1", networks: [back, front] } }
networks: { back: { ${back} }, front: { name: "\${EDGE:-edge}", ${named} } }`,
      )
    const advise = async () => {
      const { code, out } = await plan('--json', '--', cli.path, ...deploy)
      return [code, ...JSON.parse(out).advice.map(({ kind, details }) => `${kind} ${details}`)]
    }
    const stated =
      'driver: overlay, internal: true, driver_opts: { mtu: 1400 }, ipam: { config: [{ subnet: 10.9.0.0/24 }] }'
    write(stated)
    assert.deepEqual(await advise(), [2])
    assert.equal((await runDocker(cli, socket, deploy)).code, 0)
    swarm.pass(60_000)
    for (const [back, named, networks] of [
      [stated, 'attachable: false'],
      ['', ''],
      [`driver_opts: { mtu: "\${MTU:-1400}" }`, ''],
      ['driver_opts: { mtu: 1300 }', 'attachable: true', 'edge,shop_back'],
      ['driver_opts: { encrypted: "" }', '', 'shop_back'],
      ['ipam: { config: [{ subnet: 10.8.0.0/24 }] }', '', 'shop_back'],
    ]) {
      write(back, named)
      assert.deepEqual(await advise(), networks ? [0, `old-network-options ${networks}`] : [0], back)
    }
  })

  test('the registry is asked once about a changed image, unless that is switched off', async t => {
    const { plan, proxy } = await serveShop(t)
    // Stands for a CLI that does not ask, whatever its version.
    const silent = join(temporaryFolder(t), 'docker')
    writeFileSync(silent, `#!/bin/sh\nexec ${cli.path} "$@" --no-resolve-image\n`, { mode: 0o755 })
    for (const [program, options, expected] of [
      [cli.path, '--image web:2', 1],
      [silent, '--image web:2', 1],
      [silent, '--force', 0],
      [cli.path, '--image web:2 --no-resolve-image', 0],
    ] as const) {
      const from = proxy.asked.length
      await plan('--', program, 'service', 'update', '--detach', 'web', ...options.split(' '))
      const lookups = proxy.asked.slice(from).filter(({ path }) => path.includes('/distribution/web:2'))
      assert.equal(lookups.length, expected, `${program} ${options}`)
    }
  })

  test('fails with one sentence if the plan would be incomplete', async t => {
    const { plan } = await serveShop(t)
    const table = [
      ['docker service rm nothing', /^The command failed with exit code 1/],
      ['docker volume create data', /^The copy can't answer POST \/volumes\/create:/],
      ['/nowhere/docker node ls', /^Command not found: \/nowhere\/docker is missing/],
    ] as const
    for (const [line, sentence] of table) {
      const { code, out, error } = await plan('--', ...line.split(' '))
      assert.deepEqual([code, error.trimEnd().split('\n').length], [4, 1], line)
      assert.match(error.replace('swarmtop: ', ''), sentence)
      assert.doesNotMatch(out, /Nothing changes/)
    }
  })

  test('refuses a script and another host before anything starts', async t => {
    const { plan, socket, proxy, directory } = await serveShop(t)
    const script = join(directory, 'deploy.sh')
    writeFileSync(script, `#!/bin/sh\ntouch ${directory}/ran`, { mode: 0o700 })
    for (const [words, sentence] of [
      [[script], /^swarmtop: A plan runs only docker: .*swarmtop plan -- docker stack deploy [^\n]+\n$/],
      [['docker', '-H', `unix://${socket}`, 'service', 'rm', 'web'], /another host or context/],
    ]) {
      const { code, out, error } = await plan('--', ...words)
      assert.deepEqual([code, out], [4, ''])
      assert.match(error, sentence)
    }
    assert.deepEqual([existsSync(join(directory, 'ran')), proxy.asked], [false, []])
  })

  test('keeps a wrapper of docker away from the real swarm', async t => {
    const { plan, socket, proxy, directory } = await serveShop(t)
    const wrapper = join(directory, 'docker')
    for (const [call, exitCode] of [
      [`DOCKER_HOST=unix://${socket} docker`, 2],
      [`docker -H unix://${socket}`, 4],
    ]) {
      writeFileSync(wrapper, `#!/bin/sh\n${call} "$@"`, { mode: 0o700 })
      assert.equal((await plan('--', wrapper, 'service', 'scale', '-d', 'web=3')).code, exitCode, call)
    }
    assert.deepEqual([...new Set(proxy.asked.map(({ method }) => method))], ['GET'])
  })

  test('reads a stack from a pipe', async t => {
    const { socket } = await serveShop(t)
    const wrapper = ['sh', '-c', 'echo "$0" | "$@"', '{ version: "3.8", services: { api: { image: "api:1" } } }']
    const deploy = ['docker', 'stack', 'deploy', '-c', '-', 'shop']
    const { code, out } = await swarmtop(['plan', ...onSockets(socket), '--', ...deploy], { wrapper }).run()
    assert.equal(code, 2)
    assert.match(out, /^\+ shop_api +image api:1/m)
  })

  test('needs a manager', async t => {
    const { pathOf } = await serveShop(t)
    for (const [machine, sentence] of [
      ['node4', /is a worker; connect to a manager/],
      ['node6', /is not in a swarm; .* run docker swarm init/],
    ] as const) {
      const { code, out, error } = await swarmtop([
        'plan',
        ...onSockets(pathOf(machine)),
        '--',
        'docker',
        'node',
        'ls',
      ]).run()
      assert.deepEqual([code, out], [3, ''])
      assert.match(error, sentence)
    }
  })

  test('leaves out the specs that a command prints', async t => {
    const { code, out } = await (await serveShop(t)).plan('--', 'docker', 'service', 'inspect', 'web')
    assert.deepEqual([code, out], [0, 'Nothing changes\n'])
  })

  test('says that a command still runs, and ends it and removes the copy at Ctrl+C', async t => {
    const { socket, directory } = await serveShop(t)
    const [docker, note] = [join(directory, 'docker'), join(directory, 'note')]
    const script = `#!/bin/sh\necho $$ $DOCKER_HOST >${note}.new; mv ${note}.new ${note}; exec sleep 600`
    writeFileSync(docker, script, { mode: 0o700 })
    const child = swarmtop(['plan', ...onSockets(socket), '--', docker, 'node', 'ls']).spawn(t)
    assert.match(String(await once(child.stderr, 'data')), STILL_RUNS)
    const exited = once(child, 'exit')
    const [pid = '', host = ''] = (await waitFor('the command', () => readFileSync(note, 'utf8'))).trim().split(' ')
    const folder = dirname(host.replace('unix://', ''))
    assert.equal(statSync(folder).mode & 0o777, 0o700)
    child.kill('SIGINT')
    assert.deepEqual(await exited, [130, null])
    assert.equal(existsSync(folder), false)
    assert.throws(() => process.kill(Number(pid), 0), { code: 'ESRCH' })
  })
})

for (const [measure, exitCode, line] of [
  [false, 2, /^! recipes: may not start on another node/m],
  [true, 1, /^✗ recipes: probably stays down(?!.*recipes: no task runs)/ms],
]) {
  test(`the drain of the only node with an image, with measure: ${measure}`, async t => {
    const folder = temporaryFolder(t)
    mkdirSync(join(folder, 'swarmtop'))
    writeFileSync(join(folder, 'swarmtop/config.yaml'), `measure: ${measure}\n`)
    const drain = ['docker', 'node', 'update', '--availability', 'drain', 'mini2']
    const env = { XDG_CONFIG_HOME: folder, LC_ALL: 'C.UTF-8' }
    const { code, out } = await swarmtop(['plan', '--simulate', 'home-lab', '--', ...drain], { env }).run()
    assert.match(out, line)
    assert.equal(code, exitCode)
  })
}
