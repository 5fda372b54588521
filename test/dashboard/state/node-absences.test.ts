import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { HOUR_MS, SECOND_MS } from '../../../source/basics/time-units.ts'
import { apiInfo, apiNode, apiService, apiTask, timeAgo } from '../../helpers/builders/api.ts'
import { wellReading } from '../../helpers/builders/cluster.ts'
import { appWith } from '../../helpers/dashboard/app.ts'
import { findApiLives } from '../../helpers/rendering/slot-pictures.ts'

const RETURN = 300

/**
 * w1 is silent from second 10 to `RETURN`. Returns the activity of its task in the middle of that time, after the task has
 * failed. `endedAt` and `reportedAt` are seconds after the return. `clock`: the seconds that w1 is ahead; `laterClock`: the
 * same after its return. `isStoredAgain`: an election has renewed the leader's time of the running task.
 */
function findActivity({ endedAt, reportedAt, clock = 0, laterClock = clock, exitCode = 255, isStoredAgain = false }) {
  const ago = (second: number) => -second * SECOND_MS
  const task = { service: 'api', slot: 1, node: 'w1', id: 't', createdAgoMs: 3 * HOUR_MS }
  const startedAt = -3 * 3600 + 1
  const running = apiTask({
    ...task,
    stateAgoMs: ago(startedAt + clock),
    updatedAgoMs: ago(isStoredAgain ? -60 : startedAt),
  })
  const failed = apiTask({
    ...{ ...task, state: 'failed', exitCode, error: `task: non-zero exit (${exitCode})` },
    stateAgoMs: ago(RETURN + endedAt + laterClock),
    updatedAgoMs: ago(RETURN + reportedAt),
  })
  const readingAt = (second: number, state, changedAt: number, listed) => ({
    ...wellReading,
    info: apiInfo({ SystemTime: timeAgo(ago(second)) }),
    nodes: [
      ...wellReading.nodes.filter(node => node.Description.Hostname !== 'w1'),
      apiNode({ name: 'w1', state, updatedAgoMs: ago(changedAt), version: 100 + changedAt }),
    ],
    services: [apiService({ name: 'api' })],
    tasks: [listed],
  })
  const app = appWith(readingAt(0, 'ready', -60, running))
    .readNext(readingAt(10, 'unknown', 10, running))
    .readNext(readingAt(RETURN - 1, 'unknown', 10, running))
    .readNext(readingAt(RETURN, 'ready', RETURN, running))
    .readNext(readingAt(RETURN + reportedAt - 1, 'ready', RETURN, running))
    .readNext(readingAt(RETURN + reportedAt, 'ready', RETURN, failed))
  const middle = Date.parse(timeAgo(ago(RETURN / 2)))
  return findApiLives(app.state)[0].phases.find(({ from, to }) => from <= middle && middle < to).doing
}

describe('a task on a node that returns before it is Down', () => {
  for (const [title, expected, times] of [
    ['is reported at once', 'lost', { endedAt: 0, reportedAt: 2 }],
    ['is reported 4 s later', 'lost', { endedAt: -1, reportedAt: 4 }],
    ['is reported ten minutes later', 'lost', { endedAt: -1, reportedAt: 600 }],
    ['is reported late after an earlier election', 'lost', { endedAt: -1, reportedAt: 600, isStoredAgain: true }],
    ['is reported late by a clock that is ahead', 'lost', { endedAt: -1, reportedAt: 600, clock: 7200 }],
    ['is reported late by a clock that is behind', 'lost', { endedAt: -1, reportedAt: 600, clock: -7200 }],
    ['is reported by a clock that the boot has set ahead', 'lost', { endedAt: -1, reportedAt: 20, laterClock: 7200 }],
    ['is reported by a clock that the boot has set back', 'lost', { endedAt: -1, reportedAt: 20, laterClock: -1e7 }],
    ['has crashed meanwhile, and is reported late', 'unknown', { endedAt: -100, reportedAt: 20, exitCode: 1 }],
    ['exits with 255 an hour later', 'running', { endedAt: 3600, reportedAt: 3600 }],
    ['exits an hour later by a clock that is behind', 'running', { endedAt: 3600, reportedAt: 3600, clock: -3700 }],
    ['exits an hour later by a clock that was reset', 'running', { endedAt: 3600, reportedAt: 3600, laterClock: -1e7 }],
    ['ends in a quick restart of the engine 20 s later', 'running', { endedAt: 20, reportedAt: 22 }],
    ['ends in that restart by a clock that is behind', 'running', { endedAt: 20, reportedAt: 22, clock: -60 }],
  ]) {
    test(`and ${title}: ${expected}`, () => assert.equal(findActivity(times), expected))
  }
})
