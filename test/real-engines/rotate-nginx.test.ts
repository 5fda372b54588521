import assert from 'node:assert/strict'
import { X509Certificate } from 'node:crypto'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { onSockets, swarmtop } from '../helpers/built-program.ts'
import { temporaryFolder } from '../helpers/process/temporary-folder.ts'
import { waitFor } from '../helpers/process/wait-for.ts'
import { createAuthority } from '../helpers/servers/certificates.ts'
import { QUESTION_WITH_PLAN } from '../helpers/terminal/answer-question.ts'
import { answer } from '../helpers/terminal/dashboard-keys.ts'
import { allShown } from '../helpers/terminal/dashboard-screen.ts'
import { run } from './lab/commands.ts'
import { loadNginx, NGINX_IMAGE, nginxObstacle } from './lab/nginx-image.ts'
import { newSwarm } from './lab/process-lab.ts'

const CONFIG = `user root;
events {}
http {
  server {
    listen 443 ssl;
    ssl_certificate /run/secrets/crt;
    ssl_certificate_key /run/secrets/key;
    return 200 "open";
  }
}
`

const STACK = `
version: '3.8'
services:
  edge:
    image: ${NGINX_IMAGE}
    ports: [{ target: 443, published: 443, mode: host }]
    secrets: [crt, key]
    configs: [{ source: nginx, target: /etc/nginx.conf }]
    deploy: { replicas: 2, endpoint_mode: dnsrr }
secrets:
  crt: { file: old.crt }
  key: { file: old.key }
configs:
  nginx: { file: nginx.conf }
`

/** Prints the serial number of the certificate, if the page is served. */
const CLIENT = `https.get('https://127.0.0.1', { rejectUnauthorized: false, timeout: 3000 }, answer => {
  console.log(answer.statusCode === 200 ? answer.socket.getPeerCertificate().serialNumber : 'down')
  process.exit()
}).on('timeout', () => process.exit(1))`

test('nginx gets a certificate with its key, survives a config with a typo, and is repaired by Z', {
  timeout: 400_000,
  skip: nginxObstacle() ?? false,
}, async t => {
  const lab = await newSwarm({ nodes: 2, managers: 1 })
  const folder = temporaryFolder(t)
  const path = name => join(folder, name)
  await loadNginx(lab, ['node1', 'node2'], folder)
  const [old, next] = ['old', 'new'].map(name => {
    const { cert, key } = createAuthority().sign(`DNS:${name}.example`)
    writeFileSync(path(`${name}.crt`), cert)
    writeFileSync(path(`${name}.key`), key)
    return new X509Certificate(cert).serialNumber
  })
  writeFileSync(path('nginx.conf'), CONFIG)
  writeFileSync(path('typo.conf'), CONFIG.replace('listen', 'listne'))
  writeFileSync(path('stack.yml'), STACK)
  await lab.docker('node1', 'stack', 'deploy', '--resolve-image', 'never', '-c', path('stack.yml'), 'site')

  const ask = ({ namespace }) => run('nsenter', [`--net=/run/netns/${namespace}`, process.execPath, '-e', CLIENT])
  const listServed = async () =>
    (await Promise.all(lab.machines.slice(0, 2).map(one => ask(one).catch(() => 'down')))).sort()
  await waitFor('both replicas', async () => `${await listServed()}` === `${old},${old}`)

  const options = [...onSockets(lab.socket('node1')), '--record', path('a.jsonl'), '--cast', path('a.cast')]
  const terminal = swarmtop(options, { columns: 120, rows: 36 }).open(t)
  const see = pattern => terminal.waitForScreen(pattern, { limitMs: 90_000 })
  const rotate = async (...words) => {
    terminal.type(`:rotate ${words.join(' ')}`)
    await see(new RegExp(`/${words.at(-1).split('/').at(-1)}`))
    terminal.press('enter')
  }
  const confirm = async (question, result) => {
    await see(allShown(question, ...QUESTION_WITH_PLAN))
    await answer(terminal)
    await see(result)
  }
  await see(/2\/2/)

  await rotate('site_crt', path('new.crt'), 'site_key', path('new.key'))
  await confirm(/Valid until .* for new\.example/, /rotate site_crt and site_key: done/)
  assert.deepEqual(await listServed(), [next, next])

  await rotate('site_nginx', path('typo.conf'))
  await see(allShown(/a bad version may stop all tasks of site_edge/, /\+ +5 +listne 443 ssl;/, ...QUESTION_WITH_PLAN))
  terminal.press('ctrl+t')
  await confirm(/\[x\] wait 15 s/, /Z undoes it/)
  // The slot has failed for longer than the delay by then.
  const listFailed = () => lab.docker('node1', 'service', 'ps', '--format', '{{.Error}}', 'site_edge')
  await waitFor('four failures', async () => (await listFailed()).match(/non-zero exit/g)?.length >= 4)
  assert.deepEqual(await listServed(), [next, 'down'].sort())
  const listRunning = async () =>
    (await Promise.all(['node1', 'node2'].map(name => lab.docker(name, 'ps', '--format', '{{.ID}}'))))
      .join('\n')
      .split('\n')
  const before = await listRunning()

  terminal.press('Z')
  await confirm(/Return site_edge to site_nginx/, /undo the rotation of site_nginx: done/)
  assert.deepEqual(await listServed(), [next, next])
  assert.equal((await listRunning()).filter(container => before.includes(container)).length, 1)

  // The next test on these engines gets the same subnet.
  await lab.docker('node1', 'stack', 'rm', 'site')
  const listNetworks = name => lab.docker(name, 'network', 'ls', '--quiet', '--filter', 'name=site_')
  await waitFor('the removal', async () => (await listNetworks('node1')) + (await listNetworks('node2')) === '')

  terminal.kill('SIGTERM')
  await terminal.exited
  assert.doesNotMatch(
    readFileSync(path('a.cast'), 'utf8') + readFileSync(path('a.jsonl'), 'utf8'),
    /listne|new\.example/,
  )
})
