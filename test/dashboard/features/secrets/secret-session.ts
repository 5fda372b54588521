import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { TestContext } from 'node:test'
import { SYSTEM_CLOCK } from '../../../../source/basics/clock.ts'
import { observeStep } from '../../../../source/dashboard/features/history/recorder/observe-step.ts'
import { performSecretEffect } from '../../../../source/dashboard/runtime/perform-secrets.ts'
import { okResult } from '../../../../source/engine/engine.ts'
import { listFolder } from '../../../../source/files/list-folder.ts'
import { AppOnSwarm } from '../../../helpers/dashboard/app-on-swarm.ts'
import { temporaryFolder } from '../../../helpers/process/temporary-folder.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'
import { simulatedSwarm } from '../../../helpers/simulated-swarm.ts'

export const TLS_FILE = { Name: 'tls', UID: '7', GID: '8', Mode: 0o400 }

/** `api`, `web` and `worker` of the stack `shop` use the secret `cert` and the config `site.conf`. */
export function swarmWithSecrets() {
  const swarm = simulatedSwarm()
  const create = (kind, Name, text) => swarm.call('POST', `/${kind}/create`, { Name, Data: btoa(text) }).value.ID
  const Secrets = [{ SecretID: create('secrets', 'cert', 'first'), SecretName: 'cert', File: TLS_FILE }]
  const ConfigID = create('configs', 'site.conf', 'caf\xe9\r\nlisten 80')
  const Configs = [{ ConfigID, ConfigName: 'site.conf', File: { ...TLS_FILE, Name: '/site' } }]
  for (const Name of ['api', 'web', 'worker'])
    swarm.create({
      Name,
      Labels: { 'com.docker.stack.namespace': 'shop' },
      Mode: { Replicated: { Replicas: 2 } },
      TaskTemplate: { ContainerSpec: { Image: `${Name}:1`, Secrets, Configs } },
    })
  swarm.pass(30_000)
  return swarm
}

/** All lines of the open question, as in its details. */
export const readQuestion = app =>
  app.state.swarm.operations.question.question.consequences.map(({ text, fullText }) => fullText ?? text).join('\n')

/** Creates a secret, and gives it to these services as a file of the same name. */
export function addSecret(swarm, SecretName, services, more = {}) {
  const SecretID = swarm.call('POST', '/secrets/create', { Name: SecretName, Data: btoa('old'), ...more }).value.ID
  for (const name of services)
    swarm.changeService(name, spec => {
      spec.TaskTemplate.ContainerSpec.Secrets.push({ SecretID, SecretName, File: { ...TLS_FILE, Name: SecretName } })
      return spec
    })
  swarm.pass(30_000)
  return swarm
}

/** The dashboard at 80x24. `~/new.pem` exists. `saves`: what the user does each time that the editor opens. */
export function startSecretSession(
  t: TestContext,
  { swarm = swarmWithSecrets(), isReadOnly = false, options = {} } = {},
) {
  const homeFolder = temporaryFolder(t)
  const write = (name, content) => writeFileSync(join(homeFolder, name), content)
  write('new.pem', 'correct-horse')
  const [recorded, effects, saves, opened] = [[], [], [], []]
  const session = new AppOnSwarm(swarm, {
    ...options,
    settings: { homeFolder, isReadOnly },
    observe: (...step) => void recorded.push(...(observeStep(...step)?.entries ?? [])),
  })
  const { app } = session
  app.happen({ kind: 'resized', columns: 80, rows: 24 })
  session.onOtherEffect = effect => effects.push(effect)
  const stored = kind => Object.values(Object.values(swarm.simulator.world.swarms)[0][`${kind}s`])
  const engine = {
    fetchResource: async ({ kind }) => okResult(swarm.call('GET', `/${kind}`).value),
    hasContent: async ({ kind, id, content }) =>
      okResult(stored(kind).find(one => one.id === id).data === content.base64),
  }
  const edit = async ({ name, text }) => {
    opened.push(name)
    return { bytes: Buffer.from(saves.shift()(text.toString('latin1')), 'latin1'), hasFailed: false }
  }
  const context = { engines: { at: () => engine }, terminal: { edit }, clock: SYSTEM_CLOCK }

  async function press(...keys: string[]) {
    session.press(...keys)
    for (let effect = effects.shift(); effect !== undefined; effect = effects.shift()) {
      if (effect.kind === 'list-folder')
        app.happen({ ...effect, kind: 'folder-listed', names: await listFolder(effect.path) })
      if (['read-content', 'look-up-secrets', 'edit-config'].includes(effect.kind))
        app.happen(await performSecretEffect(effect, context))
      session.settle()
    }
  }
  const run = (command: string) => {
    app.type(`:${command}`)
    return press('enter')
  }
  const operations = () => app.state.swarm.operations
  const finish = () =>
    session.passUntil('the end', () => operations().sequences.length + operations().running.length === 0)
  const service = name => swarm.call('GET', `/services/${name}`).value

  return {
    ...{ session, app, swarm, homeFolder, recorded, saves, opened, write, press, run, finish, service },
    screen: () => frameOf(app.state),
    /** Answers the question, and waits for the result. */
    confirm: () => {
      assert.ok(operations().question !== null, app.notice)
      const { name } = operations().question.question.confirmation
      session
        .pass(1)
        .type(name ?? '')
        .press(name === undefined ? 'y' : 'enter')
      finish()
    },
    /** By name, with a character for each byte. */
    contents: (kind = 'secret') => Object.fromEntries(stored(kind).map(({ name, data }) => [name, atob(data)])),
    /** The versions of `api`, `web` and `worker`. */
    versions: (kind = 'Secret') =>
      ['api', 'web', 'worker']
        .map(name => service(name).Spec.TaskTemplate.ContainerSpec[`${kind}s`][0][`${kind}Name`])
        .join(' '),
  }
}
