import assert from 'node:assert/strict'
import { test } from 'node:test'
import { readContainerEnd } from '../../source/engine/nodes/read-container-ends.ts'

const failed = Output => ({ ExitCode: 127, Output })
const checkOf = (FailingStreak, Log, Retries) =>
  readContainerEnd({
    State: { Health: { Status: 'unhealthy', FailingStreak, Log } },
    Config: { Healthcheck: { Retries } },
  }).failedCheck

test('a check that the stop has interrupted does not hide the output of the one before', () => {
  const log = [failed('old\n'), failed('old\n'), failed('/bin/sh: curl: not found\n'), { ExitCode: 137, Output: '' }]
  assert.deepEqual(checkOf(4, log), { exitCode: 127, lines: ['/bin/sh: curl: not found'] })
})

test('a stopped container is unhealthy only after as many failed checks as its retries', () => {
  assert.equal(checkOf(2, [failed('a'), failed('b')]), null)
  assert.deepEqual(checkOf(2, [{ ExitCode: 0, Output: 'ok' }, failed(''), failed('')], 2), { exitCode: 127, lines: [] })
})

test('an answer without these fields shows nothing', () => {
  for (const answer of [{}, { State: null, Config: null }, { State: { Health: { FailingStreak: 9, Log: null } } }])
    assert.deepEqual(readContainerEnd(answer), { isOutOfMemory: false, failedCheck: null })
})

test('the output of a check has no value of a variable', () => {
  const Health = { FailingStreak: 3, Log: [failed('no answer from a-long-plain-value')] }
  const { failedCheck } = readContainerEnd({ State: { Health }, Config: { Env: ['DSN=a-long-plain-value'] } })
  assert.deepEqual(failedCheck.lines, ['no answer from •••'])
})

test('the output of a check keeps a host, and has no part of a password, also from the check itself', () => {
  const Health = {
    FailingStreak: 3,
    Log: [failed('postgres.internal.example rejects zq04horse9... and zq05horse9...')],
  }
  const Env = ['DB_HOST=postgres.internal.example', 'DB_PASSWORD=zq04horse9longer']
  const Healthcheck = { Test: ['CMD-SHELL', 'redis-cli -a zq05horse9longer ping'] }
  const { failedCheck } = readContainerEnd({ State: { Health }, Config: { Env, Healthcheck } })
  assert.deepEqual(failedCheck.lines, ['postgres.internal.example rejects •••... and •••...'])
})
