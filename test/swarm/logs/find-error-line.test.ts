/*
 * `crashes/` has the last lines of programs that have crashed, with made-up data. A model has typed the files `typed-…`
 * from memory; the others are from real programs. The expected quotes are model-labelled.
 */

import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { describe, test } from 'node:test'
import { parseLogMessage } from '../../../source/swarm/logs/parse-message.ts'
import { createLogTail } from '../../../source/swarm/logs/tail.ts'

const FOLDER = new URL('crashes/', import.meta.url)
const START = Date.parse('2027-01-09T10:00:00Z')

/** A line is a text, or its second and its text. */
function quote(lines, endSecond = null) {
  const log = lines.map(line => {
    const [second, text] = Array.isArray(line) ? line : [0, line]
    return { time: new Date(START + second * 1000).toISOString(), text }
  })
  const tail = createLogTail(log, '', undefined, endSecond === null ? null : START + endSecond * 1000)
  return parseLogMessage(tail.lines[tail.errorIndex] ?? '').text
}

const CAUSES = {
  apache: /Address already in use/,
  caddy: /unrecognized directive: reverse_prox$/,
  etcd: /cannot access data directory: .* permission denied$/,
  haproxy: /^\[ALERT\] config : .* unable to find required default_backend/,
  mariadb: /^\[ERROR\] Fatal error: .* 'mysql\.db' doesn't exist$/,
  memcached: /Address already in use$/,
  mosquitto: /^Error: Unable to open pwfile/,
  nats: /^\[FTL\] .* address already in use"$/,
  prometheus: /field scrape_intervall not found/,
  varnish: /^Expected ';' got '}'$/,
  'go-fatal': /^failed to connect to the database: .* connection refused$/,
  'go-nil': /^panic: runtime error: invalid memory address/,
  'go-slog': /^cannot start: dial tcp .* connection refused$/,
  'go-slogtext': /^cannot start: open .* no such file or directory$/,
  'go-url': /^panic: parse .* invalid URL escape/,
  'java-cause': /ConnectException: Connection refused$/,
  'mysql-option': /^\[ERROR\] \[Server\] Failed to set datadir/,
  nginx: /^\[emerg\] host not found in upstream/,
  'node-conn': /^Error: connect ECONNREFUSED/,
  'node-fetch': /Error: connect ECONNREFUSED/,
  'node-module': /^Error: Cannot find module/,
  'node-npm': /^Error: REGION is not set$/,
  'node-oom': /heap out of memory$/,
  'node-url': /^TypeError: Invalid URL$/,
  'pg-conf': /^FATAL: +configuration file .* contains errors$/,
  'pg-major': /^FATAL: +database files are incompatible/,
  php: /^Fatal error: .* Connection refused/,
  'py-gunicorn': /^ModuleNotFoundError: No module named/,
  'py-key': /^KeyError: 'REGION'$/,
  'py-pydantic': /1 validation error for Settings$/,
  'py-sqlalchemy': /OperationalError: .* Connection refused$/,
  'redis-acl': /^Error loading ACL rule/,
  'redis-args': /^wrong number of arguments$/,
  'redis-conf': /^wrong number of arguments$/,
  'redis-rdb': /^Can't handle RDB format version 99$/,
  ruby: /^key not found: "SECRET_KEY_BASE"/,
  'ruby-uri': /^bad URI/,
  'rust-backtrace': /No such file or directory/,
  'rust-expect': /^DATABASE_URL must be set/,
  'rust-unwrap': /No such file or directory/,
  'traefik-flag': /incompatible deprecated install configuration option found$/,
  'traefik-typo': /field not found, node: adress$/,
  'typed-access-log': /^Segmentation fault/,
  'typed-dotnet': /Connection string 'Shop' not found/,
  'typed-dotnet-inner': /Connection refused$/,
  'typed-mongo': /Unable to lock the lock file/,
  'typed-mysql-lock': /Unable to lock \.\/ibdata1/,
  'typed-old-error': /^CRITICAL lost the connection to the database/,
  'typed-pino': /^cannot start: getaddrinfo ENOTFOUND db$/,
  'typed-postgres-entry': /superuser password is not specified/,
  'typed-rails': /^connection to server at "db" failed: Connection refused/,
  'typed-serilog': /FileNotFoundException: \/app\/cert\.pfx$/,
  'typed-shell': /migrate: command not found$/,
  'typed-spring-analysis': /^Failed to configure a DataSource/,
  'typed-spring-cause': /password authentication failed for user "app"$/,
  'typed-uvicorn': /Name or service not known$/,
  'typed-yarn': /^Error: REGION is not set$/,
  'typed-zap': /^cannot migrate: relation "users" already exists$/,
}

/** A line has its own time if it begins with one, and else that of the end. */
function readCrash(file) {
  const lines = readFileSync(new URL(file, FOLDER), 'utf8').split('\n')
  const times = lines.map(line => Date.parse(`${/^\d{4}-\d\d-\d\d[T ][\d:]{8}/.exec(line)?.[0]}Z`))
  const end = times.findLast(Number.isFinite) ?? START
  return lines.map((line, index) => [((times[index] || end) - end) / 1000, line])
}

describe('the quote names the cause of a crash', () => {
  for (const file of readdirSync(FOLDER))
    test(file, () => assert.match(quote(readCrash(file), 0), CAUSES[file.replace('.txt', '')]))
})

describe('a harmless line is never quoted, and hides no error', () => {
  for (const line of [
    'GET /static/error.css 200 3ms',
    '10.0.0.2 - - [09/Jan/2027:09:59:00 +0000] "GET /missing HTTP/1.1" 404 Not Found',
    'level=info msg="starting" log_level=error',
    'starting with log_level=error',
    'import done: rows=120 errors=0',
    'check: 0 errors, 0 failed',
    '0 errors',
    'finished without errors',
    'skipped 3 invalid rows, missing=0',
    'deleted the expired sessions',
    'version: unknown',
    '/app/a.py:3: UserWarning: the font was not found',
    'failed: 0, error: none',
    'writing to /var/log/app/error.log',
    'loaded the error pages',
    'strict error checks enabled',
    '.env not found, using defaults',
    'WARNING: connection refused, trying again',
    'Warning: cannot read /etc/app.conf',
    '2027-01-09 10:00:00.120 GMT [7] LOG:  could not open file "x": No such file or directory',
    '[2027-01-09 10:00:00] production.INFO: cache key not found',
    '[Sat Jan 09 10:00:00.1 2027] [core:notice] [pid 1] no such module',
    'I0109 10:00:00.123456       1 main.go:31] lease not found',
    '2027-01-09 10:00:00.481204 I | main: Git SHA: Not provided',
    '2027-01-09T10:00:00Z W! no such file',
    '{"level":"warn","msg":"retry","error":"connection refused"}',
    '{"level":40,"msg":"no such user"}',
    '{"msg":"done","error":null}',
    '    at onError (/app/errors.js:1:7)',
    '#3 /app/a.php(1): failed()',
    "  code: 'ECONNREFUSED',",
    '    raise ValueError("REGION is not set")',
    '  --strict   exit if the file is not found',
    '(Background on this error at: https://example.com/e/21)',
    'Shutting down',
  ])
    test(line, () => {
      assert.equal(quote([line]), '')
      assert.equal(quote(['ERROR the cause', line]), 'ERROR the cause')
    })
})

describe('the ranking', () => {
  const REFUSED = 'ERROR db: connection refused'
  const BARE = 'open /etc/app.conf: permission denied'
  for (const [name, lines, index] of [
    ['the last reason wins', [REFUSED, 'TypeError: port is no number'], 1],
    ['a reason beats what could not be done', [REFUSED, 'ERROR cannot migrate'], 0],
    ['what could not be done beats another error', ['ERROR cannot migrate', 'ERROR step 3'], 0],
    ['an error beats closing words', ['ERROR step 3', 'FATAL Aborting', 'error Command failed with exit code 1.'], 0],
    ['closing words are better than nothing', ['starts', 'ERROR Aborting'], 1],
    ['a failed start with more words is no closing', ['ERROR step 3', 'ERROR failed to start: odd port'], 1],
    ['an exception with closing words comes last', ['ERROR step 3', 'HaltError: worker failed to boot'], 0],
    ['a line without a level counts before closing words', [BARE, 'ERROR exiting'], 0],
    ['but not before an error', [BARE, 'ERROR step 3'], 1],
    ['and not before a request', [BARE, 'GET / 200 3ms'], -1],
    ['a reason explains the fatal error after it', [REFUSED, 'FATAL no storage'], 0],
    ['but not after ordinary work', [REFUSED, 'INFO order 7 is paid', 'FATAL no storage'], 2],
    ['ordinary work before closing words changes nothing', [REFUSED, 'INFO bye', 'FATAL exiting'], 0],
    ['the message follows its headline', ['Error: no config', 'Caused by:', '    No such file (os error 2)'], 2],
    ['an indented exception counts', ['ERROR step 3', '      System.IO.IOException: odd port'], 1],
    ['the name of an exception is enough', ['starts', 'java.lang.NullPointerException'], 1],
    ['a level can follow its logger', [BARE, 'production.ERROR: step 3'], 1],
    ['a level can follow its program', [BARE, 'psql: error: step 3'], 1],
    ['a level can be one letter', [BARE, 'F0109 10:00:00.123456 1 main.go:31] step 3'], 1],
    ['a structured line with an error needs no level', [BARE, '{"msg":"stop","err":"step 3"}'], 1],
    ['a level is no word of a sentence', ['open log: permission denied'], 0],
    ['an indented detail does not count', ['ERROR step 3', '  Field is required [type=missing]'], 0],
    ['a line with a level is no message of a headline', ['ERROR cannot migrate', 'ERROR in:', 'ERROR step 3'], 0],
    ['only a fatal error ends the search', [REFUSED, 'INFO order 7 is paid', 'ERROR step 3'], 0],
    ['a frame is no fatal error', [REFUSED, 'INFO order 7 is paid', '  at FATAL (a.js:1)'], 0],
    ['a real start error', ['exec /bin/app: no such file or directory'], 0],
  ])
    test(name, () => assert.equal(quote(lines), parseLogMessage(lines[index] ?? '').text))

  test('takes only the last 30 s of the log', () => {
    const quoteAfter = seconds => quote([[0, REFUSED], '', [seconds, 'bye']], seconds)
    assert.deepEqual([quoteAfter(30), quoteAfter(31)], [REFUSED, ''])
  })

  test('takes only a last error from a program that was silent before its end', () => {
    assert.deepEqual([quote([REFUSED, 'bye'], 30), quote([REFUSED, 'bye'], 31)], [REFUSED, ''])
    assert.deepEqual([quote([BARE], 31), quote([BARE, 'ERROR step 3'], 3600)], ['', 'ERROR step 3'])
  })
})

describe('a quote has no time and no IDs', () => {
  for (const [line, text] of [
    ['2027-01-09 14:04:49.540 GMT [27087] FATAL: x', 'FATAL: x'],
    ['2027-01-09 14:04:49.540 CEST [27087] FATAL: x', 'FATAL: x'],
    ['2027-01-09 14:04:49 CRIT x', 'CRIT x'],
    ['[2027-01-09 14:03:36 +0000] [19251] [ERROR] x', '[ERROR] x'],
    ['26631:M 09 Jan 2027 14:04:44.984 # x', 'x'],
    ['[Sat Jan 09 10:00:00.1 2027] [core:error] [pid 1:tid 2] x', '[core:error] x'],
    ['the lock of 10:00:00 is stale', 'the lock of 10:00:00 is stale'],
    ['404 Not Found', '404 Not Found'],
    ['10:00:00 ', '10:00:00'],
    ['{"level":"error","msg":"a \\"b\\"","err":"cut off', 'a "b": cut off'],
    ['level=error msg=stop err=EOF', 'stop: EOF'],
  ])
    test(line, () => assert.equal(parseLogMessage(line).text, text))
})
