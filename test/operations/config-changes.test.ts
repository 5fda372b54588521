import assert from 'node:assert/strict'
import { test } from 'node:test'
import { explainConfigChanges } from '../../source/operations/secrets/config-changes.ts'
import { toSecretContent } from '../../source/operations/secrets/create-secret.ts'

const compare = (before, after) =>
  explainConfigChanges(toSecretContent(before), toSecretContent(after)).map(({ text }) => text)

const KEY = body => `-----BEGIN PRIVATE KEY-----\n${body}\n-----END PRIVATE KEY-----\n`

for (const [name, before, after, lines] of [
  ['the same text', 'a\n', 'a\n', []],
  ['an added and a removed line', 'a\nb\nc\n', 'x\na\nc\n', ['+ 1  x', '- 2  b']],
  ['another indentation', 'a:\n  b: 1', 'a:\n\t\tb: 1', ['- 2    b: 1', '+ 2      b: 1']],
  ['a file from Windows', 'a\nb\n', '\ufeffa\r\nc\r\n', ['- 2  b', '+ 2  c']],
  ['other line ends', 'a\nb\n', 'a\r\nb', ['  Only line ends or the encoding change']],
  ['binary content', 'a', 'a\0', []],
  ['a long text', 'a', 'b\n'.repeat(500), ['  More than 400 lines change']],
  ['a private key', KEY('one'), KEY('two'), ['- 2  •••', '+ 2  •••']],
  ['a password below its name', 'password: |\n  a\n  one', 'password: |\n  a\n  two', ['- 3    •••', '+ 3    •••']],
  ['a setting below such a name', 'secret:\n  size: 1', 'secret:\n  size: 2', ['- 2    size: 1', '+ 2    size: 2']],
])
  test(`the changed lines for ${name}`, () => assert.deepEqual(compare(before, after), lines))

for (const [line, shown = line] of [
  ['requirepass hunter', 'requirepass •••'],
  ['user admin insecure-password hunter', 'user admin insecure-password •••'],
  ['stats auth admin:hunter', 'stats auth •••'],
  ["define('DB_PASSWORD', 'hunter');", "define('DB_PASSWORD', '•••');"],
  ["$db['password'] = 'hunter';", "$db['password'] = '•••';"],
  ['password: correct horse', 'password: •••'],
  ['rootpw hunter', 'rootpw •••'],
  ['secret_key_base: abcdef', 'secret_key_base: •••'],
  ['user default on >hunter', 'user default on >•••'],
  ['fastcgi_pass app:9000;'],
  ['url: postgres://shop:hunter@db/shop', 'url: postgres://shop:•••@db/shop'],
  ['"token": "hunter",', '"token": "•••",'],
  ['proxy_pass http://api:80;'],
  ['ssl_certificate_key /run/secrets/site_key;'],
  ['server_tokens off;'],
  ['secret /run/secrets/session;'],
])
  test(`${line} is shown as ${shown}`, () => assert.deepEqual(compare('#', `#\n${line}`), [`+ 2  ${shown}`]))
