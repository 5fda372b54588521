import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { parse } from 'yaml'
import { temporaryFolder } from '../helpers/process/temporary-folder.ts'

const { run } = parse(readFileSync('.github/workflows/release.yml', 'utf8')).jobs.npm.steps.at(-1)

for (const [error, exitCode] of [
  ['You cannot publish over the previously published versions: 2.0.1.', 0],
  ['409 Conflict - Cannot stage previously published version "2.0.1"', 0],
  ['409 Conflict - Cannot publish over previously staged version "2.0.1".', 0],
  ['Cannot implicitly apply the "latest" tag because previously published version 3.0.0 is higher', 1],
  ['403 Forbidden', 1],
]) {
  test(`the release at npm ${exitCode === 0 ? 'passes' : 'fails'} after: ${error}`, t => {
    const cwd = temporaryFolder(t)
    const npm = `#!/bin/sh\n[ "$1" = stage ] || exit 0\necho 'npm error ${error}' >&2\nexit 1`
    writeFileSync(join(cwd, 'npm'), npm, { mode: 0o700 })
    const env = { PATH: `${cwd}:${process.env.PATH}` }
    assert.equal(spawnSync('bash', ['-eo', 'pipefail', '-c', run], { cwd, env }).status, exitCode)
  })
}
