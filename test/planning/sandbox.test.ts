import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { existsSync, statSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { type TestContext, test } from 'node:test'
import { createSandbox } from '../../source/planning/sandbox/sandbox.ts'
import { temporaryFolder } from '../helpers/process/temporary-folder.ts'

/** All programs that the wrappers stand in front of only print how they were called. */
function createEnvironment(t: TestContext): NodeJS.ProcessEnv & { readonly FOLDER: string } {
  const FOLDER = temporaryFolder(t)
  for (const name of ['docker', 'docker-compose', 'sudo', 'doas', 'su', 'ssh']) {
    const script =
      '#!/bin/sh\necho "ran $DOCKER_HOST$DOCKER_CONTEXT$DOCKER_TLS$DOCKER_TLS_VERIFY$DOCKER_CERT_PATH $*"\n'
    writeFileSync(join(FOLDER, name), script, { mode: 0o700 })
  }
  const tls = { DOCKER_TLS: '1', DOCKER_TLS_VERIFY: '1', DOCKER_CERT_PATH: FOLDER }
  return { FOLDER, PATH: FOLDER, DOCKER_HOST: 'unix:///real.sock', DOCKER_CONTEXT: 'prod', ...tls }
}

function run(t: TestContext, words: readonly string[], environment = createEnvironment(t)) {
  const sandbox = createSandbox(words, environment)
  const [program = '', ...rest] = sandbox.words
  const { status, stdout } = spawnSync(program, rest, { env: sandbox.environment, encoding: 'utf8' })
  const refused = sandbox.listRefusedCalls()
  sandbox.remove()
  return { status, out: stdout.replace(sandbox.socketPath, 'COPY').trim(), refused }
}

test('docker gets the copy as its only engine', t => {
  const lines = [
    'stack deploy -c stack.yml shop',
    '-D -l debug stack deploy -c stack.yml shop',
    '--config Home --log-level=debug service create --host db:10.0.0.1 api',
    '-lcritical node ls',
  ]
  for (const line of lines) {
    assert.deepEqual(run(t, ['docker', ...line.split(' ')]), { status: 0, out: `ran unix://COPY ${line}`, refused: [] })
  }
})

test('the wrapper refuses every spelling of another engine', t => {
  const table = {
    'docker -H': ['-H x', '-Hx', '-H=x', '-DH x', '-D -Hx', '-l debug -H x', '-Dl debug -H x', '--config node -H x'],
    'docker --host': ['--host x', '--host=x', '--tls --host x', '--log-level debug --host x'],
    'docker -c': ['-c x', '-cx', '-c=x', '-Dcx', '-l=debug -c x'],
    'docker --context': ['--context x', '--context=x', '--debug=true --context x'],
  }
  for (const [call, spellings] of Object.entries(table)) {
    for (const options of spellings) {
      const words = `docker ${options} node ls`.split(' ')
      assert.deepEqual(run(t, words), { status: 126, out: '', refused: [call] }, options)
    }
  }
})

test('commands that could change a registry without the engine are refused', t => {
  const environment = createEnvironment(t)
  for (const [line, call] of [
    ['docker manifest push app:1', 'docker manifest push'],
    ['docker -D --config push -l debug manifest --insecure push app:1', 'docker manifest push'],
    ['docker trust sign app:1', 'docker trust sign'],
    ['docker trust revoke app:1', 'docker trust revoke'],
    ['docker trust signer add --key k.pub ops app', 'docker trust signer'],
    ['docker build --push .', 'docker build'],
    ['docker image build --output type=registry .', 'docker image build'],
    ['docker builder build --push .', 'docker builder build'],
    ['docker buildx --builder ls bake --push', 'docker buildx bake'],
    ['docker buildx imagetools create -t app:2 app:1', 'docker buildx imagetools'],
    ['docker compose -f config publish app:1', 'docker compose publish'],
    ['docker compose build --push', 'docker compose build'],
    ['docker-compose -p config push', 'docker compose push'],
    [`${environment.FOLDER}/docker-compose publish app:1`, 'docker compose publish'],
    ['docker scout push app:1', 'docker scout (unknown, or a plugin)'],
  ]) {
    assert.deepEqual(run(t, line.split(' '), environment), { status: 126, out: '', refused: [call] }, line)
  }
})

test('commands that only read a registry, or that go through the engine, run', t => {
  const environment = createEnvironment(t)
  for (const line of [
    'docker --version',
    'docker manifest inspect push',
    'docker trust inspect app:1',
    'docker buildx --builder b imagetools inspect app:1',
    'docker compose -f push.yml --env-file .env config',
    'docker-compose config',
    'docker image push build',
    'docker service create --name build app:1 manifest push',
  ]) {
    assert.deepEqual(run(t, line.split(' '), environment).refused, [], line)
  }
})

test('a refusal is recorded even if the script ignores it', t => {
  const table = [
    ...['sudo', 'doas', 'su', 'ssh'].map(name => [`${name} docker ps`, name]),
    ['DOCKER_HOST=unix:///other.sock docker ps', 'docker with another DOCKER_HOST'],
    ['DOCKER_CONTEXT=prod docker ps', 'docker with DOCKER_CONTEXT'],
  ]
  for (const [line, call] of table)
    assert.deepEqual(run(t, ['/bin/sh', '-c', `${line} || true`]), { status: 0, out: '', refused: [call] })
})

test('a script that unsets DOCKER_HOST still reaches the copy', t => {
  assert.equal(run(t, ['/bin/sh', '-c', 'unset DOCKER_HOST; docker ps']).out, 'ran unix://COPY ps')
})

test('a command with the path of a program goes through its wrapper', t => {
  const environment = createEnvironment(t)
  assert.deepEqual(run(t, [join(environment.FOLDER, 'docker'), '-Hx', 'ps'], environment).refused, ['docker -H'])
  assert.deepEqual(run(t, [join(environment.FOLDER, 'sudo'), 'ls'], environment).refused, ['sudo'])
})

test('a missing program gets one sentence', t => {
  const environment = createEnvironment(t)
  const table = [
    ['deploy.sh', /^Command not found: deploy\.sh is not on the PATH; .* write \.\/deploy\.sh$/],
    ['./nothing.sh', /^Command not found: \.\/nothing\.sh is missing or not executable/],
    ['docker node ls', /^Command not found: "docker node ls" is one word/],
  ] as const
  for (const [program, message] of table) assert.throws(() => createSandbox([program], environment), { message })
  assert.throws(() => createSandbox(['docker'], { PATH: '/nowhere' }), { message: /^A plan needs the docker CLI/ })
})

test('the folder is private, and is removed', t => {
  const { socketPath, remove } = createSandbox(['docker'], createEnvironment(t))
  assert.equal(statSync(dirname(socketPath)).mode & 0o777, 0o700)
  remove()
  assert.equal(existsSync(dirname(socketPath)), false)
})
