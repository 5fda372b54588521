import assert from 'node:assert/strict'
import { SYSTEM_CLOCK } from '../../../../source/basics/clock.ts'
import { observeStep } from '../../../../source/dashboard/features/history/recorder/observe-step.ts'
import { lookUpReferences } from '../../../../source/dashboard/runtime/look-up-references.ts'
import { editSpec } from '../../../../source/dashboard/runtime/perform-edit.ts'
import type { OpenedFile, SavedFile } from '../../../../source/dashboard/runtime/terminal-port.ts'
import type { Effect } from '../../../../source/dashboard/state/effect.ts'
import { resourceKey } from '../../../../source/dashboard/state/resource.ts'
import type { Settings } from '../../../../source/dashboard/state/state.ts'
import { type Engine, okResult } from '../../../../source/engine/engine.ts'
import { writePath } from '../../../../source/operations/service-edit/merge-specs.ts'
import { AppOnSwarm } from '../../../helpers/dashboard/app-on-swarm.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'
import { serviceSpec, simulatedSwarm } from '../../../helpers/simulated-swarm.ts'

export const PASSWORD = 'correct-horse'

/**
 * The dashboard on a simulated swarm with the service `api` selected, and the secrets `cert` and `cert2`. `saves`: what
 * the user does each time that the editor opens.
 */
export function startEditSession(settings: Partial<Settings> = {}) {
  const swarm = simulatedSwarm()
  const [id] = ['cert', 'cert2'].map(Name => swarm.call('POST', '/secrets/create', { Name, Data: 'eA==' }).value.ID)
  swarm.create(serviceSpec('web', { ports: [80] }))
  swarm.create({
    Name: 'api',
    Labels: { 'db.password': PASSWORD },
    Mode: { Replicated: { Replicas: 2 } },
    TaskTemplate: {
      ContainerSpec: {
        Image: 'api:1',
        Env: [`DB=${PASSWORD}`, 'MODE=prod'],
        Secrets: [{ SecretID: id, SecretName: 'cert', File: { Name: 'tls', UID: '7', GID: '0', Mode: 0o400 } }],
      },
    },
  })
  swarm.pass(30_000)
  const recorded: unknown[] = []
  const session = new AppOnSwarm(swarm, {
    settings,
    observe: (...step) => void recorded.push(...(observeStep(...step)?.entries ?? [])),
  })
  const { app } = session
  app.happen({ kind: 'resized', columns: 80, rows: 24 }).press('3')
  const [effects, files, saves] = [[] as Effect[], [] as string[], [] as ((text: string) => string | SavedFile)[]]
  session.onOtherEffect = effect => effects.push(effect)
  const engine = { fetchResource: async ({ kind }) => okResult(swarm.call('GET', `/${kind}`).value) } as Engine

  async function edit({ text }: OpenedFile): Promise<SavedFile> {
    files.push(text)
    const save = saves.shift()
    assert.ok(save !== undefined, `The editor has opened again:\n${text}`)
    const saved = save(text)
    return typeof saved === 'string' ? { text: saved, hasFailed: false } : saved
  }

  async function press(...keys: string[]) {
    session.press(...keys)
    for (let effect = effects.shift(); effect !== undefined; effect = effects.shift()) {
      if (effect.kind === 'edit-spec') app.happen({ kind: 'spec-edited', ...(await editSpec(effect, { edit })) })
      if (effect.kind === 'look-up-references') {
        const result = await lookUpReferences(engine, effect.edit, SYSTEM_CLOCK)
        app.happen({ kind: 'references-looked-up', requestId: effect.requestId, result })
      }
      session.settle()
    }
    const service = swarm.call('GET', '/services/api').value
    app.pass(0).fetched({ [resourceKey({ kind: 'service', id: service.ID })]: service })
  }

  return {
    ...{ session, app, swarm, files, saves, recorded, press },
    screen: () => frameOf(app.state),
    spec: () => swarm.call('GET', '/services/api').value.Spec,
    run: (command: string) => {
      app.type(`:${command}`)
      return press('enter')
    },
    /** Moves to a field of the open form, and types there. */
    fill: (label: string, text: string) => {
      for (let step = 0; step < 20 && app.state.ui.navigation.prompt?.form?.focus !== label; step++) app.press('tab')
      app.type(text)
    },
    /** Someone else changes `api`. */
    interfere: (path: string, value: unknown) =>
      swarm.changeService('api', spec => writePath(spec, path.split('.'), value)),
  }
}
