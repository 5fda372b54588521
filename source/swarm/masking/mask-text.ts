import { LimitedMap } from '../../basics/limited-map.ts'
import { MASKED_VALUE, quoteForShell } from '../../basics/shell-command.ts'
import { findTypedWords } from '../../basics/typed-words.ts'
import { findCommandProgram, removeCommandArguments } from './mask-commands.ts'
import { maskNamedValues } from './mask-named-values.ts'
import { maskQuotedValues, QUOTING_WORDS } from './mask-quoted-values.ts'
import { isSecretSetting, MASK, PASSWORD_WITHOUT_URL, SECRET_WORDS } from './masking.ts'

/*
 * Recordings, alerts and crash reports are stored and shared, so everything that could be a password is masked there.
 * The screen masks less, because a wrongly masked word could hide what the user is looking for.
 */

/** Masks everything in a text that looks like a password, and removes the arguments of commands. */
export const maskTextStrictly: TextMasker = createTextMasker(
  text => maskJournalCommand(text) ?? maskNamedValues(maskPatterns(removeCommandArguments(maskQuotedValues(text)))),
)

export type TextMasker = (text: string) => string

/** The masker skips harmless texts and caches its results: thousands of tasks can report the same message. */
export function createTextMasker(maskRound: TextMasker): TextMasker {
  const maskedByText = new LimitedMap<string, string>(2000)
  return text => {
    if (ID_OR_TIME.test(text) || !POSSIBLE_SECRET.test(text)) return text
    const known = maskedByText.get(text)
    if (known !== undefined) return known
    let [before, result] = [text, maskRound(text)]
    // A mask can make the text next to it match another pattern. Repeat until masking the result again changes nothing.
    for (let round = 1; result !== before && round < MAX_ROUNDS; round += 1)
      [before, result] = [result, maskRound(result)]
    maskedByText.set(text, result)
    return result
  }
}

const MAX_ROUNDS = 6

/** Masks the value of a label or an option. */
export function maskSettingStrictly(name: string, value: string): string {
  if (value === '') return ''
  if (isSecretSetting(name, value)) return MASK
  const provider = DNS_PROVIDER_NAME.test(name) ? /^\s*\w+\s+(?=\S)/.exec(value)?.[0] : undefined
  if (provider !== undefined) return provider + MASK
  if (ACCOUNT_NAME.test(name) && !WEB_ADDRESS.test(value)) return value.replace(ACCOUNT, `$1${MASK}`)
  return findCommandProgram(name, value) ?? maskGenerated(maskTextStrictly(value))
}

/** Such as `users=admin:x,ops:y` and `login=admin / x`. */
const ACCOUNT_NAME = /(?:^|[._-])(?:users|logins?)$/i
const ACCOUNT = /([\w.@-]+(?::|\/| \/ | ))[^\s,;]+/g
/** `sso.login=https://login.example.com` does not contain an account. */
const WEB_ADDRESS = /^https?:\/\/[^\s,;]+$/

/** Labels for Caddy, such as `caddy.tls.dns=cloudflare x`. */
const DNS_PROVIDER_NAME = /(?:tls\.|acme_)dns$/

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
    return label !== MASK && maskSettingStrictly(name, label) === label
      ? source
      : quoteForShell(`${name}=`) + MASKED_VALUE
  }
  const isScale = /^[\w.-]+=\d+$/.test(value) && command.startsWith('docker service scale ')
  return isScale || maskTextStrictly(value) === value ? source : MASKED_VALUE
}

/** Fast path: most texts of a large swarm are IDs and times. */
const ID_OR_TIME = /^(?:[a-z\d]*|\d{4}-[\dT:.-]+Z)$/

/** Fast path: texts without a match contain no secret that the patterns below can find. */
const POSSIBLE_SECRET = new RegExp(
  [
    SECRET_WORDS.source,
    QUOTING_WORDS.source,
    /[=@|<$]|:\/\/|(?:^|[\s"'`,[])--?[a-z]|exec|stat |pw|psk|mdp|mot de|cred|auth|basic|sig|cookie|session|login|user|lookup|address|identified|thin:|invalid port/
      .source,
    // Known tokens
    /swm|eyj|gh[a-z]_|gl[prs]|xox|xapp|dckr|hvs|npm_|hf_|dop_|whsec|pypi|[sr]k[_-]|tskey|a[ks]ia|sg\.|aiza|age-/.source,
  ].join('|'),
  'i',
)

/** Masks secrets that can be recognised by the text around them or by their form. */
export const maskPatterns = (text: string): string =>
  SECRET_PATTERNS.reduce((masked, pattern) => masked.replace(pattern, `$1${MASK}`), maskUserInfo(text))

const USER_IN_URL =
  /((?<!\w)[a-z][\w+.-]{0,30})?:\/\/([^/@:\s[]{0,256}:(?!\d{1,5}\/)[^\s]{0,2000}|[^/?#\s"'`<>\\]{1,2000})@(?!sha(?:256|512):)/gi

const maskUserInfo = (text: string): string =>
  text
    .replace(USER_IN_URL, (whole, scheme: string | undefined, user: string) =>
      /:/.test(user) || !/(?:ssh|sftp)$/i.test(scheme ?? '') ? `${scheme ?? ''}://${maskUser(user)}@` : whole,
    )
    .replace(PASSWORD_WITHOUT_URL, `$1:${MASK}@`)

/** Some services expect a token as the user name, others as the password. */
function maskUser(user: string): string {
  const end = user.indexOf(':')
  const [name, password] = end < 0 ? [user, ''] : [user.slice(0, end), user.slice(end + 1)]
  const isName = password !== '' && password !== 'x-oauth-basic' && name.length < 20
  return isName ? `${name}:${MASK}` : MASK
}

/** Matches a password after these words. In a sentence, only a digit distinguishes a password from an ordinary word. */
const passwordAfter = (words: RegExp): RegExp =>
  new RegExp(`(${words.source}${QUOTE.source})${WORD_WITH_DIGIT.source}`, 'gi')

const QUOTE = /\\*["']?/
const WORD_WITH_DIGIT = /(?!•)(?=[^\s"'`\\\d]*\d)(?=[^\s"'`\\a-z]*[a-z])[^\s"'`\\]{6,}/

export const PRIVATE_KEY = /()-----BEGIN [A-Z ]*PRIVATE KEY-----[\s\S]*?(?:-----END [A-Z ]*PRIVATE KEY-----|$)/g

/** The first group of each pattern is kept. The rest of the match is masked. */
const SECRET_PATTERNS: readonly RegExp[] = [
  // `curl -u me:x`. `maskUserInfo` has masked a password with an `@` only up to that sign.
  /((?:^|[\s"'`])(?:-u|--user|--proxy-user)[ =]?["']?[\w.@-]{1,64}:)(?!•+[^•@]|\d+(?:\s|$|["']))[^\s"']+/g,
  // Shares: `//me:x@nas/data`, `username=me%x`, `smbclient -U me%x`
  /((?<![:\w/])\/\/[^\s/:@]{1,64}:)(?!•)[^\s@/]{1,256}(?=@)/g,
  /(\buser(?:name)?=[^\s,%=]{1,64}%)(?!•|40)[^\s,"']+/gi,
  /((?:^|\s)-U ?["']?[\w.@/\\-]{1,64}%)(?!•)[^\s"']+/g,
  // Oracle: `jdbc:oracle:thin:me/x@//db:1521/shop`, `me/"x"@shop`
  /(\bthin:@?(?:\/\/)?\w{1,64}\/)(?!•)(?:"[^"]{1,256}"|[^\s"'/]{1,256}(?=@))/gi,
  /((?<![\w./:@-])\w{1,64}\/)(?!•)[^\s/@"'`]{1,256}(?=@(?!sha(?:256|512):)(?:\/\/\w|\w[\w.-]{0,256}:\d+\/))/g,

  // Go reports the part of an unescaped password before its first `/` or `#` as a port.
  /(\binvalid port \\*":?)(?!•|\d*\\*")[^"\\]+(?=\\*" after host)/g,
  /(\b(?:dial tcp: lookup|dial tcp: address) )(?!•)[^\s@]+(?=@)/g,
  // Parameters with short names, and URLs in URLs
  /([?&](?:p|pw|code|k)=)(?!•|\d{1,5}(?!\w))(?=[^\s&\d]*\d)[^\s&"'`]+/g,
  /((?:pass|pwd|secret|token|key)[\w-]{0,64}(?:%22)?%3[AD](?:%22)?)(?!•)(?:[^\s"'<>&%]|%(?!2[26]))+/gi,
  // Webhook URLs, which need no password to send messages
  /(\b(?:hooks\.slack(?:-gov)?\.com|(?:[a-z]+\.)?discord(?:app)?\.com\/api\/(?:v\d+\/)?webhooks|(?:[\w-]{1,63}\.)?webhook\.office\.com|outlook\.office\.com\/webhook|hooks\.zapier\.com\/hooks|maker\.ifttt\.com\/trigger|chat\.googleapis\.com\/v1\/spaces|hc-ping\.com)\/)(?!•)[^\s"'`<>\\)]+/gi,
  /(\bapi\.telegram\.org\/bot)(?!•)[^\s"'`<>\\)]+/gi,
  /(:\/\/[^\s"'`<>\\]{1,300}?\/(?:hooks?|webhooks?|push|receiver\/v\d\/http|heartbeat|integration|ping)\/)(?!•)(?:[\da-f]{8}-[\da-f-]{20,}|(?=[a-z]{0,64}\d)[a-z\d]{10,})[^\s"'`<>\\)]*/gi,
  /(\b(?:slack|discord|tgram|telegram|gotifys?|pover|pushover|pbul|pushbullet|ifttt|mmosts?|mattermost|msteams|teams|opsgenie|zulip|ntfys?):\/\/)(?!•)[^\s"'`<>\\)]+/gi,

  // SQL, `.netrc`, XML, lines of a configuration
  /(\bidentified (?:with \w{1,64} )?by +\\*(["']))(?!•).*?(?=\\*\2|$)/gi,
  /(\bidentified by +)(?![•"'\\])\S+/gi,
  /(\bset password for \S{1,200} = ?(?:password\()?\\*(["']))(?!•).*?(?=\\*\2|$)/gi,
  /(\b(?:password|passphrase) \\*(["']))(?!•).*?(?=\\*\2|$)/gi,
  /(\blogin [^\s"']{1,200} password )(?!•)\S+/gi,
  /(<(?=[^\s<>/]{0,100}(?:pass|pwd|secret|token|key))[^\s<>/]{1,100}>)(?!•)[^<]+/gi,
  passwordAfter(
    /\b(?:requirepass|masterauth|bindpw|insecure-password|auth|(?:api|access|secret|private)[_-]key|[\w-]{1,64}[_-](?:access|api|secret)[_-]key|[\w-]{1,64}[_-](?:token|password|secret)) +/,
  ),
  // Sentences: `the password is x1`, `password for ops: x1`, `login=ops/x1`
  passwordAfter(
    /\b(?:\w{0,64}password\\*["']?|passwort|kennwort|mot de passe|pw|pass)(?:| is| ist| was| to| ->| has value|:) +/,
  ),
  passwordAfter(/\b(?:invalid|incorrect|wrong|bad) (?:api[ _-]?key|token|secret)(?: provided)?:? +/),
  /(\bpassword (?:is generated )?(?:for|to) [^:\n]{1,160}:\s{1,9})(?!•)(?=[^\s\d]*\d)\S{6,}/gi,
  passwordAfter(/\b(?:login|credentials)[ =]+["']?[\w.@-]{1,64}(?:[:/]| \/ )/),
  // A name and its value in two fields, or in two lines
  /(\b(?:name|key)\\*["']? ?[:=] ?\\*["']?[\w.-]{0,100}(?:pass|pwd|secret|token|key)[\w.-]{0,100}\\*["']?[\s,]{1,20}\\*["']?value\\*["']? ?[:=] ?\\*["']?)(?!•)[^\s"'\\]+/gi,
  /(\b[\w.-]{0,100}(?:password|passwd|pwd): ?[|>]?-?\n[ \t]{1,20})(?!•)[^\n]+/gi,

  // Tokens and hashes with a known prefix
  /()(?:\bSWM(?:TKN|KEY)-1-|\bgh[pousr]_(?=\w{20})|\bgithub_pat_|\bgl(?:pat|rt)-|\bxox[abeoprs]-|\bxapp-|\bdckr_pat_|\bhvs\.|\bglsa_|\bnpm_(?=\w{30})|\b[sr]k_(?:live|test)_|\bsk-(?=[\w-]{20})|\btskey-|\bA[KS]IA(?=[A-Z0-9]{16}\b)|\bAIza|\bSG\.(?=[\w-]{16})|\bhf_(?=\w{20})|\bwhsec_|\bpypi-(?=\w{20})|\bdop_v1_|\bAGE-SECRET-KEY-)[\w.-]+/g,
  /()(?:\${1,2}(?:apr1|[156y]|2[abxy]?|argon2(?:id|i|d))\$|\{S?SHA\d*\}|SCRAM-SHA-\d+\$)[^\s"',;]{8,}/g,
  /()\beyJ[\w-]{10,}\.[\w-]{10,}(?:\.[\w-]*)?/g,
  PRIVATE_KEY,
]

/**
 * Masks generated passwords in the value of a label. They change between upper case, lower case and digits more often
 * than words. Error messages are excluded: they contain many other generated words, such as temporary file names, IDs
 * and compiler symbols.
 */
const maskGenerated = (value: string): string =>
  value.replace(MIXED_CHARACTERS, word => {
    const changes = word.match(/[a-z](?=[A-Z\d])|[A-Z](?=[a-z\d])|\d(?=[A-Za-z])/g)?.length ?? 0
    return changes >= 0.45 * word.length ? MASK : word
  })

const MIXED_CHARACTERS =
  /(?<![A-Za-z\d])(?=[a-z\d]*[A-Z])(?=[A-Z\d]*[a-z])(?=[A-Za-z]*\d)[A-Za-z\d]{10,}(?:[\w+/=-]*[\w=])?/g
