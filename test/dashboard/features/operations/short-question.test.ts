import assert from 'node:assert/strict'
import { type TestContext, test } from 'node:test'
import type { OpenQuestion } from '../../../../source/dashboard/state/operations.ts'
import type { State } from '../../../../source/dashboard/state/state.ts'
import { colourOf } from '../../../../source/operations/consequences/consequence.ts'
import { questionLines } from '../../../helpers/rendering/question-card.ts'
import { startDashboard } from '../../../helpers/start-dashboard.ts'

async function start(context: TestContext, scenario: string, afterMs = 0) {
  let first: OpenQuestion | null = null
  const observe = (_event: unknown, before: State, after: State) => {
    if (before.swarm.operations.question === null) first = after.swarm.operations.question
  }
  const program = await startDashboard(context, scenario, { columns: 80, rows: 24, observe })
  await program.pass(afterMs)
  return { ...program, card: () => questionLines(program.state()), firstQuestion: () => first }
}

const listCommands = (manager: string, worker: string, service: string): readonly string[] => [
  ...['drain', 'demote', 'remove'].map(verb => `${verb} ${manager}`),
  ...['drain', 'pause', 'promote', 'remove'].map(verb => `${verb} ${worker}`),
  ...['force', 'rollback', 'resume', 'remove'].map(verb => `${verb} ${service}`),
  ...[0, 1, 12].map(replicas => `scale ${service} ${replicas}`),
  `image ${service} :9`,
  `label ${service} team=a`,
  `label ${worker} zone=x disk=ssd`,
  'history 1',
  'remove shop',
]

/** A graceful drain, marked nodes and marked services. */
const KEYS = [['2 G d', 'g'], ['2 g space space space d'], ['3 space space space f']]

/** The title, three facts, six rows for risks, three for commands between two blank ones, the name to type, the keys. */
const MAX_LINES = 17
/** The title, three facts, a note, the command between two blank rows, the keys. */
const MAX_HARMLESS_LINES = 9

for (const [scenario, afterMs, commands] of [
  ['quiet-day', 0, listCommands('node1', 'node5', 'orders-db')],
  ['two-zones', 0, listCommands('a-manager1', 'b-worker2', 'db')],
  ['stuck-update', 60_000, listCommands('node2', 'node4', 'web')],
] as const) {
  test(`every question in ${scenario} is short, names its dangers, and keeps its default answer`, async context => {
    const program = await start(context, scenario, afterMs)
    await program.press('\\')
    const steps = [
      ...commands.map(command => () => program.enter(`:${command}`)),
      ...KEYS.map(keys => async () => {
        for (const part of keys) await program.press(part)
      }),
    ]
    const lengths: number[] = []
    for (const step of steps) {
      await step()
      const open = program.state().swarm.operations.question
      if (open === null) continue
      const { consequences, commands: dockerCommands } = open.question
      const card = program.card()
      const text = card.join('\n')
      const hasColour = (...colours) => consequences.some(line => colours.includes(colourOf(line)))
      const isHarmless = !hasColour('red', 'yellow') && dockerCommands.length === 1
      assert.ok(card.length <= (isHarmless ? MAX_HARMLESS_LINES : MAX_LINES), text)
      assert.match(card[1] ?? '', hasColour('red') ? /^✗/ : hasColour('yellow') ? /^▲/ : /^\w/, text)
      assert.equal(/[▲✗]/.test(text), hasColour('red', 'yellow'), text)
      assert.doesNotMatch(text, /more danger/)
      assert.ok(text.includes(`$ ${dockerCommands[0]?.slice(0, 40)}`), text)
      assert.match(card.at(-1) ?? '', /Esc cancel.* \? details$/, text)
      assert.equal(open.selectedAnswer, program.firstQuestion()?.selectedAnswer, text)
      if (!/pending|stays? (?:at|down|below)/.test(text)) assert.match(card.at(-1) ?? '', /Enter/, text)
      lengths.push(card.length)
      await program.press('esc esc')
    }
    assert.ok(lengths.length >= 15, `${lengths.length} questions`)
    assert.ok((lengths.toSorted((one, other) => one - other)[lengths.length >> 1] ?? 0) <= 10, lengths.join(' '))
  })
}

test('? opens and closes the details, and changes no answer', async context => {
  const program = await start(context, 'two-zones')
  await program.enter(':scale web 9')
  const summary = program.card()
  assert.match(
    summary.join('\n'),
    /^Scale web to 9\?\nReplicas: 8 → 9\nStarts 1 task\n\n\$ docker service scale web=9\n/,
  )
  await program.press('?')
  assert.match(program.card().join('\n'), /web\.9 +starts +\S[\s\S]*Enter\/y scale {2}Esc cancel {2}\? summary$/)
  await program.press('?')
  assert.deepEqual(program.card(), summary)
  await program.press('tab')
  assert.equal(program.card().at(-1), 'y scale  Enter/Esc cancel  ? details')
  await program.press('tab enter')
  assert.equal(program.state().swarm.operations.running.length, 1)
})

test('? is not typed into a name, and the details stay open when g changes the drain', async context => {
  const program = await start(context, 'two-zones')
  await program.enter(':remove web')
  await program.press('w ? e')
  assert.deepEqual(program.card().slice(-2), [
    'Type "web" to confirm: we▏',
    'Enter remove service  Esc cancel  ? summary',
  ])
  await program.press('esc')
  await program.enter(':drain b-worker2')
  await program.press('? g')
  assert.equal(program.card().at(-1), 'y drain  Enter/Esc cancel  g plain  ? summary')
})

test('No is the default for one replica and for a second manager, before the plan and with it', async context => {
  const program = await start(context, 'quiet-day')
  const expectNo = async (command: string) => {
    await program.enter(command)
    assert.equal(program.firstQuestion()?.selectedAnswer, 'no', program.screen())
    assert.match(program.card().at(-1) ?? '', /Enter\/Esc cancel/)
  }
  await expectNo(':scale storefront 1')
  await program.press('esc')
  for (const manager of ['node3', 'node2']) {
    await expectNo(`:demote ${manager}`)
    await program.press('y')
    await program.pass(10_000)
  }
  await expectNo(':promote node3')
})

test('questions about a lost quorum are short, and replace the recovery card', async context => {
  const program = await start(context, 'two-zones')
  await program.press('2 j K j j j K')
  assert.match(
    program.card().join('\n'),
    /^Kill the machine b-manager1\?\n✗ Loses the quorum.+\n.+\nThis is a simulation/,
  )
  await program.press('y')
  await program.pass(60_000)
  assert.match(program.screen(), /━ No quorum/)
  await program.press('down down enter')
  assert.equal(program.card()[0], 'Force a new cluster on a-manager1?')
  assert.ok(program.card().length <= 11)
  assert.doesNotMatch(program.screen(), /━ No quorum/)
  await program.press('esc')
  assert.match(program.screen(), /━ No quorum/)
})

test('an edit does not promise unaffected tasks while an update starts its last task', async t => {
  const { enter, press, pass, screen } = await startDashboard(t, 'one-machine', { columns: 80, rows: 24 })
  const confirm = async (thenMs: number) => {
    await pass(2000)
    await press('y')
    await pass(thenMs)
  }
  await press('I enter')
  await confirm(5000)
  await enter(':create --name api --update-order start-first api:1')
  await confirm(20_000)
  await enter(':force api')
  await confirm(2000)
  await enter(':update api --update-order stop-first')
  assert.match(screen(), /its old tasks are still replaced/)
  assert.doesNotMatch(screen(), /No tasks are affected/)
})
