import assert from 'node:assert/strict'
import { test } from 'node:test'
import { runToEnd } from '../../source/basics/steps.ts'
import { SECOND_MS } from '../../source/basics/time-units.ts'
import type { RecordedLine } from '../../source/recording/line.ts'
import { EMPTY_RECORDER_STATE, recordReading, toRecordedState } from '../../source/recording/record-state.ts'
import { createRecordingScrubber } from '../../source/recording/scrub/scrub-recording.ts'
import { createReport } from '../../source/report/report.ts'
import type { ApiInfo } from '../../source/swarm/api/info.ts'
import type { ApiServiceSpec } from '../../source/swarm/api/service.ts'
import { headerLine, readingFacts } from '../helpers/builders/recording.ts'
import { withContainer, withTaskSettings } from '../helpers/operations/command-plans.ts'
import { serviceSpec, simulatedSwarm } from '../helpers/simulated-swarm.ts'
import { withoutCode } from '../helpers/texts/without-code.ts'

type Change = (spec: ApiServiceSpec) => ApiServiceSpec

/** The service `mail` on a simulated swarm. Its recording leaves out and numbers values, as that of `watch` does. */
class RecordedMail {
  readonly swarm = simulatedSwarm({ managers: 1, workers: 0, images: { 'mail:1': {}, 'mail:2': {} } })
  lines: RecordedLine[] = []
  #state = EMPTY_RECORDER_STATE

  constructor() {
    const spec = serviceSpec('mail', { image: 'mail:1', update: { Parallelism: 1, FailureAction: 'rollback' } })
    this.swarm.create(this.createSecret('smtp_password')(withVariable('first-value')(spec)))
    this.read(20).read()
  }

  /** Returns the change that makes it the only secret of the service. */
  createSecret(name: string): Change {
    const { ID } = this.swarm.call('POST', '/secrets/create', { Name: name, Data: 'eA==' }).value as { ID: string }
    return withContainer({
      Secrets: [{ SecretID: ID, SecretName: name, File: { Name: 'smtp', UID: '0', GID: '0', Mode: 0o444 } }],
    })
  }

  /** Sends all changes in one update. */
  change(...changes: readonly Change[]): this {
    const answer = this.swarm.changeService('mail', spec => changes.reduce((changed, change) => change(changed), spec))
    assert.equal(answer.status, 200, answer.body)
    return this
  }

  /** Adds a reading after this time. */
  read(seconds = 1): this {
    const { swarm } = this
    swarm.pass(seconds * SECOND_MS)
    const at = swarm.simulator.world.now
    const info = swarm.call('GET', '/info').value as ApiInfo
    const reading = { info, version: {}, nodes: swarm.nodes(), services: swarm.services(), tasks: swarm.tasks() }
    const { state, patch } = runToEnd(recordReading(this.#state, reading))
    if (this.#state === EMPTY_RECORDER_STATE) {
      const full = { kind: 'full', at, state: runToEnd(toRecordedState(state)), reading: readingFacts } as const
      this.lines.push(headerLine({ at, begunAt: at, intervalMs: 30 * SECOND_MS }), full)
    } else this.lines.push({ kind: 'difference', at, patch, reading: readingFacts })
    this.#state = state
    return this
  }

  /** The next reading begins another run of the recorder. */
  stopRecorder(): this {
    this.#state = EMPTY_RECORDER_STATE
    return this
  }

  async report(from: string | null = null): Promise<string> {
    const report = await createReport(
      async take => {
        for (const line of this.lines) take(line)
        return { ok: true }
      },
      { from, to: null },
      'utc',
    )
    assert.ok(report.ok)
    return report.markdown
  }

  /** The settings in each line of Events. */
  async listChanges(from: string | null = null): Promise<readonly string[]> {
    return (await this.report(from)).match(/(?<=^[\d:]{8} {2}\S+ changed: ).*/gm) ?? []
  }
}

const withVariable = (value: string): Change => withContainer({ Env: [`MODE=${value}`] })
const withLimit: Change = withTaskSettings({ Resources: { Limits: { MemoryBytes: 64 * 2 ** 20 } } })
const withReplicas: Change = spec => ({ ...spec, Mode: { Replicated: { Replicas: 2 } } })
const withImage: Change = withContainer({ Image: 'mail:2' })
const withPlatform: Change = withTaskSettings({ Placement: { Platforms: [{ OS: 'linux', Architecture: 'amd64' }] } })
const withLabels =
  (Labels: Readonly<Record<string, string>>): Change =>
  spec => ({ ...spec, Labels })

test('both sections name a secret, the variables and a limit before the update, without a value', async () => {
  const mail = new RecordedMail()
  mail.change(mail.createSecret('smtp_password_v2'), withVariable('second-value'), withLimit)
  const report = await mail.read().read(20).report()
  const names = ['environment', 'secret smtp_password removed', 'secret smtp_password_v2 added', 'memory limit added']
  assert.ok(report.includes(`12:00:22  mail changed: ${names.join(', ')}\n12:00:22  mail updating\n`), report)
  const spans = names.map(name => `\`${name}\``).join(', ')
  assert.ok(report.includes(`- 12:00:22 \`mail\` changed: ${spans}\n- 12:00:22 update of \`mail\``), report)
  assert.equal(report.match(/ changed: /g)?.length, 2)
  assert.doesNotMatch(report, /-value/)
})

const CASES: readonly (readonly [name: string, changes: readonly Change[], expected: readonly string[]])[] = [
  ['an image has its own line', [withImage], []],
  [
    'the platforms and the label of a new image are left out',
    [withImage, withPlatform, withLabels({ 'com.docker.stack.image': 'mail:2' })],
    [],
  ],
  ['a platform without a new image is named', [withPlatform], ['platform linux/amd64 added']],
  ['a scale has its own line', [withReplicas], []],
  ['an image and a scale do not hide another setting', [withImage, withReplicas, withLimit], ['memory limit added']],
  ['an update that changes nothing has no line', [], []],
  ['a forced update is named', [withTaskSettings({ ForceUpdate: 1 })], ['force update']],
  ['a label is named, although it starts no update', [withLabels({ team: 'ops' })], ['label team added']],
  [
    'a setting of updates is named',
    [spec => ({ ...spec, UpdateConfig: { ...spec.UpdateConfig, Parallelism: 2 } })],
    ['update parallelism'],
  ],
  [
    'many settings end with a count, and labels come last',
    [withLabels({ a: '1', b: '1', c: '1', d: '1', e: '1', f: '1' }), withLimit],
    ['memory limit added, label a added, label b added, label c added, label d added and 2 more'],
  ],
]

for (const [name, changes, expected] of CASES) {
  test(name, async () => {
    const mail = new RecordedMail().change(...changes)
    assert.deepEqual(await mail.read().read(20).listChanges(), expected)
  })
}

test('two changes and their updates between two readings share a line', async () => {
  const mail = new RecordedMail().change(withVariable('second-value'))
  mail.swarm.pass(15 * SECOND_MS)
  assert.deepEqual(await mail.change(withLimit).read(15).listChanges(), ['environment, memory limit added'])
})

test('a rollback by hand names the settings that it restores', async () => {
  const mail = new RecordedMail().change(withLimit).read(20)
  const [{ Version, Spec } = {}] = mail.swarm.services()
  mail.swarm.call('POST', `/services/mail/update?version=${Version?.Index}&rollback=previous`, Spec)
  assert.deepEqual(await mail.read().read(20).listChanges(), ['memory limit added', 'memory limit removed'])
})

test('a rollback by Swarm names them too, although it leaves no previous spec', async () => {
  const mail = new RecordedMail().change(withVariable('second-value')).read(3)
  const task = mail.swarm.tasks().find(({ DesiredState }) => DesiredState === 'running')
  mail.swarm.simulator.inject({ kind: 'kill-container', taskId: task?.ID ?? '', exitCode: 1 })
  assert.match(await mail.read(20).report(), /mail rolled back/)
  assert.deepEqual(await mail.listChanges(), ['environment', 'environment'])
})

test('a change in a time that was not recorded has both bounds', async () => {
  const mail = new RecordedMail().stopRecorder().change(withVariable('second-value'), withLimit).read(600).read()
  assert.match(
    await mail.report(),
    /^- between 12:00:21 and 12:10:21 \(not recorded\) `mail` changed: `memory limit added`, `environment`$/m,
  )
})

test('the new numbers of a restarted recorder are no change of the variables', async () => {
  const restartAfter = (seconds: number): RecordedMail =>
    new RecordedMail().change(withVariable('second-value')).read(seconds).stopRecorder()
  assert.deepEqual(await restartAfter(20).read().read().listChanges(), ['environment'])
  // The update ends while the recorder is off.
  assert.deepEqual(await restartAfter(1).read(600).read().listChanges(), ['environment'])
  assert.deepEqual(await restartAfter(20).change(withLimit).read().listChanges(), ['environment', 'memory limit added'])
})

test('a restarted recorder finds new variables of a service without tasks', async () => {
  const mail = new RecordedMail().change(spec => ({ ...spec, Mode: { Replicated: { Replicas: 0 } } })).read(20)
  mail.stopRecorder().change(withVariable('second-value')).read(600).stopRecorder().read(600)
  assert.deepEqual(await mail.listChanges(), ['environment'])
})

test('the first reading of a span shows its own change, and no earlier one', async () => {
  const mail = new RecordedMail().change(withLimit).read(20).change(withVariable('second-value')).read(20)
  assert.deepEqual(await mail.listChanges('12:00:50'), ['environment'])
})

test('a scrubbed recording names the settings with its replaced names', async () => {
  const mail = new RecordedMail()
  mail.change(mail.createSecret('smtp_password_v2'), withVariable('second-value')).read().read(20)
  mail.lines = mail.lines.map(createRecordingScrubber(() => ''))
  assert.deepEqual(await mail.listChanges(), ['environment, secret secret-1 removed, secret secret-2 added'])
})

test('the name of a setting stays in code, and its password is masked also if the recording has it', async () => {
  const mail = new RecordedMail().change(withLabels({ '`\n```\n<b>@ops': '1', URL: '1' })).read()
  mail.lines = JSON.parse(JSON.stringify(mail.lines).replaceAll('"URL"', '"postgres://app:hunter2@db"'))
  const report = await mail.report()
  assert.equal(report.match(/label postgres:\/\/app:•••@db added/g)?.length, 2)
  const [event = '', change = '', ...others] = report.split('\n').filter(line => line.includes('@ops'))
  assert.match(event, /^12:00:22 {2}mail changed: label `␊```␊<b>@ops added/)
  assert.deepEqual([withoutCode(change), others], ['- 12:00:22 • changed: •, •', []])
})
