import assert from 'node:assert/strict'
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { type TestContext, test } from 'node:test'
import { MANUAL_PAGE_NAMES } from '../../../source/cli/parser/commands.ts'
import { copyBuild, swarmtop } from '../../helpers/built-program.ts'
import { temporaryFolder } from '../../helpers/process/temporary-folder.ts'

const SECTION = '## Drain\n\nPress `d` → done.\n\n### Limits\n\nNone.\n\n'
const PAGE = `# Operations\n\n${SECTION}## Scale\n`

/** A build whose manual has only one page with text. */
function buildWithPage(t: TestContext, page = PAGE): string {
  const build = copyBuild(t)
  const folder = join(build, '../media/docs')
  mkdirSync(folder, { recursive: true })
  for (const name of MANUAL_PAGE_NAMES) writeFileSync(join(folder, `${name}.md`), name === 'operations' ? page : '')
  return build
}

/** A folder for PATH, with cat and these scripts. */
function pathWith(t: TestContext, scripts: Record<string, string>): string {
  const folder = temporaryFolder(t)
  symlinkSync('/bin/cat', join(folder, 'cat'))
  for (const [name, text] of Object.entries(scripts))
    writeFileSync(join(folder, name), `#!/bin/sh\n${text}\n`, { mode: 0o755 })
  return folder
}

test('a pipe gets Markdown, and a search leads to a section', async t => {
  const options = { build: buildWithPage(t), env: { TERM: 'xterm', PAGER: 'echo paged' } }
  const run = (word: string) => swarmtop(['manual', word], options).run()
  assert.deepEqual(await run('operations'), { code: 0, out: PAGE, error: '' })
  assert.match((await run('press done')).out, /swarmtop manual operations\/drain\n/)
  assert.equal((await run('operations/drain')).out, SECTION)
  for (const [word, message] of [
    ['plans', 'The manual has no page or section with "plans": did you mean plan?'],
    ['helm', 'The manual has no page or section with "helm": swarmtop manual lists the pages'],
    ['operations/helm', 'The page has no section "helm": see swarmtop manual operations'],
  ])
    assert.deepEqual(await run(word), { code: 64, out: '', error: `swarmtop: ${message}\n` })
})

test('missing pages are reported', async t => {
  const build = copyBuild(t)
  for (const word of ['operations', 'drain'])
    assert.match((await swarmtop(['manual', word], { build }).run()).error, /^swarmtop: Can't read .*\.md: install/)
})

test('a terminal shows the page with any pager, and without one', async t => {
  const build = buildWithPage(t)
  const PATH = pathWith(t, { less: 'echo "less $LESS"; cat' })
  const table = [
    [{}, /^less -R -FX\n.*Press d →/s],
    [{ LESS: '-i', PAGER: 'less -S' }, /^less -R -i\n.*Press d/s],
    [{ NO_COLOR: '1', LANG: 'C' }, /^less.*Press `d` ->/s],
    [{ TERM: 'dumb' }, /^Operations.*Press `d`/s],
    [{ PAGER: '' }, /^Operations.*Press d/s],
    [{ PAGER: 'cat' }, /^Operations.*Press d/s],
    [{ PAGER: 'missing' }, /Press `d`.*Can't run missing: set \$PAGER/s],
    [{ PATH: pathWith(t, { less: '[ $# = 0 ] && echo BusyBox && cat' }) }, /^BusyBox.*Press `d`/s],
    [{ PATH: pathWith(t, { more: 'echo more; cat' }) }, /^more.*Press `d`/s],
    [{ PATH: pathWith(t, {}) }, /^Operations.*Press `d`/s],
  ] as const
  for (const [env, screen] of table) {
    const terminal = swarmtop(['manual', 'operations'], { build, env: { PATH, ...env } }).open(t)
    assert.deepEqual(await terminal.exited, { exitCode: 0, signal: 0 })
    assert.match(terminal.screen(), screen)
  }
})

test('swarmtop waits for a pager that survives Ctrl+C and reads only a part of the page', async t => {
  const build = buildWithPage(t, 'Press `d` to drain the selected node.\n\n'.repeat(10_000))
  const PATH = pathWith(t, { reader: `trap '' INT; echo ready; read key </dev/tty; echo "got $key"` })
  const terminal = swarmtop(['manual', 'operations'], { build, env: { PATH, PAGER: 'cat 2>&- | reader' } }).open(t)
  await terminal.waitForScreen('ready')
  terminal.press('ctrl+c q enter')
  assert.deepEqual(await terminal.exited, { exitCode: 0, signal: 0 })
  assert.match(terminal.screen(), /got q$/)
})
