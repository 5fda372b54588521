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
