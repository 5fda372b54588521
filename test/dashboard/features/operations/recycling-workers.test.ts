/* Many workers exit with 0 every few minutes, to be restarted with fresh memory. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { describeEntry } from '../../../../source/dashboard/state/journal-text.ts'
import { simulatedSwarm } from '../../../helpers/simulated-swarm.ts'
import { readQuestion, startSecretSession, TLS_FILE } from '../secrets/secret-session.ts'

/** The update of `queue` takes longer than its tasks live. */
function startSession(t, { code = 0, replicas = 2 } = {}) {
  const swarm = simulatedSwarm({ images: { queue: { exit: { chance: 1, afterMs: [70_000, 70_000], code } } } })
  const SecretID = swarm.call('POST', '/secrets/create', { Name: 'cert', Data: btoa('first') }).value.ID
  for (const Name of ['queue', 'web'])
    swarm.create({
      Name,
      Labels: { 'com.docker.stack.namespace': 'shop' },
      Mode: { Replicated: { Replicas: Name === 'queue' ? replicas : 1 } },
      UpdateConfig: { Parallelism: 1, Delay: 20e9, Monitor: 5e9, FailureAction: 'continue', Order: 'start-first' },
      TaskTemplate: {
        ContainerSpec: { Image: `${Name}:1`, Secrets: [{ SecretID, SecretName: 'cert', File: TLS_FILE }] },
      },
    })
  swarm.pass(code === 0 ? 630_000 : 10_000)
  return startSecretSession(t, { swarm })
}

async function readResult({ app, session, run, confirm }, command) {
  await run(command)
  confirm()
  session.pass(130)
  return describeEntry(app.state.swarm.journal.findLast(({ kind }) => kind === 'sequence')).text
}

const passUntilRestart = ({ session, swarm }) =>
  session.passUntil('a restart', () => swarm.tasks('queue').some(({ DesiredState }) => DesiredState === 'ready'))

for (const command of ['rotate cert ~/new.pem', 'force shop']) {
  test(`:${command} is done although a worker recycles itself during and after its step`, async t => {
    assert.match(await readResult(startSession(t, { replicas: 5 }), command), /: done in [^;]+$/)
  })
}

test('the same exits with the code 1 fail the sequence', async t => {
  assert.match(await readResult(startSession(t, { code: 1 }), 'force shop'), /failed.*queue/)
})

test('between two runs, a confirmation does not call the worker failing, or its rollback needed', async t => {
  const started = startSession(t)
  await readResult(started, 'force shop')
  passUntilRestart(started)
  await started.run('force shop')
  assert.doesNotMatch(readQuestion(started.app), /already fails|No rollback/)
})

test('between two runs, a graceful maintenance waits for the worker, and no check fails', async t => {
  const started = startSession(t, { replicas: 5 })
  passUntilRestart(started)
  await started.run('maintenance node4')
  await started.press('g')
  assert.match(started.screen(), /No check failed so far/)
})
