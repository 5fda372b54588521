import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { busyRecording } from './busy-recording.ts'
import { median, type Report } from './figures.ts'
import { besideOtherBuild, withBuilds } from './other-build.ts'
import { cpuSecondsOfEnded } from './processes.ts'

/** Commands that need no engine. */
export async function benchCommands(report: Report): Promise<void> {
  benchVersion(report)
  await benchReport(report)
}

/** The system counts processor time in steps of 10 ms, so each value is the mean of several runs. */
function benchVersion(report: Report): void {
  const measureMs = (...words: readonly string[]) => {
    const before = cpuSecondsOfEnded()
    for (let run = 0; run < RUNS; run += 1)
      execFileSync(process.execPath, words, { env: { HOME: process.env.HOME, LANG: 'C.UTF-8' } })
    return ((cpuSecondsOfEnded() - before) * 1000) / RUNS
  }
  const rounds = Array.from({ length: 11 }, () => ({
    own: measureMs('dist/cli.js', '--version'),
    bare: measureMs('-e', '0'),
  }))
  report({
    what: '--version, processor time',
    value: median(rounds.map(({ own }) => own)),
    unit: 'ms',
    ratio: { times: median(rounds.map(({ own, bare }) => own / bare)), of: 'a bare `node -e 0`' },
    bar: { atMostTimes: 2.5 },
  })
}

const RUNS = 10

/** Ten minutes in which 20 tasks fail each second. Every slot has four failures from the start. */
async function benchReport(report: Report): Promise<void> {
  const world = { nodes: 1_000, services: 500, tasks: 10_000 }
  const folder = mkdtempSync(join(tmpdir(), 'swarmtop-bench-'))
  const file = join(folder, 'busy.jsonl')
  const lines = busyRecording({ ...world, replicas: 20, failures: 20 }).take(2 + 2 * 600)
  writeFileSync(file, Array.from(lines, line => `${JSON.stringify(line)}\n`).join(''))
  await withBuilds(async builds => {
    const rounds = Array.from({ length: 3 }, () =>
      builds.map(({ program, env }) => {
        const startedAt = performance.now()
        execFileSync(process.execPath, [program, 'report', file], { env, stdio: 'ignore' })
        return (performance.now() - startedAt) / 1000
      }),
    )
    const seconds = builds.map((_, index) => median(rounds.flatMap(round => round[index] ?? [])))
    report({ what: 'report on ten minutes of failures', world, unit: 's', ...besideOtherBuild(seconds) })
  }).finally(() => rmSync(folder, { recursive: true }))
}
