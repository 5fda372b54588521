import assert from 'node:assert/strict'
import { once } from 'node:events'
import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { dirname, join } from 'node:path'
import { type TestContext, test } from 'node:test'
import { COMPLETION_SHELLS, type CompletionShell } from '../../../source/cli/parser/commands.ts'
import { swarmtop } from '../../helpers/built-program.ts'
import { contextFiles, dockerConfig } from '../../helpers/docker-cli/docker-config.ts'
import { atEnd } from '../../helpers/process/at-end.ts'
import { temporaryFolder } from '../../helpers/process/temporary-folder.ts'
import { openTerminal, type Terminal } from '../../helpers/terminal/terminal.ts'
import { findCommand } from '../../real-engines/lab/commands.ts'

/** The line before and after Tab. A space at the end shows that the word is complete. */
const TABLE: readonly (readonly [typed: string, completed: string])[] = [
  ['swarmtop stat', 'swarmtop status '],
  ['swarmtop --context x repl', 'swarmtop --context x replay '],
  ['swarmtop status --js', 'swarmtop status --json '],
  ['swarmtop replay --js', 'swarmtop replay --js'],
  ['swarmtop --simulate status --js', 'swarmtop --simulate status --json '],
  ['swarmtop --no', 'swarmtop --no-color '],
  ['swarmtop help rep', 'swarmtop help rep'],
  ['swarmtop help repo', 'swarmtop help report '],
  ['swarmtop help dash', 'swarmtop help dashboard '],
  ['swarmtop completion f', 'swarmtop completion fish '],

  ['swarmtop --context prod', 'swarmtop --context production '],
  ['swarmtop -c prod', 'swarmtop -c production '],
  ['swarmtop -cprod', 'swarmtop -cproduction '],
  ['swarmtop status --context=prod', 'swarmtop status --context=production '],
  ['swarmtop -c bro', 'swarmtop -c bro'],

  ['swarmtop --simulate lost-l', 'swarmtop --simulate lost-leader '],
  ['swarmtop --simulate wat', 'swarmtop --simulate wat'],
  ['swarmtop --simulate=own', 'swarmtop --simulate=own.yaml '],
  ['swarmtop simulate own', 'swarmtop simulate own.yaml '],
  ['swarmtop replay ni', 'swarmtop replay night.jsonl '],
  ['swarmtop report ~/ni', 'swarmtop report ~/night.jsonl '],
  ['swarmtop replay old', 'swarmtop replay old\\ nights/'],
  ['swarmtop replay old\\ nights/a', 'swarmtop replay old\\ nights/a\\ b.gz '],
  ['swarmtop render de', 'swarmtop render demo.tape '],
  ['swarmtop render demo.tape -o de', 'swarmtop render demo.tape -o demo.svg '],

  ['swarmtop machine po', 'swarmtop machine poweroff '],
  ['swarmtop machine kill one', 'swarmtop machine kill one-node '],
  ['swarmtop machine --listen ~/old\\ nights kill t', 'swarmtop machine --listen ~/old\\ nights kill two '],
  ['swarmtop machine kill --listen=sock', 'swarmtop machine kill --listen=sockets/'],

  ['swarmtop machine kill two ', 'swarmtop machine kill two --listen '],
  ['swarmtop machine list ', 'swarmtop machine list --listen '],
  ['swarmtop simulate lost-leader ', 'swarmtop simulate lost-leader --listen '],
  ['swarmtop machine --listen=sockets list ', 'swarmtop machine --listen=sockets list '],

  ['swarmtop machine kill \\$', 'swarmtop machine kill \\$'],
  ['swarmtop machine kill x --listen nowhere/x', 'swarmtop machine kill x --listen nowhere/x'],

  ['swarmtop --simulate --read', 'swarmtop --simulate --read-only '],
  ["swarmtop replay 'old nights/a", "swarmtop replay 'old nights/a b.gz' "],
  ['swarmtop replay "old nights/a', 'swarmtop replay "old nights/a b.gz" '],
  ["swarmtop replay --cast 'a b' ni", "swarmtop replay --cast 'a b' night.jsonl "],
  ['swarmtop replay --cast a\\ b ni', 'swarmtop replay --cast a\\ b night.jsonl '],
  ['LANG=C swarmtop stat', 'LANG=C swarmtop status '],
  ['true; swarmtop stat', 'true; swarmtop status '],
  ['bin/swarmtop stat', 'bin/swarmtop status '],
  ['swarmtop é stat', 'swarmtop é stat'],
  ['swarmtop --cast é replay ni', 'swarmtop --cast é replay night.jsonl '],
  ['swarmtop -- stat', 'swarmtop -- status '],
  ['swarmtop -ñ', 'swarmtop -ñ'],

  ['swarmtop status --json > own.t', 'swarmtop status --json > own.txt '],
  ['swarmtop status --json>own.t', 'swarmtop status --json>own.txt '],
  ['swarmtop status 2>>own.t', 'swarmtop status 2>>own.txt '],
  ['swarmtop status &> own.t', 'swarmtop status &> own.txt '],
  ['swarmtop < old\\ nights/a', 'swarmtop < old\\ nights/a\\ b.gz '],
  ["swarmtop > 'old nights/a", "swarmtop > 'old nights/a b.gz' "],

  ['swarmtop --host ss', 'swarmtop --host ssh://'],
  ['swarmtop -H unix://sockets/one', 'swarmtop -H unix://sockets/one-node.sock '],
  ['swarmtop -H unix://swarm/', 'swarmtop -H unix://swarm/three.sock '],
  ['swarmtop --host=unix://sockets/one', 'swarmtop --host=unix://sockets/one-node.sock '],
]

/** fish treats the file of a redirection as an operand. */
const NOT_IN_FISH: typeof TABLE = [
  ['swarmtop > x replay ni', 'swarmtop > x replay night.jsonl '],
  ['swarmtop machine 2>x po', 'swarmtop machine 2>x poweroff '],
]

/** Ctrl+G prints the line between two `|` and empties it. */
const SETTINGS: Readonly<Record<CompletionShell, string>> = {
  bash: `PS1='$'
show() { printf '|%s|\\n' "$READLINE_LINE"; READLINE_LINE=; }
bind -x '"\\C-g": show'
bind 'set bell-style none'
`,
  zsh: `PS1='$'
show() { print -r -- "|$BUFFER|"; BUFFER= }
zle -N show
bindkey '^G' show
unsetopt beep
`,
  fish: `function fish_prompt; echo -n '$'; end
function fish_greeting; end
function show; echo '|'(commandline)'|'; commandline ''; end
bind \\cg show
`,
}

const LINE = /\|(.*)\|\r?\n/

const COMMANDS: Readonly<Record<CompletionShell, readonly string[]>> = {
  bash: ['bash', '--noprofile', '--rcfile', '.bashrc'],
  zsh: ['zsh'],
  fish: ['fish'],
}

const STARTUP_FILES: Readonly<Record<CompletionShell, string>> = {
  bash: '.bashrc',
  zsh: '.zshrc',
  fish: '.config/fish/config.fish',
}

const BASH_COMPLETION = ['/usr/share', '/usr/local/share', '/opt/homebrew/share']
  .map(folder => `${folder}/bash-completion/bash_completion`)
  .find(existsSync)

/** The files in media/docs/install.md. The shell reads them at the first Tab. */
const LOADED_FILES = {
  bash: { file: '.local/share/bash-completion/completions/swarmtop', startup: `. ${BASH_COMPLETION}` },
  zsh: { file: '.zfunc/_swarmtop', startup: 'fpath=(~/.zfunc $fpath)\nautoload -Uz compinit && compinit' },
  fish: { file: '.config/fish/completions/swarmtop.fish', startup: '' },
} as const satisfies Readonly<Record<CompletionShell, unknown>>

const AT_STARTUP: Readonly<Record<CompletionShell, string>> = {
  bash: 'eval "$(swarmtop completion bash)"',
  zsh: 'eval "$(swarmtop completion zsh)"',
  fish: 'swarmtop completion fish | source',
}

for (const shell of COMPLETION_SHELLS) {
  const skip = findCommand(shell) === null && process.env.SWARMTOP_LAB !== 'required' && `there is no ${shell} here`
  const cannotLoad = shell === 'bash' && BASH_COMPLETION === undefined && 'there is no bash-completion here'

  test(`Tab loads the completions in ${shell}`, { skip: skip || cannotLoad }, async t => {
    const home = await makeHome(t)
    const { file, startup } = LOADED_FILES[shell]
    const script = await swarmtop(['completion', shell]).run()
    assert.equal(script.error, '')
    mkdirSync(dirname(join(home, file)), { recursive: true })
    writeFileSync(join(home, file), script.out)
    await checkCompletions(t, { shell, home, startup, table: shell === 'fish' ? TABLE : [...TABLE, ...NOT_IN_FISH] })
  })

  test(`${shell} can load the completions when it starts`, { skip }, async t => {
    const table = shell === 'bash' && BASH_COMPLETION === undefined ? TABLE : TABLE.slice(0, 3)
    await checkCompletions(t, { shell, home: await makeHome(t), startup: AT_STARTUP[shell], table })
  })
}

for (const shell of ['zsh', 'fish'] as const) {
  const skip = findCommand(shell) === null && process.env.SWARMTOP_LAB !== 'required' && `there is no ${shell} here`

  test(`the menu of ${shell} explains the scenarios`, { skip }, async t => {
    const terminal = await openShell(t, { shell, home: await makeHome(t), startup: AT_STARTUP[shell] })
    terminal.type('swarmtop --simulate \t')
    const menu = await terminal.waitForScreen(
      screen => /two-zones .*services spread/.test(screen) && screen.includes('own.yaml'),
    )
    assert.doesNotMatch(menu, /scenario of the simulator|print the version/)
  })
}

type Attempt = {
  readonly shell: CompletionShell
  readonly home: string
  readonly startup: string
}

async function openShell(t: TestContext, { shell, home, startup }: Attempt): Promise<Terminal> {
  const config = await dockerConfig(t, {
    ...contextFiles('production', 'ssh://ops@m1'),
    ...contextFiles('bro\u001bken', 'ssh://ops@m1'),
  })
  writeFileSync(join(home, STARTUP_FILES[shell]), `${SETTINGS[shell]}${startup}\n`)
  const terminal = openTerminal({
    command: COMMANDS[shell],
    columns: 200,
    cwd: home,
    env: { HOME: home, PATH: `${join(home, 'bin')}:${process.env.PATH}`, DOCKER_CONFIG: config },
  })
  atEnd(t, terminal.close)
  await terminal.waitForScreen('$')
  return terminal
}

async function checkCompletions(
  t: TestContext,
  { table, ...attempt }: Attempt & { readonly table: typeof TABLE },
): Promise<void> {
  const terminal = await openShell(t, attempt)
  const completed: string[] = []
  for (const [typed] of table) {
    terminal.forgetOutput()
    terminal.type(`${typed}\t\u0007`)
    await terminal.waitForScreen(() => LINE.test(terminal.rawOutput()))
    assert.doesNotMatch(terminal.rawOutput(), /error|not found|no match|(?:bash|zsh|fish|swarmtop): /i)
    completed.push(LINE.exec(terminal.rawOutput())?.[1] ?? '')
  }
  assert.equal(existsSync(join(attempt.home, 'touched')), false)
  assert.deepEqual(
    table.map(([typed], index) => [typed, completed[index]]),
    table,
  )
}

async function makeHome(t: TestContext): Promise<string> {
  const home = temporaryFolder(t)
  for (const folder of ['bin', 'sockets', 'old nights', 'swarm', '.config/fish'])
    mkdirSync(join(home, folder), { recursive: true })
  writeFileSync(join(home, 'bin', 'swarmtop'), `#!/bin/sh\nexec ${swarmtop([]).commandLine} "$@"\n`, {
    mode: 0o755,
  })
  for (const file of ['own.yaml', 'own.txt', 'night.jsonl', 'night.txt', 'demo.tape', 'demo.svg', 'old nights/a b.gz'])
    writeFileSync(join(home, file), '')
  for (const socket of [
    'sockets/control',
    'sockets/one-node',
    'old nights/control',
    'old nights/two',
    'swarm/control',
    'swarm/three',
    'sockets/$(touch touched)',
  ]) {
    const server = createServer().listen(join(home, `${socket}.sock`))
    await once(server, 'listening')
    atEnd(t, () => server.close())
  }
  return home
}
