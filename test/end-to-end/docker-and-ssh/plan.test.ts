import assert from 'node:assert/strict'
import { once } from 'node:events'
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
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
  test('fails with one sentence if the plan would be incomplete', async t => {
    const { plan, socket } = await serveShop(t)
    const table = [
      ['docker service rm nothing', /^The command failed with exit code 1/],
      ['true', /^The copy received no request/],
      [
        'docker push a/b; docker run a; docker node ls',
        /^The copy can't answer POST \S+\/push, POST \/containers\/create:/,
      ],
      [`docker -H unix://${socket} service rm web; docker node ls`, /^Refused to run docker -H/],
    ] as const
    for (const [script, sentence] of table) {
      const { code, out, error } = await plan('--', 'sh', '-c', script)
      assert.deepEqual([code, error.trimEnd().split('\n').length], [4, 1], script)
      assert.match(error.replace('swarmtop: ', ''), sentence)
      assert.doesNotMatch(out, /Nothing changes/)
    }
  })

  test('sends nothing to a registry for docker manifest push', async t => {
    const { plan } = await serveShop(t)
    const { code, error } = await plan('--', 'sh', '-c', 'docker manifest push 127.0.0.1:1/app:1; docker node ls')
    assert.equal(code, 4)
    assert.match(error, /^swarmtop: Refused to run docker manifest push, which could change a registry: [^\n]+\n$/)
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

  test('masks the variables that a command prints', async t => {
    const { code, out } = await (await serveShop(t)).plan('--', 'docker', 'service', 'inspect', 'web')
    assert.deepEqual([code, /"TOKEN=(.*)"/.exec(out)?.[1]], [0, '•••'])
  })

  test('masks the arguments of a container in a trace and in its inspection', async t => {
    const { plan, directory } = await serveShop(t)
    const script = join(directory, 'deploy.sh')
    const update = `docker service update -d --args '--requirepass opensesame' --health-cmd 'redis-cli -a swordfish' web`
    writeFileSync(script, `set -x\n${update}\ndocker service inspect web`)
    const { out } = await plan('--', 'sh', script)
    assert.match(out, /^\+ docker service update .*--requirepass •••.*redis-cli -a •••.*"--requirepass",\s+"•••"/ms)
    assert.doesNotMatch(out, /opensesame|swordfish/)
  })

  test('stops a command that prints without an end', async t => {
    const { plan } = await serveShop(t)
    // `head` only protects the disk from a program without the limit.
    const { code, out, error } = await plan(
      '--json',
      '--',
      'sh',
      '-c',
      'docker node ls; yes "$PATH" | head -c 100000000',
    )
    assert.equal(code, 4)
    assert.equal(error, 'swarmtop: The command printed more than 64 MiB and was stopped: make it print less\n')
    assert.partialDeepStrictEqual(JSON.parse(out), { result: 'failed', exitCode: null, exceededLimit: 'output' })
  })

  test('stops a command whose requests are too large together', async t => {
    const { plan } = await serveShop(t)
    const script = `const socketPath = process.env.DOCKER_HOST.slice('unix://'.length)
      let left = 20
      const send = () => left-- > 0 && http.request({ socketPath, method: 'POST', path: '/configs/create' }, answer => answer.resume().on('end', send)).end(' '.repeat(4e6))
      send()`
    const { code, error } = await plan('--', process.execPath, '-e', script)
    assert.equal(code, 4)
    assert.match(error, /^swarmtop: The command sent more than 64 MiB to the copy and was stopped: [^\n]+\n$/)
  })

  test('says that a command still runs, and that a process has outlived it', async t => {
    const { socket } = await serveShop(t)
    const folder = temporaryFolder(t)
    const untilTestEnds = `while [ -d ${folder} ]; do sleep 0.1; done`
    const leave = `child_process.spawn('sh', ['-c', '${untilTestEnds}'], { detached: true, stdio: 'inherit' }).unref()`
    const script = `docker node ls; '${process.execPath}' -e "${leave}"; until [ -e ${folder}/go ]; do sleep 0.1; done`
    const child = swarmtop(['plan', ...onSockets(socket), '--', 'sh', '-c', script]).spawn(t, join(folder, 'out'))
    assert.match(String(await once(child.stderr, 'data')), STILL_RUNS)
    writeFileSync(join(folder, 'go'), '')
    assert.deepEqual(await once(child, 'exit'), [0, null])
    assert.match(readFileSync(join(folder, 'out'), 'utf8'), /^! A process that the command started still runs/m)
  })

  test('ends the command and removes the copy at Ctrl+C', async t => {
    const { socket } = await serveShop(t)
    const note = join(temporaryFolder(t), 'note')
    const script = `echo $$ $DOCKER_HOST >${note}.new; mv ${note}.new ${note}; exec sleep 600`
    const child = swarmtop(['plan', ...onSockets(socket), '--', 'sh', '-c', script]).spawn(t)
    const exited = once(child, 'exit')
    const [pid = '', host = ''] = (await waitFor('the command', () => readFileSync(note, 'utf8'))).trim().split(' ')
    const folder = dirname(host.replace('unix://', ''))
    assert.equal(existsSync(folder), true)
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
