import assert from 'node:assert/strict'
import { test } from 'node:test'
import { apiNode } from '../builders/api.ts'
import { wellReading } from '../builders/cluster.ts'
import { type App, appWith } from '../dashboard/app.ts'
import { frameOf } from '../rendering/frame.tsx'
import { confirmQuestion } from './answer-question.ts'
import { allShown, type Shown } from './dashboard-screen.ts'

const askToDrain = () => appWith(wellReading).press('2', 'G', 'd').consider()

/** Time passes during each wait. A wait fails at once if its screen is not there. */
const terminalOf = (app: App) => ({
  press: (key: string) => app.press(key),
  waitForScreen: async (wanted: Shown) => {
    app.pass(400)
    const screen = frameOf(app.state)
    assert.ok(allShown(wanted)(screen), screen)
    return screen
  },
})

for (const withdrawals of [0, 2]) {
  test(`a yes that is withdrawn ${withdrawals} times is repeated as often`, async () => {
    const app = askToDrain()
    let answers = 0
    await confirmQuestion(terminalOf(app), () => {
      answers += 1
      if (answers <= withdrawals) {
        const changed = apiNode({ name: 'w2', labels: { zone: String(answers) } })
        const nodes = wellReading.nodes?.map(node => (node.ID === changed.ID ? changed : node))
        app.readNext({ ...wellReading, nodes }).plan()
      }
      app.keepFresh().press('y')
    })
    assert.equal(answers, withdrawals + 1)
    assert.equal(app.effects.filter(({ kind }) => kind === 'operate').length, 1)
  })
}

test('a lost key is not repeated', async t => {
  const loseKey = t.mock.fn()
  await assert.rejects(confirmQuestion(terminalOf(askToDrain()), loseKey), /Drain w2\?/)
  assert.equal(loseKey.mock.callCount(), 1)
})
