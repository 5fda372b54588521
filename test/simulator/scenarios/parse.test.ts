import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { readScenarioText } from '../../../source/simulator/scenarios/built-in/read-text.ts'
import { parseScenario } from '../../../source/simulator/scenarios/parse.ts'
import { findBehaviour } from '../../../source/simulator/state/images.ts'
import type { Scenario } from '../../../source/simulator/state/scenario.ts'
import { seeded } from '../../helpers/properties.ts'

test('a scenario of a few lines gets defaults for all other fields', () => {
  const scenario = parse(`
    machines:
      - { name: m1, role: manager }
      - { name: w1, cpus: 0.5, memory: 512MiB, labels: { zone: a, disk: 1.10 } }
  `)
  assert.equal(scenario.name, 'shop')
  assert.equal(scenario.historyMs, 0)
  assert.deepEqual(
    scenario.machines.map(({ name, role, nanoCpus, memoryBytes, labels }) => [
      name,
      role,
      nanoCpus,
      memoryBytes,
      labels,
    ]),
    [
      ['m1', 'manager', 4e9, 8 * 1024 ** 3, {}],
      ['w1', 'worker', 5e8, 512 * 1024 ** 2, { zone: 'a', disk: '1.10' }],
    ],
  )
})

test('entries with the same name share one numbering', () => {
  const { machines } = parse(`
    machines:
      - { name: node, count: 2, role: manager }
      - { name: node, count: 2 }
      - { name: spare, role: none }
  `)
  assert.deepEqual(
    machines.map(({ name, role }) => `${name} ${role}`),
    ['node1 manager', 'node2 manager', 'node3 worker', 'node4 worker', 'spare null'],
  )
})

test('a service becomes the spec that the docker CLI would send', () => {
  const { services } = parse(`
    machines: [{ name: m1, role: manager }]
    services:
      web:
        image: nginx:1.10
        args: [-g, daemon off;]
        replicas: 3
        ports: [80, 8080:81, 53:53/udp]
        constraints: node.role == worker
        spread: [node.labels.zone]
        max-per-node: 1
        reserve: { cpus: 0.25, memory: 64MiB }
        update: { delay: 10s, order: start-first }
        restart: { condition: on-failure, max-attempts: 3 }
        stop-grace: 1m30s
        health: { test: curl -f localhost, interval: 5s }
        labels: { tier: 1 }
      sweep: { image: alpine, mode: replicated-job, replicas: 5, max-concurrent: 2 }
  `)
  assert.deepEqual(services[0], {
    Name: 'web',
    Labels: { tier: '1' },
    TaskTemplate: {
      ContainerSpec: {
        Image: 'nginx:1.10',
        Args: ['-g', 'daemon off;'],
        Init: false,
        StopGracePeriod: 90e9,
        Healthcheck: { Test: ['CMD-SHELL', 'curl -f localhost'], Interval: 5e9 },
        DNSConfig: {},
      },
      Resources: { Limits: {}, Reservations: { NanoCPUs: 0.25e9, MemoryBytes: 64 * 1024 ** 2 } },
      RestartPolicy: { Condition: 'on-failure', Delay: 5e9, MaxAttempts: 3 },
      Placement: {
        Constraints: ['node.role == worker'],
        Preferences: [{ Spread: { SpreadDescriptor: 'node.labels.zone' } }],
        MaxReplicas: 1,
      },
      ForceUpdate: 0,
    },
    Mode: { Replicated: { Replicas: 3 } },
    UpdateConfig: {
      Parallelism: 1,
      Delay: 10e9,
      FailureAction: 'pause',
      Monitor: 5e9,
      MaxFailureRatio: 0,
      Order: 'start-first',
    },
    EndpointSpec: {
      Mode: 'vip',
      Ports: [
        { Protocol: 'tcp', TargetPort: 80, PublishedPort: 80, PublishMode: 'ingress' },
        { Protocol: 'tcp', TargetPort: 81, PublishedPort: 8080, PublishMode: 'ingress' },
        { Protocol: 'udp', TargetPort: 53, PublishedPort: 53, PublishMode: 'ingress' },
      ],
    },
  })
  assert.deepEqual(services[1]?.Mode, { ReplicatedJob: { MaxConcurrent: 2, TotalCompletions: 5 } })
})

test('volumes are written as in a compose file', () => {
  const { services } = parse(`
    machines: [{ name: m1, role: manager }]
    services:
      db: { image: postgres, volumes: [dbdata:/data, /srv/db.conf:/etc/db.conf:ro] }
  `)
  assert.deepEqual(services[0]?.TaskTemplate?.ContainerSpec?.Mounts, [
    { Type: 'volume', Source: 'dbdata', Target: '/data' },
    { Type: 'bind', Source: '/srv/db.conf', Target: '/etc/db.conf', ReadOnly: true },
  ])
})

test('networks, secrets and configs are created before the services that use them', () => {
  const { services, timeline } = parse(`
    history: 1h
    machines: [{ name: m1, role: manager }]
    networks: [back]
    secrets: [password]
    configs: app.ini
    services:
      web: { image: nginx, networks: [back], secrets: [password], configs: [app.ini] }
  `)
  assert.deepEqual(timeline, [
    { at: -3_600_000, every: null, action: { kind: 'create-network', name: 'back', labels: {} } },
    { at: -3_600_000, every: null, action: { kind: 'create-secret', name: 'password' } },
    { at: -3_600_000, every: null, action: { kind: 'create-config', name: 'app.ini' } },
  ])
  const { Networks, ContainerSpec } = services[0]?.TaskTemplate ?? {}
  assert.deepEqual(Networks, [{ Target: 'back' }])
  assert.deepEqual(ContainerSpec?.Secrets, [
    { File: { Name: 'password', UID: '0', GID: '0', Mode: 0o444 }, SecretID: 'password', SecretName: 'password' },
  ])
  assert.deepEqual(ContainerSpec?.Configs, [
    { File: { Name: '/app.ini', UID: '0', GID: '0', Mode: 0o444 }, ConfigID: 'app.ini', ConfigName: 'app.ini' },
  ])
})

test('a service receives its load as soon as it exists', () => {
  const { timeline } = parse(`
    history: 0
    machines: [{ name: m1, role: manager }]
    services: { web: { image: nginx, load: 5 } }
    timeline: [{ at: 1m, create: { shop: { image: nginx, load: 7 } } }]
  `)
  const loads = timeline.flatMap(({ at, action }) =>
    action.kind === 'set-load' ? [`${at} ${action.service} ${action.requestsPerSecond}`] : [],
  )
  assert.deepEqual(loads, ['0 web 5', '60000 shop 7'])
})

test('an image overrides the defaults, and a tag overrides its image', () => {
  const { images } = parse(`
    machines: [{ name: m1, role: manager }]
    images:
      mailer: { exit-after: 8m..6h, exit-code: 3 }
      mailer:2: { exit-code: 4 }
      alpine: { pull: 7s }
  `)
  assert.deepEqual(findBehaviour(images, 'mailer:1').exit, { chance: 1, afterMs: [480_000, 21_600_000], code: 3 })
  assert.deepEqual(findBehaviour(images, 'mailer:2').exit, { chance: 1, afterMs: [480_000, 21_600_000], code: 4 })
  assert.deepEqual(findBehaviour(images, 'alpine').pullMs, [7_000, 7_000])
  assert.equal(findBehaviour(images, 'alpine:3').stopMs, 'ignores-signal')
})

test('an entry that changes two services becomes two steps, and lists are kept for later rounds', () => {
  const { timeline } = parse(`
    history: 2h
    machines: [{ name: m1, role: manager }, { name: w1 }]
    services:
      web: { image: nginx, load: 50 }
      api: { image: api, mode: global }
    timeline:
      - { at: -1h, image: { web: nginx:2, api: [api:2, api:3] } }
      - { at: 10s, every: 1m, scale: { web: [6, 4] } }
      - { at: 20s, crash: web }
      - { at: 30s, drain: w1 }
      - { at: 40s, every: 2m, kill: [leader, w1] }
      - { at: 50s, create: { late: { image: nginx } } }
      - { at: 60s, remove: late }
  `)
  assert.deepEqual(
    timeline.map(({ at, every, action }) => [at, every, action.kind]),
    [
      [-7_200_000, null, 'set-load'],
      [-3_600_000, null, 'change-image'],
      [-3_600_000, null, 'change-image'],
      [10_000, 60_000, 'scale'],
      [20_000, null, 'kill-container'],
      [30_000, null, 'set-availability'],
      [40_000, 120_000, 'change-machine'],
      [50_000, null, 'create-service'],
      [60_000, null, 'remove-service'],
    ],
  )
  assert.deepEqual(timeline[2]?.action, { kind: 'change-image', service: 'api', images: ['api:2', 'api:3'] })
  assert.deepEqual(timeline[6]?.action, { kind: 'change-machine', machines: ['leader', 'w1'], action: 'kill' })
})

const ONE_MANAGER = 'machines: [{ name: m1, role: manager }]'

/** Invalid files with their error messages. */
const INVALID: readonly (readonly [yaml: string, ...messages: string[]])[] = [
  ['', 'shop.yaml:1:1: The file should be a map of keys and values, not nothing'],
  ['- a', 'shop.yaml:1:1: The file should be a map of keys and values, not a list'],
  ['history: 1h', 'shop.yaml:1:1: machines is missing: add it'],
  ['machines: []', 'shop.yaml:1:1: machines needs at least one entry'],
  ['machines: m1', 'shop.yaml:1:1: machines should be a list, not a single value'],
  ['machines: [m1]', 'shop.yaml:1:12: machines should be a map of keys and values, not a single value'],
  ['machines: [{ role: manager }]', 'shop.yaml:1:12: machines.name is missing: add it'],
  [
    'machines:\n  - name: m1\n    role: boss\n    memory: lots\n    cpus: -1',
    'shop.yaml:3:5: machines.role should be one of manager, worker, none, not "boss"',
    'shop.yaml:4:5: machines.memory should be an amount of memory with a unit, like 256MiB or 8GiB, not "lots"',
    'shop.yaml:5:5: machines.cpus should be a number of CPUs like 4 or 0.25, not "-1"',
  ],
  [
    'machines: [{ name: m1, role: manager, memroy: 1g }]\nservice: {}',
    'shop.yaml:1:39: Unknown key "memroy" in machines: did you mean memory?',
    'shop.yaml:2:1: Unknown key "service": did you mean services?',
  ],
  [
    'machines: [{ name: a, role: manager }, { name: a }]',
    'shop.yaml:1:42: Two machines are called a: rename one of them',
  ],
  [
    'machines: [{ name: ../x, role: manager }]',
    'shop.yaml:1:14: machines.name should be a name of letters, digits, dots and hyphens, not "../x"',
  ],
  [
    'machines: [{ name: control, role: none }]',
    "shop.yaml:1:14: A machine can't be called control: this word is reserved",
  ],
  [
    `${ONE_MANAGER}\nnetworks: [back]\nservices:\n  web: { image: nginx, networks: [bakc], secrets: [key] }`,
    'shop.yaml:4:35: There is no network "bakc": did you mean back?',
    'shop.yaml:4:52: There is no secret "key": add secrets: [key] at the top level of the file',
  ],
  [
    `${ONE_MANAGER}\ntimeline:\n  - { at: 1s, create: { web: { image: nginx, mode: global, networks: [back] } } }\n  - { at: 9s, scale: { web: 2 } }`,
    'shop.yaml:3:71: There is no network "back": add networks: [back] at the top level of the file',
    "shop.yaml:4:24: Can't scale web: only replicated services can be scaled",
  ],
  [
    'machines: [{ name: a, count: 5000, role: manager }, { name: b, count: 5000 }]',
    'shop.yaml:1:1: machines has 10000 machines: use at most 5000',
  ],
  [
    'machines: [{ name: w }]',
    'shop.yaml:1:1: A swarm needs a manager: set role: manager on one machine, or role: none on all',
  ],
  [
    `${ONE_MANAGER}\nservices: { web: { image: nginx, replicas: many } }`,
    'shop.yaml:2:34: services.web.replicas should be a whole number from 0 to 10000, not "many"',
  ],
  [
    `${ONE_MANAGER}\nservices:\n  web:\n    image: nginx\n    constraints: [node.role = worker]`,
    'shop.yaml:3:3: Swarm would reject service web: constraint expected one operator from ==, !=',
  ],
  [
    `${ONE_MANAGER}\nservices: { db: { image: db, volumes: [data] } }`,
    'shop.yaml:2:40: services.db.volumes should be a volume like dbdata:/data or /srv/db:/data:ro, not "data"',
  ],
  [
    `${ONE_MANAGER}\nservices:\n  a: { image: a, ports: [80] }\n  b: { image: b, ports: [80:81] }`,
    'shop.yaml:4:18: Port 80 is already published by a: use another port',
  ],
  [
    `${ONE_MANAGER}\nnetworks: [front.net, Host]\nsecrets: [my key, db, DB]\nservices: { a: { image: a, secrets: token } }`,
    'shop.yaml:2:12: A network can\'t be called "front.net": use up to 63 letters, digits, - and _, with a letter or digit at each end',
    'shop.yaml:2:23: The network Host has the same name as host, apart from upper and lower case: rename it',
    'shop.yaml:3:11: A secret can\'t be called "my key": use up to 64 letters, digits, dots, - and _, with a letter or digit at each end',
    'shop.yaml:3:23: The secret DB has the same name as db, apart from upper and lower case: rename it',
    'shop.yaml:4:28: There is no secret "token": add it to secrets at the top level of the file',
  ],
  [
    `${ONE_MANAGER}\nnetworks: [ingress]\nservices: { a: { image: a, networks: [ingress] }, b.c: { image: b } }`,
    "shop.yaml:3:39: A service can't name the network ingress: remove it, and publish ports instead",
    'shop.yaml:3:51: A service can\'t be called "b.c": use up to 63 letters, digits, - and _, with a letter or digit at each end',
  ],
  [
    `${ONE_MANAGER}\nservices: { a: { image: a, ports: 80 } }\ntimeline:\n- { at: 1s, create: { A: { image: a }, b: { image: b, ports: 80 } } }\n- { at: 1h, remove: [a, b] }`,
    'shop.yaml:4:23: The service a already exists: use another name',
    'shop.yaml:4:55: Port 80 is already published by a: use another port',
  ],
  [
    `${ONE_MANAGER}\nservices: { a: { image: a } }\ntimeline: [{ at: 1s, image: { a: "A:2" } }]`,
    'shop.yaml:3:31: timeline.image.a should be an image like nginx:1.27, with its name in lower case, not "A:2"',
  ],
  [
    `${ONE_MANAGER}\nservices: { a: { image: a, env: { A: [1] } } }`,
    'shop.yaml:2:28: services.a.env should be a list like [MODE=test] or a map like { MODE: test }',
  ],
  [
    `${ONE_MANAGER}\nimages: { "a:1": { tags: [1] }, b: { tags: ["b:1"] } }`,
    'shop.yaml:2:20: a:1 already has a tag: move tags to an entry for a',
    'shop.yaml:2:45: "b:1" is not a tag: write only the part after the colon, like 1.27',
  ],
  [
    'machines: [{ name: a, role: none }]\nsecrets: [key]',
    'shop.yaml:1:1: Services, networks, secrets and configs need a swarm: set role: manager on one machine',
  ],
  [
    `${ONE_MANAGER}\nimages: { nginx: { stop: now, strat: 1s } }`,
    'shop.yaml:2:20: images.nginx.stop should be a duration like 250ms, 10s or 1m30s, or a range like 1s..4s, or never, not "now"',
    'shop.yaml:2:31: Unknown key "strat" in images.nginx: did you mean start?',
  ],
  [
    `${ONE_MANAGER}\nimages: { api: { only-on: [m1, m2] }, db: { only-in: m1 } }`,
    'shop.yaml:2:32: There is no machine "m2": did you mean m1?',
    'shop.yaml:2:45: Unknown key "only-in" in images.db: did you mean only-on?',
  ],
  [
    `${ONE_MANAGER}\nservices: { web: { image: nginx } }\ntimeline:\n  - { at: 5s, scale: { wbe: 3 } }\n  - { at: 5s, kill: m2 }\n  - { at: 5s }`,
    'shop.yaml:4:24: There is no service "wbe": did you mean web?',
    'shop.yaml:5:15: There is no machine "m2": did you mean m1?',
    'shop.yaml:6:5: This entry has no action: add one of create, image, scale, load, force-update, roll-back, remove, crash, activate, pause, drain, promote, demote, kill, poweroff, stop, start, cut, heal, break-dns, fix-dns',
  ],
  [
    `${ONE_MANAGER}\ntimeline:\n  - { at: -1s, kill: m1 }\n  - { at: 1s, every: 10ms, kill: m1, start: m1 }`,
    'shop.yaml:3:7: at is before the start of the history: set a longer history',
    'shop.yaml:4:15: every should be 1s or longer',
    'shop.yaml:4:38: start is a second action: move it to an entry of its own',
  ],
]

for (const [yaml, ...messages] of INVALID) {
  test(`an invalid file is refused with line and column: ${messages[0]?.replace(/^\S+ /, '')}`, () => {
    assert.deepEqual(readProblems(yaml), messages)
  })
}

test('the first ten problems are listed, then the number of further problems', () => {
  const machines = Array.from({ length: 14 }, (_, index) => `  - { name: m${index}, role: x }`)
  const problems = readProblems(`machines:\n${machines.join('\n')}`)
  assert.equal(problems.length, 11)
  assert.match(problems[9] ?? '', /^shop.yaml:11:17: /)
  assert.equal(problems[10], 'shop.yaml: and 4 more')
})

test('a file with random changes is read or refused, and never throws', async () => {
  const lines = readScenarioText('quiet-day').split('\n')
  const words = [
    '',
    '-',
    '[]',
    '{}',
    'null',
    '-1',
    '1e99',
    'constructor: x',
    '__proto__: {}',
    'count: 5000',
    '? x',
    '  a: [b',
  ]
  const edit = fc.record({
    at: fc.nat(lines.length - 1),
    length: fc.nat(3),
    by: fc.array(fc.constantFrom(...words, ...lines), { maxLength: 2 }),
  })
  await fc.assert(
    fc.property(fc.array(edit, { minLength: 1, maxLength: 4 }), edits => {
      const changed = [...lines]
      for (const { at, length, by } of edits) changed.splice(at, length, ...by)
      const parsed = parseScenario(changed.join('\n'), 'shop.yaml')
      if (!parsed.ok) for (const line of parsed.error.split('\n')) assert.match(line, /^shop\.yaml(:\d+:\d+)?: /)
    }),
    seeded(),
  )
})

function parse(yaml: string): Scenario {
  const parsed = parseScenario(yaml, 'scenarios/shop.yaml')
  assert.ok(parsed.ok, parsed.ok ? '' : parsed.error)
  return parsed.scenario
}

function readProblems(yaml: string): readonly string[] {
  const parsed = parseScenario(yaml, 'shop.yaml')
  assert.ok(!parsed.ok)
  return parsed.error.split('\n')
}

test('words are read in any letter case, and amounts in several notations', () => {
  const { historyMs, machines, services, images } = parse(`
    history: 1d
    machines:
      - { name: m1, role: Manager, os: Linux, memory: 8 GiB }
      - { name: w1, availability: Drain, cpus: .5, memory: 8589934592 }
    images: { shop: { missing: Yes, exit-chance: 25%, stop: Never } }
    services:
      web:
        image: shop
        ports: [53:53/UDP]
        volumes: [dbdata:/data:rw]
        update: { delay: 10, on-failure: Rollback, max-failure-ratio: 10% }
  `)
  assert.equal(historyMs, 86_400_000)
  assert.deepEqual(
    machines.map(({ role, os, availability, nanoCpus, memoryBytes }) => [
      role,
      os,
      availability,
      nanoCpus,
      memoryBytes,
    ]),
    [
      ['manager', 'linux', 'active', 4e9, 8 * 1024 ** 3],
      ['worker', 'linux', 'drain', 0.5e9, 8 * 1024 ** 3],
    ],
  )
  const { isMissing, exit, stopMs } = findBehaviour(images, 'shop')
  assert.deepEqual([isMissing, exit?.chance, stopMs], [true, 0.25, 'ignores-signal'])
  const [web] = services
  assert.equal(web?.EndpointSpec?.Ports?.[0]?.Protocol, 'udp')
  assert.deepEqual(web?.TaskTemplate?.ContainerSpec?.Mounts, [{ Type: 'volume', Source: 'dbdata', Target: '/data' }])
  const { Delay, FailureAction, MaxFailureRatio } = web?.UpdateConfig ?? {}
  assert.deepEqual([Delay, FailureAction, MaxFailureRatio], [10e9, 'rollback', 0.1])
})

test('a machine with a few bytes of memory is refused', () => {
  assert.deepEqual(readProblems('machines: [{ name: m1, role: manager, memory: 4096 }]'), [
    'shop.yaml:1:39: machines.memory should be an amount of memory with a unit, like 256MiB or 8GiB, not "4096"',
  ])
})
