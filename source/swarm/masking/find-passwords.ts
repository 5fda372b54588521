import { maskNamedValues } from './mask-named-values.ts'
import { maskPatterns } from './mask-patterns.ts'
import { maskSetting } from './mask-text.ts'
import { isSecretSetting, MASK } from './masking.ts'

/*
 * A password that is recognised in one place can appear in another one without its name or option: in an
 * error of the docker CLI, or after `echo` in a log with the trace of a script.
 */

/** Masks the passwords in a command or in a line of its output. Unlike `maskTextStrictly`, keeps other arguments. */
export const maskCommandPasswords = (text: string): string =>
  text
    .split(DOCKER_OPTION)
    .map((part, index) => (index % 2 === 1 ? part : maskShortOptions(maskNamedValues(maskPatterns(maskPiped(part))))))
    .join('')

/** The word after these options is the name of a stack, a registry or a secret. */
const DOCKER_OPTION = /(--with-registry-auth|--password-stdin|--secret(?<=service create .{0,2000})[ =]\S+)/

const maskPiped = (text: string): string => text.replace(PIPED_PASSWORD, `$1${MASK}`)

const PIPED_PASSWORD =
  /(\b(?:echo|printf) +(?:-n +|["']?%s\S{0,3} +)?["']?)(?!["']?\$\{?\w+\}?["']? *\|)[^\n]{1,300}?(?=["']? *\| *[^|\n]{0,200}?(?:pass|login|secret create))/g

/** Each program has its own short options. So a value is masked only after a known client, or if it looks generated. */
const maskShortOptions = (text: string): string =>
  text.replace(SHORT_OPTION, (whole, option: string, value: string, at: number) => {
    const followsClient = CLIENT.test(text.slice(Math.max(0, at - 200), at))
    const isPassword = !NO_PASSWORD.test(value) && (followsClient || GENERATED.test(value))
    return isPassword ? option + MASK : whole
  })

const SHORT_OPTION =
  /(?<=^|[\s"'`,[])(-[apPw](?:\\?["'], ?| +|=)\\?["']?|-p["']?)((?<=')[^'\n]+(?=')|(?<=")[^"\n]+?(?=\\?")|[^\s"']+)/g

/** Programs that take a password with one of these options, earlier in the same command. */
const CLIENT =
  /\b(?:mysql\w*|mariadb|mongo\w*|(?:redis|valkey|keydb)-\w+|sshpass|login|ldap\w+|sqlcmd|mosquitto_\w+|cqlsh|rabbitmqadmin)\b[^;&|\n]*$/

/** Another option, shell syntax, a variable, a plain path, a port, or the rest of a long option with one dash. */
const NO_PASSWORD =
  /^(?:•|-|[|;&<>,)\]]+$|\$\{?\w+\}?$|\/[a-z_./-]*$|\d{1,5}(?:[-:.]\d{1,5})*(?:\/(?:tcp|udp|sctp))?[;,)]?$|(?:published|target|mode|protocol)=|ass(?:word|wd)?$)/
/** A long word with both cases and a digit or a sign. `prod1` and `deploy2.log` do not match. */
const GENERATED = /^(?=.*[a-z])(?=.*[A-Z])(?=.*[^a-zA-Z_./-])[^/]{8,}$/

/** The mask in `sh -c 'PASSWORD=x run'` reaches to the quote, so the first word of a masked part counts too. */
export const findPasswords = (text: string): readonly string[] =>
  findMaskedParts(text, maskCommandPasswords(text)).flatMap(part => {
    const [first = ''] = part.split(' ', 1)
    return first !== part && isDistinctive(first) ? [part, first] : part
  })

/** A word can be a script with commands of its own. */
export function findCommandPasswords(words: readonly string[]): readonly string[] {
  const isScript = (word: string, index: number) => /[\s'"]/.test(word) && !/^-[apPw]$/.test(words[index - 1] ?? '')
  const line = words.map((word, index) => (isScript(word, index) ? '-' : /\s/.test(word) ? `'${word}'` : word))
  return [line.join(' '), ...words.filter(isScript)].flatMap(findPasswords)
}

/** The secrets in labels or options. Short ones are left out: `auth=shop` must not hide `shop` everywhere. */
export const findSettingSecrets = (settings: Readonly<Record<string, string>>): readonly string[] =>
  Object.entries(settings)
    .flatMap(([name, value]) => [...findMaskedParts(value, maskSetting(name, value)), ...findPasswords(value)])
    .filter(isDistinctive)

/** The values of the user's own variables whose names suggest a secret. */
export const listSecretValues = (environment: NodeJS.ProcessEnv): readonly string[] =>
  Object.entries(environment).flatMap(([name, value = '']) =>
    value !== '' && isSecretSetting(name, value) && !DESKTOP_VARIABLE.test(name) && !PATH.test(value) ? value : [],
  )

const DESKTOP_VARIABLE = /^(?:XDG_|DESKTOP_|GNOME_|KDE_|DBUS_)/
/** The value of `PWD` or `SSH_AUTH_SOCK`. */
const PATH = /^\/[\w./@ -]*$/

/** False for a short word or number, which also appears where it is no secret. */
export const isDistinctive = (value: string): boolean => value.length >= 8 || /[a-z].*\d|\d.*[a-z]/i.test(value)

/** The parts of a text that masks have replaced. Empty if the text was changed in another way too. */
export function findMaskedParts(text: string, masked: string): readonly string[] {
  const [first = '', ...others] = masked.split(MASK)
  if (!text.startsWith(first) || !text.endsWith(others.at(-1) ?? '')) return []
  const parts: string[] = []
  let at = first.length
  for (const [index, kept] of others.entries()) {
    const end = index === others.length - 1 ? text.length - kept.length : text.indexOf(kept, at + 1)
    if (end < 0) break
    parts.push(text.slice(at, end))
    at = end + kept.length
  }
  return parts.filter(part => part !== '' && !part.includes(MASK))
}
