/**
 * Replaces each code span in a line of Markdown with a dot. As in CommonMark, a span reaches from a run of backticks to
 * the next run of the same length.
 */
export function withoutCode(line: string): string {
  let rest = line
  let result = ''
  for (let run = /`+/.exec(rest); run !== null; run = /`+/.exec(rest)) {
    const [fence] = run
    const inside = rest.slice(run.index + fence.length)
    const end = Array.from(inside.matchAll(/`+/g)).find(([other]) => other.length === fence.length)
    result += rest.slice(0, run.index)
    if (end === undefined) {
      result += fence
      rest = inside
    } else {
      result += '•'
      rest = inside.slice(end.index + fence.length)
    }
  }
  return result + rest
}
