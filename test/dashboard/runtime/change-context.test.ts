import assert from 'node:assert/strict'
import { type TestContext, test } from 'node:test'
import { findEngines } from '../../../source/connections/find-source.ts'
import type { Program } from '../../../source/dashboard/runtime/program.ts'
import type { State } from '../../../source/dashboard/state/state.ts'
import { contextFiles, dockerConfig } from '../../helpers/docker-cli/docker-config.ts'
import { setEnvironment } from '../../helpers/process/environment.ts'
import { servedWorld } from '../../helpers/servers/served-world.ts'
import { simulatedSwarm } from '../../helpers/simulated-swarm.ts'
import { startDashboard } from '../../helpers/start-dashboard.ts'

/** Starts two swarms with a docker context for each, and the program on the first. The context `odd` is unsupported. */
async function startWithContexts(context: TestContext) {
  const [one, other] = await Promise.all([
    servedWorld(context, simulatedSwarm().simulator),
    servedWorld(context, simulatedSwarm({ managers: 1, workers: 0 }).simulator),
  ])
  const [first = ''] = one.sockets.map(({ path }) => path)
  const folder = await dockerConfig(context, {
    ...contextFiles('one', `unix://${first}`),
    ...contextFiles('other', `unix://${other.pathOf('node1')}`),
    ...contextFiles('odd', 'npipe://hole'),
    'config.json': '{"currentContext":"one"}',
  })
  setEnvironment(context, { DOCKER_CONFIG: folder, DOCKER_HOST: undefined, DOCKER_CONTEXT: undefined })
  const found = await findEngines({ kind: 'engine', hosts: [], context: null })
  assert.ok(found.ok)
  return (await startDashboard(context, { source: found.source })).loop
}

function waitForState(program: Program, isExpected: (state: State) => boolean): Promise<State> {
  return new Promise(resolve => {
    const check = (state: State) => {
      if (!isExpected(state)) return
      unsubscribe()
      resolve(state)
    }
    const unsubscribe = program.subscribe(check)
    check(program.state())
  })
}

const enterCommand = (program: Program, line: string): void => {
  for (const key of [':', ...line, 'enter']) program.dispatch({ kind: 'key-pressed', key: key === ' ' ? 'space' : key })
}

const nodeNamesOf = ({ swarm: { reading } }: State): readonly string[] =>
  (reading?.cluster.nodes ?? []).map(({ name }) => name)

test(':ctx connects to another swarm and back', async context => {
  const program = await startWithContexts(context)
  const first = nodeNamesOf(await waitForState(program, ({ swarm: { reading } }) => reading !== null))
  assert.ok(first.length > 1)
  enterCommand(program, 'ctx other')
  const atOther = await waitForState(
    program,
    ({ swarm: { reading }, settings }) => reading !== null && settings.source.context === 'other',
  )
  assert.deepEqual(nodeNamesOf(atOther), ['node1'])
  assert.match(atOther.settings.source.name, /^other \(unix:/)
  enterCommand(program, 'ctx one')
  const atFirst = await waitForState(
    program,
    ({ swarm: { reading }, settings }) => reading !== null && settings.source.context === 'one',
  )
  assert.deepEqual(nodeNamesOf(atFirst), first)
})

test('an unsupported context shows a warning and keeps the connection', async context => {
  const program = await startWithContexts(context)
  await waitForState(program, state => state.swarm.reading !== null)
  enterCommand(program, 'ctx odd')
  const {
    ui: { navigation },
    swarm: { reading },
    settings,
  } = await waitForState(program, state => state.ui.navigation.notice?.weight === 'warning')
  assert.match(navigation.notice?.text ?? '', /npipe:\/\/ doesn't work here/)
  assert.equal(settings.source.context, 'one')
  assert.notEqual(reading, null)
})
