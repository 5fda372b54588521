import { spawnSync } from 'node:child_process'
import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

/** A program that bash started, with its arguments. */
export type Started = readonly string[]

/**
 * Returns the programs that bash starts for each text that is pasted into it. `docker` and `swarmtop` are functions
 * that print their arguments, and no other program is found. All texts are pasted into one restricted shell, so that a
 * faulty command can't write files.
 */
export function runInBash(texts: readonly string[]): readonly (readonly Started[])[] {
  const cwd = mkdtempSync(join(tmpdir(), 'swarmtop-test-'))
  try {
    const input = [SETTINGS, ...texts.map(text => `${text}\nprintf 'end\\0'`), ''].join('\n')
    const { stdout, stderr, error } = spawnSync('bash', ['--norc', '--noprofile'], {
      input,
      cwd,
      encoding: 'utf8',
      env: ENV,
    })
    if (error !== undefined) throw error
    const started = readStarted(stdout.split('\0'))
    if (started.length !== texts.length) throw new Error(`bash stopped after ${started.length} commands: ${stderr}`)
    return readdirSync(cwd).length === 0 ? started : texts.map(() => [['a file was written']])
  } finally {
    rmSync(cwd, { recursive: true })
  }
}

const ENV = { PATH: process.env.PATH, LC_ALL: 'C.UTF-8' }

/** As in a shell that a user types into, `!` recalls a command. */
const SETTINGS = `
docker() { printf '%s\\0' started $(($# + 1)) docker "$@"; }
swarmtop() { printf '%s\\0' started $(($# + 1)) swarmtop "$@"; }
command_not_found_handle() { printf '%s\\0' started $# "$@"; }
PATH=/nowhere
set -o history
set -H
set -r`

function readStarted(words: readonly string[]): readonly (readonly Started[])[] {
  const all: Started[][] = [[]]
  for (let at = 0; at < words.length - 1; at += 1) {
    const word = words[at] ?? ''
    if (word === 'started') {
      const count = Number(words[at + 1])
      all.at(-1)?.push(words.slice(at + 2, at + 2 + count))
      at += 1 + count
    } else if (word === 'end') all.push([])
    else all.at(-1)?.push(['something was printed', word])
  }
  return all.slice(0, -1)
}
