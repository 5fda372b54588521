import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { DEFAULT_TAPE_SETTINGS } from '../../../source/demo/tape/tape.ts'
import { DEFAULT_TAPE_SIZE } from '../../../source/demo/tape/tape-size.ts'
import { openRecorder } from '../../helpers/dashboard/open-recorder.ts'
import { withScope } from '../../helpers/process/at-end.ts'
import { temporaryFolder } from '../../helpers/process/temporary-folder.ts'
import { startDashboard } from '../../helpers/start-dashboard.ts'
import { DEMOS } from './tapes.ts'

/** The recording in the demo of a replay. */
export const INCIDENT = 'incident.jsonl'

const LASTS_MS = 290_000

/** The first minutes of the shop of the demos as --record would have written them, the same each time. */
export const recordIncident = (): Promise<string> =>
  withScope(async scope => {
    const file = join(temporaryFolder(scope), INCIDENT)
    const recorder = await openRecorder(file)
    const { seed, speed, startAt } = DEFAULT_TAPE_SETTINGS
    const dashboard = await startDashboard(scope, join(DEMOS, 'shop.yaml'), {
      ...{ seed, speed, startAt, ...DEFAULT_TAPE_SIZE },
      isRecorded: true,
      observe: recorder.observe.bind(recorder),
      // The recorder would merge readings that arrive while it writes.
      afterStep: () => recorder.whenWritten(),
    })
    await dashboard.pass(startAt + LASTS_MS - dashboard.now())
    await recorder.close()
    return readFile(file, 'utf8')
  })
