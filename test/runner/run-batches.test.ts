import assert from 'node:assert/strict'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { join } from 'node:path'
import { type TestContext, test } from 'node:test'
import { setImmediate } from 'node:timers/promises'
import { atEnd } from '../helpers/process/at-end.ts'
import { temporaryFolder } from '../helpers/process/temporary-folder.ts'
import { LIMITS } from './kinds.ts'
import { Results } from './results.ts'
import { runBatches } from './run-batches.ts'

const PASSES = "test('passes', () => {})"
const FAILS = "describe('keys', () => test('are bound', () => { throw new Error('no key') }))"

/** Runs each code as a test file, in a pair of batches. The files are `0.mjs`, `1.mjs` and so on. */
async function run(t: TestContext, codes, { name, extension = 'mjs', signal = t.signal, lines = [] } = {}) {
  const folder = temporaryFolder(t)
  writeFileSync(join(folder, 'package.json'), '{"type":"module"}')
  const files = codes.map((code, index) => {
    const file = join(folder, `${index}.${extension}`)
    writeFileSync(file, `import { before, describe, test } from 'node:test'\n${code}`)
    return file
  })
  const results = new Results(files.length, true, line => lines.push(line))
  await runBatches({ ...LIMITS.fast, batches: [files, files.toReversed()], processes: 1 }, { name, signal, results })
  const hasPassed = results.close([])
  const text = lines.join('\n').replace(new RegExp(`${folder}/|\\b(SEED|RUNS)=\\d+ `, 'g'), '')
  return { hasPassed, text, counts: text.split('\n').at(-1) }
}

test('a run shows each file, and ends with its failures, the reasons for skipped tests, and the counts', async t => {
  const { hasPassed, text } = await run(t, [FAILS, `${PASSES}; test('reads', { skip: 'no /proc' }, () => {})`])
  assert.match(text, /^✖ 1\/2 [\d.]+ s 0\.mjs\n✔ 2\/2 [\d.]+ s 1\.mjs\n\nFailures:\n\n✖ 0\.mjs › keys › are bound\n/m)
  assert.match(text, /Failures:.* Error: no key\n.* Repeat it: npm test -- 0\.mjs --name=keys\n/s)
  assert.match(text, /\nSkipped: no \/proc\n1 passed, 1 failed, 1 skipped$/)
  assert.equal(hasPassed, false)
})

for (const [name, passed] of [
  ['--a (b)', 2],
  ['keys --a (b)', 1],
  ['is skipped', 0],
  ['typo', 0],
]) {
  test(`the name "${name}" selects ${passed} tests, and no hooks of other files`, async t => {
    const named = `test.skip('is skipped'); for (const name of ['keys', 'mouse']) describe(name, () => test('--a (b)'))`
    const { hasPassed, text, counts } = await run(t, [`before(() => process.exit()); ${PASSES}`, named], { name })
    assert.match(counts, new RegExp(`^${passed} passed, 0 failed`))
    assert.deepEqual([hasPassed, text.includes('No test ran.')], [passed > 0, passed === 0])
  })
}

for (const [what, code, reason] of [
  ['cannot be loaded', "throw new Error('no module')", /✖ 1\.mjs\n {2}Error: no module/],
  ['fails in a hook', `before(() => { throw new Error('no lab') }); ${PASSES}`, /✖ 1\.mjs\n {2}Error: no lab/],
  ['exits with code 0', "test('exits', () => process.exit(0))", /✖ 1\.mjs › exits\n {2}The file ended its process/],
  ['is killed', "process.kill(process.pid, 'SIGKILL')", /SIGKILL.*✖ 1\.mjs\n {2}The file ended its process/s],
  ['throws after its tests', "setImmediate(() => setImmediate(() => { throw new Error('too late') }))", /too late/],
]) {
  test(`a file that ${what} fails the run, and the other files run once`, async t => {
    const { hasPassed, text, counts } = await run(t, [PASSES, code, PASSES])
    assert.match(text, reason)
    assert.match(counts, /^2 passed/)
    assert.equal(hasPassed, false)
  })
}

test('a warning of React fails the test of a component that causes it', async t => {
  const code = `import { createElement } from '${import.meta.resolve('react')}'
    import { Box, renderToString } from '${import.meta.resolve('ink')}'
    const render = keys => void renderToString(createElement(Box, null, keys.map(key => createElement(Box, { key }))))
    test('repeats a key', () => render(['a', 'a']))
    test('has unique keys', () => render(['a', 'b']))`
  const { text, counts } = await run(t, [code], { extension: 'tsx' })
  assert.match(text, /repeats a key\n.*React warns: Encountered two children with the same key/)
  assert.equal(counts, '1 passed, 1 failed, 0 skipped')
})

test('a test can await a timer that does not keep its process alive', async t => {
  const waits = "test('waits', () => new Promise(resolve => setTimeout(resolve, 50).unref()))"
  assert.equal((await run(t, [PASSES, waits])).hasPassed, true)
})

const BLOCK = "console.log('blocking'); Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0)"

for (const [cause, stop] of [
  ['hung', ({ t }) => t.mock.timers.tick(LIMITS.fast.hangMs)],
  ['was interrupted', ({ abort }) => abort.abort()],
  ['ended its process', ({ socket }) => socket.write('kill your parent')],
]) {
  test(`a file that ${cause} is named, and its programs are killed`, async t => {
    const path = join(temporaryFolder(t), 'alive.sock')
    const server = createServer().listen(path)
    atEnd(t, () => server.close())
    const script = `process.on('SIGTERM', () => {}); net.connect('${path}').on('data', () => process.kill(process.ppid, 9))`
    const blocks = `process.getBuiltinModule('child_process').spawn(process.execPath, ['-e', "${script}"]); ${BLOCK}`
    const abort = new AbortController()
    t.mock.timers.enable({ apis: ['setTimeout'] })
    const lines = []
    const ended = run(t, [`${FAILS}; test('blocks', () => { ${blocks} })`], { signal: abort.signal, lines })
    const [socket] = await once(server, 'connection')
    while (!lines.includes('blocking')) await setImmediate()
    stop({ t, abort, socket })
    t.mock.timers.reset()
    await once(socket.resume(), 'close')
    assert.match((await ended).text, new RegExp(`Failures:.*are bound.*0\\.mjs › blocks\n  The file ${cause}\\.`, 's'))
  })
}
