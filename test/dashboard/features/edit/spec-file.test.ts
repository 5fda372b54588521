import assert from 'node:assert/strict'
import { test } from 'node:test'
import { formatSpecFile, parseSpecFile } from '../../../../source/dashboard/features/edit/spec-file.ts'
import { writePath } from '../../../../source/operations/service-edit/merge-specs.ts'

const share = (Target: string, password: string) => ({
  Target,
  VolumeOptions: { DriverConfig: { Options: { o: `addr=nas,password=${password}` } } },
})

const SPEC = {
  Name: 'api',
  Labels: { yes: 'no', empty: '', curly: '“quoted”', lines: ' a\n\tb\n\n', control: '\u001b[2J', dots: '•••' },
  TaskTemplate: {
    ContainerSpec: {
      Env: ['A=1', 'A=2', 'BARE'],
      Mounts: [share('/a', 'first'), share('/b', 'second')],
      Init: false,
      DNSConfig: {},
    },
    Resources: { Limits: { NanoCPUs: 1, MemoryBytes: 2 } },
    RestartPolicy: { Delay: 3 },
    LogDriver: null,
    ForceUpdate: 2n ** 63n + 1n,
    Later: { Count: 4, IsOn: true },
  },
}

const parseWith = (old: string | RegExp, text: string) => parseSpecFile(formatSpecFile(SPEC).replace(old, text), SPEC)

for (const [old, text, path, value] of [
  ['Labels:', 'Labels:\n  port: 080', 'Labels.port', '080'],
  ['NanoCPUs: 1', 'NanoCPUs: 0.5', 'TaskTemplate.Resources.Limits.NanoCPUs', 5e8],
  ['MemoryBytes: 2', 'MemoryBytes: 1G', 'TaskTemplate.Resources.Limits.MemoryBytes', 2 ** 30],
  ['Delay: 3', 'Delay: 1m30s', 'TaskTemplate.RestartPolicy.Delay', 90e9],
  ['Delay: 3', 'Delay:', 'TaskTemplate.RestartPolicy.Delay', undefined],
  ['Delay: 3', 'Delay: 10', 'TaskTemplate.RestartPolicy.Delay', 10e9],
  ['Delay: 3', 'Delay: 5000000', 'TaskTemplate.RestartPolicy.Delay', 5e6],
  ['NanoCPUs: 1', 'NanoCPUs: 2', 'TaskTemplate.Resources.Limits.NanoCPUs', 2e9],
  ['Name: api', 'Name: null', 'Name', undefined],
  ['- BARE', '-', 'TaskTemplate.ContainerSpec.Env', ['A=1', 'A=2']],
  ['Target: /b', 'Target: /c', 'TaskTemplate.ContainerSpec.Mounts.1.Target', '/c'],
  ['Init: false', 'Init: Yes', 'TaskTemplate.ContainerSpec.Init', true],
  ['Count: 4', 'Count: 5', 'TaskTemplate.Later.Count', 5],
  ['- A=•••', '- B=3', 'TaskTemplate.ContainerSpec.Env', ['B=3', 'A=2', 'BARE']],
  [
    /- Target: \/a.*- Target/s,
    '- ReadOnly: true\n        Target',
    'TaskTemplate.ContainerSpec.Mounts',
    [{ ReadOnly: true, ...share('/b', 'second') }],
  ],
] as const) {
  test(`${JSON.stringify(text)} changes only ${path}`, () => {
    assert.deepEqual(parseWith(old, text), { spec: writePath(SPEC, path.split('.'), value) })
  })
}

test('the file has no secret and no control character', () => {
  assert.doesNotMatch(formatSpecFile(SPEC), /first|second|A=\d|\u001b/)
})

test('a mask in a changed or damaged text is an error', () => {
  assert.match(parseWith('addr=nas', 'addr=other').text, /^o needs the whole value/)
  assert.match(parseWith('A=•••', 'A=\ufffd\ufffd\ufffd').text, /save the file as UTF-8/)
  assert.match(parseWith('A=•••', 'A=â€¢â€¢â€¢').text, /save the file as UTF-8/)
  assert.match(parseWith('A=•••', 'A=???').text, /save the file as UTF-8/)
})

test('a damaged name of a label, and UTF-16 without its mark, are errors that name the encoding', () => {
  assert.match(parseWith('curly:', 'gr\ufffd\ufffde:').text, /save the file as UTF-8/)
  assert.match(parseWith(/./gs, '$&\0').text, /save the file as UTF-8/)
})

test('numbers have units where that is exact', () => {
  const file = formatSpecFile({
    Labels: { Delay: '1000000000' },
    TaskTemplate: {
      ContainerSpec: {
        Healthcheck: { Interval: 10e9, Timeout: 90e9, StartPeriod: 1e9 + 1 },
        Secrets: [{ File: { Mode: 292 } }],
      },
      Resources: {
        Limits: { NanoCPUs: 5e8, MemoryBytes: 2 ** 29 },
        Reservations: { NanoCPUs: 125e6, MemoryBytes: 200000001 },
      },
    },
  })
  assert.equal(
    file.match(/(?<=^ .*: ).+/gm).join(' '),
    "'1000000000' 10s 1m30s 1000000001 0444 0.5 512M 0.125 200000001",
  )
})

test('a masked argument keeps its own value, or is an error if that is unclear', () => {
  const editArguments = (Args: readonly string[], edit: (file: string) => string) => {
    const original = { TaskTemplate: { ContainerSpec: { Args } } }
    const parsed = parseSpecFile(edit(formatSpecFile(original)), original)
    return parsed.text ?? parsed.spec.TaskTemplate.ContainerSpec.Args.join(' ')
  }
  const removeOption = (name: string) => (file: string) =>
    file.replace(new RegExp(`.*${name}.*\n.*\n(?![^]*${name})`), '')
  const Args = ['--requirepass', 'first', '--token', 'second', '--port', '80']
  assert.equal(
    editArguments(Args, file => file.replace('80', '81')),
    '--requirepass first --token second --port 81',
  )
  assert.equal(editArguments(Args, removeOption('--token')), '--requirepass first --port 80')
  assert.equal(editArguments(Args, removeOption('--requirepass')), '--token second --port 80')
  assert.match(
    editArguments(Args, file => file.replace('--token', '--other')),
    /^Args needs the whole value/,
  )
  assert.match(
    editArguments(['--token', 'first', '--token', 'second'], removeOption('--token')),
    /^Args needs the whole/,
  )
  const twoUsers = ['--user', 'ann', '--password', 'first', '--user', 'bob', '--password', 'second']
  const swapUsers = (file: string) => file.replace(/\b(?:ann|bob)\b/g, user => (user === 'ann' ? 'bob' : 'ann'))
  assert.match(editArguments(twoUsers, swapUsers), /^Args needs the whole/)
  const removeMask = (file: string) => file.replace(/.*- •••\n/, '')
  assert.match(editArguments(['--token', 'first', 'xK4mQ9vB2nL7pZ'], removeMask), /^Args needs the whole/)
})
