import assert from 'node:assert/strict'
import { once } from 'node:events'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { test } from 'node:test'
import { swarmtop } from '../../helpers/built-program.ts'
import { needsLinux } from '../../helpers/process/needs-linux.ts'
import { temporaryFolder } from '../../helpers/process/temporary-folder.ts'

const withFullDisk = needsLinux('/dev/full')

test(
  'watch runs the command for a missing engine, also with a full disk, and stops it on SIGTERM',
  withFullDisk,
  async context => {
    const host = `unix://${join(temporaryFolder(context), 'docker.sock')}`
    const command = `cat; trap '' TERM; sleep 1000`
    const watch = swarmtop(['watch', '--host', host, '--for', '0', '--on-trouble', command]).spawn(context, '/dev/full')
    const lines: string[] = []
    // The output of the command is open until all of its processes have ended.
    for await (const line of createInterface({ input: watch.stderr })) {
      lines.push(line)
      if (line.startsWith('{')) watch.kill('SIGTERM')
    }
    assert.equal(watch.exitCode ?? (await once(watch, 'exit'))[0], 143)
    const [first = '', second = '{}', ...others] = lines
    assert.match(first, /^swarmtop: No data yet: There is no Docker socket at /)
    const { event, object, severity, source } = JSON.parse(second)
    assert.deepEqual([event, severity, object, source], ['begin', 'critical', 'engine', { kind: 'engine', name: host }])
    assert.deepEqual(others, [])
  },
)

test('the command gets the environment of the user', async context => {
  const host = `unix://${join(temporaryFolder(context), 'docker.sock')}`
  const command = 'echo "seen: $DEBUG,$NODE_ENV."'
  const terminal = swarmtop(['watch', '--host', host, '--for', '0', '--on-trouble', command], {
    env: { DEBUG: '*' },
  }).open(context)
  await terminal.waitForScreen('seen: *,.')
})

test('a time in place of a command gets a warning, and watch goes on', async context => {
  const host = `unix://${join(temporaryFolder(context), 'docker.sock')}`
  const terminal = swarmtop(['watch', '--host', host, '--for', '0', '--heartbeat', '1m']).open(context)
  await terminal.waitForScreen('--heartbeat takes a command, not a time')
  await terminal.waitForScreen('begin critical')
})

test('a failed command is repeated, and runs once with --retry 0', async context => {
  const folder = temporaryFolder(context)
  const watch = (command: string, ...flags: string[]) =>
    swarmtop([
      'watch',
      '--host',
      `unix://${folder}/docker.sock`,
      '--for',
      '0',
      '--on-trouble',
      command,
      ...flags,
    ]).spawn(context)
  const readUntil = async (child, last: RegExp) => {
    const lines: string[] = []
    for await (const line of createInterface({ input: child.stderr })) if (lines.push(line) && last.test(line)) break
    return lines.slice(1)
  }
  const [single, repeated] = await Promise.all([
    readUntil(watch('exit 7', '--retry', '0'), /exit code/),
    readUntil(watch(`mkdir ${folder}/tried 2>&- && exit 7; echo "$SWARMTOP_SUMMARY"`), /attempt/),
  ])
  const subject = 'swarmtop: The command for "engine" (begin)'
  assert.deepEqual(single, [`${subject} failed with exit code 7. With --retry 0, it is not repeated`])
  assert.equal(
    repeated[0],
    `${subject} failed with exit code 7. It is repeated for 24 h, and while the problem is open`,
  )
  assert.match(repeated[1], /^critical \[swarm \S+\] No data\. There is no Docker socket at /)
  assert.deepEqual(repeated.slice(2), [`${subject} succeeded at attempt 2`])
})
