import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Log, type ShownLogLine } from '../../../../source/dashboard/components/log/log.tsx'
import { PLAIN } from '../../../../source/text/theme/theme.ts'
import { renderLines } from '../../../helpers/rendering/render-component.tsx'

const line = (text: string, fields: Partial<ShownLogLine> = {}): ShownLogLine => ({
  time: '',
  writer: '',
  writerLook: PLAIN,
  text,
  isError: false,
  isCurrentHit: false,
  ...fields,
})

test('a line has its time, its writer and the sign of its stream', () => {
  const lines = [
    line('GET /cart 200', { time: '12:03:11.042', writer: 'api.3@w1' }),
    line('timed out', { time: '12:03:12.007', writer: 'api.10@w2', isError: true }),
  ]
  assert.deepEqual(renderLines(<Log lines={lines} height={2} />), [
    ' 12:03:11.042 api.3@w1  | GET /cart 200',
    ' 12:03:12.007 api.10@w2 ! timed out',
  ])
})

test('without writers, only errors and the current hit have a sign', () => {
  const lines = [line('started'), line('timed out', { isError: true }), line('ready', { isCurrentHit: true })]
  assert.deepEqual(renderLines(<Log lines={lines} height={3} />), ['   started', ' ! timed out', '›  ready'])
})

test('the column of writers has room for writers that are scrolled away', () => {
  const log = <Log lines={[line('ready', { writer: 'api.1' })]} height={1} writers={['api.1', 'api.100']} />
  assert.deepEqual(renderLines(log), [' api.1   | ready'])
})

test('a writer takes at most 30% of the width', () => {
  const log = <Log lines={[line('ready', { writer: 'shop_api.1@w' })]} height={1} writers={['shop_api.1@w']} />
  assert.deepEqual(renderLines(log, { columns: 40 }), [' shop_api.1@w | ready'])
  assert.deepEqual(renderLines(log, { columns: 39 }), [' sh…_api.1@w | ready'])
})

test('a long line is cut, or wrapped below its text', () => {
  const lines = [line('0123456789')]
  assert.deepEqual(renderLines(<Log lines={lines} height={3} />, { columns: 13 }), ['   0123456789'])
  assert.deepEqual(renderLines(<Log lines={lines} height={3} />, { columns: 12 }), ['   01234567…'])
  assert.deepEqual(renderLines(<Log lines={lines} height={3} isWrapped />, { columns: 12 }), ['   012345678', '   9'])
})

test('wrapped lines that do not fit lose their last rows, or their first rows while following', () => {
  const props = { lines: [line('aaaabbbb'), line('cccc')], height: 2, isWrapped: true }
  assert.deepEqual(renderLines(<Log {...props} />, { columns: 7 }), ['   aaaa', '   bbbb'])
  assert.deepEqual(renderLines(<Log {...props} isFollowing />, { columns: 7 }), ['   bbbb', '   cccc'])
})

test('tab stops count from the start of the text, without colour sequences', () => {
  const lines = [line('GET\t/cart'), line('\u001b[31mDELETE\u001b[0m\t/cart')]
  assert.deepEqual(renderLines(<Log lines={lines} height={2} />), ['   GET     /cart', '   DELETE  /cart'])
})
