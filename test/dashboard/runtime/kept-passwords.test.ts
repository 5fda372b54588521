import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { type TestContext, test } from 'node:test'
import * as fc from 'fast-check'
import { exportRecording } from '../../../source/cli/commands/export/run-export.ts'
import { formatPlanAsMarkdown } from '../../../source/cli/commands/plan/format-plan.ts'
import { reportRecording } from '../../../source/cli/commands/run-report.ts'
import { printVerdict } from '../../../source/cli/commands/status/run-status.ts'
import { describeChange } from '../../../source/cli/commands/watch/alert.ts'
import { createProblemFinder } from '../../../source/cli/commands/watch/find-open-problems.ts'
import { maskDocument } from '../../../source/dashboard/screens/inspect/mask-document.ts'
import { explainMissingLogs } from '../../../source/dashboard/screens/logs/log-problems.ts'
import { openCast } from '../../../source/demo/cast-recorder.ts'
import { drawFrame, drawTapeFrame } from '../../../source/demo/draw-frame.tsx'
import { redactState } from '../../../source/demo/redact-state.ts'
import { diagnoseErrorAnswer, diagnoseSwarmState } from '../../../source/engine/http/answer-problem.ts'
import { askAboutCommand } from '../../../source/operations/commands/ask-command.ts'
import { parseDeploy } from '../../../source/operations/commands/user-command.ts'
import { formatMaintenanceFile } from '../../../source/operations/maintenance/maintenance-file.ts'
import { explainCrash } from '../../../source/process/report-crash.ts'
import { recordState } from '../../../source/recording/record-state.ts'
import type { ApiReading } from '../../../source/swarm/api/info.ts'
import { explainEngineProblem } from '../../../source/swarm/connection/engine-problem.ts'
import { maskMessage } from '../../../source/swarm/masking/mask-message.ts'
import { maskTextStrictly } from '../../../source/swarm/masking/mask-text.ts'
import { apiManager, apiNode, apiService, apiTask, timeAgo } from '../../helpers/builders/api.ts'
import { appWith, recordedApp } from '../../helpers/dashboard/app.ts'
import { everyPlace, openScreenAt } from '../../helpers/dashboard/every-screen.ts'
import { openRecorder } from '../../helpers/dashboard/open-recorder.ts'
import { planRequests, printPlan, withContainer } from '../../helpers/operations/command-plans.ts'
import { captureOutput } from '../../helpers/process/capture-output.ts'
import { temporaryFolder } from '../../helpers/process/temporary-folder.ts'
import { seeded, seededCount } from '../../helpers/properties.ts'
import { frameOf } from '../../helpers/rendering/frame.tsx'
import { serviceSpec, simulatedSwarm } from '../../helpers/simulated-swarm.ts'
import { NOTATIONS, QUOTING_ERRORS } from '../../helpers/texts/notations.ts'
import { stateWithText } from '../../helpers/texts/state-with-text.ts'
import { fillTexts, TEXT_FIELDS } from '../../helpers/texts/text-fields.ts'
import { startEditSession } from '../features/edit/edit-session.ts'

/** Realistic passwords that no other text contains by chance. */
const password = fc
  .tuple(
    fc.stringMatching(/^[A-Za-z0-9]{6}$/),
    fc.stringMatching(/^[A-Za-z0-9._!^*+~%@$={}|-]{4,14}$/),
    fc.constantFrom('7', 'Z'),
  )
  .map(parts => parts.join(''))
  // Swarm refuses a spec with a broken template.
  .filter(text => !text.includes('{{'))
  // fast-check inserts words such as `arguments`, which harmless texts contain too.
  .filter(text => !/[a-z]{5}/.test(text))

const notations = [...Object.values(NOTATIONS), ...Object.values(QUOTING_ERRORS)]
const firstNotation = fc.nat(notations.length - 1)

/** Returns a function that writes the password in another notation each time. */
function createPasswordWriter(secret: string, from: number): () => string {
  let index = from
  return () => {
    index += 1
    return (notations[index % notations.length] ?? assert.fail())(secret)
  }
}

/** Fails for any six consecutive characters of the password. */
function assertNoPassword(text: string, secret: string, where: string): void {
  for (let start = 0; start + 6 <= secret.length; start += 1) {
    const at = text.indexOf(secret.slice(start, start + 6))
    if (at >= 0) assert.fail(`${where} has ${secret}: ${text.slice(Math.max(0, at - 200), at + 60)}`)
  }
}

test('a password in a message is masked in every notation', async () => {
  const sentence = fc.constantFrom(
    (text: string) => text,
    (text: string) => `failed: ${text}: exit status 1`,
    (text: string) => `hook "${text.replaceAll('"', '\\"')}" ended with exit code 1`,
    (text: string) => `(${text}), tried 3 times`,
    (text: string) => `first line\n${text}\nlast line`,
  )
  await fc.assert(
    fc.property(password, firstNotation, sentence, (secret, index, embed) => {
      const message = embed(createPasswordWriter(secret, index)())
      for (const mask of [maskTextStrictly, maskMessage]) assertNoPassword(mask(message), secret, message)
    }),
    seeded(3000),
  )
})

test('a password in any text field of an engine response is not recorded', async () => {
  await fc.assert(
    fc.property(password, firstNotation, (secret, index) => {
      const write = createPasswordWriter(secret, index)
      const filled = Object.fromEntries(
        Object.keys(TEXT_FIELDS).map(kind => [kind, fillTexts(kind as keyof typeof TEXT_FIELDS, write)]),
      )
      const { info, version, node, service, task, swarm, network, volume, secret: secretObject, config } = filled
      const recorded = recordState({ info, version, nodes: [node], services: [service], tasks: [task] } as never, {
        swarm,
        networks: [network],
        volumes: { Volumes: [volume] },
        secrets: [secretObject],
        configs: [config],
      })
      for (const [name, part] of Object.entries(recorded)) {
        assert.ok(Object.keys(part ?? {}).length > 0, `${name} is recorded`)
        assertNoPassword(JSON.stringify(part), secret, name)
      }
    }),
    seeded(60),
  )
})

/** Fields that a valid swarm needs. They keep their usual values. */
const KEPT: Readonly<Record<string, string>> = {
  'node ID': 'n1',
  'node Spec.Role': 'manager',
  'node Spec.Availability': 'active',
  'node ManagerStatus.Reachability': 'reachable',
  'service ID': 's1',
  'task ServiceID': 's1',
  'task NodeID': 'n1',
  'info Swarm.NodeID': 'n1',
  'info Swarm.LocalNodeState': 'active',
  'info Swarm.Cluster.ID': 'c1',
  'version ApiVersion': '1.50',
  'network Id': 'net1',
}

/** A reading with passwords in all other text fields. */
function readingWith(write: () => string, seconds: number, isHealthy: boolean) {
  const fill = (kind: keyof typeof TEXT_FIELDS, fields: Readonly<Record<string, string>>) =>
    fillTexts(kind, path => fields[path] ?? KEPT[`${kind} ${path}`] ?? write())
  const task = (id: string, state: string, desired: string) => ({
    ...fill('task', {
      ID: id,
      CreatedAt: timeAgo(60_000),
      'Status.Timestamp': timeAgo(-1000 * seconds),
      'Status.State': state,
      DesiredState: desired,
    }),
    Slot: 1,
  })
  const service = fill('service', { 'UpdateStatus.State': isHealthy ? 'updating' : 'paused' })
  const node = fill('node', { 'Status.State': isHealthy ? 'ready' : 'down' })
  return {
    info: { ...fill('info', { SystemTime: timeAgo(-1000 * seconds) }) },
    version: fill('version', {}),
    nodes: [{ ...node, ManagerStatus: { ...(node.ManagerStatus as object), Leader: true } }],
    services: [{ ...service, Spec: { ...(service.Spec as object), Mode: { Replicated: { Replicas: 1 } } } }],
    tasks: isHealthy
      ? [task('t1', 'running', 'running')]
      : [task('t1', 'failed', 'shutdown'), task('t2', 'pending', 'running')],
  } as never
}

async function recordPasswords(context: TestContext, secret: string, from: number) {
  const write = createPasswordWriter(secret, from)
  const folder = temporaryFolder(context)
  const file = join(folder, 'night.jsonl')
  const recorder = await openRecorder(file)
  const app = recordedApp((event, before, after) => recorder.observe(event, before, after))
  const fill = (kind: keyof typeof TEXT_FIELDS) => fillTexts(kind, path => KEPT[`${kind} ${path}`] ?? write())
  app.readNext(readingWith(write, 1, true)).pass(1)
  app.fetched({
    swarm: fill('swarm'),
    networks: [fill('network')],
    volumes: { Volumes: [fill('volume')] },
    secrets: [fill('secret')],
    configs: [fill('config')],
  })
  app.readNext(readingWith(write, 2, false))
  const operation = {
    kind: 'label-service',
    serviceId: 's1',
    name: write(),
    set: { note: write() },
    unset: [],
  } as const
  app.happen({
    kind: 'operation-failed',
    requestId: 1,
    operation,
    problem: { kind: 'http', status: 500, message: write() },
  })
  for (const _ of notations) {
    app.pass(1000).fail({ kind: 'http', status: 500, message: write() })
    app.pass(1000).fail({ kind: 'ssh', target: 'm1', stderr: write(), exitCode: 255 })
  }
  app.readNext(readingWith(write, 60, true))
  await recorder.close()
  return { file, folder, app }
}

test('recordings, exported copies and reports contain no passwords', async context => {
  for (const [secret, from] of await fc.sample(fc.tuple(password, firstNotation), seededCount(6))) {
    const { file, folder, app } = await recordPasswords(context, secret, from)
    assertNoPassword(readFileSync(file, 'utf8'), secret, 'the recording')
    assertNoPassword(app.journal().map(maskTextStrictly).join('\n'), secret, 'the journal')
    for (const isScrubbed of [false, true]) {
      const output = join(folder, isScrubbed ? 'scrubbed.jsonl' : 'copy.jsonl')
      assert.equal(await exportRecording(file, { isScrubbed, output }), 0)
      assertNoPassword(readFileSync(output, 'utf8'), secret, output)
    }
    const reported = await reportRecording(file, { from: null, to: null }, 'utc')
    assert.ok(reported.ok)
    assertNoPassword(reported.markdown, secret, 'the report')
    assert.match(reported.markdown, /1 task failed \(1 cause\)/)
  }
})

test('maintenance files and crash messages contain no passwords', async () => {
  await fc.assert(
    fc.property(password, firstNotation, (secret, from) => {
      const write = createPasswordWriter(secret, from)
      const node = {
        nodeId: 'n1',
        name: write(),
        step: 'checks',
        before: 'active',
        accepted: [],
        renewing: null,
      } as const
      const maintenance = {
        clusterId: 'c1',
        by: write(),
        startedAt: 0,
        manner: 'plain',
        nodes: [{ ...node, handedOver: null, steadySince: null, outcome: 'done' }],
        held: { by: 'failure', reason: write(), accepts: [] },
      } as const
      assertNoPassword(formatMaintenanceFile(maintenance, { pid: 1, host: 'm1' }), secret, 'the note')
      const message = `Unexpected answer: ${write()}`
      // The paths in a real stack could contain parts of the password by chance.
      const crash = Object.assign(new Error(message), { stack: `Error: ${message}\n    at 1.js:1:1` })
      assertNoPassword(explainCrash(crash), secret, 'the crash message')
      assertNoPassword(explainCrash(write()), secret, 'the crash message')
    }),
    seeded(200),
  )
})

test('casts contain no passwords on any screen', async context => {
  const [secret = ''] = await fc.sample(password, seededCount(1))
  const write = createPasswordWriter(secret, 0)
  const folder = temporaryFolder(context)
  for (const [index, view] of everyPlace().entries()) {
    const file = join(folder, `${index}.cast`)
    const state = stateWithText(write(), { columns: 120, rows: 36, view })
    const opened = await openCast({
      file,
      initialState: state,
      onStop: assert.fail,
    })
    assert.ok(opened.ok)
    opened.recorder.recordFrame(stateWithText(write(), { columns: 80, rows: 24, view }))
    await opened.recorder.close()
    assertNoPassword(readFileSync(file, 'utf8'), secret, JSON.stringify(view))
  }
})

/** Plans a command that has the password in its words and in a spec, and that prints both with an error. */
function planWithPassword(variable: string, written: string, error: string, exitCode: number) {
  const swarm = simulatedSwarm({ managers: 1, workers: 0 })
  swarm.create(serviceSpec('db'))
  swarm.pass(10_000)
  const words = ['docker', 'service', 'update', '--args', written, '--label-add', `note=${written}`, 'db']
  const container = {
    Args: ['sh', '-c', written],
    Env: [`A=${variable}`, `=${variable}`],
    Dir: written,
    Labels: { note: written },
    Healthcheck: { Test: ['CMD-SHELL', written] },
    Mounts: [{ Type: 'bind', Source: `/srv/ ${written}`, Target: '/srv' }],
  }
  // Only the spec shows that the last line is a password.
  const output = [`+ ${words.join(' ')}`, JSON.stringify(container, null, 4), error, variable].join('\n')
  const plan = planRequests(swarm, ({ changeService }) => changeService('db', withContainer(container)), {
    words,
    output,
    exitCode,
  })
  assert.equal(plan.objects[0]?.change, 'changed')
  return { plan, words }
}

test('plans in all three formats, and the questions of :deploy and :plan, contain no passwords', async () => {
  const errors = Object.values(QUOTING_ERRORS)
  const secrets = await fc.sample(password, seededCount(2 * notations.length))
  for (const [index, secret] of secrets.entries()) {
    const commands = Object.values(NOTATIONS)
    const written = commands[index % commands.length](secret)
    const [quoted, variable] = [secrets.at(index - 1), secrets.at(index - 2)]
    const { plan, words } = planWithPassword(variable, written, errors[index % errors.length](quoted), index % 3)
    const result = { kind: 'plan', plan, filesDigest: '' } as const
    const texts = {
      text: printPlan(plan),
      Markdown: formatPlanAsMarkdown(plan),
      JSON: JSON.stringify(plan),
      ':deploy': JSON.stringify(askAboutCommand(parseDeploy('shop stack.yml'), result)),
      ':plan': JSON.stringify(askAboutCommand({ kind: 'other', words }, result)),
      ':plan before its result': JSON.stringify(askAboutCommand({ kind: 'other', words }, null)),
    }
    for (const [where, text] of Object.entries(texts))
      for (const one of [secret, quoted, variable]) assertNoPassword(text, one, where)
  }
})

test('the output of a script contains no password that only its notation reveals', async () => {
  const swarm = simulatedSwarm({ managers: 1, workers: 0 })
  const secrets = await fc.sample(password, seededCount(10 * notations.length))
  const output = secrets.map((secret, index) => `+ ${notations[index % notations.length](secret)}`).join('\n')
  const plan = planRequests(swarm, () => {}, { words: ['./deploy.sh'], output })
  for (const secret of secrets) assertNoPassword(plan.output, secret, 'the output')
})

const FAILED_STATES = ['rejected', 'failed', 'pending']

test('alerts contain no passwords', async () => {
  const secrets = await fc.sample(password, seededCount(3 * notations.length))
  for (const [index, secret] of secrets.entries()) {
    const error = notations[index % notations.length](secret)
    const state = FAILED_STATES[Math.floor(index / notations.length)]
    const app = appWith({
      nodes: [apiManager('m1', { isLeader: true })],
      services: [apiService({ name: 'db', replicas: 1 })],
      tasks: [1, 2, 3].map(age =>
        apiTask({ service: 'db', slot: 1, node: 'm1', state, error, createdAgoMs: age * 40_000 }),
      ),
    })
    const { problems } = createProblemFinder('m1', 30_000)(app.state, 0)
    assert.equal(problems.length, 1)
    const change = { problem: problems[0], since: 0, lastedMs: 0 }
    for (const event of ['begin', 'end'] as const)
      assertNoPassword(JSON.stringify(describeChange({ ...change, event }, app.state, 'm1')), secret, 'the alert')
  }
})

/** A node, an update and the tasks of a slot have all failed with this message. */
const readingWithMessage = (message: string, state: string): Partial<ApiReading> => ({
  nodes: [apiManager('m1', { isLeader: true }), apiNode({ name: 'w1', state: 'down', message })],
  services: [apiService({ name: 'api', replicas: 1, update: { State: 'paused', Message: message } })],
  tasks: [1, 2, 3].map(age =>
    apiTask({ service: 'api', slot: 1, node: 'm1', state, message, error: message, createdAgoMs: age * 40_000 }),
  ),
})

test('status contains no passwords, as text or as JSON', async context => {
  const secrets = await fc.sample(password, seededCount(FAILED_STATES.length * notations.length))
  for (const [index, secret] of secrets.entries()) {
    const message = notations[index % notations.length](secret)
    const { state } = appWith(readingWithMessage(message, FAILED_STATES[Math.floor(index / notations.length)]))
    for (const asJson of [false, true]) {
      const output = captureOutput(context)
      printVerdict(state, { kind: 'engine', name: 'm1' }, { asJson, isAscii: false })
      const text = output.end()
      assertNoPassword(text, secret, asJson ? 'status --json' : 'status')
      assert.match(text, /•••/)
    }
  }
})

test('no screen shows a password in the message of a task, an update or a node', async () => {
  const secrets = await fc.sample(password, seededCount(FAILED_STATES.length))
  for (const [index, secret] of secrets.entries()) {
    const write = createPasswordWriter(secret, index)
    for (const { screen, focus } of everyPlace()) {
      const reading = readingWithMessage(write(), FAILED_STATES[index])
      const app = appWith({ ...reading, tasks: [] }).readNext(reading)
      app.happen({ kind: 'resized', columns: 80 + 60 * index, rows: 36 })
      assertNoPassword(frameOf(openScreenAt(app, screen, focus).state), secret, screen.kind)
    }
  }
})

test('an inspected object shows a password in a message only when it is revealed', async () => {
  for (const [index, secret] of (await fc.sample(password, seededCount(notations.length))).entries()) {
    const { nodes, services, tasks } = readingWithMessage(notations[index](secret), 'failed')
    const objects = { node: nodes[1], service: services[0], task: tasks[0] }
    for (const kind of ['node', 'service', 'task'] as const) {
      const inspect = (isRevealed: boolean) => maskDocument(objects[kind], { kind, format: 'json', isRevealed }).value
      assertNoPassword(JSON.stringify(inspect(false)), secret, kind)
      assert.deepEqual(inspect(true), objects[kind])
    }
  }
})

test('the errors of an engine contain no passwords, also where they are cut', async () => {
  for (const [index, secret] of (await fc.sample(password, seededCount(notations.length))).entries()) {
    const message = notations[index](secret)
    const cutInPassword = `${'.'.repeat(290 - message.indexOf(secret.slice(0, 6)))} ${message}`
    const problems = [
      diagnoseSwarmState({ Swarm: { LocalNodeState: 'error', Error: message } }),
      ...[JSON.stringify({ message }), cutInPassword].map(body =>
        diagnoseErrorAnswer({ status: 500, path: '/tasks', body }, { address: 'm1' }),
      ),
    ]
    for (const problem of problems) assertNoPassword(explainEngineProblem(problem), secret, problem.kind)
    assertNoPassword(explainMissingLogs(message, appWith({}).state), secret, 'the reason for missing logs')
  }
})

test('casts contain no password that is typed as the argument of a program, at any key', async () => {
  const starts = [':exec db -- ', ':sh db ', ':exce db ', ':plan ', ':plan docker service update ', ':create redis ']
  const commands = [...Object.values(NOTATIONS), (secret: string) => `login ${secret}`]
  const secrets = await fc.sample(password, seededCount(commands.length))
  for (const [index, secret] of secrets.entries()) {
    const typed = `run ${commands[index](secret)}`
    const end = typed.indexOf(secret.slice(0, 6)) + 6
    const app = appWith({ nodes: [apiManager('m1', { isLeader: true })] })
    app.happen({ kind: 'resized', columns: 200, rows: 24 })
    const start = starts[index % (starts.length + 1)]
    if (start === undefined) app.press('n').type('redis').press('tab', 'tab', 'tab', 'tab')
    else app.press(':').type(start.slice(1))
    for (const part of [typed.slice(0, end), typed.slice(end)]) {
      const frame = await drawFrame(redactState(app.type(part).state))
      assert.match(frame, /•••/)
      assertNoPassword(frame, secret, `${start}${typed}`)
    }
  }
})

/** Nothing in the name or the form of these values suggests a password. */
const [STORED, TYPED] = ['walrus-tuba', 'quince-kayak']

/** A step is a key, a typed text after `+`, or a pasted text after `>`. */
const WAYS_TO_EDIT = {
  'a revealed row': [
    'e',
    'tab',
    'tab',
    'down',
    'ctrl+o',
    `+${TYPED}`,
    'ctrl+o',
    'ctrl+o',
    'enter',
    '?',
    'esc',
    'tab',
    'enter',
    'y',
  ],
  'a restored edit': ['e', 'ctrl+o', 'tab', 'tab', 'down', `+${TYPED}`, 'enter', 'n', 'e', 'ctrl+r', 'enter', 'y'],
  'a revealed question': ['e', 'tab', 'tab', 'down', `+${TYPED}`, 'enter', 'ctrl+o', '?', 'y'],
  'a pasted file': ['e', 'tab', 'tab', `>A=1\n${TYPED}\n`, `>A=${TYPED}\nB=2\n`, 'ctrl+o', 'ctrl+y', 'enter', 'y'],
  'a value with spaces and a new image': ['e', '+2', 'tab', 'tab', `+A=a ${TYPED}`, 'ctrl+o', 'enter', '?', 'y'],
  'a broken template': ['e', 'ctrl+o', 'tab', 'tab', 'down', `+ ${TYPED}{{`, 'enter', '?', 'y'],
  ':update': [`+:update api --env-add 'NOTE=a ${TYPED}' --env-add=B=${TYPED}`, 'enter', 'ctrl+o', 'y', ':', 'up'],
  'slips in :update': [
    `+:update api --env-add A=a -D${TYPED}`,
    'enter',
    `+:update --env-add A ${TYPED} api`,
    'enter',
    'e',
    'ctrl+o',
  ],
  'a file that is pasted into the image': ['e', `>A=${TYPED}\n`, 'ctrl+o'],
  'the page of the service and :edit': [
    'enter',
    'v',
    'down',
    'c',
    '+:edit',
    'enter',
    '?',
    'y',
    'tab',
    'down',
    'down',
    'c',
  ],
  'the YAML': ['i', 'v', '+/NOTE', 'enter', 'c', 'e', 'y'],
}

for (const [way, steps] of Object.entries(WAYS_TO_EDIT)) {
  test(`revealed and typed variables reach no cast, recording or history of commands: ${way}`, async () => {
    const { app, session, press, interfere, saves, recorded, screen } = startEditSession()
    interfere('TaskTemplate.ContainerSpec.Env', [`NOTE=${STORED}`])
    session.pass(60)
    saves.push(text => text.replace(STORED, `${STORED} ${TYPED}`))
    let seen = ''
    for (const step of steps) {
      if (step.startsWith('+')) app.type(step.slice(1))
      else if (step.startsWith('>')) app.happen({ kind: 'pasted', text: step.slice(1) })
      else await press(step)
      session.pass(1)
      seen += screen()
      const kept =
        (await drawFrame(redactState(app.state))) + JSON.stringify([recorded, app.state.ui.navigation.commandHistory])
      for (const secret of [STORED, TYPED]) assertNoPassword(kept, secret, `the step ${step}`)
      assertNoPassword(await drawTapeFrame(app.state, false), STORED, `the picture of a tape after ${step}`)
    }
    assert.ok(seen.includes(STORED) && seen.includes(TYPED), seen)
  })
}

test('the picture of a tape has no password that is typed as a variable', async () => {
  for (const text of [`DB_PASSWORD=a ${TYPED}`, `URL=amqp://shop:${TYPED}`]) {
    const { app, press, fill } = startEditSession()
    await press('e')
    fill('Variables', text)
    assertNoPassword(await drawTapeFrame(app.state, false), TYPED, text)
    assertNoPassword(await drawTapeFrame(app.press('down').type(TYPED).state, false), TYPED, `the row of ${text}`)
  }
})
