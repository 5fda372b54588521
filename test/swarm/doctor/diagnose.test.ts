import assert from 'node:assert/strict'
import { readdirSync } from 'node:fs'
import { describe, test } from 'node:test'
import { DAY_MS, HOUR_MS, MINUTE_MS, SECOND_MS } from '../../../source/basics/time-units.ts'
import { newTrustRoot } from '../../../source/simulator/state/root-certificate.ts'
import type { ApiReading } from '../../../source/swarm/api/info.ts'
import type { AddressUse } from '../../../source/swarm/cluster/placement/address-use.ts'
import { CHECKS, diagnose, EMPTY_CONTEXT } from '../../../source/swarm/doctor/diagnose.ts'
import { explainFinding, explainSubject } from '../../../source/swarm/doctor/explain-finding.ts'
import type { DiagnosisContext } from '../../../source/swarm/doctor/finding.ts'
import {
  apiInfo,
  apiManager,
  apiNode,
  apiService,
  apiTask,
  apiTasks,
  NOW,
  nodeIdOf,
  timeAgo,
} from '../../helpers/builders/api.ts'
import { clusterOf, wellReading } from '../../helpers/builders/cluster.ts'
import { largeReading, strangeReading, troubledReading } from '../../helpers/builders/readings.ts'
import { REPORTED_SWARMS } from '../../helpers/builders/reported-swarms.ts'

type ReadingFields = Partial<ApiReading>

/** The findings as text, such as `single-replica: web api`. */
function findingsIn(fields: ReadingFields, known?: DiagnosisContext): readonly string[] {
  return diagnose(clusterOf(fields), known).map(
    ({ kind, severity, subjects, phase }) =>
      `${severity === 'advice' ? '' : `${severity} `}${kind}: ${subjects.map(({ name }) => name).join(' ')}${phase ? ` (${phase})` : ''}`,
  )
}

const textsOf = (fields: ReadingFields): readonly string[] =>
  diagnose(clusterOf(fields)).map(finding => explainFinding(finding, NOW).text)

const RESERVATIONS = { NanoCPUs: 1e8, MemoryBytes: 2 ** 20 }
const serviceWithReservation = (fields: Parameters<typeof apiService>[0]) =>
  apiService({ ...fields, reservations: RESERVATIONS })

/** Like `wellReading`, but services have reservations, so that there are no findings. */
const healthyReading: ReadingFields = {
  ...wellReading,
  services: [serviceWithReservation({ name: 'api', replicas: 3, status: [3, 3] })],
}
const managers = (...names: readonly string[]) =>
  names.map((name, index) => apiManager(name, { isLeader: index === 0 }))
const workers = (...names: readonly string[]) => names.map(name => apiNode({ name }))
const threeManagers = managers('m1', 'm2', 'm3')

test('a healthy swarm has no findings', () => assert.deepEqual(findingsIn(healthyReading), []))

test('an empty reading has no findings', () => assert.deepEqual(findingsIn({ nodes: [] }), []))

describe('addresses of overlay networks', () => {
  const use = (name: string, free: number, fields: Partial<AddressUse> = {}): [string, AddressUse] => [
    name,
    {
      name,
      subnets: ['10.0.1.0/28'],
      total: 10,
      used: 10 - free,
      free,
      isEstimated: false,
      isIngress: false,
      ...fields,
    },
  ]
  const findingsOf = (...uses: readonly [string, AddressUse][]) =>
    diagnose(clusterOf(healthyReading), { ...EMPTY_CONTEXT, addressUse: new Map(uses) }).map(finding => [
      finding.severity,
      explainFinding(finding, NOW).text,
      ...finding.subjects.map(subject => explainSubject(finding, subject, NOW)),
    ])

  test('have no finding if fewer than 80 % are used', () => assert.deepEqual(findingsOf(use('shop', 3)), []))

  test('lead to advice from 80 % on, and to a degraded network if none is free', () =>
    assert.deepEqual(findingsOf(use('shop', 2, { isEstimated: true }), use('tiny', 0)), [
      ['degraded', 'Network tiny has no free addresses', 'none of 10 addresses free'],
      ['advice', 'Network shop has only about 2 of 10 addresses free', 'about 2 of 10 addresses free'],
    ]))

  test('of several networks share a finding', () =>
    assert.deepEqual(findingsOf(use('shop', 2), use('back', 1)), [
      ['advice', '2 networks have few free addresses', '2 of 10 addresses free', '1 of 10 addresses free'],
    ]))

  test('never run out in an IPv6 network', () =>
    assert.deepEqual(
      findingsOf(use('six', Number.POSITIVE_INFINITY, { total: Number.POSITIVE_INFINITY, used: 9 })),
      [],
    ))
})

describe('managers', () => {
  const cases: readonly (readonly [string, ApiReading['nodes'], readonly string[]])[] = [
    ['three have no finding', threeManagers, []],
    ['neither have five', managers('m1', 'm2', 'm3', 'm4', 'm5'), []],
    ['a single manager', managers('m1'), ['single-manager: managers']],
    ['two managers tolerate no failure', managers('m1', 'm2'), ['no-tolerance: managers', 'even-managers: managers']],
    [
      'four managers tolerate no more failures than three',
      managers('m1', 'm2', 'm3', 'm4'),
      ['even-managers: managers'],
    ],
    [
      'one of three is down',
      [...managers('m1', 'm2'), apiManager('m3', { state: 'down', reachability: 'unreachable' })],
      ['degraded manager-down: m3', 'no-tolerance: managers'],
    ],
    [
      'one of three is unreachable, and its node is Ready',
      [...managers('m1', 'm2'), apiManager('m3', { reachability: 'unreachable' })],
      ['degraded manager-unreachable: m3', 'no-tolerance: managers'],
    ],
    [
      'two of three are lost',
      [
        ...managers('m1'),
        apiManager('m2', { state: 'down', reachability: 'unreachable' }),
        apiManager('m3', { reachability: 'unreachable' }),
      ],
      ['critical quorum-lost: m2 m3', 'degraded manager-unreachable: m3', 'degraded manager-down: m2'],
    ],
    [
      'a promoted node has not joined',
      [...threeManagers, apiManager('m4', { reachability: null })],
      ['degraded no-raft-member: m4'],
    ],
  ]
  for (const [name, nodes, expected] of cases) test(name, () => assert.deepEqual(findingsIn({ nodes }), expected))

  const inZones = (...zones: readonly string[]) =>
    zones.map((zone, index) => apiManager(`m${index + 1}`, { isLeader: index === 0, labels: zone ? { zone } : {} }))

  test('zones whose loss would cost the quorum are reported', () => {
    assert.deepEqual(textsOf({ nodes: inZones('a', 'a', 'a') }), ['All 3 managers are in zone a'])
    assert.deepEqual(textsOf({ nodes: inZones('a', 'a', 'b') }), ["If zone a fails, you can't change the swarm"])
    assert.deepEqual(textsOf({ nodes: inZones('a', 'b', 'c') }), [])
    assert.deepEqual(
      textsOf({ nodes: inZones('a', 'a', '') }),
      [],
      'one manager has no zone label, so the zones are unknown',
    )
  })
})

describe('the root CA', () => {
  /** Root certificates are valid for 20 years, and begin five minutes before they are created. */
  const certificateExpiringIn = (ms: number) =>
    newTrustRoot('seed', NOW - 630_720_000_000 + 5 * MINUTE_MS + ms).certificate
  const withRootCertificate = (TrustRoot: string): ReadingFields => ({
    ...healthyReading,
    info: apiInfo({ Swarm: { Cluster: { ID: 'c', TLSInfo: { TrustRoot } } } }),
  })
  const cases: readonly (readonly [string, string, readonly string[]])[] = [
    ['valid for years', certificateExpiringIn(3000 * DAY_MS), []],
    ['valid for 31 days', certificateExpiringIn(31 * DAY_MS), []],
    ['expires in 29 days', certificateExpiringIn(29 * DAY_MS), ['degraded root-ends: swarm']],
    ['has expired', certificateExpiringIn(-DAY_MS), ['critical root-ends: swarm']],
    [
      'is being replaced by one that is valid for years',
      certificateExpiringIn(DAY_MS) + certificateExpiringIn(3000 * DAY_MS),
      [],
    ],
    ['the reading has an invalid certificate', 'nonsense', []],
    ['the reading has no certificate', '', []],
  ]
  for (const [name, pem, expected] of cases)
    test(name, () => assert.deepEqual(findingsIn(withRootCertificate(pem)), expected))

  test('the text contains the day of the expiry', () => {
    assert.deepEqual(textsOf(withRootCertificate(certificateExpiringIn(10 * DAY_MS))), [
      'The root CA expires on 2026-12-01, in 10 days',
    ])
    assert.deepEqual(textsOf(withRootCertificate(certificateExpiringIn(-DAY_MS))), [
      'The root CA expired on 2026-11-20',
    ])
  })
})

describe('slots that do not run', () => {
  const pending = (slot: number, error: string, agoMs = MINUTE_MS) =>
    apiTask({ service: 'web', slot, state: 'pending', error, createdAgoMs: agoMs })
  const failed = (agoMs: number, fields: Partial<Parameters<typeof apiTask>[0]> = {}) =>
    apiTask({
      service: 'web',
      slot: 1,
      node: 'm1',
      state: 'failed',
      error: 'task: non-zero exit (1)',
      exitCode: 1,
      createdAgoMs: agoMs + SECOND_MS,
      stateAgoMs: agoMs,
      ...fields,
    })
  const running = apiTask({ service: 'web', slot: 1, node: 'm1', createdAgoMs: 5 * SECOND_MS })
  const web = (
    tasks: ReadingFields['tasks'],
    fields: Partial<Parameters<typeof apiService>[0]> = {},
  ): ReadingFields => ({
    nodes: [...threeManagers, ...workers('w1', 'w2')],
    services: [serviceWithReservation({ name: 'web', replicas: 2, ...fields })],
    tasks: [...(tasks ?? []), apiTask({ service: 'web', slot: 2, node: 'w1' })],
  })

  const cases: readonly (readonly [string, ReadingFields, readonly string[]])[] = [
    ['no node can run the task', web([pending(1, 'no suitable node')]), ['degraded pending: web.1']],
    ['pending for a second', web([pending(1, '', SECOND_MS)]), ['degraded short: web (starting)']],
    ['pending for two minutes without an error', web([pending(1, '', 2 * MINUTE_MS)]), ['degraded pending: web.1']],
    [
      'slots with the same error share a finding',
      web([pending(1, 'full'), pending(3, 'full'), pending(4, 'elsewhere')], { replicas: 4 }),
      ['degraded pending: web.1 web.3', 'degraded pending: web.4'],
    ],
    [
      'three failures in a minute, and the slot runs again',
      web([running, failed(10 * SECOND_MS), failed(30 * SECOND_MS), failed(50 * SECOND_MS)]),
      ['degraded crash-loop: web.1'],
    ],
    [
      'two failures are no crash loop',
      web([running, failed(10 * SECOND_MS), failed(30 * SECOND_MS)]),
      ['recovered: web.1 (just-ended)'],
    ],
    [
      'two failures in 15 minutes are a tip',
      web([running, failed(6 * MINUTE_MS), failed(14 * MINUTE_MS)]),
      ['recovered: web.1'],
    ],
    ['one of two failures is older', web([running, failed(6 * MINUTE_MS), failed(16 * MINUTE_MS)]), []],
    [
      'the failures are hours apart',
      web([running, failed(10 * SECOND_MS), failed(5 * HOUR_MS), failed(9 * HOUR_MS)]),
      ['recovered: web.1 (just-ended)'],
    ],
    [
      'failures of an earlier image do not count',
      web([running, ...[10, 20, 30].map(ago => failed(ago * SECOND_MS, { image: 'web:0' }))]),
      [],
    ],
    [
      'no task of the service runs, so the finding is critical',
      { ...web([]), tasks: [pending(1, 'full'), pending(2, 'full')] },
      ['critical pending: web.1 web.2'],
    ],
    ['a slot without a task', web([]), ['degraded short: web']],
    ['a task that failed a moment ago', web([failed(SECOND_MS, { desired: 'running' })]), ['degraded short: web']],
    [
      'a paused update',
      web([running], { update: { State: 'paused', Message: 'why' } }),
      ['degraded update-paused: web'],
    ],
    [
      'a paused rollback',
      web([running], { update: { State: 'rollback_paused', Message: '' } }),
      ['degraded update-paused: web'],
    ],
    ['an update under way', web([running], { update: { State: 'updating' } }), []],
  ]
  for (const [name, fields, expected] of cases) test(name, () => assert.deepEqual(findingsIn(fields), expected))
})

describe('nodes', () => {
  const swarm = (...nodes: NonNullable<ReadingFields['nodes']>): ReadingFields => ({
    nodes: [...threeManagers, ...nodes],
  })
  const drained = (name: string) => apiNode({ name, availability: 'drain' })
  const drainedManager = (name: string) => apiManager(name, { availability: 'drain', isLeader: name === 'm1' })
  const cases: readonly (readonly [string, ReadingFields, readonly string[]])[] = [
    ['down', swarm(apiNode({ name: 'w1', state: 'down' })), ['degraded node-down: w1']],
    ['unknown', swarm(apiNode({ name: 'w1', state: 'unknown' })), ['degraded node-unready: w1']],
    [
      'an unreachable manager has only one finding',
      swarm(apiManager('m4', { state: 'unknown', reachability: 'unreachable' }), apiManager('m5')),
      ['degraded manager-unreachable: m4'],
    ],
    ['drained', swarm(drained('w1'), drained('w2')), ['node-drained: w1 w2']],
    ['paused', swarm(apiNode({ name: 'w1', availability: 'pause' })), ['node-paused: w1']],
    [
      'down and drained: only its state is reported',
      swarm(apiNode({ name: 'w1', state: 'down', availability: 'drain' })),
      ['degraded node-down: w1'],
    ],
    [
      'all managers are drained, as Docker recommends',
      { nodes: [...['m1', 'm2', 'm3'].map(drainedManager), ...workers('w1')] },
      [],
    ],
    [
      'only one manager is drained',
      { nodes: [...managers('m1', 'm2'), drainedManager('m3'), ...workers('w1')] },
      ['node-drained: m3'],
    ],
    [
      'a job continues on a drained node',
      {
        ...swarm(drained('w1'), ...workers('w2')),
        services: [
          serviceWithReservation({
            name: 'job',
            mode: { ReplicatedJob: { MaxConcurrent: 1, TotalCompletions: 1 } },
            jobIteration: 0,
          }),
        ],
        tasks: [apiTask({ service: 'job', slot: 1, node: 'w1', desired: 'complete', jobIteration: 0 })],
      },
      ['drained-with-tasks: w1'],
    ],
    [
      'a machine that joined again has an old node',
      swarm(apiNode({ name: 'w1', id: 'old', state: 'down' }), apiNode({ name: 'w1', id: 'new' })),
      ['degraded dead-double: w1#old'],
    ],
    [
      'two nodes with the same hostname, and both are Ready',
      swarm(apiNode({ name: 'w1', id: 'one' }), apiNode({ name: 'w1', id: 'two' })),
      [],
    ],
    ['engines with different versions', swarm(engine('w1', '27.5.1')), ['mixed-engines: w1']],
    ['an engine without a reported version', swarm(engine('w1', '')), []],
    [
      'two versions are equally common, so the older one is reported',
      { nodes: [apiManager('m1', { isLeader: true }), engine('w1', '29.0.0')] },
      ['single-manager: managers', 'mixed-engines: m1'],
    ],
  ]
  for (const [name, fields, expected] of cases) test(name, () => assert.deepEqual(findingsIn(fields), expected))

  function engine(name: string, EngineVersion: string) {
    const node = apiNode({ name })
    return { ...node, Description: { ...node.Description, Engine: { EngineVersion } } }
  }

  test('the age of a drain counts from the last write or from our first sight of it, whichever is earlier', () => {
    const fields = swarm({ ...drained('w1'), UpdatedAt: timeAgo(3 * HOUR_MS) })
    const say = (known: DiagnosisContext) =>
      diagnose(clusterOf(fields), known).map(finding => explainFinding(finding, NOW).text)
    const seen = (agoMs: number): DiagnosisContext => ({
      ...EMPTY_CONTEXT,
      availabilitySince: new Map([[nodeIdOf('w1'), NOW - agoMs]]),
    })
    assert.deepEqual(say(seen(MINUTE_MS)), ['w1 is drained, ≥ 3 h'])
    assert.deepEqual(say(seen(5 * HOUR_MS)), ['w1 is drained, ≥ 5 h'])
    const maintainedBy = new Map([[nodeIdOf('w1'), 'ops@bastion']])
    assert.deepEqual(say({ ...seen(5 * HOUR_MS), maintainedBy }), [
      'w1 is drained, ≥ 5 h, in maintenance by ops@bastion',
    ])
  })

  test('docker service ls counts tasks on a node that is down', () => {
    const fields: ReadingFields = {
      nodes: [...threeManagers, apiNode({ name: 'w1', state: 'down' }), ...workers('w2', 'w3')],
      services: [serviceWithReservation({ name: 'api', replicas: 2, status: [3, 2] })],
      tasks: [
        ...apiTasks('api', ['w2', 'w3']),
        apiTask({ service: 'api', slot: 1, node: 'w1', desired: 'shutdown', createdAgoMs: 2 * HOUR_MS }),
        apiTask({ service: 'gone', slot: 1, node: 'w1', createdAgoMs: 2 * HOUR_MS }),
      ],
    }
    assert.deepEqual(findingsIn(fields), ['degraded node-down: w1', 'dead-counted: api'])
    const [, counted] = diagnose(clusterOf(fields))
    assert.ok(counted)
    assert.equal(explainFinding(counted, NOW).text, '1 task on w1 still counts as running')
    assert.equal(explainSubject(counted, counted.subjects[0], NOW), '1 task of a dead node in 3/2')
  })

  test('docker service ls counts tasks of a removed node', () => {
    const [counted] = diagnose(clusterOf(REPORTED_SWARMS['ghost-tasks'].reading)).filter(
      ({ kind }) => kind === 'removed-counted',
    )
    assert.ok(counted)
    assert.equal(explainFinding(counted, NOW).text, 'web shows 2/1 replicas: 1 task of a removed node still counts')
  })

  test('a manager whose node has no address is not reported as moved', () => {
    const [first] = diagnose(clusterOf(REPORTED_SWARMS['odd-nodes'].reading))
    assert.ok(first)
    assert.equal(explainFinding(first, NOW).text, 'third is unreachable for the other managers')
  })

  test('services without a reservation or limit are reported on managers only', () => {
    const on = (services: ReadingFields['services']): ReadingFields => ({
      nodes: [...threeManagers, ...workers('w1', 'w2')],
      services: services ?? [],
      tasks: apiTasks('api', ['m1', 'w1', 'w2']),
    })
    assert.deepEqual(findingsIn(on([apiService({ name: 'api', replicas: 3 })])), ['unreserved-on-manager: m1'])
    assert.deepEqual(findingsIn(on([serviceWithReservation({ name: 'api', replicas: 3 })])), [])
  })
})

describe('the loss of one node', () => {
  const labelled = (name: string) => apiNode({ name, labels: { disk: 'ssd' } })
  const port = { Protocol: 'tcp', TargetPort: 80, PublishedPort: 80, PublishMode: 'host' } as const
  const five = [...threeManagers, labelled('w1'), ...workers('w2')]
  const service = (
    fields: Partial<Parameters<typeof apiService>[0]>,
    places: readonly string[],
    nodes = five,
  ): ReadingFields => ({
    nodes,
    services: [serviceWithReservation({ name: 'web', ...fields })],
    tasks: apiTasks('web', places),
  })
  const cases: readonly (readonly [string, ReadingFields, readonly string[]])[] = [
    ['two replicas on two nodes', service({ replicas: 2 }, ['w1', 'w2']), []],
    ['one replica', service({}, ['w1']), ['single-replica: web']],
    ['no replicas', service({ replicas: 0 }, []), []],
    ['all on one node', service({ replicas: 2 }, ['w1', 'w1']), ['all-on-one-node: web']],
    [
      'constraints leave one node',
      service({ replicas: 2, constraints: ['node.labels.disk==ssd'] }, ['w1', 'w1']),
      ['no-spare-node: web'],
    ],
    ['constraints leave two', service({ constraints: ['node.role==worker'], replicas: 2 }, ['w1', 'w2']), []],
    ['a host port with a spare node', service({ replicas: 4, ports: [port] }, ['m1', 'm2', 'm3', 'w1']), []],
    [
      'a host port on every node',
      service({ replicas: 5, ports: [port] }, ['m1', 'm2', 'm3', 'w1', 'w2']),
      ['no-spare-node: web'],
    ],
    [
      'an ingress port needs no spare node',
      service({ replicas: 5, ports: [{ ...port, PublishMode: 'ingress' }] }, ['m1', 'm2', 'm3', 'w1', 'w2']),
      [],
    ],
    [
      'a limit per node that leaves no spare place',
      service({ replicas: 5, maxReplicasPerNode: 1 }, ['m1', 'm2', 'm3', 'w1', 'w2']),
      ['no-spare-node: web'],
    ],
    [
      'a limit per node that leaves spare places',
      service({ replicas: 8, maxReplicasPerNode: 2 }, ['m1', 'm2', 'm3', 'w1', 'w2', 'm1', 'm2', 'm3']),
      [],
    ],
    ['a global service', service({ mode: { Global: {} }, status: [0, 0] }, []), []],
    ['a swarm of one node', service({}, ['m1'], managers('m1')), ['single-manager: managers']],
  ]
  for (const [name, fields, expected] of cases) test(name, () => assert.deepEqual(findingsIn(fields), expected))

  test('many similar services share a finding', () => {
    const kinds = diagnose(clusterOf(largeReading)).map(({ kind, subjects }) => `${kind} ${subjects.length}`)
    assert.deepEqual(kinds, ['single-replica 120'])
  })
})

describe('images', () => {
  const at = (digit: string) => `nginx:1.27@sha256:${digit.repeat(64)}`
  const nodes = [...threeManagers, ...workers('w1', 'w2')]
  const two = (one: string, other: string): ReadingFields => ({
    nodes,
    services: [
      serviceWithReservation({ name: 'a', image: one, replicas: 2 }),
      serviceWithReservation({ name: 'b', image: other, replicas: 2 }),
    ],
    tasks: [...apiTasks('a', ['w1', 'w2']), ...apiTasks('b', ['w1', 'w2'])],
  })
  const within = (
    one: string,
    other: string,
    fields: Partial<Parameters<typeof apiService>[0]> = {},
  ): ReadingFields => ({
    nodes,
    services: [serviceWithReservation({ name: 'a', image: other, replicas: 2, ...fields })],
    tasks: [
      apiTask({ service: 'a', slot: 1, node: 'w1', image: one }),
      apiTask({ service: 'a', slot: 2, node: 'w2', image: other }),
    ],
  })
  const cases: readonly (readonly [string, ReadingFields, readonly string[]])[] = [
    ['one tag, one digest', two(at('1'), at('1')), []],
    ['one tag, two digests', two(at('1'), at('2')), ['moved-tag: a b']],
    ['another tag', two(at('1'), at('2').replace('1.27', '1.28')), []],
    ['one image without a digest', two('nginx:1.27', at('2')), []],
    ['digests without a tag', two('nginx@sha256:11', 'nginx@sha256:22'), []],
    ['the port of a registry is no tag', two('reg:5000/nginx@sha256:11', 'reg:5000/nginx@sha256:22'), []],
    ['replicas of one service with different digests', within(at('1'), at('2')), ['mixed-digests: a.1 a.2']],
    ['different digests during an update', within(at('1'), at('2'), { update: { State: 'updating' } }), []],
  ]
  for (const [name, fields, expected] of cases) test(name, () => assert.deepEqual(findingsIn(fields), expected))
})

test('the most severe findings come first, and every ID is unique', () => {
  const findings = diagnose(clusterOf(troubledReading))
  const severities = findings.map(({ severity }) => severity)
  assert.deepEqual(
    severities,
    severities.toSorted((one, other) => RANKS.indexOf(one) - RANKS.indexOf(other)),
  )
  assert.equal(new Set(findings.map(({ id }) => id)).size, findings.length)
})

const RANKS = ['critical', 'degraded', 'advice']

test('each finding has a text and a reason', () => {
  for (const fields of [troubledReading, strangeReading, largeReading]) {
    for (const finding of diagnose(clusterOf(fields))) {
      const { text, why } = explainFinding(finding, NOW)
      assert.match(text, /\S.*[^.]$/su)
      assert.match(why, /^[A-Z\d].*[^.]$/su)
      for (const subject of finding.subjects) assert.doesNotMatch(explainSubject(finding, subject, NOW), /undefined/)
    }
  }
})

test('the text for a node that is down says that its tasks run elsewhere only if they do', () => {
  const whyDown = (fields: Partial<ApiReading>) =>
    diagnose(clusterOf(fields)).flatMap(finding =>
      finding.kind === 'node-down' ? [explainFinding(finding, NOW).why] : [],
    )
  assert.match(
    whyDown(REPORTED_SWARMS['moved-network'].reading)[0] ?? '',
    /^Swarm replaces its tasks on other nodes that have room/,
  )
  const replaced = {
    nodes: [apiManager('m1', { isLeader: true }), apiNode({ name: 'w1', state: 'down' })],
    services: [apiService({ name: 'api', replicas: 1, status: [1, 1] })],
    tasks: [
      apiTask({ service: 'api', slot: 1, node: 'm1' }),
      apiTask({ service: 'api', slot: 1, node: 'w1', desired: 'shutdown', createdAgoMs: 2 * HOUR_MS }),
    ],
  }
  assert.match(whyDown(replaced)[0] ?? '', /^Services that ran there have all their tasks on other nodes/)
  const agent = apiService({ name: 'agent', mode: { Global: {} }, status: [1, 1] })
  const agentTasks = [apiTask({ service: 'agent', node: 'm1' }), apiTask({ service: 'agent', node: 'w1' })]
  assert.match(
    whyDown({ ...replaced, services: [agent], tasks: agentTasks })[0] ?? '',
    /^Global services will restart there when the node is back\. This/,
  )
  assert.match(
    whyDown({
      ...replaced,
      services: [...replaced.services, agent],
      tasks: [...replaced.tasks, ...agentTasks],
    })[0] ?? '',
    /^Replicated services that ran there have all their tasks on other nodes\. Global services will restart there when/,
  )
})

test('the table has every check of the folder', async () => {
  const folder = new URL('../../../source/swarm/doctor/', import.meta.url)
  const files = readdirSync(folder).filter(file => file.startsWith('check-'))
  const modules = await Promise.all(files.map(file => import(new URL(file, folder).href)))
  const exported = modules.flatMap(Object.keys).filter(name => name.startsWith('check'))
  // `checkSlots` calls `checkFailures` for each service.
  assert.deepEqual([...CHECKS.map(({ check }) => check.name), 'checkFailures'].toSorted(), exported.toSorted())
})
