import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { createReadStream } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { test } from 'node:test'
import { SYSTEM_CLOCK } from '../../../../source/basics/clock.ts'
import { runShellCommand } from '../../../../source/cli/commands/watch/run-command.ts'
import { HeldClock } from '../../../helpers/held-clock.ts'
import { temporaryFolder } from '../../../helpers/process/temporary-folder.ts'

const run = (command: string, input = '{}\n', clock = new HeldClock(), onOutput = (_: Buffer) => {}) =>
  runShellCommand({ command, input, environment: { ...process.env, SWARMTOP_EVENT: 'begin' }, onOutput }, clock)

test('a command can read the alert from /dev/stdin', async context => {
  const file = join(temporaryFolder(context), 'read')
  assert.equal(await run(`{ echo "$SWARMTOP_EVENT"; cat /dev/stdin; } > '${file}'`, '{"id":"1"}\n'), null)
  assert.equal(await readFile(file, 'utf8'), 'begin\n{"id":"1"}\n')
})

test('a command need not read the alert', async () => {
  assert.equal(await run('exec true', 'x'.repeat(500_000)), null)
})

test('the end of a command is explained', async () => {
  const table = [
    ['exit 22', 'failed with exit code 22'],
    ['/no/such/program 2>/dev/null', 'failed with exit code 127: the shell did not find a program'],
    ['exit 137', 'was ended by SIGKILL'],
  ] as const
  for (const [command, text] of table) assert.equal(await run(command), text)
})

test('a command that hangs is stopped after a minute, with all its child processes', async context => {
  const pipe = join(temporaryFolder(context), 'pipe')
  execFileSync('mkfifo', [pipe])
  const clock = new HeldClock()
  const result = run(`exec 3>'${pipe}'; trap '' TERM; sleep 1000 & echo started >&3; sleep 1000`, '', clock)
  // The stream ends when the last process that has the pipe has ended.
  const stream = createReadStream(pipe)
  await once(stream, 'data')
  clock.advance(60_000)
  clock.advance(5000)
  assert.equal(await result, 'took longer than 60 s and was stopped')
  await once(stream.resume(), 'end')
})

test('the output of a command is passed on before its end is reported', async context => {
  context.mock.timers.enable({ apis: ['setTimeout'] })
  const chunks: Buffer[] = []
  assert.equal(await run('echo 1; echo 2 >/dev/stderr', '', undefined, chunk => chunks.push(chunk)), null)
  assert.equal(chunks.join(''), '1\n2\n')
})

test('a command has ended even if it leaves a process behind', async () => {
  const pid = Promise.withResolvers<Buffer>()
  const result = await run('sleep 1000 & echo $!; exit 3', '', undefined, pid.resolve)
  process.kill(Number(await pid.promise))
  assert.equal(result, 'failed with exit code 3')
})

test('a command that prints without an end is stopped', async () => {
  let printedBytes = 0
  const clock = { ...SYSTEM_CLOCK, after: (ms, call) => SYSTEM_CLOCK.after(ms === 5000 ? 0 : ms, call) }
  const result = await run('yes', '', clock, chunk => (printedBytes += chunk.length))
  assert.equal(result, 'printed more than 1 MiB and was stopped')
  assert.ok(printedBytes > 0 && printedBytes <= 2 ** 20)
})
