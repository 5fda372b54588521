import assert from 'node:assert/strict'
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { before, describe, test } from 'node:test'
import { playCast, type ScreenFrame } from '../../../source/demo/cast/play-cast.ts'
import { castToSvg } from '../../../source/demo/svg/cast-to-svg.ts'
import { drawCharacter } from '../../../source/demo/svg/draw-character.ts'
import { oddCast } from '../../helpers/builders/cast.ts'
import { runInPage } from './chromium.ts'
import { playersObstacle } from './players-obstacle.ts'

const ROOT = join(import.meta.dirname, '../../..')
const MOMENTS = [0, 1000, 2500, 3500]

describe('a picture of a recording, in Chromium', { skip: playersObstacle() ?? false }, () => {
  const cast = oddCast()
  const demos = globSync('media/demos/*.svg', { cwd: ROOT }).toSorted()
  let page: Picture
  let media: readonly Picture[]

  before(async () => {
    const pictures = [
      { svg: await castToSvg(cast), moments: MOMENTS },
      ...demos.map(file => ({ svg: readFileSync(join(ROOT, file), 'utf8'), moments: [] })),
    ]
    const read = await runInPage({ script: join(import.meta.dirname, 'read-svg.js'), given: pictures })
    const [first, ...others] = read as readonly Picture[]
    page = first ?? assert.fail('the page told of no picture')
    media = others
    assert.equal(page.problem, null)
  })

  test('shows at each moment what the terminal showed, letter by letter and each in its column', async () => {
    const frames = await Array.fromAsync(playCast(cast))
    for (const [index, moment] of MOMENTS.entries()) {
      const frame = frames.findLast(({ at }) => at <= moment) ?? assert.fail('the recording has no frame')
      const seen = linesOf(lettersOfTexts(page.screens[index] ?? []))
      assert.deepEqual(seen, linesOf(lettersOfFrame(frame)), `after ${moment} ms`)
    }
  })

  test('keeps its columns in a font of any width', () => {
    assert.ok(page.inSerif.length > 10)
    for (const { text, excess, column } of page.inSerif) {
      assert.ok(Math.abs(excess) < 2, `${text} is ${excess} px too wide`)
      assert.ok(Math.abs(column - Math.round(column)) < 0.25, `${text} stands at ${column}`)
    }
  })

  test('is a window on the page that embeds it, with something in it', () => {
    assert.deepEqual([page.width, page.height], [80 * 8 + 24, 10 * 17 + 48])
    assert.ok(page.hasCorners, 'its corners are those of the page')
    assert.ok(page.drawnShare > 0.1 && page.drawnShare < 0.5, `${page.drawnShare} of it is drawn`)
  })

  for (const [index, file] of demos.entries()) {
    test(`${file} is a window with something in it that moves`, () => {
      const { problem, hasCorners, drawnShare, animations } = media[index] ?? assert.fail('the page did not tell of it')
      assert.equal(problem, null)
      assert.ok(hasCorners && drawnShare > 0.1 && drawnShare < 0.5, `${drawnShare} of it is drawn`)
      assert.ok(animations > 5, `${animations} animations`)
    })
  }
})

type Text = { readonly text: string; readonly column: number; readonly row: number; readonly excess: number }

type Picture = {
  /** Why it is no XML or cannot be drawn. */
  readonly problem: string | null
  readonly width: number
  readonly height: number
  readonly hasCorners: boolean
  readonly drawnShare: number
  /** How many. */
  readonly animations: number
  /** For each of the moments. */
  readonly screens: readonly (readonly Text[])[]
  /** At the last of them. */
  readonly inSerif: readonly Text[]
}

type Letter = { readonly letter: string; readonly column: number; readonly row: number }

function lettersOfTexts(texts: readonly Text[]): readonly Letter[] {
  return texts.flatMap(({ text, column, row }) =>
    Array.from(new Intl.Segmenter().segment(text), ({ segment }, index) => ({
      letter: segment,
      column: Math.round(column) + index,
      row,
    })),
  )
}

/** Of what the terminal shows, all but what is drawn without letters. */
function lettersOfFrame({ rows }: ScreenFrame): readonly Letter[] {
  return rows.flatMap((cells, row) =>
    cells.flatMap(({ text }, column) => (drawCharacter(text) === null ? [{ letter: text, column, row }] : [])),
  )
}

/** Rows of text, for a difference that can be read. */
function linesOf(letters: readonly Letter[]): readonly string[] {
  const grid = Array.from({ length: 10 }, () => Array<string>(80).fill(' '))
  for (const { letter, column, row } of letters) grid[row]?.splice(column, 1, letter || ' ')
  return grid.map(cells => cells.join('').trimEnd())
}
