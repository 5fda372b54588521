import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { judgePlan } from '../../../source/operations/commands/command-plan.ts'
import { colourOf } from '../../../source/operations/consequences/consequence.ts'
import { createEditOperation } from '../../../source/operations/edit-service.ts'
import { createQuestion } from '../../../source/operations/questions/create-question.ts'
import { findInventoryRisks } from '../../../source/operations/risks/inventory-risks.ts'
import { listExpectedMoves } from '../../../source/operations/risks/service-moves.ts'
import { createSequence } from '../../../source/operations/sequence.ts'
import { createStackStart } from '../../../source/operations/stacks/start-stack.ts'
import { createStackStop } from '../../../source/operations/stacks/stop-stack.ts'
import { isCaseRed } from '../../../source/operations/what-if/explain-case.ts'
import { reportAdvice } from '../../helpers/builders/cluster.ts'
import { carryOut } from '../../helpers/operations/carry-out.ts'
import { planRequests, printPlan, withContainer, withTaskSettings } from '../../helpers/operations/command-plans.ts'
import { ON_MANAGER, panelSwarm } from '../../helpers/operations/panel-swarm.ts'
import { forceUpdate, onNode, scale } from '../../helpers/planning-builders.ts'
import { whatIf } from '../../helpers/what-if.ts'
import { askWithPlan, readCluster } from '../risks/play-confirmation.ts'

const KINDS = ['untied', 'port-moves', 'port-closes', 'worker-socket']
const listLines = ({ risks }) =>
  risks.filter(({ kind }) => KINDS.includes(kind)).map(one => `${colourOf(one)} ${one.text}`)
const ask = (swarm, action) => listLines(askWithPlan(swarm, action))
const guess = (swarm, action) => listLines(createQuestion(action, readCluster(swarm)))
const findAdvice = (swarm, kind) => reportAdvice(readCluster(swarm)).find(advice => advice.kind === kind)
const promoteBoth = swarm => createSequence(['node2', 'node3'].map(name => onNode(swarm, 'promote', name)))
const TIED = ['node.hostname==node1']

function edit(swarm, change) {
  const [{ ID, Spec }] = swarm.services()
  return createEditOperation({ serviceId: ID, name: Spec.Name }, Spec, { spec: change(Spec), flags: [] }, { image: '' })
}

describe('an update that removes a constraint', () => {
  const untie = withTaskSettings({ Placement: {} })
  const cause = 'its constraints then also allow node2 and node3'

  for (const [what, settings, harm] of [
    ['a volume', { hasVolume: true }, 'may later leave its data on node1'],
    ['a host port', { port: 443 }, 'may later take port 443 away from node1'],
  ])
    test(`of a service with ${what} gets a yellow note, and no other exit code`, () => {
      const swarm = panelSwarm({ app: { ...settings, constraints: TIED } })
      assert.deepEqual(ask(swarm, edit(swarm, untie)), [`yellow app ${harm}: ${cause}`])
      assert.equal(askWithPlan(swarm, edit(swarm, untie)).risks[0].remedy, undefined)
      const plan = planRequests(swarm, ({ changeService }) => changeService('app', untie))
      assert.ok(printPlan(plan).includes(`! app: ${harm}: the new spec needs the constraint node.hostname==node1`))
      assert.equal(judgePlan(plan), 'changes')
    })

  for (const [what, settings, Mode] of [
    ['is not bound to its node', {}],
    ['is global', { hasVolume: true, replicas: 'global' }],
    ['gets more replicas for its host port', { port: 443 }, { Replicated: { Replicas: 2 } }],
  ])
    test(`gets no note if the service ${what}`, () => {
      const swarm = panelSwarm({ app: { ...settings, constraints: TIED } })
      const change = edit(swarm, spec => ({ ...untie(spec), ...(Mode && { Mode }) }))
      assert.deepEqual(ask(swarm, change), [])
    })
})

describe('constraints that allow more nodes afterwards', () => {
  for (const [what, settings, harm] of [
    ['a volume', { hasVolume: true }, 'may later leave its data on node1'],
    ['a path', { path: '/srv/app' }, 'may later leave its data on node1'],
    ['a host port', { port: 443 }, 'may later take port 443 away from node1'],
    ['a volume on each node', { hasVolume: true, replicas: 'global' }, 'gets more tasks, without its data on node1'],
    ['a host port on each node', { port: 443, replicas: 'global' }],
    ['a port in the routing mesh', { ports: [443] }],
    ['replicas that wait for more nodes', { port: 443, replicas: 3 }],
    ['only the socket', { hasSocket: true }],
    ['a constraint to its node', { hasVolume: true, constraints: [...ON_MANAGER, ...TIED] }],
    ['no constraint', { hasVolume: true, constraints: [] }],
  ]) {
    test(`a promotion, for a service with ${what}`, () => {
      const swarm = panelSwarm({ app: { constraints: ON_MANAGER, ...settings } })
      const question = askWithPlan(swarm, promoteBoth(swarm))
      assert.deepEqual(
        listLines(question),
        harm ? [`yellow app ${harm}: its constraints then also allow node2 and node3`] : [],
      )
      assert.equal(question.confirmation.kind, 'enter')
    })
  }

  test('a label, with the constraint in the details', () => {
    const swarm = panelSwarm({ db: { hasVolume: true, constraints: ['node.labels.disk==ssd'] } })
    swarm.changeNode('node2', { Labels: { disk: 'ssd' } })
    swarm.pass(60_000)
    const label = disk => ({ ...onNode(swarm, 'label-node', 'node3'), set: { disk }, unset: [] })
    assert.deepEqual(askWithPlan(swarm, label('ssd')).consequences[0].remedy, {
      text: 'To keep db on node2, first add this constraint, also in the stack file or deploy tool:',
      command: 'docker service update --constraint-add node.hostname==node2 db',
    })
    assert.deepEqual(ask(swarm, label('hdd')), [])
  })

  test('a plan warns, unless the command adds the constraint', () => {
    const swarm = panelSwarm({ db: { hasVolume: true, constraints: ON_MANAGER } })
    const promote = client => client.changeNode('node2', { Role: 'manager' })
    const plan = planRequests(swarm, promote)
    assert.match(
      printPlan(plan),
      /! db: may later leave its data on node1: first add the constraint node.hostname==node1/,
    )
    assert.equal(judgePlan(plan), 'changes')
    const tie = client => client.changeService('db', withTaskSettings({ Placement: { Constraints: TIED } }))
    assert.doesNotMatch(printPlan(planRequests(swarm, client => [tie(client), promote(client)])), /may later/)
  })

  test('advice for more managers names the constraint first', () => {
    const [first, second] = findAdvice(panelSwarm(), 'single-manager').helps
    assert.equal(first, 'First limit db, panel, proxy to node1, also in the stack file or deploy tool')
    assert.match(second, /^Promote node2 and node3. Warning: 3 services may later run without/)
    const small = panelSwarm(undefined, { workers: 1 })
    const step = /First add the constraint node.hostname==node1 to db, panel and proxy/
    assert.match(findAdvice(small, 'single-manager').helps[0], step)
    assert.match(whatIf(small, 'node1').cases[0].quorum.remedy, step)
  })
})

describe('host ports', () => {
  const withProxy = (settings = {}, options = { workers: 1 }) =>
    panelSwarm({ proxy: { port: 443, ...settings } }, options)
  const MOVES = 'red proxy: port 443 moves from node1 to node2'

  test('move with the only task', () => {
    const swarm = withProxy()
    assert.deepEqual(guess(swarm, forceUpdate(swarm, 'proxy')), [MOVES.replace('moves', 'may move')])
    assert.deepEqual(ask(swarm, forceUpdate(swarm, 'proxy')), [MOVES])
    assert.deepEqual(ask(swarm, onNode(swarm, 'drain', 'node1')), [MOVES])
    assert.deepEqual(ask(swarm, scale(swarm, 'proxy', 2)), [])
    assert.match(askWithPlan(swarm, onNode(swarm, 'pause', 'node1')).risks[0].text, /without its data or address/)
  })

  test('stay with a tied service, and do not count if the update removes them', () => {
    const [tied, free] = [withProxy({ constraints: TIED }), withProxy({ update: { Order: 'start-first' } })]
    const unpublish = edit(free, spec => ({ ...spec, EndpointSpec: {} }))
    for (const list of [guess, ask])
      assert.deepEqual([...list(tied, forceUpdate(tied, 'proxy')), ...list(free, unpublish)], [])
  })

  for (const replicas of [2, 'global']) {
    test(`of a service with ${replicas} replicas get one plain line`, () => {
      const swarm = withProxy({ replicas }, { workers: 2 })
      assert.deepEqual(ask(swarm, onNode(swarm, 'drain', 'node1')), ['plain proxy: port 443 closes on node1'])
    })
  }

  test('are red in a plan and in what-if, and keep their results', () => {
    const swarm = withProxy({}, { managers: 3, workers: 0 })
    const plan = planRequests(swarm, client => client.changeNode('node1', { Availability: 'drain' }))
    assert.match(printPlan(plan), /✗ proxy: port 443 moves from node1 to node2 or node3/)
    assert.equal(judgePlan(plan), 'changes')
    const [found] = whatIf(swarm, 'node1').cases
    assert.deepEqual(
      [found.result, isCaseRed(found), found.warnings[0].text],
      ['degraded', true, 'proxy: port 443 moves from node1 to another node'],
    )
  })

  test('get no tie that contradicts a new constraint, or that only an old task suggests', () => {
    const swarm = withProxy()
    const findRemedy = action => askWithPlan(swarm, action).risks.find(({ kind }) => kind === 'port-moves').remedy
    assert.match(findRemedy(forceUpdate(swarm, 'proxy')).command, /node.hostname==node1/)
    assert.equal(
      findRemedy(edit(swarm, withTaskSettings({ Placement: { Constraints: ['node.role==worker'] } }))),
      undefined,
    )
    for (const operation of [forceUpdate(swarm, 'proxy'), scale(swarm, 'proxy', 0)]) {
      carryOut(swarm, operation)
      swarm.pass(60_000)
    }
    assert.deepEqual(ask(swarm, scale(swarm, 'proxy', 1)), [])
  })

  test('get no tip that makes them move', () => {
    assert.deepEqual(findAdvice(withProxy({ replicas: 2 }), 'no-spare-node').helps, ['Add a node'])
    assert.match(findAdvice(withProxy({ constraints: ON_MANAGER }), 'no-spare-node').helps[0], /load balancer/)
  })
})

describe("a manager's socket", () => {
  const withPanel = settings => panelSwarm({ panel: { hasSocket: true, ...settings } }, { managers: 3, workers: 1 })
  const warnOf = node => [`yellow panel may stop working on ${node}: a worker's Docker socket can't read the swarm`]

  for (const [what, settings, expected] of [
    ['a service that stays on the node', { constraints: TIED }, warnOf('node1')],
    ['a service without constraints', {}, warnOf('node1')],
    ['a service that moves to another manager', { constraints: ON_MANAGER }, []],
    ['an agent that runs on workers', { replicas: 'global' }, []],
    ['a service without the socket', { constraints: TIED, hasSocket: false }, []],
  ]) {
    test(`a demotion, for ${what}`, () => {
      const swarm = withPanel(settings)
      assert.deepEqual(ask(swarm, onNode(swarm, 'demote', 'node1')), expected)
    })
  }

  test('is lost with the constraint, in an edit and in a plan', () => {
    const swarm = withPanel({ constraints: ON_MANAGER })
    const free = withTaskSettings({ Placement: {} })
    assert.deepEqual(ask(swarm, edit(swarm, free)), warnOf('node4'))
    assert.match(
      printPlan(planRequests(swarm, client => client.changeService('panel', free))),
      /! panel: may stop working/,
    )
  })

  test('is lost by a move to a worker', () => {
    const swarm = withPanel({})
    assert.deepEqual(ask(swarm, onNode(swarm, 'drain', 'node1')), warnOf('node4'))
    assert.equal(whatIf(swarm, 'node1').cases[0].warnings[0].kind, 'worker-socket')
  })
})

test('a start on another node shows the constraint first, and is a problem until the service is back', () => {
  const swarm = panelSwarm({ broker: { hasVolume: true }, proxy: { port: 443 } }, { workers: 1 })
  const perform = operation => [carryOut(swarm, operation), swarm.pass(60_000)]
  perform(createStackStop('shop', readCluster(swarm)))
  perform(onNode(swarm, 'pause', 'node1'))
  const start = createStackStart('shop', readCluster(swarm))
  const question = askWithPlan(swarm, start)
  assert.deepEqual(listLines(question), ['red proxy: port 443 moves from node1 to node2'])
  assert.ok(
    question.consequences.some(
      ({ text, isSummaryLine }) => isSummaryLine && text.includes('node.hostname==node1 to broker'),
    ),
  )
  perform(start)
  const { severity, text } = findAdvice(swarm, 'data-left')
  assert.equal(`${severity}: ${text}`, 'degraded: broker runs on node2, its volume broker-data stayed on node1')
  perform(onNode(swarm, 'activate', 'node1'))
  perform(onNode(swarm, 'drain', 'node2'))
  assert.equal(findAdvice(swarm, 'data-left'), undefined)
  // An update drops the last record of the first node.
  perform(forceUpdate(swarm, 'broker'))
  assert.notEqual(findAdvice(swarm, 'data-left')?.severity, 'degraded')
})

test('a task that moves as it gets its first volume leaves no data', () => {
  const swarm = panelSwarm({ db: {} }, { workers: 1 })
  swarm.changeNode('node1', { Availability: 'pause' })
  swarm.changeService('db', withContainer({ Mounts: [{ Type: 'volume', Source: 'new', Target: '/data' }] }))
  swarm.pass(60_000)
  assert.equal(new Set(swarm.tasks().map(({ NodeID }) => NodeID)).size, 2)
  assert.equal(findAdvice(swarm, 'data-left'), undefined)
})

describe('a store whose image declares no volume', () => {
  const withSearch = settings => panelSwarm({ search: { image: 'elastic/elasticsearch:8.17.0', ...settings } })

  for (const [path, isSuspected] of [
    ['', true],
    ['/usr/share/elasticsearch/logs', true],
    ['/usr/share/elasticsearch/data', false],
    ['/usr/share/elasticsearch', false],
  ]) {
    test(`with the mount "${path}", after a look at its node`, () => {
      const swarm = withSearch({ path })
      const [cluster, force] = [readCluster(swarm), forceUpdate(swarm, 'search')]
      const nodes = new Map([['node', { images: [], volumes: new Map([[force.serviceId, []]]) }]])
      const risks = findInventoryRisks(listExpectedMoves([force], cluster), cluster, { registry: new Map(), nodes })
      const expected = 'yellow search probably loses its data at /usr/share/elasticsearch/data: it has no volume there'
      assert.deepEqual(
        risks.map(risk => `${colourOf(risk)} ${risk.text}`),
        isSuspected ? [expected] : [],
      )
    })
  }

  test('gets no tip to scale', () => {
    assert.match(findAdvice(withSearch(), 'single-replica').helps.join(), /^Save its data .* give it a named volume/)
  })
})
