import assert from 'node:assert/strict'
import { test } from 'node:test'
import { isDeepStrictEqual } from 'node:util'
import * as fc from 'fast-check'
import { parseDocument } from 'yaml'
import { readPath } from '../../../../source/operations/service-edit/merge-specs.ts'
import { seeded } from '../../../helpers/properties.ts'
import { startEditSession } from './edit-session.ts'

const CONTAINER = 'TaskTemplate.ContainerSpec'

/** The title of a setting, its path, and values to write there. Some are defaults, or differ only slightly. */
const SETTINGS: readonly (readonly [title: string, path: string, ...values: unknown[]])[] = [
  ...[
    ['update', 'UpdateConfig'],
    ['rollback', 'RollbackConfig'],
  ].flatMap(
    ([title, path]) =>
      [
        [`${title} parallelism`, `${path}.Parallelism`, '0', '1', '2'],
        [`${title} delay`, `${path}.Delay`, '0', '10s', '10000000001'],
        [`${title} monitor`, `${path}.Monitor`, '0', '5s', '1m'],
        [`${title} order`, `${path}.Order`, 'stop-first', 'start-first'],
        [`${title} failure action`, `${path}.FailureAction`, 'pause', 'continue'],
        [`${title} max failure ratio`, `${path}.MaxFailureRatio`, '0', '0.25'],
      ] as const,
  ),
  ['restart condition', 'TaskTemplate.RestartPolicy.Condition', 'any', 'on-failure'],
  ['restart delay', 'TaskTemplate.RestartPolicy.Delay', '0', '5s', '7s'],
  ['restart max attempts', 'TaskTemplate.RestartPolicy.MaxAttempts', '0', '3'],
  ['restart window', 'TaskTemplate.RestartPolicy.Window', '0', '2m'],
  ['memory limit', 'TaskTemplate.Resources.Limits.MemoryBytes', '0', '1G', '1024M', '1025M'],
  ['CPU reservation', 'TaskTemplate.Resources.Reservations.NanoCPUs', '0', '0.1', '0.101'],
  ['max replicas per node', 'TaskTemplate.Placement.MaxReplicas', '0', '4'],
  ['stop grace period', `${CONTAINER}.StopGracePeriod`, '0', '10s', '3s'],
  ['read only', `${CONTAINER}.ReadOnly`, 'true', 'false'],
  ['user', `${CONTAINER}.User`, '', 'app'],
  ['isolation', `${CONTAINER}.Isolation`, 'default'],
  ['arguments', `${CONTAINER}.Args`, [], ['a', 'b'], ['a b'], ['b', 'a']],
  ['health check retries', `${CONTAINER}.Healthcheck.Retries`, '0', '5'],
  ['DNS config search', `${CONTAINER}.DNSConfig.Search`, ['a.test', 'b.test'], ['b.test', 'a.test']],
  ['label team', 'Labels.team', 'shop', 'Shop'],
]

const port = { TargetPort: '81', PublishedPort: '8081' }
const tmpfs = { Type: 'tmpfs', Target: '/tmp' }

const LISTS = {
  [`${CONTAINER}.Env`]: fc.shuffledSubarray(['A=1', 'A=2', 'B', 'B=', 'TOKEN=x', 'TOKEN=y']),
  [`${CONTAINER}.Mounts`]: fc.constantFrom(
    [tmpfs],
    [{ ...tmpfs, ReadOnly: 'false' }],
    [{ ...tmpfs, ReadOnly: 'true' }],
  ),
  'TaskTemplate.Placement.Constraints': fc.shuffledSubarray(['node.hostname!=x', 'node.hostname!=y']),
  'TaskTemplate.Networks': fc.constantFrom([{}], [{ Aliases: ['api'] }], [{ Aliases: ['Api'] }]),
  'EndpointSpec.Ports': fc.constantFrom([port], [{ ...port, Protocol: 'TCP' }], [{ ...port, PublishMode: 'host' }]),
}

/** The values by their titles, in a spec to which the engine itself has added its defaults. */
function readSettings(spec) {
  const { ContainerSpec, Placement, Networks } = spec.TaskTemplate
  return Object.fromEntries([
    ...SETTINGS.map(([title, path]) => [title, readPath(spec, path.split('.')) || undefined]),
    ...(ContainerSpec.Env ?? []).map(variable => [`environment ${variable.split('=')[0]}`, variable]),
    ...(Placement.Constraints ?? []).map(rule => [`constraint ${rule}`, true]),
    ...(Networks[0].Aliases ?? []).map(alias => [`network ${Networks[0].Target} aliases ${alias}`, true]),
    ['mount /tmp', ContainerSpec.Mounts?.[0].Type],
    ['mount /tmp read only', ContainerSpec.Mounts?.[0].ReadOnly],
    ['port 81/tcp published port', spec.EndpointSpec?.Ports?.[0].PublishedPort],
    ['port 81/tcp publish mode', spec.EndpointSpec?.Ports?.[0].PublishMode],
  ])
}

const SECTIONS = [
  'UpdateConfig',
  'RollbackConfig',
  'EndpointSpec',
  'TaskTemplate.RestartPolicy',
  'TaskTemplate.Resources',
  `${CONTAINER}.Mounts`,
]

/** Values by their paths. `undefined` deletes a line or a section. */
const edit = fc
  .record(
    Object.fromEntries([
      ...SECTIONS.map(path => [path, fc.constant(undefined)]),
      ...SETTINGS.map(([, path, ...values]) => [path, fc.constantFrom(undefined, ...values)]),
      ...Object.entries(LISTS),
    ]),
  )
  .chain(all => fc.shuffledSubarray(Object.entries(all), { minLength: 1 }))

function applyEdit(text: string, steps, Target: string): string {
  const document = parseDocument(text, { schema: 'failsafe' })
  for (const [path, value] of steps) {
    const keys = path.split('.')
    if (value !== undefined) document.setIn(keys, path.endsWith('Networks') ? [{ Target, ...value[0] }] : value)
    else if (document.hasIn(keys)) document.deleteIn(keys)
  }
  return String(document)
}

test('the details of the question have each setting whose effective value changes, and no other', async () => {
  const listed = new Set()
  const property = fc.property(fc.array(edit, { minLength: 5, maxLength: 5 }), async edits => {
    const { app, swarm, session, saves, run, press, screen, interfere } = startEditSession()
    const Target = swarm.call('POST', '/networks/create', { Name: 'back', Driver: 'overlay' }).value.Id
    const read = () => readSettings(swarm.call('GET', '/services/api?insertDefaults=true').value.Spec)
    interfere('TaskTemplate.Networks', [{ Target }])
    app.happen({ kind: 'resized', columns: 100, rows: 80 })
    for (const steps of edits) {
      swarm.pass(300_000)
      session.pass(10)
      const before = read()
      saves.push(text => applyEdit(text, steps, Target))
      await run('edit api')
      if (app.notice === 'Nothing was changed in api') continue
      const { consequences } = app.state.swarm.operations.question?.question ?? assert.fail(app.notice)
      const titles = consequences.flatMap(({ isSummaryLine, text }) =>
        isSummaryLine && text.includes(': ') ? text.split(': ')[0] : [],
      )
      await press('?')
      const details = screen()
      await press('y')
      const after = read()
      const changed = Object.keys({ ...before, ...after }).filter(
        title =>
          !isDeepStrictEqual(before[title], after[title]) && (title !== 'mount /tmp read only' || after['mount /tmp']),
      )
      assert.deepEqual(titles.toSorted(), changed.toSorted())
      for (const title of titles) {
        assert.ok(details.includes(`${title}: `), details)
        listed.add(title)
      }
    }
  })
  await fc.assert(property, seeded(25))
  assert.ok(listed.size > SETTINGS.length)
})
