/** Replaces a secret on the screen and in recordings. */
export const MASK = '•••'

/** Whether an edited text still has a mask, or the rest of one. */
export const hasPartOfMask = (text: string): boolean => /(?:^|[=:•])•|•$/.test(text)

/** Masks the passwords in a text: `username=me,password=x` of a CIFS volume, `https://me:x@logs.example.com`. */
export const maskPasswords = (text: string): string =>
  maskSettings(text).replace(PASSWORD_IN_URL, `$1${MASK}@`).replace(PASSWORD_WITHOUT_URL, `$1:${MASK}@`)

/** The value of a setting can contain other settings: `url=https://h/a?token=x`. */
const maskSettings = (text: string): string =>
  text.replace(SETTING, (whole, name: string, value: string) => {
    if (isSecretSetting(name, value)) return `${name}=${MASK}`
    const inner = value.search(/[?]/)
    return inner < 0 ? whole : `${name}=${value.slice(0, inner + 1)}${maskSettings(value.slice(inner + 1))}`
  })

const SETTING = /(?<![^,;&?\s])([^=,;&?\s]{1,256})=([^,;&\s]+)/g
/** Matches up to the last `@` before the path, since users do not always escape an `@` in a password. */
const PASSWORD_IN_URL = /(:\/\/[^/@:\s]*:)[^/\s]+@/g
/** Matches `app:x@tcp(db:3306)/shop`, but not an image with its digest such as `redis:8@sha256:…`. */
export const PASSWORD_WITHOUT_URL =
  /(?<![\w./:@-])(?!(?:mailto|npm):)([\w.-]{1,64}):(?!•)(?:[^\s"'`]{1,256}@(?=(?:tcp|udp|unix)?\()|(?!\d+@)[^\s@/:"'`]{1,256}@(?!sha(?:256|512):)(?=[\w[/]))/g

/** Masks the value of a label or an option for the screen. */
export function maskSetting(name: string, value: string): string {
  if (value === '') return ''
  return isSecretSetting(name, value) ? MASK : maskPasswords(value)
}

/** True if the value of a label or an option is a secret or contains one. */
export const hasSecretPart = (name: string, value: string): boolean => maskSetting(name, value) !== value

export const isSecretSetting = (name: string, value: string): boolean =>
  isSecretName(name) && !isPublicValue(name, value)

/** True if the name of a label, an option or a variable suggests that its value is a secret. */
export function isSecretName(name: string): boolean {
  if (name.length > MAX_NAME_LENGTH) return true
  const own = name.replace(NAME_CHOSEN_BY_USER, '').replace(HARMLESS_WORDS, '')
  return !DESCRIBES_SECRET.test(own) && (SECRET_WORDS.test(own) || SECRET_PARTS.test(own))
}

/** Longer texts are not names. They are masked without a closer look. */
const MAX_NAME_LENGTH = 1000

/** Names chosen by users are ignored: the rule of a router named `auth` is not a secret. */
const NAME_CHOSEN_BY_USER = /^traefik\.(?:http|tcp|udp)\.(?:routers|services|middlewares)\.[^.]*\./i

/** Words that contain a word for a secret, but do not name one. */
const HARMLESS_WORDS =
  /keycloak|keydb|keyspace|keyboard|keymap|keyword|monkey|turkey|hotkey|(?:primary|routing|partition|public)[._ -]?key(?:token)?|max[._-]?tokens|tokeni[sz]|passed|passive|passthrough|passbolt|passenger|passport|passhostheader|passtlsclientcert|bypass|compass|forward_auth/gi

/**
 * The last word says that the value describes a secret and does not contain it: `db.password.file`, `basicauth.realm`.
 */
const DESCRIBES_SECRET =
  /[a-z\d](?:[._-]|(?=[A-Z]))(?:rule|entrypoints|middlewares|priority|port|domain|uri|service|provider|issuer|client[._-]?id|scopes?|team|region|zone|store|driver|realm|mode|method|policy|algorithm|rotation|timeout|consent|enabled?|encrypted|removeheader|headerfield|copy_headers|samesite|maxage|name|version|type|file|path|ttl|expiry|length)$/i

export const SECRET_WORDS =
  /pass|pwd|secret|token|key|credential|webhook|bearer|signature|basicauth|digestauth|private|authtok|kennwort|contraseña|senha|hasło|wachtwoord|lösenord|heslo|parola|пароль|密码|パスワード/i
const SECRET_PARTS =
  /(?:^|[^a-z])(?:auth|oauth2?|authorization|sig|creds?|(?:db|bind)?pw|psk|pin|jwt|pat|hmac|mdp|clave|cookie|community|j?session(?:id)?)(?:$|[^a-z])/i

/**
 * True for values that are not secret although their names suggest it: `registry.auth=true`,
 * `credentials=/run/secrets/smb`.
 */
export const isPublicValue = (name: string, value: string): boolean =>
  PUBLIC_VALUE.test(value) || (AMBIGUOUS_NAME.test(name) && /^(?:\d{1,3}|[a-z]{1,12}(?:[-_][a-z]{1,12})*)$/.test(value))

const PUBLIC_VALUE =
  /^(?:true|false|yes|no|on|off|none|null|nil|ok|enabled|disabled|required|basic|ldap|oidc|saml|\/(?:run|etc|root|home|var|srv|opt|mnt)\/[\w./-]+|\/[\w./-]+\.(?:key|pem|crt|txt|json|ya?ml|conf|env)|[^\p{L}\p{N}]+)$/iu

/** These names often have values that are not secret, such as `key=zone` or `tokens=128`. */
const AMBIGUOUS_NAME = /^(?:keys?|tokens|secrets)$/i

/**
 * Replaces data that is never recorded: commands and their arguments, environment variables, the tests of health
 * checks, and the content of configs. Replayed recordings show this text on the screen.
 */
export const NOT_RECORDED = '(not recorded)'
