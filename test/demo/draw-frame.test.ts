import assert from 'node:assert/strict'
import { test } from 'node:test'
import { stripVTControlCharacters } from 'node:util'
import { drawFrame } from '../../source/demo/draw-frame.tsx'
import { apiManager, apiService, apiTask, serviceIdOf } from '../helpers/builders/api.ts'
import { stateOf } from '../helpers/builders/state.ts'
import { everyPlace } from '../helpers/dashboard/every-screen.ts'
import { stateWithText } from '../helpers/texts/state-with-text.ts'

const error = 'the setting db_password="correct horse battery staple" is not one that the program knows'
const reading = {
  nodes: [apiManager('m1', { isLeader: true })],
  services: [apiService({ name: 'api', replicas: 1, status: [0, 1] })],
  tasks: [apiTask({ service: 'api', slot: 1, node: 'm1', state: 'failed', error })],
}

test('a password that continues on the next row is masked there too', async () => {
  let maskedFrames = 0
  for (let columns = 60; columns < 160; columns += 7) {
    for (const view of everyPlace([
      { kind: 'slot', ref: { kind: 'slot', serviceId: serviceIdOf('api'), slot: '1' } },
    ])) {
      const frame = await drawFrame(stateOf({ reading, columns, rows: 40, view }))
      const text = stripVTControlCharacters(frame)
      assert.doesNotMatch(text, /correct|horse|battery|staple/)
      maskedFrames += text.includes('•••') ? 1 : 0
    }
  }
  assert.ok(maskedFrames > 0)
})

test('each log line is drawn after the name of its task', async () => {
  const subject = { kind: 'service', id: serviceIdOf('api') } as const
  const view = { screen: { kind: 'logs', ref: subject }, focus: 'logs' } as const
  const state = stateWithText('imported batch 7', { columns: 120, rows: 36, view })
  const frame = stripVTControlCharacters(await drawFrame(state))
  assert.match(frame, /\| +imported batch 7/)
})
