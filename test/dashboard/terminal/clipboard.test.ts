import assert from 'node:assert/strict'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { clipboardSequence, createClipboard } from '../../../source/dashboard/terminal/clipboard.ts'
import { temporaryFolder } from '../../helpers/process/temporary-folder.ts'

const PLAIN = '\u001b]52;c;aMOp\u0007'

test('text is copied to the clipboard with OSC 52, in UTF-8', () => {
  assert.equal(clipboardSequence('hé', { TERM: 'xterm-256color' }), PLAIN)
})

test('copied text cannot end a bracketed paste', () => {
  const [, data = ''] = /;c;(.*)\u0007/.exec(clipboardSequence('a\u001b[201~\r\u009b\n\tb', {})) ?? []
  assert.equal(Buffer.from(data, 'base64').toString(), 'a␛[201~␍\\x9b\n\tb')
})

test('tmux receives the sequence for itself and for the outer terminal', () => {
  const sequence = clipboardSequence('hé', { TMUX: '/tmp/tmux-0/default,1,0', TERM: 'screen' })
  assert.equal(sequence, `${PLAIN}\u001bPtmux;\u001b${PLAIN}\u001b\\`)
})

test('GNU screen receives the sequence in pieces that fit its buffer', () => {
  const sequence = clipboardSequence('x'.repeat(3000), { STY: '1.tty', TERM: 'screen' })
  const pieces = sequence.split('\u001b\\').filter(Boolean)
  assert.ok(pieces.every(piece => piece.startsWith('\u001bP') && piece.length <= 202))
  const forwarded = pieces.map(piece => piece.slice(2)).join('')
  assert.equal(forwarded, clipboardSequence('x'.repeat(3000), {}))
})

test('TERM=screen without TMUX or STY gets a sequence for both programs', () => {
  assert.equal(clipboardSequence('hé', { TERM: 'screen-256color' }), `${PLAIN}\u001bP${PLAIN}\u001b\\`)
})

for (const [where, platform, environment, exitCodes, expected] of [
  ['on macOS', 'darwin', {}, { pbcopy: 0 }, 'pbcopy'],
  ['under Wayland', 'linux', { WAYLAND_DISPLAY: 'w', DISPLAY: ':0' }, { 'wl-copy': 0, xclip: 0 }, 'wl-copy'],
  ['under X11 without xclip', 'linux', { DISPLAY: ':0' }, { xsel: 0 }, 'xsel'],
  ['in WSL', 'linux', { WSL_DISTRO_NAME: 'Debian' }, { 'clip.exe': 0 }, 'clip.exe'],
  ['if the program fails', 'linux', { DISPLAY: ':0' }, { xclip: 1 }, null],
  ['without a display', 'linux', {}, { xclip: 0 }, null],
  ['over ssh', 'darwin', { SSH_TTY: '/dev/pts/1' }, { pbcopy: 0 }, null],
]) {
  test(`${where}, the terminal is asked, and ${expected ?? 'no program'} confirms the copy`, async t => {
    const [PATH, results] = [temporaryFolder(t), temporaryFolder(t)]
    for (const [name, code] of Object.entries(exitCodes))
      writeFileSync(join(PATH, name), `#!/bin/sh\n${code === 0 ? `/bin/cat > '${results}/${name}'` : 'exit 1'}`, {
        mode: 0o700,
      })
    const written = []
    const copy = createClipboard(sequence => written.push(sequence), { ...environment, PATH }, platform)
    assert.equal(await copy('hé\u001b'), expected !== null)
    assert.deepEqual(written, [clipboardSequence('hé\u001b', {})])
    assert.deepEqual(readdirSync(results), expected === null ? [] : [expected])
    if (expected !== null)
      assert.equal(readFileSync(join(results, expected), expected === 'clip.exe' ? 'utf16le' : 'utf8'), 'hé␛')
  })
}

for (const [where, environment, fails, expected] of [
  ['over ssh', { SSH_TTY: '/dev/pts/1', DISPLAY: ':0' }, 'false', ['tmux load-buffer -w -']],
  ['before version 3.2', {}, '[ "$2" = -w ]', ['tmux load-buffer -']],
  ['under X11', { DISPLAY: ':0' }, 'false', ['tmux load-buffer -w -', 'xclip -selection clipboard']],
]) {
  test(`tmux ${where} gets the text as a buffer`, async t => {
    const [PATH, results] = [temporaryFolder(t), temporaryFolder(t)]
    for (const name of ['tmux', 'xclip'])
      writeFileSync(join(PATH, name), `#!/bin/sh\n! ${fails} && /bin/cat > "${results}/${name} $*"`, { mode: 0o700 })
    assert(await createClipboard(() => {}, { ...environment, TMUX: '/tmp/tmux', PATH }, 'linux')('hé'))
    assert.deepEqual(readdirSync(results), expected)
    assert.equal(readFileSync(join(results, expected[0]), 'utf8'), 'hé')
  })
}
