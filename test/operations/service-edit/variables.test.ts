import assert from 'node:assert/strict'
import { test } from 'node:test'
import { maskVariableFlags } from '../../../source/operations/service-edit/update-arguments.ts'
import { parseEnvFile, parseTypedVariables } from '../../../source/operations/service-edit/variables.ts'
import { hasSecretPart } from '../../../source/swarm/masking/mask-text.ts'

const NEEDS_QUOTES = 'needs NAME=VALUE in each word here: put quotes around a whole value with spaces'
const toResult = parsed => (parsed.ok ? Object.fromEntries(parsed.value.changes ?? parsed.value) : parsed.error)

for (const [text, expected] of [
  ['A=1 cluster.name=shop OLD-', { A: '1', 'cluster.name': 'shop', OLD: null }],
  [`A="x y" 'B=z -w'`, { A: 'x y', B: 'z -w' }],
  ['JAVA_OPTS=-Xmx1g -Dfoo=bar ', { JAVA_OPTS: '-Xmx1g -Dfoo=bar' }],
  ['CRON=0  3 * * *', { CRON: '0  3 * * *' }],
  ['JSON={"a": "b"}', { JSON: '{"a": "b"}' }],
  ['A=1 2FA=on', { A: '1', '2FA': 'on' }],
  ['A=1 OPTS=-Xmx1g -Dfoo=bar', NEEDS_QUOTES],
  ['A="x y" TZ', NEEDS_QUOTES],
  ['URL: https://h/?a=1', 'needs NAME=VALUE, or a part of a name to find'],
] as const) {
  test(`the typed line ${text}`, () => assert.deepEqual(toResult(parseTypedVariables(text)), expected))
}

for (const [text, expected] of [
  ['# A=0\n\n  #OLD=x\nA=1 B=2\nexport C = 3 # why\nD=a#b\nE=\nF=$A', { A: '1 B=2', C: '3', D: 'a#b', E: '', F: '$A' }],
  [`A="x # y" # z\nB='a\\n\nb'\nC="\\"q\\"\\n"`, { A: 'x # y', B: 'a\\n\nb', C: '"q"\n' }],
  ['A=1\nB="open\nC=3', 'Nothing was pasted: line 2 needs its closing quote at the end'],
  ['A=1\n\nHOME', 'Nothing was pasted: line 3 is not NAME=VALUE'],
  ['#OLD=x', 'Nothing was pasted: the text has no variables'],
] as const) {
  test(`the file ${JSON.stringify(text)}`, () => assert.deepEqual(toResult(parseEnvFile(text)), expected))
}

test('the history of :update keeps everything but the values of variables', () => {
  assert.equal(
    maskVariableFlags(`api --env-add "A=x y" --label-add a=b --env-rm OLD --env-add=B='open x`),
    'api --env-add A=••• --label-add a=b --env-rm OLD --env-add=B=•••',
  )
})

test('a password is recognised by its name or its form', () => {
  const harmless = {
    DEBUG: '1',
    JAVA_OPTS: '-Xmx1g -Dfoo=bar',
    DB_PASSWORD_FILE: '/run/secrets/db',
    URL: 'redis://redis:6379/1',
  }
  const secret = { DB_PASS: 'x', URL: 'redis://:x@redis', JAVA_OPTS: '-Xmx1g -Ddb.password=x', SALT: 'aB3dE9fG1hJ4' }
  assert.deepEqual(
    Object.entries(harmless).filter(variable => hasSecretPart(...variable)),
    [],
  )
  assert.deepEqual(
    Object.entries(secret).filter(variable => !hasSecretPart(...variable)),
    [],
  )
})

test('a file reports the values that differ from the text after their equals sign', () => {
  const { value } = parseEnvFile(`CUT=secret #1\nKEPT=a#b c\nQUOTED="x"\nSPACE=x \nEMPTY=\nTWICE='a'\nTWICE=b\n`)
  assert.deepEqual(value.alteredNames, ['CUT', 'QUOTED', 'SPACE'])
})
