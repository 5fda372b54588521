import assert from 'node:assert/strict'
import { test } from 'node:test'
import { judgeCluster } from '../../../source/operations/remedies/judge-cluster.ts'
import { readNetworkList } from '../../../source/swarm/snapshot/network.ts'
import { apiManager } from '../../helpers/builders/api.ts'
import { clusterOf } from '../../helpers/builders/cluster.ts'

const network = (Name, Subnet, more = {}) => ({
  Id: Name,
  Name,
  Driver: 'overlay',
  Scope: 'swarm',
  IPAM: { Config: [{ Subnet }] },
  ...more,
})

function advise(networks, versions = ['28.5.2']) {
  const nodes = versions.map((EngineVersion, index) => {
    const node = apiManager(`m${index + 1}`)
    return {
      ...node,
      Status: { State: 'ready', Addr: `10.0.0.${index + 1}` },
      Description: { ...node.Description, Engine: { EngineVersion } },
    }
  })
  const { advice } = judgeCluster(clusterOf({ nodes }), { networks: readNetworkList(networks) })
  return advice
    .filter(({ subjects }) => subjects[0].kind === 'network')
    .map(({ text }) => text)
    .join()
}

test("an overlay's subnet must not overlap a node or another network", () => {
  const bridge = network('docker_gwbridge', '172.18.0.0/16', { Driver: 'bridge', Scope: 'local' })
  for (const [networks, expected] of [
    [[network('a', '10.0.1.0/24'), network('b', '10.0.2.0/24'), network('c', 'fd00::/64'), bridge], ''],
    [[network('lan', '10.0.0.0/24', { Driver: 'macvlan' })], ''],
    [[network('ingress', '10.0.0.0/24')], 'Network ingress: 10.0.0.0/24 contains the address of m1'],
    [[network('a', '172.18.5.0/24'), bridge], 'Network a: 172.18.5.0/24 overlaps docker_gwbridge'],
    [[network('a', '10.1.0.0/16'), network('b', '10.1.2.0/24')], '2 networks have overlapping subnets'],
  ])
    assert.equal(advise(networks), expected)
})

test('an encrypted network is split if only some nodes have a release with other keys', () => {
  const encrypted = [network('vault', '10.0.1.0/24', { Options: { encrypted: '' } })]
  for (const versions of [
    '28.5.2 29.0.0',
    '29.2.0 29.2.1',
    '28.2.2 28.3.0',
    '25.0.13 20.10.24+dfsg1',
    '29.1.3 29.10.0',
  ])
    assert.equal(
      advise(encrypted, versions.split(' ')),
      'Encrypted network vault is split by Engine versions',
      versions,
    )
  for (const versions of ['28.5.2 29.2.1', '29.0.0 29.2.0', '28.2.2 29.1.3', '29.1.3 dev'])
    assert.equal(advise(encrypted, versions.split(' ')), '', versions)
  assert.equal(advise([network('plain', '10.0.1.0/24')], ['28.5.2', '29.1.3']), '')
})
