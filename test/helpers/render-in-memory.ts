import assert from 'node:assert/strict'
import { renderFiles } from '../../source/cli/commands/render/render-files.ts'
import { readCommandLine } from '../../source/cli/parser/command-line.ts'

/** `content`: the bytes as text. */
export type RenderedFile = { readonly file: string; readonly bytes: Buffer; readonly content: string }

/** Does what `swarmtop render FILE --output OUTPUT… FLAG…` does, but keeps the files in memory. */
export async function renderInMemory(file: string, outputs: readonly string[] = [], flags: readonly string[] = []) {
  const command = readCommandLine(['render', file, ...outputs.flatMap(output => ['--output', output]), ...flags], {})
  if (command.kind === 'usage') return { ok: false, errorKind: 'usage', text: command.text } as const
  assert.ok(command.kind === 'render')
  const files: RenderedFile[] = []
  const notices: string[] = []
  const progress = new Set<string | null>()
  const error = await renderFiles(command, {
    checkFile: async () => null,
    saveFile: async ({ file }, content) => {
      const bytes = Buffer.concat(await Array.fromAsync(content, part => Buffer.from(part)))
      files.push({ file, bytes, content: bytes.toString() })
      return null
    },
    showNotice: notice => notices.push(notice),
    showProgress: text => progress.add(text),
  })
  return error ?? ({ ok: true, files, notices, progress } as const)
}

/** Like `renderInMemory`, but an error fails the test. */
export async function renderOrFail(...arguments_: Parameters<typeof renderInMemory>) {
  const rendered = await renderInMemory(...arguments_)
  return rendered.ok ? rendered : assert.fail(rendered.text)
}
