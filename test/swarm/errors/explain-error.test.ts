import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { describe, test } from 'node:test'
import { judgeCluster } from '../../../source/operations/remedies/judge-cluster.ts'
import { explainError, formatErrorCause, STEPS } from '../../../source/swarm/errors/explain-error.ts'
import { hasFailedToStart } from '../../../source/swarm/life/outcome.ts'
import { readNetworkList } from '../../../source/swarm/snapshot/network.ts'
import { apiInfo, apiTask } from '../../helpers/builders/api.ts'
import { clusterOf } from '../../helpers/builders/cluster.ts'
import { type FailureFields, readingWithFailure } from './failed-task.ts'

/**
 * A model assembled these sentences from the source that each one names, with made-up values: moby 20.10.24 and 29.7.2,
 * containerd 1.6.20 and 2.2.7, runc 1.0.3, 1.1.5 and 1.3.6. Words of Go, the kernel and plugins inside them are from
 * memory. Only sentences whose source says "observed" are an engine's own output.
 */
const SENTENCES = JSON.parse(readFileSync(new URL('sentences.json', import.meta.url), 'utf8'))

function explain(fields: FailureFields, networks: object[] | null = null) {
  const cluster = clusterOf(readingWithFailure(fields))
  const task = cluster.snapshot.tasks.find(({ error }) => error !== '')
  const { step, brief, fixes } = explainError(task, cluster, networks && readNetworkList(networks))
  const cause = formatErrorCause(task, cluster, networks && readNetworkList(networks))
  const lines = fixes.map(({ instruction, command, flags }) => `${instruction}: ${command ?? flags?.join(' ') ?? ''}`)
  return { task, step, cause, brief, fixes: lines.join('\n') }
}

const START = 'starting container failed: '
const RUNC = `${START}failed to create shim task: OCI runtime create failed: runc create failed: `

describe('the sentences of engines', () => {
  const service = { constraints: ['node.role==worker'] }
  for (const { versions, state, error, step, cause } of SENTENCES) {
    test(`${versions}: ${error.slice(-90)}`, () => {
      const found = explain({ error, state, service, limits: { NanoCPUs: 4e9, MemoryBytes: 2 ** 28 } })
      assert.deepEqual([found.step, found.cause], [step, cause])
      assert.ok(found.fixes !== '' || step === 'run')
      if (step !== 'pull') assert.doesNotMatch(`${found.cause} ${found.fixes}`, /registry/)
      if (step !== 'run' && step !== 'placement') assert.ok(hasFailedToStart(found.task))
    })
  }

  test('are masked only if they quote a value', () => {
    for (const { error } of SENTENCES)
      if (!/password=|expanding env|variable: =/.test(error)) assert.equal(explain({ error }).task.error, error)
  })

  test('keep their cause if a password comes right before it', () => {
    for (const start of ['/bin/redis-server --requirepass ', '/bin/mysqldump -p', '/bin/curl -u app:']) {
      const error = `${RUNC}exec: "${start}hunter2": stat ${start}hunter2: no such file or directory: unknown`
      const { task, cause } = explain({ error })
      assert.equal(task.error, error.replaceAll('hunter2', '•••'))
      assert.equal(cause, `The command ${start}••• is not in the container`)
    }
  })

  test('cover each row of the table', () => {
    const rows = STEPS.flatMap(({ errors, details = [] }) => [...errors, ...details])
    const unused = rows.filter(
      ({ sentence }) => ![...SENTENCES, { error: '' }].some(({ error }) => sentence.test(error)),
    )
    assert.deepEqual(unused, [])
  })
})

describe('the step decides', () => {
  const REFUSED = 'dial tcp 192.0.2.7:443: connect: connection refused'
  const CASES = [
    [`${START}failed to initialize logging driver: ${REFUSED}`, 'log driver', /collector/],
    [`Get "https://registry.example.com/v2/": ${REFUSED}`, 'pull', /registry/],
    [`${START}error while mounting volume '/v': Post "http://plugin/v2/x": ${REFUSED}`, 'mount', /^$/],
    [
      `${START}failed to initialize logging driver: Post "https://logs/v2/": x509: certificate has expired`,
      'log driver',
      /^$/,
    ],
    [`${RUNC}error mounting "/srv" to rootfs at "/srv": permission denied`, 'mount', /^$/],
    [`${START}failed to set up container networking: bind: too many open files`, 'network', /^$/],
    ['task: non-zero exit (1): Pool overlaps with other one on this address space', 'run', /^$/],
    [
      'Get "https://registry.example.com/v2/": lookup a.example on [::1]:53: read udp: connection refused',
      'pull',
      /resolve a.example/,
    ],
    ['Head "https://registry.example.com/v2/a/manifests/1": denied', 'pull', /refused w1/],
    ['error from registry: unauthorized', 'pull', /refused w1/],
    ['unauthorized: authentication required', 'pull', /refused w1/],
    ['failed to register layer: write /a b/c.so: no space left on device', 'pull', /disk of w1/],
    ['error creating overlay mount to /var/lib/docker/overlay2/a/merged: no space left on device', null, /^$/],
    [`${START}mkdir /run/containerd/a: no space left on device`, null, /^$/],
    ['failed to populate volume: write /var/lib/docker/volumes/nfs/_data/a: no space left on device', 'mount', /^$/],
    [`${START}failed to initialize logging driver: Get "http://creds/": ${REFUSED}`, 'log driver', /^$/],
    [`${RUNC}caused "exec: \\"serve\\": executable file not found in $PATH"`, 'start', /command serve is not/],
    [REFUSED, null, /^$/],
    ['some text that no engine had before, about a network, a volume and a registry timeout', null, /^$/],
  ] as const
  for (const [error, step, cause] of CASES) {
    test(error, () => {
      assert.equal(explain({ error }).step, step)
      assert.match(explain({ error }).cause, cause)
    })
  }

  test('an unknown error of a container that never ran sends you to the log of the engine', () => {
    assert.match(explain({ error: `${START}something new` }).fixes, /^On w1, read the log of the engine: journalctl/)
    assert.equal(explain({ error: 'task: non-zero exit (1)' }).fixes, '')
  })
})

describe('a fact wins over a word', () => {
  const missing = { error: 'No such image: shop/api:2' }

  test('a task with a container has its image', () => {
    assert.equal(explain({ error: `${START}pull access denied for shop/api` }).cause, '')
  })

  test('an image that runs elsewhere has no wrong tag', () => {
    const { cause, fixes } = explain({ ...missing, running: [{ node: 'm1' }] })
    assert.match(cause, /It runs on m1, so usually it was never pushed/)
    assert.doesNotMatch(`${cause} ${fixes}`, /\btag\b/)
  })

  test('a repository that is in use has no wrong name', () => {
    const running = [{ node: 'm1', image: 'shop/api:1' }]
    assert.match(explain({ ...missing, running }).cause, /Usually the tag is wrong/)
    assert.match(explain({ ...missing, running }).fixes, /Correct the tag/)
    assert.match(explain({ ...missing, running: [{ node: 'm1', image: 'shop/old:1' }] }).cause, /name or tag is wrong/)
    const refused = { error: 'pull access denied for shop/api', image: 'shop/api:2' }
    assert.doesNotMatch(explain({ ...refused, running }).cause, /name is wrong/)
  })

  test('an image whose update has completed has no wrong tag, even if a task still runs the old one', () => {
    const running = [{ node: 'm1', image: 'shop/api:1' }]
    const { cause, fixes } = explain({ ...missing, running, service: { update: { State: 'completed' } } })
    assert.match(cause, /It has run before/)
    assert.match(fixes, /docker login/)
    assert.doesNotMatch(fixes, /Correct the tag/)
  })

  test('a command that runs elsewhere is not wrong', () => {
    const error = `${RUNC}exec: "/entry.sh": permission denied: unknown`
    const { cause, fixes } = explain({ error, running: [{ node: 'm1' }] })
    assert.match(cause, /runs on m1, so w1 has another build or other mounted files$/)
    assert.match(fixes, /^On w1, pull the image again/)
    for (const running of [[{ node: 'm1', image: 'shop/api:0' }], [{ node: 'w1' }, { node: 'm1' }]])
      assert.equal(explain({ error, running }).cause, "/entry.sh can't be executed by the user of the container")
  })

  test('tasks with another spec say nothing about the present version', () => {
    const error = `${RUNC}exec: "sevre": executable file not found`
    assert.match(explain({ error, running: [{ node: 'm1' }] }).cause, /The same version runs on m1/)
    const running = [{ node: 'm1', reservations: { MemoryBytes: 2 ** 20 } }]
    assert.equal(explain({ error, running }).cause, 'The command sevre is not in the container')
  })

  test('a limit that the service has changed since is not set again', () => {
    const limits = { MemoryBytes: 2 ** 28, NanoCPUs: 4e9 }
    const serviceLimits = { MemoryBytes: 2 ** 31, NanoCPUs: 1e9 }
    for (const error of ['task: non-zero exit (137)', 'Range of CPUs is from 0.01 to 2.00, as there are only 2 CPUs'])
      assert.doesNotMatch(explain({ error, limits, serviceLimits }).fixes, /--limit/)
  })

  test('a node without memory cgroups does not kill a task at its limit', () => {
    const causeOn = (node: string) => {
      const reading = readingWithFailure({ error: 'task: non-zero exit (137)', node, limits: { MemoryBytes: 2 ** 28 } })
      const cluster = clusterOf({ ...reading, info: apiInfo({ MemoryLimit: false }) })
      return explainError(
        cluster.snapshot.tasks.find(({ error }) => error !== ''),
        cluster,
      ).cause
    }
    assert.match(causeOn('m1'), /^Memory cgroups are off/)
    assert.match(causeOn('w1'), /its memory limit/)
  })

  test('a CPU limit that fits is not too high', () => {
    const error = 'Range of CPUs is from 0.01 to 2.00, as there are only 2 CPUs available'
    assert.equal(explain({ error, limits: { NanoCPUs: 2e9 } }).cause, '')
    assert.equal(explain({ error, limits: { NanoCPUs: 2.01e9 } }).fixes, 'Lower the limit: --limit-cpu 2')
  })

  test('only a task with a memory limit can exceed it', () => {
    const error = 'task: non-zero exit (137)'
    assert.match(explain({ error }).cause, /^It has no memory limit/)
    assert.doesNotMatch(explain({ error }).fixes, /--limit-memory/)
    assert.equal(explain({ error: `${RUNC}container init was OOM-killed` }).cause, '')
  })

  test('a memory limit is doubled only if the node keeps a tenth for itself', () => {
    const fixesAt = (MemoryBytes: number) =>
      explain({ error: 'task: non-zero exit (137)', limits: { MemoryBytes } }).fixes
    assert.match(fixesAt(1843 * 2 ** 20), /^Raise the limit: --limit-memory 3686M\n/)
    assert.match(fixesAt(1844 * 2 ** 20), /^Make the program use less memory, .* w1 has 4 GiB/)
  })

  test('a task without a reservation was not evicted for lack of resources', () => {
    const { cause } = explain({ error: 'assigned node no longer meets constraints' })
    assert.equal(cause, 'w1 no longer met the constraints of the service')
  })

  const overlay = {
    Id: 'n1',
    Name: 'back',
    Scope: 'swarm',
    Driver: 'overlay',
    IPAM: { Config: [{ Subnet: '10.0.4.0/24' }] },
  }
  const service = { networks: ['n1'] }

  test('a network with free addresses is not full', () => {
    const causeWith = (Status?: object) =>
      explain({ error: 'node is missing network attachments, ip addresses may be exhausted', service }, [
        { ...overlay, Status },
      ]).cause
    const free = (DynamicIPsAvailable: number) => ({ IPAM: { Subnets: { '10.0.4.0/24': { DynamicIPsAvailable } } } })
    assert.equal(causeWith(free(1)), '')
    assert.match(causeWith(free(0)), /Usually the network is full/)
    assert.match(causeWith(), /Usually the network is full/)
  })

  test("the local networks of one engine say nothing about another node's", () => {
    const local = (Subnet: string) => ({ Id: Subnet, Name: 'lan', Scope: 'local', IPAM: { Config: [{ Subnet }] } })
    const causeOn = (node: string, subnet: string) =>
      explain({ error: 'Pool overlaps with other one on this address space', node, service }, [overlay, local(subnet)])
        .cause
    assert.equal(causeOn('m1', '10.0.0.0/16'), 'The subnet 10.0.4.0/24 of back overlaps the local network lan on m1')
    assert.equal(causeOn('m1', '10.0.5.0/24'), 'The subnet 10.0.4.0/24 of back overlaps another network on m1')
    assert.equal(causeOn('w1', '10.0.0.0/16'), 'The subnet 10.0.4.0/24 of back overlaps another network on w1')
  })
})

test('words of an error are quoted in commands', () => {
  const { fixes } = explain({ error: `${START}error while creating mount source path '/a; reboot $(id)': file exists` })
  assert.equal(fixes, "On w1, check the file system: findmnt --target '/a; reboot $(id)'")
})

test('the password of a share is masked in the error of its mount', () => {
  const errorWith = (options: string) =>
    explain({ error: `failed to mount local volume: mount //nas/a:/v, data: ${options}: permission denied` }).task.error
  assert.match(errorWith('user=app,password=a: b,,c,vers=3.0'), /,password=•••,vers=3.0: permission denied$/)
  assert.match(errorWith('pass=hunter2'), / pass=•••: permission denied$/)
})

describe('an unhealthy container', () => {
  const error = 'task: non-zero exit (137): dockerexec: unhealthy container'
  const healthCheck = { Test: ['CMD', 'check'], Interval: 5e9, Timeout: 3e9, StartPeriod: 5e9, Retries: 3 }
  const NEVER = 'It never became healthy in the 20 s that its health check allows'
  const UNTIMED = 'It never became healthy in the time that its health check allows'
  const CASES = [
    ['that was still starting', { message: 'starting', healthCheck }, NEVER, '1m'],
    [
      'that had run',
      { message: 'started', healthCheck },
      'Its health check failed, so the engine stopped it',
      undefined,
    ],
    ['with the check of its image', { message: 'starting' }, UNTIMED, '5m'],
    ['whose image may set the interval', { message: 'starting', healthCheck: { Retries: 3 } }, UNTIMED, '5m'],
    ['whose image may set the retries', { message: 'starting', healthCheck: { Interval: 5e9 } }, UNTIMED, '1m'],
    ['with a long start period', { message: 'starting', healthCheck: { StartPeriod: 600e9 } }, UNTIMED, '35m'],
    [
      'whose service already has a longer start period',
      { message: 'starting', healthCheck, serviceHealthCheck: { ...healthCheck, StartPeriod: 120e9 } },
      NEVER,
      undefined,
    ],
  ] as const
  for (const [name, fields, expected, period] of CASES) {
    test(name, () => {
      const { cause, fixes } = explain({ error, ...fields })
      assert.deepEqual([cause, /--health-start-period (\S+)/.exec(fixes)?.[1]], [expected, period])
      assert.match(fixes, /docker inspect/)
    })
  }
})

describe('an image that may have been built on its node', () => {
  const BUILD = 'If the image was built on w1, build or deploy it again: '
  const updated = { constraints: ['node.role==worker'], update: { State: 'completed' } }
  for (const error of ['No such image: blog:3', 'pull access denied for blog']) {
    test(`${error}: the build comes first only if the image has run there`, () => {
      const listFixes = fields => explain({ error, image: 'blog:3', ...fields }).fixes.split('\n')
      assert.equal(listFixes({}).at(-1), BUILD)
      assert.equal(listFixes({ service: updated })[0], BUILD)
      assert.equal(listFixes({ service: { ...updated, constraints: [] } }).at(-1), BUILD)
      assert.ok(!listFixes({ image: 'blog:3@sha256:12', service: updated }).includes(BUILD))
    })
  }

  test('an earlier task shows that the node had it', () => {
    const reading = readingWithFailure({ error: 'No such image: blog:3' })
    const causeAfter = image => {
      const old = apiTask({ service: 'api', slot: 1, node: 'w1', image, state: 'shutdown', createdAgoMs: 3_600_000 })
      const cluster = clusterOf({ ...reading, tasks: [...reading.tasks, old] })
      return explainError(
        cluster.snapshot.tasks.find(({ error }) => error !== ''),
        cluster,
      ).cause
    }
    assert.match(causeAfter('blog:3'), /^w1 no longer has the image/)
    assert.match(causeAfter('blog:2'), /^w1 could not pull the image/)
  })
})

test('status names a network of which a node has an old copy', () => {
  const networks = readNetworkList([{ Id: 'k2v7x0q9', Name: 'public', Driver: 'bridge', Scope: 'swarm' }])
  const { advice } = judgeCluster(clusterOf(readingWithFailure({ error: 'network k2v7x0q9 exists' })), { networks })
  const { why, helps } = advice.find(({ kind }) => kind === 'crash-loop')
  assert.match(why, /w1 has an old copy of the network public,/)
  assert.match(helps[0], /overlay network with a new name/)
})
