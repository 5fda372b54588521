import assert from 'node:assert/strict'
import { once } from 'node:events'
import { chmodSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, before, describe, test } from 'node:test'
import { swarmtop } from '../../helpers/built-program.ts'
import { temporaryFolder } from '../../helpers/process/temporary-folder.ts'
import { waitFor } from '../../helpers/process/wait-for.ts'
import { type RenderedFile, renderInMemory } from '../../helpers/render-in-memory.ts'

/** A tape with many features: a plan, charts, a log, an inspected object and a killed machine. */
const createTape = (folder: string): string => `
Output walk.cast
Output walk.txt
Set Scenario crash-loop
Set Seed 3
Set Columns 100
Set Rows 30
Sleep 2s
Type ":nodes" Enter
Down 4 Sleep 500ms
Type "d"
Wait+Screen /is no|read first/
Sleep 1s
Screenshot ${join(folder, 'plan.txt')}
Type "y"
Sleep 3s
Hide
Type ":trends" Enter
Sleep 5s
Show
Sleep 2s
Type ":services" Enter
Type "l" Sleep 2s
Escape
Type "i" Sleep 1s
Escape
Type "2" Type@200ms "K" Sleep 1s
Sleep 5s
`

let folder = ''
before(() => {
  folder = mkdtempSync(join(tmpdir(), 'tapes-'))
})
after(() => rmSync(folder, { recursive: true, force: true }))

function write(name: string, text: string): string {
  const file = join(folder, name)
  writeFileSync(file, text)
  return file
}

async function renderFiles(file: string, ...outputs: readonly string[]): Promise<readonly RenderedFile[]> {
  const rendered = await renderInMemory(file, outputs)
  assert.ok(rendered.ok, rendered.ok ? '' : rendered.text)
  return rendered.files
}

async function contentOf(text: string, output: string): Promise<string> {
  const [page] = await renderFiles(write('demo.tape', text), output)
  return page?.content ?? ''
}

type Line = readonly [seconds: number, kind: string, data: string]

/** The events of a cast, without its header. */
async function castOf(text: string): Promise<readonly Line[]> {
  const content = await contentOf(text, 'demo.cast')
  return content
    .trimEnd()
    .split('\n')
    .slice(1)
    .map(line => JSON.parse(line))
}

/** Removes escape sequences. */
const stripSequences = (output: string): string => output.replace(/\u001b\[[?\d;]*[A-Za-z]/g, '')

describe('a rendered tape', () => {
  let file = ''
  let firstFiles: readonly RenderedFile[] = []
  before(async () => {
    file = write('walk.tape', createTape(folder))
    firstFiles = await renderFiles(file)
  })

  test('has the same bytes each time, also on a busy machine', async () => {
    let isDone = false
    const load = (async () => {
      while (!isDone) {
        for (let sum = 0; sum < 2e4; sum += 1) Math.sqrt(sum)
        await new Promise(setImmediate)
      }
    })()
    const again = await renderFiles(file)
    isDone = true
    await load
    assert.deepEqual(
      firstFiles.map(({ file: name }) => name),
      ['walk.cast', 'walk.txt', join(folder, 'plan.txt')],
    )
    for (const [index, page] of firstFiles.entries()) assert.equal(again[index]?.content, page.content, page.file)
  })

  test('has the same bytes in any environment, and contains no data of the user', async () => {
    const output = join(folder, 'there.cast')
    const there = await swarmtop(['render', file, '--output', output], {
      env: {
        HOME: folder,
        USER: 'mallory',
        TZ: 'Asia/Tokyo',
        LANG: 'tr_TR.UTF-8',
        LC_ALL: 'tr_TR.UTF-8',
        TERM: 'dumb',
        NO_COLOR: '1',
        COLUMNS: '60',
        DOCKER_HOST: 'tcp://nowhere:1',
      },
    }).run()
    assert.equal(there.error, '')
    const bytes = readFileSync(output, 'utf8')
    assert.match(there.out, /^\S+there\.cast \d+\.\d KiB\n\S+plan\.txt \d+\.\d KiB\n$/)
    const walked = firstFiles[0]?.content ?? ''
    assert.equal(bytes.split('\n').length, walked.split('\n').length)
    assert.equal(bytes, walked)
    assert.ok(!bytes.includes(folder) && !bytes.includes('mallory') && !bytes.includes(process.env.HOME ?? '/root'))
  })

  test('starts with a complete frame, and ends with the tape', async () => {
    const events = await castOf('Sleep 4.5s')
    assert.match(events[0]?.[2] ?? '', /^\u001b\[\?25l\u001b\[H\u001b\[2J/)
    assert.equal(events[0]?.[0], 0)
    assert.deepEqual(events.slice(-2), [
      [4.5, 'o', ''],
      [4.5, 'o', '\u001b[0m\u001b[36;1H\r\n\u001b[?25h'],
    ])
  })

  test('shows each key when it is pressed, at the typing speed of the tape', async () => {
    const events = await castOf('Sleep 1s\nType@250ms "/web"\nSleep 1s')
    const shown = await Promise.all(
      ['/', '/w', '/we', '/web'].map(text => events.find(([, , data]) => stripSequences(data).includes(`${text}▏`))),
    )
    assert.deepEqual(
      shown.map(event => event?.[0]),
      [1, 1.25, 1.5, 1.75],
    )
  })

  test('shows a shell in a task, and then the dashboard again', async () => {
    const events = await castOf('Sleep 1s\nType "4x"\nSleep 1s\nType "whoami" Enter\nType "exit" Enter\nSleep 1s')
    const shown = events.map(([, , data]) => stripSequences(data)).join('')
    assert.match(shown, /exit returns to swarmtop.*root.*opened a shell in/s)
  })

  test('skips the time of hidden commands, and shows their result', async () => {
    const events = await castOf('Sleep 1s\nHide\nType "?"\nSleep 30s\nShow\nSleep 1s')
    assert.equal(events.at(-1)?.[0], 2)
    const shown = events.filter(([seconds]) => seconds === 1).map(([, , data]) => stripSequences(data))
    assert.match(shown.join(''), /Help: menu/)
  })

  test('is shorter with PlaybackSpeed', async () => {
    const events = await castOf('Set PlaybackSpeed 4\nSleep 8s')
    assert.equal(events.at(-1)?.[0], 2)
  })

  test('has markers for events of the swarm', async () => {
    const events = await castOf('Set Scenario lost-leader\nSleep 30s')
    const marks = events.filter(([, kind]) => kind === 'm').map(([, , label]) => label)
    assert.ok(marks.includes('node1 stopped responding'), marks.join('\n'))
    assert.ok(!marks.some(label => /start/.test(label)))
  })

  test('can be saved as the text of the last screen', async () => {
    const text = await contentOf('Set Columns 80\nSet Rows 24\nSleep 1s\nType "?"', 'last.txt')
    assert.equal(text.split('\n').length, 25)
    assert.match(text, /Help: menu/)
  })

  test('can show the past, and return to the present', async () => {
    const demo =
      'Set Scenario quiet-day\nSet Columns 160\nSleep 20s\nType ","\nSleep 1s\nScreenshot back.txt\nEnd\nSleep 1s'
    const [now, back] = await renderFiles(write('demo.tape', demo), 'demo.txt')
    assert.match(back?.content ?? '', /PAST 12:00:19, 2 s ago/)
    assert.match(now?.content ?? '', /12:00:22 .* live/)
  })

  test('can show a recording, with the replay command as its title', async () => {
    const recording = join(import.meta.dirname, '../../../media/demos/incident.jsonl')
    const demo = `Set Recording ${JSON.stringify(recording)}\nSleep 1s\nType "/leader" Enter Sleep 1s`
    const screen = await contentOf(demo, 'demo.txt')
    assert.match(screen, /REPLAY 2026-01-05 12:03:/)
    assert.match(screen, /the swarm has no leader/)
    const [header] = (await contentOf(demo, 'demo.cast')).split('\n', 1)
    assert.equal(JSON.parse(header ?? '').title, `swarmtop replay ${recording}`)
  })

  test('reports a recording that does not exist', async () => {
    const rendered = await renderInMemory(write('demo.tape', 'Set Recording missing.jsonl\nSleep 1s'), ['demo.txt'])
    assert.deepEqual(rendered.ok ? null : rendered.errorKind, 'input')
    assert.match(rendered.ok ? '' : rendered.text, /demo\.tape:1:15: .*missing\.jsonl: no such file/)
  })

  test('pastes the text of its Copy command', async () => {
    const text = await contentOf('Sleep 1s\nType ":"\nCopy "nodes"\nPaste\nSleep 100ms', 'last.txt')
    assert.match(text.trimEnd().split('\n').at(-1) ?? '', /:nodes/)
  })

  test('waits for a text on the screen in simulated time', async () => {
    const events = await castOf('Set Scenario lost-leader\nWait+Screen@60s /no leader/\nSleep 1s')
    const end = events.at(-1)?.[0] ?? 0
    assert.ok(end > 5 && end < 40, `${end} s`)
  })

  test('reports a text that does not appear, with its place and the screen', async () => {
    const file = write('vain.tape', 'Output vain.cast\nSleep 1s\n  Wait+Screen@2s /unheard of/')
    const rendered = await renderInMemory(file)
    assert.ok(!rendered.ok)
    assert.equal(rendered.errorKind, 'failed')
    const [first = '', ...screen] = rendered.text.split('\n')
    assert.equal(first, `${file}:3:3: Nothing on the screen matched /unheard of/ within 2 s. The screen shows:`)
    assert.match(screen[0] ?? '', /swarmtop/)
  })

  test('for VHS can start swarmtop from a shell, and ends when the dashboard quits', async () => {
    const file = write(
      'vhs.tape',
      'Output frames/\nOutput vhs.cast Output vhs.txt\nType "swarmtop --simulate lost-leader" Enter\nSleep 3s\nType "q"\nSleep 1s\nType "exit" Enter',
    )
    const rendered = await renderInMemory(file)
    assert.ok(rendered.ok, rendered.ok ? '' : rendered.text)
    assert.deepEqual(
      rendered.notices.map(notice => notice.replace(file, '')),
      [
        ":1:8: Skipped frames/, which can't be written: use Output frames.gif",
        ':7:1: Skipped the rest: the dashboard has quit, and a demo has no shell',
      ],
    )
    const [cast, last] = rendered.files.map(({ content }) => content)
    assert.match(cast ?? '', /> swarmtop --simulate lost-leader"/)
    assert.match(last ?? '', /SIMULATION [\s\S]* cache .* redis:8/)
  })

  test('cannot press keys after the dashboard has quit', async () => {
    const rendered = await renderInMemory(write('quit.tape', 'Output q.cast\nSleep 1s\nType "q"\nSleep 1s\nType "x"'))
    assert.ok(!rendered.ok)
    assert.match(rendered.text, /quit\.tape:5:1: The dashboard has quit, so it can't take more keys/)
  })
})

describe('swarmtop render', () => {
  const ERRORS: readonly (readonly [string, string, RegExp, number])[] = [
    ['has no output file', 'Sleep 1', /has no output file: add a line such as Output demo\.gif, or use --output/, 66],
    ['has syntax errors', 'Tpye "a"\nSleep', /:1:1: Unknown command "Tpye".*\n.*:2:6: Sleep needs a time/, 66],
    [
      'names an unknown scenario',
      'Output a.cast\nSet Scenario unheard-of',
      /:2:14: There is no scenario "unheard-of"/,
      66,
    ],
    ['has an endless pattern', 'Output a.cast\nWait /(.*)*@/', /:2:1: \S+ takes too long to match: simplify it/, 66],
    [
      'waits for a text that does not appear',
      'Output a.cast\nWait+Screen@1s /unheard of/',
      /:2:1: Nothing on the screen matched .* within 1 s/,
      1,
    ],
  ]
  for (const [what, text, message, code] of ERRORS) {
    test(`reports a tape that ${what}, and writes nothing`, async () => {
      const file = write('faulty.tape', text)
      const before = readdirSync(folder)
      const ended = await swarmtop(['render', file]).run()
      assert.equal(ended.code, code)
      assert.match(ended.error, message)
      assert.equal(ended.out, '')
      assert.deepEqual(readdirSync(folder), before)
    })
  }

  test('reports a missing tape and an unsupported output format', async () => {
    const missing = await swarmtop(['render', join(folder, 'missing.tape')]).run()
    assert.deepEqual(
      [missing.code, missing.error.replace(folder, '')],
      [66, "swarmtop: Can't read /missing.tape: no such file\n"],
    )
    const jpeg = await swarmtop(['render', write('some.tape', 'Sleep 1'), '--output', 'demo.jpg']).run()
    assert.deepEqual(
      [jpeg.code, jpeg.error],
      [64, 'swarmtop: --output must end in .gif, .png, .svg, .cast or .txt, as in --output demo.gif, not "demo.jpg"\n'],
    )
  })

  test('writes the same GIF and PNG as the source, with the umask and without other programs, and creates their folder', async () => {
    const [gif, png] = ['a.gif', 'a.png'].map(name => join(folder, 'new', name))
    const file = write('pixels.tape', `Set Columns 80\nSet Rows 24\nOutput "${gif}"\nSleep 2s\nScreenshot "${png}"`)
    const ended = await swarmtop(['render', file], { env: { PATH: '/nowhere' } }).run()
    assert.deepEqual([ended.code, ended.error], [0, ''])
    for (const { file: name, bytes } of await renderFiles(file)) {
      assert.ok(readFileSync(name).equals(bytes), name)
      assert.equal(statSync(name).mode & 0o777, 0o666 & ~process.umask())
    }
    assert.equal(statSync(join(folder, 'new')).mode & 0o777, 0o777 & ~process.umask())
  })

  test('keeps the picture of a recording or a cast private, also in the place of a public one', async () => {
    const picture = write('public.txt', '')
    const recording = new URL('../../../media/demos/incident.jsonl', import.meta.url).pathname
    const cast = write('real.cast', '{"version":2,"width":80,"height":24}\n[0,"o","x"]\n')
    const tapes = ['Recording', 'Scenario'].map(name => write(`${name}.tape`, `Set ${name} "${recording}"\nSleep 1s`))
    for (const input of [...tapes, cast]) {
      chmodSync(picture, 0o644)
      assert.equal((await swarmtop(['render', input, '--output', picture]).run()).code, 0)
      assert.equal(statSync(picture).mode & 0o777, 0o600, input)
    }
  })

  test('removes the draft of a GIF when it is interrupted', async t => {
    const home = temporaryFolder(t)
    const frames = Array.from({ length: 3000 }, (_, second) => `[${second},"o","\\u001b[4${second % 2}m\\u001b[2J"]`)
    const cast = write('long.cast', ['{"version":2,"width":200,"height":50}', ...frames].join('\n'))
    const child = swarmtop(['render', cast, '--output', join(home, 'a.gif')]).spawn(t)
    await waitFor('the draft', async () => readdirSync(home).length > 0)
    child.kill('SIGINT')
    await once(child, 'exit')
    assert.deepEqual(readdirSync(home), [])
  })

  test('reports a file that it cannot write before it runs a tape or reads a cast, and writes no other', async t => {
    const home = temporaryFolder(t)
    const [good, missing, taken] = ['a.txt', 'no/a.gif', 'taken.png'].map(name => join(home, name))
    mkdirSync(taken)
    const failing = 'Wait@1s /unheard of/'
    const flags = ['--output', good, '--output', missing]
    for (const [args, reason] of [
      [[write('1.tape', failing), ...flags], `${missing}: no such folder`],
      [[write('2.cast', 'damaged'), ...flags], `${missing}: no such folder`],
      [[write('3.tape', `Output "${missing}" Output "${taken}" ${failing}`)], `${taken}: it is a folder`],
      [[write('4.tape', `${failing} Screenshot "${taken}"`), '--output', good], `${taken}: it is a folder`],
    ]) {
      const { code, error } = await swarmtop(['render', ...args]).run()
      assert.deepEqual([code, error, readdirSync(home)], [66, `swarmtop: Can't write ${reason}\n`, ['taken.png']])
    }
  })

  test('shows its progress on a terminal, and leaves only its messages', async t => {
    const tape = write('short.tape', 'Set Shell bash\nSleep 2s')
    const terminal = swarmtop(['render', tape, '--output', join(folder, 'short.svg')]).open(t)
    await terminal.exited
    assert.match(terminal.rawOutput(), /Running the tape.*Writing short\.svg/s)
    assert.match(terminal.screen(), /^swarmtop: \S+ Ignored these settings: Shell\n\S+short\.svg \S+ KiB$/)
  })

  test('erases its progress when it is interrupted, also in a narrow terminal', async t => {
    const tape = write('long.tape', 'Sleep 50m\n'.repeat(10))
    const terminal = swarmtop(['render', tape, '--output', join(folder, 'long.gif')], { columns: 26 }).open(t)
    await terminal.waitForScreen(/^Running the tape: [1-9]/)
    terminal.press('ctrl+c')
    await terminal.exited
    assert.equal(terminal.screen(), '')
  })
})

test('render replaces its own cast and a text, and never the cast of a terminal', async t => {
  const own = temporaryFolder(t)
  const [cast, text, tape] = ['incident.cast', 'last.txt', 'a.tape'].map(name => join(own, name))
  writeFileSync(tape, `Output ${text}\nOutput ${cast}\nSleep 100ms`)
  const render = (...flags) => swarmtop(['render', tape, ...flags]).run()
  for (const header of [{ timestamp: 1, title: 'swarmtop' }, { title: 'outage' }]) {
    const recorded = `${JSON.stringify({ version: 2, width: 80, height: 24, ...header })}\n[0,"o","x"]\n`
    writeFileSync(cast, recorded)
    const { code, error } = await render(...(header.timestamp ? [] : ['--output', cast]))
    assert.equal(
      error,
      `swarmtop: Can't write ${cast}: it exists, and render has not written it; choose another name\n`,
    )
    assert.deepEqual([code, readFileSync(cast, 'utf8')], [66, recorded])
  }
  rmSync(cast)
  assert.deepEqual([(await render()).code, (await render()).code], [0, 0])
})
