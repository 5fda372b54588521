import assert from 'node:assert/strict'
import { type TestContext, test } from 'node:test'
import { SYSTEM_CLOCK } from '../../source/basics/clock.ts'
import { visibleRecoveryCard } from '../../source/dashboard/features/recovery/recovery.ts'
import type { Program } from '../../source/dashboard/runtime/program.ts'
import { MAX_ELECTION_MS } from '../../source/dashboard/state/lost-quorum.ts'
import type { State } from '../../source/dashboard/state/state.ts'
import { onSockets, swarmtop } from '../helpers/built-program.ts'
import { waitFor } from '../helpers/process/wait-for.ts'
import { frameOf } from '../helpers/rendering/frame.tsx'
import { enginesAt, startDashboard } from '../helpers/start-dashboard.ts'
import type { Lab } from './lab/lab.ts'
import { newSwarm } from './lab/process-lab.ts'
import { createService, leaderOf, MANAGERS } from './lab/whole-swarm.ts'

test('a manager whose link is cut for 20 s is never taken for a lost quorum, through whichever manager', async t => {
  const lab = await newSwarm({ nodes: 3 })
  await createService(lab)
  const watched = await Promise.all(MANAGERS.map(name => watch(t, lab, name)))
  for (const isLeader of [true, false]) {
    const leader = await waitFor('a leader', () => leaderOf(lab, 'node1'))
    const cut = isLeader ? leader : (MANAGERS.find(name => name !== leader) ?? '')
    await lab.cut(cut)
    const reports = MANAGERS.map(name => earlyAlarm(lab, name))
    await hasLasted('the cut', CUT_MS)
    await lab.heal(cut)
    // The manager that returns causes another election, once its connections are up again.
    await hasLasted('what follows the cut', ELECTION_AFTER_CUT_MS)
    for (const { program } of watched) await shows(program, 'three managers', isWhole)
    assert.deepEqual((await Promise.all(reports)).flat(), [])
  }
  for (const { name, wrong } of watched) assert.deepEqual([name, wrong], [name, []])
})

const CUT_MS = 22_000
const ELECTION_AFTER_CUT_MS = 45_000

type Watched = { readonly name: string; readonly program: Program; readonly wrong: readonly string[] }

/** The program without a terminal. `wrong`: what it showed that only a lost quorum may show. */
async function watch(t: TestContext, lab: Lab, name: string): Promise<Watched> {
  const source = enginesAt([lab.socket(name)])
  const wrong: string[] = []
  let ledAt = SYSTEM_CLOCK.now()
  let isLong = false
  const { loop: program } = await startDashboard(
    t,
    { source },
    {
      observe: (_, before, after) => {
        if (after.swarm.polling.link.kind === 'live' && after.swarm.reading?.cluster.quorum.hasQuorum === true)
          ledAt = after.now
        isLong ||= isTooLong(ledAt, after.now)
        if (!isLong) wrong.push(...alarmsIn(before, after))
      },
    },
  )
  await shows(program, 'a whole swarm', isWhole)
  return { name, program, wrong }
}

/** What `status` says through this manager, if it takes an election for a lost quorum. */
async function earlyAlarm(lab: Lab, name: string): Promise<readonly string[]> {
  const startedAt = Date.now()
  const { code, out } = await swarmtop(['status', ...onSockets(lab.socket(name))]).run()
  return code === 2 && !isTooLong(startedAt, Date.now()) ? [out] : []
}

/**
 * Elections depend on chance and can need many rounds. After this long an alarm is right. The program counts from its last
 * reading, a few seconds before it knows that there is no leader.
 */
const isTooLong = (ledAt: number, now: number) => now - ledAt >= MAX_ELECTION_MS - 5_000

/** Frames are drawn when the link or the journal has changed: nothing else can bring an alarm. */
function alarmsIn(before: State, after: State): readonly string[] {
  if (before.swarm.polling.link === after.swarm.polling.link && before.swarm.journal === after.swarm.journal) return []
  const frame = frameOf(after)
  return [
    ...(visibleRecoveryCard(after) === null ? [] : ['the recovery card']),
    ...(after.swarm.journal.some(({ kind }) => kind === 'quorum-lost') ? ['a lost quorum in the journal'] : []),
    ...(/force-new-cluster|quorum lost|no quorum/i.test(frame) ? [frame] : []),
  ]
}

const isWhole = ({ swarm: { polling, reading } }: State): boolean =>
  polling.link.kind === 'live' && reading?.cluster.quorum.reachable === 3

const shows = (program: Program, what: string, isSo: (state: State) => boolean) =>
  waitFor(what, () => isSo(program.state()))

async function hasLasted(what: string, ms: number): Promise<void> {
  const end = Date.now() + ms
  await waitFor(what, () => Date.now() >= end, { limitMs: ms + 10_000 })
}
