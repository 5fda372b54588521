import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { test } from 'node:test'
import { readDeployedServices } from '../../source/planning/sandbox/read-deploys.ts'
import { createSandbox } from '../../source/planning/sandbox/sandbox.ts'
import { temporaryFolder } from '../helpers/process/temporary-folder.ts'

const STACK = `x-common: &common { restart: always }
services:
  db:
    <<: *common
    depends_on: [cache]
    volumes: ["./conf:/conf:ro", "data:/data", "/srv:/srv", "\${PWD:-.}/a:/a", { type: bind, source: logs, target: /logs }]
    environment:
      URL: postgres://$DB_USER:\${DB_PASSWORD}@db/\${EMPTY}
      FINE: \${LEVEL:-info} $$HOME_OF_IMAGE \${TOKEN}
      PASSWORD: x!$SECRETPART
`

const DB = {
  name: 'shop_db',
  ignoredKeys: ['restart', 'depends_on'],
  relativePaths: ['./conf', `\${PWD:-.}/a`, './logs'],
  emptyVariables: ['$DB_USER', '$DB_PASSWORD', '$EMPTY', 'a variable in PASSWORD'],
  interpolatedNames: ['URL', 'FINE', 'PASSWORD'],
}

for (const [name, words, content, expected] of [
  ['a file', 'stack deploy -c stack.yml shop', STACK, [DB]],
  ['other spellings', '-D stack up shop --resolve-image never --compose-file=gone.yml,stack.yml', STACK, [DB]],
  [
    'UTF-16 with CRLF',
    'stack deploy -dcstack.yml shop',
    Buffer.from(`\ufeff${STACK.replaceAll('\n', '\r\n')}`, 'utf16le'),
    [DB],
  ],
  [
    'a later file',
    'stack deploy -c stack.yml -c prod.yml shop',
    STACK,
    [{ ...DB, relativePaths: ['./logs'], emptyVariables: [], interpolatedNames: ['FINE'] }],
  ],
  ['CR', 'stack deploy -c stack.yml shop', STACK.replaceAll('\n', '\r'), [DB]],
  ['standard input', 'stack deploy -c - shop < stack.yml', STACK, []],
  ['a broken file', 'stack deploy -c stack.yml shop', 'services: [', []],
  ['another command', 'stack config -c stack.yml', STACK, []],
]) {
  test(`the deploys of a script, with its folder and its variables: ${name}`, async t => {
    const folder = temporaryFolder(t)
    mkdirSync(join(folder, 'my stacks'))
    writeFileSync(join(folder, 'my stacks/stack.yml'), content)
    writeFileSync(
      join(folder, 'my stacks/prod.yml'),
      'services: { db: { volumes: [/c:/conf, a:/a], environment: [URL=a, PASSWORD=b] } }',
    )
    writeFileSync(join(folder, 'docker'), '#!/bin/sh\n', { mode: 0o700 })
    const sandbox = createSandbox(['sh'], { PATH: `${folder}:${process.env.PATH}` })
    t.after(sandbox.remove)
    execFileSync('sh', ['-c', `cd 'my stacks' && TOKEN=hunter2 EMPTY= docker ${words}`], {
      cwd: folder,
      env: sandbox.environment,
    })
    assert.deepEqual(await readDeployedServices(sandbox.listDeployCalls()), expected)
    assert.doesNotMatch(readFileSync(join(dirname(sandbox.socketPath), 'deploys'), 'utf8'), /hunter2/)
  })
}
