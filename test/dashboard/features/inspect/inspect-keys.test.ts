import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { textOfFact } from '../../../../source/dashboard/components/facts/fact.ts'
import { textOfLine } from '../../../../source/dashboard/screens/inspect/document.ts'
import { selectedId } from '../../../../source/dashboard/screens/registry.ts'
import type { Effect } from '../../../../source/dashboard/state/effect.ts'
import { resourceKey } from '../../../../source/dashboard/state/resource.ts'
import { MASK } from '../../../../source/swarm/masking/masking.ts'
import { apiNode, apiService, nodeIdOf, serviceIdOf } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { type App, appWith } from '../../../helpers/dashboard/app.ts'
import { rowsOf } from '../../../helpers/rendering/panel-rows.ts'

const service = {
  ...apiService({ name: 'api' }),
  Spec: { Name: 'api', TaskTemplate: { ContainerSpec: { Image: 'api:1', Env: ['PORT=80', 'PASSWORD=hunter2'] } } },
}

/** The last request of a screen. Every screen requests the networks, so they are left out. */
const lastFetch = ({ effects }: App) =>
  effects.findLast(
    (effect): effect is Effect & { kind: 'fetch' } => effect.kind === 'fetch' && effect.ref.kind !== 'networks',
  )

/** Answers the last request. */
function answerFetch(app: App, value: unknown): App {
  const request = lastFetch(app)
  assert.ok(request)
  app.effects = app.effects.filter(effect => effect !== request)
  return app.happen({ kind: 'fetched', key: resourceKey(request.ref), requestId: request.requestId, value })
}

const inspectService = (value: unknown = service) => answerFetch(appWith(wellReading).press('3', 'i').pass(0), value)
const lines = (app: App) => rowsOf(app.state, 'inspect').map(textOfLine)
const selectedPath = (app: App) => selectedId(app.state, 'inspect')
const copied = (app: App) =>
  app.effects.findLast((effect): effect is Effect & { kind: 'copy' } => effect.kind === 'copy')?.text

describe('i opens the document of the selected object', () => {
  const opened = (...keys: string[]) => {
    const { kind, ref } = appWith(wellReading).press(...keys, 'i').view.screen
    return kind === 'inspect' && ref !== undefined ? `${ref.kind} ${ref.id}` : kind
  }
  const cases: readonly (readonly [keys: readonly string[], object: string])[] = [
    [['2'], `node ${nodeIdOf('m1')}`],
    [['3'], `service ${serviceIdOf('api')}`],
    [['3', 'enter'], 'task task-api.1-running-3600000'],
    [['4'], 'task task-api.1-running-3600000'],
    [['6'], 'swarm '],
    [['2', 'enter', 'tab'], `node ${nodeIdOf('m1')}`],
    [['8'], `service ${serviceIdOf('api')}`],
  ]
  for (const [keys, object] of cases) {
    test(`${keys.join(' ')}: ${object}`, () => assert.equal(opened(...keys), object))
  }

  test('or shows a notice if there is none', () => {
    assert.match(appWith(wellReading).press('9', 'tab', 'tab', 'i').notice, /^No YAML here/)
    assert.match(inspectService().press('i').notice, /already looking at the raw object/)
  })

  test('or of the service that an event is about', () => {
    const app = appWith(wellReading).readNext({ ...wellReading, services: [apiService({ name: 'api', replicas: 5 })] })
    assert.match(app.journal().join(), /api scaled/)
    const { screen } = app.press('7', 'i').view
    assert.deepEqual(screen, { kind: 'inspect', ref: { kind: 'service', id: serviceIdOf('api') } })
  })
})

describe('a document', () => {
  test('is read again after five seconds, and keeps the selected line', () => {
    const app = inspectService().press('/').type('image').press('enter', 'space')
    assert.equal(selectedPath(app), '/Spec/TaskTemplate/ContainerSpec')
    assert.ok(lines(app).includes('    ContainerSpec: {…} 2 keys'))
    app.effects = []
    app.pass(5000)
    assert.ok(app.asked().includes('fetch 0'))
    assert.equal(selectedPath(app), '/Spec/TaskTemplate/ContainerSpec')
  })

  test('can be searched, also in folded parts', () => {
    const app = inspectService().press('z').press('/').type('password').press('enter')
    assert.equal(selectedPath(app), '/Spec/TaskTemplate/ContainerSpec/Env/1')
    assert.ok(lines(app).some(line => line.includes('PASSWORD=')))
    assert.match(inspectService().press('/').type('nowhere').press('enter', 'n').notice, /"nowhere" not found/)
    assert.match(inspectService().press('n').notice, /^No search yet/)
    const around = inspectService().press('/').type('api').press('enter')
    const first = selectedPath(around)
    const hits = [1, 2, 3, 4, 5].map(() => selectedPath(around.press('n')))
    assert.ok(hits.includes(first))
    assert.equal(selectedPath(around.press('n', 'N')), hits.at(-1))
  })

  test('has no hits in masked values', () => {
    assert.match(inspectService().press('/').type('hunter2').press('enter', 'n').notice, /not found/)
  })

  test('masks its values again after it is closed', () => {
    const app = inspectService()
    assert.ok(lines(app).includes(`        - PASSWORD=${MASK}`))
    app.press('v')
    assert.ok(lines(app).includes('        - PASSWORD=hunter2'))
    app.press('esc', 'i')
    assert.ok(lines(app).includes(`        - PASSWORD=${MASK}`))
    assert.match(inspectService({ ID: 'abc' }).press('v').notice, /Nothing is masked/)
  })

  test('is copied as it is shown: completely on its first line, otherwise only the selected part', () => {
    const app = inspectService()
    app.press('c')
    assert.match(copied(app) ?? '', /^# service api\nID: service-api\n(?:.*\n)*.*PASSWORD=•••/)
    assert.match(app.notice, /Copied the whole service as YAML; masked values stay masked/)
    app.press('j', 'c')
    assert.equal(copied(app), 'service-api')
    app.press('/').type('env').press('enter', 'c')
    assert.equal(copied(app), `- PORT=${MASK}\n- PASSWORD=${MASK}\n`)
    app.press('v', 'c')
    assert.equal(copied(app), '- PORT=80\n- PASSWORD=hunter2\n')
  })

  test('is not copied if it is too large for the terminal', () => {
    const app = inspectService({ ID: 'abc', Text: 'x'.repeat(80_000) }).press('c')
    assert.equal(copied(app), undefined)
    assert.match(app.notice, /Can't copy the whole service as YAML: a terminal takes at most 74994 bytes/)
  })

  test('opens in a pager as it is shown, and is not sent to the swarm after editing', () => {
    const app = inspectService().press('y', 'P')
    const opened = app.effects.at(-1)
    assert.ok(opened?.kind === 'open-elsewhere')
    assert.equal(opened.name, 'service-api.json')
    assert.match(opened.text, /PASSWORD=•••/)
    assert.doesNotMatch(opened.text, /hunter2/)
    app.happen({ kind: 'program-closed', program: 'editor', problem: null })
    assert.match(app.notice, /your changes are not sent to the swarm/)
    app.happen({ kind: 'program-closed', program: 'pager', problem: 'there is no pager' })
    assert.equal(app.notice, 'there is no pager')
  })

  test('has a safe file name in a pager', () => {
    const app = inspectService({ Spec: { Name: '../../etc/passwd\n\u001b' } }).press('P')
    const opened = app.effects.at(-1)
    assert.equal(opened?.kind === 'open-elsewhere' && opened.name, 'service-.._.._etc_passwd_.yaml')
  })

  test('is compared with its first version until it is closed', () => {
    const app = inspectService()
    app.effects = []
    app.pass(5000)
    answerFetch(app, { ...service, Version: { Index: 21 } })
    const row = rowsOf(app.state, 'inspect').find(({ path }) => path === '/Version/Index')
    assert.equal(row && textOfLine(row), '  Index: 21')
    assert.notEqual(app.state.swarm.inspectBaseline?.value, null)
    app.press('esc')
    assert.equal(app.state.swarm.inspectBaseline, null)
  })

  test('can have any shape', () => {
    for (const answer of [null, 7, 'text', [], [[[]]], { a: null }]) {
      const app = inspectService(answer).press('space', 'z', 'y', 'n', 'c', 'v', 'P', 'right', 'left')
      assert.equal(app.view.screen.kind, 'inspect')
    }
  })
})

describe('join tokens', () => {
  const swarm = { ID: 'cluster', Spec: {}, JoinTokens: { Worker: 'SWMTKN-1-w-x', Manager: 'SWMTKN-1-m-y' } }
  const onSwarm = () => answerFetch(appWith(wellReading).press('6').pass(0), swarm)
  const pageText = (app: App) => rowsOf(app.state, 'swarm-facts').map(textOfFact).join('\n')

  test('are shown on request, and copied as a complete command', () => {
    const app = onSwarm()
    assert.match(pageText(app), /docker swarm join --token "\$\{MASKED:\?\}" 10\.0\.0\.1:2377/)
    assert.doesNotMatch(pageText(app), /SWMTKN/)
    app.press('v', 'G', 'k', 'c')
    assert.equal(copied(app), 'docker swarm join --token SWMTKN-1-m-y 10.0.0.1:2377')
    assert.match(pageText(app), /SWMTKN-1-w-x/)
  })

  test('are removed from the state when the screen is left, even if the answer arrives later', () => {
    for (const leave of [['esc'], ['2'], ['i', '2'], ['-']]) {
      const app = onSwarm().press('v', ...leave)
      const { swarm: kept } = app.state.swarm.resources
      assert.equal(kept, undefined, leave.join())
      assert.equal(app.state.ui.navigation.revealedScreen, null)
      assert.doesNotMatch(JSON.stringify(app.state), /SWMTKN/)
    }
    const lateAnswer = appWith(wellReading).press('6').pass(0)
    const request = lastFetch(lateAnswer)
    assert.ok(request)
    lateAnswer.press('2').happen({ kind: 'fetched', key: 'swarm', requestId: request.requestId, value: swarm })
    assert.doesNotMatch(JSON.stringify(lateAnswer.state), /SWMTKN/)
  })

  test('are masked in copies until they are shown', () => {
    const app = onSwarm().press('G', 'k', 'c')
    assert.equal(copied(app), `docker swarm join --token "\${MASKED:?}" 10.0.0.1:2377`)
  })
})

describe('c in a list', () => {
  test('copies the name, then the ID, or the names of all marked rows', () => {
    const app = appWith(wellReading).press('2', 'c')
    assert.equal(copied(app), 'm1')
    assert.match(app.notice, /Copied m1; press again for its ID/)
    app.press('c')
    assert.equal(copied(app), nodeIdOf('m1'))
    app.press('space', 'space', 'c')
    assert.equal(copied(app), 'm1\nm2')
    assert.match(app.notice, /2 names/)
  })

  test('copies each name as one line, even if it contains line breaks', () => {
    const strange = apiNode({ name: 'm0\ntouch x\n' })
    const app = appWith({ ...wellReading, nodes: [strange, ...(wellReading.nodes ?? [])] }).press('2', 'c')
    assert.equal(copied(app), 'm0␊touch x␊')
    app.press('space', 'space', 'c')
    assert.equal(copied(app), 'm0␊touch x␊\nm1')
  })

  test('copies the text of an event', () => {
    const app = appWith(wellReading)
      .readNext({ ...wellReading, services: [] })
      .press('7', 'c')
    assert.match(copied(app) ?? '', /api/)
  })
})
