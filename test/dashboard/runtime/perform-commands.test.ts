import assert from 'node:assert/strict'
import { createHash } from 'node:crypto'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { type TestContext, test } from 'node:test'
import { type CommandContext, runUserCommand } from '../../../source/dashboard/runtime/perform-commands.ts'
import { acceptedOutcome, refusedOutcome } from '../../../source/operations/changes/calls.ts'
import { type DeployCommand, toOperation } from '../../../source/operations/commands/user-command.ts'
import { temporaryFolder } from '../../helpers/whole-program.ts'

/** Deploys a file that was planned with the content `planned`. The script stands in for the docker CLI. */
async function deploy(t: TestContext, script: string, content = 'planned') {
  const PATH = temporaryFolder(t)
  const file = join(PATH, 'stack.yml')
  writeFileSync(join(PATH, 'docker'), `#!/bin/sh\n${script}\n`, { mode: 0o700 })
  writeFileSync(file, content)
  const command: DeployCommand = { kind: 'deploy', stack: 'shop', files: [file], switches: [], resolveImage: '' }
  const filesDigest = createHash('sha256').update('planned\0').digest('hex')
  const context = { engines: { dockerEnvironment: () => ({ PATH }) } } as unknown as CommandContext
  const operation = toOperation(command, null)
  // Nothing else keeps the process alive, since a deploy may outlive it.
  const alive = setInterval(() => {}, 1_000)
  t.after(() => clearInterval(alive))
  return runUserCommand({ kind: 'run-command', requestId: 1, host: 0, command, operation, filesDigest }, context)
}

test('a deploy runs only the file that was planned', async t => {
  assert.deepEqual(await deploy(t, 'exit 0'), acceptedOutcome())
  const text = 'the stack file changed after the plan; deploy again'
  assert.deepEqual(await deploy(t, 'exit 0', 'edited'), refusedOutcome({ kind: 'not-run', text }))
})

test('a failed deploy reports the last line of the output, without values of variables', async t => {
  assert.deepEqual(
    await deploy(t, 'echo Creating service; echo invalid variable TOKEN=hunter2 >&2; exit 3'),
    refusedOutcome({ kind: 'command-failed', exitCode: 3, text: 'invalid variable TOKEN=•••' }),
  )
})
