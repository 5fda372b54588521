import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { test } from 'node:test'
import { EMPTY_RECORDED_STATE } from '../../../../source/recording/record-state.ts'
import { apiManager, apiReading, apiService, apiTask } from '../../../helpers/builders/api.ts'
import { folderWith, fullLine, headerLine, textOf } from '../../../helpers/builders/recording.ts'
import { recordedState } from '../../../helpers/builders/recording-lines.ts'
import { renderInMemory, renderOrFail } from '../../../helpers/render-in-memory.ts'
import { colourAt, decodeGif, decodePng, isSamePicture, readGifSize } from '../../../helpers/rendering/pictures.ts'

test('a tape from a pipe can include a tape in UTF-16, as saved by Windows', async context => {
  const path = folderWith(context, {
    'open.tape': Buffer.from('\ufeffSleep 1s\r\nType "2"\r\nSleep 1s\r\n', 'utf16le'),
  })
  execFileSync('mkfifo', [path('pipe')])
  const text = `Set Scenario lost-leader\nSource "${path('open.tape')}"\n`
  const [rendered] = await Promise.all([renderInMemory(path('pipe'), ['last.txt']), writeFile(path('pipe'), text)])
  assert.ok(rendered.ok, rendered.ok ? '' : rendered.text)
  assert.match(rendered.files[0]?.content ?? '', /^┌─ Nodes 5/m)
})

test('an included tape that cannot be read is an error at its place in the tape', async context => {
  const path = folderWith(context, { 'demo.tape': 'Sleep 1s\nSource "/nowhere/open.tape"\n' })
  const rendered = await renderInMemory(path('demo.tape'), ['last.txt'])
  assert.deepEqual(rendered, {
    ok: false,
    errorKind: 'input',
    text: `${path('demo.tape')}:2:1: Can't read /nowhere/open.tape: no such file`,
  })
})

test('a tape reports the lines of its recording that a newer version wrote', async context => {
  const path = folderWith(context, {
    'later.jsonl': textOf([headerLine(), fullLine(EMPTY_RECORDED_STATE), { kind: 'weather' }]),
  })
  await writeFile(path('demo.tape'), `Set Recording "${path('later.jsonl')}"\nSleep 1s\n`)
  const rendered = await renderInMemory(path('demo.tape'), ['last.txt'])
  assert.match(rendered.ok ? rendered.notices.join('\n') : rendered.text, /^Skipped 1 line that a newer version/)
})

const INCIDENT = 'media/demos/incident.jsonl'
const SMALL = 'Set Columns 80\nSet Rows 24\nSet FontSize 12\n'

async function renderText(context, text: string, outputs: readonly string[] = [], flags: readonly string[] = []) {
  const path = folderWith(context, { 'demo.tape': text })
  const { files, notices } = await renderOrFail(path('demo.tape'), outputs, flags)
  const byName = Object.fromEntries(files.map(file => [file.file, file]))
  return { files: byName, notices: notices.map(notice => notice.replace(path('demo.tape'), 'demo.tape')) }
}

test('the GIF of a tape shows each screen of its cast, and the cast converts to the same GIF', async context => {
  const tape = `${SMALL}Sleep 1s\nType "2"\nSleep 1s\nScreenshot nodes.png\nType "?"\nSleep 1s`
  const { files } = await renderText(context, tape, ['a.gif', 'a.cast', 'a.png'])
  const cast = folderWith(context, { 'a.cast': files['a.cast'].bytes })('a.cast')
  const convert = async (output: string, ...flags: string[]) =>
    (await renderOrFail(cast, [output], ['--font-size', '12', ...flags])).files[0].bytes
  const stills = [decodePng(files['nodes.png'].bytes), decodePng(files['a.png'].bytes)]
  for (const frame of decodeGif(files['a.gif'].bytes)) {
    assert.ok(isSamePicture(frame, decodePng(await convert('a.png', '--to', `${frame.at}ms`))), `at ${frame.at} ms`)
    if (stills.length > 0 && isSamePicture(frame, stills[0])) stills.shift()
  }
  assert.equal(stills.length, 0, 'the screenshot and the last screen are frames of the GIF')
  assert.ok((await convert('a.gif')).equals(files['a.gif'].bytes))
})

test('a usual VHS tape renders as it is, and its pixels change only GIF and PNG', async context => {
  const settings =
    'Require swarmtop\nSet Shell "bash"\nSet FontSize 14\nSet Width 900\nSet Height 500\nSet Padding 10\nSet Framerate 30'
  const keys = 'Type "swarmtop --simulate" Enter\nSleep 1s\nScreenshot a.png\nScreenshot a.txt'
  const { files, notices } = await renderText(context, `Output demo.gif\nOutput demo.cast\n${settings}\n${keys}`)
  assert.deepEqual(notices, ['demo.tape:4:5: Ignored these settings: Shell, Framerate'])
  assert.equal(readGifSize(files['demo.gif'].bytes), '900x500')
  assert.equal(decodePng(files['a.png'].bytes).width, 900)
  assert.match(files['demo.cast'].content, /"width":120,"height":36/)
  assert.equal(files['a.txt'].content.split('\n').length, 37)
})

test('a picture that must grow gets a notice, and other formats do not', async context => {
  const tape = 'Set Width 300\nSet FontSize 12'
  assert.match(
    (await renderText(context, tape, ['a.png'])).notices.join(),
    /^demo.tape: Enlarged the picture to 582x588 pixels, .*: set a larger Width and Height$/,
  )
  assert.deepEqual((await renderText(context, tape, ['a.txt'])).notices, [])
  const large = await renderText(context, 'Set Width 1200\nSet Height 600\nSet FontSize 18', ['a.png'])
  assert.match(large.notices.join(), /1200x626 pixels, .*: set FontSize to 16 to avoid this$/)
})

test('a video gets a GIF, and the command that converts it', async context => {
  const command = "-vf 'fps=30,pad=ceil(iw/2)*2:ceil(ih/2)*2' -pix_fmt yuv420p"
  const alone = await renderText(context, `${SMALL}Output "my demo.mp4"\nOutput b.webm\nScreenshot still.gif`)
  assert.deepEqual(Object.keys(alone.files), ['still.gif', 'my demo.gif'])
  assert.deepEqual(alone.notices, [
    `To make my demo.mp4, run: ffmpeg -i 'my demo.gif' ${command} 'my demo.mp4'`,
    `To make b.webm, run: ffmpeg -i 'my demo.gif' ${command} b.webm`,
  ])
  const both = await renderText(context, SMALL, ['a.mp4', 'b.gif'])
  assert.deepEqual(
    [Object.keys(both.files), both.notices],
    [['b.gif'], [`To make a.mp4, run: ffmpeg -i b.gif ${command} a.mp4`]],
  )
})

test('the GIF for a video replaces only an earlier GIF for a video', async context => {
  const { files } = await renderText(context, SMALL, ['named.gif'])
  const forVideo = (await renderText(context, SMALL, ['a.mp4'])).files['a.gif'].bytes
  const path = folderWith(context, { 'a.gif': 'mine', 'a-2.gif': files['named.gif'].bytes, 'a-3.gif': forVideo })
  assert.deepEqual(Object.keys((await renderText(context, SMALL, [path('a.mp4')])).files), [path('a-3.gif')])
})

test('a tape that waits in vain in the terminal from Width gets the default one', async context => {
  const tape = 'Set Width 900\nSet FontSize 14\nType "2"\nWait+Screen@1s /ADDRESS/'
  const { files, notices } = await renderText(context, tape, ['a.png', 'a.txt'])
  assert.equal(
    notices[0],
    'demo.tape: Used 120x36 characters for GIF and PNG: the tape fails at 109x36, the size from Width and Height',
  )
  assert.deepEqual([decodePng(files['a.png'].bytes).width, /ADDRESS/.test(files['a.txt'].content)], [984, true])
})

test('text for a shell is not stored as keys', async context => {
  const { files } = await renderText(context, `${SMALL}Sleep 1s Type "4x" Sleep 1s Type "ps" Enter`, ['a.cast'])
  assert.deepEqual(files['a.cast'].content.match(/(?<="k",")\w+/g), ['4', 'x', 'enter'])
})

test('missing characters get one notice for all files', async context => {
  const { notices } = await renderText(context, `${SMALL}Caption "服务 ok 服 🚀"\nScreenshot b.png`, ['a.gif', 'a.svg'])
  assert.deepEqual(notices, [
    'Drew a box for characters that the font lacks: 服, 务, 🚀. Add a font with --font FILE, or write an SVG',
  ])
})

test('captions and keys are under the screen, but no typed text and no hidden keys', async context => {
  const keys = 'Sleep 1s\nHide Tab Sleep 9s Caption "Nodes" Show\nType ":nodes" Enter\nScreenshot a.svg\nSleep 2s'
  const { files } = await renderText(context, `${SMALL}${keys}`, ['a.cast', 'a.txt'], ['--show-keys'])
  const cast = folderWith(context, { 'a.cast': files['a.cast'].bytes })('a.cast')
  const footerAt = async (time: string) =>
    (await renderOrFail(cast, ['a.txt'], ['--to', time])).files[0].content
      .split('\n')
      .slice(24)
      .join('|')
      .replace(/ +/g, ' ')
  assert.deepEqual(
    [await footerAt('999ms'), await footerAt('1s'), await footerAt('2s'), await footerAt('3s')],
    ['', '| Nodes :|', '| Nodes : Enter|', '| Nodes|'],
  )
  assert.match(files['a.svg'].content, />Nodes<.*>Enter</)
  assert.equal(files['a.txt'].content.split('\n').length, 25)
})

test('a caption before the typed command stays, and a long one gets a notice', async context => {
  const { files, notices } = await renderText(
    context,
    `${SMALL}Caption "${'word '.repeat(40)}"\nType "swarmtop --simulate" Enter`,
    ['a.cast'],
  )
  assert.match(files['a.cast'].content, /word word/)
  assert.deepEqual(notices, ['demo.tape:4:1: Cut the caption, which needs more than two rows: shorten it'])
})

test('LoopOffset chooses the first frame of a GIF, and the screen of a PNG', async context => {
  const keys = 'Sleep 1s\nType "2"\nSleep 2s\nScreenshot nodes.png\nType "3"\nSleep 1s'
  const { files } = await renderText(context, `${SMALL}Set LoopOffset 74%\n${keys}`, ['a.gif', 'a.png'])
  const [first] = decodeGif(files['a.gif'].bytes)
  for (const name of ['a.png', 'nodes.png']) assert.ok(isSamePicture(first, decodePng(files[name].bytes)), name)
})

test('a file in the current folder wins over one next to the tape', async context => {
  const path = folderWith(context, { 'demo.tape': 'Source license', license: 'Sleep 1s' })
  assert.match((await renderInMemory(path('demo.tape'), ['a.txt'])).text, /^license:1:1: Unknown command/)
})

test('a tape finds its files next to itself', async context => {
  const path = folderWith(context, {
    'demo.tape': 'Set Scenario own.yaml\nSource keys.tape',
    'keys.tape': 'Sleep 1s',
    'own.yaml': 'machines: [{ name: lonely, role: manager }]',
  })
  assert.match((await renderOrFail(path('demo.tape'), ['a.txt'])).files[0].content, /lonely/)
})

for (const flag of ['--from', '--to', '--speed', '--max-pause']) {
  test(`${flag} is refused for a tape`, async context => {
    const { errorKind, text } = await renderInMemory(
      folderWith(context, { 'a.tape': '' })('a.tape'),
      ['a.gif'],
      [flag, '2'],
    )
    assert.deepEqual([errorKind, /only work with a cast/.test(text)], ['usage', true])
  })
}

test('the light theme has a white window, also after a conversion of its cast', async context => {
  const { files } = await renderText(context, `${SMALL}Set Theme light`, ['a.png', 'a.svg', 'a.cast'])
  assert.equal(colourAt(decodePng(files['a.png'].bytes), 5, 100), '#ffffff')
  assert.match(files['a.svg'].content, /<rect [^>]*fill:#ffffff/)
  const cast = folderWith(context, { 'a.cast': files['a.cast'].bytes })('a.cast')
  assert.equal((await renderOrFail(cast, ['a.svg'])).files[0].content, files['a.svg'].content)
})

test('a terminal without room for the dashboard gets a notice', async context => {
  const { notices } = await renderText(context, 'Set Columns 59', ['a.txt'])
  assert.deepEqual(notices, ['demo.tape: The dashboard has no room: set Columns and Rows to at least 60x16'])
})

test('a picture is refused as input', async () => {
  assert.equal(
    (await renderInMemory('a.gif')).text,
    'a.gif is neither a tape nor a cast: to write it, use --output a.gif',
  )
})

test('the progress has the time of the tape, which a Wait extends, and then that of each picture', async context => {
  const tape = `${SMALL}Set Scenario lost-leader\nSleep 2s\nWait+Screen@60s /no leader/\nDown@1s 3`
  const { progress } = await renderOrFail(folderWith(context, { 'a.tape': tape })('a.tape'), ['a.gif', 'a.svg'])
  assert.match(
    [...progress].join('\n'),
    /^Running the tape: 0 s of 5 s$.*tape: 2 s of 5 s$.*tape: (\d\d s) of \1\n\n.*a\.gif: \1 of \1$.*a\.svg: \1 of \1$/ms,
  )
})

test('a simulation shows its own commands and the typed ones whole, but no password', async context => {
  const typed = ':maintenance all --reboot -- apt-get -u upgrade && mysql -phunter2 shop'
  const tape = `Set Scenario maintenance\nSet Columns 120\nSet TypingSpeed 0\nSleep 1s\nType "${typed}"\nScreenshot typed.txt
Enter\nSleep 4s\nType "y"\nWait+Screen@120s /monitoring left/`
  const { files } = await renderText(context, tape, ['last.txt', 'all.cast'])
  assert.ok(files['typed.txt'].content.includes(typed.replace('hunter2', '•••')), files['typed.txt'].content)
  assert.match(files['last.txt'].content, /\$ apt-get -u upgrade && mysql -p••• shop.*\$ sudo -n reboot /s)
  assert.doesNotMatch(files['all.cast'].content, /hunter/)
})

for (const setting of ['Recording', 'Scenario'])
  test(`no planted password of a recording is in a demo with Set ${setting}, and a mask shows each gap`, async context => {
    const errors = [
      'starting container failed: exec: "backup -k PLANTED1 --to nas": executable file not found in $PATH',
      'hook: htpasswd -b users admin PLANTED2: exit status 2',
      'dial postgres://shop:PLANTED3@db/shop: refused',
    ]
    const labels = { 'backup.command': 'mysqldump --opt PLANTED4', 'db.password': 'PLANTED5' }
    const reading = apiReading({
      nodes: [apiManager('m1', { isLeader: true })],
      services: [apiService({ name: 'api', labels: { 'backup.command': 'C', 'db.password': 'P' } })],
      tasks: [0, 1, 2].map(n =>
        apiTask({ service: 'api', slot: 1, node: 'm1', state: 'failed', error: `E${n}`, createdAgoMs: 9000 + n }),
      ),
    })
    // The recorder masks too, so the passwords are planted in its result.
    const text = textOf([headerLine(), fullLine(recordedState(reading, null))])
      // A simulation needs IDs of letters and digits.
      .replace(/(?<=")(?:node|service|task)-[\w.-]+/g, id => id.replace(/\W/g, ''))
      .replace(/"E(\d)"/g, (_, n) => JSON.stringify(errors[n]))
      .replace(/"(backup.command|db.password)":"[^"]*"/g, (_, name) => `"${name}":"${labels[name]}"`)
    assert.equal(new Set(text.match(/PLANTED\d/g)).size, 5)
    const recording = folderWith(context, { 'real.jsonl': text })('real.jsonl')
    const keys = ['1', 'w', '3', 'i', '4', 'i', '7', '!'].map(key => `Type "${key}"\nSleep 1s`).join('\n')
    const typed = ':exec api ps -e'
    const tape = `Set ${setting} "${recording}"\nSet Columns 160\nSet Rows 60\nSleep 1s\n${keys}\nType "${typed}"`
    const { files } = await renderText(context, tape, ['all.cast', 'all.svg', 'last.txt'])
    for (const { content } of Object.values(files)) assert.doesNotMatch(content, /PLANTED/)
    for (const masked of ['"backup •••"', 'htpasswd •••', 'shop:•••@db', 'mysqldump •••'])
      assert.ok(files['all.cast'].content.replaceAll('\\"', '"').includes(masked), masked)
    assert.ok(files['last.txt'].content.includes(typed))
  })

test('Set Scenario simulates an export next to the tape, with the same result each time', async context => {
  const path = folderWith(context, {
    'copy.jsonl': readFileSync(INCIDENT),
    'a.tape': 'Set Scenario copy.jsonl\nSleep 2s',
  })
  const render = async () => (await renderOrFail(path('a.tape'), ['a.txt'])).files[0].content
  const screen = await render()
  assert.match(screen, /copy +SIMULATION.*Ready/s)
  assert.equal(await render(), screen)
})

test('Set Speed is the speed of a replay', async context => {
  const play = async (speed: number, sleep: string) => {
    const tape = `Set Recording "${INCIDENT}"\nSet Speed ${speed}\nSet TypingSpeed 0\nType "\\"\nSleep ${sleep}`
    return (await renderText(context, tape, ['a.txt'])).files['a.txt'].content
  }
  const fast = await play(4, '2s')
  assert.match(fast, /PLAYING ×4/)
  assert.equal(fast.replace('×4', '×1'), await play(1, '8s'))
})
