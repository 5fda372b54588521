import assert from 'node:assert/strict'
import { test } from 'node:test'
import { convertCommandToAscii, foldScript, quoteForShell, wrapCommand } from '../../source/basics/shell-command.ts'

const wrap = (command: string, width: number, breaksWords = true) =>
  wrapCommand(command, { width, cellsOf: text => text.length, breaksWords })

const CASES: readonly (readonly [name: string, rows: readonly string[], expected: readonly string[]])[] = [
  ['a command that fits is unchanged', wrap('docker node rm w1', 17), ['docker node rm w1']],
  [
    'rows end between words, with each \\ in the last column',
    wrap('docker node update --availability drain w1', 24),
    ['docker node update     \\', '--availability drain w1'],
  ],
  [
    'a word longer than a row is broken',
    wrap('docker node rm abcdefghijkl', 8),
    ['docker \\', 'node   \\', 'rm     \\', 'abcdefg\\', 'hijkl'],
  ],
  [
    'each part of a quoted word has its own quotes',
    wrap("a 'b c d e f g'", 8),
    ['a      \\', "'b c d'\\", "' e f '\\", "'g'"],
  ],
  ['an escape sequence is not broken', wrap("$'abc\\x1bdef'", 9), ["$'abc'''\\", "$'\\x1bd'\\", "$'ef'"]],
  [
    'a word longer than a row is not broken without `breaksWords`',
    wrap('docker node rm abcdefghijkl', 8, false),
    ['docker \\', 'node   \\', 'rm     \\', 'abcdefghijkl'],
  ],
]

for (const [name, rows, expected] of CASES) {
  test(name, () => assert.deepEqual(rows, expected))
}

test('converts a command to ASCII', () => {
  assert.equal(convertCommandToAscii("docker stack rm 'a é'"), "docker stack rm 'a '$'\\xc3\\xa9'")
})

test('a quote between escapes is written as a byte, which the bash 3.2 of macOS also understands', () => {
  assert.equal(quoteForShell("a'\n"), String.raw`$'a\x27\n'`)
})

const SCRIPTS: readonly (readonly [name: string, script: string, folded: string])[] = [
  ['indents, empty lines and comments', '\n  a\n\n  # why\n  echo "#b  c" $#\n', 'a; echo "#b  c" $#'],
  ['operators', 'a &&\nb ||\nc |\nd &\nwait', 'a && b || c | d & wait'],
  ['a condition', 'if a; then\nb\nelse\nc\nfi\nd', 'if a; then b; else c; fi; d'],
  ['a loop in a group', '{\nwhile a; do\nb\ndone\n}\nc', '{ while a; do b; done; }; c'],
  ['a case', 'case $1 in\na) ;;\nb|c)\nd=$(e)\nf\n;;\nesac', 'case $1 in a) ;; b|c) d=$(e); f;; esac'],
  ['keywords as arguments', 'echo to do\necho log in\na', 'echo to do; echo log in; a'],
]
for (const [name, script, folded] of SCRIPTS)
  test(`a script with ${name} is folded into one line`, () => assert.equal(foldScript(script), folded))
