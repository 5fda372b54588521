import assert from 'node:assert/strict'
import { test } from 'node:test'
import { maskArguments } from '../../../source/swarm/masking/mask-arguments.ts'

/** `|` separates the words. Without a second text, the command stays as it is. */
for (const [command, masked = command] of [
  ['redis-server|--requirepass|swordfish|--port|6379', 'redis-server|--requirepass|•••|--port|6379'],
  ['--token|two words|run', '--token|•••|run'],
  ["--password=it's two|--debug", '--password=•••|--debug'],
  ['mysqladmin|ping|-ptwo words', 'mysqladmin|ping|-p•••'],
  ['CMD|redis-cli|-a|swordfish|ping', 'CMD|redis-cli|-a|•••|ping'],
  ['CMD-SHELL|curl -u elastic:swordfish localhost:9200', 'CMD-SHELL|curl -u elastic:••• localhost:9200'],
  ['sh|-c|serve --api-key swordfish --port 80', 'sh|-c|serve --api-key ••• --port 80'],
  ['--url|postgres://app:swordfish@db/shop', '--url|postgres://app:•••@db/shop'],
  ['join|xK4mQ9vB2nL7pZ', 'join|•••'],
  ['curl|-H|Authorization:|Bearer|swordfish', '•••|•••|•••|•••|•••'],
  ['curl|-u|me:two "words"', 'curl|-u|me:•••'],
  ['env|DB_PASSWORD=a b c|run', 'env|DB_PASSWORD=•••|run'],
  ['sh|-c|redis-server --requirepass\\\n  swordfish', 'sh|-c|redis-server --requirepass •••'],
  ['sh|-c|redis-server \\\n  --port 80'],
  ['--default-authentication-plugin=mysql_native_password|--character-set-server=utf8mb4'],
  ['nginx|-g|daemon off;'],
  ['postgres|-c|max_connections=200|-p|5432'],
  ['CMD-SHELL|pg_isready -U postgres -d shop'],
  ['CMD-SHELL|mysqladmin ping -p$MYSQL_PASSWORD'],
  ['--providers.swarm|--entrypoints.web.address=:80|--tls-key|/run/secrets/key||-Xmx512m'],
]) {
  test(`the screen shows ${command} as ${masked}`, () => {
    assert.equal(maskArguments(command.split('|')).join('|'), masked)
  })
}

test('the command can show that its first argument is a password', () => {
  assert.deepEqual(maskArguments(['swordfish', 'ping'], ['redis-cli', '-a']), ['•••', 'ping'])
})
