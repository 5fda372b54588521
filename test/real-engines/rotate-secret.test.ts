import assert from 'node:assert/strict'
import { createHash } from 'node:crypto'
import { readFileSync, writeFileSync } from 'node:fs'
import { connect } from 'node:net'
import { join } from 'node:path'
import { test } from 'node:test'
import { SYSTEM_CLOCK } from '../../source/basics/clock.ts'
import { onSockets, swarmtop } from '../helpers/built-program.ts'
import { temporaryFolder } from '../helpers/process/temporary-folder.ts'
import { startFaultProxy } from '../helpers/servers/fault-proxy.ts'
import { QUESTION_WITH_PLAN } from '../helpers/terminal/answer-question.ts'
import { answer } from '../helpers/terminal/dashboard-keys.ts'
import { allShown } from '../helpers/terminal/dashboard-screen.ts'
import { newSwarm } from './lab/process-lab.ts'

const CONTENT = Buffer.from('\xff\xfecorrect-horse\0\r\n', 'latin1')

/** `web` fails with a secret that contains "staple". */
const formatStack = (definition: string) => `
version: '3.8'
services:
  api: &api
    image: swarmtop-lab:1
    entrypoint: [sleep, '999']
    stop_grace_period: 0s
    secrets: [{ source: wildcard, uid: '7', gid: '8', mode: 0400 }]
    deploy: { endpoint_mode: dnsrr, update_config: { monitor: 2s } }
  web:
    <<: *api
    entrypoint: [sh, -c, 'grep -q "s[t]aple" /run/secrets/wildcard && exit 1; exec sleep 999']
secrets:
  wildcard: { ${definition} }
`

test('a rotation fails and is undone, another continues after a lost answer, and no file has their content', {
  timeout: 300_000,
}, async t => {
  const lab = await newSwarm({ nodes: 1, managers: 1 })
  const docker = async (...words) => (await lab.docker('node1', ...words)).trim()
  const folder = temporaryFolder(t)
  const [old, next, stack, recording, cast, scrubbed, socket] = [
    'old',
    'next.pem',
    'stack.yml',
    'a.jsonl',
    'a.cast',
    'b.jsonl',
    'sock',
  ].map(name => join(folder, name))
  const deploy = definition => {
    writeFileSync(stack, formatStack(definition))
    return docker('stack', 'deploy', '--resolve-image', 'never', '-c', stack, 'shop')
  }
  writeFileSync(old, 'first')
  writeFileSync(next, CONTENT)
  await deploy(`file: ${old}`)
  const proxy = await startFaultProxy(socket, () => connect(lab.socket('node1')), SYSTEM_CLOCK)
  t.after(proxy.close)
  const terminal = swarmtop([...onSockets(socket), '--record', recording, '--cast', cast], {
    columns: 80,
    rows: 24,
  }).open(t)
  const see = pattern => terminal.waitForScreen(pattern, { limitMs: 90_000 })
  const enter = async (text, shown) => {
    terminal.type(text)
    await see(shown)
    terminal.press('enter')
  }
  const confirm = async (question, result) => {
    await see(allShown(question, ...QUESTION_WITH_PLAN))
    await answer(terminal)
    await see(result)
  }
  const readReferences = () =>
    docker(
      'service',
      'inspect',
      '--format',
      '{{json .Spec.TaskTemplate.ContainerSpec.Secrets}}',
      'shop_api',
      'shop_web',
    )
  await see(/2\/2 tasks/)

  const before = await readReferences()
  await enter(':rotate shop_wildcard', /:rotate shop_wildcard/)
  await enter('battery-staple', /14 bytes/)
  await confirm(/Create shop_wildcard_v2/, /Z undoes it/)
  terminal.press('Z')
  await confirm(/Return shop_web.*Return shop_api/s, /undo the rotation of shop_wildcard: done/)
  assert.equal(await readReferences(), before)

  proxy.meet(request => (request.startsWith('POST /services/') ? { kind: 'cut', phase: 'before its headers' } : null))
  await enter(`:rotate shop_wildcard ${folder}/ne\t`, /next\.pem/)
  await confirm(/"name: shop_wildcard_v3"/, /the same command continues it/)
  proxy.meet(() => null)
  terminal.press(': up enter')
  await confirm(/Continue with shop_wildcard_v3/, /The stack file needs "name: shop_wildcard_v3" and the new content/)
  const containers = (await docker('ps', '--quiet')).split('\n')
  assert.equal(containers.length, 2)
  for (const id of containers) {
    const file = await docker('exec', id, 'sh', '-c', 'cd /run/secrets; stat -c "%n %u %g %a" *; sha1sum *')
    assert.equal(file, `wildcard 7 8 400\n${createHash('sha1').update(CONTENT).digest('hex')}  wildcard`)
  }

  await enter(':secret prune', /:secret prune/)
  await see(allShown(/Keep shop_wildcard for a rollback/, ...QUESTION_WITH_PLAN))
  await enter('shop_wildcard_v2', /confirm: shop_wildcard_v2/)
  await see(/remove secret shop_wildcard_v2: done/)
  assert.equal(await docker('secret', 'ls', '--format', '{{.Name}}'), 'shop_wildcard\nshop_wildcard_v3')

  const rotated = await readReferences()
  await deploy(`file: ${next}, name: shop_wildcard_v3`)
  assert.equal(await readReferences(), rotated)

  terminal.kill('SIGTERM')
  await terminal.exited
  const stored = readFileSync(cast, 'utf8') + readFileSync(recording, 'utf8')
  for (const text of ['horse', 'staple', btoa('battery-staple'), CONTENT.toString('base64')])
    assert.ok(!stored.includes(text), text)
  assert.match(
    (await swarmtop(['report', recording]).run()).out,
    /--secret-add source=shop_wildcard_v3,target=wildcard/,
  )
  await swarmtop(['export', recording, '--scrub', '--output', scrubbed]).run()
  assert.match(readFileSync(scrubbed, 'utf8'), /"rotate-secret"/)
  assert.doesNotMatch(readFileSync(scrubbed, 'utf8'), /wildcard|shop|next\.pem/)
})
