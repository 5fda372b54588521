import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { textWidth } from '../../../source/basics/cells.ts'
import { MASKED_VALUE, quoteForShell, wrapCommand } from '../../../source/basics/shell-command.ts'
import { copySelected } from '../../../source/dashboard/features/navigation/copy.ts'
import { swarmFacts } from '../../../source/dashboard/screens/swarm/swarm-facts.ts'
import { withUi } from '../../../source/dashboard/state/change-state.ts'
import { describeFailure } from '../../../source/dashboard/state/explain-failure.ts'
import { createSimulationState } from '../../../source/dashboard/state/initial-state.ts'
import { screenKey } from '../../../source/dashboard/state/screen.ts'
import { explainRecordings } from '../../../source/dashboard/terminal/exit-message.ts'
import { formatKeepOnNodeCommand } from '../../../source/operations/changes/docker-command.ts'
import { formatDockerCommand, type Operation, type OperationKind } from '../../../source/operations/operation.ts'
import { askBeforeFault } from '../../../source/operations/questions/quorum-questions.ts'
import { findRemedies } from '../../../source/operations/remedies/find-remedies.ts'
import { diagnoseWithMaintenance } from '../../../source/operations/remedies/judge-cluster.ts'
import { suggestRecovery } from '../../../source/swarm/cluster/managers/recovery.ts'
import { EMPTY_CONTEXT } from '../../../source/swarm/doctor/diagnose.ts'
import { maskTextStrictly } from '../../../source/swarm/masking/mask-text.ts'
import { commandRows, toPrintableCommand } from '../../../source/text/command.ts'
import type { Row } from '../../../source/text/row.ts'
import { apiManager, apiNode, apiService, NOW, nodeIdOf } from '../../helpers/builders/api.ts'
import { clusterOf } from '../../helpers/builders/cluster.ts'
import { troubledReading } from '../../helpers/builders/readings.ts'
import { stateOf } from '../../helpers/builders/state.ts'
import { everyPlace } from '../../helpers/dashboard/every-screen.ts'
import { runInBash, type Started } from '../../helpers/process/run-in-bash.ts'
import { seeded } from '../../helpers/properties.ts'
import { stateWithText } from '../../helpers/texts/state-with-text.ts'

/** Text with a meaning to a shell, to the docker CLI or to a terminal. */
const PARTS = [
  'name',
  'é',
  '節',
  'x'.repeat(50),
  'a b',
  '  ',
  "'",
  '"',
  '\\',
  '$(touch x)',
  '`touch x`',
  '$HOME',
  ';touch x',
  '&',

  '|touch x',
  '>x',
  '(',
  ')',
  '{a,b}',
  '!',
  '!!',
  '^a^b',
  '~',
  '#',
  '*',
  '=',
  '-',
  '--help',
  '\n',
  '\ntouch x\n',
  '\t',

  '\0',
  '\r',
  '\u001b[2J',
  '\u007f',
  '\u009b',
  '\u2028',
  '\u202e',
  '\u200b',
  '❤️',
  'e\u0301',
  'น้ำ',
  '\ud83d',
]

const text = fc.array(fc.constantFrom(...PARTS), { minLength: 1, maxLength: 6 }).map(parts => parts.join(''))

const NAMES = fc.record({
  host: text,
  nodeId: text,
  service: text,
  serviceId: text,
  stack: text,
  label: text,
  value: text,
  image: text,
  file: text,
  token: text,
})
type Names = typeof NAMES extends fc.Arbitrary<infer T> ? T : never

/** `programs`: all programs that the command has to start. */
type PastedCommand = { readonly command: string; readonly programs: readonly Program[] }
/** A program and its arguments. A set stands for one of its members. A `--` before the last argument is left out. */
type Program = readonly (string | ReadonlySet<string>)[]

/** An argument cannot contain a NUL or half of a surrogate pair. */
const inArgument = (word: string): string => word.toWellFormed().replaceAll('\0', '␀')

/** The command of `run-command` is only a name, without its arguments. */
function operationsOn(
  names: Names,
): Readonly<Record<Exclude<OperationKind, 'run-command'>, readonly [Operation, ...Program[]]>> {
  const { host, nodeId, service, serviceId, stack, label, value, image } = names
  const node = new Set([host, nodeId])
  const target = new Set([service, serviceId])
  const scaled = new Set([`${service}=2`, `${serviceId}=2`])
  const onNode = { nodeId, name: host }
  const onService = { serviceId, name: service }
  const labels = { set: { [`x${label}`]: value }, unset: [label] }
  const labelArguments = ['--label-add', `x${label}=${value}`, '--label-rm', label]
  const availability = ['docker', 'node', 'update', '--availability']
  const update = ['docker', 'service', 'update']
  return {
    drain: [{ kind: 'drain', ...onNode, labels }, [...availability, 'drain', ...labelArguments, node]],
    activate: [{ kind: 'activate', ...onNode }, [...availability, 'active', node]],
    pause: [{ kind: 'pause', ...onNode }, [...availability, 'pause', node]],
    promote: [{ kind: 'promote', ...onNode }, ['docker', 'node', 'promote', node]],
    demote: [{ kind: 'demote', ...onNode }, ['docker', 'node', 'demote', node]],
    'remove-node': [
      { kind: 'remove-node', ...onNode, isForced: true },
      ['docker', 'node', 'demote', node],
      ['docker', 'node', 'rm', '--force', node],
    ],
    'label-node': [{ kind: 'label-node', ...onNode, ...labels }, ['docker', 'node', 'update', ...labelArguments, node]],
    prune: [
      {
        kind: 'prune',
        ...onNode,
        docker: [],
        images: [{ id: '', tags: [image], digests: [], bytes: 1, isUpperBound: false }],
      },
      ['docker', 'image', 'rm', image],
    ],
    'create-service': [
      {
        kind: 'create-service',
        name: 'web',
        image: 'nginx',
        options: ['--user', value],
        args: [label],
        isPartial: false,
      },
      ['docker', 'service', 'create', '--no-resolve-image', '--name', 'web', '--user', value, 'nginx', label],
    ],
    'force-update': [{ kind: 'force-update', ...onService }, [...update, '--force', target]],
    scale: [{ kind: 'scale', ...onService, replicas: 2 }, ['docker', 'service', 'scale', scaled]],
    'change-image': [
      { kind: 'change-image', ...onService, image },
      [...update, '--no-resolve-image', '--image', image, target],
    ],
    'roll-back': [{ kind: 'roll-back', ...onService }, ['docker', 'service', 'rollback', target]],
    'resume-update': [{ kind: 'resume-update', ...onService }, [...update, target]],
    'remove-service': [{ kind: 'remove-service', ...onService }, ['docker', 'service', 'rm', target]],
    'label-service': [{ kind: 'label-service', ...onService, ...labels }, [...update, ...labelArguments, target]],
    'remove-stack': [{ kind: 'remove-stack', stack, name: stack }, ['docker', 'stack', 'rm', new Set([stack])]],
    deploy: [
      { kind: 'deploy', stack, name: stack, options: ['--compose-file', 'a.yml'], services: [] },
      ['docker', 'stack', 'deploy', '--compose-file', 'a.yml', new Set([stack])],
    ],
    'set-history-limit': [
      { kind: 'set-history-limit', limit: 3, name: 'swarm' },
      ['docker', 'swarm', 'update', '--task-history-limit', '3'],
    ],
  }
}

const readingOf = ({ host, nodeId, service, serviceId }: Names) => ({
  nodes: [apiManager(host, { id: nodeId, isLeader: true }), apiNode({ name: 'other' })],
  services: [apiService({ name: service, id: serviceId })],
})

function buildCommands(names: Names): readonly PastedCommand[] {
  const { host, nodeId, service, serviceId, file } = names
  const cluster = clusterOf(readingOf(names))
  const constraint = new Set([`node.hostname==${host}`, `node.id==${nodeId}`])
  return [
    ...Object.values(operationsOn(names)).map(([operation, ...programs]) => ({
      command: formatDockerCommand(operation, cluster),
      programs,
    })),
    {
      command: formatKeepOnNodeCommand(serviceId, nodeId, cluster),
      programs: [['docker', 'service', 'update', '--constraint-add', constraint, new Set([service, serviceId])]],
    },
    {
      command: suggestRecovery(cluster, { survivorId: nodeId }).command,
      programs: [['docker', 'swarm', 'init', '--force-new-cluster', '--advertise-addr', '10.0.0.1']],
    },
    { command: joinCommand(names), programs: [['docker', 'swarm', 'join', '--token', names.token, '10.0.0.1:2377']] },
    { command: killCommand(names), programs: [['swarmtop', 'machine', 'kill', 'm1', '--listen', file]] },
    { command: replayCommand(names), programs: [['swarmtop', 'replay', new Set([file])]] },
    { command: initCommand(names), programs: [['docker', '-H', file, 'swarm', 'init']] },
  ]
}

function joinCommand(names: Names): string {
  const value = { ID: 'x', Spec: {}, JoinTokens: { Worker: names.token, Manager: names.token } }
  const swarm = {
    ref: { kind: 'swarm' },
    requestId: null,
    requestedAt: NOW,
    value,
    receivedAt: NOW,
    problem: null,
  } as const
  const screen = { kind: 'swarm' } as const
  const state = stateOf({ reading: readingOf(names), change: { resources: { swarm } }, view: { screen } })
  const revealed = withUi(state, { navigation: { ...state.ui.navigation, revealedScreen: screenKey(screen) } })
  return swarmFacts(revealed).find(({ id }) => id.startsWith('join worker'))?.copies ?? ''
}

function killCommand(names: Names): string {
  const fault = { kind: 'fault', action: 'kill', nodeId: names.nodeId, machine: 'm1' } as const
  const known = { cluster: clusterOf(readingOf(names)), machines: [], directory: names.file }
  return askBeforeFault(fault, known)?.commands[0] ?? ''
}

function replayCommand({ file }: Names): string {
  const recording = { file, startedAt: NOW, stopReason: null, stoppedAt: null }
  const [message = ''] = explainRecordings(stateOf({ settings: { recording } }), null, () => true)
  return message.slice(message.lastIndexOf(': swarmtop replay ') + 2)
}

function initCommand({ file }: Names): string {
  const settings = { source: { kind: 'simulator', name: 'blank' }, hosts: [file] } as const
  const state = stateOf({ settings, change: { simulation: createSimulationState('/sim/control.sock', NOW) } })
  return describeFailure(state, { kind: 'not-a-swarm', node: 'm1' }).remedy?.command ?? ''
}

/** The command as it is copied, printed, and selected with a mouse on screens of several widths. */
function formsOf(command: string): readonly string[] {
  const printed = wrapCommand(command, { width: 40, cellsOf: textWidth, breaksWords: false })
  const screens = [24, 56, 88].flatMap(width =>
    [false, true].map(isAscii =>
      commandRows(toPrintableCommand(command, isAscii), width).map(row => rowText(row).slice(2)),
    ),
  )
  return [command, printed.join('\n     '), ...screens.map(rows => rows.join('\n'))]
}

const rowText = (row: Row): string => row.map(({ text: part }) => part).join('')

/** Whether bash has started exactly these programs. */
function hasStarted(started: readonly Started[], programs: readonly Program[]): boolean {
  return (
    started.length === programs.length &&
    started.every((command, index) => {
      const expected = programs[index] ?? []
      const last = command.at(-1) ?? ''
      const hasDashes = last.startsWith('-') && command.at(-2) === '--'
      const rest = hasDashes ? command.toSpliced(-2, 1) : command
      const isOption = last.startsWith('-') && !hasDashes && typeof expected.at(-1) !== 'string'
      return !isOption && rest.length === expected.length && rest.every((word, at) => isWord(word, expected[at] ?? ''))
    })
  )
}

const isWord = (word: string, expected: string | ReadonlySet<string>): boolean =>
  typeof expected === 'string' ? word === inArgument(expected) : [...expected].map(inArgument).includes(word)

test('a pasted command starts only its own program, whatever names it contains', async () => {
  const property = fc.property(NAMES, names => {
    const commands = buildCommands(names)
    const pasted = commands.flatMap(({ command, programs }) => formsOf(command).map(form => ({ form, programs })))
    const started = runInBash(pasted.map(({ form }) => form))
    const wrong = pasted.flatMap(({ form, programs }, index) =>
      hasStarted(started[index] ?? [], programs) ? [] : [{ form, started: started[index], programs }],
    )
    assert.deepEqual(wrong.slice(0, 1), [])
    assert.deepEqual(
      commands.filter(({ command }) => /\p{Cc}/u.test(command)),
      [],
    )
  })
  await fc.assert(property, seeded(8))
})

test('a command from a recording does the same, or nothing if one of its values is masked', async () => {
  const property = fc.property(NAMES, names => {
    const cluster = clusterOf(readingOf(names))
    const operations = Object.values(operationsOn(names))
    const recorded = operations.map(([operation]) => maskTextStrictly(formatDockerCommand(operation, cluster)))
    const wrong = runInBash(recorded.map(command => `(${command})`)).flatMap((started, index) => {
      const [{ kind }, ...programs] = operations[index] ?? assert.fail()
      const command = recorded[index] ?? ''
      // Such a name looks like an option with a password, so all arguments are removed.
      if (kind === 'deploy' && names.stack.startsWith('-') && command === 'docker') return []
      const isRight = command.includes(MASKED_VALUE) ? started.length < programs.length : hasStarted(started, programs)
      return isRight ? [] : [{ command, started, programs }]
    })
    assert.deepEqual(wrong.slice(0, 1), [])
  })
  await fc.assert(property, seeded(8))
})

test('a command from the doctor starts one program, whatever names it contains', async () => {
  const property = fc.property(text, text, (host, service) => {
    const named: Readonly<Record<string, string>> = { w1: host, m3: `${host}3`, web: service, api: `${service}2` }
    const reading = JSON.parse(JSON.stringify(troubledReading), (_, value) => named[value] ?? value)
    const cluster = clusterOf(reading)
    const commands = diagnoseWithMaintenance(cluster, EMPTY_CONTEXT).flatMap(finding =>
      finding.subjects.flatMap(subject => findRemedies(finding, subject, cluster).map(({ command }) => command)),
    )
    const allNames = new Set(Object.values(named).map(inArgument))
    const shown = [...new Set(commands)].filter(Boolean)
    for (const [index, started] of runInBash(shown).entries()) {
      const [first = [], ...others] = started
      const isNamed = (word: string) => allNames.has(word) || allNames.has(word.replace(/=\d+$/, ''))
      const strange = first.filter(word => !/^(?:[\w./:@=-]|\$)+$/.test(word) && !isNamed(word))
      assert.deepEqual([first[0], others, strange], ['docker', [], []], shown[index])
    }
  })
  await fc.assert(property, seeded(12))
})

test('the text that is copied from a row is one line, whatever names it contains', async () => {
  const places = everyPlace().filter(({ screen }) => screen.kind !== 'inspect' && screen.kind !== 'logs')
  const property = fc.property(text, fc.constantFrom(...places), (name, view) => {
    const { effects } = copySelected(stateWithText(name, { columns: 120, rows: 36, view }))
    const copied = effects.flatMap(effect => (effect.kind === 'copy' ? [effect.text] : []))
    assert.deepEqual(
      copied.filter(one => /[\p{Cc}\p{Zl}\p{Zp}]/u.test(one)),
      [],
    )
  })
  await fc.assert(property, seeded(150))
})

test('a command with a masked value starts nothing, and shows where to insert the value', () => {
  const cluster = clusterOf({ nodes: [apiNode({ name: 'w1' })] })
  const labels = { set: { 'db.password': 'x', 'my token': 'x', url: 'https://me:x@db' }, unset: [] }
  const command = formatDockerCommand({ kind: 'label-node', nodeId: nodeIdOf('w1'), name: 'w1', ...labels }, cluster)
  assert.deepEqual(runInBash([`(${command})`]), [[]])
  const values = command.replaceAll(MASKED_VALUE, "'a b'")
  const labelArguments = ['--label-add', 'db.password=a b', '--label-add', 'my token=a b', '--label-add', 'url=a b']
  assert.deepEqual(runInBash([values]), [[['docker', 'node', 'update', ...labelArguments, 'w1']]])
  assert.match(toPrintableCommand(command, false), /db.password=\(•••\) /)
  for (const isAscii of [false, true])
    assert.deepEqual(runInBash([`(eval ${quoteForShell(toPrintableCommand(command, isAscii))})`]), [[]])
})
