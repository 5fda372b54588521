/*
 * The image of a store is also used for its clients, and as a cache. Only the command shows that. A command that these rules
 * don't understand may store data, but does not count as a server.
 */

import type { Store } from './data-folders.ts'

/** Whether a container with this command and these arguments writes nothing into the folder of its store. */
export function storesNothing(words: readonly string[]): boolean {
  const mainSteps = listSteps(words).filter(([program]) => program !== undefined && !TOOL.test(program))
  return mainSteps.length > 0 && mainSteps.every(step => CLIENT.test(step[0] ?? '') || isCacheServer(step))
}

/** Whether the words certainly start the server of the store, and let it store data. Its image does that for options alone. */
export function startsServer(words: readonly string[], { names, servers = names }: Store): boolean {
  const hasOnlyOptions = words[0]?.startsWith('-') ?? true
  const isServer = (step: readonly string[]): boolean =>
    servers.includes(step.find(word => !ENTRYPOINT.test(word)) ?? '')
  return (hasOnlyOptions || listSteps(words).some(isServer)) && !storesNothing(words)
}

const ENTRYPOINT = /^\S*entrypoint(?:\.sh)?$/

/** The commands of a script, each from its program on. */
function listSteps(words: readonly string[]): readonly (readonly string[])[] {
  const command = words.map(word => word || '""').join(' ')
  return command.replaceAll(SUBSTITUTION, '').split(SEPARATOR).map(listWordsFromProgram)
}

const SUBSTITUTION = /\$\([^()]*\)|`[^`]*`/g
/** The `&` of `2>&1` separates nothing. */
const SEPARATOR = /[;|()\n]|(?<!>)&/

/** Leaves out the shell, its keywords and variables. The folder of the program is removed. */
function listWordsFromProgram(step: string): readonly string[] {
  const words = step.split(/\s+/).filter(Boolean)
  const start = words.findIndex(word => !BEFORE_PROGRAM.test(word))
  return start < 0 ? [] : [(words[start] ?? '').replace(/^.*\//, ''), ...words.slice(start + 1)]
}

const BEFORE_PROGRAM = /^(?:(?:\S*\/)?(?:ba|a)?sh|-\w+|pipefail|while|until|if|then|else|do|exec|!|\{|\w+=.*)$/
/** The usual company of a client in a backup script. */
const TOOL =
  /^(?:done|fi|for|set|export|trap|exit|wait|test|\[|true|sleep|echo|date|cd|ls|cat|tee|tail|find|mkdir|mv|rm|tar|gzip|xz|zstd|gpg|apk|apt-get|curl|aws|mc|rclone|restic)$/
/** `mongos` only routes requests. */
const CLIENT =
  /^(?:pg_dump(?:all)?|pg_restore|pg_isready|psql|mysql(?:dump)?|mariadb(?:-dump)?|mongo(?:dump|restore|sh|s)|(?:redis|valkey)-cli)$/

/** Whether the words start Redis or Valkey without persistence. Their entrypoints also take the options alone. */
function isCacheServer(words: readonly string[]): boolean {
  const options = /^(?:redis|valkey)-server$/.test(words[0] ?? '') ? words.slice(1) : words
  const readOption = (name: string): string | undefined =>
    options.includes(name) ? options[options.lastIndexOf(name) + 1]?.replaceAll(/["']/g, '') : undefined
  // `appendonly` is off by default, but a file or a variable may turn it on.
  const hasAllOptions =
    options[0]?.startsWith('--') && !options.some(word => word === '--include' || word.includes('$'))
  return readOption('--save') === '' && (readOption('--appendonly') ?? (hasAllOptions ? 'no' : 'yes')) === 'no'
}
