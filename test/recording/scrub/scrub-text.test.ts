import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createNameReplacer } from '../../../source/recording/scrub/names.ts'
import { createTextScrubber, TEXT_LEFT_OUT } from '../../../source/recording/scrub/scrub-text.ts'

const TASK = 'mcnb1cqhgx1sqt7omuoydqcm4'

function withNames() {
  const names = createNameReplacer()
  names.replaceStack('shop')
  for (const node of ['alpha', 'beta', 'gamma']) names.replaceNode(node)
  for (const service of ['shop_api', 'agent']) names.replaceName('service', service)
  names.ids.replace('task', TASK)
  return createTextScrubber(names)
}

const KEPT = [
  '',
  'started',
  'task: non-zero exit (137)',
  'task: non-zero exit (143): dockerexec: unhealthy container',
  'no suitable node (insufficient resources on 2 nodes; scheduling constraints not satisfied on 1 node)',
  'no suitable node (max replicas per node limit exceed)',
  'heartbeat failure for node in "unknown" state',
  'update in progress',
  'update paused due to failure or early termination of a task',
  'update out of sequence',
  'rpc error: code = FailedPrecondition desc = attempting to demote the last manager of the swarm',
  "can't remove member from the raft: this would result in a loss of quorum",
  'service does not have a previous spec',
  'service mode change is not allowed',
]

test('the sentences of Swarm are kept word by word', () => {
  const texts = withNames()
  assert.deepEqual(KEPT.map(texts), KEPT)
})

test('names are replaced, and texts of other programs are left out', () => {
  const texts = withNames()
  const replacements = [
    [
      'No such image: registry.corp/team/api:1.2@sha256:0123',
      `No such image: image-1:tag-1@sha256:000000000001${'0'.repeat(52)}`,
    ],
    [
      `update paused due to failure or early termination of task ${TASK}`,
      'update paused due to failure or early termination of task task00000001xxxxxxxx00001',
    ],
    ['task: non-zero exit (1): dial tcp db.corp:5432', `task: non-zero exit (1): ${TEXT_LEFT_OUT}`],
    ['starting container failed: exec: "run-secret": not found', `starting container failed: exec: ${TEXT_LEFT_OUT}`],
    [
      'invalid mount config for type "bind": bind source path does not exist: /srv/corp',
      'invalid mount config for type "bind": bind source path does not exist: /path-1',
    ],
    [`node ${TASK} not found`, 'node task00000001xxxxxxxx00001 not found'],
    [`No such container: shop_api.2.${TASK}`, 'No such container: stack-1_service-1.2.task00000001xxxxxxxx00001'],
    [`No such container: corp.2.${TASK}`, TEXT_LEFT_OUT],
    ["node beta is not down and can't be removed", "node node-2 is not down and can't be removed"],
    [
      "port '80' is already in use by service 'shop_api' (mcnb1cqhgx1sqt7omuoydqcm4) as an ingress port",
      "port '80' is already in use by service 'stack-1_service-1' (task00000001xxxxxxxx00001) as an ingress port",
    ],
    [
      "secret 'db-password' is in use by the following service: agent",
      "secret 'secret-1' is in use by the following service: service-2",
    ],
    ['update out of sequence; someone else changed it at the same time', `update out of sequence; ${TEXT_LEFT_OUT}`],
    ['2 tasks moved, now on alpha', TEXT_LEFT_OUT],
    ['drain delta', TEXT_LEFT_OUT],
    ['started by corp', TEXT_LEFT_OUT],
    ['started, says corp', TEXT_LEFT_OUT],
    ['task: non-zero exit (12345678)', TEXT_LEFT_OUT],
    ['\u001b[31mstarted', TEXT_LEFT_OUT],
    ['x'.repeat(5_000), TEXT_LEFT_OUT],
  ]
  assert.deepEqual(
    replacements.map(([text = '']) => [text, texts(text)]),
    replacements,
  )
})

test('an unknown text with hundreds of separators is left out', () => {
  const texts = withNames()
  const long = `drain ${'alpha, '.repeat(280)}x`
  assert.equal(texts(long), TEXT_LEFT_OUT)
  assert.equal(texts(`${'alpha: '.repeat(280)}x`), TEXT_LEFT_OUT)
  assert.equal(texts(`${'but '.repeat(490)}x`), TEXT_LEFT_OUT)
  assert.equal(texts(Array(20).fill('alpha: running, but beta: asleep').join('; ')), TEXT_LEFT_OUT)
})
