import assert from 'node:assert/strict'
import { test } from 'node:test'
import { PromptLine } from '../../../source/dashboard/frame/prompt.tsx'
import { findCommands, PROMPT_COMMANDS } from '../../../source/dashboard/input/commands.ts'
import { ghostText, listCompletions } from '../../../source/dashboard/input/prompt.ts'
import { apiService } from '../../helpers/builders/api.ts'
import { wellReading } from '../../helpers/builders/cluster.ts'
import { type App, appWith } from '../../helpers/dashboard/app.ts'
import { renderLines } from '../../helpers/rendering/render-component.tsx'

const promptOf = ({ state }: App, columns = 60) =>
  renderLines(<PromptLine prompt={state.ui.navigation.prompt} />, { state, columns })

test('the prompt shows the typed text, the caret and a hint', () => {
  assert.deepEqual(promptOf(appWith(wellReading).type(':')), [' :▏   Tab complete  ↑↓ history  Enter run  Esc cancel'])
  assert.deepEqual(promptOf(appWith(wellReading).type(':s').press('left'), 30), [' :▏s   several commands matc…'])
})

const withCommand = (app: App, text: string): App => app.press(':').happen({ kind: 'pasted', text })
const hintOf = (app: App) => promptOf(app, 200)[0].replace(/^.*?▏\S* +/, '')
const ghostOf = ({ state }: App) => ghostText(state, state.ui.navigation.prompt)

test('the ghost text and the hint of each prefix of each command show what Enter runs', () => {
  const names = PROMPT_COMMANDS.flatMap(({ name, aliases = [] }) => [name, ...aliases])
  const words = new Set(names.flatMap(name => [...name].map((_, index) => name.slice(0, index + 1))))
  const app = appWith(wellReading)
  for (const word of words) {
    const [ghost, hint] = [ghostOf(withCommand(app, word)), hintOf(app)]
    const [offered = word] = listCompletions(app.state, app.state.ui.navigation.prompt).texts
    const [command, other] = findCommands(word)
    if (command === undefined) assert.deepEqual([ghost, hint], ['', 'no such command'], word)
    else if (other !== undefined)
      assert.deepEqual([ghost, hint], ['', 'several commands match: type more, or press Tab'], word)
    else {
      assert.deepEqual([findCommands(word + ghost), hint], [[command], command.description], word)
      if (findCommands(offered)[0] === command) assert.equal(word + ghost, offered)
      else assert.ok(hint.includes(command.name), `${word} offers ${offered}, so its hint must name ${command.name}`)
    }
    app.press('esc')
  }
})

test('Enter on :dr opens the doctor, and Tab completes it to drain', () => {
  assert.equal(appWith(wellReading).type(':dr').press('enter').view.screen.kind, 'checks')
  assert.equal(appWith(wellReading).type(':dr').press('tab').state.ui.navigation.prompt.text, 'drain')
})

test('the hint follows Enter to a subcommand, to the command of the screen, and through docker commands', () => {
  for (const [screen, text, hint] of [
    ['nodes', 'secret prune', /^remove the secrets that/],
    ['secrets', 'prune', /^remove the secrets that/],
    ['secrets', 'remove', /selected secrets$/],
    ['nodes', 'docker service ps api', /^opens its screen/],
    ['nodes', 'docker run alpine', /^no key does exactly this$/],
    ['nodes', 'service logs --details api', /^no key does exactly this$/],
  ] as const)
    assert.match(hintOf(withCommand(appWith(wellReading).type(`:${screen}`).press('enter'), text)), hint, text)
})

test('an argument has a ghost text only if Enter takes that name', () => {
  const services = ['web', 'web-admin', 'worker'].map(name => apiService({ name }))
  for (const [text, ghost] of [
    ['svc wo', 'rker'],
    ['svc w', ''],
    ['svc web', ''],
    ['secret pru', ''],
  ])
    assert.equal(ghostOf(withCommand(appWith({ ...wellReading, services, tasks: [] }), text)), ghost, text)
})

test('a long text loses its start and the hint, so that the caret stays visible', () => {
  assert.deepEqual(promptOf(appWith(wellReading).type('/0123456789abcdefghij'), 16), [' /…9abcdefghij▏'])
})

test('→ inserts the first completion also where it is not shown', () => {
  assert.equal(appWith(wellReading).type(':dr').press('right').state.ui.navigation.prompt.text, 'drain')
})
