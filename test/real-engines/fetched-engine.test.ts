import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { test } from 'node:test'
import { findCommand } from './lab/commands.ts'
import { hasDebianKeyring } from './lab/fetched-engine.ts'

const skip = !hasDebianKeyring() && 'this machine does not run Debian'

test('a fetch refuses an unsigned mirror, and leaves only the programs of the last fetch', { skip }, t => {
  const folder = mkdtempSync(join(tmpdir(), 'swarmtop-fetch-'))
  t.after(() => rmSync(folder, { recursive: true }))
  const files = {
    'apt-get': `#!/bin/sh\n[ "$1" = indextargets ] && echo file:${folder}/mirror || exec ${findCommand('apt-get')} "$@"`,
    'mirror/dists/testing/Release': 'Suite: testing\n',
    'swarmtop-lab/bin/dockerd': '',
    'swarmtop-lab/fetch-interrupted/docker.io.deb': '',
  }
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), text, { mode: 0o755 })
  }

  const { status, stderr } = spawnSync(process.execPath, [join(import.meta.dirname, './lab/cli.ts'), 'fetch'], {
    env: { PATH: `${folder}:${process.env.PATH}`, XDG_CACHE_HOME: folder },
    encoding: 'utf8',
  })

  assert.match(stderr, /is not signed/)
  assert.equal(status, 1)
  assert.deepEqual(readdirSync(join(folder, 'swarmtop-lab'), { recursive: true }), ['bin', 'bin/dockerd'])
})
