import { suggestWord } from '../../basics/text.ts'
import type { NodeAddress } from '../../swarm/nodes/node-target.ts'
import { parseHost } from '../endpoints/parse-host.ts'

/** An entry of `nodes:` in the configuration. `pattern`: a hostname or node ID, in which `*` stands for any text. */
export type NodeRule = { readonly pattern: string; readonly url: string }

/** Instead of a URL: swarmtop never connects to these nodes. */
export const OFF = 'off'

export const PLACEHOLDERS = /\{(hostname|address)\}/g
const PLACEHOLDER_NAMES = ['{hostname}', '{address}']
const EXAMPLE_HOST = '10.0.0.1'

/** An exact name comes before patterns. Among patterns, the first match counts. */
export function findNodeRule(rules: readonly NodeRule[], { id, hostname }: NodeAddress): NodeRule | null {
  const matching = rules.filter(({ pattern }) => pattern === id || compileGlob(pattern).test(hostname))
  return matching.find(({ pattern }) => !pattern.includes('*')) ?? matching[0] ?? null
}

function compileGlob(pattern: string): RegExp {
  const parts = pattern.split(/\*+/).map(part => RegExp.escape(part))
  return new RegExp(`^${parts.join('.*')}$`, 'is')
}

/** Returns the mistake in the URL of a rule as a sentence; `null` if it has none. */
export function explainInvalidRuleUrl(url: string): string | null {
  if (url === OFF) return null
  const unknown = url.match(/\{+[^{}]*\}+|\{+\w*|\w*\}+/g)?.find(word => !PLACEHOLDER_NAMES.includes(word))
  if (unknown !== undefined) {
    const advice = suggestWord(unknown, PLACEHOLDER_NAMES, 'use {hostname} or {address}')
    return `There is no placeholder ${unknown} in nodes: ${advice}`
  }
  if (!url.includes('://'))
    return 'A URL in nodes needs ssh://, tcp:// or unix:// at its start, as in ssh://ops@{hostname}'
  const parsed = parseHost(url.replace(PLACEHOLDERS, EXAMPLE_HOST), null)
  const placeholder = url.match(PLACEHOLDERS)?.[0] ?? EXAMPLE_HOST
  return parsed.ok ? null : `This URL in nodes can't be used: ${parsed.reason.replaceAll(EXAMPLE_HOST, placeholder)}`
}
