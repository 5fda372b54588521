import assert from 'node:assert/strict'
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import type { TestContext } from 'node:test'
import { inspect, isDeepStrictEqual } from 'node:util'
import { openControl } from '../../../source/engine/open-control.ts'
import type { ApiClockChange, ApiSimulation, MachineAction } from '../../../source/swarm/api/simulation.ts'
import { simulate, swarmtop } from '../../helpers/built-program.ts'
import { type CommandResult, type DockerCli, runDocker } from '../../helpers/docker-cli/docker-clis.ts'
import { waitFor } from '../../helpers/process/wait-for.ts'
import { callSocket } from '../../helpers/servers/served-world.ts'
import { readTable, sayRows } from './table.ts'

/** What a person has who plays a story: a shell on each machine, and the switches of the machines. */
export type Stage = {
  /** Where the sockets are, and where docker works. */
  readonly directory: string
  readonly socketOf: (machine: string) => string
  /** Runs docker on a machine and gives all that it said; words are divided by blanks. */
  readonly say: (machine: string, words: string) => Promise<CommandResult>
  /** The same for what must work without a warning; gives what it printed on standard output. */
  readonly docker: (machine: string, words: string) => Promise<string>
  /** The same for what must be refused; gives what it printed on standard error. */
  readonly refused: (machine: string, words: string) => Promise<string>
  /** Cells of a table that docker prints, a line a row. */
  readonly rows: (machine: string, words: string, ...columns: readonly string[]) => Promise<readonly string[]>
  /** `docker node ls`: `node1 * Ready Active Leader`, in its order. */
  readonly nodes: (machine: string) => Promise<readonly string[]>
  /** `docker service ps`: ` \_ ping.3 node1 Shutdown Failed "No such container: ping.3.<id>…"`, in its order. */
  readonly tasks: (machine: string, service: string) => Promise<readonly string[]>
  /** `swarmtop machine`, which must work. */
  readonly machine: (action: MachineAction, name: string) => Promise<void>
  /** Changes how time goes: only while no docker command waits for it. */
  readonly clock: (change: ApiClockChange) => Promise<ApiSimulation>
  readonly simulation: () => Promise<ApiSimulation>
  /** Goes on in steps of so many milliseconds until what is seen is right, and gives it: nothing in between is missed. */
  readonly stepUntil: <T>(stepMs: number, look: () => Promise<T>, holds: (seen: T) => boolean) => Promise<T>
}

export async function openStage(t: TestContext, cli: DockerCli, scenario: string, speed: number): Promise<Stage> {
  const { directory } = await simulate(t, scenario, '--speed', String(speed))
  const control = openControl(join(directory, 'control.sock'))
  const socketOf = (machine: string) => join(directory, `${machine}.sock`)
  const say = (machine: string, words: string) => runDocker(cli, socketOf(machine), words.split(' '))

  const docker = async (machine: string, words: string) => {
    const { code, out, err } = await say(machine, words)
    assert.equal(code, 0, `${machine}$ docker ${words}: ${err}`)
    assert.equal(
      err.replace(TWO_MANAGERS_WARNING, '').replace(BRIDGE_WARNINGS, ''),
      '',
      `${machine}$ docker ${words} has printed a warning`,
    )
    assert.doesNotMatch(out, /warning|could not be accessed/i)
    return out
  }

  const clock = async (change: ApiClockChange) => unwrap(await control.changeClock(change, AbortSignal.timeout(10_000)))

  return {
    directory,
    socketOf,
    say,
    docker,
    refused: async (machine, words) => {
      const { code, out, err } = await say(machine, words)
      assert.equal(code, 1, `${machine}$ docker ${words}: ${out}`)
      return err
    },
    rows: async (machine, words, ...columns) => sayRows(await docker(machine, words), ...columns),
    nodes: async machine => sayNodes(await docker(machine, 'node ls')),
    tasks: async (machine, service) => sayTasks(await docker(machine, `service ps ${service}`)),
    machine: async (action, name) => {
      const done = await swarmtop(['machine', action, name, '--listen', directory]).run()
      assert.deepEqual(done, { code: 0, out: `${name}\n`, error: '' })
    },
    clock,
    simulation: async () => unwrap(await control.readState(AbortSignal.timeout(10_000))),
    stepUntil: async (stepMs, look, holds) => {
      let before: string | null = null
      for (let step = 0; step < MOST_STEPS; step++) {
        const now = await readObjects(directory)
        if (now === null || now !== before) {
          const seen = await look()
          if (holds(seen)) return seen
          before = now
        }
        await clock({ stepMs })
      }
      throw new Error(
        `${MOST_STEPS} steps of ${stepMs} ms have not brought ${holds}; last seen: ${inspect(await look(), { maxArrayLength: 20 })}`,
      )
    },
  }
}

/**
 * The services and tasks of the swarm, or null where no machine answers. Where they are as before, a docker command, which
 * takes a tenth of a second, would print the same.
 */
async function readObjects(directory: string): Promise<string | null> {
  for (const socket of readdirSync(directory).filter(name => name.endsWith('.sock') && name !== 'control.sock')) {
    const [services, tasks] = await Promise.all(
      ['/services?status=true', '/tasks'].map(path => callSocket(join(directory, socket), 'GET', path)),
    )
    if (services?.status === 200 && tasks?.status === 200) return services.body + tasks.body
  }
  return null
}

/** Looks until it is as expected; a look that fails has seen nothing yet. */
export async function becomes<T>(look: () => Promise<T>, expected: T): Promise<void> {
  let last: T | undefined
  const isThere = async () => {
    last = await look()
    return isDeepStrictEqual(last, expected)
  }
  await waitFor('what is expected', isThere).catch(error => {
    if (last === undefined) throw error
    assert.deepEqual(last, expected)
  })
}

/** Looks until this holds, and gives what was seen. */
export function until<T>(look: () => Promise<T>, holds: (seen: T) => boolean): Promise<T> {
  return waitFor(String(holds), look, { until: holds })
}

/** Real engines print it too. */
const TWO_MANAGERS_WARNING = /^WARNING: Running Swarm in a two-manager configuration.*\n(?: .*\n)+/

const MOST_STEPS = 200

function sayNodes(printed: string): readonly string[] {
  return readTable(printed).map(({ ID = '', HOSTNAME = '', STATUS, AVAILABILITY, 'MANAGER STATUS': manager }) =>
    [HOSTNAME, ID.endsWith(' *') ? '*' : '', STATUS, AVAILABILITY, manager].filter(Boolean).join(' '),
  )
}

function sayTasks(printed: string): readonly string[] {
  return sayRows(printed, 'NAME', 'NODE', 'DESIRED STATE', 'CURRENT STATE', 'ERROR').map(row =>
    row.replace(AGE, '').replace(/(\.\d+)\.[a-z0-9]+…/, '$1.<id>…'),
  )
}

const AGE = / (less than a second|about an? \w+|\d+ \w+) ago/

function unwrap<T>(
  answer: { readonly ok: true; readonly value: T } | { readonly ok: false; readonly text: string },
): T {
  assert.ok(answer.ok, answer.ok ? '' : answer.text)
  return answer.value
}

/** docker 20.10 makes these up from two fields of `/info` that Engine 28 always sets to false. */
const BRIDGE_WARNINGS = /WARNING: bridge-nf-call-ip6?tables is disabled\n/g
