import assert from 'node:assert/strict'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { formatCast } from '../../../source/demo/cast/cast.ts'
import { MIN_SPEED } from '../../../source/swarm/api/simulation.ts'
import { program } from '../../helpers/built-program.ts'
import { renderOrFail } from '../../helpers/render-in-memory.ts'
import { openTerminal } from '../../helpers/terminal/terminal.ts'

export const PLAN_PICTURE = 'plan.png'
export const PLAN_ARGUMENTS = 'plan --simulate -- docker node update --availability drain node4'.split(' ')

const SIZE = { columns: 100, rows: 14 }

/** Renders the output of the readme's plan command. A tape can show only the dashboard. */
export async function renderPlanPicture(): Promise<Buffer> {
  const folder = await mkdtemp(join(tmpdir(), 'plan-picture-'))
  try {
    const data = `$ npm start -- ${PLAN_ARGUMENTS.join(' ')}\r\n${await runPlan(folder)}`
    const cast = join(folder, 'plan.cast')
    await writeFile(cast, formatCast({ ...SIZE, title: 'swarmtop plan', events: [{ at: 0, kind: 'output', data }] }))
    const [picture] = (await renderOrFail(cast, [PLAN_PICTURE])).files
    assert.ok(picture)
    return picture.bytes
  } finally {
    await rm(folder, { recursive: true })
  }
}

async function runPlan(home: string): Promise<string> {
  // On a slow machine, the scenario would begin an update before the plan reads it, and stderr would get a notice.
  const plan = program('--speed', String(MIN_SPEED), ...PLAN_ARGUMENTS)
  const command = ['sh', '-c', 'exec "$@" 2> /dev/null', 'sh', ...plan]
  const terminal = openTerminal({ ...SIZE, command, env: { HOME: home } })
  assert.equal((await terminal.exited).exitCode, 1, terminal.screen())
  return terminal.rawOutput()
}
