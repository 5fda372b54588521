import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setImmediate } from 'node:timers/promises'
import { LIMITS } from '../../../../source/basics/limits.ts'
import { drawBelow, seedRandom } from '../../../../source/simulator/state/random.ts'
import { openStage } from '../../../helpers/dashboard/fault-stage.ts'
import { atEnd } from '../../../helpers/process/at-end.ts'
import { SEED } from '../../../helpers/properties.ts'
import { drawFault } from '../../../helpers/servers/faults.ts'
import { Person } from './person.ts'

/** `FAULTS=20000` plays a longer story. */
const FAULTS = Number(process.env.FAULTS ?? 200)

/** To draw a whole frame takes longer than all else that a fault brings about. */
const DRAWN_ONCE_IN = 10

const NAMED =
  /^(● live(, +\d+ s old)? in|○ (connecting|no answer for|electing a leader|no leader|no quorum|no swarm|failed for)) +\d+ /

/** The name of the program gives way to long tabs. The first tabs have no digits in a log, which uses those keys. */
const HEADER = /^ (swarmtop +)?(\[?1|Overview)\b/

test(`${FAULTS} faults do no harm`, async t => {
  const random = seedRandom(SEED)
  const warnings: Error[] = []
  const warn = (warning: Error) => warnings.push(warning)
  process.on('warning', warn)
  atEnd(t, () => process.off('warning', warn))
  const before = countSockets()
  const stage = await openStage(t, 2)
  const { program, proxies, pass, standing, screen, waitFor } = stage
  const person = new Person(random, stage)
  await pass(10_000)
  const atRest = countSockets()

  while (proxies.reduce((sum, { spoiled }) => sum + spoiled(), 0) < FAULTS) {
    for (const proxy of proxies) proxy.meet(drawFault(random))
    await person.act()
    await pass(drawBelow(random, 2000))
    assert.match(standing(), NAMED)
    if (drawBelow(random, DRAWN_ONCE_IN) === 0) assert.match(screen(), HEADER)
    person.checkChanges()
  }

  for (const proxy of proxies) proxy.meet(() => null)
  await waitFor(/● live in 1 ms/, 12)
  // No call of this story may take longer.
  await pass(LIMITS.callsMs.sharedNodeRead + 1000)
  assert.deepEqual(
    program.state().swarm.operations.running.filter(({ phase }) => phase === 'sent'),
    [],
    'every operation has had its answer',
  )
  assert.ok(countSockets() <= atRest + 4, `${countSockets()} sockets, and ${atRest} before`)
  await stage.close()
  await setImmediate()
  assert.equal(countSockets(), before)
  assert.equal(stage.isAwaited(), false)
  assert.deepEqual(warnings, [])
})

/** Both ends of each connection are here, and who listens. */
const countSockets = (): number => process.getActiveResourcesInfo().filter(kind => kind === 'PipeWrap').length
