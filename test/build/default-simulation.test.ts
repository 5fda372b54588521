import assert from 'node:assert/strict'
import { test } from 'node:test'
import { addDefaultSimulation } from '../../source/build/default-simulation.ts'
import { readCommandLine } from '../../source/cli/parser/command-line.ts'

const wordsOf = (line: string) => line.split(' ').filter(Boolean)

for (const line of [
  '',
  '--read-only --seed 7',
  'lost-leader',
  'status --json',
  'export --output now.jsonl',
  'plan -- docker --context prod service ls',
]) {
  test(`npm start -- ${line} uses the simulator`, () => {
    assert.deepEqual(addDefaultSimulation(wordsOf(line)), ['--simulate', ...wordsOf(line)])
  })
}

for (const line of [
  '--host ssh://ops@m1',
  '--host=ssh://ops@m1',
  '-Hssh://ops@m1',
  '--host',
  'status --context prod',
  '-c prod',
  '--simulate lost-leader',
  'replay night.jsonl',
  'export night.jsonl --output copy.jsonl',
  'simulate --listen ./swarm',
  '--hots ssh://ops@m1',
]) {
  test(`npm start -- ${line} keeps its arguments`, () => {
    assert.deepEqual(addDefaultSimulation(wordsOf(line)), wordsOf(line))
  })
}

test('--simulate with --host is an error, also after npm start', () => {
  assert.equal(readCommandLine(addDefaultSimulation(wordsOf('--simulate --host ssh://ops@m1')), {}).kind, 'usage')
})
