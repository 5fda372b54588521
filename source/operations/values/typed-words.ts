import { splitShellCommand } from '../../basics/shell-command.ts'

/** Splits the arguments of a command at blanks. Quotes and backslashes work as in a shell, and nothing is expanded. */
export const splitTypedWords = (text: string): readonly string[] =>
  splitShellCommand(text.trim()).flatMap(({ source, value }) =>
    source === '' ? [] : value.replace(/"([^"]*)"/g, '$1'),
  )

export const expandHome = (file: string, home = '~'): string => file.replace(/^~(?=\/)/, () => home)
