import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import * as fc from 'fast-check'
import {
  followProblems,
  type Observation,
  type OpenProblem,
} from '../../../../source/cli/commands/watch/follow-problems.ts'
import { seeded } from '../../../helpers/properties.ts'

const STEP_SECONDS = 5
const START = Date.UTC(2026, 10, 21, 12)

const problemOf = (severity: OpenProblem['severity']): OpenProblem => ({
  key: 'api',
  severity,
  object: 'service api',
  text: `api is ${severity}`,
  summary: '',
  coversFailures: false,
})

/** What each sign of a timeline stands for. */
const OBSERVATIONS: Readonly<Record<string, Pick<Observation, 'problems' | 'data' | 'heldKeys'>>> = {
  '.': { problems: [], data: 'current' },
  d: { problems: [problemOf('degraded')], data: 'current' },
  C: { problems: [problemOf('critical')], data: 'current' },
  f: { problems: [{ ...problemOf('degraded'), keepsFailing: true, coversFailures: true }], data: 'current' },
  F: { problems: [{ ...problemOf('critical'), keepsFailing: true, coversFailures: true }], data: 'current' },
  u: { problems: [{ ...problemOf('degraded'), coversFailures: true }], data: 'current' },
  h: { problems: [], data: 'current', heldKeys: new Set(['api']) },
  '?': { problems: [], data: 'missing' },
  r: { problems: [problemOf('degraded')], data: 'resumed' },
}

/** The changes of a service that is seen every 5 s: `30 begin degraded`. */
function changesIn(timeline: string, forSeconds = 30): readonly string[] {
  const follow = followProblems(forSeconds * 1000)
  return Array.from(timeline).flatMap((sign, index) => {
    const now = index * STEP_SECONDS * 1000
    const observation = OBSERVATIONS[sign]
    assert.ok(observation, `No observation for ${sign}`)
    return follow({ now, time: START + now, ...observation }).map(
      ({ event, problem }) => `${now / 1000} ${event} ${problem.severity}`,
    )
  })
}

const times = (count: number, part: string): string => part.repeat(count)

describe('a problem is reported', () => {
  const table: readonly (readonly [name: string, timeline: string, changes: readonly string[], forSeconds?: number])[] =
    [
      ['when it has lasted long enough', 'dddddddd', ['30 begin degraded']],
      ['not if it is over before', `dddddd${times(20, '.')}`, []],
      ['at once with 0 s', 'd', ['0 begin degraded'], 0],
      ['after 5 minutes with 5 min', times(61, 'd'), ['300 begin degraded'], 300],
      ['when it has been gone for 30 s', `ddddddd${times(7, '.')}`, ['30 begin degraded', '65 end degraded']],
      [
        'as over only when it is no longer held',
        `ddddddd${times(20, 'h')}.`,
        ['30 begin degraded', '135 end degraded'],
      ],
      ['not because it is held', `dd${times(20, 'h')}dd`, []],
      ['with its severity', 'CCCCCCC', ['30 begin critical']],
      ['again when it has been critical for as long', 'ddddddddCCCCCCCC', ['30 begin degraded', '70 worse critical']],
      [
        'with a severity only when that has lasted as long',
        'ddddddCCCCCCCC',
        ['30 begin degraded', '60 worse critical'],
      ],
      ['not again when it is less severe', `CCCCCCC${times(20, 'd')}`, ['30 begin critical']],
      ['once if the service runs for a moment between its failures', times(100, 'C.'), ['30 begin critical']],
      ['not if it takes a moment every 30 s', times(20, 'd......'), []],
      ['not again after a time without data', `ddddddd${times(20, '?')}rddddddd`, ['30 begin degraded']],
      [
        'as over after a time without data',
        `ddddddd${times(20, '?')}.......`,
        ['30 begin degraded', '165 end degraded'],
      ],
      ['only with new data if it began just before', `dd${times(20, '?')}rdddddd`, ['140 begin degraded']],
    ]
  for (const [name, timeline, changes, forSeconds] of table) {
    test(name, () => assert.deepEqual(changesIn(timeline, forSeconds), changes))
  }
})

describe('failing tasks', () => {
  const table = [
    ['are news when they have lasted as long', 'd7 f7 d20 f20', ['30 begin degraded', '65 worse degraded']],
    ['are no news if they are over before', 'd7 f6 d20', ['30 begin degraded']],
    ['are no news after an alert about them', 'f7 d20 f20', ['30 begin degraded']],
    ['are no news after an alert about their deploy', 'u7 f20', ['30 begin degraded']],
    ['are no news after a crash, and a time in which all tasks ran', 'u7 .5 f20', ['30 begin degraded']],
    ['are news after a single crash that is over', 'u7 d1 f7', ['30 begin degraded', '70 worse degraded']],
    ['are news again after an hour without them', 'f7 d721 f7', ['30 begin degraded', '3670 worse degraded']],
    ['share the message that makes the alert critical', 'd7 F20', ['30 begin degraded', '65 worse critical']],
    ['are no news after a later message without them', 'f7 C7 F20', ['30 begin degraded', '65 worse critical']],
    ['leave a critical alert critical', 'C7 d7 f7 .7', ['30 begin critical', '100 worse critical', '135 end critical']],
    [
      'are news again in the next alert',
      'f7 .7 d7 f7',
      ['30 begin degraded', '65 end degraded', '100 begin degraded', '135 worse degraded'],
    ],
  ]
  for (const [name, counts, changes] of table) {
    const timeline = counts.replaceAll(/(\S)(\d+) ?/g, (_, sign, count) => times(Number(count), sign))
    test(name, () => assert.deepEqual(changesIn(timeline), changes))
  }
})

test('a problem that returns again and again has to be gone for longer each time', () => {
  const minutes = (bad: number, good: number) => times(bad * 12, 'd') + times(good * 12, '.')
  assert.deepEqual(changesIn(times(30, minutes(1, 1))), ['30 begin degraded', '90 end degraded', '150 begin degraded'])
  assert.deepEqual(changesIn(minutes(1, 1) + minutes(1, 1) + minutes(1, 3)).at(-1), '360 end degraded')
})

test('an object that changes its state at random for a day causes few messages, each end after its begin', async () => {
  const lengths = fc.array(fc.integer({ min: 1, max: 60 }), { minLength: 300, maxLength: 600 })
  await fc.assert(
    fc.property(lengths, fc.constantFrom(0, 30, 120), (periods, forSeconds) => {
      const changes = changesIn(
        periods.map((length, index) => times(length, 'd.C.'[index % 4] ?? '')).join(''),
        forSeconds,
      )
      assert.ok(changes.length <= 30, changes.join('\n'))
      const events = changes.map(change => change.split(' ')[1]).filter(event => event !== 'worse')
      assert.ok(events.every((event, index) => event === (index % 2 === 0 ? 'begin' : 'end')))
    }),
    seeded(30),
  )
})

test('a change says how long the problem lasted, without the time after it', () => {
  const follow = followProblems(0)
  const see = (seconds: number, problems: readonly OpenProblem[]) =>
    follow({ now: seconds * 1000, time: START + seconds * 1000, problems, data: 'current' })
  const problem = problemOf('critical')
  assert.deepEqual(see(10, [{ ...problem, lastedMs: 4000 }]), [
    { event: 'begin', problem: { ...problem, lastedMs: 4000 }, since: START + 6000, lastedMs: 4000 },
  ])
  see(20, [])
  const [end] = see(50, [])
  assert.deepEqual([end?.event, end?.since, end?.lastedMs], ['end', START + 6000, 14_000])
})

test('a problem that can be normal for some time is reported after that time', () => {
  const follow = followProblems(0)
  const see = (now: number) =>
    follow({ now, time: now, problems: [{ ...problemOf('critical'), minDurationMs: 20_000 }], data: 'current' }).length
  assert.deepEqual([0, 10_000, 20_000, 30_000].map(see), [0, 0, 1, 0])
})

test('a node is reported before a service that waits for it, even if the problem of the service is older', () => {
  const follow = followProblems(30_000)
  const node = { ...problemOf('degraded'), key: 'w1', object: 'node w1' }
  const waiting = { ...problemOf('critical'), causeKey: 'w1' }
  const see = (seconds: number, ...problems: OpenProblem[]) =>
    follow({ now: seconds * 1000, time: START, problems, data: 'current' }).map(({ problem }) => problem.object)
  assert.deepEqual(
    [see(0, problemOf('critical')), see(20, waiting, node), see(30, waiting, node), see(60, waiting, node)],
    [[], [], ['node w1', 'service api'], []],
  )
})
