import QuickLRU from 'quick-lru'
import { MASKED_VALUE, quoteForShell } from '../../basics/shell-command.ts'
import { findTypedWords } from '../../basics/typed-words.ts'
import { findCommandProgram, removeCommandArguments } from './mask-commands.ts'
import { maskNamedValues } from './mask-named-values.ts'
import { maskPatterns } from './mask-patterns.ts'
import { maskQuotedValues, QUOTING_WORDS } from './mask-quoted-values.ts'
import { isSecretSetting, MASK, SECRET_WORDS } from './masking.ts'

/*
 * Recordings, alerts and crash reports are stored and shared, so everything that could be a password is masked there.
 * The screen masks less in errors and arguments, because a wrong mask could hide what the user is looking for.
 */

/** Masks everything in a text that looks like a password, and removes the arguments of commands. */
export const maskTextStrictly: TextMasker = createTextMasker(
  text => maskJournalCommand(text) ?? maskNamedValues(maskPatterns(removeCommandArguments(maskQuotedValues(text)))),
)

export type TextMasker = (text: string) => string

/** The masker skips harmless texts and caches its results: thousands of tasks can report the same message. */
export function createTextMasker(maskRound: TextMasker): TextMasker {
  const maskedByText = new QuickLRU<string, string>({ maxSize: 2000 })
  const maskFully = (text: string): string => {
    let [before, result] = [text, maskRound(text)]
    // A mask can make the text next to it match another pattern. Repeat until masking the result again changes nothing.
    for (let round = 1; result !== before && round < MAX_ROUNDS; round += 1)
      [before, result] = [result, maskRound(result)]
    return result
  }
  return text => {
    if (ID_OR_TIME.test(text) || !POSSIBLE_SECRET.test(text)) return text
    return maskedByText.getOrInsertComputed(text, maskFully)
  }
}

const MAX_ROUNDS = 6

/** Masks the value of a label or an option, on the screen and in files. */
export function maskSetting(name: string, value: string): string {
  if (value === '') return ''
  if (isSecretSetting(name, value) || REQUEST_HEADER_NAME.test(name)) return MASK
  const subject = CADDY_SECRET_NAME.test(name) ? CADDY_SUBJECT.exec(value)?.[0] : undefined
  if (subject !== undefined) return subject + MASK
  if (ACCOUNT_NAME.test(name) && !WEB_ADDRESS.test(value)) return value.replace(ACCOUNT, `$1${MASK}`)
  return findCommandProgram(name, value) ?? maskGenerated(maskTextStrictly(value))
}

/** True if the value of a label, an option or a variable is a secret or contains one. */
export const hasSecretPart = (name: string, value: string): boolean => maskSetting(name, value) !== value

/** A header that Traefik adds often proves to the service where a request comes from. `X-Forwarded-Proto` does not. */
const REQUEST_HEADER_NAME = /customrequestheaders(?!\.x-forwarded-(?:proto|port|ssl|host|prefix)$)/i

/** Such as `users=admin:x,ops:y` and `login=admin / x`. */
const ACCOUNT_NAME = /(?:^|[._-])(?:users|logins?)$/i
const ACCOUNT = /(?<![\w.@-])([\w.@-]+(?::|\/| \/ | ))[^\s,;]+/g
/** `sso.login=https://login.example.com` does not contain an account. */
const WEB_ADDRESS = /^https?:\/\/[^\s,;]+$/

/** Labels for Caddy whose secret follows a provider or a header: `caddy.tls.dns=cloudflare x`. */
const CADDY_SECRET_NAME = /(?:tls\.dns|acme_dns|dynamic_dns\.provider|header_up(?:_\d+)?)$/
/** The word before the secret. `X-Forwarded-Proto` and a placeholder such as `{remote_host}` have none. */
const CADDY_SUBJECT = /^\s*(?!X-Forwarded-)\S+\s+(?!\{[\w.-]+\}$)(?=\S)/

/**
 * Masks a docker command from swarmtop's journal word by word, so that the user can still paste it: bash does not start
 * it until the user has replaced the mask. Returns null for any other text.
 */
function maskJournalCommand(text: string): string | null {
  if (!/^docker (?:node|service|stack|swarm) .*$/.test(text)) return null
  const words: string[] = []
  let option = ''
  let names = 0
  for (const { source, value } of findTypedWords(text)) {
    const isOption = option === '' && value.startsWith('--')
    if (isOption && !JOURNAL_OPTIONS.has(value)) return null
    if (source === '&&') names = 0
    else if (option === '' && !isOption) names += 1
    // A command of the journal has at most four words besides its options. A longer text is a sentence.
    if (names > 4) return null
    words.push(isOption || source.includes(MASKED_VALUE) ? source : maskWordOfCommand(source, value, option, text))
    option = isOption && JOURNAL_OPTIONS.get(value) === 'value' ? value : ''
  }
  return words.join(' ')
}

const JOURNAL_OPTIONS: ReadonlyMap<string, 'value' | 'flag'> = new Map([
  ['--availability', 'value'],
  ['--label-add', 'value'],
  ['--label-rm', 'value'],
  ['--image', 'value'],
  ['--constraint-add', 'value'],
  ['--task-history-limit', 'value'],
  ['--token', 'value'],
  ['--replicas', 'value'],
  ['--detach', 'flag'],
  ['--force', 'flag'],
  ['--no-resolve-image', 'flag'],
  ['--', 'flag'],
])

function maskWordOfCommand(source: string, value: string, option: string, command: string): string {
  if (option === '--token') return MASKED_VALUE
  if (option === '--label-add') {
    const [, name = '', label = ''] = /^([^=]*)=(.*)$/s.exec(value) ?? []
    return label !== MASK && maskSetting(name, label) === label ? source : quoteForShell(`${name}=`) + MASKED_VALUE
  }
  const isScale = /^[\w.-]+=\d+$/.test(value) && command.startsWith('docker service scale ')
  return isScale || maskTextStrictly(value) === value ? source : MASKED_VALUE
}

/** Fast path: most texts of a large swarm are IDs and times. */
const ID_OR_TIME = /^(?:[a-z\d]*|\d{4}-[\dT:.-]+Z)$/

/** Fast path: texts without a match contain no secret that a masker can find. */
const POSSIBLE_SECRET = new RegExp(
  [
    SECRET_WORDS.source,
    QUOTING_WORDS.source,
    /[=@|<$]|:\/\/|(?:^|[\s"'`,[])--?[a-z]|exec|stat |pw|psk|mdp|mot de|cred|auth|basic|sig|cookie|session|login|user|lookup|address|identified|thin:|invalid port|header|query|ntfy|salt|cronitor/
      .source,
    // Known tokens
    /swm|eyj|gh[a-z]_|gl[prs]|xox|xapp|dckr|hvs|npm_|hf_|dop_|whsec|pypi|[sr]k[_-]|tskey|a[ks]ia|sg\.|aiza|age-/.source,
  ].join('|'),
  'i',
)

/**
 * Masks generated passwords in a label or an argument. They change between upper case, lower case and digits more often
 * than words. Error messages are excluded: they contain many other generated words, such as temporary file names, IDs
 * and compiler symbols.
 */
export const maskGenerated = (value: string): string =>
  value.replace(MIXED_CHARACTERS, word => {
    const changes = word.match(/[a-z](?=[A-Z\d])|[A-Z](?=[a-z\d])|\d(?=[A-Za-z])/g)?.length ?? 0
    return changes >= 0.45 * word.length ? MASK : word
  })

const MIXED_CHARACTERS =
  /(?<![A-Za-z\d])(?=[a-z\d]*[A-Z])(?=[A-Z\d]*[a-z])(?=[A-Za-z]*\d)[A-Za-z\d]{10,}(?:[\w+/=-]*[\w=])?/g
