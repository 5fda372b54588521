import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { startEditSession } from './edit-session.ts'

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

  for (const flags of [
    '--force',
    '--env-add HOME',
    '--env-add A=$B',
    '--publish-add 81-82:81-82',
    '--replicas 3 -u me',
  ]) {
    test(`"${flags}" goes to the docker CLI`, async () => {
      const { run, app } = startEditSession()
      await run(`update api ${flags}`)
      const { words } = app.state.swarm.operations.question.request.command
      assert.ok(words.join(' ').endsWith(`docker service update --detach api ${flags}`))
    })
  }

  for (const [line, notice] of [
    ['nope --replicas 3', 'There is no service "nope"'],
    ['--replicas 3', 'Name the service first'],
    ['api --replicas', '--replicas needs a whole number'],
    ['api --replicas 2 --limit-cpu 0 --update-order stop-first', 'api already has these settings'],
    ['api --env-add A=two words', 'Each value needs its flag'],
    ['api --env-add DB=•••', '--env-add needs NAME=VALUE with the whole value'],
    ['api --force --env-add DB=•••', 'Replace ••• with the whole value'],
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
    assert.match(screen(), /label v: added \(1\.10\).*environment MODE: changes \(•••\)/s)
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
    ['Mode: 256', 'Mode: 400', 'Mode needs a mode such as 0440'],
    ['DB=•••', 'DB2=•••', 'Env needs the whole value'],
    ['- MODE=•••', '- MODE: x', 'write variables as NAME=VALUE'],
    ['Name: api', 'Name: api2', "Swarm can't rename a service"],
    ['Name: api', 'Name: api\nUpdateConfig: { Order: random }', 'random'],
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
