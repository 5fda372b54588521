/** Replaces a secret on the screen and in recordings. */
export const MASK = '•••'

/** A shorter value also appears where it is no secret. */
export const SHORTEST_SECRET = 4

/** Whether an edited text still has a mask, or the rest of one. */
export const hasPartOfMask = (text: string): boolean => /(?:^|[=:•])•|•$/.test(text)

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
  /(?:^|[^a-z])(?:auth|oauth2?|authorization|sig|creds?|(?:db|bind)?pw|psk|pin|jwt|pat|hmac|salt|mdp|clave|cookie|community|j?session(?:id)?)(?:$|[^a-z])/i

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
