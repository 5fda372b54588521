/* The image of a store is also used for its clients, and as a cache. Only the command shows that. */

/** Whether a container with this command and these arguments writes nothing into the folder of its store. */
export function storesNothing(words: readonly string[]): boolean {
  const command = words.map(word => word || '""').join(' ')
  return runsOnlyClients(command) || hasNoPersistence(command)
}

function runsOnlyClients(command: string): boolean {
  const parts = command.replaceAll(SUBSTITUTION, '').split(COMMAND_START)
  const programs = parts.flatMap(part => part.split(/\s+/).find(isProgram) ?? [])
  const others = programs.filter(program => !CLIENT.test(program))
  return others.length < programs.length && !others.some(program => MAY_START_SERVER.test(program))
}

const SUBSTITUTION = /\$\([^()]*\)|`[^`]*`/g
const COMMAND_START = /[;&|(\n]/
const isProgram = (word: string): boolean => word !== '' && !BEFORE_PROGRAM.test(word)

/** A shell and its options, a keyword, or a variable. */
const BEFORE_PROGRAM = /^(?:(?:\S*\/)?(?:ba)?sh|-\w+|while|until|if|then|else|do|exec|!|\w+=.*)$/
const CLIENT =
  /^["']?(?:\S*\/)?(?:pg_dump(?:all)?|pg_restore|psql|mysql(?:dump)?|mariadb(?:-dump)?|mongo(?:dump|restore|sh)|(?:redis|valkey)-cli)$/
/** A server, a script, or a program that runs another one. */
const MAY_START_SERVER =
  /\/|\.sh$|postgres|pg_ctl|mysqld|mariadbd|mongod|-server|^(?:gosu|su|su-exec|sudo|env|nohup|tini|dumb-init)$/

/** For Redis and Valkey. The last option counts. `appendonly` is off by default, but a file may turn it on. */
function hasNoPersistence(command: string): boolean {
  const readOption = (name: string) => [...command.matchAll(new RegExp(`--${name} +(\\S+)`, 'g'))].at(-1)?.[1] ?? ''
  const appendOnly = readOption('appendonly').replaceAll(/["']/g, '') || (command.includes('.conf') ? 'yes' : 'no')
  return ['""', "''"].includes(readOption('save')) && appendOnly === 'no'
}
