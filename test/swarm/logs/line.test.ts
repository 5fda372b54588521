import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createLineReader, createPartJoiner } from '../../../source/swarm/logs/line.ts'
import { logLine } from '../../helpers/builders/log-lines.ts'

const DETAILS = 'com.docker.swarm.node.id=n1,com.docker.swarm.service.id=s1,com.docker.swarm.task.id=t1'
const ORIGIN = { serviceId: 's1', taskId: 't1', nodeId: 'n1' }
const UNKNOWN_ORIGIN = { serviceId: '', taskId: '', nodeId: '' }
const TIME = '2026-11-21T01:42:40.578043887Z'

const cases = [
  { line: `${TIME} ${DETAILS} out 1795225360`, time: TIME, origin: ORIGIN, text: 'out 1795225360' },
  { line: `${TIME} ${DETAILS} `, time: TIME, origin: ORIGIN, text: '' },
  { line: `${TIME} ${DETAILS}`, time: TIME, origin: ORIGIN, text: '' },
  { line: `${TIME} ${DETAILS}   indented`, time: TIME, origin: ORIGIN, text: '  indented' },
  { line: `${TIME} color=blue%20%3D,${DETAILS} x`, time: TIME, origin: ORIGIN, text: 'x' },
  {
    line: `${TIME} a=%zz,com.docker.swarm.task.id=t%31 x`,
    time: TIME,
    origin: { ...UNKNOWN_ORIGIN, taskId: 't1' },
    text: 'x',
  },
  { line: `2026-11-21T01:42:40.5Z ${DETAILS} x`, time: '2026-11-21T01:42:40.500000000Z', origin: ORIGIN, text: 'x' },
  { line: `2026-11-21T01:42:40Z ${DETAILS} x`, time: '2026-11-21T01:42:40.000000000Z', origin: ORIGIN, text: 'x' },
  { line: `${TIME} no details`, time: TIME, origin: UNKNOWN_ORIGIN, text: 'no details' },
  { line: 'no time', time: '', origin: UNKNOWN_ORIGIN, text: 'no time' },
  { line: '', time: '', origin: UNKNOWN_ORIGIN, text: '' },
  { line: '2026-99 looks like one', time: '', origin: UNKNOWN_ORIGIN, text: '2026-99 looks like one' },
  { line: '2026-13-01T00:00:00Z x', time: '', origin: UNKNOWN_ORIGIN, text: '2026-13-01T00:00:00Z x' },
  { line: '9999-99-99T99:99:99.9Z x', time: '', origin: UNKNOWN_ORIGIN, text: '9999-99-99T99:99:99.9Z x' },
] as const

for (const { line, ...expected } of cases) {
  test(`parses ${JSON.stringify(line.replace(DETAILS, '…'))}`, () => {
    assert.deepEqual(createLineReader()(line), expected)
  })
}

test('Lines of one task share their origin object', () => {
  const read = createLineReader()
  assert.equal(read(`${TIME} ${DETAILS} one`).origin, read(`${TIME} ${DETAILS} two`).origin)
})

const part = (text: string, words: Parameters<typeof logLine>[1] = {}) => ({ ...logLine(text, words), isWhole: false })
const end = (text: string, words: Parameters<typeof logLine>[1] = {}) => ({ ...logLine(text, words), isWhole: true })

test('Joins the parts of a line and keeps the time of the first part', () => {
  const join = createPartJoiner()
  assert.equal(join(part('one, ', { atMs: 1 })), null)
  assert.equal(join(part('two, ', { atMs: 2 })), null)
  assert.deepEqual(join(end('three', { atMs: 3 })), logLine('one, two, three', { atMs: 1 }))
  assert.deepEqual(join(end('next')), logLine('next'))
})

test('Lines of other tasks and of the other stream can arrive in between', () => {
  const join = createPartJoiner()
  join(part('a'))
  assert.deepEqual(join(end('x', { task: 'other' })), logLine('x', { task: 'other' }))
  assert.deepEqual(join(end('y', { isError: true })), logLine('y', { isError: true }))
  assert.deepEqual(join(end('b')), logLine('ab'))
})

test('A line without an end is split at 64 KiB', () => {
  const join = createPartJoiner()
  const lengths = Array.from({ length: 9 }, () => join(part('x'.repeat(16_384)))?.text.length ?? null)
  assert.deepEqual(lengths, [null, null, null, 65_536, null, null, null, 65_536, null])
})

test('Parts of many tasks are held only up to 1 MiB together', () => {
  const join = createPartJoiner()
  const part = (task: number, isWhole = false) =>
    join({ ...logLine('x'.repeat(16_384)), origin: { ...ORIGIN, taskId: `t${task}` }, isWhole })
  assert.equal(
    Array.from({ length: 70 }, (_, task) => part(task)).findIndex(line => line !== null),
    64,
  )
  assert.equal(part(0, true)?.text.length, 32_768)
  assert.equal(part(0), null)
})

test('Long details are neither kept in the origin of a line nor cached without a limit', () => {
  const read = createLineReader()
  const originOf = (task: number) =>
    read(`${TIME} com.docker.swarm.task.id=${String(task).padEnd(60_000, 'x')} a`).origin
  const first = originOf(0)
  assert.equal(first.taskId.length, 64)
  assert.equal(originOf(0), first)
  for (let task = 1; task < 20; task += 1) originOf(task)
  assert.notEqual(originOf(0), first)
})
