import assert from 'node:assert/strict'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { join } from 'node:path'
import { type TestContext, test } from 'node:test'
import { atEnd } from '../helpers/process/at-end.ts'
import { temporaryFolder } from '../helpers/process/temporary-folder.ts'
import { limitsOf } from './kinds.ts'
import { Output } from './output.ts'
import { KILL_DELAY_MS, runBatch } from './run-batch.ts'

const PASSES = "test('passes', () => {})"

/** Runs each code as a test file, with the runner's clock held. The files are `0.mjs`, `1.mjs` and so on. */
function start(t: TestContext, codes: readonly string[], { name, extension = 'mjs', isPair = false } = {}) {
  t.mock.timers.enable({ apis: ['setTimeout', 'setInterval'] })
  const folder = temporaryFolder(t)
  writeFileSync(join(folder, 'package.json'), '{"type":"module"}')
  const files = codes.map((code, index) => {
    const file = join(folder, `${index}.${extension}`)
    writeFileSync(file, `import { before, describe, test } from 'node:test'\n${code}`)
    return file
  })
  let text = ''
  const write = (more: string) => {
    text += more.replaceAll(`${folder}/`, '').replace(/\b(?:SEED|RUNS)=\d+ /g, '')
  }
  const output = new Output({ write }, { fileCount: files.length, isVerbose: true, hasTimes: false })
  const stop = new AbortController()
  const settings = { name, output, signal: stop.signal, waitingFiles: new Set(files) }
  const batches = isPair ? [files, files.toReversed()] : [files]
  const ended = Promise.all(batches.map(batch => runBatch(batch, settings))).then(() => {
    const hasPassed = output.close(['A note.'])
    return { hasPassed, text, counts: text.trimEnd().split('\n').at(-1) }
  })
  return { ended, stop, printed: () => text }
}

/** Code that starts a program, which ignores SIGTERM and holds a connection for as long as it runs. */
async function prepareProgram(t: TestContext) {
  const path = join(temporaryFolder(t), 'alive.sock')
  const server = createServer().listen(path)
  atEnd(t, () => server.close())
  const script = `process.on('SIGTERM', () => {}); net.connect('${path}')`
  const started = once(server, 'connection')
  return {
    code: `process.getBuiltinModule('child_process').spawn(process.execPath, ['-e', "${script}"])`,
    started,
    killed: started.then(([socket]) => once(socket.resume(), 'close')),
  }
}

test('each reason for skipping tests is named once', async t => {
  const skips = "test('reads', { skip: 'only Linux has /proc' }, () => {})"
  const { text } = await start(t, [PASSES, skips, skips]).ended
  assert.match(text, / s\.\nSkipped: only Linux has \/proc\nA note\.\n1 passed, 0 failed, 2 skipped\n$/)
})

test('the counts are the last line, after the notes', async t => {
  const prints = "test('prints', () => { process.stdout.write('half a line') })"
  const { hasPassed, text } = await start(t, [`${PASSES}; test.skip('is skipped')`, prints]).ended
  assert.match(text, /^half a line\nRan 2\/2 files in \d+ s\.\nA note\.\n2 passed, 0 failed, 1 skipped\n$/)
  assert.equal(hasPassed, true)
})

test('a failure is repeated at the end with its command', async t => {
  const fails = "describe('keys', () => test('are bound', () => { throw new Error('no key') }))"
  const { hasPassed, text, counts } = await start(t, [fails, PASSES]).ended
  assert.match(text, /^✖ 0\.mjs › keys › are bound\n {2}Error: no key\n +at /)
  const repeated =
    "✖ 0.mjs › keys › are bound\n  Error: no key\n  Repeat it: npm test -- 0.mjs --name='keys are bound'\n"
  assert.ok(text.includes(`Failures:\n${repeated}`), text)
  assert.deepEqual([hasPassed, counts], [false, '1 passed, 1 failed, 0 skipped'])
})

for (const [name, hasPassed, counts] of [
  ['--a (b)', true, '1 passed, 0 failed, 0 skipped'],
  ['typo', false, '0 passed, 0 failed, 0 skipped'],
  ['is skipped', false, '0 passed, 0 failed, 1 skipped'],
] as const) {
  test(`a run with the name "${name}" ${hasPassed ? 'passes' : 'fails, because no test ran'}`, async t => {
    const ended = await start(t, [PASSES, "test('--a (b)', () => {}); test.skip('is skipped')", PASSES], { name }).ended
    assert.deepEqual([ended.hasPassed, ended.counts], [hasPassed, counts])
    assert.equal(ended.text.includes('No test ran.'), !hasPassed)
  })
}

for (const [what, code, reason] of [
  ['cannot be loaded', "throw new Error('no module')", /Error: no module/],
  ['fails in a hook', `before(() => { throw new Error('no lab') }); ${PASSES}`, /Error: no lab/],
  ['exits with code 0', "test('exits', () => process.exit(0))", /ended its process, in or after the test "exits"/],
  ['is killed', "process.kill(process.pid, 'SIGKILL')", /was ended by SIGKILL, before its first test/],
] as const) {
  test(`a file that ${what} fails, and the other files run once`, async t => {
    const { hasPassed, text, counts } = await start(t, [PASSES, code, PASSES]).ended
    assert.match(text, /Failures:\n✖ 1\.mjs/)
    assert.match(text, reason)
    assert.deepEqual([hasPassed, counts], [false, '2 passed, 1 failed, 0 skipped'], text)
  })
}

test('while one batch of a pair is busy, the other runs each remaining file once, also after a crash', async t => {
  const mark = join(temporaryFolder(t), 'mark')
  const waits = `import { existsSync } from 'node:fs'
    test('waits for the next file', async () => { while (!existsSync('${mark}')) await new Promise(setImmediate) })`
  const marks = `import { writeFileSync } from 'node:fs'; test('marks', () => writeFileSync('${mark}', ''))`
  const { text, counts } = await start(t, [waits, marks, 'process.exit(0)', PASSES], { isPair: true }).ended
  assert.match(text, /Failures:\n✖ 2\.mjs\n.*Ran 4\/4 files/s)
  assert.equal(counts, '3 passed, 1 failed, 0 skipped')
})

test('a warning of React fails the test of a component that causes it', async t => {
  const code = `import { createElement } from '${import.meta.resolve('react')}'
    import { Box, renderToString } from '${import.meta.resolve('ink')}'
    const render = keys => void renderToString(createElement(Box, null, keys.map(key => createElement(Box, { key }))))
    test('repeats a key', () => render(['a', 'a']))
    test('has unique keys', () => render(['a', 'b']))`
  const { text, counts } = await start(t, [code], { extension: 'tsx' }).ended
  assert.match(text, /repeats a key\n.*React warns: Encountered two children with the same key/)
  assert.equal(counts, '1 passed, 1 failed, 0 skipped')
})

test('the name of its suite selects one of two tests with the same name', async t => {
  const code = `for (const name of ['keys', 'other keys']) describe(name, () => test('work', () => console.log(name)))`
  const { text, counts } = await start(t, [code], { name: 'keys work' }).ended
  assert.deepEqual([text.split('\n')[0], counts], ['keys', '1 passed, 0 failed, 0 skipped'])
})

test('a name runs no hooks of other files, and does not hide a file that cannot be loaded', async t => {
  const other = "before(() => console.log('a lab starts')); test('other', () => {})"
  const { text, counts } = await start(t, [PASSES, other, "throw new Error('no module')"], { name: 'passes' }).ended
  assert.match(text, /^✖ 2\.mjs\n {2}Error: no module/)
  assert.equal(counts, '1 passed, 1 failed, 0 skipped')
})

test('a name with a line separator and a very long reason arrive whole', async t => {
  const { text, counts } = await start(t, ["test('a\u2028b', () => { throw new Error('é'.repeat(1e6)) })"]).ended
  assert.ok(text.startsWith(`✖ 0.mjs › a\u2028b\n  Error: ${'é'.repeat(1e6)}\n`))
  assert.equal(counts, '0 passed, 1 failed, 0 skipped')
})

test('a test can await a timer that does not keep its process alive', async t => {
  const waits = "test('waits', () => new Promise(resolve => setTimeout(resolve, 50).unref()))"
  assert.equal((await start(t, [waits, PASSES]).ended).counts, '2 passed, 0 failed, 0 skipped')
})

test('an error after the end of its test fails the run', async t => {
  const late = "test('ends early', () => { setImmediate(() => { throw new Error('too late') }) })"
  const { hasPassed, text } = await start(t, [late]).ended
  assert.match(text, /too late/)
  assert.equal(hasPassed, false)
})

const BLOCK = 'Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0)'

for (const [what, wrap, place] of [
  ['hangs', code => `test('stuck', () => new Promise(() => { ${code} }))`, 'in or after the test "stuck"'],
  ['blocks its thread', code => `test('stuck', () => { ${code}; ${BLOCK} })`, 'in or after the test "stuck"'],
  ['blocks while it is loaded', code => `${code}; ${BLOCK}`, 'before its first test'],
] as const) {
  test(`a file that ${what} is named, and killed with its process group`, async t => {
    const program = await prepareProgram(t)
    const { ended } = start(t, [PASSES, wrap(program.code), PASSES])
    await program.started
    const { hangMs } = limitsOf([])
    t.mock.timers.tick(hangMs)
    t.mock.timers.tick(KILL_DELAY_MS)
    const { hasPassed, text, counts } = await ended
    assert.ok(
      text.includes(`Failures:\n✖ 1.mjs\n  The file hung for ${hangMs / 1000} s and was killed, ${place}.`),
      text,
    )
    assert.deepEqual([hasPassed, counts], [false, '2 passed, 1 failed, 0 skipped'])
    await program.killed
  })
}

test('an interruption kills the process group, and keeps the failures so far', async t => {
  const program = await prepareProgram(t)
  const code = `test('fails', () => { throw new Error('no') }); test('blocks', () => { ${program.code}; ${BLOCK} })`
  const { ended, stop } = start(t, [code, PASSES])
  await program.started
  stop.abort()
  t.mock.timers.tick(KILL_DELAY_MS)
  const { text, counts } = await ended
  assert.match(text, /Failures:\n✖ 0\.mjs › fails\n/)
  assert.equal(counts, '0 passed, 1 failed, 0 skipped')
  await program.killed
})

test('progress is printed within 30 s without a terminal', async t => {
  const { ended, printed } = start(t, [PASSES])
  t.mock.timers.tick(30_000)
  assert.match(printed(), /^(0\/1 files in \d+ s: 0 passed, 0 failed\n)+$/)
  await ended
})
