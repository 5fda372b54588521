import assert from 'node:assert/strict'
import { test } from 'node:test'
import { predictCommand } from '../../../source/simulator/agent/commands.ts'
import { buildWorld } from '../../../source/simulator/scenarios/build-world.ts'
import { toImages } from '../../../source/simulator/scenarios/images.ts'
import { createSimulator } from '../../../source/simulator/simulator.ts'
import type { ApiServiceSpec } from '../../../source/swarm/api/service.ts'
import { driveSwarm, EPOCH_MS, emptyScenario, type SimulatedSwarm, serviceSpec } from '../../helpers/simulated-swarm.ts'
import { openLog } from '../../helpers/simulator/task-log.ts'

test('small programs are recognised by their names', () => {
  const table = {
    true: 'ends after 0 with 0',
    '/bin/false': 'ends after 0 with 1',
    'sleep 3': 'ends after 3000 with 0',
    'sleep 1.5m': 'ends after 90000 with 0',
    'sleep 1h 30m': 'ends after 5400000 with 0',
    'sleep infinity': 'runs',
    'sleep soon': 'is not known',
    'echo hello world': '0 hello world, ends after 0 with 0',
    date: '0 {date}, ends after 0 with 0',
    hostname: '0 {hostname}, ends after 0 with 0',
    cat: 'ends after 0 with 0',
    top: 'runs',
    'tail -f /dev/null': 'runs',
    'tail -n 1 /etc/passwd': 'is not known',
    'my-server --port 80': 'is not known',
    sh: 'ends after 0 with 0',
    '/bin/bash': 'ends after 0 with 0',
    'ping web':
      '0 PING web (10.0.1.2): 56 data bytes, 12 64 bytes from 10.0.1.2: seq={n} ttl=42 time=12.417 ms every 1000',
    'ping -W 1 web': 'is not known',
  }
  for (const [words, expected] of Object.entries(table))
    assert.equal(describeCommand(words.split(' ')), expected, words)
})

test('ping with a count ends with a summary', () => {
  const outcome = predictCommand(['ping', '-c', '2', '10.0.1.9'], false)
  assert.deepEqual(outcome?.end, { afterMs: 1_012, code: 0 })
  assert.deepEqual(
    outcome?.lines.slice(0, 3).map(({ text }) => text.replace(/ ttl.*/, '')),
    ['PING 10.0.1.9 (10.0.1.9): 56 data bytes', '64 bytes from 10.0.1.9: seq=0', '64 bytes from 10.0.1.9: seq=1'],
  )
  assert.match(outcome?.lines.at(-2)?.text ?? '', /^2 packets transmitted, 2 packets received/)
})

test('a script runs its commands in order', () => {
  const table = {
    '': 'ends after 0 with 0',
    'exit 3': 'ends after 0 with 3',
    'sleep 2; exit 1': 'ends after 2000 with 1',
    'echo one; sleep 2; echo "two; three" && sleep 1': '0 one, 2000 two; three, ends after 3000 with 0',
    'false && echo no; echo yes': '0 yes, ends after 0 with 0',
    'false && true && echo no': 'ends after 0 with 1',
    'false; exit': 'ends after 0 with 1',
    'exit 0; echo no': 'ends after 0 with 0',
    'echo "out of luck" >&2; exit 1': '0 2> out of luck, ends after 0 with 1',
    "echo it\\'s 'now' $(date) on $HOSTNAME": "0 it's now {date} on {hostname}, ends after 0 with 0",
    'echo up\nsleep 1d': '0 up, ends after 86400000 with 0',
    'echo up; exec sleep infinity': '0 up, runs',
    'echo up && ping -c 1 10.0.0.7 && false': /ends after 12 with 1$/,
    'while true; do echo tick; sleep 2; done': '0 tick every 2000',
    'echo up; while :; do date; sleep 1; echo b; sleep 2; done': '0 up, 0 {date}, 1000 b every 3000',
    'while sleep 5; do echo tick; done; echo never': '5000 tick every 5000',
    'while true\ndo\n  echo x\n  sleep 1\ndone': '0 x every 1000',
    'while true; do echo busy; done': '0 busy every 100',
    'while true; do sleep 1; done': 'runs',
    'while false; do echo no; done; echo end': '0 end, ends after 0 with 0',
  }
  for (const [script, expected] of Object.entries(table)) {
    const description = describeCommand(['sh', '-c', script])
    if (typeof expected === 'string') assert.equal(description, expected, script)
    else assert.match(description, expected, script)
  }
})

test('a shell accepts its options in any order', () => {
  const description = '0 hello, ends after 0 with 3'
  const table = {
    '-c': description,
    '-ec': description,
    '-euc': description,
    '-lc': description,
    '-ce': description,
    '-c -e': description,
    '-e -u -c': description,
    '+e -c': description,
    '-o pipefail -c': description,
    '-euo pipefail -c': description,
    '--login -c': description,
    '-a': 'is not known',
    '-- -c': 'is not known',
    '-zc': 'is not known',
  }
  for (const [options, expected] of Object.entries(table)) {
    assert.equal(describeCommand(['/bin/bash', ...options.split(' '), 'echo hello; exit 3']), expected, options)
  }
  assert.equal(describeCommand(['sh', '-c']), 'is not known')
  assert.equal(describeCommand(['sh', '-l']), 'ends after 0 with 0')
})

test('a shell can start another one', () => {
  const table = {
    "sh -ec 'exit 7'": 'ends after 0 with 7',
    "exec sh -c 'sleep 2; false'": 'ends after 2000 with 1',
    "bash -c 'my-server'": 'is not known',
  }
  for (const [script, expected] of Object.entries(table))
    assert.equal(describeCommand(['sh', '-c', script]), expected, script)
})

test('a shell with -e exits at the first failure', () => {
  const table = {
    'false; echo no': 'ends after 0 with 1',
    'false && true; echo yes': '0 yes, ends after 0 with 0',
    'true && false; echo no': 'ends after 0 with 1',
    'while true; do echo once; sleep 1; false; done': '0 once, ends after 1000 with 1',
  }
  for (const [script, expected] of Object.entries(table)) {
    assert.equal(describeCommand(['sh', '-ec', script]), expected, script)
    assert.equal(describeCommand(['sh', '-c', `set -eu; ${script}`]), expected, script)
    assert.equal(describeCommand(['sh', '-o', 'errexit', '-c', script]), expected, script)
  }
  assert.equal(describeCommand(['sh', '-ec', 'set +e; false; echo yes']), '0 yes, ends after 0 with 0')
})

test('a shell with -x prints each command first', () => {
  const table = {
    'echo a b; exit 3': '0 2> + echo a b, 0 a b, 0 2> + exit 3, ends after 0 with 3',
    'echo "a b" >&2': "0 2> + echo 'a b', 0 2> a b, ends after 0 with 0",
    'while true; do sleep 1; done': '0 2> + true, 0 2> + sleep 1 every 1000',
  }
  for (const [script, expected] of Object.entries(table)) {
    assert.equal(describeCommand(['sh', '-xc', script]), expected, script)
    assert.equal(describeCommand(['sh', '-c', `set -x; ${script}`]), expected, script)
  }
})

test('scripts with other features of the shell are not simulated', () => {
  const scripts = [
    'echo $HOME',
    'echo "$(uptime)"',
    'date | wc -c',
    'true || false',
    'sleep 5 & wait',
    'echo x > /tmp/x',
    'if true; then echo x; fi',
    'while true; do while true; do sleep 1; done; done',
    'while true; do exit 1; done',
    'while true',
    'my-server; exit 1',
    'echo "open',
    'exit -1',
  ]
  for (const script of scripts) assert.equal(describeCommand(['sh', '-c', script]), 'is not known', script)
  assert.equal(describeCommand(['sh', '/start.sh']), 'is not known')
})

test('a shell waits at a terminal', () => {
  assert.deepEqual(predictCommand(['sh'], true), { lines: [], loop: null, end: null })
})

function describeCommand(words: readonly string[]): string {
  const outcome = predictCommand(words, false)
  if (outcome === null) return 'is not known'
  const { lines, loop, end } = outcome
  const output = [
    ...lines.map(({ afterMs, text }) => `${afterMs} ${text}`),
    ...(loop?.lines ?? []).map(({ afterMs, text }) => `${(loop?.fromMs ?? 0) + afterMs} ${text}`),
  ]
  if (loop !== null) return `${output.join(', ')} every ${loop.periodMs}`
  return [...output, end === null ? 'runs' : `ends after ${end.afterMs} with ${end.code}`].join(', ')
}

test('the command of a container decides how its task ends', () => {
  const table = [
    { args: ['true'], after: 'complete' },
    { args: ['false'], after: 'failed: task: non-zero exit (1)' },
    { args: ['sleep', '3'], after: 'complete' },
    { args: ['sleep', '60'], after: 'running' },
    { args: ['sh', '-c', 'exit 3'], after: 'failed: task: non-zero exit (3)' },
    { args: ['my-server'], after: 'running' },
    { args: [], after: 'complete' },
    { args: [], more: { TTY: true }, after: 'running' },
    { args: ['3'], more: { Command: ['sleep'] }, after: 'complete' },
    { image: 'nginx', args: [], after: 'running' },
    { image: 'nginx', args: ['true'], after: 'complete' },
    { image: 'shop/api', args: ['false'], after: 'failed: task: non-zero exit (1)' },
    { image: 'shop/worker:2', args: ['sleep', 'infinity'], after: 'failed: task: non-zero exit (9)' },
  ]
  for (const { image = 'alpine', args, more = {}, after } of table) {
    const swarm = runTask(image, { Args: args, ...more })
    swarm.pass(10_000)
    assert.equal(resultOf(swarm), after, [image, ...args].join(' '))
  }
})

test('a label overrides one part of what the command does', () => {
  const swarm = runTask('alpine', { Args: ['sleep', '3'], Labels: { 'swarmtop.sim.exit-code': '4' } })
  swarm.pass(5_000)
  assert.equal(resultOf(swarm), 'running')
  swarm.pass(3_000)
  assert.equal(resultOf(swarm), 'failed: task: non-zero exit (4)')
})

test('process 1 ignores the stop signal, and the child of an init process does not', () => {
  for (const [Init, exitCode] of [
    [false, 137],
    [true, 143],
  ] as const) {
    const swarm = runTask('alpine', { Args: ['sleep', '1h'], Init })
    swarm.pass(5_000)
    swarm.changeService('one', spec => ({ ...spec, TaskTemplate: { ...spec.TaskTemplate, ForceUpdate: 1 } }))
    const first = () => swarm.tasks('one').find(({ DesiredState }) => DesiredState === 'shutdown')?.Status
    swarm.pass(5_000)
    assert.equal(first()?.State, Init ? 'shutdown' : 'running')
    swarm.pass(10_000)
    assert.equal(first()?.State, 'shutdown')
    assert.equal(first()?.ContainerStatus?.ExitCode, exitCode)
  }
})

test('the log contains the output of a command, each line at its time', () => {
  const script = 'echo up; sleep 2; date; echo "lost $(hostname)" >&2; sleep 1; exit 1'
  const swarm = runTask('alpine', { Args: ['sh', '-c', script], Hostname: 'c1' })
  const log = openLog(swarm.simulator, '/services/one/logs?stdout=1&stderr=1&follow=1')
  assert.deepEqual(linesOf(log.read(4_000)), ['1 up'])
  const [, date, ...others] = linesOf(log.read(6_000))
  assert.match(date ?? '', /^1 Sat Nov 21 12:00:\d\d UTC 2026$/)
  assert.deepEqual(others, ['2 lost c1'])
  assert.deepEqual(linesOf(openLog(swarm.simulator, '/services/one/logs?stdout=1&stderr=1').read()).length, 3)
})

test('a loop writes until its container is killed', () => {
  const swarm = runTask('alpine', { Args: ['sh', '-c', 'while true; do echo a; sleep 1; echo b; sleep 2; done'] })
  swarm.pass(10_500)
  const lines = () => linesOf(openLog(swarm.simulator, '/services/one/logs?stdout=1&stderr=1').read())
  const before = lines()
  assert.deepEqual(before.slice(0, 4), ['1 a', '1 b', '1 a', '1 b'])
  assert.ok(before.length >= 5 && before.length <= 7, String(before.length))
  const { ID = '' } = swarm.tasks('one')[0] ?? {}
  swarm.simulator.inject({ kind: 'kill-container', taskId: ID, exitCode: 1 })
  swarm.pass(10_000)
  assert.deepEqual(lines(), before)
})

test('a health check whose command always fails makes the container unhealthy', () => {
  const table = [
    { check: ['CMD-SHELL', 'exit 1'], after: 'complete' },
    { check: ['CMD', 'false'], after: 'complete' },
    { check: ['CMD-SHELL', 'sleep 60'], after: 'complete' },
    { check: ['CMD-SHELL', 'exit 0'], after: 'running' },
    { check: ['CMD', 'true'], after: 'running' },
    { check: ['CMD-SHELL', 'curl -f http://localhost || exit 1'], after: 'running' },
  ]
  for (const { check, after } of table) {
    const swarm = runTask('nginx', { Healthcheck: { Test: check, Interval: 2e9, Retries: 2 } })
    swarm.pass(15_000)
    assert.equal(resultOf(swarm), after, check.join(' '))
  }
})

/** Runs one container of a built-in image, or of an image that a scenario describes. */
function runTask(image: string, container: object): SimulatedSwarm {
  const images = toImages({
    'shop/api': { 'log-first': ['up'] },
    'shop/worker': { 'exit-after': ['1s'], 'exit-code': ['9'] },
  })
  const scenario = { ...emptyScenario({ managers: 1, workers: 0 }), images }
  const swarm = driveSwarm(createSimulator(buildWorld(scenario, 1, EPOCH_MS)))
  const spec: ApiServiceSpec = serviceSpec('one', { image, restart: { Condition: 'none' } })
  const ContainerSpec = { ...spec.TaskTemplate?.ContainerSpec, ...container }
  swarm.create({ ...spec, TaskTemplate: { ...spec.TaskTemplate, ContainerSpec } })
  return swarm
}

function resultOf(swarm: SimulatedSwarm): string {
  const { State, Err } = swarm.tasks('one')[0]?.Status ?? {}
  return Err === undefined ? `${State}` : `${State}: ${Err}`
}

function linesOf({ frames }: ReturnType<ReturnType<typeof openLog>['read']>): readonly string[] {
  return frames.map(({ stream, text }) => `${stream} ${text.trimEnd()}`)
}
