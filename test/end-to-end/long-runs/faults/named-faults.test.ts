import assert from 'node:assert/strict'
import { test } from 'node:test'
import { openStage } from '../../../helpers/dashboard/fault-stage.ts'
import { type Fault, PHASES } from '../../../helpers/servers/fault-proxy.ts'
import {
  cut,
  EVERYTHING,
  half,
  hourBack,
  LISTS,
  late,
  OF_LEADER,
  on,
  page,
  refusal,
  rewritten,
  stuck,
  twice,
  withoutFirst,
} from '../../../helpers/servers/faults.ts'

const LIVE = /● live in 1 ms/
/** A reading is asked for within a second, and its failure is seen at once. It is late after two more, and silence fails after 25. */
const [AT_ONCE, LATE, SILENT] = [1, 3, 26]

type Named = readonly [name: string, asked: RegExp, fault: Fault, says: RegExp, withinSeconds: number]

const FAULTS: readonly Named[] = [
  ['a millisecond of latency', EVERYTHING, late(1), /● live in 1 ms/, AT_ONCE],
  ['a second of latency', EVERYTHING, late(1000), /● live in 1000 ms/, LATE],
  ['three seconds of latency', EVERYTHING, late(3000), /○ no answer for 2 s/, LATE],
  ['half a minute of latency', EVERYTHING, late(30_000), /○ failed .*\n.*doesn't answer/, SILENT],
  ['a list of tasks that takes eight seconds', /tasks/, late(8000), /● live in 8000 ms/, 25],
  ...PHASES.flatMap((phase): readonly Named[] => [
    [`an end ${phase}`, EVERYTHING, cut(phase), /○ failed .*\n.*The connection closed during/, AT_ONCE],
    [`silence ${phase}`, EVERYTHING, stuck(phase), /○ failed .*\n.*doesn't answer/, SILENT],
  ]),
  ['silence of the leader', OF_LEADER, stuck('before its headers'), /○ electing a leader 2 s/, LATE],
  ['silence within the lists', LISTS, stuck('in its body'), /○ no answer .*\n.* responds; waiting/, LATE],
  ['one byte at a time', /services/, { kind: 'dripping', everyMs: 2 }, /● live, +3 s old/, LATE],
  ['500', EVERYTHING, refusal(500, 'the disk is full'), /○ failed .*\n.*500: the disk is full/, AT_ONCE],
  ['503', EVERYTHING, refusal(503, 'shutting down'), /○ failed .*\n.*503: shutting down/, AT_ONCE],
  ['a page of a proxy', EVERYTHING, page, /○ failed .*\n.*a web page/, AT_ONCE],
  ['JSON that is cut', EVERYTHING, half, /○ failed .*\n.*incomplete or broken JSON/, AT_ONCE],
]

/** Joins the rows of the banner, which wraps in the panel of the problems. */
const unwrap = (screen: string): string => screen.replace(/ +│\n│[^│]*││ +/g, ' ')

test('each fault is named on the screen, and over when it ends', async t => {
  const { proxy, press, waitFor, screen } = await openStage(t)
  for (const [name, asked, fault, says, withinSeconds] of FAULTS) {
    await t.test(name, async () => {
      await waitFor(LIVE, 1)
      proxy.meet(on(asked, fault))
      await waitFor(says, withinSeconds)
      for (const line of says.source.replace(/ in \d+ ms$/, '').split('\\n'))
        assert.match(unwrap(screen()), new RegExp(line))
      proxy.meet(() => null)
      await press('R')
      await waitFor(LIVE, 2)
    })
  }
})

test('calls that hang although the swarm has a leader are named, and never taken for an election', async t => {
  const { proxy, pass, waitFor, standing } = await openStage(t)
  await waitFor(LIVE, 1)
  proxy.meet(on(LISTS, stuck('before its headers')))
  for (let second = 0; second < 50 && !standing().includes('○ failed'); second += 1) {
    assert.doesNotMatch(standing(), /electing|no leader|no quorum/)
    await pass(1000)
  }
  assert.match(
    standing(),
    /has not answered \/nodes, \/services and \/tasks for .*, although the swarm has a leader; restart/,
  )
})

test('objects that come twice are counted once', async t => {
  const { proxy, pass, screen } = await openStage(t)
  await pass(10_000)
  proxy.meet(on(LISTS, twice))
  await pass(2000)
  assert.match(screen(), /● live\n[\s\S]* Nodes 5 .* Services 2 .* 4\/4 tasks /)
})

test('of objects that are missing the selected one is said to be gone, so that no key is meant for another', async t => {
  const { proxy, press, pass, screen } = await openStage(t)
  await pass(10_000)
  assert.match(screen(), /› api/)
  proxy.meet(on(LISTS, withoutFirst))
  await pass(1000)
  assert.match(screen(), / Nodes 4 .* Services 1 [\s\S]*› db[\s\S]*The selected item is gone/)
  proxy.meet(() => null)
  await press('f')
  assert.match(screen(), /Force update db\?/)
})

test('a swarm whose clock is set back by an hour shows the same ages', async t => {
  const { proxy, pass, screen } = await openStage(t)
  await pass(13_000)
  const ageOf = () => Number(/1 +node\d .* Running (\d+) s\b/.exec(screen())?.[1])
  const before = ageOf()
  proxy.meet(on(EVERYTHING, hourBack))
  await pass(2000)
  assert.equal(ageOf(), before + 2)
})

test('a swarm that is restored from a copy ends what was asked of it after that', async t => {
  const { proxy, press, pass, screen } = await openStage(t)
  const copy = new Map<string, string>()
  await pass(10_000)
  proxy.meet(asked => rewritten(body => copy.set(asked, body) && body))
  await pass(1000)
  proxy.meet(() => null)
  await press('s', 'backspace', '5', 'enter')
  assert.match(screen(), /Scale api to 5\?/)
  await pass(1000)
  await press('y')
  await pass(1000)
  assert.match(screen(), /api scaled 3 → 5/)
  proxy.meet(asked => (copy.has(asked) ? rewritten(() => copy.get(asked) ?? '') : null))
  await pass(1000)
  assert.match(screen(), /api scaled 5 → 3/)
  await pass(120_000)
  assert.match(screen(), /scale api to 5 failed: .*was the swarm restored from a backup\?/)
})

test('a daemon that is restarted is read again, be its socket gone for a while or not', async t => {
  const { proxy, waitFor } = await openStage(t)
  await waitFor(LIVE, 2)
  await proxy.close()
  await proxy.open()
  await waitFor(LIVE, 1)
  await proxy.close()
  await waitFor(/○ failed .*\n.*There is no Docker socket at/, 1)
  await waitFor(/○ failed for 20 s/, 21)
  await proxy.open()
  await waitFor(LIVE, 10)
})

test('when all hosts are gone each is asked in turn, and the first that is back is read', async t => {
  const { proxies, waitFor, screen } = await openStage(t, 3)
  await waitFor(LIVE, 2)
  await Promise.all(proxies.map(({ close }) => close()))
  await waitFor(/○ failed .*\n.*There is no Docker socket at/, 1)
  await proxies[1]?.open()
  await waitFor(LIVE, 10)
  assert.match(screen(), / node2 \(host 2\) /)
  await proxies[0]?.open()
  await waitFor(/● live .*\n$/, 11)
  assert.match(screen(), / shop {2}\d\d:\d\d {2}● live/)
})
