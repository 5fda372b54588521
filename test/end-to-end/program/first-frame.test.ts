import assert from 'node:assert/strict'
import { globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import packageJson from '../../../package.json' with { type: 'json' }
import { copyBuild, swarmtop } from '../../helpers/built-program.ts'
import { temporaryFolder } from '../../helpers/process/temporary-folder.ts'
import { startFakeEngine } from '../../helpers/servers/fake-engine.ts'

/** Writes the name of each file of the program to `LOG` when it is compiled, and `frame` for each frame. */
const LOG_START = `
const fs = require('node:fs')
const vm = require('node:vm')
const log = line => fs.writeSync(file, line + '\\n')
const file = fs.openSync(process.env.LOG, 'a')
vm.Script = class extends vm.Script {
  constructor(code, options) {
    super(code, options)
    log(/\\/dist\\/(.+)-[\\w-]{8}\\.js$/.exec(options.filename)[1])
  }
}
const write = process.stdout.write.bind(process.stdout)
process.stdout.write = (text, ...rest) => {
  if (text.includes('connecting')) log('frame')
  return write(text, ...rest)
}
`

function logStart(context) {
  const folder = temporaryFolder(context)
  const [hook, log] = [join(folder, 'log-start.cjs'), join(folder, 'log')]
  writeFileSync(hook, LOG_START)
  // A file that only exports another one has the same name.
  const readSteps = () => [...new Set(readFileSync(log, 'utf8').trim().split('\n'))]
  return { env: { NODE_OPTIONS: `--require ${hook}`, LOG: log }, readSteps }
}

test('the first frame needs only the code of the start and of Ink, and no answer from the engine', async context => {
  const { env, readSteps } = logStart(context)
  const { endpoint } = await startFakeEngine(context, { '/info': () => {} })
  await swarmtop(['--host', endpoint.name], { env }).open(context).waitForScreen('connecting')
  const steps = readSteps()
  assert.deepEqual(steps.slice(0, steps.indexOf('frame')), ['main', 'connection', 'text', 'dashboard'])
})

for (const [words, exitCode, files] of [
  ['--version', 0, 'main'],
  ['--help', 0, 'main'],
  ['status --simulate quiet-day', 0, 'main, connection'],
  ['status --simulate quiet-day --json', 0, 'main, connection'],
  ['status --host unix:///nowhere.sock', 3, 'main, connection'],
]) {
  test(`${words} loads no screen, even if the configuration names one`, async context => {
    const { env, readSteps } = logStart(context)
    const folder = temporaryFolder(context)
    mkdirSync(join(folder, 'swarmtop'))
    writeFileSync(
      join(folder, 'swarmtop/config.yaml'),
      'screen: nodes\ncolumns:\n  nodes: [hostname]\nkeys:\n  drain: f9',
    )
    const { code } = await swarmtop(words.split(' '), { env: { ...env, XDG_CONFIG_HOME: folder } }).run()
    assert.equal(code, exitCode)
    assert.equal(['main', 'connection', 'dashboard'].filter(name => readSteps().includes(name)).join(', '), files)
  })
}

test('the code that status loads has neither Ink nor yoga', () => {
  const dist = new URL('../../../dist/', import.meta.url)
  const read = (name: string) =>
    globSync(`${name}-*.js`, { cwd: dist })
      .map(file => readFileSync(new URL(file, dist)))
      .join('')
  for (const word of ['ink-box', 'WebAssembly'])
    assert.deepEqual(
      ['main', 'connection', 'dashboard'].filter(name => read(name).includes(word)),
      ['dashboard'],
    )
})

test('the screen is opened and erased once', async context => {
  const { endpoint } = await startFakeEngine(context)
  const terminal = swarmtop(['--host', endpoint.name]).open(context)
  await terminal.waitForScreen('live')
  terminal.press('?')
  await terminal.waitForScreen('Help')
  const count = (sequence: string) => terminal.rawOutput().split(sequence).length - 1
  assert.deepEqual([count('\u001b[?1049h'), count('\u001b[H\u001b[J'), count('\u001b[2J')], [1, 1, 0])
})

test('the terminal stays as it is if the installation lacks Ink', async context => {
  const dist = copyBuild(context)
  for (const chunk of globSync('dashboard-*.js', { cwd: dist })) rmSync(join(dist, chunk))
  const { endpoint } = await startFakeEngine(context)
  const terminal = swarmtop(['--host', endpoint.name], { build: dist }).open(context)
  assert.equal((await terminal.exited).exitCode, 70)
  assert.match(terminal.rawOutput(), /is missing: install swarmtop again/)
  const modes = [terminal.isAlternateScreen(), terminal.isBracketedPaste(), terminal.isCursorVisible()]
  assert.deepEqual(modes, [false, false, true])
})

/** A method of the text fails. The header slices `trends` while React renders, and Ink repeats `━` while it paints a border. */
const CRASHES = [
  ['a component of the first frame', 'slice', 'trends', ''],
  ['a component of a later frame', 'slice', 'trends', '?'],
  ['Ink in a later frame', 'repeat', '━', '?'],
] as const

for (const [where, method, text, key] of CRASHES) {
  test(`a crash of ${where} is reported on the restored terminal`, async context => {
    const folder = temporaryFolder(context)
    const [hook, trigger] = [join(folder, 'break-drawing.cjs'), join(folder, 'break')]
    writeFileSync(
      hook,
      `const original = String.prototype.${method}
      String.prototype.${method} = function (...numbers) {
        if (this.length < 30 && this.includes('${text}') && require('node:fs').existsSync('${trigger}')) throw new Error('no lines')
        return original.apply(this, numbers)
      }`,
    )
    if (key === '') writeFileSync(trigger, '')
    const { endpoint } = await startFakeEngine(context)
    const terminal = swarmtop(['--host', endpoint.name], {
      columns: 200,
      env: { NODE_OPTIONS: `--require ${hook}` },
    }).open(context)
    if (key !== '') {
      await terminal.waitForScreen('live')
      writeFileSync(trigger, '')
      terminal.press(key)
    }
    assert.equal((await terminal.exited).exitCode, 70)
    assert.match(terminal.rawOutput(), /swarmtop crashed[\s\S]*no lines/)
    assert.ok(terminal.rawOutput().includes(`swarmtop ${packageJson.version}, Node ${process.versions.node}`))
    assert.match(terminal.rawOutput(), /at [a-z]+[A-Z][a-z]{2}\w* \(\S+\/dist\/dashboard-/)
    assert.deepEqual([terminal.isAlternateScreen(), terminal.isCursorVisible()], [false, true])
  })
}

test('a terminal that is too small from the start says so once', async context => {
  const { endpoint } = await startFakeEngine(context)
  const terminal = swarmtop(['--host', endpoint.name], { columns: 50, rows: 12 }).open(context)
  await terminal.waitForScreen('too small')
  terminal.press('q')
  await terminal.exited
  assert.equal(terminal.rawOutput().split('too small').length, 2)
})
