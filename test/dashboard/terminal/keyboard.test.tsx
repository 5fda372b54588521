import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setImmediate } from 'node:timers/promises'
import { Text } from 'ink'
import { render } from 'ink-testing-library'
import { useKeys } from '../../../source/dashboard/terminal/keyboard.ts'

/** The keys that the program receives when a terminal sends these bytes in one chunk. */
async function receiveKeys(bytes: string): Promise<readonly string[]> {
  const received: string[] = []
  const app = render(<Listener note={name => received.push(name)} />)
  await setImmediate()
  app.stdin.write(bytes)
  await setImmediate()
  app.unmount()
  return received
}

function Listener({ note }: { readonly note: (name: string) => void }) {
  useKeys(note, text => note(`pasted ${JSON.stringify(text)}`))
  return <Text>listening</Text>
}

const CASES: readonly (readonly [what: string, bytes: string, keys: readonly string[]])[] = [
  ['a letter', 'd', ['d']],
  ['a capital letter as another key', 'D', ['D']],
  ['a symbol', '?', ['?']],
  ['a digit', '3', ['3']],
  ['the space bar', ' ', ['space']],
  ['a letter outside ASCII', 'ü', ['ü']],
  ['Enter', '\r', ['enter']],
  ['Enter from a line feed', '\n', ['enter']],
  ['Tab', '\t', ['tab']],
  ['Shift+Tab', '\u001b[Z', ['shift+tab']],
  ['Backspace', '\u007f', ['backspace']],
  ['Ctrl+C', '\u0003', ['ctrl+c']],
  ['Ctrl+D', '\u0004', ['ctrl+d']],
  ['Ctrl+U', '\u0015', ['ctrl+u']],
  ['arrow keys', '\u001b[A\u001b[B\u001b[C\u001b[D', ['up', 'down', 'right', 'left']],
  ['arrow keys in application mode', '\u001bOA\u001bOB', ['up', 'down']],
  ['Page Up and Page Down', '\u001b[5~\u001b[6~', ['pageup', 'pagedown']],
  ['Home and End from xterm', '\u001b[H\u001b[F', ['home', 'end']],
  ['Home and End from a Linux console', '\u001b[1~\u001b[4~', ['home', 'end']],
  ['F1 to F4', '\u001bOP\u001bOQ\u001bOR\u001bOS', ['f1', 'f2', 'f3', 'f4']],
  ['F5, F6, F10 and F12', '\u001b[15~\u001b[17~\u001b[21~\u001b[24~', ['f5', 'f6', 'f10', 'f12']],
  ['F1 from rxvt and from a Linux console', '\u001b[11~\u001b[[A', ['f1', 'f1']],
  ['a function key in its place among other keys', 'j\u001bOPk', ['j', 'f1', 'k']],
  ['Delete', '\u001b[3~', ['delete']],
  ['keys typed faster than they are read', 'jjd', ['j', 'j', 'd']],
  ['text and Enter in one chunk', '/web\r', ['/', 'w', 'e', 'b', 'enter']],
  ['Alt with a letter, or Esc and the letter in one chunk', '\u001bj', ['alt+j']],
  ['keys after one with Alt', '\u001bb\u001bBab', ['alt+b', 'alt+B', 'a', 'b']],
  ['Alt and Ctrl with an arrow', '\u001b[1;3D\u001b[1;5C', ['alt+left', 'alt+right']],
  ['Alt+Backspace', '\u001b\u007f', ['alt+backspace']],
  ['a held Backspace', '\u007f\u007f', ['backspace', 'backspace']],
  ['pasted text separately from keys', '\u001b[200~d\ry\u001b[201~', ['pasted "d\\ry"']],
  ['no key for a change of the window focus', '\u001b[I\u001b[O', []],
]

for (const [what, bytes, keys] of CASES) {
  test(`the dashboard receives ${what}`, async () => {
    assert.deepEqual(await receiveKeys(bytes), keys)
  })
}
