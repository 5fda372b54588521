import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { readFileSync, readlinkSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { type TestContext, test } from 'node:test'
import { setImmediate } from 'node:timers/promises'
import * as fc from 'fast-check'
import { OutputTail } from '../../source/engine/program-output.ts'
import { runProgram } from '../../source/engine/run-program.ts'
import { temporaryFolder } from '../helpers/process/temporary-folder.ts'
import { waitFor } from '../helpers/process/wait-for.ts'
import { seeded } from '../helpers/properties.ts'

const KEPT_BYTES = 256 * 1024

const run = (script: string, limit = {}, stopSignal?: AbortSignal) =>
  runProgram(['/bin/sh', '-c', script], {
    environment: process.env,
    limit: { bytes: 2 ** 20, ms: 600_000, ...limit },
    signal: new AbortController().signal,
    stopSignal,
  })

test('both streams arrive in order, also through /dev/stderr', async () => {
  const ended = await run('echo 1; echo 2 >&2; echo 3 >/dev/stderr; echo 4 >/dev/stdout; exit 7')
  assert.deepEqual(ended, { exitCode: 7, output: '1\n2\n3\n4\n', exceededLimit: null })
})

test('a program may print as much as its limit, and no more', async () => {
  assert.equal((await run('printf 12345', { bytes: 5 })).exceededLimit, null)
  assert.equal((await run('printf 123456; sleep 600', { bytes: 5 })).exceededLimit, 'output')
})

test('a program that ignores SIGTERM is stopped at its limit, with its children', async () => {
  const { exitCode, exceededLimit, output } = await run("trap '' TERM; sleep 600 & yes")
  assert.deepEqual([exitCode, exceededLimit], [137, 'output'])
  assert.match(output.slice(0, 8), /^…\ny\ny/)
  assert.ok(output.length <= KEPT_BYTES + 1)
})

test('a program is stopped at its time limit', async () => {
  assert.equal((await run('sleep 600', { ms: 1 })).exceededLimit, 'time')
})

test('a program that is stopped has the exit code of SIGTERM', async () => {
  const ended = await run('sleep 600', {}, AbortSignal.abort())
  assert.deepEqual(ended, { exitCode: 143, output: '', exceededLimit: null })
})

test('a process in a group of its own is not waited for', async t => {
  const script = "require('child_process').spawn('sleep', ['600'], { detached: true, stdio: 'inherit' })"
  const { output, exitCode } = await run(`'${process.execPath}' -e "console.log(${script}.pid); process.exit()"`)
  t.after(() => process.kill(Number(output)))
  assert.equal(exitCode, 0)
})

/** Holds the timers, and runs a program to its end. Its output arrives only after `deliver`. */
async function runWithLateOutput(t: TestContext, signal: AbortSignal) {
  const folder = temporaryFolder(t)
  const [hold, pidLink] = [join(folder, 'hold'), join(folder, 'pid')]
  writeFileSync(hold, '')
  const late = `while [ -e ${hold} ]; do sleep 0.05; done; echo late`
  const script = `child_process.spawn('sh', ['-c', '${late}'], { detached: true, stdio: 'inherit' }).unref()
    fs.symlinkSync(String(process.pid), '${pidLink}')`
  t.mock.timers.enable({ apis: ['setTimeout'] })
  const limit = { bytes: 100, ms: 600_000 }
  const ended = runProgram([process.execPath, '-e', script], { environment: process.env, limit, signal })
  while (!hasEnded(pidLink)) await setImmediate()
  return { ended, deliver: () => rmSync(hold) }
}

function hasEnded(pidLink: string): boolean {
  try {
    return !process.kill(Number(readlinkSync(pidLink)), 0)
  } catch (error) {
    return error.code === 'ESRCH'
  }
}

test('output that arrives two seconds after the end of its program is kept', async t => {
  const { ended, deliver } = await runWithLateOutput(t, new AbortController().signal)
  t.mock.timers.tick(2000)
  deliver()
  assert.deepEqual(await ended, { exitCode: 0, output: 'late\n', exceededLimit: null })
})

test('the signal ends the wait for late output', async t => {
  const abort = new AbortController()
  const { ended } = await runWithLateOutput(t, abort.signal)
  abort.abort()
  assert.equal((await ended).output, '')
})

test('a program without a signal outlives this process, however much it prints then', async t => {
  const folder = temporaryFolder(t)
  const script = 'touch started; while kill -0 $PPID; do sleep 0.05; done; seq 200000 && echo complete >result'
  const program = `
    import { existsSync } from 'node:fs'
    import { runProgram } from '${join(import.meta.dirname, '../../source/engine/run-program.ts')}'
    process.chdir('${folder}')
    runProgram(['sh', '-c', '${script}'], { environment: process.env, limit: { bytes: 9999, ms: 600000 } })
    const timer = setInterval(() => existsSync('started') && clearInterval(timer), 10)`
  execFileSync(process.execPath, ['--input-type=module', '-e', program])
  assert.equal(await waitFor('the end', () => readFileSync(join(folder, 'result'), 'utf8') || null), 'complete\n')
})

test('the tail is the end of the output without its cut line, however the chunks are split', async () => {
  const whole = Buffer.from(Array.from({ length: 150_000 }, (_, index) => `${index}\n`).join(''))
  await fc.assert(
    fc.property(fc.array(fc.nat(300_000), { maxLength: 8 }), sizes => {
      const tail = new OutputTail()
      let at = 0
      for (const size of sizes) {
        tail.append(whole.subarray(at, at + size))
        at = Math.min(whole.length, at + size)
      }
      const end = whole.toString('latin1', Math.max(0, at - KEPT_BYTES), at)
      assert.ok(String(tail) === (at > KEPT_BYTES ? `…${end.slice(end.indexOf('\n'))}` : end))
    }),
    seeded(),
  )
})
