import assert from 'node:assert/strict'
import { hostname, totalmem } from 'node:os'
import { test } from 'node:test'
import { setImmediate } from 'node:timers/promises'
import { createApiLink } from '../../source/engine/nodes/node-link.ts'
import { createMachineReader } from '../../source/engine/nodes/read-machine.ts'
import { openEngine } from '../../source/engine/open-engine.ts'
import { HeldClock } from '../helpers/held-clock.ts'
import { atEnd } from '../helpers/process/at-end.ts'
import { startFakeEngine } from '../helpers/servers/fake-engine.ts'

const CAPACITY = { nanoCpus: 4e9, memoryBytes: 8 * 2 ** 30 }
const MEMORY = 'MemTotal:        8388608 kB\nMemFree:  1024 kB\nMemAvailable:    6291456 kB\n'

/** The columns: user, nice, system, idle, iowait, irq, softirq, steal, guest, guest_nice. */
const proc = (...ticks) => `Welcome\ncpu  ${ticks.join(' ')}\ncpu0 1 1 1 1 1 1 1 1 1 1\n${MEMORY}`
const busy = (user, idle) => proc(user, 0, 0, idle, 0, 0, 0, 0, 0, 0)

/** A machine that gives these answers, one for each read. */
function createMachine(t, ...answers) {
  const clock = new HeldClock()
  const read = createMachineReader(clock)
  const link = {
    readProc: async () => {
      const answer = answers.shift()
      if (answer instanceof Error) throw answer
      return answer
    },
  }
  /** Resolves with the used cores. */
  async function measureAfter(ms) {
    clock.advance(ms)
    const measured = read(link, CAPACITY, t.signal)
    await setImmediate()
    clock.advance(500)
    const machine = await measured
    if (machine !== null) assert.equal(machine.memoryBytes, 2 * 2 ** 30)
    return machine && machine.nanoCpus / 1e9
  }
  return { measureAfter, answers }
}

test('waiting for a disk is idle, stolen time is not, and guests count once', async t => {
  const { measureAfter } = createMachine(t, busy(0, 0), proc(20, 5, 10, 30, 20, 2, 3, 10, 20, 5))
  assert.equal(await measureAfter(0), 2)
})

test('the CPU use is the average since the last measurement, unless that is old', async t => {
  const { measureAfter } = createMachine(t, busy(0, 0), busy(0, 100), busy(100, 100), busy(900, 100), busy(925, 175))
  assert.deepEqual([await measureAfter(0), await measureAfter(10_000), await measureAfter(120_000)], [0, 4, 1])
})

test('a reboot costs one measurement', async t => {
  const { measureAfter } = createMachine(t, busy(800, 800), busy(800, 900), busy(10, 10), busy(60, 60))
  assert.deepEqual([await measureAfter(0), await measureAfter(10_000), await measureAfter(10_000)], [0, null, 2])
})

test('a login with another amount of memory than the engine is on another machine', async t => {
  const { measureAfter } = createMachine(
    t,
    ...[busy(0, 0), busy(50, 50)].map(text => text.replace('8388608', '16777216')),
  )
  assert.equal(await measureAfter(0), null)
})

for (const [what, answer] of [
  ['a refused command', new Error('refused')],
  ['the answer of a forced command', 'HTTP/1.1 400 Bad Request'],
  ['a kernel without MemAvailable', busy(0, 0).replace(/MemAvailable.*/, '')],
]) {
  test(`${what} gives no numbers, and the next attempt waits two minutes`, async t => {
    const { measureAfter, answers } = createMachine(t, answer, busy(0, 0), busy(50, 50))
    assert.deepEqual([await measureAfter(0), await measureAfter(110_000), answers.length], [null, null, 2])
    assert.equal(await measureAfter(10_000), 2)
  })
}

for (const [name, isHere] of [
  [hostname(), true],
  ['docker-desktop', false],
]) {
  test(`a local socket ${isHere ? 'reads' : 'of another machine does not read'} this machine`, {
    skip: process.platform !== 'linux',
  }, async t => {
    const fake = await startFakeEngine(t, { '/info': { Name: name, DockerRootDir: '/var/lib/docker' } })
    const engine = openEngine(fake.endpoint)
    atEnd(t, engine.close)
    const link = createApiLink(fake.endpoint, engine, new HeldClock(), () => {})
    for (const text of [await link.readProc(t.signal), await link.readProc(t.signal)]) {
      assert.equal(text.startsWith('cpu ') && text.includes(` ${totalmem() / 1024} kB`), isHere)
    }
    assert.equal(fake.versionedRequests.filter(request => request.endsWith('/info')).length, 1)
  })
}
