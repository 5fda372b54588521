import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { run } from '../../real-engines/lab/commands.ts'

/**
 * Opens a page in headless Chromium and runs a script in it. The script reads the variable `given`, and passes its
 * result to `tell(value)`. The virtual clock of the page skips idle time.
 */
export async function runInPage(page: { readonly script: string; readonly given: unknown; readonly head?: string }) {
  const directory = await mkdtemp(join(tmpdir(), 'page-'))
  try {
    const file = join(directory, 'page.html')
    await writeFile(file, pageOf(page))
    const command = ['chromium', ...OPTIONS, `--user-data-dir=${directory}`, pathToFileURL(file).href]
    // Chromium also writes to its home folder.
    return readAnswer(await run('env', [`HOME=${directory}`, ...command]))
  } finally {
    await rm(directory, { recursive: true, force: true, maxRetries: 5 })
  }
}

/** The sandbox does not work for root. */
const OPTIONS = ['--headless', '--no-sandbox', '--disable-gpu', '--virtual-time-budget=5000', '--dump-dom']

function pageOf({ script, given, head = '' }: Parameters<typeof runInPage>[0]): string {
  return `<!doctype html><html><head><meta charset="utf-8">${head}</head><body><script>
    const answer = value => document.documentElement.setAttribute('data-answer', encodeURIComponent(JSON.stringify(value)))
    const tell = value => answer({ value })
    window.onerror = (event, source, line) => answer({ problem: event + ' at ' + source + ':' + line })
    window.onunhandledrejection = ({ reason }) => answer({ problem: String(reason?.stack ?? reason) })
    const given = ${JSON.stringify(given).replaceAll('<', '\\u003c')}
    </script><script src="${pathToFileURL(script).href}"></script></body></html>`
}

function readAnswer(html: string): unknown {
  const answer = /<html[^>]* data-answer="([^"]*)"/.exec(html)?.[1]
  if (answer === undefined) throw new Error(`the page returned no result: ${html.slice(0, 500)}`)
  const { value, problem } = JSON.parse(decodeURIComponent(answer)) as { value?: unknown; problem?: string }
  if (problem !== undefined) throw new Error(`in the page: ${problem}`)
  return value
}
