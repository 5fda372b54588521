import { diffArrays } from 'diff'
import { formatCount } from '../../basics/text.ts'
import { createLineMasker } from '../../swarm/masking/mask-config.ts'
import { NOT_RECORDED } from '../../swarm/masking/masking.ts'
import type { SecretContent } from '../../swarm/rules/secret-rules.ts'
import { type Consequence, info, toSummaryLine } from '../consequences/consequence.ts'

/** The changed lines of a config, for a question. Passwords are masked, and files get none of the text. */
export function explainConfigChanges(before: SecretContent, after: SecretContent): readonly Consequence[] {
  if (before.base64 === after.base64) return []
  const [old, next] = [splitLines(before), splitLines(after)]
  if (old === null || next === null) return []
  const lines = listChangedLines(old, next)
  if (lines === null) return [toSummaryLine(`  More than ${MAX_LINES} lines change`)]
  if (lines.length === 0) return [toSummaryLine('  Only line ends or the encoding change')]
  const hidden = lines.length - SHORT_LINES
  const describe = (create: typeof info) => (text: string) => ({ ...create(text), recorded: `  ${NOT_RECORDED}` })
  return [
    ...lines.slice(0, SHORT_LINES).map(describe(toSummaryLine)),
    ...lines.slice(SHORT_LINES).map(describe(info)),
    ...(hidden > 0
      ? [
          {
            ...toSummaryLine(`  and ${formatCount(hidden, 'more line')}: press ?`),
            fullText: `${lines.length} changed lines`,
          },
        ]
      : []),
  ]
}

/** The short question has the first lines, and the details have all. */
const SHORT_LINES = 4
const MAX_LINES = 400

/** `null` if the content is no text for people. */
function splitLines({ base64 }: SecretContent): string[] | null {
  const text = new TextDecoder().decode(Buffer.from(base64, 'base64'))
  return text.includes('\0') || text.startsWith('-----BEGIN CERTIFICATE')
    ? null
    : text.replace(/\r?\n$/, '').split(/\r?\n/)
}

/** `- 12  listen 80;`, with the number of the line in its own text. `null` if there are too many. */
function listChangedLines(old: string[], next: string[]): readonly string[] | null {
  const parts = diffArrays(old, next, { maxEditLength: MAX_LINES })
  if (parts === undefined) return null
  const [maskOld, maskNext] = [createLineMasker(old), createLineMasker(next)]
  const digits = String(Math.max(old.length, next.length)).length
  const format = (sign: string, index: number, text: string): string =>
    `${sign} ${String(index + 1).padStart(digits)}  ${text.replaceAll('\t', '  ')}`
  const lines: string[] = []
  let [oldAt, nextAt] = [0, 0]
  for (const { added, removed, value } of parts) {
    if (removed) lines.push(...value.map((_, line) => format('-', oldAt + line, maskOld(oldAt + line))))
    if (added) lines.push(...value.map((_, line) => format('+', nextAt + line, maskNext(nextAt + line))))
    if (!added) oldAt += value.length
    if (!removed) nextAt += value.length
  }
  return lines
}
