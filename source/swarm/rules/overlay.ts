import { compareNaturally } from '../../basics/text.ts'

/** The nodes exchange their tables of the overlay networks on this port, with TCP and UDP. */
export const GOSSIP_PORT = 7946
/** The UDP port for the packets of the tasks, unless `docker swarm init` has set another one. */
export const DEFAULT_DATA_PATH_PORT = 4789

export const MTU_OPTION = 'com.docker.network.driver.mtu'
const DEFAULT_MTU = 1500

/** The options that decide which packets travel between the nodes. `mtu`: the size of the largest one. */
export type Transport = { readonly mtu: number; readonly isEncrypted: boolean }

/**
 * `encrypted` without a value means yes. The MTU of the node's own interface has no effect.
 * Source: moby/moby libnetwork/drivers/overlay/ov_network.go (CreateNetwork)
 */
export function readTransport({ encrypted, [MTU_OPTION]: mtu = '' }: Readonly<Record<string, string>>): Transport {
  return {
    mtu: (/^\d{1,5}$/.test(mtu) && Number(mtu)) || DEFAULT_MTU,
    isEncrypted: encrypted !== undefined && !/^(?:0|f|false)$/i.test(encrypted),
  }
}

/** The bytes that VXLAN and ESP add to a packet. Source: moby/moby libnetwork/drivers/overlay/encryption.go (maxMTU) */
export const countOverheadBytes = ({ isEncrypted }: Transport): number => 50 + (isEncrypted ? 26 : 0)

/**
 * These releases number their IPsec keys differently, so they exchange encrypted packets only with each other.
 * Source: moby/moby#51798, and the release notes of 29.2.1
 */
export function hasDeviantEncryption(version: string): boolean {
  const [release = ''] = RELEASE.exec(version) ?? []
  return (
    ['25.0.13', '25.0.14', '28.2.2'].includes(release) ||
    (release.startsWith('29.') && compareNaturally(release, '29.2.1') < 0)
  )
}

/** False for a build from source, whose behaviour is unknown. */
export const isEncryptionIncompatible = (one: string, other: string): boolean =>
  RELEASE.test(one) && RELEASE.test(other) && hasDeviantEncryption(one) !== hasDeviantEncryption(other)

/**
 * Whether the engine publishes no ingress port of a service if another program holds one of them.
 * Source: moby/moby daemon/libnetwork/service_linux.go (addIngressPorts)
 */
export const needsAllIngressPorts = (version: string): boolean =>
  RELEASE.test(version) && compareNaturally(version, '29.8') >= 0

const RELEASE = /^[1-9]\d*\.\d+\.\d+/
