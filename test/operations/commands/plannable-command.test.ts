import assert from 'node:assert/strict'
import { test } from 'node:test'
import { findPlannableWords } from '../../../source/operations/commands/plannable-command.ts'

const find = line => findPlannableWords(line.split(' '))

test("a plan runs docker's commands for a swarm, with any path and with harmless options", () => {
  for (const object of ['stack', 'service', 'node', 'swarm', 'network', 'secret', 'config', 'volume'])
    assert.deepEqual(find(`docker ${object} ls`), [object, 'ls'])
  for (const [before, command] of [
    ['/usr/bin/docker', 'stack deploy -c stack.yml shop'],
    ['docker -D -l debug', 'stack deploy -c stack.yml shop'],
    ['docker --config node --log-level=debug', 'service create --host db:10.0.0.1 api'],
    ['docker -lcritical', 'node ls'],
  ])
    assert.deepEqual(find(`${before} ${command}`), command.split(' '))
})

test('a plan refuses other programs, and does not repeat their words', () => {
  for (const program of ['./deploy.sh', 'sh -c', 'sudo', 'env', 'TOKEN=hunter2', 'docker-compose', '/docker/run', ''])
    assert.equal(
      find(`${program} docker stack rm shop`),
      'A plan runs only docker: plan the docker command alone, as in swarmtop plan -- docker stack deploy …',
    )
  assert.match(findPlannableWords(['docker node ls']), /^The command is one word: remove its quotes/)
})

test('a plan refuses the other commands of docker', () => {
  for (const line of ['', '--version', 'run a', 'push a', 'compose up', 'login', 'context use a', '--config stack run'])
    assert.match(find(`docker ${line}`.trim()), /^A plan runs only docker stack\|service/, line)
})

test('a plan refuses every spelling of another engine', () => {
  for (const options of [
    ...['-H x', '-Hx', '-H=x', '-DH x', '-D -Hx', '-l debug -H x', '-Dl debug -H x', '--config node -H x'],
    ...['--host x', '--host=x', '--host=', '--tls --host x', '--log-level debug --host x', '--tlskey node --host x'],
    ...['-c x', '-cx', '-c=x', '-Dcx', '-l=debug -c x', '--context x', '--context=x', '--debug=true --context x'],
  ])
    assert.match(find(`docker ${options} node ls`), /^A plan refuses docker with another host or context/, options)
})

test('a plan refuses options that hide the subcommand, on which its masks depend', () => {
  for (const line of ['docker service -d create app', 'docker stack --orchestrator swarm config'])
    assert.match(find(line), /^A plan needs the subcommand before its options/)
})
