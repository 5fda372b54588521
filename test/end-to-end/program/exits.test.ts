import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { existsSync, globSync, mkdirSync, readdirSync, readFileSync, readlinkSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { dirname, join } from 'node:path'
import { describe, type TestContext, test } from 'node:test'
import { setImmediate } from 'node:timers/promises'
import { onSockets, simulate, swarmtop } from '../../helpers/built-program.ts'
import { atEnd } from '../../helpers/process/at-end.ts'
import { temporaryFolder } from '../../helpers/process/temporary-folder.ts'
import { waitFor } from '../../helpers/process/wait-for.ts'
import { IS_WHOLE_SWEEP } from '../../helpers/sweeps.ts'
import { openTerminal, type Terminal } from '../../helpers/terminal/terminal.ts'

/*
 * After the program ends, the terminal has its old modes, and no process or temporary file is left. Each place is tested
 * with the most important ways to end it. A whole sweep tests all ways in all places.
 */

type Session = {
  readonly terminal: Terminal
  /** The home folder of the program. Its temporary files are in `tmp`. */
  readonly home: string
}

type Way = {
  readonly leave: (session: Session) => unknown
  /** The exit codes with and without an open dashboard. */
  readonly codes: readonly [dashboard: number, other: number]
  /** Node stops handling signals just before it exits, so the exit code depends on the timing. */
  readonly hasAnyCode?: boolean
}

const WAYS = {
  q: { leave: ({ terminal }) => terminal.press('q'), codes: [0, 0] },
  'Ctrl+C': { leave: ({ terminal }) => terminal.press('ctrl+c'), codes: [0, 130] },
  SIGINT: { leave: signal('SIGINT'), codes: [0, 130] },
  SIGTERM: { leave: signal('SIGTERM'), codes: [0, 143] },
  SIGHUP: { leave: signal('SIGHUP'), codes: [0, 129] },
  // `timeout` sends the signal to the program, and then to its process group.
  'SIGTERM, repeated during the cleanup': { leave: signalTwice('SIGTERM'), codes: [0, 143], hasAnyCode: true },
  // A closed terminal sends the signal, and then its shell does.
  'SIGHUP, repeated during the cleanup': { leave: signalTwice('SIGHUP'), codes: [0, 129], hasAnyCode: true },
  'an error': { leave: signal('SIGUSR2'), codes: [70, 70] },
  'a rejection': { leave: signal('SIGPWR'), codes: [70, 70] },
} satisfies Readonly<Record<string, Way>>

type WayName = keyof typeof WAYS

type Place = {
  /** The ways that are always tested. */
  readonly by: readonly WayName[]
  /** The ways that do not end the program in this place. */
  readonly notBy?: readonly WayName[]
  readonly args?: (home: string, t: TestContext) => readonly string[] | Promise<readonly string[]>
  readonly env?: (home: string) => Readonly<Record<string, string>>
  readonly go: (session: Session) => unknown
  readonly isDashboard?: boolean
  readonly check?: (session: Session) => void
}

const live = ({ terminal }: Session) => terminal.waitForScreen('● live')

const PLACES: Readonly<Record<string, Place>> = {
  'a simulation': {
    by: ['q', 'SIGHUP, repeated during the cleanup'],
    go: live,
    // If the window has grown, tmux copies the rest of the alternate screen to the screen of the shell.
    check: ({ terminal }) => assert.match(terminal.rawOutput(), /\u001b\[2J(?:\u001b\[\?\d+[hl])*\u001b\[\?1049l/),
  },
  'a swarm behind ssh': {
    by: ['SIGTERM'],
    args: async (home, t) => {
      const { directory } = await simulate(t)
      const dial = `const engine = require('node:net').connect('${directory}/node1.sock')
        process.stdin.pipe(engine).pipe(process.stdout)`
      putOnPath(home, 'ssh', `exec '${process.execPath}' -e "${dial}"`)
      return ['--host', 'ssh://ops@m1']
    },
    go: live,
  },
  'an ssh that hangs': {
    by: ['Ctrl+C'],
    args: useHangingSsh,
    go: ({ terminal }) => terminal.waitForScreen('connecting'),
  },
  'status over an ssh that hangs': {
    by: ['SIGINT'],
    args: home => ['status', ...useHangingSsh(home)],
    go: ({ home }) => waitUntil(() => processesOf(home).includes('sleep')),
    isDashboard: false,
  },
  'an engine that hangs': {
    by: ['SIGHUP'],
    args: async (home, t) => {
      const engine = createServer()
      atEnd(t, () => engine.close())
      const socket = join(home, 'engine.sock')
      await new Promise<void>(resolve => engine.listen(socket, resolve))
      return onSockets(socket)
    },
    go: ({ terminal }) => terminal.waitForScreen('connecting'),
  },
  'a replay of a pipe without a writer': { by: ['SIGTERM', 'Ctrl+C'], ...readPipe(pipe => ['replay', pipe]) },
  'an export of a pipe without a writer': {
    by: ['SIGINT'],
    ...readPipe(pipe => ['export', pipe, '--output', `${pipe}.copy`]),
  },
  'a scenario in a pipe without a writer': { by: ['SIGTERM'], ...readPipe(pipe => ['status', '--simulate', pipe]) },
  'a recording that has just begun': {
    by: ['SIGTERM'],
    // The scenario never arrives, so the dashboard cannot open before the signal.
    ...readPipe(pipe => ['--simulate', pipe, '--record', join(dirname(pipe), 'a.jsonl')]),
    go: ({ home }) => waitUntil(() => existsSync(join(home, 'a.jsonl.lock'))),
    check: assertUnlocked,
  },
  'a recording and a cast': {
    by: ['SIGTERM, repeated during the cleanup', 'an error'],
    args: home => ['--simulate', '--record', join(home, 'a.jsonl'), '--cast', join(home, 'a.cast')],
    go: ({ terminal }) => terminal.waitForScreen('● rec'),
    check: ({ home }) => {
      assertUnlocked({ home })
      for (const name of ['a.jsonl', 'a.cast']) {
        const lines = readFileSync(join(home, name), 'utf8').split('\n')
        assert.equal(lines.pop(), '')
        for (const line of lines) JSON.parse(line)
      }
    },
  },
  'a question during its rehearsal': {
    by: ['an error'],
    go: async session => {
      await live(session)
      session.terminal.press('2 G d')
      await session.terminal.waitForScreen('Drain node5')
    },
  },
  'the past': {
    by: ['Ctrl+C'],
    go: async session => {
      await live(session)
      // The history is empty until the first reading is stored, shortly after it is shown.
      const isPast = () =>
        session.terminal.waitForScreen('PAST', { limitMs: 1000 }).then(
          () => true,
          () => false,
        )
      do session.terminal.press(',')
      while (!(await isPast()))
    },
  },
  'a log': {
    by: ['a rejection'],
    go: async session => {
      await live(session)
      session.terminal.press('3 l')
      await session.terminal.waitForScreen(/Logs? of/)
    },
  },
  'a pager': {
    by: ['SIGTERM'],
    // The pager receives Ctrl+C and q.
    notBy: ['Ctrl+C', 'SIGINT'],
    env: home => {
      putOnPath(home, 'reader', 'echo reading; exec sleep 1000')
      return { PAGER: 'reader' }
    },
    go: async session => {
      await live(session)
      session.terminal.press('2 i')
      await session.terminal.waitForScreen(/YAML of node node1(?:.*\n)*.*EngineVersion/)
      session.terminal.press('P')
      await session.terminal.waitForScreen(/^reading$/m)
    },
  },
}

for (const [name, place] of Object.entries(PLACES)) {
  describe(`leaving ${name}`, () => {
    for (const wayName of waysOutOf(place)) {
      test(`with ${wayName} restores the terminal`, async t => {
        const session = await open(t, place)
        await place.go(session)
        const way: Way = WAYS[wayName]
        await way.leave(session)
        const screen = await session.terminal.waitForScreen(ENDED)
        // A child that got its signal ends when it next runs. Without the signal, it sleeps longer than this wait.
        await waitFor('all processes to end', () => processesOf(session.home), { until: left => left.length === 0 })
        assert.deepEqual(readdirSync(join(session.home, 'tmp')), [])
        assertRestored(session)
        const [dashboard, other] = way.codes
        const codes = way.hasAnyCode ? way.codes : [place.isDashboard === false ? other : dashboard]
        assert.ok(codes.includes(Number(ENDED.exec(screen)?.[1])), screen)
        place.check?.(session)
      })
    }
  })
}

describe('a terminal that is closed', () => {
  for (const [name, before] of [
    ['leaves no process and no file of the program', []],
    // This program gets no SIGHUP. Only its next output fails.
    ['leaves no process and no file of a program in another session', ['setsid']],
  ] as const) {
    test(name, async t => {
      const session = await open(t, { before })
      await live(session)
      session.terminal.hangUp()
      await waitUntil(() => processesOf(session.home).length === 0)
      assert.deepEqual(readdirSync(join(session.home, 'tmp')), [])
    })
  }
})

/** Starts the program from a shell with job control. */
async function openAsJob(t: TestContext): Promise<Session> {
  const home = temporaryFolder(t)
  putOnPath(home, 'reader', 'echo reading; exec sleep 1000')
  const terminal = openTerminal({
    columns: 120,
    rows: 36,
    command: ['bash', '--norc', '--noprofile', '-i'],
    env: { HOME: home, TMPDIR: home, PS1: 'shell ', PAGER: join(home, 'reader') },
  })
  atEnd(t, terminal.close)
  await terminal.waitForScreen('shell')
  terminal.type(`${swarmtop(['--simulate']).commandLine}\r`)
  await terminal.waitForScreen('● live')
  // A program that responds to a key also handles signals.
  terminal.press('2')
  await terminal.waitForScreen(/^┌─ Nodes 5/m)
  return { terminal, home }
}

async function openPager(terminal: Terminal): Promise<void> {
  terminal.press('i')
  await terminal.waitForScreen(/YAML of node node1(?:.*\n)*.*EngineVersion/)
  terminal.press('P')
  await terminal.waitForScreen(/^reading$/m)
}

/** Whether the process is in the foreground group of its terminal. Source: proc(5), pgrp and tpgid of a process. */
function isInForeground(pid: number): boolean {
  const [, , group, , , foregroundGroup] =
    readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ').at(-1)?.split(' ') ?? []
  return group === foregroundGroup
}

const STOPPED = /Stopped .*\n(.*\n)*shell/

test('Ctrl+Z and SIGTSTP return the terminal to the shell until fg', async t => {
  const session = await openAsJob(t)
  const { terminal } = session
  for (const leave of [() => terminal.press('ctrl+z'), () => signal('SIGTSTP')(session)]) {
    await leave()
    await terminal.waitForScreen(STOPPED)
    assertModesReset(terminal)
    terminal.type('clear; fg\r')
    await terminal.waitForScreen(/^┌─ Nodes 5/m)
    assert.deepEqual([terminal.isAlternateScreen(), terminal.isCursorVisible()], [true, false])
  }
  // In a pager, Ctrl+Z stops the pager and the dashboard.
  await openPager(terminal)
  terminal.press('ctrl+z')
  await terminal.waitForScreen(STOPPED)
  terminal.type('fg\r')
  await waitUntil(() => !isInForeground(terminal.pid))
  terminal.press('ctrl+c')
  await terminal.waitForScreen(/YAML of node node1/)
})

for (const [where, isInPager] of [
  ['', false],
  [' with a pager open', true],
] as const) {
  test(`a suspended dashboard${where} ends on SIGTERM without drawing`, async t => {
    const { terminal, home } = await openAsJob(t)
    if (isInPager) await openPager(terminal)
    terminal.press('ctrl+z')
    await terminal.waitForScreen(STOPPED)
    terminal.type(`clear; kill %1; ${WAIT_FOR_JOB}; echo $((1 + 1)) over\r`)
    await terminal.waitForScreen(/^2 over\nshell/m)
    assertModesReset(terminal)
    assert.match(terminal.screen(), /^(?:\[1\].*\n)?2 over\nshell\s*$/)
    assert.deepEqual(
      readdirSync(home).filter(name => name.startsWith('swarmtop-')),
      [],
    )
  })
}

const WAIT_FOR_JOB = 'while jobs %1 >/dev/null 2>&1; do read -t 0.1 < /dev/tty; done'

function waysOutOf({ by, notBy = [] }: Place): readonly WayName[] {
  if (!IS_WHOLE_SWEEP) return by
  const everywhere = (Object.keys(WAYS) as WayName[]).filter(name => name !== 'q' && !notBy.includes(name))
  return [...new Set([...by, ...everywhere])]
}

/** Throws an error on SIGUSR2, and rejects a promise on SIGPWR. */
const FAIL_ON_SIGNAL = `data:text/javascript,${encodeURIComponent(`
  process.on('SIGUSR2', () => { throw new Error('boom') })
  process.on('SIGPWR', () => { void Promise.reject(new Error('boom')) })
`)}`

/** Waits for the program as an interactive shell does, and then prints its exit code. */
const SHELL = `trap : INT; STARTED_FROM="$HOME" "$@"; code=$?; stty -a > "$HOME/stty"; echo "ended with $code"; read answer`
const ENDED = /ended with (\d+)$/m

/** `before`: the command that runs the program. */
async function open(
  t: TestContext,
  {
    before = [],
    args = () => ['--simulate'],
    env = () => ({}),
  }: Pick<Place, 'args' | 'env'> & { readonly before?: readonly string[] },
): Promise<Session> {
  const home = temporaryFolder(t)
  mkdirSync(join(home, 'tmp'))
  const terminal = swarmtop(await args(home, t), {
    wrapper: ['sh', '-c', SHELL, 'sh', ...before],
    preload: FAIL_ON_SIGNAL,
    env: { HOME: home, TMPDIR: join(home, 'tmp'), PATH: `${home}:${process.env.PATH}`, ...env(home) },
  }).open(t)
  return { terminal, home }
}

/** The running programs that were started with this home folder, without the shell. */
function processesOf(home: string): readonly string[] {
  return readdirSync('/proc')
    .filter(name => /^\d+$/.test(name) && readProcess(name, 'environ').includes(`STARTED_FROM=${home}`))
    .map(pid => readProcess(pid, 'cmdline')[0] ?? '')
}

/** Returns nothing for a process that has ended. */
function readProcess(pid: string, file: 'environ' | 'cmdline'): readonly string[] {
  try {
    return readFileSync(`/proc/${pid}/${file}`, 'utf8').split('\0')
  } catch {
    return []
  }
}

/** Sends the signal only to the program, and not to its shell or pager. */
function signal(name: NodeJS.Signals): Way['leave'] {
  return ({ terminal: { pid } }) => {
    const [program = ''] = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').split(' ')
    // The program can end at any moment before a repeated signal.
    try {
      if (program !== '') process.kill(Number(program), name)
    } catch (error) {
      if (error.code !== 'ESRCH') throw error
    }
  }
}

function signalTwice(name: NodeJS.Signals): Way['leave'] {
  return async session => {
    signal(name)(session)
    await session.terminal.waitForScreen(() => !session.terminal.isAlternateScreen())
    signal(name)(session)
  }
}

async function waitUntil(isDone: () => boolean): Promise<void> {
  while (!isDone()) await setImmediate()
}

function putOnPath(home: string, name: string, script: string): void {
  writeFileSync(join(home, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 })
}

function readPipe(args: (pipe: string) => readonly string[]): Pick<Place, 'args' | 'go' | 'isDashboard'> {
  const pipeIn = (home: string) => join(home, 'pipe')
  return {
    args: home => {
      execFileSync('mkfifo', [pipeIn(home)])
      return args(pipeIn(home))
    },
    go: ({ home }) => waitUntil(() => isOpen(pipeIn(home))),
    isDashboard: false,
  }
}

/** Whether a process has this file open. */
const isOpen = (file: string): boolean =>
  globSync('/proc/[0-9]*/fd/*').some(link => {
    try {
      return readlinkSync(link) === file
    } catch {
      return false
    }
  })

function useHangingSsh(home: string): readonly string[] {
  putOnPath(home, 'ssh', 'exec sleep 1000')
  return ['--host', 'ssh://ops@m1']
}

function assertRestored({ terminal, home }: Session): void {
  assertModesReset(terminal)
  assert.equal(terminal.isBracketedPaste(), false)
  const settings = readFileSync(join(home, 'stty'), 'utf8').split(/[\s;]+/)
  for (const setting of ['icanon', 'echo', 'isig', 'icrnl', 'opost']) assert.ok(settings.includes(setting), setting)
}

function assertUnlocked({ home }: Pick<Session, 'home'>): void {
  assert.deepEqual(
    readdirSync(home).filter(name => name.includes('.lock')),
    [],
  )
}

/** Bracketed paste is not checked, because an interactive shell enables it itself. */
function assertModesReset(terminal: Terminal): void {
  assert.equal(terminal.isAlternateScreen(), false)
  assert.equal(terminal.isCursorVisible(), true)
  assert.equal(terminal.mouseTracking(), 'none')
}
