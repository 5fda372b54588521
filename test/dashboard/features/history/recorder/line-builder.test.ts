import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createLineBuilder } from '../../../../../source/dashboard/features/history/recorder/line-builder.ts'
import { observeStep } from '../../../../../source/dashboard/features/history/recorder/observe-step.ts'
import type { RecordedLine, RecordedState } from '../../../../../source/recording/line.ts'
import { apiTask } from '../../../../helpers/builders/api.ts'
import { recordedApp } from '../../../../helpers/dashboard/app.ts'
import { everySecretResources } from '../../../../helpers/texts/every-secret.ts'

test('two line builders share the recorded objects', async () => {
  const statesOfBuilders: [RecordedState[], RecordedState[]] = [[], []]
  const builders = statesOfBuilders.map(states =>
    createLineBuilder({
      tool: '',
      onLines: async ({ makeOpening }) => void (makeOpening !== null && states.push((await makeOpening())[1].state)),
      onError: assert.ifError,
    }),
  )
  const app = recordedApp((event, before, after) => {
    for (const builder of builders) {
      const observation = observeStep(event, before, after)
      if (observation !== null) builder.add(observation)
    }
  })
  app.readNext({ tasks: [apiTask({ service: 'web', slot: 1 })] })
  app.pass(1).fetched(everySecretResources)
  app.readNext({ tasks: [apiTask({ service: 'web', slot: 2 })] })
  await Promise.all(builders.map(builder => builder.whenDone()))
  const [one, other] = statesOfBuilders
  assert.equal(one.length, 2)
  assert.notEqual(one[1]?.networks, null)
  assert.deepEqual(one, other)
  for (const [index, { tasks }] of one.entries()) {
    assert.equal(Object.values(tasks)[0] ?? assert.fail(), Object.values(other[index]?.tasks ?? {})[0])
  }
})

test('lines from before the first reading are written after it, because only the reading has the ID of the swarm', async () => {
  const lines: RecordedLine[] = []
  const builder = createLineBuilder({
    tool: '',
    onLines: made => void lines.push(...made.lines),
    onError: assert.ifError,
  })
  const app = recordedApp((event, before, after) => {
    const observation = observeStep(event, before, after)
    if (observation !== null) builder.add(observation)
  })
  app.pass(1000).fail({ kind: 'no-leader', how: 'quorum', detail: 'The swarm does not have a leader' })
  await builder.whenDone()
  assert.equal(lines.length, 0)
  app.pass(60_000).readNext()
  await builder.whenDone()
  const [header, ...others] = lines
  assert.deepEqual([header?.kind, header?.at], ['header', app.now - 61_000])
  assert.ok(others.some(({ kind, at }) => kind === 'link' && at < app.now))
  assert.ok(lines.every(({ at }, index) => at >= (lines[index - 1]?.at ?? 0)))
})
