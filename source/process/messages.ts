import { visibleText } from '../basics/visible-text.ts'

/** Untrusted text. Only a list gives several lines, for example one for each error in a scenario. */
type MessageText = string | readonly string[]

/** Prints an error or a notice to standard error. */
export function printMessage(text: MessageText, isAscii = false): void {
  process.stderr.write(formatMessage(text, isAscii))
}

/** Prints the error that ends a command, and returns `exitCode`. */
export function failCommand(text: MessageText, exitCode: number, isAscii = false): number {
  printMessage(text, isAscii)
  return exitCode
}

export function formatMessage(text: MessageText, isAscii = false): string {
  const lines = [text].flat().map(line => visibleText(line, isAscii))
  return `swarmtop: ${lines.join('\n')}\n`
}
