import assert from 'node:assert/strict'
import { test } from 'node:test'
import { render } from 'ink-testing-library'
import { Dashboard } from '../../source/dashboard/app.tsx'
import { wellReading } from '../helpers/builders/cluster.ts'
import { type App, appWith } from '../helpers/dashboard/app.ts'

function linesOf(app: App, columns = 70, rows = 20): readonly string[] {
  const { state } = app.happen({ kind: 'resized', columns, rows })
  const { lastFrame, unmount } = render(<Dashboard state={state} />)
  const lines = lastFrame()?.split('\n') ?? []
  unmount()
  return lines
}

test('the frame has the header, the screen, the event strip and the key bar', () => {
  const lines = linesOf(appWith(wellReading))
  assert.equal(lines.length, 20)
  assert.match(
    lines.join('\n'),
    /^ \[1:Overview\] .* test .* live\n┌─ Problems[\s\S]*┘\n No new events\n d drain .* \? help$/,
  )
})

test('a problem of the connection takes a row from the screen', () => {
  const lines = linesOf(appWith(wellReading).press('2').refuse(2))
  assert.equal(lines.length, 20)
  assert.match(lines[1] ?? '', /^ ▲ Data is 2 s old/)
})

test('the overview has a problem of the connection among its problems, unless the help covers them', () => {
  const app = appWith(wellReading).refuse(2)
  assert.match(linesOf(app).slice(1, 4).join('\n'), /^┌─ Problems .*\n│ +▲ managers .*\n│ +▲ Data is 2 s old/)
  assert.match(linesOf(app.press('?'))[1] ?? '', /^ ▲ Data is 2 s old/)
})

test('the help replaces the screen, and a prompt the key bar', () => {
  const frame = linesOf(appWith(wellReading).type('?/')).join('\n')
  assert.match(frame, /┏━ Help[\s\S]*\n \/▏ .*$/)
  assert.doesNotMatch(frame, /Nodes 5/)
})

test('a terminal that is too small shows the required size, in the rows that it has', () => {
  assert.deepEqual(linesOf(appWith(wellReading), 20, 5), [
    'The terminal is too…',
    'it has 20x5,',
    'swarmtop needs 60x16',
    'q quits. Try:',
    'swarmtop status',
  ])
  assert.deepEqual(linesOf(appWith(wellReading), 20, 2), ['The terminal is too…', 'it has 20x2,'])
})
