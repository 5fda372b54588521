import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { checkNodeVersion, checkPlatform } from '../../../source/cli/loader/check-system.ts'

test('a Node version below the minimum in package.json is rejected, with a command that runs a newer one', () => {
  assert.equal(
    checkNodeVersion('25.9.0', ['/usr/bin/swarmtop', 'watch', '--on-trouble', "mail -s 'a swarm' ops"]),
    `swarmtop: Node 25.9.0 is too old, 26 or later is needed. This command runs it with Node 26:
npx -p node@26 node /usr/bin/swarmtop watch --on-trouble 'mail -s '\\''a swarm'\\'' ops'
`,
  )
  assert.equal(checkNodeVersion('26.0.0', []), null)
  assert.equal(checkNodeVersion('100.1.0', []), null)
  const { engines } = JSON.parse(readFileSync('package.json', 'utf8')) as { engines: { node: string } }
  assert.equal(engines.node, '>=26')
})

test('Windows gets one sentence that names WSL; Linux and macOS get none', () => {
  assert.match(checkPlatform('win32') ?? '', /^swarmtop: [^\n.]* in WSL[^\n.]*\n$/)
  assert.deepEqual([checkPlatform('linux'), checkPlatform('darwin')], [null, null])
})
