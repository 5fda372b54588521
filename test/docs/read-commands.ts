import { findTypedWords, splitTypedWords } from '../../source/basics/typed-words.ts'
import { addDefaultSimulation } from '../../source/build/default-simulation.ts'
import { readBlocks, readInlineCode } from './markdown.ts'

/** The ways to start swarmtop, after any variables. `ExecStart` is that of a systemd unit. */
const PROGRAM =
  /^(?:[A-Z_]+=\S* )*(?:(?:\$ |sudo )?swarmtop|ExecStart=.* swarmtop\)|npx \S*swarmtop\S*|npm (?:start|run (?:-s )?swarmtop)(?: --)?)(?: |$)/

/** The arguments of each swarmtop command in the blocks, sentences and tables of a page. */
export function readCommands(page: string): readonly (readonly string[])[] {
  const lines = readBlocks(page)
    .filter(({ language }) => ['sh', 'bash'].includes(language))
    .flatMap(({ text }) => text.replace(/\\\n */g, '').split('\n'))
  return [...lines, ...readInlineCode(page)]
    .flatMap(splitCommands)
    .filter(command => PROGRAM.test(command))
    .map(command => {
      const rest = command.replace(PROGRAM, '')
      const words = splitTypedWords(rest)
      return command.startsWith('npm start') ? addDefaultSimulation(words) : words
    })
}

/** Splits a line at its operators, and drops its comment. The file of a redirection counts as another command. */
function splitCommands(line: string): readonly string[] {
  const commands: string[][] = [[]]
  for (const { source } of findTypedWords(line.trim().replace(/<\(.*\)/, '/dev/fd/63'))) {
    if (source === '#') break
    if (/^(?:&&?|\|\|?|\d?>>?|<)$/.test(source)) commands.push([])
    else commands.at(-1)?.push(source)
  }
  return commands.map(words => words.join(' '))
}
