import assert from 'node:assert/strict'
import { join } from 'node:path'
import type { TestContext } from 'node:test'
import { bannerRow, linkRow } from '../../../source/dashboard/frame/connection-text.ts'
import { createVirtualClock } from '../../../source/demo/virtual-clock.ts'
import { buildWorld } from '../../../source/simulator/scenarios/build-world.ts'
import { createMemorySockets } from '../../../source/simulator/server/memory-sockets.ts'
import { serveWorld } from '../../../source/simulator/server/serve.ts'
import { createSimulator } from '../../../source/simulator/simulator.ts'
import { textOfRow } from '../../../source/text/row.ts'
import { atEnd } from '../process/at-end.ts'
import { temporaryFolder } from '../process/temporary-folder.ts'
import { type FaultProxy, startFaultProxy } from '../servers/fault-proxy.ts'
import { driveSwarm, EPOCH_MS, emptyScenario, type SimulatedSwarm, serviceSpec } from '../simulated-swarm.ts'
import { enginesAt, type RunningDashboard, startDashboard } from '../start-dashboard.ts'

/**
 * The dashboard and a swarm of three managers and two workers, with a proxy on a unix socket before each manager that is
 * asked. All are in one time, which goes on when it is told to: half a minute of waiting takes none.
 */
export type Stage = {
  readonly program: RunningDashboard
  readonly swarm: SimulatedSwarm
  readonly proxies: readonly FaultProxy[]
  readonly proxy: FaultProxy
  readonly pass: (ms: number) => Promise<void>
  /** The connection as the header has it, with the round trip, and the banner. Much faster than a whole frame. */
  readonly standing: () => string
  /** Lets seconds go by until that says this, no more of them than that. */
  readonly waitFor: (wanted: RegExp, mostSeconds: number) => Promise<void>
  readonly screen: () => string
  readonly press: (...keys: readonly string[]) => Promise<void>
  /** Whether somebody waits for time to go on. */
  readonly isAwaited: () => boolean
  /** Comes by itself when the test ends. */
  readonly close: () => Promise<void>
}

export async function openStage(test: TestContext, hosts = 1): Promise<Stage> {
  const clock = createVirtualClock(EPOCH_MS)
  const sockets = createMemorySockets()
  const simulator = createSimulator(buildWorld({ ...emptyScenario({}), name: '' }, 1, EPOCH_MS))
  const swarm = driveSwarm(simulator)
  swarm.create(serviceSpec('api', { replicas: 3 }))
  swarm.create(serviceSpec('db'))
  const simulation = await serveWorld(simulator, { speed: 1, directory: '/swarm', clock, sockets: sockets.backend })
  const folder = temporaryFolder(test)
  const proxies = await Promise.all(
    ['node1', 'node2', 'node3'].slice(0, hosts).map(name => {
      const connect = () => sockets.connect(`/swarm/${name}.sock`)
      return startFaultProxy(join(folder, `${name}.sock`), connect, clock)
    }),
  )
  const source = {
    ...enginesAt(
      proxies.map(({ path }) => path),
      'shop',
    ),
    close: simulation.close,
  }
  const activityCount = () => proxies.reduce((sum, proxy) => sum + proxy.activity(), sockets.activityCount())
  const program = await startDashboard(test, { source, clock, activityCount }, { columns: 160, rows: 30 })
  const [proxy] = proxies
  if (proxy === undefined) throw new Error('There is no host')
  const { pass, screen } = program
  const standing = () => {
    const state = program.state()
    const roundTripMs = Math.max(1, Number(state.swarm.reading?.roundTripMs.toPrecision(1)))
    const roundTrip = state.swarm.polling.link.kind === 'live' ? ` in ${roundTripMs} ms` : ''
    return `${textOfRow(linkRow(state))}${roundTrip}\n${textOfRow(bannerRow(state) ?? [])}`
  }
  const close = async () => {
    await program.close()
    await Promise.all(proxies.map(each => each.close()))
  }
  atEnd(test, close)
  return {
    program,
    swarm,
    proxies,
    proxy,
    pass,
    standing,
    waitFor: async (wanted, mostSeconds) => {
      for (let second = 0; second < mostSeconds && !wanted.test(standing()); second += 1) await pass(1000)
      assert.match(standing(), wanted)
    },
    screen,
    press: async (...keys) => {
      for (const key of keys) await program.dispatch({ kind: 'key-pressed', key })
    },
    isAwaited: () => clock.nextTimerAt() !== null,
    close,
  }
}
