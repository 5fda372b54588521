/** Splits the output of a program into lines, without empty lines and surrounding spaces. */
export function rowsOf(output: string): readonly string[] {
  return output
    .split('\n')
    .map(row => row.trim())
    .filter(row => row !== '')
}
