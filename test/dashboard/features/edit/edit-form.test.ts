import assert from 'node:assert/strict'
import { test } from 'node:test'
import { drawFrame } from '../../../../source/demo/draw-frame.tsx'
import { redactState } from '../../../../source/demo/redact-state.ts'
import { readPath } from '../../../../source/operations/service-edit/merge-specs.ts'
import { startDashboard } from '../../../helpers/start-dashboard.ts'
import { PASSWORD, startEditSession } from './edit-session.ts'

const REPLICAS = 'Mode.Replicated.Replicas'
const ENV = 'TaskTemplate.ContainerSpec.Env'
const SMALL = { columns: 80, rows: 24 }

test('the form shows its command, and sends only the changed fields', async () => {
  const { press, fill, screen, spec, session, recorded } = startEditSession()
  const expected = spec()
  await press('e')
  assert.match(screen(), /Variables .*\n┃ +DB +••• .*\n┃ +MODE +•••/)
  fill('Variables', 'URL=a?b&c$d MODE-')
  assert.match(screen(), /NAME=VALUE, or a name to find/)
  fill('Memory limit', '1G')
  assert.match(screen(), /\$ docker service update --env-rm MODE --env-add 'URL=a\?b&c\$d'.*--limit-memory.*1G api/s)
  await press('enter', 'y')
  expected.TaskTemplate.ContainerSpec.Env = [`DB=${PASSWORD}`, 'URL=a?b&c$d']
  expected.TaskTemplate.Resources = { Limits: { MemoryBytes: 2 ** 30 } }
  assert.deepEqual(spec(), expected)
  session.passUntil('the edit has ended', () => /edit api: 2 of 2 running/.test(screen()))
  assert.match(JSON.stringify(recorded), /--env-rm \S+MASKED\S+ --env-add \S+MASKED\S+ --limit-memory 1G/)
  assert.doesNotMatch(JSON.stringify(recorded), /horse|a\?b|URL/)
  await press('e')
  assert.doesNotMatch(screen(), /\*/)
})

for (const [field, text, error] of [
  ['Image', 'A B', '"api:A B" is not a valid image'],
  ['Replicas', '-1', 'Replicas needs a whole number, not "-1"'],
  ['Variables', 'two words=here', 'Variables needs NAME=VALUE'],
  ['Variables', 'RENAMED=•••', 'Variables needs NAME=VALUE with the whole value'],
  ['Variables', 'DB=••x', 'Variables needs NAME=VALUE with the whole value'],
  ['Variables', "A='x", 'Variables has a quote that is not closed'],
  ['Variables', 'NONE-', `Variables can't remove "NONE"`],
  ['Memory limit', '512', 'Memory limit needs at least 6M'],
  ['Reserved CPU', '1,5', 'Reserved CPU needs a number such as 0.5'],
  ['CPU limit', '500', 'CPU limit can be at most'],
  ['Ports', '80:80', 'web already publishes port 80'],
  ['Ports', '81:80 81:90', 'Port 81 is published twice'],
  ['Constraints', 'node.role=worker', 'Constraints needs a rule'],
  ['Secrets', 'cert22', 'There is no secret "cert22": did you mean cert2?'],
  ['Secrets', 'source=cert2,target=tls', 'Two secrets have the file tls'],
  ['Configs', 'x,y', 'Configs needs a name'],
  ['Failure ratio', '2', 'Failure ratio needs a number from 0 to 1'],
]) {
  test(`${field} "${text}" gets the focus and its reason`, async () => {
    const { press, fill, screen, app } = startEditSession()
    await press('e')
    fill(field, text)
    await press('tab', 'enter')
    assert.ok(screen().includes(`› ${field}*`) && screen().includes(`▲ ${error}`), screen())
    assert.equal(app.state.swarm.operations.question, null)
  })
}

test('after a no, Ctrl+R restores the edit, with the changes of others; Esc drops it', async () => {
  const { press, fill, screen, interfere, session } = startEditSession()
  await press('e')
  fill('Variables', 'A=1')
  await press('enter', 'n')
  interfere(REPLICAS, 4)
  session.pass(2)
  await press('e')
  assert.match(screen(), /Variables {2}.*Ctrl\+R restores it/s)
  await press('ctrl+r')
  assert.match(screen(), /Replicas +4.*Variables\* .* A\* +1 .* DB +•••/s)
  await press('esc', 'e')
  assert.doesNotMatch(screen(), /A=1|restores/)
})

test('changes of other settings and other variables stay, even if no reading has shown them', async () => {
  const { press, fill, spec, interfere, session } = startEditSession()
  await press('e')
  fill('Variables', 'A=1')
  await press('enter', 'tab')
  interfere(REPLICAS, 4)
  interfere(ENV, ['DB=rotated', 'B=2'])
  session.app.consider().press('y')
  session.settle()
  assert.deepEqual(
    [spec().Mode.Replicated.Replicas, spec().TaskTemplate.ContainerSpec.Env],
    [4, ['DB=rotated', 'B=2', 'A=1']],
  )
})

for (const [field, path, theirs] of [
  ['Replicas', REPLICAS, 4],
  ['Image', 'TaskTemplate.ContainerSpec.Image', 'api:4'],
] as const) {
  for (const moment of ['form', 'question', 'call']) {
    test(`someone else's ${field} during the ${moment} is not overwritten`, async () => {
      const { press, fill, spec, interfere, session, screen } = startEditSession()
      await press('e')
      fill(field, '3')
      if (moment !== 'form') await press('enter', 'tab')
      interfere(path, theirs)
      if (moment !== 'call') session.pass(2)
      else session.app.consider().press('y')
      session.settle()
      if (moment === 'form') await press('enter')
      assert.match(screen(), /someone else has/i)
      assert.equal(session.app.state.swarm.operations.question, null)
      assert.equal(readPath(spec(), path.split('.')), theirs)
    })
  }
}

test('a secret that someone else has replaced too is a conflict', async () => {
  const { press, fill, spec, interfere, session, screen, swarm } = startEditSession()
  const SecretID = swarm.call('POST', '/secrets/create', { Name: 'cert3', Data: 'eA==' }).value.ID
  await press('e')
  fill('Secrets', '')
  await press('ctrl+u', ...'cert2')
  interfere('TaskTemplate.ContainerSpec.Secrets', [
    { ...spec().TaskTemplate.ContainerSpec.Secrets[0], SecretID, SecretName: 'cert3' },
  ])
  session.pass(2)
  await press('enter')
  assert.match(screen(), /› Secrets\* +source=cert3.* cert2.*Someone else has changed/s)
})

test('values and constraints arrive as they were typed, also from a restored edit', async () => {
  const { press, fill, spec } = startEditSession()
  await press('e')
  fill('Variables', String.raw`J={"a":"b"} P=it's\x Q="two words" E= DB=new`)
  fill('Constraints', 'node.role == worker node.hostname!=x')
  await press('enter', 'n', 'e', 'ctrl+r', 'enter', 'y')
  const { ContainerSpec, Placement } = spec().TaskTemplate
  assert.deepEqual(ContainerSpec.Env, ['DB=new', 'MODE=prod', 'J={"a":"b"}', "P=it's\\x", 'Q=two words', 'E='])
  assert.deepEqual(Placement.Constraints, ['node.hostname!=x', 'node.role == worker'])
})

test('a cast has no value of a variable, from the form, the prompt or the question', async () => {
  const { press, fill, app, run } = startEditSession()
  const draw = () => drawFrame(redactState(app.state))
  await press('e')
  fill('Variables', 'A=staple')
  const frames = [await draw()]
  for (const key of ['tab', 'enter', '?', 'esc', 'esc']) frames.push(await press(key).then(draw))
  for (const name of ['MODE', 'NONE']) {
    frames.push(await run(`update api --env-rm ${name}=staple`).then(draw))
    await press('esc')
  }
  app.type(':update api --args staple')
  frames.push(await draw())
  assert.match(frames[0] ?? '', /--env-add A=/)
  assert.doesNotMatch(frames.join(), /staple|horse/)
})

test('--read-only refuses each way', async () => {
  const { press, run, app } = startEditSession({ isReadOnly: true })
  await press('e')
  assert.match(app.notice, /--read-only/)
  for (const command of ['edit api', 'update api --replicas 3', 'update api --force']) {
    await run(command)
    assert.match(app.notice, /--read-only/, command)
  }
})

test('the question counts the tasks, measures their memory, and names the stack', async t => {
  const { enter, press, pass, screen } = await startDashboard(t, 'real-stacks', SMALL)
  const ask = async (flags: string) => {
    await press('esc')
    await enter(`:update shop_checkout ${flags}`)
    await pass(2000)
    return screen()
  }
  const low = await ask('--limit-memory 100M')
  assert.match(low, /✗ shop_checkout\.\d uses \d+ MiB, above the new limit of 100 MiB/)
  assert.doesNotMatch(low, /New while/)
  assert.match(low, /Replaces \d tasks.*┃ +The next deploy of shop undoes this edit/s)
  assert.doesNotMatch(await ask('--limit-memory 500M'), /above the new limit|not measured/)
  assert.match(await ask('--update-delay 7s'), /update delay: .*7 s.*No tasks are affected/s)
  assert.match(await ask('--constraint-add node.platform.os==linux'), /No tasks are affected/)
  assert.match(await ask(`--image :${'3f9c2ab'.repeat(6)}`), /Replaces \d tasks.*The next deploy of shop/s)
})

test('a global service has no replicas, and a job no update settings', async t => {
  const { enter, press, screen } = await startDashboard(t, 'real-stacks', SMALL)
  await enter(':update monitoring_promtail --replicas 2')
  assert.match(screen(), /--replicas can't be used with the mode of this service/)
  await enter(':update shop_reindex')
  assert.doesNotMatch(screen(), /Replicas|Update delay/)
  await press('tab')
  await enter('A=1')
  assert.match(screen(), /Runs the job shop_reindex\S* again.*environment A: added/s)
})

test('the question says so if the nodes cannot be measured', async () => {
  const { run, screen } = startEditSession()
  await run('update api --limit-memory 64M')
  assert.match(screen(), /▲ The memory of 2 tasks of api is not measured.*Replaces 2 tasks/s)
  assert.doesNotMatch(screen(), /next deploy/)
})
