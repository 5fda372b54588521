import assert from 'node:assert/strict'
import { test } from 'node:test'
import { textWidth } from '../../../../source/basics/cells.ts'
import { formatPage } from '../../../../source/cli/commands/manual/format-page.ts'
import { findAll, readBlocks } from '../../../docs/markdown.ts'
import { MANUAL } from '../../../docs/pages.ts'
import { readText } from '../../../helpers/project-files.ts'

const format = (markdown: string, columns = 80, terminal = {}) =>
  formatPage(markdown, columns, { depth: 1, charset: 'unicode', ...terminal }).trimEnd()

test('syntax is hidden, but keys and the targets of links remain', () => {
  const table = [
    ['# Title\n## Part', 'Title\n━━━━━\n\nPart\n────'],
    ['Press `d`\n**twice**, a \\* <b> & "c"', 'Press `d` twice, a * <b> & "c"'],
    ['[masking](security.md#masking)', 'masking [security/masking]'],
    ['[alerts](scripts.md)', 'alerts [scripts]'],
    ['[Security](security.md#files), [below](#files)', 'Security, below'],
    ['[VHS](https://example.com/vhs.md)', 'VHS (https://example.com/vhs.md)'],
    ['<https://example.com>', 'https://example.com'],
    ['![A drain\nof w1](../demos/drain.svg)', 'Picture: A drain of w1'],
    ['one\n\n<!-- note -->\n\ntwo', 'one\n\ntwo'],
  ]
  for (const [markdown, shown] of table) assert.equal(format(markdown), shown)
})

test('text is wrapped at spaces, and code blocks are not wrapped', () => {
  const table = [
    ['Then press `d`, twice', 'Then press\n`d`, twice'],
    ['- drain the first node\n  - wait', '- drain the\n  first node\n  - wait'],
    ['2. drain the node\n\n3. wait', '2. drain the\n   node\n\n3. wait'],
    ['> drain the first node', '│ drain the\n│ first node'],
    ['```sh\ndocker  node ls *a*\n```', '  docker  node ls *a*'],
    ['```keys\nd y\n```\n```screen\nw1  Drain\n```', '  d y\n\n  │ w1  Drain'],
  ]
  for (const [markdown, shown] of table) assert.equal(format(markdown, 14), shown)
})

test('a table is aligned, then wrapped, then stacked', () => {
  const table = '| key | job |\n| - | - |\n| `d` | drain the first node |\n| `\\|` | |'
  assert.equal(format(table, 25), 'key  job\n---  --------------------\n`d`  drain the first node\n`|`')
  assert.equal(format(table, 17), 'key  job\n---  ------------\n`d`  drain the\n     first node\n`|`')
  assert.equal(format(table, 16), 'key: `d`\njob: drain the\nfirst node\n\nkey: `|`')
})

test('rows are separated if the first column is wrapped', () => {
  const table = '| job | key |\n| - | - |\n| drain the first node | d |\n| scale | s |'
  assert.deepEqual(format(table, 17).split('\n').slice(2), ['drain the     d', 'first node', '', 'scale         s'])
})

test('a colour replaces the backticks', () => {
  assert.equal(format('Press `d`.', 80, { depth: 256 }), 'Press \x1b[94md\x1b[39m.')
})

test('in ASCII, symbols are those of the dashboard', () => {
  assert.equal(format('★ ● ━◆ → …', 80, { charset: 'ascii' }), '@ * => -> ...')
})

const HIDDEN = /<!--.*?-->|\]\([^)]*\)|```[^\n]*/gs
const groupWords = (text: string) => Map.groupBy(findAll(text, /(\p{L}+)/gu), word => word)

for (const columns of [60, 80, 120]) {
  test(`every page fits into ${columns} columns, with all its words and without syntax`, () => {
    for (const page of MANUAL) {
      const markdown = readText(page)
      const shown = format(markdown, columns)
      const code = new Set(readBlocks(markdown).flatMap(({ text }) => text.split('\n').map(line => line.trim())))
      for (const line of shown.split('\n').filter(line => !code.has(line.replace(/^ +│/, '').trim())))
        assert.ok(textWidth(line) <= columns && !/\]\(|<!--|```/.test(line), `${page}: ${line}`)
      const words = groupWords(shown)
      for (const [word, { length }] of groupWords(markdown.replace(HIDDEN, ' ')))
        assert.ok((words.get(word)?.length ?? 0) >= length, `${page}: ${word}`)
    }
  })
}

test('every symbol of the pages has a form in ASCII', () => {
  for (const symbol of new Set(findAll(MANUAL.map(readText).join(''), /(\P{ASCII})/gu)))
    assert.doesNotMatch(format(symbol, 80, { charset: 'ascii' }), /\\[ux]/, symbol)
})
