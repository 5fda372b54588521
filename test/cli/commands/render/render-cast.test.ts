import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { writeFile } from 'node:fs/promises'
import { describe, test } from 'node:test'
import { readCast } from '../../../../source/demo/cast/read-cast.ts'
import { folderWith } from '../../../helpers/builders/recording.ts'
import { renderInMemory, renderOrFail } from '../../../helpers/render-in-memory.ts'
import { colourAt, decodeGif, readGifDelays, readGifSize } from '../../../helpers/rendering/pictures.ts'

const HEADER = { version: 2, width: 30, height: 2 }
const textOf = (...lines) => lines.map(line => `${typeof line === 'string' ? line : JSON.stringify(line)}\n`).join('')
const show = (seconds, text) => [seconds, 'o', `\u001b[H\u001b[K${text}`]
const WORDS = textOf(HEADER, show(0, 'one'), show(2, 'two'), show(4, 'three'), [
  10,
  'o',
  '\u001b[0m\u001b[2;1H\r\n\u001b[?25h',
])

/** Returns the files, the notices or the error, without the folder. */
async function render(t, content, flags = '', outputs = ['a.gif', 'a.txt']) {
  const path = folderWith(t, { 'a.cast': content })
  const rendered = await renderInMemory(path('a.cast'), outputs, [
    '--font-size',
    '14',
    ...flags.split(' ').filter(Boolean),
  ])
  const shorten = text => text.replaceAll(path('a.cast'), 'a.cast')
  if (!rendered.ok) return { error: `${rendered.errorKind}: ${shorten(rendered.text)}` }
  const [first, last] = rendered.files
  return { bytes: first.bytes, text: last?.content, notices: rendered.notices.map(shorten) }
}

describe('the chosen part of a cast', () => {
  const PARTS = [
    ['', [2000, 2000, 6000], 'three'],
    ['--from 1s', [1000, 2000, 6000], 'three'],
    ['--from 2 --to 3.5', [1500], 'two'],
    ['--to 4s', [2000, 2000, 1000], 'three'],
    ['--to 1m', [2000, 2000, 6000], 'three'],
    ['--from 10s', [1000], 'three'],
    ['--speed 4', [500, 500, 1500], 'three'],
    ['--from 1 --to 8 --speed 0.5', [2000, 4000, 8000], 'three'],
    ['--max-pause 2.5', [2000, 2000, 2500], 'three'],
    ['--max-pause 1.5 --speed 2', [1000, 1000, 1500], 'three'],
  ]
  for (const [flags, delays, last] of PARTS) {
    test(`with ${flags || 'no flags'}`, async t => {
      const { bytes, text, notices } = await render(t, WORDS, flags)
      assert.deepEqual([readGifDelays(bytes), text, notices], [delays, `${last}\n`, []])
    })
  }

  test('can be an SVG', async t => {
    const svg = String((await render(t, WORDS, '--from 3s', ['a.svg'])).bytes)
    assert.deepEqual(svg.match(/>(one|two|three)</g), ['>two<', '>three<'])
  })

  test('ends before a damaged line', async t => {
    assert.equal((await render(t, `${WORDS}damaged\n`, '--to 3s')).text, 'two\n')
  })
})

test('the screen is empty until the first output', async t => {
  const late = textOf(HEADER, show(3, 'one'), show(5, 'two'))
  assert.deepEqual(readGifDelays((await render(t, late)).bytes), [3000, 2000, 1000])
  assert.deepEqual(readGifDelays((await render(t, late, '--from 1')).bytes), [2000, 2000, 1000])
  assert.deepEqual(String((await render(t, late, '', ['a.svg'])).bytes).match(/[\d.]+%/g), ['0%', '37.5%', '62.5%'])
})

test('the progress has the time that is read, and then the time that is drawn', async t => {
  const { progress } = await renderOrFail(folderWith(t, { 'a.cast': WORDS })('a.cast'), ['a.png'], ['--speed', '2'])
  for (const text of ['Reading the cast: 4 s', 'Writing a.png: 2 s of 5 s']) assert.ok(progress.has(text), text)
})

describe('the window', () => {
  const CHANGE = [HEADER, show(0, 'one'), [2, 't', 'light']]
  const WINDOWS = [
    ['is light for a light background', [{ ...HEADER, theme: { bg: '#FDF6E3' } }], '#ffffff'],
    [
      'is light in asciicast v3 too',
      [{ version: 3, term: { cols: 30, rows: 2, theme: { bg: '#eeeeee' } } }],
      '#ffffff',
    ],
    ['is dark for a dark background', [{ ...HEADER, theme: { bg: '#212121' } }], '#151a22'],
    ['is dark for a damaged theme', [{ ...HEADER, theme: { bg: 'white' } }], '#151a22'],
    ['follows a change before the chosen part', CHANGE, '#ffffff', '--from 3'],
    ['ignores a change after the chosen part', CHANGE, '#151a22', '--to 1'],
  ]
  for (const [what, lines, colour, flags] of WINDOWS) {
    test(what, async t => {
      const [frame] = decodeGif((await render(t, textOf(...lines, show(4, 'two')), flags)).bytes)
      assert.equal(colourAt(frame, 5, 60), colour)
    })
  }
})

describe('a pause', () => {
  const ticks = Array.from({ length: 20 }, (_, second) =>
    show(second, `Running ${second < 15 ? `${second} s` : '2 min'} ${'━'.repeat(second % 3)}●`),
  )
  const measure = async (t, lines, flags = '--max-pause 2s') =>
    readGifDelays((await render(t, textOf(...lines), flags)).bytes).reduce((one, other) => one + other)

  test('continues while only clocks and lines change', async t => {
    assert.equal(await measure(t, [HEADER, ...ticks]), 3000)
  })

  test('ends with a key or a new word', async t => {
    assert.equal(await measure(t, [HEADER, ...ticks.toSpliced(10, 0, [9.5, 'k', 'down'])]), 5000)
    assert.equal(await measure(t, [HEADER, ...ticks.with(10, show(10, 'Failed'))]), 6000)
  })

  test('is only a time without events for the limit in the header, as in players', async t => {
    const lines = [{ ...HEADER, idle_time_limit: 1.5 }, ...ticks, show(100, 'Failed')]
    assert.equal(await measure(t, lines, ''), 19_000 + 1500 + 1000)
  })
})

describe('--show-keys', () => {
  const KEYS = textOf(HEADER, show(0, 'one'), [1, 'k', 'enter'], [2, 'i', 'secret'], [3, 'k', 'esc'], show(6, 'two'))

  test('adds two rows with the keys of the chosen part, and never raw input', async t => {
    const { bytes, text } = await render(t, KEYS, '--show-keys --from 1.5', ['a.svg', 'a.txt'])
    assert.deepEqual([String(bytes).match(/Enter|Esc|secret/g), text], [['Esc'], 'two\n'])
    const sizes = await Promise.all(
      ['', '--show-keys'].map(async flags => readGifSize((await render(t, KEYS, flags)).bytes)),
    )
    assert.deepEqual(sizes, ['264x88', '264x122'])
  })

  test('gets a notice for a cast without keys', async t => {
    assert.deepEqual((await render(t, WORDS, '--show-keys')).notices, [
      'a.cast has no keys to show: swarmtop --cast records them',
    ])
  })
})

describe('the same GIF comes from a cast', () => {
  const FORMS = {
    'in asciicast v3': textOf(
      { version: 3, term: { cols: 30, rows: 2 } },
      '# a comment',
      show(0, 'one'),
      show(2, 'two'),
      [1, 'm', ''],
      show(1, 'three'),
      [6, 'o', ''],
      [0, 'x', 0],
    ),
    'with a byte-order mark and CRLF': `\ufeff${WORDS.replaceAll('\n', '\r\n')}`,
    'with blank lines and without the last line end': `\n${WORDS.replaceAll('\n', '\n \n').trimEnd()}`,
    'with a time that goes back': WORDS.replace('[4,', '[1.9,"o",""]\n[4,'),
    'with a count that would take minutes': WORDS.replace(
      '[4,',
      '[3,"o","\\u001b[2000000000L\\u001b[2000000000S"]\n[4,',
    ),
  }
  for (const [what, content] of Object.entries(FORMS)) {
    test(what, async t => assert.deepEqual(await render(t, content), await render(t, WORDS)))
  }

  test('whose last line is cut off, with a notice', async t => {
    const notices = ['a.cast:6: Skipped the last line, which is cut off']
    assert.deepEqual(await render(t, `${WORDS}[11, "o", "fo`), { ...(await render(t, WORDS)), notices })
  })

  test('in a pipe', async t => {
    const pipe = folderWith(t)('pipe')
    execFileSync('mkfifo', [pipe])
    const [{ files }] = await Promise.all([
      renderOrFail(pipe, ['a.gif'], ['--font-size', '14']),
      writeFile(pipe, WORDS),
    ])
    assert.deepEqual(files[0].bytes, (await render(t, WORDS)).bytes)
  })
})

describe('one sentence refuses', () => {
  const RECORD = 'record a cast with swarmtop --cast demo.cast'
  const NO_EVENT = 'a.cast:2: This line is not an event like [1.5, "o", "text"]: remove it'
  const VERSION_1 =
    'a.cast has the format asciicast v1: to convert it with asciinema 3, run asciinema convert a.cast converted.cast'
  const stdout = Array(100).fill([1, 'a'])
  const ERRORS = [
    ['an empty file', '', `a.cast is empty: ${RECORD}`],
    ['another file', 'Dear diary,\n', `a.cast does not begin with the header of asciicast v2 or v3: ${RECORD}`],
    ['UTF-16', Buffer.from(`\ufeff${WORDS}`, 'utf16le'), 'a.cast is not UTF-8 text; save the file as UTF-8'],
    ['UTF-16 without a mark', Buffer.from(WORDS, 'utf16le'), 'a.cast is not UTF-8 text; save the file as UTF-8'],
    ['version 1', textOf({ version: 1 }), VERSION_1],
    ['version 1 on several lines', JSON.stringify({ version: 1, width: 80, stdout }, null, 2), VERSION_1],
    ['version 1 with sorted keys', JSON.stringify({ height: 24, stdout, version: 1 }, null, 2), VERSION_1],
    ['version 4', textOf({ version: 4 }), 'a.cast has the format asciicast v4: convert it to v2 or v3 with asciinema'],
    [
      'other JSON on several lines',
      JSON.stringify({ version: 1 }, null, 2),
      `a.cast does not begin with the header of asciicast v2 or v3: ${RECORD}`,
    ],
    [
      'a recording',
      textOf({ kind: 'header' }),
      'a.cast is a recording of a swarm: to record a cast of it, run swarmtop replay --cast demo.cast a.cast',
    ],
    ['a header alone', textOf(HEADER), `a.cast has no output of a terminal: ${RECORD}`],
    [
      'a width of 0',
      textOf({ ...HEADER, width: 0 }),
      'a.cast:1: The size of the terminal is missing or damaged: correct this line',
    ],
    [
      'a wide terminal',
      textOf({ ...HEADER, width: 501 }),
      'a.cast:1: A terminal of 501x2 is too large: record one of at most 500x200',
    ],
    [
      'a high resize',
      textOf(HEADER, [0, 'r', '500x201']),
      'a.cast:2: A terminal of 500x201 is too large: record one of at most 500x200',
    ],
    ['a damaged line', textOf(HEADER, '[1, "o", "a', show(2, 'b')), NO_EVENT],
    ['a negative time', textOf(HEADER, show(-1, 'a')), NO_EVENT],
    ['an endless time', textOf(HEADER, '[1e300, "o", "a"]'), NO_EVENT],
    ['output that is no text', textOf(HEADER, [1, 'o', 5]), NO_EVENT],
    [
      'an endless line',
      textOf(HEADER, show(1, 'a'.repeat(9 * 2 ** 20))),
      'a.cast:2: This line is longer than 8 MiB: remove it',
    ],
    [
      'a long animation',
      textOf(HEADER, show(0, 'a'), show(3601, 'b')),
      'The animation of a.cast would last 1 h 1 s, and the limit is 1 h: use --from and --to, --max-pause or --speed',
    ],
    ['a start after the end', WORDS, 'a.cast ends after 10 s: choose an earlier --from', '--from 11s'],
  ]
  for (const [what, content, sentence, flags] of ERRORS) {
    test(what, async t => assert.equal((await render(t, content, flags)).error, `input: ${sentence}`))
  }

  test('an endless file', async () => {
    async function* repeatComment() {
      yield Buffer.from(textOf(HEADER))
      const comment = Buffer.from(`#${'-'.repeat(2 ** 20)}\n`)
      for (;;) yield comment
    }
    const { events } = await readCast('a.cast', repeatComment(), assert.fail)
    await assert.rejects(Array.fromAsync(events), {
      message: 'a.cast is larger than 256 MiB: choose its first part with --to',
    })
  })

  test('no output, and a cast as output', async t => {
    const error = 'usage: A cast needs an --output that ends in .gif, .png, .svg or .txt, as in --output demo.gif'
    assert.deepEqual(
      [await render(t, WORDS, '', []), await render(t, WORDS, '', ['a.gif', 'b.cast'])],
      [{ error }, { error }],
    )
  })

  test('but not a picture of the end of a long cast', async t => {
    assert.equal((await render(t, textOf(HEADER, show(9000, 'b')), '', ['a.png', 'a.txt'])).text, 'b\n')
  })
})
