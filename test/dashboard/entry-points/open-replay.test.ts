import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { describe, type TestContext, test } from 'node:test'
import { SECOND_MS } from '../../../source/basics/time-units.ts'
import { resolveOptions } from '../../../source/cli/configuration/resolve-options.ts'
import { connectReplay, openReplay, stateAtMoment } from '../../../source/dashboard/entry-points/open-replay.ts'
import { NO_TERMINAL } from '../../../source/dashboard/runtime/terminal-port.ts'
import { DEFAULT_PREFERENCES } from '../../../source/dashboard/state/initial-state.ts'
import { NOW } from '../../helpers/builders/api.ts'
import { verdictOf, wellReading } from '../../helpers/builders/cluster.ts'
import { folderWith, textOf } from '../../helpers/builders/recording.ts'
import { RecordingLines } from '../../helpers/builders/recording-lines.ts'
import { atEnd } from '../../helpers/process/at-end.ts'

const OPTIONS = resolveOptions(
  {
    source: { kind: 'recording', file: 'night.jsonl' },
    record: null,
    castFile: null,
    bytesPerSecond: null,
    intervalMs: null,
    isReadOnly: false,
    isAscii: false,
    hasColour: true,
  },
  { ok: true, file: null, configuration: {} },
  DEFAULT_PREFERENCES,
  {},
)

const recordTwoReadings = () =>
  new RecordingLines().begin().read(wellReading).stand({ kind: 'live' }).pass(1000).read(wellReading)

async function openText(context: TestContext, text: string) {
  const result = await openReplay(folderWith(context, { 'night.jsonl': text })('night.jsonl'))
  assert.ok(result.ok, result.ok ? '' : result.text)
  return result.replay
}

describe('the replay of a recording', () => {
  test('starts at the first moment, without an engine', async context => {
    const replay = await openText(context, textOf(recordTwoReadings().lines))
    const { program, close } = connectReplay(OPTIONS, replay, { columns: 80, rows: 24 }, NO_TERMINAL)
    atEnd(context, close)
    await new Promise<void>(resolve => program.subscribe(({ past }) => past?.moment != null && resolve()))
    const { now, settings } = program.state()
    const { reading } = program.state().swarm
    assert.equal(now, NOW)
    assert.equal(reading?.cluster.nodes.length, 5)
    assert.deepEqual(settings.source, { kind: 'recording', name: 'night.jsonl' })
  })

  test('shows a notice about missing parts', async context => {
    const replay = await openText(context, `${textOf(recordTwoReadings().lines)}{"kind":"diff`)
    const { program, close } = connectReplay(OPTIONS, replay, { columns: 80, rows: 24 }, NO_TERMINAL)
    atEnd(context, close)
    assert.equal(program.state().ui.navigation.notice?.weight, 'warning')
    assert.equal(program.state().ui.navigation.notice?.text, replay.notices[0])
  })

  test('counts the other missing parts in the notice', async context => {
    const cut = `${textOf(recordTwoReadings().lines)}{"kind":"diff`
    const file = folderWith(context, { 'night.jsonl': cut, 'night.jsonl.1': cut, 'night.jsonl.2': cut })
    const opening = await openReplay(file('night.jsonl'))
    assert.ok(opening.ok)
    const { program, close } = connectReplay(OPTIONS, opening.replay, { columns: 80, rows: 24 }, NO_TERMINAL)
    atEnd(context, close)
    assert.match(program.state().ui.navigation.notice?.text ?? '', /; and 2 more are missing$/)
  })

  test('ends in the last recorded state, which has no reading if the quorum was lost', async context => {
    const last = stateAtMoment(OPTIONS, await openText(context, textOf(recordTwoReadings().lines)), 'end')
    assert.deepEqual(
      [last.now, last.swarm.reading && verdictOf(last.swarm.reading.cluster)],
      [NOW + SECOND_MS, 'healthy'],
    )
    const withoutQuorum = recordTwoReadings()
      .pass(SECOND_MS)
      .stand({ kind: 'no-leader', phase: 'no-quorum', since: NOW + SECOND_MS })
    assert.equal(
      stateAtMoment(OPTIONS, await openText(context, textOf(withoutQuorum.lines)), 'end').swarm.reading,
      null,
    )
  })
})

describe('a file that is not a recording', () => {
  test('is refused with a message of one line that contains its path', async context => {
    const file = folderWith(context, { empty: '', text: 'hello\n', binary: new Uint8Array(300).fill(7) })
    writeFileSync(file('json'), '{"kind":"something"}\n')
    for (const name of ['empty', 'text', 'binary', 'json', 'missing', '.']) {
      const result = await openReplay(file(name))
      assert.ok(!result.ok, name)
      assert.ok(result.text.includes(file(name)), result.text)
      assert.doesNotMatch(result.text, /\n/)
    }
  })
})
