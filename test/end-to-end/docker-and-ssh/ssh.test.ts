import assert from 'node:assert/strict'
import { once } from 'node:events'
import { type TestContext, test } from 'node:test'
import { setImmediate } from 'node:timers/promises'
import { createDialCommand, createSshArguments } from '../../../source/engine/ssh/ssh-arguments.ts'
import { atEnd } from '../../helpers/process/at-end.ts'
import { openForTest, startFakeEngine } from '../../helpers/servers/fake-engine.ts'
import { putSshOnPath, SSH_ENDPOINT } from '../../helpers/servers/fake-ssh.ts'
import { findSshServerObstacle, startSshServer } from '../../helpers/servers/ssh-server.ts'

const NOBODY_STOPS_IT = new AbortController().signal
const NOT_LISTENING = () => {}

const QUIET =
  '-T -C -o BatchMode=yes -o ConnectTimeout=30 -o LogLevel=INFO -o ServerAliveInterval=15 -o ServerAliveCountMax=2 -o ClearAllForwardings=yes -o RemoteCommand=none -o ControlMaster=no'

for (const [part, said] of [
  [{}, `${QUIET} -l ops -- m1 docker system dial-stdio`],
  [{ user: '', port: 2222 }, `${QUIET} -p 2222 -- m1 docker system dial-stdio`],
  [{ socketPath: '/x/y.sock' }, `${QUIET} -l ops -- m1 docker --host unix:///x/y.sock system dial-stdio`],
  [
    { requiresKnownHostKey: true },
    `${QUIET} -o StrictHostKeyChecking=yes -o UpdateHostKeys=no -o CheckHostIP=no -l ops -- m1 docker system dial-stdio`,
  ],
  [{ socketPath: "/it's;x" }, `${QUIET} -l ops -- m1 docker --host 'unix:///it'\\''s;x' system dial-stdio`],
] as const) {
  const endpoint = { ...SSH_ENDPOINT, ...part }
  test(`ssh ${said}`, () => assert.equal(createSshArguments(endpoint, createDialCommand(endpoint)).join(' '), said))
}

/** A real sshd, an engine behind it, and the endpoint that leads through the one to the other. */
async function startBehindSsh(context: TestContext, replies: Parameters<typeof startFakeEngine>[1] = {}) {
  const fake = await startFakeEngine(context, replies)
  assert(fake.endpoint.kind === 'unix')
  const ssh = await startSshServer(context)
  const { user, port } = ssh
  const name = `ssh://${user}@127.0.0.1:${port}${fake.endpoint.path}`
  const endpoint = {
    kind: 'ssh',
    name,
    context: '',
    user,
    host: '127.0.0.1',
    port,
    socketPath: fake.endpoint.path,
  } as const
  return { ...fake, ssh, endpoint }
}

test('Through the system’s own ssh', { skip: findSshServerObstacle() }, async suite => {
  await suite.test('readings share one connection, a ping has its own', async context => {
    const { endpoint, ssh } = await startBehindSsh(context)
    const engine = openForTest(context, endpoint)
    for (let count = 0; count < 3; count++) assert((await engine.readSwarm(NOBODY_STOPS_IT, NOT_LISTENING)).ok)
    assert.equal(ssh.started().filter(line => line.endsWith('dial-stdio')).length, 1)
    assert((await engine.ping(NOBODY_STOPS_IT)).ok)
    assert.equal(ssh.started().filter(line => line.endsWith('dial-stdio')).length, 2)
  })

  await suite.test('an answer of many megabytes arrives whole', async context => {
    const nodes = Array.from({ length: 80 }, (_, index) => ({ ID: `n${index}`, Spec: { Name: 'x'.repeat(50_000) } }))
    const { endpoint } = await startBehindSsh(context, { '/nodes': nodes })
    const answer = await openForTest(context, endpoint).readSwarm(NOBODY_STOPS_IT, NOT_LISTENING)
    assert(answer.ok)
    assert.deepEqual(answer.value.nodes, nodes)
  })

  await suite.test('giving up ends the connection on both sides', async context => {
    const stop = new AbortController()
    const closed = Promise.withResolvers<void>()
    const { endpoint } = await startBehindSsh(context, {
      '/events': (request, response) => {
        request.socket.once('close', () => closed.resolve())
        response.write('{"Type":"node"}\n')
      },
    })
    const onEnd = () => closed.reject(new Error('The stream ended before its first event'))
    openForTest(context, endpoint).watchEvents(stop.signal, () => stop.abort(), onEnd)
    await closed.promise
  })

  await suite.test('a reading that is given up leaves the way free for the next', async context => {
    const firstHangs = [new AbortController(), new AbortController()]
    const info = { Name: 'm1', Swarm: { LocalNodeState: 'active', ControlAvailable: true, Cluster: { ID: 'c1' } } }
    let next = 0
    const { endpoint } = await startBehindSsh(context, {
      '/info': (_request, response) => {
        const giveUp = firstHangs[next++]
        if (giveUp === undefined) response.end(JSON.stringify(info))
        else giveUp.abort()
      },
    })
    const engine = openForTest(context, endpoint)
    for (const { signal } of firstHangs) assert(!(await engine.readSwarm(signal, NOT_LISTENING)).ok)
    assert((await engine.readSwarm(NOBODY_STOPS_IT, NOT_LISTENING)).ok)
  })

  await suite.test('a list of volumes that hangs does not delay a reading', async context => {
    const asked = Promise.withResolvers<void>()
    const { endpoint } = await startBehindSsh(context, { '/volumes': () => asked.resolve() })
    const engine = openForTest(context, endpoint)
    void engine.fetchResource({ kind: 'volumes' }, NOBODY_STOPS_IT)
    await asked.promise
    assert((await engine.readSwarm(NOBODY_STOPS_IT, NOT_LISTENING)).ok)
  })

  await suite.test('closing the engine ends what hangs', async context => {
    const { endpoint } = await startBehindSsh(context, { '/info': () => engine.close() })
    const engine = openForTest(context, endpoint)
    const answer = await engine.readSwarm(NOBODY_STOPS_IT, NOT_LISTENING)
    assert.equal(answer.ok, false)
  })

  await suite.test('the key of a host that the user did not name is never accepted', async context => {
    const { endpoint, ssh } = await startBehindSsh(context)
    ssh.configureClient({ isHostKnown: false, hasKey: true, acceptsNew: true })
    const found = await openForTest(context, { ...endpoint, requiresKnownHostKey: true }).readSwarm(
      NOBODY_STOPS_IT,
      NOT_LISTENING,
    )
    assert(!found.ok && found.problem.kind === 'ssh')
    assert.match(found.problem.stderr, /Host key verification failed/)
    assert.ok((await openForTest(context, endpoint).readSwarm(NOBODY_STOPS_IT, NOT_LISTENING)).ok)
  })

  for (const [title, client, stderr] of [
    ['a host key that is not known', { isHostKnown: false, hasKey: true }, /Host key verification failed/],
    ['a key that is not accepted', { isHostKnown: true, hasKey: false }, /Permission denied \(/],
  ] as const) {
    await suite.test(`${title} is told in ssh's words, and nobody is asked`, async context => {
      const { endpoint, ssh } = await startBehindSsh(context)
      ssh.configureClient(client)
      const answer = await openForTest(context, endpoint).readSwarm(NOBODY_STOPS_IT, NOT_LISTENING)
      assert(!answer.ok && answer.problem.kind === 'ssh')
      assert.match(answer.problem.stderr, stderr)
      assert.equal(answer.problem.exitCode, 255)
      assert.equal(answer.problem.target, `${ssh.user}@127.0.0.1`)
    })
  }

  await suite.test('an engine that is not there is told in the words of docker over there', async context => {
    const { endpoint } = await startBehindSsh(context)
    const elsewhere = { ...endpoint, socketPath: '/nowhere/docker.sock' }
    const answer = await openForTest(context, elsewhere).ping(NOBODY_STOPS_IT)
    assert(!answer.ok && answer.problem.kind === 'ssh')
    assert.match(answer.problem.stderr, /ENOENT \/nowhere\/docker\.sock/)
    assert.equal(answer.problem.exitCode, 1)
  })
})

test('Without an ssh there is no way', async context => {
  const { PATH } = process.env
  atEnd(context, () => Object.assign(process.env, { PATH }))
  process.env.PATH = '/nowhere'
  const answer = await openForTest(context, SSH_ENDPOINT).ping(NOBODY_STOPS_IT)
  assert(!answer.ok && answer.problem.kind === 'ssh')
  assert.equal(answer.problem.exitCode, null)
  assert.match(answer.problem.stderr, /ENOENT/)
})

const HANGS = 'exec cat > /dev/null'

test('A reading that is given up starts no other ssh for the calls that waited', async context => {
  const { started, whenStarted } = putSshOnPath(context, HANGS)
  const giveUp = new AbortController()
  const reading = openForTest(context, SSH_ENDPOINT).readSwarm(giveUp.signal, NOT_LISTENING)
  const ended = once(await whenStarted, 'exit')

  giveUp.abort()

  assert.equal((await reading).ok, false)
  await ended
  assert.equal(started.length, 1)
})

test('Who waited behind a reading that is given up gets a connection all the same', async context => {
  const { started, whenStarted } = putSshOnPath(context, HANGS)
  const giveUp = new AbortController()
  const engine = openForTest(context, SSH_ENDPOINT)
  const reading = engine.readSwarm(giveUp.signal, NOT_LISTENING)
  const operation = engine.performOperation({ kind: 'drain', nodeId: 'n1', name: 'w1' }, NOBODY_STOPS_IT)
  const ended = once(await whenStarted, 'exit')

  giveUp.abort()
  await reading
  await ended
  while (started.length < 2) await setImmediate()

  engine.close()
  await operation
  assert.equal(started.length, 2)
})

test('An ssh that fails is tried once a reading', async context => {
  const { started } = putSshOnPath(context, 'echo nobody there >&2; exit 255')
  const answer = await openForTest(context, SSH_ENDPOINT).readSwarm(NOBODY_STOPS_IT, NOT_LISTENING)
  assert.deepEqual(answer, {
    ok: false,
    problem: { kind: 'ssh', target: 'ops@m1', stderr: 'nobody there', exitCode: 255 },
  })
  assert.equal(started.length, 1)
})

for (const printed of ['Agent pid 4711', 'Hello, ops!\\n\\nLast backup: today']) {
  test(`The text of a login shell is told: ${printed}`, async context => {
    const answer = `HTTP/1.1 200 OK\\r\\nContent-Length: 2\\r\\n\\r\\nOK`
    const { started } = putSshOnPath(context, `printf '${printed}\\n${answer}'; ${HANGS}`)
    const reading = await openForTest(context, SSH_ENDPOINT).readSwarm(NOBODY_STOPS_IT, NOT_LISTENING)
    const text = printed.replaceAll('\\n', '\n')
    assert.deepEqual(reading, { ok: false, problem: { kind: 'shell-output', target: 'ops@m1', text } })
    assert.equal(started.length, 1)
  })
}

test('An answer is complete if ssh ends before its output has been read', async context => {
  const { whenStarted } = putSshOnPath(context, `printf 'HTTP/1.1 200 OK\\r\\nContent-Length: 2\\r\\n\\r\\nOK'`)
  context.mock.timers.enable({ apis: ['setTimeout'] })
  const answer = openForTest(context, SSH_ENDPOINT).ping(NOBODY_STOPS_IT)
  const ssh = await whenStarted
  ssh.emit('exit', 0, null)
  context.mock.timers.tick(1000)
  assert.ok((await answer).ok)
})

test('An ssh that a signal has ended was there', async context => {
  putSshOnPath(context, 'kill -TERM $$')
  const answer = await openForTest(context, SSH_ENDPOINT).ping(NOBODY_STOPS_IT)
  assert(!answer.ok && answer.problem.kind === 'ssh')
  assert.equal(answer.problem.exitCode, 143)
})

test('What ssh logs for debugging does not push out the reason', async context => {
  const log = 'i=0; while [ $i -lt 200 ]; do echo "debug1: some line of a log that goes on and on"; i=$((i+1)); done'
  putSshOnPath(context, `{ echo 'Permission denied (publickey).'; ${log}; } >&2; exit 255`)
  const answer = await openForTest(context, SSH_ENDPOINT).ping(NOBODY_STOPS_IT)
  assert(!answer.ok && answer.problem.kind === 'ssh')
  assert.equal(answer.problem.stderr, 'Permission denied (publickey).')
})

test('A line through ssh is given more time than others before it counts as late', async context => {
  const { endpoint } = await startFakeEngine(context)
  assert.deepEqual(openForTest(context, endpoint).timeouts, { pingAfterMs: 2_000, pingTimeoutMs: 2_000 })
  assert.deepEqual(openForTest(context, SSH_ENDPOINT).timeouts, { pingAfterMs: 75_000, pingTimeoutMs: 15_000 })
})
