import { parseArgs } from 'node:util'

/** The commands of the docker CLI that a plan runs. They change nothing without their engine, which is the copy. */
export const PLANNABLE_OBJECTS = ['stack', 'service', 'node', 'swarm', 'network', 'secret', 'config', 'volume']

/**
 * Returns the words after `docker` and its own options, or a sentence if a plan must not run the command. The sentence
 * quotes no word, because a word can be a password. `example`: how the user asks for a plan.
 */
export function findPlannableWords(
  command: readonly string[],
  example = 'swarmtop plan -- docker stack deploy …',
): readonly string[] | string {
  const [program = '', ...args] = command
  if (program.startsWith('docker ')) return `The command is one word: remove its quotes, as in ${example}`
  if (program.split('/').at(-1) !== 'docker')
    return `A plan runs only docker: plan the docker command alone, as in ${example}`
  const { tokens } = parseArgs({ args, options: DOCKER_OPTIONS, strict: false, tokens: true })
  const start = tokens.find(({ kind }) => kind === 'positional')?.index ?? args.length
  const { host, context } = parseArgs({ args: args.slice(0, start), options: DOCKER_OPTIONS, strict: false }).values
  if (host !== undefined || context !== undefined)
    return 'A plan refuses docker with another host or context: connect swarmtop to it'
  if (!PLANNABLE_OBJECTS.includes(args[start] ?? '')) return `A plan runs only docker ${PLANNABLE_OBJECTS.join('|')}`
  if (args[start + 1]?.startsWith('-')) return `A plan needs the subcommand before its options, as in ${example}`
  return args.slice(start)
}

/** The options before the subcommand that take a value. Source: docker/cli cli/flags/options.go (InstallFlags) */
const DOCKER_OPTIONS = {
  host: { type: 'string', short: 'H' },
  context: { type: 'string', short: 'c' },
  'log-level': { type: 'string', short: 'l' },
  config: { type: 'string' },
  tlscacert: { type: 'string' },
  tlscert: { type: 'string' },
  tlskey: { type: 'string' },
} as const

/** `words`: those after `docker` and its own options. */
export const isDeployCommand = ([object, verb]: readonly string[]): boolean =>
  object === 'stack' && (verb === 'deploy' || verb === 'up')
