import assert from 'node:assert/strict'
import { test } from 'node:test'
import { HOUR_MS } from '../../../../source/basics/time-units.ts'
import { defaultDocumentOptions } from '../../../../source/dashboard/screens/inspect/document.ts'
import { withSwarm, withUi } from '../../../../source/dashboard/state/change-state.ts'
import { type DocumentOptions, screenKey, type View } from '../../../../source/dashboard/state/screen.ts'
import type { SwarmState } from '../../../../source/dashboard/state/state.ts'
import { newTrustRoot } from '../../../../source/simulator/state/root-certificate.ts'
import type { ObjectKind, Ref, ResourceRef } from '../../../../source/swarm/api/references.ts'
import type { EngineProblem } from '../../../../source/swarm/connection/engine-problem.ts'
import { apiService, apiTask, NOW, serviceIdOf, timeAgo } from '../../../helpers/builders/api.ts'
import { wellReading } from '../../../helpers/builders/cluster.ts'
import { resourcesWith } from '../../../helpers/builders/resource.ts'
import { stateOf } from '../../../helpers/builders/state.ts'
import { createFrameCheck, expectFrame } from '../../../helpers/rendering/expect-frame.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'

process.env.TZ = 'UTC'

const SIZES = [
  [80, 24],
  [120, 36],
  [200, 50],
] as const

type StateFields = Parameters<typeof stateOf>[0]

const expectAtSize = createFrameCheck({
  both: ['volumes', 'configs', 'swarm', 'inspect-service'],
  wide: ['networks', 'secrets', 'swarm-bare', 'swarm-expiring'],
})

function testFrames(name: string, fields: StateFields, options: Parameters<typeof frameOf>[1] = {}): void {
  for (const [columns, rows] of SIZES) {
    test(`${name} at ${columns}x${rows}`, () => {
      expectAtSize(name, stateOf({ columns, rows, reading, ...fields }), options)
    })
  }
}

const HOSTILE = '\u001b[31mred\u001b[0m\u202e\u0007\n节点'
const LONG = 'a-name-that-goes-on-and-on-'.repeat(8)

/** Services that use secrets, configs, volumes and networks. */
const reading = {
  ...wellReading,
  services: ['api', 'web', 'worker', 'cron', 'サービス'].map(name => ({
    ...apiService({ name, status: [1, 1] }),
    Spec: {
      Name: name,
      TaskTemplate: {
        ContainerSpec: {
          Secrets: [{ SecretID: 'secret-db', SecretName: 'db-password', File: { Name: 'db' } }],
          ...(name === 'web' && { Configs: [{ ConfigID: 'config-nginx', ConfigName: 'nginx', File: { Name: 'n' } }] }),
          ...(name === 'api' && { Mounts: [{ Type: 'volume', Source: 'data', Target: '/data' }] }),
        },
        Networks: [{ Target: 'network-shop' }],
      },
    },
  })),
  tasks: [apiTask({ service: 'api', slot: 1, node: 'm1' }), apiTask({ service: 'web', slot: 1, node: 'w1' })],
}

const stack = { 'com.docker.stack.namespace': 'shop' }
const network = (fields: object) => ({
  Driver: 'overlay',
  Scope: 'swarm',
  Labels: null,
  IPAM: { Config: null },
  ...fields,
})
const subnets = (...names: readonly string[]) => ({ IPAM: { Config: names.map(Subnet => ({ Subnet })) } })
const reportFree = (free: Readonly<Record<string, number>>) => ({
  Status: {
    IPAM: {
      Subnets: Object.fromEntries(
        Object.entries(free).map(([subnet, DynamicIPsAvailable]) => [subnet, { DynamicIPsAvailable }]),
      ),
    },
  },
})
const networks = [
  network({ Id: 'ingress', Name: 'ingress', Ingress: true, ...subnets('10.0.0.0/24') }),
  network({
    Id: 'network-shop',
    Name: 'shop_default',
    Attachable: true,
    Labels: stack,
    ...subnets('10.0.1.0/24', 'fd00::/64'),
  }),
  network({ Id: 'network-db', Name: 'shop_db', Internal: true, Labels: stack, ...subnets('10.0.2.0/24') }),
  network({ Id: 'full', Name: 'tiny', ...subnets('10.0.3.0/30'), ...reportFree({ '10.0.3.0/30': 0 }) }),
  network({ Id: 'nearly-full', Name: 'small', ...subnets('10.0.4.0/28'), ...reportFree({ '10.0.4.0/28': 2 }) }),
  network({ Id: 'none', Name: 'none', Driver: 'null', Scope: 'local' }),
  network({ Id: 'hostile', Name: HOSTILE, Driver: HOSTILE, Labels: { [HOSTILE]: HOSTILE } }),
  network({ Id: 'long', Name: LONG }),
  { Name: 'without an ID' },
  'no network at all',
]
const volumes = {
  Volumes: [
    {
      Name: 'data',
      Driver: 'local',
      Scope: 'local',
      Mountpoint: '/var/lib/docker/volumes/data/_data',
      CreatedAt: timeAgo(3 * HOUR_MS),
    },
    { Name: 'e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855', Driver: 'local', Labels: { keep: '' } },
    { Name: HOSTILE, Driver: 'nfs', Scope: 'global', Mountpoint: HOSTILE },
  ],
}
const secret = (ID: string, Name: string, fields: object = {}) => ({
  ID,
  CreatedAt: timeAgo(50 * HOUR_MS),
  UpdatedAt: timeAgo(HOUR_MS),
  Spec: { Name, Labels: {}, ...fields },
})
const secrets = [
  secret('secret-db', 'db-password', { Labels: stack }),
  secret('secret-vault', 'tls-key', { Driver: { Name: 'vault' } }),
  secret('secret-hostile', HOSTILE),
  secret('secret-long', LONG),
]
const configs = [
  secret('config-nginx', 'nginx', { Data: 'bGlzdGVuIDgwOw==' }),
  secret('config-2', '配置', { Labels: stack }),
]
const swarm = {
  ID: 'jv3k8zbg0c1d2e3f4g5h6i7j8',
  CreatedAt: timeAgo(24 * 40 * HOUR_MS),
  UpdatedAt: timeAgo(HOUR_MS),
  Spec: {
    Name: 'default',
    Labels: { site: 'eu', [HOSTILE]: 'x' },
    Orchestration: { TaskHistoryRetentionLimit: 5 },
    Raft: {
      SnapshotInterval: 10000,
      KeepOldSnapshots: 0,
      LogEntriesForSlowFollowers: 500,
      ElectionTick: 10,
      HeartbeatTick: 1,
    },
    Dispatcher: { HeartbeatPeriod: 5e9 },
    CAConfig: { NodeCertExpiry: 7_776_000e9, ExternalCAs: [{ Protocol: 'cfssl', URL: 'https://ca.example.com' }] },
    EncryptionConfig: { AutoLockManagers: true },
  },
  TLSInfo: { TrustRoot: newTrustRoot('frames', NOW).certificate },
  RootRotationInProgress: true,
  DefaultAddrPool: ['10.10.0.0/16', '10.20.0.0/16'],
  SubnetSize: 26,
  DataPathPort: 4789,
  JoinTokens: {
    Worker: 'SWMTKN-1-0v21j5n741w8e7wxd6aj25d8lzalel63vvff0c2mbwalj2q4u0-audr65u8q0a1b2c3d4e5f6g7h',
    Manager: 'SWMTKN-1-0v21j5n741w8e7wxd6aj25d8lzalel63vvff0c2mbwalj2q4u0-oejrgniv30a1b2c3d4e5f6g7h',
  },
}

const NO_LEADER: EngineProblem = { kind: 'no-leader', how: 'timeout', detail: 'context deadline exceeded' }

/** Tests a list that is full, empty, loading, failed and out of date. */
function testListFrames(
  kind: 'networks' | 'volumes' | 'secrets' | 'configs',
  value: unknown,
  emptyValue: unknown,
): void {
  const view: Partial<View> = { screen: { kind }, focus: kind }
  testFrames(kind, { view, change: resourcesWith({ kind }, { value }) })
  for (const [name, resource, text] of [
    ['none', { value: emptyValue }, new RegExp(`No ${kind} .*(: docker | :)${kind.slice(0, -1)} create`)],
    ['loading', {}, /Loading…/],
    ['failed', { problem: NO_LEADER }, /No data.*Loading failed: The swarm had no leader/s],
    ['old', { value, readAgoMs: 42_000, problem: NO_LEADER }, /data is 42 s old.*Loading failed/s],
  ] as const) {
    const fields = { view, change: resourcesWith({ kind }, resource) }
    // The four lists draw these states alike.
    if (kind === 'networks') testFrames(`${kind}-${name}`, fields)
    test(`the list of ${kind} explains the state "${name}"`, () => {
      for (const [columns, rows] of SIZES) assert.match(frameOf(stateOf({ columns, rows, reading, ...fields })), text)
    })
  }
}

testListFrames('networks', networks, [])
testListFrames('volumes', volumes, { Volumes: null, Warnings: null })
testListFrames('secrets', secrets, [])
testListFrames('configs', configs, [])

const swarmView: Partial<View> = { screen: { kind: 'swarm' }, focus: 'swarm-facts' }
const revealedOn = (screen: View['screen'], fields: Pick<SwarmState, 'resources'>) => {
  const { navigation } = stateOf({ view: { screen } }).ui
  return { ...fields, navigation: { ...navigation, revealedScreen: screenKey(screen) } }
}
const swarmWith = (value: unknown, fields: object = {}) => resourcesWith({ kind: 'swarm' }, { value, ...fields })
testFrames('swarm', { view: swarmView, change: swarmWith(swarm) })
testFrames('swarm-loading', { view: swarmView, change: swarmWith(null) })
testFrames('swarm-old', { view: swarmView, change: swarmWith(swarm, { readAgoMs: 42_000, problem: NO_LEADER }) })
testFrames('swarm-bare', {
  view: swarmView,
  change: swarmWith({
    ID: 'bare',
    TLSInfo: { TrustRoot: '-----BEGIN CERTIFICATE-----\nU0FO\n-----END CERTIFICATE-----\n' },
  }),
})
testFrames('swarm-expiring', {
  view: swarmView,
  change: swarmWith({ ...swarm, TLSInfo: { TrustRoot: newTrustRoot('old', NOW - 7290 * 24 * HOUR_MS).certificate } }),
})
test('swarm-tokens at 80x24', () => {
  const shown = stateOf({ columns: 80, rows: 24, reading, view: swarmView, change: swarmWith(swarm) })
  const change = revealedOn({ kind: 'swarm' }, swarmWith(swarm))
  const [view] = shown.ui.navigation.stack
  const stack = [{ ...swarmView, ...view, selection: { 'swarm-facts': 'hint' } } as View]
  const selected = withSwarm(withUi(shown, { navigation: { ...change.navigation, stack } }), {
    resources: change.resources,
  })
  expectFrame('swarm-tokens.80x24', selected)
})

const api: Ref<'service'> = { kind: 'service', id: serviceIdOf('api') }
const apiObject = {
  ID: serviceIdOf('api'),
  Version: { Index: 21 },
  CreatedAt: timeAgo(12 * HOUR_MS),
  Spec: {
    Name: 'api',
    Labels: { 'com.docker.stack.namespace': 'shop', 'traefik.password': 'hunter2', [HOSTILE]: HOSTILE },
    TaskTemplate: {
      ContainerSpec: {
        Image: `registry.example.com/${LONG}/api:1.9@sha256:0123456789abcdef`,
        Args: ['--listen', '0.0.0.0:80', "it's", ''],
        Env: ['PORT=80', 'PASSWORD=hunter2', 'FROM_ENGINE'],
        Mounts: [{ Type: 'volume', Source: 'data', Target: '/data' }, { Type: 'tmpfs' }],
      },
      Resources: { Limits: {}, Reservations: { NanoCPUs: 5e8 } },
      RestartPolicy: null,
    },
    Mode: { Replicated: { Replicas: 3 } },
  },
  PreviousSpec: { Name: 'api', Labels: {} },
  Note: 'one\n\ttwo 节点\nthree\n',
}

function inspectFields(
  ref: Ref<ObjectKind>,
  fields: Parameters<typeof resourcesWith>[1],
  look: Partial<DocumentOptions> = {},
): StateFields {
  const screen = { kind: 'inspect', ref } as const
  return {
    view: { screen, focus: 'inspect', documentOptions: { ...defaultDocumentOptions(ref.kind), ...look } },
    change: resourcesWith(ref satisfies ResourceRef, fields),
  }
}

testFrames('inspect-service', inspectFields(api, { value: apiObject }))
testFrames(
  'inspect-json',
  inspectFields(api, { value: apiObject }, { format: 'json', foldedPaths: ['/Spec/TaskTemplate'] }),
)
testFrames('inspect-search', inspectFields(api, { value: apiObject }, { search: 'api' }))
testFrames('inspect-shifted', inspectFields(api, { value: apiObject }, { hiddenColumns: 48 }))
testFrames('inspect-loading', inspectFields(api, {}))
testFrames(
  'inspect-gone',
  inspectFields(api, {
    value: apiObject,
    readAgoMs: 20_000,
    problem: { kind: 'http', status: 404, message: 'service api not found' },
  }),
)
testFrames('inspect-no-object', inspectFields(api, { value: 'no object' }))
testFrames('inspect-secret', inspectFields({ kind: 'secret', id: 'secret-db' }, { value: secrets[0] }))
testFrames('inspect-config', inspectFields({ kind: 'config', id: 'config-nginx' }, { value: configs[0] }))
testFrames('inspect-ascii', inspectFields(api, { value: apiObject }, { search: 'api' }), { isAscii: true })

test('inspect-changed at 120x36', () => {
  const fields = inspectFields(api, { value: apiObject })
  const before = { ...apiObject, Version: { Index: 20 }, PreviousSpec: { Name: 'api' } }
  const inspectBaseline = {
    screenKey: screenKey({ kind: 'inspect', ref: api }),
    openedAt: NOW - 60_000,
    value: before,
  }
  expectFrame('inspect-changed.120x36', stateOf({ reading, ...fields, change: { ...fields?.change, inspectBaseline } }))
})

test('inspect-revealed at 120x36', () => {
  const fields = inspectFields(api, { value: apiObject })
  const state = stateOf({ reading, ...fields })
  const revealedScreen = screenKey({ kind: 'inspect', ref: api })
  expectFrame('inspect-revealed.120x36', withUi(state, { navigation: { ...state.ui.navigation, revealedScreen } }))
})
