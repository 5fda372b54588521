import { maskCommandPasswords } from './find-passwords.ts'
import { PRIVATE_KEY } from './mask-patterns.ts'
import { isPublicValue, MASK } from './masking.ts'

/** Returns a function that gives a line of a configuration file by its index, with its passwords masked. */
export function createLineMasker(lines: readonly string[]): (index: number) => string {
  const maskEach = (text: string): string => text.replace(/\S[^\n]*/g, MASK)
  const withoutBlocks = lines
    .map(line => line.slice(0, MAX_LINE_LENGTH))
    .join('\n')
    .replace(PRIVATE_KEY, maskEach)
    .replace(YAML_BLOCK, (_, head: string, __, body: string) => head + maskEach(body))
    .split('\n')
  return index => maskCommandPasswords(maskDirective(withoutBlocks[index] ?? '').replace(REDIS_USER, `$1${MASK}`))
}

const MAX_LINE_LENGTH = 2_000

/** The end of the name of a password. nginx has directives such as `proxy_pass`. */
const NAME =
  /(?:(?<!by|(?:proxy|cgi|wsgi|grpc|memcached)_)pass|password|passwd|passphrase|pwd?|secret(?:_key\w*)?|token|masterauth|stats auth)/
    .source

/** `password: |`, and the lines that are indented below it. */
const YAML_BLOCK = new RegExp(`^(( *)[\\w.-]*${NAME}: *[|>]?[-+]?)((?:\\n\\2 +(?![\\w.-]+:(?: |$))\\S.*)+)`, 'gim')
const REDIS_USER = /^(\s*user .*? >).+/

/** `requirepass x`, `password: two words`, `$db['password'] = 'x'`. Unlike in a sentence, any word after the name counts. */
const DIRECTIVE = new RegExp(`(${NAME}["'\\]]*(?:\\s*(?:=>|[=:,])\\s*|\\s+))("[^"]*"|'[^']*'|[^\\s=:{|>].*)`, 'gi')

const maskDirective = (line: string): string =>
  line.replace(DIRECTIVE, (whole, name: string, value: string) => {
    const [quote = ''] = /^["']/.exec(value) ?? []
    return isPublicValue(name, value.replace(/^["']|["';,]+$/g, '')) ? whole : name + quote + MASK + quote
  })
