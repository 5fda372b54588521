import { quoteForShell, splitShellCommand } from '../../basics/shell-command.ts'

/** Splits the arguments of a command at blanks. Quotes and backslashes work as in a shell, and nothing is expanded. */
export function splitTypedWords(text: string): readonly string[] {
  // `splitShellCommand` leaves double quotes as they are.
  const requoted = text
    .trim()
    .replace(/\\.|'[^']*'|"([^"]*)"/gs, (piece, inner?: string) => (inner === undefined ? piece : quoteForShell(inner)))
  return splitShellCommand(requoted).flatMap(({ source, value }) => (source === '' ? [] : value))
}

export const expandHome = (file: string, home = '~'): string => file.replace(/^~(?=\/)/, () => home)
