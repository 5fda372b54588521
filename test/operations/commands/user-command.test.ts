import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { formatShellCommand } from '../../../source/basics/shell-command.ts'
import { splitTypedWords } from '../../../source/basics/typed-words.ts'
import {
  parseDeploy,
  parseOtherCommand,
  toOperation,
  wordsOf,
} from '../../../source/operations/commands/user-command.ts'
import { seeded } from '../../helpers/properties.ts'
import { assertClearSentence, damagedText } from '../../helpers/texts/damaged-input.ts'

test(':deploy takes a stack, its files and the options of the docker CLI', () => {
  const table = [
    ['shop stack.yml', '--compose-file|stack.yml|shop'],
    ['-c a.yml --prune shop b.yml', '--prune|--compose-file|a.yml|--compose-file|b.yml|shop'],
    ["shop 'my stack.yml' --with-registry-auth", '--with-registry-auth|--compose-file|my stack.yml|shop'],
    ['shop ~/a.yml --resolve-image=never', '--resolve-image|never|--compose-file|/home/ops/a.yml|shop'],
  ]
  for (const [text = '', words] of table) {
    const command = parseDeploy(text, '/home/ops')
    assert.equal(typeof command === 'string' ? command : wordsOf(command).join('|'), `docker|stack|deploy|${words}`)
  }
})

test(':deploy explains wrong input in one sentence', () => {
  const table = [
    ['shop', ':deploy needs a stack and a file: deploy shop stack.yml'],
    ['stack.yml shop', '"stack.yml" is not the name of a stack, which comes first: deploy shop stack.yml'],
    ['shop -c -', ":deploy can't read the stack from standard input: name its file"],
    ['shop a.yml --prun', ':deploy has no option --prun: did you mean --prune?'],
    ['shop a.yml --resolve-image', '--resolve-image needs one of always, changed, never'],
  ]
  for (const [text = '', sentence] of table) assert.equal(parseDeploy(text), sentence)
})

test(':plan splits its words without a shell, and the journal gets no arguments', () => {
  const table = [
    ['docker service update --env-add A=b api', 'docker|service|update|--env-add|A=b|api', 'docker service update'],
    [
      "/usr/bin/docker secret create 'a b' ~/a '~/b'",
      '/usr/bin/docker|secret|create|a b|/home/ops/a|~/b',
      'docker secret create',
    ],
    ['docker --config ci stack rm shop', 'docker|--config|ci|stack|rm|shop', 'docker'],
  ]
  for (const [text = '', words, name] of table) {
    const command = parseOtherCommand(text, '/home/ops')
    assert.deepEqual([wordsOf(command).join('|'), toOperation(command, null).name], [words, name])
  }
})

test('a damaged deploy has a stack and files, or gets a sentence', async () => {
  const samples = ['shop stack.yml ~/prod.yml --prune', `-c "my stack.yml" --resolve-image=never -c 'a b'\\ c.yml shop`]
  const property = fc.property(damagedText(samples), text => {
    const parsed = parseDeploy(text)
    if (typeof parsed === 'string') assertClearSentence(parsed, text)
    else assert.ok(parsed.files.length > 0 && wordsOf(parsed).every(word => word.length > 0))
  })
  await fc.assert(property, seeded(200))
})

test('a damaged command has a name for the journal, and its words are the same after quoting', async () => {
  const samples = [
    'docker service scale shop_web=3',
    String.raw`/usr/bin/docker node update --label-add "a=b c" $'w\x31\t' 'w2'`,
  ]
  const property = fc.property(damagedText(samples), text => {
    const command = parseOtherCommand(text)
    assert.match(toOperation(command, null).name, /^[\w .+-]+$/)
    const words = [...wordsOf(command), ...splitTypedWords(text)]
    const again = splitTypedWords(formatShellCommand(words))
    assert.deepEqual(
      again,
      words.map(word => word.replaceAll('\0', '␀')),
    )
  })
  await fc.assert(property, seeded())
})
