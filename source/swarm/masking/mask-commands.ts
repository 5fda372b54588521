import { MASK, NOT_RECORDED } from './masking.ts'
import { findClosingQuote, findQuotedText, type TextRange } from './quoted-text.ts'

/**
 * Finds commands in a text and removes their arguments: any of them can be a password. The name of the program stays,
 * with a mask after it. Commands of docker and swarmtop that have only long options are kept, since swarmtop's own
 * journal contains them.
 */
export const removeCommandArguments = (text: string): string => shortenCommandsWithPassword(shortenFailedCommands(text))

/** Returns the program's name and a mask if the value of a label is a command. Returns null for any other value. */
export function findCommandProgram(name: string, value: string): string | null {
  if (value === NOT_RECORDED || value === MASK) return null
  const isCommand = COMMAND_NAME.test(name)
    ? /\S\s+\S/.test(value) && !(MAYBE_COMMAND_NAME.test(name) && PLAIN_WORDS.test(value))
    : STARTS_AS_COMMAND.test(value) && OPTION.test(value)
  return isCommand ? keepProgram(value) : null
}

/** Labels of cron, backup and update tools: `ofelia.job-exec.dump.command`, `docker-volume-backup.archive-pre`. */
const COMMAND_NAME =
  /(?:^|[._-])(?:commands?|cmd|exec|run|script|entrypoint|args?|hook|test|healthcheck|(?:pre|post)[._-]?(?:hook|exec|command|script|check|start|stop|update|backup|restore|dump|archive|copy|prune|deploy)|(?:start|stop|update|backup|restore|dump|archive|copy|process|prune|deploy)[._-]?(?:pre|post))$/i
/** These names need a second look: `test=nightly run` is not a command. */
const MAYBE_COMMAND_NAME = /(?:^|[._-])(?:run|script|args?|test)$/i
const PLAIN_WORDS = /^[a-z]+(?: (?:[a-z]+|\d+))+$/i
const STARTS_AS_COMMAND = /^\s*[\w./-]+\s/
const OPTION = /\s-[abcdeknpPuUwW]/

/** Shortens commands with short options, and some others. */
function shortenCommandsWithPassword(text: string): string {
  let result = ''
  let from = 0
  PASSWORD_POSITION.lastIndex = 0
  for (let found = PASSWORD_POSITION.exec(text); found !== null; found = PASSWORD_POSITION.exec(text)) {
    const { start, end } = findCommand(text, found.index, from)
    PASSWORD_POSITION.lastIndex = Math.max(end, found.index + 1)
    const command = text.slice(start, end)
    if (WITHOUT_PASSWORD.test(command) && !/[;&|\n]/.test(command)) continue
    result += text.slice(from, start) + keepProgram(command)
    from = end
  }
  return from === 0 ? text : result + text.slice(from)
}

/**
 * Matches the place in a command where a password can follow: a short option that takes a password in some program, or
 * the argument of a program that takes a password without an option.
 */
const PASSWORD_POSITION =
  /(?<=[\s"'`,[])-[abcdeknpPuUwW]|(?<=(?:^|[^\w.-])(?:echo|printf) )(?=[^|\n]{1,500}\|)\S|(?<=(?:^|[^\w.-])(?:vault login|mc (?:alias set|config host add)|rabbitmqctl [a-z_]{1,40}) )\S/g

/** Commands in messages of engines and of swarmtop. They have no password, and their options explain the error. */
const WITHOUT_PASSWORD =
  /^(?:\/(?:usr\/)?s?bin\/)?(?:ip6?tables\S*|nft|modprobe|mount|sysctl|apparmor_parser|ssh-keygen|sudo -n true$|ssh .* docker system dial-stdio|-t (?:nat|filter|mangle|raw)|docker (?:info|node|swarm|service (?:logs|ls|ps|rm|rollback|scale)))(?: |$)/

/** The text after a command that says how the command ended. */
const COMMAND_END =
  /: (?:exit(?:ed)? |signal|killed|failed|timed out|timeout|context |command not found|unknown|not found|no such file|permission denied|exec format|executable file)|\n/gi

const MAX_COMMAND_LENGTH = 4096

/** Finds the command around its first option. It ends with its quotes or brackets, or with its part of the sentence. */
function findCommand(text: string, at: number, from: number): TextRange {
  const searchStart = Math.max(from, at - MAX_COMMAND_LENGTH)
  const before = text.slice(searchStart, at)
  const list = /^.*\[(?=\s*\\*["'`])/s.exec(before)
  if (list !== null && /["'`]\s*,?\s*\\*["'`]?$/.test(before)) {
    const end = /["'`]\s*\]/.exec(text.slice(at))
    return { start: searchStart + list[0].length, end: end === null ? text.length : at + end.index + 1 }
  }
  const opened = /^.*(?:^|[\s(=:,[{])(\\*["'`]|[([])(?=\S|$)/s.exec(before)
  const clauseStart = /^.*(?:[\n;] *|: )/s.exec(before)?.[0].length ?? 0
  const open = opened?.[1] ?? ''
  const openedAt = opened?.[0].length ?? 0
  if (openedAt >= clauseStart && open !== '') {
    const start = searchStart + openedAt
    const close =
      open === '(' || open === '[' ? text.indexOf(open === '(' ? ')' : ']', at) : findClosingQuote(text, open, start)
    if (close < 0 || close >= at) return { start, end: close < 0 ? text.length : close }
  }
  COMMAND_END.lastIndex = at
  return { start: searchStart + clauseStart, end: COMMAND_END.exec(text)?.index ?? text.length }
}

/** Returns the program's name, without its folder, and a mask for the rest. A cron schedule before the command is skipped. */
function keepProgram(command: string): string {
  if (command === NOT_RECORDED || command === MASK) return command
  const words = command.replace(SCHEDULE, '').split(/[\s"'`,]+|(?<!\\)\\+[nt"'`]/)
  const first = words.find(word => word !== '' && !/^CMD(?:-SHELL)?$/.test(word)) ?? ''
  const program = /^[\w./+][\w./+-]{0,200}$/.test(first) ? (first.split('/').at(-1) ?? '') : ''
  return program === '' ? NOT_RECORDED : `${program} ${MASK}`
}

const SCHEDULE = /^\s*(?:@[a-z]+|(?:[\d*/,-]+\s+){5,6})\s*/

/**
 * Shortens commands that could not be started. If the user gave a command as a single word, the error contains the
 * whole command.
 */
function shortenFailedCommands(text: string): string {
  const opened = /\bexec: *(?=\\*["'`])/g
  let shortened = text
  let count = 0
  for (let found = opened.exec(shortened); found !== null; found = opened.exec(shortened)) {
    const quoted = findQuotedText(shortened, found.index + found[0].length)
    if (quoted === null) continue
    count += 1
    if (count > MAX_COMMANDS) return shortened.slice(0, quoted.start) + NOT_RECORDED
    const command = shortened.slice(quoted.start, quoted.end)
    const program = /^[\w./+-]+$/.test(command) ? command : keepProgram(command)
    const after = shortened.slice(quoted.end)
    // The error can repeat the command: `exec: "sh -c x": stat sh -c x: no such file or directory`.
    const rest =
      command === '' || command === program
        ? after
        : after.replaceAll(command, program).replaceAll(unescapeQuotes(command), program)
    shortened = shortened.slice(0, quoted.start) + program + rest
    opened.lastIndex = quoted.start + program.length
  }
  return shortenUnquotedCommands(shortened)
}

/** The kernel's messages for a program that could not be started. */
const START_ERROR =
  '(?:no such file or directory|permission denied|exec format error|not a directory|is a directory|file name too long|argument list too long|invalid argument|operation not permitted|executable file not found|input/output error|text file busy)'

/** Real errors contain fewer commands. */
const MAX_COMMANDS = 20

export const START_ERRORS = new RegExp(`(: ${START_ERROR})`)
const FAILED = /(\b(?:fork\/exec|exec|stat|lstat) )(?=[./])((?:(?!: )[^\n])+)$/

/**
 * Searches backwards from each kernel message. Searching forwards from each `stat` would take quadratic time in a long
 * text.
 */
const shortenUnquotedCommands = (text: string): string =>
  text
    .split(START_ERRORS)
    .map((part, index, parts) => (index % 2 === 0 && index < parts.length - 1 ? shortenLastCommand(part) : part))
    .join('')

function shortenLastCommand(text: string): string {
  const from = Math.max(text.lastIndexOf('\n') + 1, text.length - MAX_COMMAND_LENGTH)
  const last = text.slice(from)
  return text.slice(0, from) + last.replace(FAILED, (_, verb: string, path: string) => verb + shortenUnquoted(path))
}

/**
 * Errors about files other than programs look the same. Their paths rarely contain spaces, so a path without spaces is
 * kept.
 */
const shortenUnquoted = (command: string): string => (/\s/.test(command.trim()) ? keepProgram(command) : command)

const unescapeQuotes = (command: string): string => command.replace(/\\+(["'`\\])/g, '$1') || command
