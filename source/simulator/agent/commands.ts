import { DAY_MS, HOUR_MS, MINUTE_MS, SECOND_MS } from '../../basics/time-units.ts'
import type { CommandOutput } from '../state/machine.ts'

/** The output of a command and its exit. Times are in milliseconds from the start of the command. */
export type CommandOutcome = CommandOutput & {
  /** `null` if the command never exits. */
  readonly end: { readonly afterMs: number; readonly code: number } | null
}

/** Without a minimum period, a loop without `sleep` would write endless lines at one instant. */
const SHORTEST_LOOP_MS = 100
const SHELLS = ['sh', 'ash', 'bash', 'dash']

/**
 * Predicts what a command does. Covers the few commands that people use to try out a service, and returns null for all
 * others. A shell without a terminal exits immediately.
 */
export function predictCommand(words: readonly string[], hasTerminal: boolean): CommandOutcome | null {
  const [program = '', ...rest] = words
  if (!SHELLS.includes(baseNameOf(program))) return runProgram(words)
  const call = parseShellOptions(rest)
  if (call === null) return null
  if (call.script === null) return hasTerminal ? RUNS_FOREVER : exitWith(0)
  const statements = parseScript(call.script)
  return statements === null ? null : runScript(statements, call)
}

const RUNS_FOREVER: CommandOutcome = { lines: [], loop: null, end: null }

/**
 * Runs the statements in order. A statement after `&&` runs only if the one before it succeeded. With `-e`, the first
 * failure that is not followed by `&&` ends the script.
 */
function runScript(statements: readonly Statement[], initialOptions: ShellOptions): CommandOutcome | null {
  let result = exitWith(0)
  let options = initialOptions
  let isSkipped = false
  for (let index = 0; index < statements.length; index++) {
    const { words, isCondition } = statements[index] ?? EMPTY_STATEMENT
    const loop = words[0] === 'while' ? parseLoop(statements, index) : null
    if (words[0] === 'while' && loop === null) return null
    if (loop !== null) index = loop.lastIndex
    if (!isSkipped) {
      const outcome = loop === null ? runStatement(words, result, options) : runLoop(loop.condition, loop.body, options)
      if (outcome === null) return null
      result = appendOutcome(result, outcome)
      if (result.end === null || words[0] === 'exit') return result
      if (words[0] === 'set') options = parseShellOptions(words.slice(1), options) ?? options
    }
    const isTested = loop === null ? isCondition : (statements[index]?.isCondition ?? false)
    if (options.exitsOnError && !isSkipped && !isTested && result.end?.code !== 0) return result
    isSkipped = isTested && result.end?.code !== 0
  }
  return result
}

const EMPTY_STATEMENT: Statement = { words: [], isCondition: false }

function runStatement(
  words: readonly string[],
  before: CommandOutcome,
  { printsCommands }: ShellOptions,
): CommandOutcome | null {
  const outcome = runBuiltin(words, before)
  if (outcome === null || !printsCommands) return outcome
  return {
    ...outcome,
    lines: [{ afterMs: 0, text: `2> + ${words.filter(isArgument).map(quote).join(' ')}` }, ...outcome.lines],
  }
}

function runBuiltin(words: readonly string[], before: CommandOutcome): CommandOutcome | null {
  const [program, ...rest] = words
  if (program === 'exec') return predictCommand(rest, false)
  if (program === 'set') return parseShellOptions(rest)?.script === null ? exitWith(0) : null
  if (program !== 'exit') return predictCommand(words, false)
  const [code = String(before.end?.code ?? 0)] = rest
  return /^\d{1,3}$/.test(code) ? exitWith(Number(code) % 256) : null
}

type Loop = {
  readonly condition: readonly string[]
  readonly body: readonly Statement[]
  readonly lastIndex: number
}

/** Parses `while …; do …; done`. A body with another loop or an `exit` is not supported. */
function parseLoop(statements: readonly Statement[], from: number): Loop | null {
  const lastIndex = statements.findIndex(({ words }, index) => index > from && words.join(' ') === 'done')
  const [first, ...others] = statements.slice(from + 1, lastIndex)
  if (lastIndex < 0 || first?.words[0] !== 'do') return null
  const body = [{ ...first, words: first.words.slice(1) }, ...others].filter(({ words }) => words.length > 0)
  if (body.some(({ words }) => ['while', 'exit'].includes(words[0] ?? ''))) return null
  return { condition: statements[from]?.words.slice(1) ?? [], body, lastIndex }
}

function runLoop(
  condition: readonly string[],
  body: readonly Statement[],
  options: ShellOptions,
): CommandOutcome | null {
  const [tested, executed] = [runStatement(condition, exitWith(0), options), runScript(body, options)]
  if (tested?.end == null || executed === null) return null
  if (tested.end.code !== 0) return { ...tested, end: { ...tested.end, code: 0 } }
  const iteration = appendOutcome(tested, executed)
  if (options.exitsOnError && executed.end !== null && executed.end.code !== 0) return iteration
  if (iteration.end === null || iteration.lines.length === 0) return { ...iteration, end: null }
  const periodMs = Math.max(SHORTEST_LOOP_MS, iteration.end.afterMs)
  return { lines: [], loop: { fromMs: 0, periodMs, lines: iteration.lines }, end: null }
}

function appendOutcome({ lines, end }: CommandOutcome, next: CommandOutcome): CommandOutcome {
  const fromMs = end?.afterMs ?? 0
  return {
    lines: [...lines, ...next.lines.map(({ afterMs, text }) => ({ afterMs: fromMs + afterMs, text }))],
    loop: next.loop && { ...next.loop, fromMs: fromMs + next.loop.fromMs },
    end: next.end && { ...next.end, afterMs: fromMs + next.end.afterMs },
  }
}

function runProgram([program = '', ...words]: readonly string[]): CommandOutcome | null {
  switch (baseNameOf(program)) {
    case 'true':
    case ':':
      return exitWith(0)
    case 'false':
      return exitWith(1)
    case 'sleep':
      return runSleep(words)
    case 'echo':
      return print(formatEcho(words))
    case 'date':
      return words.length === 0 || words.join() === '-u' ? print('{date}') : null
    case 'hostname':
      return words.length === 0 ? print('{hostname}') : null
    case 'ping':
      return runPing(words)
    // The standard input of a container is /dev/null.
    case 'cat':
      return words.length === 0 ? exitWith(0) : null
    case 'tail':
      return words.some(word => /^-[fF]/.test(word)) ? RUNS_FOREVER : null
    case 'top':
      return RUNS_FOREVER
    default:
      return null
  }
}

/** `echo … >&2` writes to standard error, which log lines mark with `2> `. */
function formatEcho(words: readonly string[]): string {
  const isError = !words.every(isArgument)
  const printed = words.filter((word, index) => isArgument(word) && !(index === 0 && /^-[neE]+$/.test(word)))
  return `${isError ? '2> ' : ''}${printed.join(' ')}`
}

/** False for redirections such as `>&2`. */
function isArgument(word: string): boolean {
  return !['>&2', '1>&2'].includes(word)
}

/** Quotes a word as a shell with `-x` does. */
function quote(word: string): string {
  return /^([\w./:=@%+,-]|\{hostname\})+$/.test(word) ? word : `'${word}'`
}

function print(text: string): CommandOutcome {
  return { ...exitWith(0), lines: [{ afterMs: 0, text }] }
}

function exitWith(code: number): CommandOutcome {
  return { lines: [], loop: null, end: { afterMs: 0, code } }
}

function baseNameOf(program: string): string {
  return program.replace(/^.*\//, '')
}

/**
 * One simple command of a script. `isCondition`: `&&` follows, so the next statement runs only if this one succeeds.
 */
type Statement = { readonly words: readonly string[]; readonly isCondition: boolean }

const QUOTED = String.raw`'[^']*'|"(?:[^"\\]|\\.)*"|\\.`
const TOKEN = new RegExp(String.raw`[^\S\n]*(&&|;|\n|1?>&2|(?:${QUOTED}|[^\s;&|<>()"'\\#])+)`, 'y')
const SEPARATORS = ['&&', ';', '\n']

/**
 * Splits a shell script into statements at `;`, `&&` and line breaks. Returns null if the script uses other features of
 * the shell. The date and the hostname become placeholders: `{date}`, `{hostname}`.
 */
function parseScript(script: string): readonly Statement[] | null {
  const text = insertPlaceholders(script.trim())
  const tokens = needsExpansion(text) ? null : tokenise(text)
  if (tokens === null) return null
  const statements: Statement[] = []
  let words: string[] = []
  for (const token of [...tokens, ';']) {
    if (!SEPARATORS.includes(token)) {
      words.push(unquote(token))
    } else if (words.length > 0) {
      statements.push({ words, isCondition: token === '&&' })
      words = []
    }
  }
  return statements
}

function insertPlaceholders(script: string): string {
  return script
    .replace(/\$\(\s*date\s*\)|`date`/g, '{date}')
    .replace(/\$\(\s*hostname\s*\)|`hostname`|\$HOSTNAME\b|\$\{HOSTNAME\}/g, '{hostname}')
}

function needsExpansion(text: string): boolean {
  return /[$`]/.test(text.replace(/'[^']*'|\\./g, ''))
}

function tokenise(text: string): readonly string[] | null {
  const tokens: string[] = []
  TOKEN.lastIndex = 0
  let at = 0
  while (at < text.length) {
    const token = TOKEN.exec(text)?.[1]
    if (token === undefined) return null
    tokens.push(token)
    at = TOKEN.lastIndex
  }
  return tokens
}

function unquote(word: string): string {
  return word.replace(new RegExp(QUOTED, 'g'), part => {
    if (part.startsWith("'")) return part.slice(1, -1)
    return part.startsWith('"') ? part.slice(1, -1).replace(/\\(["\\$`])/g, '$1') : part.slice(1)
  })
}

/**
 * `exitsOnError`: the shell exits at the first failure (`-e`). `printsCommands`: it prints each command first (`-x`).
 */
type ShellOptions = { readonly exitsOnError: boolean; readonly printsCommands: boolean }

/** `script`: the argument of `-c`, or null. */
type ShellCall = ShellOptions & { readonly script: string | null }

/** Options that do not change the output or the exit code. */
const IGNORED_OPTIONS = /^[abfhilmpsuvBCEHPT]$/
const NO_OPTIONS: ShellOptions = { exitsOnError: false, printsCommands: false }
const LONG_OPTIONS = ['--login', '--norc', '--noprofile', '--posix']

/**
 * Parses the arguments of a shell. Options can be combined and come in any order before the script: `-ec SCRIPT`,
 * `-c -e SCRIPT`, `-euo pipefail -c SCRIPT`. `+e` switches an option off. Returns null for a script file and for
 * unknown options.
 */
function parseShellOptions(words: readonly string[], before: ShellOptions = NO_OPTIONS): ShellCall | null {
  let hasScript = false
  let { exitsOnError, printsCommands } = before
  let index = 0
  for (; /^[-+]./.test(words[index] ?? ''); index++) {
    const word = words[index] ?? ''
    if (LONG_OPTIONS.includes(word)) continue
    const isOn = word.startsWith('-')
    for (const letter of word.slice(1)) {
      if (letter === 'c' && isOn) hasScript = true
      else if (letter === 'e') exitsOnError = isOn
      else if (letter === 'x') printsCommands = isOn
      else if (letter === 'o') {
        index++
        if (words[index] === 'errexit') exitsOnError = isOn
      } else if (!IGNORED_OPTIONS.test(letter)) return null
    }
  }
  const script = words[index]
  if (script === undefined) return hasScript ? null : { script: null, exitsOnError, printsCommands }
  return hasScript ? { script, exitsOnError, printsCommands } : null
}

/** The simulated DNS resolves every name without a dot to the first address, and every other name to the second. */
const SWARM_ADDRESS = '10.0.1.2'
const INTERNET_ADDRESS = '141.193.213.20'
const ROUND_TRIP_MS = 12
const PING_INTERVAL_MS = 1_000

/** `ping [-c COUNT] HOST` with the output of busybox. Every host replies. Returns null for other arguments. */
function runPing(words: readonly string[]): CommandOutcome | null {
  const [flag = '', count = ''] = words
  const isCounted = flag === '-c' && /^[1-9]\d{0,2}$/.test(count)
  const [host = '', ...rest] = isCounted ? words.slice(2) : words
  if (host === '' || host.startsWith('-') || rest.length > 0) return null
  const address = /^[\d.]+$/.test(host) ? host : host.includes('.') ? INTERNET_ADDRESS : SWARM_ADDRESS
  const opening = { afterMs: 0, text: `PING ${host} (${address}): 56 data bytes` }
  const reply = (sequence: string) => `64 bytes from ${address}: seq=${sequence} ttl=42 time=12.417 ms`
  if (!isCounted) {
    const loop = { fromMs: ROUND_TRIP_MS, periodMs: PING_INTERVAL_MS, lines: [{ afterMs: 0, text: reply('{n}') }] }
    return { lines: [opening], loop, end: null }
  }
  const total = Number(count)
  const replies = Array.from({ length: total }, (_, index) => {
    return { afterMs: index * PING_INTERVAL_MS + ROUND_TRIP_MS, text: reply(String(index)) }
  })
  const afterMs = (total - 1) * PING_INTERVAL_MS + ROUND_TRIP_MS
  const summary = [
    '',
    `--- ${host} ping statistics ---`,
    `${total} packets transmitted, ${total} packets received, 0% packet loss`,
    'round-trip min/avg/max = 12.417/12.417/12.417 ms',
  ]
  const closing = summary.map(text => ({ afterMs, text }))
  return { lines: [opening, ...replies, ...closing], loop: null, end: { afterMs, code: 0 } }
}

const UNIT_MS: Readonly<Record<string, number>> = { '': SECOND_MS, s: SECOND_MS, m: MINUTE_MS, h: HOUR_MS, d: DAY_MS }
/** A longer `sleep` never ends in the simulation. */
const MAX_SLEEP_MS = 100 * DAY_MS

/** `sleep 3`, `sleep 1m 30s` or `sleep infinity`. Returns null for invalid arguments. */
function runSleep(words: readonly string[]): CommandOutcome | null {
  if (words.length === 1 && /^inf(inity)?$/.test(words[0] ?? '')) return { lines: [], loop: null, end: null }
  const parts = words.map(word => /^(\d{1,9}(?:\.\d{1,9})?)([smhd]?)$/.exec(word))
  if (parts.length === 0 || parts.includes(null)) return null
  const afterMs = parts.reduce((sum, part) => sum + Number(part?.[1]) * (UNIT_MS[part?.[2] ?? ''] ?? 0), 0)
  return { lines: [], loop: null, end: afterMs > MAX_SLEEP_MS ? null : { afterMs: Math.round(afterMs), code: 0 } }
}
