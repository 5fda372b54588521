import assert from 'node:assert/strict'
import { test } from 'node:test'
import { MINUTE_MS, SECOND_MS } from '../../../../source/basics/time-units.ts'
import { type FailureFacts, groupByCause } from '../../../../source/swarm/cluster/slots/failure-series.ts'

const CRASH: FailureFacts = {
  at: 0,
  service: 'api',
  node: 'w1',
  state: 'failed',
  error: 'task: non-zero exit (1)',
  exitCode: 1,
  lostWith: null,
}
const RESTART = { error: 'No such container', exitCode: 0, lostWith: 'engine' } as const
const ID = 'po6ejwvc56qnfazvudncztoww'

const PAIRS: readonly (readonly [string, Partial<FailureFacts>, Partial<FailureFacts>, groups: number])[] = [
  ['equal errors on two nodes', {}, { node: 'w2' }, 1],
  ['equal errors of two services', {}, { service: 'db' }, 2],
  ['two exit codes', {}, { exitCode: 137 }, 2],
  ['errors that name their tasks', { error: `gone: api.1.${ID}` }, { error: `gone: api.2.${ID.replace('p', 'q')}` }, 1],
  ['equal errors 29 minutes apart', {}, { at: 29 * MINUTE_MS }, 1],
  ['equal errors 30 minutes apart', {}, { at: 30 * MINUTE_MS }, 2],
  ['tasks of two services in one restart', RESTART, { ...RESTART, service: 'db', exitCode: 255 }, 1],
  ['restarts of two engines', RESTART, { ...RESTART, node: 'w2' }, 2],
  ['two restarts of one engine', RESTART, { ...RESTART, at: 20 * SECOND_MS }, 2],
  ['a restart and a crash', RESTART, { ...RESTART, lostWith: null }, 2],
]

for (const [name, one, other, groups] of PAIRS) {
  test(`${name} have ${groups === 1 ? 'one cause' : 'two causes'}`, () => {
    assert.equal(groupByCause([one, other], fields => ({ ...CRASH, ...fields })).length, groups)
  })
}

test('a series lasts while each break is short, and the latest group and failure come first', () => {
  const minutes = [0, 20, 40, 90]
  const describe = (minute: number) => ({ ...CRASH, at: minute * MINUTE_MS })
  assert.deepEqual(groupByCause(minutes, describe), [[90], [40, 20, 0]])
  assert.deepEqual(groupByCause(minutes, describe, 'whole history'), [[90, 40, 20, 0]])
})
