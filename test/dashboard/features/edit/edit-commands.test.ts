import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { PASSWORD, startEditSession } from './edit-session.ts'

describe(':update', () => {
  for (const line of [
    'update api --replicas 3',
    'update -d --replicas=3 api',
    'docker service update --replicas 3 api',
  ]) {
    test(`"${line}" is sent directly`, async () => {
      const { run, press, spec, session } = startEditSession()
      await run(line)
      await press('y')
      assert.deepEqual([session.sent, spec().Mode], [['edit-service api'], { Replicated: { Replicas: 3 } }])
    })
  }

  test('--force beside a setting needs no docker CLI, and replaces the tasks', async () => {
    const { run, press, spec, app } = startEditSession()
    await run('update api --update-order start-first --force')
    const { commands } = app.state.swarm.operations.question.question
    assert.deepEqual(commands, ['docker service update --update-order start-first --force api'])
    await press('y')
    assert.deepEqual([spec().UpdateConfig.Order, spec().TaskTemplate.ForceUpdate], ['start-first', 1])
  })

  for (const flags of ['--force', '--env-add HOME', '--publish-add 81-82:81-82', '--replicas 3 -u me']) {
    test(`"${flags}" goes to the docker CLI`, async () => {
      const { run, app } = startEditSession()
      await run(`update api ${flags}`)
      const { words } = app.state.swarm.operations.question.request.command
      assert.ok(words.join(' ').endsWith(`docker service update --detach api ${flags}`))
    })
  }

  for (const [line, notice] of [
    ['nope --replicas 3', 'There is no service "nope"'],
    ['--replicas 3', 'Name an existing service'],
    ['api --env-add A=$B', '$ needs a shell'],
    ['api --replicas', '--replicas needs a whole number'],
    ['api --replicas 2 --limit-cpu 0 --update-order stop-first', 'api already has these settings'],
    ['api --env-add A=two words', 'Each value needs its flag'],
    ['api --env-add DB=•••', '--env-add needs NAME=VALUE with the whole value'],
    ['api -u me --env-add DB=•••', 'Replace ••• with the whole value'],
    ['api --force --limit-memory 5M', 'Memory limit needs at least 6M'],
    ['api --secret-add other', 'There is no secret "other"'],
    ['api --force; reboot', '; needs a shell'],
  ]) {
    test(`"${line}" is refused`, async () => {
      const { run, app } = startEditSession()
      await run(`update ${line}`)
      assert.ok(app.notice.startsWith(notice), app.notice)
      assert.equal(app.state.swarm.operations.question, null)
    })
  }
})

describe(':edit', () => {
  const scale = (text: string) => text.replace('Replicas: 2', 'Replicas: 3')
  const leave = (text: string) => text

  test('sends the difference, and keeps masked values', async () => {
    const { run, press, saves, files, spec, screen, recorded, swarm } = startEditSession()
    const expected = spec()
    saves.push(text =>
      text
        .replace('- MODE=•••', '- MODE=staple')
        .replace('Name: cert', 'Name: cert2')
        .replace('Labels:', 'Labels:\n  v: 1.10'),
    )
    await run('edit api')
    assert.match(screen(), /label v: added \(1\.10\).*environment MODE: ••• → staple/s)
    await press('y')
    const container = expected.TaskTemplate.ContainerSpec
    expected.Labels.v = '1.10'
    container.Env[1] = 'MODE=staple'
    Object.assign(container.Secrets[0], { SecretName: 'cert2', SecretID: swarm.call('GET', '/secrets/cert2').value.ID })
    assert.deepEqual(spec(), expected)
    assert.doesNotMatch(JSON.stringify([files, recorded]), /horse|staple/)
  })

  for (const [right, wrong, cause] of [
    ['    Image:', '\tImage:', 'Indent lines with spaces'],
    ['Image:', 'Imgae:', 'did you mean Image?'],
    ['Mode: 0400', 'Mode: 400', 'Mode needs a mode such as 0440'],
    ['DB=•••', 'DB2=•••', 'Env needs the whole value'],
    ['- MODE=•••', '- MODE: x', 'write variables as NAME=VALUE'],
    ['Name: api', 'Name: api2', "Swarm can't rename a service"],
    ['Name: api', 'Name: api\nUpdateConfig: { Order: random }', 'random'],
    ['Name: api', 'Name: api\nEndpointSpec: { Ports: [PublishMode: hots] }', 'PublishMode needs one of ingress, host'],
    ['SecretName: cert', 'SecretName: none', 'There is no secret "none"'],
  ]) {
    test(`${JSON.stringify(wrong)} opens the file again with the line, the cause and the other edits`, async () => {
      const { run, press, saves, files, spec } = startEditSession()
      saves.push(
        text => scale(text).replace(right, wrong),
        text => text.replace(`\n${wrong}`, `\n${right}`).replace(` ${wrong}`, ` ${right}`),
      )
      await run('edit api')
      const lines = files[1].split('\n')
      const [, line] = /^# ERROR in line (\d+): /.exec(lines[0]) ?? []
      assert.ok(lines[0].includes(cause) && lines[Number(line) - 1].includes(wrong.split('\n').at(-1)), files[1])
      await press('y')
      assert.equal(spec().Mode.Replicated.Replicas, 3)
    })
  }

  test('a refusal of the engine opens the file again', async () => {
    const { run, press, saves, files } = startEditSession()
    saves.push(text => scale(text).replace('TaskTemplate:', 'TaskTemplate:\n  Networks: [Target: lost]'), leave)
    await run('edit api')
    await press('y')
    const lines = files[1].split('\n')
    assert.match(lines[0], new RegExp(`^# ERROR in line ${lines.indexOf('  Networks: [Target: lost]') + 1}: .*lost`))
    assert.match(files[1], /Replicas: 3/)
  })

  test('an edit is kept after an error, a failed editor and a no, until the file is emptied', async () => {
    const { run, press, saves, files, app, session } = startEditSession()
    saves.push(text => `${scale(text)}Oops: 1\n`, leave)
    await run('edit api')
    assert.equal(app.notice, 'Nothing was sent. Your edit is kept for :edit api')
    saves.push(
      text => ({ text: text.replace('Oops: 1', '# mine'), hasFailed: true }),
      leave,
      () => '',
      leave,
    )
    await run('edit api')
    await run('edit api')
    await press('n')
    await run('edit api')
    assert.match(files.at(-1), /^# NOT SENT.*Replicas: 3.*# mine/s)
    await run('edit api')
    assert.deepEqual([files.at(-1), app.notice, session.sent], [files[0], 'Nothing was changed in api', []])
  })

  test('a change of the same setting by someone else is shown before any question', async () => {
    const { run, saves, files, interfere, session, screen } = startEditSession()
    saves.push(text => {
      interfere('Mode.Replicated.Replicas', 5)
      interfere('Labels.theirs', 'kept')
      session.pass(2)
      return scale(text)
    }, leave)
    await run('edit api')
    assert.match(files[1], /^# ERROR in line \d+: Someone else has changed replicas: 2 → 5.*theirs: kept.*Replicas: 3/s)
    assert.match(screen(), /replicas: 5 → 3.*\$ docker service update --replicas 3 api/s)
  })

  test('shows a docker command only if it makes all changes', async () => {
    const { run, press, saves, screen } = startEditSession()
    saves.push(
      text => text.replace('Secrets:', 'Secrets:\n      - SecretName: cert2'),
      text => `${text}EndpointSpec: { Ports: [{ Name: web, TargetPort: 81 }] }`,
    )
    await run('edit api')
    assert.match(screen(), /\$ docker service update --secret-add cert2 api/)
    await press('n')
    await run('edit api')
    assert.match(screen(), /# edited spec of api, through the API/)
  })

  test('a new section gets the defaults of the docker CLI, and a lost parallelism is named', async () => {
    const { run, press, saves, spec, screen, session } = startEditSession()
    await run('update api --update-delay 15s')
    assert.deepEqual(screen().match(/update [a-z ]+:.*?(?= {2})/g), ['update delay: 0 s → 15 s'])
    await press('n')
    saves.push(
      text => `${text}UpdateConfig:\n  Delay: 10s\n`,
      text => text.replace(/ +Parallelism: 1\n/, ''),
    )
    await run('edit api')
    assert.match(screen(), /\$ docker service update --update-delay 10s api/)
    await press('y')
    assert.equal(spec().UpdateConfig.Parallelism, 1)
    session.pass(30)
    await run('edit api')
    assert.match(screen(), /update parallelism: 1 → 0 \(all tasks at once\)/)
  })

  test('a volume that becomes a bind mount must lose its options, and leaves its data', async () => {
    const { run, saves, files, screen, session, interfere, swarm } = startEditSession()
    const volume = { Type: 'volume', Source: 'pages', Target: '/data', VolumeOptions: { NoCopy: true } }
    interfere('TaskTemplate.ContainerSpec.Mounts', [volume])
    session.pass(60)
    saves.push(
      text => text.replace('Type: volume', 'Type: bind').replace('Source: pages', 'Source: /mnt/pages'),
      text => text.replace(/ +VolumeOptions:\n.*\n/, ''),
    )
    await run('edit api')
    const [, line] = /^# ERROR in line (\d+): Nodes reject a bind mount with VolumeOptions/.exec(files[1])
    assert.equal(files[1].split('\n')[Number(line) - 1].trim(), 'VolumeOptions:')
    assert.match(screen(), /✗ api no longer uses the data in pages/)
    interfere('TaskTemplate.ContainerSpec.Mounts', [{ ...volume, Type: 'bind', Source: '/mnt/pages' }])
    swarm.pass(20_000)
    const rejected = swarm.call('GET', '/tasks').value.find(({ Status }) => Status.State === 'rejected')
    assert.equal(rejected.Status.Err, 'invalid mount config for type "bind": field VolumeOptions must not be specified')
  })

  test('the question has the arguments that differ, at 80 columns', async () => {
    const { run, saves, screen, session, interfere } = startEditSession()
    const args = [
      '--providers.swarm',
      '--entrypoints.websecure.address=:443',
      '--accesslog.fields.headers.defaultmode=keep',
      '--ping',
      '--accesslog.format=json',
    ]
    interfere('TaskTemplate.ContainerSpec.Args', args)
    session.pass(60)
    saves.push(text => text.replace(/.*--accesslog.*\n/g, ''))
    await run('edit api')
    assert.match(
      screen(),
      /arguments: removed --accesslog.fields.headers.defaultmode=keep[\s┃]+--accesslog.format=json /,
    )
  })

  test('e in the YAML of a service edits it, but opens a copy with --read-only', async () => {
    const { press, saves, screen } = startEditSession()
    saves.push(scale)
    await press('i', 'e')
    assert.match(screen(), /replicas: 2 → 3/)
    const readOnly = startEditSession({ isReadOnly: true })
    await readOnly.press('i')
    assert.equal(readOnly.app.press('e').effects.at(-1).kind, 'open-elsewhere')
  })

  test('the file has the values only while the screen shows them, also for a kept edit', async () => {
    const { run, press, saves, files, screen, spec } = startEditSession()
    saves.push(scale, text => text.replace('MODE=prod', 'MODE=test\n      - B = x'), leave)
    await run('edit api')
    assert.match(files[0], /press v before :edit/)
    await press('n', 'enter', 'v')
    await run('edit')
    assert.match(screen(), /▲ The name "B " is unusual.*MODE: prod → test.*replicas: 2 → 3/s)
    await press('n', 'v')
    await run('edit')
    assert.deepEqual(
      files.map(file => file.includes(PASSWORD)),
      [false, true, false],
    )
    await press('y')
    assert.deepEqual(spec().TaskTemplate.ContainerSpec.Env, [`DB=${PASSWORD}`, 'MODE=test', 'B = x'])
  })

  test('a variable that a later line overrides gets a warning', async () => {
    const { run, saves, screen } = startEditSession()
    saves.push(text => text.replace('Env:', 'Env:\n      - MODE=test'))
    await run('edit api')
    assert.match(screen(), /▲ MODE is set more than once/)
  })

  test('a new tag does not keep the digest of the old one', async () => {
    const { run, press, saves, interfere, session, spec } = startEditSession()
    interfere('TaskTemplate.ContainerSpec.Image', `api:1@sha256:${'a'.repeat(64)}`)
    session.pass(60)
    saves.push(text => text.replace('api:1@', 'api:2@'))
    await run('edit api')
    await press('y')
    assert.equal(spec().TaskTemplate.ContainerSpec.Image, 'api:2')
  })
})
