import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { type TestContext, test } from 'node:test'
import { type CommandContext, runUserCommand } from '../../../source/dashboard/runtime/perform-commands.ts'
import { digestStackFiles } from '../../../source/files/stack-files.ts'
import { acceptedOutcome, refusedOutcome } from '../../../source/operations/changes/calls.ts'
import { toOperation, type UserCommand } from '../../../source/operations/commands/user-command.ts'
import { temporaryFolder } from '../../helpers/process/temporary-folder.ts'

const FILES = {
  'stack.yml': `x-base: &base { env_file: [api.env] }
services: { api: { <<: *base, image: api }, db: { env_file: db.env } }
configs: { settings: { file: ./settings.txt } }`,
  'api.env': 'A=1',
  'db.env': 'B=1',
  'settings.txt': 'c=1',
}

/** Runs a command after its plan. `script` stands in for docker. `edited` changes in between. */
async function run(t: TestContext, script: string, { edited = '' } = {}) {
  const PATH = temporaryFolder(t)
  writeFileSync(join(PATH, 'docker'), `#!/bin/sh\n${script}\n`, { mode: 0o700 })
  for (const [name, text] of Object.entries(FILES)) writeFileSync(join(PATH, name), text)
  const files = [join(PATH, 'stack.yml')]
  const command: UserCommand = { kind: 'deploy', stack: 'shop', files, switches: [], resolveImage: '' }
  const filesDigest = await digestStackFiles(files)
  if (edited !== '') writeFileSync(join(PATH, edited), '\n# edited', { flag: 'a' })
  const context = {
    engines: { dockerEnvironment: () => ({ PATH }), endpointAt: () => ({ kind: 'unix' }) },
  } as unknown as CommandContext
  const operation = toOperation(command, null)
  // Nothing else keeps the process alive, since a deploy may outlive it.
  const alive = setInterval(() => {}, 1_000)
  t.after(() => clearInterval(alive))
  return runUserCommand({ kind: 'run-command', requestId: 1, host: 0, command, operation, filesDigest }, context)
}

test('a deploy runs only with the files that were planned', async t => {
  assert.deepEqual(await run(t, 'exit 0'), acceptedOutcome())
  const text = 'a file of the stack changed after the plan; deploy again'
  for (const edited of Object.keys(FILES))
    assert.deepEqual(await run(t, 'exit 0', { edited }), refusedOutcome({ kind: 'not-run', text }), edited)
})

test('a failure reports the error of docker', async t => {
  const failure = (text: string) => refusedOutcome({ kind: 'command-failed', exitCode: 3, text })
  assert.deepEqual(await run(t, 'echo Creating; echo invalid TOKEN=hunter2 >&2; exit 3'), failure('invalid TOKEN=•••'))
})

test('a deploy that fails on an edited secret says what to do', async t => {
  const error = 'failed to update secret shop_key: Error response from daemon: only updates to Labels are allowed'
  const text = `a secret can't change. Give it a new "name:" in the stack file, or use :rotate shop_key FILE`
  assert.deepEqual(await run(t, `echo ${error}; exit 1`), refusedOutcome({ kind: 'command-failed', exitCode: 1, text }))
})

test('a failure does not quote a value, even if only an earlier line shows that it is one', async t => {
  const outcome = await run(t, `printf '%s\\n' 'You may need to escape any $ with another $.' hunter2; exit 1`)
  assert.deepEqual(outcome, refusedOutcome({ kind: 'command-failed', exitCode: 1, text: '•••' }))
})
