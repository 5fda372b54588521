import assert from 'node:assert/strict'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { formatCast } from '../../../source/demo/cast/cast.ts'
import { MIN_SPEED } from '../../../source/swarm/api/simulation.ts'
import { swarmtop } from '../../helpers/built-program.ts'
import { type TestScope, withScope } from '../../helpers/process/at-end.ts'
import { temporaryFolder } from '../../helpers/process/temporary-folder.ts'
import { renderOrFail } from '../../helpers/render-in-memory.ts'

export const PLAN_PICTURE = 'plan.png'
export const PLAN_ARGUMENTS = 'plan --simulate -- docker node update --availability drain node4'.split(' ')

const SIZE = { columns: 100, rows: 15 }

/** Renders the output of the readme's plan command. A tape can show only the dashboard. */
export const renderPlanPicture = (): Promise<Buffer> =>
  withScope(async scope => {
    const data = `$ npm start -- ${PLAN_ARGUMENTS.join(' ')}\r\n${await runPlan(scope)}`
    const cast = join(temporaryFolder(scope), 'plan.cast')
    await writeFile(cast, formatCast({ ...SIZE, title: 'swarmtop plan', events: [{ at: 0, kind: 'output', data }] }))
    const [picture] = (await renderOrFail(cast, [PLAN_PICTURE])).files
    assert.ok(picture)
    return picture.bytes
  })

async function runPlan(scope: TestScope): Promise<string> {
  // On a slow machine, the scenario would begin an update before the plan reads it, and stderr would get a notice.
  const wrapper = ['sh', '-c', 'exec "$@" 2> /dev/null', 'sh']
  // The picture has a dark background.
  const env = { COLORFGBG: '15;0' }
  const terminal = swarmtop(['--speed', String(MIN_SPEED), ...PLAN_ARGUMENTS], { ...SIZE, wrapper, env }).open(scope)
  assert.equal((await terminal.exited).exitCode, 1, terminal.screen())
  return terminal.rawOutput()
}
