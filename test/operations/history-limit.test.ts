import assert from 'node:assert/strict'
import { test } from 'node:test'
import { guardOperation } from '../../source/operations/guard-operation.ts'
import type { SetHistoryLimit } from '../../source/operations/history-limit.ts'
import { formatDockerCommand, isAlreadyDone } from '../../source/operations/operation.ts'
import { apiInfo } from '../helpers/builders/api.ts'
import { clusterOf } from '../helpers/builders/cluster.ts'
import { carryOut, swarmWithApi } from '../helpers/operations/carry-out.ts'
import { followAsText } from '../helpers/operations/follow-as-text.ts'
import { readQuestion } from '../helpers/operations/read-question.ts'

const setLimit = (limit: number): SetHistoryLimit => ({ kind: 'set-history-limit', limit, name: 'the swarm' })
const cluster = clusterOf()

test('only another limit can be set', () => {
  assert.equal(guardOperation(setLimit(3), cluster, { isReadOnly: false }), null)
  assert.equal(guardOperation(setLimit(5), cluster, { isReadOnly: false }), 'The history limit is already 5')
  assert.equal(isAlreadyDone(setLimit(77), cluster), false)
  assert.equal(isAlreadyDone(setLimit(5), cluster), true)
})

test('a higher limit shows both limits, and Enter confirms it', () => {
  assert.deepEqual(readQuestion(setLimit(6)), [
    'Keep 6 tasks per slot?',
    'Tasks kept per slot, the current one included: 5 → 6',
    "The limit doesn't apply to jobs, or to services with max_attempts",
    'Enter: yes',
  ])
})

test('a lower limit deletes history for good, so Enter is no', () => {
  const lines = readQuestion(setLimit(4))
  assert.match(lines[1], /^!! Older tasks .* deleted with their logs when their slot gets its next task: you can't get/)
  assert.equal(lines.at(-1), 'Enter: no')
})

test('the question warns if no failed task is kept', () => {
  // The current task counts.
  assert.deepEqual(
    [0, 1, 2].map(limit => readQuestion(setLimit(limit))[1].endsWith("you can't check why a task failed")),
    [true, true, false],
  )
})

test('the question says if the limit hides crash loops', () => {
  assert.match(readQuestion(setLimit(2)).join(), /! A limit below 3 hides crash loops/)
  assert.doesNotMatch(readQuestion(setLimit(3)).join(), /hides crash loops/)
})

test('the docker command is docker swarm update --task-history-limit 3', () => {
  assert.equal(formatDockerCommand(setLimit(3), cluster), 'docker swarm update --task-history-limit 3')
})

test('the call changes only the limit, and keeps the join tokens', () => {
  const swarm = swarmWithApi()
  type Swarm = { readonly Spec: { readonly Orchestration: object }; readonly JoinTokens: object }
  const before = swarm.call('GET', '/swarm').value as Swarm
  const { outcome, calls, bodies } = carryOut(swarm, setLimit(2))
  assert.equal(outcome.kind, 'accepted')
  assert.match(
    calls[1] ?? '',
    /^POST \/swarm\/update\?version=\d+&rotateWorkerToken=false&rotateManagerToken=false&rotateManagerUnlockKey=false$/,
  )
  assert.doesNotMatch(JSON.stringify(bodies), /SWMTKN/)
  const after = swarm.call('GET', '/swarm').value as Swarm
  assert.deepEqual(after.Spec, { ...before.Spec, Orchestration: { TaskHistoryRetentionLimit: 2 } })
  assert.deepEqual(after.JoinTokens, before.JoinTokens)
})

test('the operation has converged when a reading shows the limit', () => {
  const follow = (version: number, limit: number) => {
    const Spec = { Orchestration: { TaskHistoryRetentionLimit: limit } }
    const info = apiInfo({ Swarm: { Cluster: { ID: 'cluster', Version: { Index: version }, Spec } } })
    return followAsText(setLimit(2), { info }, { version: 20 })
  }
  assert.equal(follow(20, 5).kind, 'running')
  assert.deepEqual(follow(21, 2), { kind: 'converged', text: '2 tasks kept per slot' })
  assert.deepEqual(follow(21, 9), { kind: 'failed', text: 'set to 9 by someone else' })
})
