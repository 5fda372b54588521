import assert from 'node:assert/strict'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { formatCast, isLastOutput } from '../../../source/demo/cast/cast.ts'
import { withScope } from '../../helpers/process/at-end.ts'
import { temporaryFolder } from '../../helpers/process/temporary-folder.ts'
import { renderOrFail } from '../../helpers/render-in-memory.ts'

export const OVERVIEW_PICTURE = 'overview.png'

const [COLUMNS, ROWS] = [80, 24]
const TAPE = `Set Columns ${COLUMNS}\nSet Rows ${ROWS}\nDown 5\nSleep 24s\n`

/** Each label stands beside the first line that matches its pattern. */
const LABELS = [
  [/1:Overview/, 'Screens', 'press the number'],
  [/Quorum/, 'Quorum', 'survives the loss of 1 manager'],
  [/mailer/, 'Problems', 'w shows the cause'],
  [/← Nodes/, 'Nodes and services', 'one ● for each task'],
  [/› storefront/, 'Selection', 'your keys act on this row'],
  [/Slots of/, 'Slots', 'each replica over time'],
  [/↓.*●.*━/, 'Update', 'old version ─, new version ━'],
  [/━✗/, 'Failure', 'a task ended at ✗'],
  [/^ \d\d:\d\d/, 'Events', '7 lists them all'],
  [/d drain/, 'Keys', '? shows more'],
] as const

/** Renders the overview of the default scenario, with labels on its right. */
export const renderOverviewPicture = (): Promise<Buffer> =>
  withScope(async scope => {
    const folder = temporaryFolder(scope)
    const { output, lines } = await playOverview(join(folder, 'overview.tape'))
    const labels = LABELS.map(([pattern, name, text]) => {
      const row = lines.findIndex(line => pattern.test(line)) + 1
      assert.ok(row > 0, `No line matches ${pattern}:\n${lines.join('\n')}`)
      return `\u001b[${row};${COLUMNS + 2}H\u001b[0;1;35m← ${name}:\u001b[0m ${text}`
    })
    const columns = COLUMNS + Math.max(...LABELS.map(([, name, text]) => ` ← ${name}: ${text}`.length))
    const events = [{ at: 0, kind: 'output', data: output + labels.join('') }] as const
    const cast = join(folder, 'overview.cast')
    await writeFile(cast, formatCast({ columns, rows: ROWS, title: 'swarmtop', events }))
    const [picture] = (await renderOrFail(cast, [OVERVIEW_PICTURE])).files
    assert.ok(picture)
    return picture.bytes
  })

async function playOverview(tape: string) {
  await writeFile(tape, TAPE)
  const [cast, screen] = (await renderOrFail(tape, ['overview.cast', 'overview.txt'])).files
  assert.ok(cast && screen)
  const [, ...events] = cast.content
    .trim()
    .split('\n')
    .map(line => JSON.parse(line))
  const output = events.flatMap(([, code, data]) => (code === 'o' && !isLastOutput(data) ? data : [])).join('')
  return { output, lines: screen.content.split('\n') }
}
