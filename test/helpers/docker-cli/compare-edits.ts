import assert from 'node:assert/strict'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { TestContext } from 'node:test'
import { onSockets, swarmtop } from '../built-program.ts'
import { temporaryFolder } from '../process/temporary-folder.ts'
import { waitFor } from '../process/wait-for.ts'
import { QUESTION_WITH_PLAN } from '../terminal/answer-question.ts'
import { answer } from '../terminal/dashboard-keys.ts'
import { allShown } from '../terminal/dashboard-screen.ts'

type Docker = (...words: readonly string[]) => Promise<string>

/** Ports in host mode can be the same in both services. No node has the label, so no task starts. */
const OPTIONS = `
  --cap-add NET_ADMIN --cap-drop MKNOD --config source=site,target=/etc/site,mode=0440 --constraint node.labels.edit==none
  --constraint node.role==worker --container-label tier=api --dns 10.0.0.53 --dns-option ndots:2 --dns-search example.com
  --endpoint-mode dnsrr --entrypoint /bin/sleep --env TOKEN=correct-horse --env MODE=prod --env OLD=1 --generic-resource gpu=1
  --group 44 --health-cmd true --health-interval 7s --health-retries 4 --health-start-period 9s --health-timeout 3s
  --host db:10.0.0.9 --hostname api-{{.Task.Slot}} --init --isolation default --label db.password=correct-horse --limit-cpu 1.25
  --limit-memory 200000001 --limit-pids 99 --log-driver json-file --log-opt max-size=5m --mount type=tmpfs,target=/tmp,tmpfs-size=1m
  --mount source=share,target=/data,volume-opt=o=password=correct-horse --network name=edits,alias=api
  --placement-pref spread=node.labels.zone --publish published=8081,target=80,mode=host --publish published=8082,target=80,mode=host
  --read-only --replicas 2 --replicas-max-per-node 5 --reserve-cpu 0.125 --reserve-memory 16M --restart-condition on-failure
  --restart-delay 1500ms --restart-max-attempts 6 --restart-window 2m --rollback-delay 2s --rollback-failure-action continue
  --rollback-max-failure-ratio 0.3 --rollback-monitor 8s --rollback-order start-first --rollback-parallelism 3
  --secret source=cert1,target=tls,uid=7,gid=8,mode=0400 --stop-grace-period 4s --stop-signal SIGINT
  --sysctl net.core.somaxconn=512 --tty --ulimit nofile=1024:2048 --update-delay 1s --update-failure-action continue
  --update-max-failure-ratio 0.1 --update-monitor 6s --update-order start-first --update-parallelism 2 --user 7:8 --workdir /srv`
  .trim()
  .split(/\s+/)

const ALL_FLAGS = `
  --no-resolve-image --image swarmtop-lab:2 --replicas 1 --env-add MODE=test --env-rm OLD --limit-cpu 0 --limit-memory 1G
  --reserve-cpu 0.25 --reserve-memory 32M --publish-add published=53,target=53,protocol=udp,mode=host
  --constraint-rm node.role==worker --constraint-add engine.labels.a==b --secret-rm cert1 --secret-add source=cert2,target=tls,mode=0440
  --config-rm site --config-add site --update-delay 0s --update-failure-action pause --update-max-failure-ratio 0.2
  --update-monitor 1m --update-order stop-first --update-parallelism 0`
  .trim()
  .replace(/\s+/g, ' ')

/** Edits one service in each way of the built program, and an equal one with the docker CLI. The specs must stay equal. */
export async function compareEdits(t: TestContext, socket: string, docker: Docker): Promise<void> {
  assert.ok(new Set(OPTIONS.filter(word => word.startsWith('--'))).size > 50)
  const folder = temporaryFolder(t)
  const [editor, log, recording, cast] = ['editor', 'log', 'edits.jsonl', 'edits.cast'].map(name => join(folder, name))
  writeFileSync(editor, EDITOR, { mode: 0o700 })
  for (const name of ['cert1', 'cert2']) await docker('secret', 'create', name, editor)
  await docker('config', 'create', 'site', editor)
  await docker('network', 'create', '--driver', 'overlay', 'edits')
  for (const name of ['ours', 'theirs'])
    await docker(
      'service',
      'create',
      '--detach',
      '--no-resolve-image',
      '--name',
      name,
      ...OPTIONS,
      'swarmtop-lab:1',
      '999',
    )

  const env = { EDITOR: editor, VISUAL: '', EDITOR_LOG: log }
  const terminal = swarmtop([...onSockets(socket), '--record', recording, '--cast', cast], {
    columns: 80,
    rows: 24,
    env,
  }).open(t)
  const run = (command: string) => {
    terminal.type(`:${command}`)
    terminal.press('enter')
  }
  const readSpec = async (name: string) => {
    const { Name: _, ...spec } = JSON.parse(await docker('service', 'inspect', '--format', '{{json .Spec}}', name))
    // The docker CLI sends variables in a random order.
    spec.TaskTemplate.ContainerSpec.Env.sort()
    return spec
  }
  const confirmAndCompare = async (...commands: readonly string[]) => {
    const before = JSON.stringify(await readSpec('ours'))
    assert.doesNotMatch(await terminal.waitForScreen(allShown(...QUESTION_WITH_PLAN)), /refus|not found/i)
    await answer(terminal)
    for (const flags of commands) await docker('service', 'update', '--detach', ...flags.split(' '), 'theirs')
    await waitFor('the edit', async () => JSON.stringify(await readSpec('ours')) !== before)
    assert.deepEqual(await readSpec('ours'), await readSpec('theirs'))
  }
  await terminal.waitForScreen(/● live/)
  run('services ours')

  terminal.press('e tab 3 tab')
  terminal.type('NEW=battery-staple')
  terminal.press('down down down down ctrl+o')
  await terminal.waitForScreen(/TOKEN +correct-horse/)
  terminal.press('2 tab tab tab tab tab ctrl+w')
  await terminal.waitForScreen(/--publish-rm.*&&.*--publish-add/s)
  terminal.press('enter')
  await confirmAndCompare(
    '--replicas 3 --env-add NEW=battery-staple --env-add TOKEN=correct-horse2 --publish-rm target=80,mode=host',
    '--publish-add published=8081,target=80,mode=host',
  )

  await terminal.waitForScreen(/0\/3/)
  run(`update ours ${ALL_FLAGS}`)
  await confirmAndCompare(ALL_FLAGS)

  await terminal.waitForScreen(/0\/1/)
  run('edit ours')
  await confirmAndCompare('--workdir /opt --health-retries 9 --replicas 4')
  const [first, path, second] = readFileSync(log, 'utf8').split('\n')
  assert.match(first, /^-rw------- /)
  assert.match(second, /# ERROR in line \d+: Retries needs a whole number$/)
  assert.equal(existsSync(dirname(path)), false)

  await terminal.waitForScreen(/0\/4/)
  run('update ours --user 9 --env-add LAST=battery-staple')
  await terminal.waitForScreen(/Run .*LAST: added \(battery-staple\).*\? details/s)
  await confirmAndCompare('--user 9 --env-add LAST=battery-staple')

  terminal.kill('SIGTERM')
  await terminal.exited
  const stored = readFileSync(cast, 'utf8') + readFileSync(recording, 'utf8')
  assert.match(stored, /"edit-service"/)
  assert.doesNotMatch(stored, /horse|staple/)
  const report = await swarmtop(['report', recording]).run()
  assert.match(report.out, /edited spec of ours/)
  await docker('service', 'rm', 'ours', 'theirs')
}

/** Makes a mistake, and corrects it when the file opens again. */
const EDITOR = `#!/bin/sh
printf '%s %s\\n%s\\n' "$(ls -l "$1" | cut -c 1-10)" "$(head -n 1 "$1")" "$1" >> "$EDITOR_LOG"
sed -i.old 's/Retries: nine/Retries: 9/; s/Retries: 4/Retries: nine/; s|Dir: /srv|Dir: /opt|; s/ Replicas: 1/ Replicas: 4/' "$1"
`
