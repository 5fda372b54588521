import assert from 'node:assert/strict'
import { PassThrough } from 'node:stream'
import { test } from 'node:test'
import { setImmediate } from 'node:timers/promises'
import { render } from 'ink'
import { filterInput } from '../../../source/dashboard/terminal/filter-input.ts'
import { useKeys } from '../../../source/dashboard/terminal/keyboard.ts'
import { createTerminalQuery } from '../../../source/dashboard/terminal/terminal-query.ts'
import { HeldClock } from '../../helpers/held-clock.ts'

const ESC = '\u001b'
const DOWN = `${ESC}[B`
const CLICK = `${ESC}[<0;10;20M`
const WHEEL_UP = `${ESC}[<64;5;6M`
const WHEEL_DOWN = `${ESC}[<65;5;6M`
const paste = (text: string): string => `${ESC}[200~${text}${ESC}[201~`

/** Ink stops reading and starts again, as it does for a pager. */
const SUSPEND = Symbol()

/** A text arrives in one read. A number is a delay in milliseconds. */
type Step = string | number | typeof SUSPEND

/** The input that the program has received through Ink after these steps. */
async function receive(steps: readonly Step[]): Promise<readonly string[]> {
  const received: string[] = []
  const clock = new HeldClock()
  const terminal = Object.assign(new PassThrough(), { isTTY: true, setRawMode: () => {} })
  const query = createTerminalQuery(clock, ({ charset, isLight }) =>
    received.push(charset ?? (isLight ? 'light' : 'dark')),
  )
  query.send({ background: false, widths: true }, () => {})
  const stdin = filterInput(
    terminal as unknown as NodeJS.ReadStream,
    clock,
    ({ column, row, ...action }) => {
      received.push(`${action.kind === 'click' ? action.button : `wheel ${action.steps}`} at ${column},${row}`)
    },
    query.intercept,
  )
  const note = (input: string) => received.push(input)
  const app = render(<Listener note={note} />, {
    stdin,
    stdout: new PassThrough(),
    exitOnCtrlC: false,
    patchConsole: false,
  })
  await setImmediate()
  for (const step of steps) {
    if (step === SUSPEND) app.rerender(<Listener key="resumed" note={note} />)
    else if (typeof step === 'number') clock.advance(step)
    else terminal.write(step)
    await setImmediate()
  }
  app.unmount()
  await app.waitUntilExit()
  return received
}

function Listener({ note }: { readonly note: (input: string) => void }): null {
  useKeys(
    (key, isBatched) => note(isBatched ? `batched ${key}` : key),
    text => note(`pasted ${text}`),
  )
  return null
}

const CASES: readonly (readonly [what: string, steps: readonly Step[], received: readonly string[]])[] = [
  ['a click without its release', [`${CLICK}${ESC}[<0;10;20m`], ['left at 9,19']],
  ['a right click', [`${ESC}[<2;1;1M`], ['right at 0,0']],
  ['a click in a very large terminal', [`${ESC}[<0;1200;300M`], ['left at 1199,299']],
  ['nothing for unused buttons and modifiers', [`${ESC}[<1;5;6M${ESC}[<4;5;6M${ESC}[<35;5;6M${ESC}[<0;0;6M`], []],
  ['fast wheel steps as one event', [WHEEL_DOWN.repeat(300)], ['wheel 300 at 4,5']],
  ['nothing for wheel steps that cancel out', [WHEEL_UP + WHEEL_DOWN], []],
  ['text that resembles a click as keys', ['[<0;1;1M'], Array.from('[<0;1;1M', key => `batched ${key}`)],
  ['a click within pasted text as text', [paste(`a${CLICK}`)], [`pasted a${CLICK}`]],
  [
    'the input of one read in its order',
    [`d${CLICK}${WHEEL_UP}j${WHEEL_DOWN}${ESC}[I${paste('x')}${CLICK}${DOWN}`],
    ['d', 'left at 9,19', 'wheel -1 at 4,5', 'j', 'wheel 1 at 4,5', 'pasted x', 'left at 9,19', 'down'],
  ],
  ['nothing for Esc within 100 ms', [ESC, 99], []],
  ['Esc after 100 ms', [ESC, 100], ['esc']],
  ['Esc before a click', [ESC + CLICK], ['esc', 'left at 9,19']],
  ['Esc before an arrow', [ESC + DOWN], ['esc', 'down']],
  ['Esc before Enter', [`${ESC}\r`], ['esc', 'enter']],
  ['Esc before pasted text', [ESC + paste('dy')], ['esc', 'pasted dy']],
  ['each Esc of several', [ESC + ESC, 30, ESC, 100, ESC, 100], ['esc', 'esc', 'esc', 'esc']],
  ['Alt with a key', [`${ESC}b${ESC}B${ESC}\u007f${ESC}ü`], ['alt+b', 'alt+B', 'alt+backspace', 'alt+ü']],
  ['Alt with an arrow or Delete from rxvt', [`${ESC}${ESC}[D${ESC}${ESC}[3~`], ['alt+left', 'alt+delete']],
  ['Alt with a letter that follows within 20 ms', [ESC, 19, 'd'], ['alt+d']],
  ['Esc and a later letter without a delay', [ESC, 20, 'd'], ['esc', 'd']],
  ['Esc and a later arrow without Alt', [ESC, 20, `${ESC}[D`], ['esc', 'left']],
  ['Esc and then [', [ESC, 150, '[', 100], ['esc', '[']],
  ['Esc and then O', [ESC, 150, 'O', 100], ['esc', 'O']],
  ['Esc and a fast [', [ESC, 40, '[', 500], ['esc', '[']],
  ['Esc with [ or O in one read as Alt', [`${ESC}[`, 500, `${ESC}O`, 500], ['alt+[', 'alt+O']],
  ['Esc, [ and B at the speed of typing', [ESC, 150, '[', 150, 'B'], ['esc', '[', 'B']],
  ['keys after Esc that end no sequence', [ESC, 40, '[', 40, ']'], ['esc', 'batched [', 'batched ]']],
  ['a word after Esc', [ESC, 150, 'Ok'], ['esc', 'batched O', 'batched k']],
  ['[ without a delay after another key', [ESC, 150, 'j', '['], ['esc', 'j', '[']],
  ['a sequence with a long delay in its numbers', [`${ESC}[6`, 4999, '~'], ['pagedown']],
  ['pasted text with any delay', [`${ESC}[200~d`, 60_000, `y${ESC}`, 60_000, '[201~'], ['pasted dy']],
  ['only the key after a sequence without an end', [`${ESC}[<0;1`, 5000, 'j'], ['j']],
  ['only the key that interrupts a sequence', [`${ESC}[<0;1`, '\u0003'], ['ctrl+c']],
  ['no Esc from before another program', [ESC, SUSPEND, 100, 'j'], ['j']],
]

for (const [what, steps, received] of CASES) {
  test(`the dashboard receives ${what}`, async () => assert.deepEqual(await receive(steps), received))
}

const SEQUENCES: readonly (readonly [sequence: string, ...received: string[]])[] = [
  [DOWN, 'down'],
  [`${ESC}OB`, 'down'],
  [`${ESC}[6~`, 'pagedown'],
  [`${ESC}[6$`, 'pagedown'],
  [`${ESC}[[6~`, 'pagedown'],
  [`${ESC}[1;2C`, 'shift+right'],
  [`${ESC}[Z`, 'shift+tab'],
  [`${ESC}[[A`, 'f1'],
  [`${ESC}[15~`, 'f5'],
  [`${ESC}[O`],
  [CLICK, 'left at 9,19'],
  [paste('dy'), 'pasted dy'],
]

for (const [sequence, ...received] of SEQUENCES) {
  test(`${JSON.stringify(sequence)} can be split anywhere`, async () => {
    for (let at = 1; at < sequence.length; at += 1) {
      const steps = [`j${sequence.slice(0, at)}`, at === 1 ? 99 : 499, `${sequence.slice(at)}k`, 10_000]
      assert.deepEqual(await receive(steps), ['j', ...received, 'k'], `split at ${at}`)
    }
    assert.deepEqual(await receive([...sequence].flatMap(character => [character, 99])), received)
  })

  test(`the rest of ${JSON.stringify(sequence)} is not typed after Esc has timed out`, async () => {
    assert.deepEqual(await receive([ESC, 10_000, sequence.slice(1)]), ['esc', ...received])
    assert.deepEqual(await receive([ESC, 10_000, ...sequence.slice(1)]), ['esc', ...received])
  })
}

const WHITE = `${ESC}]11;rgb:ffff/ffff/ffff${ESC}\\`
const ATTRIBUTES = `${ESC}[?62;22c`

for (const [what, steps, received] of [
  ['between keys', [`a${WHITE}b${ATTRIBUTES}c`], ['a', 'light', 'b', 'c']],
  ['about its cursor, in two parts', [`a${ESC}[24;`, 2000, '7Rb'], ['a', 'wide', 'b']],
  ['about its cursor, whose start has timed out', [`${ESC}[`, 1000, '24;7R'], ['alt+[', 'wide']],
  ['with BEL and two digits', [`${ESC}]11;rgb:1E/1E/2E\u0007`], ['dark']],
  ['with an alpha channel', [`${ESC}]11;rgba:fdfd/f6f6/e3e3/ffff\u0007`], ['light']],
  ['without a colour', [`${ESC}]11;?\u0007${ATTRIBUTES}`], []],
  ['without its end', [`${ESC}]11;rgb:ff`, 'q'], ['q']],
  ['one character at a time', [...(WHITE + ATTRIBUTES)].flatMap(character => [character, 50]), ['light']],
  ['that stalls', [WHITE.slice(0, 11), 60_000, WHITE.slice(11), `${ESC}[?6`, 60_000, '2;22c'], ['light']],
  ['whose first character has timed out', [ESC, 1000, WHITE.slice(1)], ['esc', 'light']],
  ['whose first two characters have timed out', [`${ESC}]`, 1000, WHITE.slice(2)], ['alt+]', 'light']],
]) {
  test(`an answer of the terminal ${what}`, async () =>
    assert.deepEqual((await receive(steps)).toSorted(), received.toSorted()))
}
