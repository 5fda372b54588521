import assert from 'node:assert/strict'
import { join } from 'node:path'
import type { TestContext } from 'node:test'
import type { ApiTask } from '../../source/swarm/api/task.ts'
import { findPeriodMs } from '../../source/swarm/connection/reading-periods.ts'
import { atEnd } from '../helpers/process/at-end.ts'
import { temporaryFolder } from '../helpers/process/temporary-folder.ts'
import { callSocket } from '../helpers/servers/served-world.ts'
import { findSshServerObstacle, startSshServer } from '../helpers/servers/ssh-server.ts'
import { QUESTION_WITH_PLAN } from '../helpers/terminal/answer-question.ts'
import { allShown } from '../helpers/terminal/dashboard-screen.ts'
import { pressUntilShown } from '../helpers/terminal/maintenance-keys.ts'
import { openTerminal, type Terminal } from '../helpers/terminal/terminal.ts'
import { labObstacle } from '../real-engines/lab/obstacle.ts'
import { median, quantile, type Report } from './figures.ts'
import { type Link, type LinkSpeed, startLink } from './link.ts'
import { besideOtherBuild } from './other-build.ts'
import { cpuSeconds, pause, timeKeys } from './processes.ts'
import { OTHER_BUILD, SCREEN } from './settings.ts'
import { serviceNames } from './simulation.ts'
import { type SshSwarm, startRealSwarm, startSimulatedSwarm } from './ssh-swarms.ts'
import { LIMIT_MS, SHOWS_ALL, SHOWS_SERVICES } from './watched.ts'

const SMALL = { nodes: 5, services: 30, tasks: 300 }
const LARGE = { nodes: 1_000, services: 500, tasks: 10_000 }
const SLOW_LINK: LinkSpeed = { bitsPerSecond: 256_000, roundTripMs: 300 }
const FAILURES = 100

type Start = { readonly words?: readonly string[]; readonly build?: string; readonly speed?: LinkSpeed }
type Client = { readonly terminal: Terminal; readonly link: Link }

/** `open` starts swarmtop with a link of its own to the sshd. */
type Stage = { readonly swarm: SshSwarm; readonly open: (start?: Start) => Promise<Client>; readonly report: Report }

/** The cost of watching through a real sshd: a small swarm of real engines, and a large simulated one. */
export async function benchSsh(report: Report): Promise<void> {
  const obstacle = labObstacle() ?? findSshServerObstacle()
  if (obstacle) throw new Error(`This needs real engines and sshd: ${obstacle}`)
  const cleanUps: (() => Promise<void>)[] = []
  const scope = { after: cleanUp => void cleanUps.push(cleanUp) } as TestContext
  try {
    const { user, port, configureClient } = await startSshServer(scope)
    configureClient({ isHostKnown: false, hasKey: true, acceptsNew: true })
    const stageOf = (swarm: SshSwarm): Stage => ({
      swarm,
      report: figure => report({ ...figure, world: swarm.world }),
      open: async ({ words = [], build = 'dist/cli.js', speed } = {}) => {
        const link = await startLink(scope, port, speed)
        const command = [
          process.execPath,
          build,
          ...words,
          '--host',
          `ssh://${user}@127.0.0.1:${link.port}${swarm.socket}`,
        ]
        const terminal = openTerminal({
          ...SCREEN,
          command,
          env: { PATH: process.env.PATH ?? '', XDG_STATE_HOME: temporaryFolder(scope) },
        })
        atEnd(scope, terminal.close)
        return { terminal, link }
      },
    })
    const [small, large] = [
      stageOf(await startRealSwarm(scope, SMALL)),
      stageOf(await startSimulatedSwarm(scope, LARGE)),
    ]
    const record = ['--record', join(temporaryFolder(scope), 'night.jsonl')]

    const [{ kilobytes }] = await Promise.all([measureRest(large), benchRest(small, record)])
    await benchSlowLink(small)
    await benchFailures(small)
    await benchWaits(small)
    large.report({ what: 'the dashboard on the wire', value: kilobytes, unit: 'kB a second', bar: { atMost: 100 } })
    await benchFailures(large)
  } finally {
    for (const cleanUp of cleanUps) await cleanUp()
  }
}

async function benchRest(stage: Stage, record: readonly string[]): Promise<void> {
  const own = await measureRest(stage)
  const idlePercent = await measureEngine(stage.swarm, 15_000)
  const other = OTHER_BUILD === null ? null : await measureRest(stage, { build: OTHER_BUILD })
  const traffic = { unit: 'kB a second', bar: { atMost: 10 } }
  stage.report({
    what: 'the dashboard on the wire',
    ...traffic,
    ...besideOtherBuild([own.kilobytes, other?.kilobytes]),
  })
  stage.report({
    what: 'processor time that it adds to the engine',
    unit: '% of a core',
    bar: other === null ? undefined : { atMostTimes: 0.5 },
    ...besideOtherBuild([own, other].flatMap(rest => (rest === null ? [] : rest.enginePercent - idlePercent))),
  })
  const [watching, recording] = await Promise.all([
    measureRest(stage, { words: ['watch', '--interval', '1s'] }),
    measureRest(stage, { words: record }),
  ])
  stage.report({ what: '`watch --interval 1s` on the wire', ...traffic, value: watching.kilobytes })
  stage.report({ what: '`--record` on the wire', ...traffic, value: recording.kilobytes })
}

/** The maintenance leaves its node drained, so it comes last. */
async function benchWaits(stage: Stage): Promise<void> {
  const traffic = { unit: 'kB a second', bar: { atMost: 10 } }
  const askToDrain = async (terminal: Terminal) => {
    terminal.type(':drain node5\r')
    await terminal.waitForScreen(allShown(...QUESTION_WITH_PLAN))
  }
  const own = await measureRest(stage, {}, askToDrain)
  const other = OTHER_BUILD === null ? null : await measureRest(stage, { build: OTHER_BUILD }, askToDrain)
  stage.report({
    what: 'an open question on the wire',
    ...traffic,
    ...besideOtherBuild([own.kilobytes, other?.kilobytes]),
  })
  const { kilobytes } = await measureRest(stage, {}, startMaintenance)
  stage.report({ what: 'a waiting maintenance on the wire', ...traffic, value: kilobytes })
}

async function startMaintenance(terminal: Terminal): Promise<void> {
  terminal.type(':maintenance node5\r')
  await terminal.waitForScreen('plain drain')
  const screen = await pressUntilShown(terminal, 'enter', /node5 is empty|W continue anyway/)
  // The plan may expect more failures of the services whose containers were killed.
  if (!screen.includes('node5 is empty')) await pressUntilShown(terminal, 'W', 'node5 is empty')
}

/** Measures for the time between two full readings, so that one of them is included. */
async function measureRest({ swarm, open }: Stage, start: Start = {}, prepare = async (_: Terminal) => {}) {
  const { terminal, link } = await open(start)
  await terminal.waitForScreen(start.words?.[0] === 'watch' ? /watching/i : SHOWS_ALL, { limitMs: LIMIT_MS })
  await prepare(terminal)
  await pause(4000)
  const [periodMs, before] = [findPeriodMs('tasks', swarm.world.tasks, 1000), link.countBytes()]
  const enginePercent = await measureEngine(swarm, periodMs)
  const kilobytes = (link.countBytes() - before) / periodMs
  await terminal.close()
  return { kilobytes, enginePercent }
}

async function measureEngine({ enginePid }: SshSwarm, ms: number): Promise<number> {
  const before = cpuSeconds(enginePid)
  await pause(ms)
  return ((cpuSeconds(enginePid) - before) / (ms / 1000)) * 100
}

async function benchSlowLink({ open, report }: Stage): Promise<void> {
  const startedAt = performance.now()
  const { terminal } = await open({ speed: SLOW_LINK })
  for (const [what, screen] of [
    ['slow link: the first screen', SHOWS_SERVICES],
    ['slow link: all tasks', SHOWS_ALL],
  ] as const) {
    await terminal.waitForScreen(screen, { limitMs: LIMIT_MS })
    report({ what, value: (performance.now() - startedAt) / 1000, unit: 's', bar: { atMost: 8 } })
  }
  // A full reading keeps the link busy.
  terminal.press('R')
  const value = quantile(await timeKeys(terminal, ['down', 'up'], 60), 0.95)
  report({ what: 'slow link: from a key to its frame, 95 of 100', value, unit: 'ms', bar: { atMost: 100 } })
  await terminal.close()
}

/** Kills containers of 30 services in turn, at all phases of the interval. Each service recovers before its next turn. */
async function benchFailures({ swarm, open, report }: Stage): Promise<void> {
  const { terminal } = await open()
  await terminal.waitForScreen(SHOWS_ALL, { limitMs: LIMIT_MS })
  terminal.resize(SCREEN.columns, 70)
  terminal.press('3')
  const names = serviceNames(SMALL)
  const timesByService = names.map(async (name, index) => {
    const times: number[] = []
    const startedAt = performance.now()
    for (let turn = index; turn < FAILURES; turn += names.length) {
      await pause(Math.max(0, startedAt + turn * 310 - performance.now()))
      times.push(await timeFailure(swarm, terminal, name))
    }
    return times
  })
  const times = (await Promise.all(timesByService)).flat()
  const remark = `the median is ${median(times).toFixed(2)} s`
  report({
    what: 'from a failure to the screen, 95 of 100',
    value: quantile(times, 0.95),
    unit: 's',
    bar: { atMost: 2 },
    remark,
  })
  await terminal.close()
}

async function timeFailure({ world, socket, socketOf }: SshSwarm, terminal: Terminal, name: string): Promise<number> {
  const replicas = world.tasks / world.services
  const waitForCount = (count: number) => terminal.waitForScreen(new RegExp(`${name} .* ${count}/${replicas} `))
  const get = async (path: string) => JSON.parse((await callSocket(socket, 'GET', encodeURI(path))).body)
  await waitForCount(replicas)
  const tasks: readonly ApiTask[] = await get(`/tasks?filters={"service":["${name}"]}`)
  const task = tasks.find(({ Status }) => Status?.State === 'running')
  const { Description } = await get(`/nodes/${task?.NodeID}`)
  const path = `/containers/${task?.Status?.ContainerStatus?.ContainerID}/kill`
  const startedAt = performance.now()
  assert.equal((await callSocket(socketOf(Description.Hostname), 'POST', path)).status, 204)
  await waitForCount(replicas - 1)
  return (performance.now() - startedAt) / 1000
}
