import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { readDeployedServices } from '../../source/planning/sandbox/read-deploys.ts'
import { temporaryFolder } from '../helpers/process/temporary-folder.ts'

const STACK = `x-common: &common { restart: always }
services:
  db:
    <<: *common
    depends_on: [cache]
    volumes: ["./conf:/conf:ro", "data:/data", "/srv:/srv", "\${PWD:-.}/a:/a", { type: bind, source: logs, target: /logs }]
    environment:
      URL: postgres://$DB_USER:\${DB_PASSWORD}@db/\${EMPTY}
      FINE: \${LEVEL:-info} $$HOME_OF_IMAGE \${TOKEN}
      PASSWORD: x!$SECRETPART
`

const DB = {
  name: 'shop_db',
  ignoredKeys: ['restart', 'depends_on'],
  relativePaths: ['./conf', `\${PWD:-.}/a`, './logs'],
  emptyVariables: ['$DB_USER', '$DB_PASSWORD', '$EMPTY', 'a variable in PASSWORD'],
  hasEnvFile: false,
  interpolatedNames: ['URL', 'FINE', 'PASSWORD'],
}

for (const [name, words, content, expected] of [
  ['a file', 'stack deploy -c stack.yml shop', STACK, [DB]],
  ['other spellings', 'stack up shop --resolve-image never --compose-file=gone.yml,stack.yml', STACK, [DB]],
  [
    'UTF-16 with CRLF',
    'stack deploy -dcstack.yml shop',
    Buffer.from(`\ufeff${STACK.replaceAll('\n', '\r\n')}`, 'utf16le'),
    [DB],
  ],
  [
    'a later file',
    'stack deploy -c stack.yml -c prod.yml shop',
    STACK,
    [{ ...DB, relativePaths: ['./logs'], emptyVariables: [], interpolatedNames: ['FINE'] }],
  ],
  ['CR', 'stack deploy -c stack.yml shop', STACK.replaceAll('\n', '\r'), [DB]],
  ['standard input', 'stack deploy -c - shop', STACK, []],
  ['a broken file', 'stack deploy -c stack.yml shop', 'services: [', []],
  ['another command', 'stack config -c stack.yml', STACK, []],
]) {
  test(`the services of a deploy: ${name}`, async t => {
    const folder = temporaryFolder(t)
    writeFileSync(join(folder, 'stack.yml'), content)
    writeFileSync(
      join(folder, 'prod.yml'),
      'services: { db: { volumes: [/c:/conf, a:/a], environment: [URL=a, PASSWORD=b] } }',
    )
    const command = words.split(' ').map(word => word.replace(/(?:stack|prod)\.yml/, file => join(folder, file)))
    assert.deepEqual(await readDeployedServices(command, { TOKEN: 'hunter2', EMPTY: '' }), expected)
  })
}

test('a file .env beside the stack file is noticed, and gives no variable a value', async t => {
  const folder = temporaryFolder(t)
  writeFileSync(join(folder, 'stack.yml'), STACK)
  writeFileSync(join(folder, '.env'), 'DB_USER=shop')
  const command = ['stack', 'deploy', '-c', join(folder, 'stack.yml'), 'shop']
  assert.deepEqual(await readDeployedServices(command, { TOKEN: 'hunter2' }), [{ ...DB, hasEnvFile: true }])
})

test('a service has the empty variables of the volumes, networks, secrets and configs that it uses', async t => {
  const file = join(temporaryFolder(t), 'stack.yml')
  writeFileSync(
    file,
    `services:
  db: { volumes: ["\${VOLUME:-data}:/data"], secrets: [key], configs: [{ source: settings, target: /a }] }
  api: { networks: { front: {} }, volumes: [{ type: volume, source: files, target: /files }] }
  web: { networks: [back] }
volumes:
  data: { driver_opts: { device: ":/\${CUSTOMER}/db" } }
  files: { driver_opts: { o: "username=shop,password=x!$SECRETPART" } }
networks: { default: { name: "$NET" }, front: { name: "$FRONT" }, back: { name: "\${BACK:?}" } }
secrets: { key: { name: "key_\${KEY_VERSION}" }, front: { name: "$UNUSED" } }
configs: { settings: { file: "./\${STAGE}.conf" } }`,
  )
  const services = await readDeployedServices(['stack', 'deploy', '-c', file, 'shop'], {})
  assert.deepEqual(
    services.map(({ emptyVariables }) => emptyVariables),
    [['$CUSTOMER', '$NET', '$KEY_VERSION', '$STAGE'], ['a variable in o', '$FRONT'], []],
  )
})
