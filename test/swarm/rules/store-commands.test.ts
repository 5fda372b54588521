import assert from 'node:assert/strict'
import { test } from 'node:test'
import { storesNothing } from '../../../source/swarm/rules/store-commands.ts'

const shell = (script: string) => ['/bin/sh', '-c', script]

test('a command that runs only clients stores nothing', () => {
  for (const words of [
    ['pg_dump', '-U', 'postgres', '-h', 'postgres'],
    ['/usr/bin/redis-cli', '-h', 'cache', 'monitor'],
    ['bash', '-euo', 'pipefail', '-c', 'while /bin/true; do pg_dump > "/backup/$DB.sql" 2>&1; sleep 1d; done'],
    shell('while pg_dump -h postgres > /backup/db.sql; do sleep 86400; done'),
    shell('while true; do\n  MYSQL_PWD=$(cat /run/secrets/db) mysqldump shop | gzip > /backup/$(date +%F).gz\ndone'),
  ])
    assert.ok(storesNothing(words), words.join(' '))
})

test('a command that may start a server stores data', () => {
  for (const words of [
    [],
    ['postgres', '-c', 'log_line_prefix=psql'],
    shell('sleep 5'),
    shell('psql -h other -c "select 1" && exec postgres'),
    shell('docker-entrypoint.sh mysqld & sleep 30; mysql < /seed.sql; wait'),
    shell('redis-cli -h main ping; /start'),
    shell('redis-cli -h cache ping; exec minio server /data'),
    shell('{ numactl --interleave=all mongod & }; mongosh'),
    shell('(sleep 10; mongosh) & exec "$@"'),
    ['bash', '-euo', 'pipefail', '-c', 'mongod & sleep 5; mongosh; wait'],
    shell('psql -h main; gosu 999 "$@"'),
  ])
    assert.ok(!storesNothing(words), words.join(' '))
})

test('Redis stores nothing only if both save and appendonly are off', () => {
  for (const [words, expected] of [
    [['redis-server', '--save', '', '--appendonly', 'no'], true],
    [['--save', ''], true],
    [shell(`redis-server /etc/redis.conf --save '' --appendonly "no"`), true],
    [['redis-server', '/etc/redis.conf', '--save', ''], false],
    [['redis-server', '--save', '', '--appendonly', 'yes'], false],
    [['redis-server', '--save', '', '--save', '60', '1'], false],
    [['redis-server', '--appendonly', 'no'], false],
    [['redis-server', '/run/secrets/redis', '--save', ''], false],
    [shell('redis-server --save "" $OPTIONS'), false],
    [shell('if [ "$SLOT" = 1 ]; then redis-server; else redis-server --save ""; fi'), false],
  ])
    assert.equal(storesNothing(words), expected, words.join(' '))
})
