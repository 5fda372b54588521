import { MASK } from './masking.ts'

/** Masks secrets that can be recognised by the text around them or by their form. */
export const maskPatterns = (text: string): string =>
  SECRET_PATTERNS.reduce((masked, pattern) => masked.replace(pattern, `$1${MASK}`), maskUserInfo(text))

const USER_IN_URL =
  /((?<!\w)[a-z][\w+.-]{0,30})?:\/\/([^/@:\s[]{0,256}:(?!\d{1,5}\/)[^\s]{0,2000}|[^/?#\s"'`<>\\]{1,2000})@(?!sha(?:256|512):)/gi

/** Matches `app:x@tcp(db:3306)/shop`, but not an image with its digest such as `redis:8@sha256:…`. */
const PASSWORD_WITHOUT_URL =
  /(?<![\w./:@-])(?!(?:mailto|npm):)([\w.-]{1,64}):(?!•)(?:[^\s"'`]{1,256}@(?=(?:tcp|udp|unix)?\()|(?!\d+@)[^\s@/:"'`]{1,256}@(?!sha(?:256|512):)(?=[\w[/]))/g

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
const WORD_WITH_DIGIT = /(?!•|--[a-z])(?=[^\s"'`\\\d]*\d)(?=[^\s"'`\\a-z]*[a-z])[^\s"'`\\]{6,}/

export const PRIVATE_KEY = /()-----BEGIN [A-Z ]*PRIVATE KEY-----[\s\S]*?(?:-----END [A-Z ]*PRIVATE KEY-----|$)/g

/** The first group of each pattern is kept. The rest of the match is masked. A new pattern may need a word in `POSSIBLE_SECRET`. */
const SECRET_PATTERNS: readonly RegExp[] = Object.values({
  // `curl -u me:x`. `maskUserInfo` has masked a password with an `@` only up to that sign.
  passwordOfCurl:
    /((?:^|[\s"'`])(?:-u|--user|--proxy-user)[ =]?["']?[\w.@-]{1,64}:)(?!•+[^•@]|\d+(?:\s|$|["']))[^\s"']+/g,
  // Shares: `//me:x@nas/data`, `username=me%x`, `smbclient -U me%x`
  passwordInShare: /((?<![:\w/])\/\/[^\s/:@]{1,64}:)(?!•)[^\s@/]{1,256}(?=@)/g,
  passwordInMountOptions: /(\buser(?:name)?=[^\s,%=]{1,64}%)(?!•|40)[^\s,"']+/gi,
  passwordOfSmbclient: /((?:^|\s)-U ?["']?[\w.@/\\-]{1,64}%)(?!•)[^\s"']+/g,
  // Oracle: `jdbc:oracle:thin:me/x@//db:1521/shop`, `me/"x"@shop`
  oracleThinAddress: /(\bthin:@?(?:\/\/)?\w{1,64}\/)(?!•)(?:"[^"]{1,256}"|[^\s"'/]{1,256}(?=@))/gi,
  oracleAddress:
    /((?<![\w./:@-])\w{1,64}\/)(?!•)[^\s/@"'`]{1,256}(?=@(?!sha(?:256|512):)(?:\/\/\w|\w[\w.-]{0,256}:\d+\/))/g,

  // Go reports the part of an unescaped password before its first `/` or `#` as a port.
  passwordAsPort: /(\binvalid port \\*":?)(?!•|\d*\\*")[^"\\]+(?=\\*" after host)/g,
  passwordAsHost: /(\b(?:dial tcp: lookup|dial tcp: address) )(?!•)[^\s@]+(?=@)/g,
  // Parameters with short names, and URLs in URLs
  shortParameter: /([?&](?:p|pw|code|k)=)(?!•|\d{1,5}(?!\w))(?=[^\s&\d]*\d)[^\s&"'`]+/g,
  encodedParameter:
    /((?:pass|pwd|secret|token|key)[\w-]{0,64}(?:%22)?%3[AD](?:%22)?)(?!•)(?:[^\s"'<>&%]|%(?!2[26]))+/gi,
  // Webhook URLs, which need no password to send messages
  webhookOfKnownHost:
    /(\b(?:hooks\.slack(?:-gov)?\.com|(?:[a-z]+\.)?discord(?:app)?\.com\/api\/(?:v\d+\/)?webhooks|(?:[\w-]{1,63}\.)?webhook\.office\.com|outlook\.office\.com\/webhook|hooks\.zapier\.com\/hooks|maker\.ifttt\.com\/trigger|chat\.googleapis\.com\/v1\/spaces|hc-ping\.com|cronitor\.link|ntfy\.sh)\/)(?!•)[^\s"'`<>\\)]+/gi,
  telegramBot: /(\bapi\.telegram\.org\/bot)(?!•)[^\s"'`<>\\)]+/gi,
  webhookPath:
    /(:\/\/[^\s"'`<>\\]{1,300}?\/(?:hooks?|webhooks?|push|receiver\/v\d\/http|heartbeat|integration|ping)\/)(?!•)(?:[\da-f]{8}-[\da-f-]{20,}|(?=[a-z]{0,64}\d)[a-z\d]{10,})[^\s"'`<>\\)]*/gi,
  notificationScheme:
    /(\b(?:slack|discord|tgram|telegram|gotifys?|pover|pushover|pbul|pushbullet|ifttt|mmosts?|mattermost|msteams|teams|opsgenie|zulip|ntfys?):\/\/)(?!•)[^\s"'`<>\\)]+/gi,

  // Rules of Traefik: ``Header(`X-Api-Key`, `x`)``, and in version 2 ``Query(`token=x`)``. Any name can have a secret.
  valueInRule:
    /(\b(?:Headers?|Query)(?:Regexp)?\(\s*\\*[`"][^`"=]{1,200}(?:=|[`"]\s*,\s*\\*[`"]))(?!•+\\*[`"]\s*\)).+?(?=\\*[`"]\s*\)|$)/gis,

  // SQL, `.netrc`, XML, lines of a configuration
  quotedSqlPassword: /(\bidentified (?:with \w{1,64} )?by +\\*(["']))(?!•).*?(?=\\*\2|$)/gi,
  plainSqlPassword: /(\bidentified by +)(?![•"'\\])\S+/gi,
  sqlSetPassword: /(\bset password for \S{1,200} = ?(?:password\()?\\*(["']))(?!•).*?(?=\\*\2|$)/gi,
  quotedPassword: /(\b(?:password|passphrase) \\*(["']))(?!•).*?(?=\\*\2|$)/gi,
  netrcEntry: /(\blogin [^\s"']{1,200} password )(?!•)\S+/gi,
  xmlElement: /(<(?=[^\s<>/]{0,100}(?:pass|pwd|secret|token|key))[^\s<>/]{1,100}>)(?!•)[^<]+/gi,
  configurationLine: passwordAfter(
    /\b(?:requirepass|masterauth|bindpw|insecure-password|auth|(?:api|access|secret|private)[_-]key|[\w-]{1,64}[_-](?:access|api|secret)[_-]key|[\w-]{1,64}[_-](?:token|password|secret)) +/,
  ),
  // Sentences: `the password is x1`, `password for ops: x1`, `login=ops/x1`
  passwordInSentence: passwordAfter(
    /\b(?:\w{0,64}password\\*["']?|passwort|kennwort|mot de passe|pw|pass)(?:| is| ist| was| to| ->| has value|:) +/,
  ),
  rejectedKey: passwordAfter(/\b(?:invalid|incorrect|wrong|bad) (?:api[ _-]?key|token|secret)(?: provided)?:? +/),
  passwordForAccount: /(\bpassword (?:is generated )?(?:for|to) [^:\n]{1,160}:\s{1,9})(?!•)(?=[^\s\d]*\d)\S{6,}/gi,
  loginWithPassword: passwordAfter(/\b(?:login|credentials)[ =]+["']?[\w.@-]{1,64}(?:[:/]| \/ )/),
  // A name and its value in two fields, or in two lines
  nameAndValueFields:
    /(\b(?:name|key)\\*["']? ?[:=] ?\\*["']?[\w.-]{0,100}(?:pass|pwd|secret|token|key)[\w.-]{0,100}\\*["']?[\s,]{1,20}\\*["']?value\\*["']? ?[:=] ?\\*["']?)(?!•)[^\s"'\\]+/gi,
  valueInNextLine: /(\b[\w.-]{0,100}(?:password|passwd|pwd): ?[|>]?-?\n[ \t]{1,20})(?!•)[^\n]+/gi,

  // Tokens and hashes with a known prefix
  tokenWithPrefix:
    /()(?:\bSWM(?:TKN|KEY)-1-|\bgh[pousr]_(?=\w{20})|\bgithub_pat_|\bgl(?:pat|rt)-|\bxox[abeoprs]-|\bxapp-|\bdckr_pat_|\bhvs\.|\bglsa_|\bnpm_(?=\w{30})|\b[sr]k_(?:live|test)_|\bsk-(?=[\w-]{20})|\btskey-|\bA[KS]IA(?=[A-Z0-9]{16}\b)|\bAIza|\bSG\.(?=[\w-]{16})|\bhf_(?=\w{20})|\bwhsec_|\bpypi-(?=\w{20})|\bdop_v1_|\bAGE-SECRET-KEY-)[\w.-]+/g,
  passwordHash: /()(?:\${1,2}(?:apr1|[156y]|2[abxy]?|argon2(?:id|i|d))\$|\{S?SHA\d*\}|SCRAM-SHA-\d+\$)[^\s"',;]{8,}/g,
  jsonWebToken: /()\beyJ[\w-]{10,}\.[\w-]{10,}(?:\.[\w-]*)?/g,
  privateKey: PRIVATE_KEY,
})
