import assert from 'node:assert/strict'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, before, describe, test } from 'node:test'
import { pathToFileURL } from 'node:url'
import { textWidth } from '../../../source/basics/cells.ts'
import { formatCast } from '../../../source/demo/cast/cast.ts'
import { createHeadlessScreen } from '../../../source/demo/cast/headless-screen.ts'
import { oddCast } from '../../helpers/builders/cast.ts'
import { openTerminal } from '../../helpers/terminal/terminal.ts'
import { runInPage } from './chromium.ts'
import { playersObstacle } from './players-obstacle.ts'
import { renderMedia } from './tapes.ts'

const PLAYER = join(import.meta.dirname, '../../../node_modules/asciinema-player/dist/bundle')

for (const [what, textOf] of [
  ['a recording of odd signs', async () => (await Array.fromAsync(formatCast(oddCast()))).join('')],
  ['a demo', async () => (await renderMedia('failed-update.tape', ['demo.cast']))[0]?.content ?? ''],
] as const) {
  describe(`${what}, as a file`, { skip: playersObstacle() ?? false }, () => {
    const directory = mkdtempSync(join(tmpdir(), 'players-'))
    const file = join(directory, 'demo.cast')
    let recording: Recording

    before(async () => {
      writeFileSync(file, await textOf())
      recording = await readCast(file)
    })
    after(() => rmSync(directory, { recursive: true }))

    test('is printed by asciinema as it was written', async () => {
      const printed = join(directory, 'printed')
      const terminal = openTerminal({ command: ['sh', '-c', `asciinema cat ${file} >${printed}`], ...recording.size })
      assert.equal((await terminal.exited).exitCode, 0, terminal.screen())
      assert.equal(readFileSync(printed, 'utf8'), recording.output)
    })

    test('is played by asciinema to the same last screen', async () => {
      const terminal = openTerminal({ command: ['asciinema', 'play', '--speed', '1000', file], ...recording.size })
      assert.equal((await terminal.exited).exitCode, 0, terminal.screen())
      assert.equal(terminal.screen(), recording.last)
    })

    test('is played by the asciinema player to the same last screen', async () => {
      const rows = (await runInPage({
        script: join(import.meta.dirname, 'play-cast.js'),
        given: { text: readFileSync(file, 'utf8'), seconds: 60 },
        head: `<script src="${pathToFileURL(join(PLAYER, 'asciinema-player.min.js')).href}"></script>`,
      })) as readonly (readonly Piece[])[]
      assert.deepEqual(
        rows.map(textOfPieces).join('\n').trimEnd(),
        recording.last.replace(DRAWN_BY_THE_PLAYER, ' ').replace(/ +$/gm, ''),
      )
      for (const pieces of rows) for (const piece of pieces) assert.equal(piece.column, widthBefore(piece, pieces))
    })
  })
}

/** `size`: that of the largest terminal in it. */
type Recording = { readonly output: string; readonly last: string; readonly size: { columns: number; rows: number } }

/** What the file itself says, and what a terminal makes of that. */
async function readCast(file: string): Promise<Recording> {
  const [header = '', ...lines] = readFileSync(file, 'utf8').trimEnd().split('\n')
  const size = { columns: JSON.parse(header).width as number, rows: JSON.parse(header).height as number }
  const screen = createHeadlessScreen(size.columns, size.rows)
  let output = ''
  for (const [, code, data] of lines.map(line => JSON.parse(line) as [number, string, string])) {
    if (code === 'o') {
      output += data
      await screen.write(data)
    }
    if (code === 'r') {
      const [columns = 0, rows = 0] = data.split('x').map(Number)
      screen.resize(columns, rows)
      size.columns = Math.max(size.columns, columns)
      size.rows = Math.max(size.rows, rows)
    }
  }
  return { output, last: screen.text(), size }
}

/** On a canvas behind the text, which has blanks in their place. Source: its `drawBlockGlyph`. */
const DRAWN_BY_THE_PLAYER = /[\u2503\u2579\u257b\u2580-\u25a0]/g

type Piece = { readonly column: number; readonly text: string }

const textOfPieces = (pieces: readonly Piece[]): string =>
  pieces
    .map(({ text }) => text)
    .join('')
    .trimEnd()

const widthBefore = (piece: Piece, pieces: readonly Piece[]): number =>
  textWidth(
    pieces
      .slice(0, pieces.indexOf(piece))
      .map(({ text }) => text)
      .join(''),
  )
