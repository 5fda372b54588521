import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import type { ImageBehaviour } from '../../../source/simulator/state/images.ts'
import { Onlookers } from '../../helpers/dashboard/onlookers.ts'
import { serviceSpec, simulatedSwarm } from '../../helpers/simulated-swarm.ts'

/** The same cause and the same remedies in `w` and in `status`, for tasks that fail on the simulator. */

function watch(context: TestContext, behaviour: Partial<ImageBehaviour>, template = {}): Onlookers {
  const swarm = simulatedSwarm({ managers: 1, workers: 0, images: { 'shop/api:2': behaviour } })
  const spec = serviceSpec('api', { image: 'shop/api:2' })
  swarm.create({ ...spec, TaskTemplate: { ...spec.TaskTemplate, ...template } })
  return new Onlookers(context, swarm).pass(40, 4)
}

const readWhy = (seen: Onlookers): string => seen.why().replaceAll('\n', ' ')

const RUNC =
  'failed to create task for container: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: error during container init: '

describe('a container that never ran', () => {
  const CASES: readonly (readonly [Partial<ImageBehaviour>, cause: string])[] = [
    [
      { startError: 'failed to initialize logging driver: dial tcp 127.0.0.1:24224: connect: connection refused' },
      "The log driver on node1 can't reach its collector at 127.0.0.1:24224",
    ],
    [
      { startError: `${RUNC}open sysctl net.ipv4.ip_unprivileged_port_start file: reopen fd 8: permission denied` },
      'Usually node1 is an LXC container',
    ],
    [{ startError: `${RUNC}exec: "/entry.sh": permission denied: unknown` }, "/entry.sh can't be executed"],
    [
      { prepareError: 'invalid pool request: Pool overlaps with other one on this address space' },
      'overlaps another network on node1',
    ],
    [
      { prepareError: 'failed to allocate gateway (10.0.7.1): Address already in use' },
      'node1 already uses the gateway address 10.0.7.1',
    ],
    [
      { prepareError: 'network sandbox join failed: error creating vxlan interface: file exists' },
      'node1 already has a VXLAN interface',
    ],
    [
      {
        startError:
          'failed to mount local volume: mount :/pages:/v, data: addr=192.0.2.40,timeo=100: connection refused',
      },
      "node1 can't reach the file server 192.0.2.40",
    ],
  ]
  for (const [behaviour, cause] of CASES) {
    test(`has the cause "${cause}", and no log or exit code`, context => {
      const seen = watch(context, behaviour)
      for (const text of [readWhy(seen), seen.status().text]) {
        assert.ok(text.includes(cause), text)
        assert.doesNotMatch(text, /registry|docker pull|its logs?\b|service logs|the logs|exit code|crashing/)
      }
    })
  }

  for (const behaviour of [{ prepareError: 'a new error: timeout' }, { startError: 'a new error: timeout' }]) {
    test(`is quoted without a cause if its ${Object.keys(behaviour)} is unknown`, context => {
      const seen = watch(context, behaviour)
      for (const text of [readWhy(seen), seen.status().text]) {
        assert.match(text, /a new error: timeout.*On node1, read the log of the engine/s)
        assert.doesNotMatch(text, / cause |usually|registry/i)
      }
    })
  }

  test('has its cause on the overview, or the end of an error that nothing explains', context => {
    const seen = watch(context, { startError: `${RUNC}exec: "/entry.sh": permission denied` })
    assert.match(seen.screen(), /✗ api .* can't start: \/entry.sh can't be executed by the user of the container/)
    assert.match(watch(context, { startError: `${RUNC}no luck` }).screen(), /✗ api .* can't start: no luck /)
  })

  test('has the same remedy if Swarm does not restart it', context => {
    const seen = watch(
      context,
      { startError: `${RUNC}exec: "/a": is a directory` },
      { RestartPolicy: { Condition: 'none' } },
    )
    for (const text of [readWhy(seen), seen.status().text]) {
      assert.match(text, /\/a can't be executed.*chmod \+x.*docker service update --force api/s)
      assert.doesNotMatch(text, /its logs/)
    }
  })
})

test('a task that is killed at its memory limit names the limit and the next step', context => {
  const seen = watch(context, { memoryBytes: 400 * 2 ** 20 }, { Resources: { Limits: { MemoryBytes: 2 ** 28 } } })
  for (const text of [readWhy(seen), seen.status().text])
    assert.match(text, /memory limit of 256 MiB.*docker service update --limit-memory 512M api/s)
})

describe('a program that starts too slowly for its health check', () => {
  const Healthcheck = { Test: ['CMD', 'check'], Interval: 2e9, Retries: 3 }
  const template = { ContainerSpec: { Image: 'shop/api:2', Healthcheck } }
  const healthyAfterMs = [30_000, 30_000] as const

  test('never became healthy, and needs a start period', context => {
    const seen = watch(context, { healthyAfterMs, stopCode: 143 }, template)
    for (const text of [readWhy(seen), seen.status().text])
      assert.match(text.replaceAll(/\s+/g, ' '), /never became healthy in the 6 s.*--health-start-period 1m api/)
  })

  test('gets the same advice without that cause if it exits with 0', context => {
    const seen = watch(context, { healthyAfterMs, stopCode: 0 }, template)
    for (const text of [readWhy(seen), seen.status().text]) {
      assert.match(text, /--health-start-period 1m api/)
      assert.doesNotMatch(text, /never became/)
    }
  })

  test('is not assumed for a task that was seen running', context => {
    const seen = watch(
      context,
      { unhealthy: { chance: 1, afterMs: [5000, 5000] }, healthyAfterMs: [0, 0], stopCode: 0 },
      template,
    )
    const why = readWhy(seen.pass(40, 4))
    assert.match(why, /why the health check fails/)
    assert.doesNotMatch(why, /start-period/)
  })
})

test('a service without a log is not told to read it', context => {
  const exit = { chance: 1, afterMs: [100, 100], code: 1 } as const
  assert.match(watch(context, { exit }).status().text, /Read its logs/)
  assert.doesNotMatch(watch(context, { exit }, { LogDriver: { Name: 'none' } }).status().text, /Read its logs/)
})

test('an update that a failure has paused has the cause, then one list of remedies', context => {
  const swarm = simulatedSwarm({ managers: 1, workers: 1, images: { 'redis:9': { isMissing: true } } })
  swarm.create(serviceSpec('api', { replicas: 2 }))
  const seen = new Onlookers(context, swarm).pass(10, 10)
  swarm.changeService('api', spec => ({ ...spec, TaskTemplate: { ContainerSpec: { Image: 'redis:9' } } }))
  const why = readWhy(seen.pass(40, 4))
  assert.equal(why.match(/ fix: /g)?.length, 1)
  assert.equal(why.match(/roll back/gi)?.length, 1)
  assert.match(why, / cause: .* fix: .*docker service rollback api.*Correct the tag/)
})

test('a start-first update that a failure has paused has a cause, although the old task runs', context => {
  const swarm = simulatedSwarm({ managers: 1, workers: 0, images: { 'redis:9': { isMissing: true } } })
  swarm.create(serviceSpec('api', { update: { Order: 'start-first' } }))
  const seen = new Onlookers(context, swarm).pass(10, 10)
  swarm.changeService('api', spec => ({ ...spec, TaskTemplate: { ContainerSpec: { Image: 'redis:9' } } }))
  assert.match(seen.pass(40, 4).screen('w'), /node1 could not pull the image.*fix .*rollback api.*docker pull redis:9/s)
})

test('a pending task has its remedies on the page that names what the nodes lack', context => {
  const why = readWhy(watch(context, {}, { LogDriver: { Name: 'loki' } }))
  assert.match(why, /lacks the log plugin loki.* fix: .*--log-driver json-file api/)
})
