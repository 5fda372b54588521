/*
 * The image of a store is also used for its clients, and as a cache. Only the command shows that. A command that these rules
 * don't understand may store data.
 */

/** Whether a container with this command and these arguments writes nothing into the folder of its store. */
export function storesNothing(words: readonly string[]): boolean {
  const command = words.map(word => word || '""').join(' ')
  const steps = command.replaceAll(SUBSTITUTION, '').split(SEPARATOR).map(listWordsFromProgram)
  const mainSteps = steps.filter(([program]) => program !== undefined && !TOOL.test(program))
  return mainSteps.length > 0 && mainSteps.every(step => CLIENT.test(step[0] ?? '') || isCacheServer(step))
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
  /^(?:done|fi|for|set|export|trap|exit|wait|test|\[|true|sleep|echo|date|cd|ls|cat|tee|tail|find|mkdir|mv|rm|tar|gzip|xz|zstd)$/
const CLIENT =
  /^(?:pg_dump(?:all)?|pg_restore|pg_isready|psql|mysql(?:dump)?|mariadb(?:-dump)?|mongo(?:dump|restore|sh)|(?:redis|valkey)-cli)$/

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
