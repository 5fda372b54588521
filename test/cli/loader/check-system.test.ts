import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { checkNodeVersion, checkPlatform } from '../../../source/cli/loader/check-system.ts'

test('a Node version below the minimum in package.json is rejected, with a command that runs a newer one', () => {
  assert.equal(
    checkNodeVersion('20.18.3', ['/usr/bin/swarmtop', 'watch', '--on-trouble', "mail -s 'a swarm' ops"]),
    `swarmtop: Node 20.18.3 is too old, 20.19 or later is needed. This command runs it with Node 24:
npx -p node@24 node /usr/bin/swarmtop watch --on-trouble 'mail -s '\\''a swarm'\\'' ops'
`,
  )
  assert.equal(checkNodeVersion('20.19.0', []), null)
  assert.match(checkNodeVersion('21.7.3', []) ?? '', /too old, 22\.3 or later/)
  assert.match(checkNodeVersion('22.2.0', []) ?? '', /^swarmtop: Node 22\.2\.0 is too old/)
  assert.equal(checkNodeVersion('22.3.0', []), null)
  assert.equal(checkNodeVersion('100.1.0', []), null)
  const { engines } = JSON.parse(readFileSync('package.json', 'utf8')) as { engines: { node: string } }
  assert.equal(engines.node, '>=20.19')
})

test('Windows gets one sentence that names WSL; Linux and macOS get none', () => {
  assert.match(checkPlatform('win32') ?? '', /^swarmtop: [^\n.]* in WSL[^\n.]*\n$/)
  assert.deepEqual([checkPlatform('linux'), checkPlatform('darwin')], [null, null])
})
