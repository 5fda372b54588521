import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { MASKED_VALUE } from '../../../source/basics/shell-command.ts'
import { maskSetting, maskTextStrictly } from '../../../source/swarm/masking/mask-text.ts'
import { MASK } from '../../../source/swarm/masking/masking.ts'
import { seeded } from '../../helpers/properties.ts'
import { PLANTS } from '../../helpers/texts/every-secret.ts'

/** Texts with secrets, and the same texts after masking. */
const TEXTS_WITH_SECRETS: readonly (readonly [text: string, recorded: string])[] = [
  ['health check [mount -a; redis-cli -a hunter2 ping] timed out', 'health check [mount •••] timed out'],
  ['api_key: sommerfest, then retry', `api_key: ${MASK}, then retry`],
  ['https://hunter2@github.com/x.git', `https://${MASK}@github.com/x.git`],
  ['https://hunter2:x-oauth-basic@github.com', `https://${MASK}@github.com`],
  ['https://hunter2:@api.example.com', `https://${MASK}@api.example.com`],
  ['Get "https://me:hun@ter2@registry/v2/": EOF', `Get "https://me:${MASK}@registry/v2/": EOF`],
  ['root:hunter2@tcp(db:3306)/shop', `root:${MASK}@tcp(db:3306)/shop`],
  ['password="a hunter2" rest', `password="${MASK}" rest`],
  ['token=a,hunter2 rest', `token=${MASK} rest`],
  ['username=me,password=hun,ter2,vers=3.0', `username=me,password=${MASK},vers=3.0`],
  ['"password=a hunter2": denied', `"password=${MASK}": denied`],
  ["docker node update --label-add 'pwd=it'\\''s hunter2' w1", `docker node update --label-add pwd=${MASKED_VALUE} w1`],
  [`docker node update --label-add 'pwd=${MASK}' w1`, `docker node update --label-add pwd=${MASKED_VALUE} w1`],
  ["docker service update --label-add 'x=dump -phunter2' db", `docker service update --label-add x=${MASKED_VALUE} db`],
  ['mysql --password hunter2 --host db', `mysql --password ${MASK} --host db`],
  ['["--token","hunter2","--x"]', `["--token","${MASK}","--x"]`],
  ['password: hunter2', `password: ${MASK}`],
  ['login with password:hunter2', `login with password:${MASK}`],
  ['api_key: hunter2, then', `api_key: ${MASK}, then`],
  ['{"user":"me","password":"hunter2","x":1}', `{"user":"me","password":"${MASK}","x":1}`],
  ['desc = "{\\"password\\":\\"hun\\\\\\"ter2\\"}"', `desc = "{\\"password\\":\\"${MASK}\\"}"`],
  ['{"token":12345}', `{"token":${MASK}}`],
  ['Authorization: Bearer hunter2', `Authorization: ${MASK}`],
  ['curl -H "Authorization: Basic aHVudGVyMg==" x', `curl -H "Authorization: ${MASK}" x`],
  ['map[Authorization:[Bearer hunter2]]', `map[Authorization:${MASK}]]`],
  ['Basic aHVudGVyMg==', `Basic ${MASK}`],
  ['token=aHVudGVyKEY= x', `token=${MASK} x`],
  ['pwd=hunter2 sig=hunter2 auth=hunter2', `pwd=${MASK} sig=${MASK} auth=${MASK}`],
  ['https://s3/x?X-Amz-Signature=hunter2&a=b', `https://s3/x?X-Amz-Signature=${MASK}&a=b`],
  ['curl --user me:hunter2 host', `curl --user me:${MASK} host`],
  ['https://hooks.slack.com/services/T0/B0/hunter2', `https://hooks.slack.com/${MASK}`],
  ['https://discord.com/api/webhooks/1/hunter2', `https://discord.com/api/webhooks/${MASK}`],
  ['a -----BEGIN EC PRIVATE KEY-----\nhun/ter2==\n-----END EC PRIVATE KEY----- b', `a ${MASK} b`],
  ['docker swarm join --token SWMTKN-1-abc-def m1:2377', `docker swarm join --token ${MASKED_VALUE} m1:2377`],
  ['cannot join with SWMTKN-1-abc-def', `cannot join with ${MASK}`],
  [
    "docker node update --label-add $'note=a\\xc2\\xa0b, key: hunter2' w2",
    `docker node update --label-add note=${MASKED_VALUE} w2`,
  ],
]

test('masks everything that looks like a password', () => {
  assert.deepEqual(
    TEXTS_WITH_SECRETS.map(([text]) => [text, maskTextStrictly(text)]),
    TEXTS_WITH_SECRETS,
  )
})

const COMMANDS: readonly (readonly [text: string, recorded: string])[] = [
  [
    'exec: "sh -c \'curl -u me:hunter2\'": executable file not found in $PATH',
    'exec: "sh •••": executable file not found in $PATH',
  ],
  [
    'starting container failed: OCI runtime create failed: exec: "/bin/serve --x hunter2": stat /bin/serve --x hunter2: no such file or directory: unknown',
    'starting container failed: OCI runtime create failed: exec: "serve •••": stat serve •••: no such file or directory: unknown',
  ],
  ['exec: "A=hunter2 serve": not found', 'exec: "(not recorded)": not found'],
  ['exec: "sh -c \\"echo hunter2\\"": not found', 'exec: "sh •••": not found'],
  ['caused "exec: \\"sh -c hunter2\\": not found": unknown', 'caused "exec: \\"sh •••\\": not found": unknown'],
  ['exec: "sh -c hunter2', 'exec: "sh •••'],
  ['exec: "": not found', 'exec: "(not recorded)": not found'],
  ['fork/exec /bin/sh -c hunter2: permission denied', 'fork/exec sh •••: permission denied'],
  ['hook: mysqldump -uroot -phunter2 shop: exit status 2', 'hook: mysqldump •••: exit status 2'],
  ['hook "mongodump -p hunter2" failed with exit code 1', 'hook "mongodump •••" failed with exit code 1'],
  ['health check [redis-cli -a hunter2 ping] timed out', 'health check [redis-cli •••] timed out'],
  ['["CMD-SHELL","redis-cli -a hunter2"]', '["CMD-SHELL","redis-cli •••"]'],
  ['["-p","hunter2"]', '[(not recorded)]'],
]

test('removes the arguments of a command and keeps the name of its program', () => {
  assert.deepEqual(
    COMMANDS.map(([text]) => [text, maskTextStrictly(text)]),
    COMMANDS,
  )
})

const ORDINARY = [
  'task: non-zero exit (137): dockerexec: unhealthy container',
  'starting container failed: exec: "nosuch": executable file not found in $PATH',
  'exec /entrypoint.sh: exec format error',
  'no suitable node (insufficient resources on 2 nodes; scheduling constraints not satisfied on 1 node)',
  'No such image: keycloak:24',
  'No such image: redis:8@sha256:0123456789abcdef',
  'No such image: registry.corp:5000/team/token-service:1.2@sha256:0123',
  'No such secret: db_password',
  'secret db_password not found',
  "only configs and secrets may be updated, secret 'db-token' is in use by the following service: web",
  'open /run/secrets/api-key: no such file or directory',
  'invalid mount config for type "bind": bind source path does not exist: /srv/keys',
  'pull access denied for x, repository does not exist or may require authorization: server message: insufficient_scope: authorization failed',
  'unauthorized: authentication required',
  'no basic auth credentials',
  'Get "https://registry/v2/": Basic authentication required',
  'error from registry: unauthorized: incorrect username or password',
  'rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial unix /var/run/docker.sock"',
  'rpc error: code = DeadlineExceeded desc = context deadline exceeded',
  'rpc error: code = InvalidArgument desc = A valid join token is necessary to join this cluster',
  'Node moved to "unknown" state due to leadership change in cluster',
  'update paused due to failure or early termination of task mcnb1cqhgx1sqt7omuoydqcm4',
  'remote CA does not match fingerprint. Expected: 0123',
  'Swarm is encrypted and needs to be unlocked before it can be used. Please use "docker swarm unlock" to unlock it.',
  'x509: certificate signed by unknown authority',
  'host-mode port already in use on 3 nodes',
  "Access denied for user 'me'@'10.0.0.1' (using password: YES)",
  'Permission denied (publickey,password).',
  'Load key "/root/.ssh/id_ed25519": Permission denied',
  "root@m1's password: ",
  'Host key verification failed.',
  'ssh://ops@m1',
  'ssh://ops@m1:22',
  'tcp://10.0.0.1:2376',
  'unix:///var/run/docker.sock',
  'keycloak: 3 tasks renewed',
  'api-token: 2 of 3 tasks renewed',
  'docker service update --with-registry-auth --force web',
  'docker service scale auth_token-service=3',
  'docker node update --label-add selector=key= w1',
  'docker service update --user 1000:1000 web',
  'docker node update --label-add zone=a w1',
  'node.labels.zone == a',
  'Designed by authors: many',
  'importer.2 | imported batch 1891',
]

test('does not change ordinary messages of Swarm and other programs', () => {
  assert.deepEqual(ORDINARY.map(maskTextStrictly), ORDINARY)
})

test('masks only the marked secrets in recorded-texts.txt', () => {
  const file = readFileSync(join(import.meta.dirname, 'recorded-texts.txt'), 'utf8')
  const [, labels = '', texts = ''] = file.split(/^# .*\n\n/m)
  const recordLabel = (label: string): string => {
    const end = label.indexOf('=')
    return `${label.slice(0, end)}=${maskSetting(label.slice(0, end), label.slice(end + 1))}`
  }
  assert.deepEqual([...wronglyMasked(labels, recordLabel), ...wronglyMasked(texts, maskTextStrictly)], [])
})

const wronglyMasked = (lines: string, record: (text: string) => string): readonly string[] =>
  lines
    .trim()
    .split('\n')
    .map(line => line.replaceAll('\\n', '\n'))
    .filter(line => !isMaskedWell(line, record(line.replace(/[«»]/g, ''))))

/** Fails if the result still contains five characters of a secret in a row. */
function isMaskedWell(line: string, recorded: string): boolean {
  const secrets = Array.from(line.matchAll(/«([^»]*)»/g), ([, secret = '']) => secret)
  if (secrets.length === 0) return line === recorded
  return secrets.every(secret =>
    Array.from(secret, (_, index) => secret.slice(index, index + 5)).every(
      (part, index) => (index > 0 && part.length < 5) || !recorded.includes(part),
    ),
  )
}

/** Split into two parts, so that secret scanners do not report this file. */
const TOKENS = [
  ['dckr_pat', '_Ab1Cd2Ef3Gh4'],
  ['hvs', '.CAESIabcdefgh'],
  ['sk_live', '_abcdefgh1234'],
  ['AIza', 'SyDabcdefgh1234'],
  ['SG', '.abcdefghijklmnop.qrstuvwx'],
  ['xoxb', '-1234567890-abcdef'],
  ['glsa', '_abcdefgh1234_1a2b'],
  ['glrt', '-abcdefghijklmnop'],
  ['ghp', `_${'a1'.repeat(18)}`],
  ['npm', `_${'a1'.repeat(18)}`],
  ['AKIA', 'ABCDEFGHIJKLMNOP'],
  ['AGE-SECRET-KEY', '-1ABCDEFGH'],
  ['SWMKEY', '-1-abcdefgh'],
].map(parts => parts.join(''))

test('masks known tokens anywhere in a text', () => {
  assert.deepEqual(
    TOKENS.map(token => maskTextStrictly(`the server refused ${token} twice`)),
    TOKENS.map(() => `the server refused ${MASK} twice`),
  )
})

test('does not change IDs, digests and other base64 data', async () => {
  const id = fc.stringMatching(/^[a-z0-9]{25}$/)
  await fc.assert(
    fc.property(fc.oneof(id, fc.base64String({ minLength: 32, maxLength: 64 })), text =>
      assert.equal(maskTextStrictly(text), text),
    ),
    seeded(1000),
  )
})

test('keeps the mask in a command', () => {
  const command = `docker node update --label-add db.password=${MASKED_VALUE} --label-add 'my token='${MASKED_VALUE} w1`
  assert.equal(maskTextStrictly(command), command)
})

test('masks labels and options by their name and by their value', () => {
  const named = [
    ['traefik.http.middlewares.x.basicauth.users', 'me:$apr1$x', MASK],
    ['db.pwd', 'x', MASK],
    ['sig', 'x', MASK],
    ['app-cred', 'x', MASK],
    ['private', 'x', MASK],
    ['mirror', 'https://hunter2@example.com', `https://${MASK}@example.com`],
    ['org.opencontainers.image.authors', 'me', 'me'],
    ['com.docker.stack.image', 'keycloak:24', 'keycloak:24'],
    ['traefik.http.routers.web.rule', 'Host(`a.example.com`)', 'Host(`a.example.com`)'],
    ['design', 'new', 'new'],
    ['auth', '', ''],
  ] as const
  assert.deepEqual(
    named.map(([name, value]) => [name, value, maskSetting(name, value)]),
    named,
  )
})

const anyText = fc.oneof(
  fc.string({ maxLength: 8 }),
  fc.constantFrom(
    ...Object.values(PLANTS),
    ...ORDINARY,
    ...TEXTS_WITH_SECRETS.map(([text]) => text),
    ...COMMANDS.map(([c]) => c),
  ),
  fc.constantFrom('password', ': ', '=', '"', "'", '\\', ',', ' ', '@', '://', 'exec: ', '--token', 'Bearer ', MASK),
)

test('masking the result again changes nothing', async () => {
  await fc.assert(
    fc.property(fc.array(anyText, { maxLength: 6 }), parts => {
      const once = maskTextStrictly(parts.join(''))
      assert.equal(maskTextStrictly(once), once)
    }),
    seeded(1000),
  )
})

test('masks planted secrets in any context', async () => {
  const around = fc.constantFrom(...ORDINARY, '', 'failed: x', 'retry, then', '(1)', 'a; b')
  await fc.assert(
    fc.property(around, fc.constantFrom(...Object.values(PLANTS)), around, (before, plant, after) => {
      assert.ok(!maskTextStrictly(`${before}: ${plant}: ${after}`).includes('sPlant'), `${before}: ${plant}: ${after}`)
      assert.ok(
        !maskTextStrictly(`${before}; (${plant}), ${after}`).includes('sPlant'),
        `${before}; (${plant}), ${after}`,
      )
    }),
    seeded(1000),
  )
})

test('masks a password before a long text that could cause backtracking', () => {
  const parts = ['password', 'password=', 'token: ', 'a:', 'exec: "', '--token ', '://', 'x@', ',', 'stat ', '\\', '"']
  const repeated = parts.map(part => part.repeat(Math.floor(20_000 / part.length)))
  const texts = [
    ...repeated.flatMap(text => [`https://me:hunter2@host ${text}`, `token=hunter2${text}`]),
    `https://me:hunter2@host ${'-a'.repeat(200_000)}`,
    `https://me:hunter2@host ${'stat '.repeat(200_000)}`,
    `sh --password hunter2 -a ${'\\'.repeat(20_000)} `,
    `docker node update --label-add password=hunter2 --label-add a=${"$'a'b".repeat(4_000)} w1`,
  ]
  for (const text of texts) assert.ok(!maskTextStrictly(text).includes('hunter2'), text.slice(0, 60))
})
