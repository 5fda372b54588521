import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import * as fc from 'fast-check'
import { isJsonObject, parseJsonOrNull } from '../../../source/basics/objects.ts'
import { compareTable, findLastingDifferences, readNetworkTable } from '../../../source/swarm/network/compare-tables.ts'
import { explainNetworkFault } from '../../../source/swarm/network/explain-fault.ts'
import { judgeTables } from '../../../source/swarm/network/judge-tables.ts'
import { judgeTraffic, listTrafficTests } from '../../../source/swarm/network/judge-traffic.ts'
import { createCheckScope, EMPTY_PART, notTested } from '../../../source/swarm/network/network-check.ts'
import { createNetworkReport, formatCheckScope } from '../../../source/swarm/network/network-report.ts'
import { chooseProbeSubnet } from '../../../source/swarm/network/probes.ts'
import { judgePorts, listNodePorts } from '../../../source/swarm/network/published-ports.ts'
import { buildTopology } from '../../../source/swarm/network/topology.ts'
import { formatProbeResult, parseProbeResult } from '../../../source/swarm/rules/network-probe.ts'
import { readNetworkList } from '../../../source/swarm/snapshot/network.ts'
import { apiNode, apiReading, apiService, apiTask } from '../../helpers/builders/api.ts'
import { clusterOf } from '../../helpers/builders/cluster.ts'
import { seeded } from '../../helpers/properties.ts'
import { assertPlainData, damagedText } from '../../helpers/texts/damaged-input.ts'

/** The nodes n1…, each with a task of `web` in `back`. `second` changes the node n2 and its task. */
function build({ count = 3, second = {}, options = [{}] } = {}) {
  const numbers = Array.from({ length: count }, (_, index) => index + 1)
  const changesOf = n => ({
    nodeState: 'ready',
    state: 'running',
    desired: 'running',
    version: '28.5.2',
    ...(n === 2 && second),
  })
  const reading = apiReading({
    nodes: numbers.map(n => {
      const node = apiNode({ name: `n${n}` })
      const { nodeState, version } = changesOf(n)
      return {
        ...node,
        Status: { State: nodeState, Addr: `192.0.2.${n}` },
        Description: { ...node.Description, Engine: { EngineVersion: version } },
      }
    }),
    services: [apiService({ name: 'web', replicas: count })],
    tasks: numbers.map(n => ({
      ...apiTask({ service: 'web', slot: n, node: `n${n}` }),
      ID: `t${n}`,
      Status: { State: changesOf(n).state },
      DesiredState: changesOf(n).desired,
      NetworksAttachments: options.map((_, index) => ({
        Network: { ID: `id${index}` },
        Addresses: [`10.0.1.${n}/24`],
      })),
    })),
  })
  const networks = options.map((Options, index) => ({
    Id: `id${index}`,
    Name: `back${index || ''}`,
    Driver: 'overlay',
    Scope: 'swarm',
    Options,
  }))
  const scope = createCheckScope(clusterOf(reading), null)
  return { scope, topology: buildTopology(reading, readNetworkList(networks), scope) }
}

const entry = (n, host = n) => ({ Name: `web.${n}.t${n}`, EndpointIP: `10.0.1.${host}` })

const table = (peers = [1, 2, 3], tasks = peers.map(n => entry(n))) => ({
  Peers: peers.map(n => ({ IP: `192.0.2.${n}` })),
  Services: { web: { Tasks: tasks }, '': { Tasks: [{ Name: 'plain-container', EndpointIP: '10.0.1.99' }] } },
})

/** `answers`: of n1…; `null` for a node without access. */
function readTables({ scope, topology }, answers, advertised = new Map()) {
  const { nodes, overlays } = topology
  const readings = answers.map((answer, index) => [
    nodes[index].id,
    answer === null
      ? { ok: false, problem: { kind: 'no-rule' } }
      : { ok: true, value: compareTable(nodes[index], overlays[0], readNetworkTable(answer), { nodes, advertised }) },
  ])
  return judgeTables(topology, scope, new Map(readings))
}

/** `answer` gets the numbers of both nodes, the lower one first: `13`. It returns the end of the probe's line. */
function measure({ topology }, answer) {
  const { nodes } = topology
  const measured = listTrafficTests(topology).flatMap(test =>
    nodes.flatMap(from =>
      nodes.flatMap(to => {
        const text = (from !== to && answer([from.name[1], to.name[1]].sort().join(''), test, from.name)) || '1450/1450'
        const line = parseProbeResult(`198.18.0.2 ${text}`)
        return line === null ? [] : { from, to, test, measurement: line.measurement }
      }),
    ),
  )
  return { ...EMPTY_PART, ...judgeTraffic(topology, measured) }
}

function summarise({ scope }, parts) {
  const { verdict, faults } = createNetworkReport(scope, parts)
  return (
    faults
      .map(explainNetworkFault)
      .map(({ text, cause }) => `${text}; ${cause}`)
      .join('\n') || verdict
  )
}

describe('tables', () => {
  const whole = table()
  const withoutTask = table([1, 2, 3], [entry(1), entry(3)])
  const behindNat = table([1, 77, 3], whole.Services.web.Tasks)
  for (const [name, second, answers, expected] of [
    ['that agree', {}, [whole, whole, whole], /^fine$/],
    ['of a node without access', {}, [whole, null, whole], /^not-tested$/],
    ["from the manager's store", {}, [{}, whole, whole], /^not-tested$/],
    [
      'of a node without peers',
      {},
      [table([1, 3]), table([2]), table([1, 3])],
      /^No .* between n2 and 2 other nodes; port 7946.*$/,
    ],
    ['of the manager alone', {}, [table([1, 3]), null, null], /^No .* between n2 and n1; .*$/],
    ['without a running task', {}, [withoutTask, whole, whole], /^Missing in the tables of n1: web.2 \(10.0.1.2\);.*$/],
    ['with or without a starting task', { state: 'starting' }, [withoutTask, whole, whole], /^fine$/],
    [
      'of a lone node whose task never gets healthy',
      { state: 'starting' },
      [table([1, 3]), table([2], []), table([1, 3])],
      /n2 .*7946/,
    ],
    ['with or without a stopping task', { desired: 'shutdown' }, [withoutTask, whole, whole], /^fine$/],
    [
      'with an ended task',
      { state: 'failed' },
      [whole, withoutTask, whole],
      /^Stale in the tables of n1 and n3: web.2 .*$/,
    ],
    [
      'with a deleted task',
      {},
      [
        table(
          [1, 2, 3],
          [1, 2, 3, 9].map(n => entry(n)),
        ),
        whole,
        whole,
      ],
      /^Stale .* n1: web.9 .*$/,
    ],
    [
      'with a wrong address',
      {},
      [table([1, 2, 3], [entry(1), entry(2, 8), entry(3)]), whole, whole],
      /^Stale .*10.0.1.8.*$/,
    ],
    ['with a peer whose agent is down', { nodeState: 'down' }, [whole, null, whole], /^not-tested$/],
    [
      'with a task of a dead node',
      { nodeState: 'down' },
      [table([1, 3], whole.Services.web.Tasks), null, table([1, 3])],
      /^Stale .* n1: web.2 /,
    ],
    ['with a peer at an unknown address', {}, [behindNat, null, behindNat], /^not-tested$/],
  ]) {
    test(name, () => {
      const swarm = build({ second })
      assert.match(summarise(swarm, { tables: readTables(swarm, answers) }), expected)
    })
  }

  test('have a peer under the address that it advertises', () => {
    const swarm = build()
    const tables = readTables(swarm, [behindNat, behindNat, behindNat], new Map([['node-n2', '192.0.2.77']]))
    assert.equal(summarise(swarm, { tables }), 'fine')
  })

  test('stay wrong if a peer returns without its task, but not if another task is missing', () => {
    const { nodes, overlays } = build().topology
    const compare = answer =>
      compareTable(nodes[0], overlays[0], readNetworkTable(answer), { nodes, advertised: new Map() })
    const count = (last, next) => findLastingDifferences(compare(last), compare(next)).length
    const earlier = [withoutTask, table([1, 3]), {}, table([1, 2]), table([1, 2, 3], [entry(1), entry(2)])]
    assert.deepEqual(
      earlier.map(last => count(last, withoutTask)),
      [1, 1, 1, 0, 0],
    )
    assert.equal(count(withoutTask, table([1, 3])), 1)
  })

  test('are read from any JSON object', async () => {
    const read = text => assertPlainData(isJsonObject(parseJsonOrNull(text)) && readNetworkTable(JSON.parse(text)))
    await fc.assert(fc.property(damagedText([JSON.stringify(whole)]), read), seeded())
  })
})

describe('traffic', () => {
  const atSecond = text => pair => pair.includes('2') && text
  const ifEncrypted =
    text =>
    (pair, { isEncrypted }) =>
      isEncrypted && pair.includes('2') && text
  const options = [{}, { encrypted: '' }]
  for (const [name, shape, answer, expected] of [
    ['that passes needs no tables', {}, () => false, /^fine$/],
    ['without a result', {}, atSecond('garbage'), /^not-tested$/],
    ['without a result in one of two tests', { options }, ifEncrypted('garbage'), /^not-tested$/],
    [
      'lost at one node',
      { options },
      atSecond('silent'),
      /^No traffic passes between n2 and 2 other nodes; port 4789.*$/,
    ],
    ['lost in one pair', {}, pair => pair === '23' && 'silent', /^No traffic passes between n2 and n3;.*$/],
    ['lost everywhere', {}, () => 'silent', /^No traffic passes between n1, n2 and n3;.*$/],
    [
      'lost between zones',
      { count: 5 },
      pair => /[123][45]/.test(pair) && 'silent',
      /^.* the group n4 and n5, and 3 other nodes;.*$/,
    ],
    [
      'without an address in one direction',
      {},
      (pair, _, from) => atSecond(from === 'n2' ? 'unknown' : 'silent')(pair),
      /^.* n2 .*7946.*$/,
    ],
    ['of small packets only', {}, atSecond('1350/1450 full-udp full-tcp'), /^Large .* n2 .*MTU 1400 works$/],
    ['of small encrypted packets only', { options }, ifEncrypted('1324/1424 full-udp'), /^Large .*MTU 1400 works$/],
    [
      'of ping only',
      {},
      atSecond('1450/1450 small-tcp full-udp full-tcp'),
      /but not TCP and full-size UDP; .*checksum/,
    ],
    ['lost if encrypted', { options }, ifEncrypted('silent'), /^No encrypted .* n2 .*; ESP .*$/],
    [
      'lost between versions',
      { options, second: { version: '29.1.3' } },
      ifEncrypted('silent'),
      /; Docker 28.5.2 and 29.1.3 /,
    ],
  ]) {
    test(name, () => {
      const swarm = build(shape)
      assert.match(summarise(swarm, { tables: notTested('no access'), traffic: measure(swarm, answer) }), expected)
    })
  }

  test('that was not tested is not fine, although the tables agree', () => {
    const swarm = build()
    const tables = readTables(swarm, [table(), table(), table()])
    const { verdict, rows } = createNetworkReport(swarm.scope, { tables, traffic: notTested('no image') })
    assert.deepEqual([verdict, ...rows[0].cells], ['not-tested', 'self', 'not-tested', 'not-tested'])
  })

  test('is reported in results that are read completely or not at all', async () => {
    const read = text => {
      const line = parseProbeResult(text)
      assert.deepEqual(line && parseProbeResult(formatProbeResult(line)), line)
    }
    await fc.assert(
      fc.property(damagedText(['198.18.0.2 silent', '198.18.0.2 1350/1450 full-udp full-tcp']), read),
      seeded(),
    )
  })
})

test('all pairs are tested up to 20 nodes, and a sample with every node above', () => {
  assert.deepEqual(
    [20, 21, 100].map(count => formatCheckScope(build({ count }).scope)),
    ['20 nodes', 'a sample: each of 21 nodes against 8', 'a sample: each of 100 nodes against 8'],
  )
})

test('the subnet of the probes is free, large enough, and not that of the last test', () => {
  const taken = readNetworkList([{ Id: 'a', IPAM: { Config: [{ Subnet: '198.18.0.0/23' }] } }])
  assert.deepEqual(
    [
      chooseProbeSubnet(84, [], 0),
      chooseProbeSubnet(85, [], 0),
      chooseProbeSubnet(3, [], 513),
      chooseProbeSubnet(3, taken, 0),
    ],
    ['198.18.0.0/24', '198.18.0.0/23', '198.18.1.0/24', '198.18.2.0/24'],
  )
})

for (const [mode, answer, expected] of [
  ['ingress', 'silent', /^check 7789\/udp with --traffic, then .* 8080\/tcp$/],
  ['ingress', 'refused', /^check the firewall for 8080\/tcp/],
  ['host', 'silent', /^check the firewall for 8080\/tcp/],
] as const) {
  test(`a ${answer} ${mode} port has its own fix`, () => {
    const { scope, topology } = build({ count: 1 })
    const ports = [{ mode, protocol: 'tcp', published: 8080 }]
    const tasks = topology.tasks.map(one => ({
      ...one,
      task: { ...one.task, ports },
      service: { ...one.service, ports },
    }))
    const tried = listNodePorts({ ...topology, tasks, dataPathPort: 7789 }, scope).map(port => ({ ...port, answer }))
    assert.match(explainNetworkFault(judgePorts(tried, 'n1').faults[0]).fix, expected)
  })
}

for (const [mode, answer, version, isSuspected] of [
  ['ingress', 'refused', '29.8.0', true],
  ['ingress', 'refused', '29.10.2', true],
  ['ingress', 'refused', '29.7.2', false],
  ['ingress', 'silent', '29.8.0', false],
  ['host', 'refused', '29.8.0', false],
] as const) {
  test(`a ${answer} ${mode} port on Docker ${version} is ${isSuspected ? '' : 'not '}blamed on another program`, () => {
    const { scope, topology } = build({ count: 2, second: { version } })
    const ports = [{ mode, protocol: 'tcp', published: 8080 }]
    const service = { ...topology.tasks[0].service, ports }
    const tasks = topology.tasks.map(one => ({ ...one, task: { ...one.task, ports }, service }))
    const tried = listNodePorts({ ...topology, tasks }, scope).map(port => ({ ...port, answer }))
    const { cause, fix } = explainNetworkFault(judgePorts(tried, 'n1').faults[0])
    assert.equal(cause.includes('another program holds a port of the service'), isSuspected)
    assert.equal(fix.includes('failed to program ingress ports'), isSuspected)
  })
}
