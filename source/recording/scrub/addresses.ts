import { isIPv4, isIPv6 } from 'node:net'
import { Address6 } from 'ip-address'
import { countAddressesIn, formatIpv4Address, parseIpv4Address } from '../../swarm/rules/subnets.ts'
import { createNumberedNames } from './numbered.ts'

/** Replaces an IP address, also with a port or a prefix length. Returns `''` for any other text. */
export type ReplaceAddress = (text: string) => string

/** Addresses that reveal nothing. They are kept. */
const GENERIC_ADDRESSES: ReadonlySet<string> = new Set(['0.0.0.0', '127.0.0.1', '::', '::1', '0.0.0.0/0', '::/0'])

/**
 * Replaces IPv4 addresses so that addresses in one network are in one network afterwards, and others are not. This is
 * true for prefixes from /16 to /24. So the same nodes still meet a constraint on a network.
 *
 * The first 16 bits become a number in order of appearance. Each of the next eight bits is kept or flipped, depending
 * only on the bits before it. The last eight bits become the number of the host in its network.
 *
 * The new addresses are private or reserved. IPv6 addresses become addresses for documentation.
 */
export function createAddressReplacer(): ReplaceAddress {
  const blocks = createNumberedNames(number => `${number - 1}`)
  const bitFlips = new Map<string, number>()
  const hosts = new Map<string, Map<string, number>>()
  const prefixes = createNumberedNames(number => (number - 1).toString(16))

  return text => {
    if (GENERIC_ADDRESSES.has(text)) return text
    const [, bracketed, plain = '', rest = ''] = /^(?:\[([^\]]*)\]|([^/[\]]*?))(:\d{1,5}|\/\d{1,3})?$/.exec(text) ?? []
    const address = bracketed ?? plain
    if (isIPv6(text)) return replaceIpv6(text)
    if (isIPv4(address)) {
      const bits = rest.startsWith('/') ? Number(rest.slice(1)) : null
      if (bits !== null && bits > 32) return ''
      return `${bits === null ? replaceIpv4(address) : replaceCidr(address, bits)}${rest}`
    }
    if (!isIPv6(address)) return ''
    const replaced = GENERIC_ADDRESSES.has(address) ? address : replaceIpv6(address)
    return `${bracketed === undefined ? replaced : `[${replaced}]`}${rest}`
  }

  function replaceIpv4(address: string): string {
    if (GENERIC_ADDRESSES.has(address)) return address
    const octets = address.split('.').map(Number)
    const [first, second, third] = replaceNetwork(octets)
    return [first, second, third, numberHost(octets.slice(0, 3).join('.'), address) % 256].join('.')
  }

  /** Replaces an address with a prefix length. It is a network if all its host bits are 0. */
  function replaceCidr(address: string, bits: number): string {
    const value = parseIpv4Address(address) ?? 0
    const size = countAddressesIn({ bits })
    const isNetwork = value % size === 0 && bits < 32
    if (!isNetwork && bits <= 24) return replaceIpv4(address)
    if (!isNetwork) return replaceSmallNetwork(value - (value % size), bits, address)
    if (bits > 24) return replaceSmallNetwork(value, bits, null)
    const octets = address.split('.').map(Number)
    const replaced = replaceNetwork(octets).reduce((sum, octet) => sum * 256 + octet, 0) * 256
    return formatIpv4Address(replaced - (replaced % size))
  }

  /** Networks smaller than /24 each get a /16 network, because hosts are numbered in networks of /24. */
  function replaceSmallNetwork(base: number, bits: number, address: string | null): string {
    const network = `${base}/${bits}`
    const [first, second] = replaceBlock(network)
    if (address === null || bits === 32) return [first, second, 0, bits === 32 ? 1 : 0].join('.')
    return [first, second, 0, numberHost(network, address)].join('.')
  }

  function replaceNetwork([first = 0, second = 0, third = 0]: readonly number[]): readonly [number, number, number] {
    const block = `${first}.${second}`
    let replaced = 0
    for (let bit = 7; bit >= 0; bit--) {
      const prefix = `${block}.${third >> (bit + 1)}/${bit}`
      const value = (third >> bit) & 1
      const flip = bitFlips.getOrInsert(prefix, value)
      replaced |= (value ^ flip) << bit
    }
    return [...replaceBlock(block), replaced]
  }

  /** The first 256 blocks are in 10.0.0.0/8, all others in the reserved network 240.0.0.0/4. */
  function replaceBlock(block: string): readonly [number, number] {
    const number = Number(blocks.replace(block))
    return number < 256 ? [10, number] : [240 + (Math.floor(number / 256) % 15), number % 256]
  }

  function numberHost(network: string, address: string): number {
    const hostsInNetwork = hosts.getOrInsert(network, new Map())
    return hostsInNetwork.getOrInsert(address, hostsInNetwork.size + 1)
  }

  function replaceIpv6(address: string): string {
    const groups = new Address6(address).parsedAddress.map(group => Number.parseInt(group, 16))
    const prefix = groups.slice(0, 4).join(':')
    const isNetwork = groups.slice(4).every(group => group === 0)
    const host = isNetwork ? '' : numberHost(prefix, groups.join(':')).toString(16)
    return `2001:db8:0:${prefixes.replace(prefix)}::${host}`
  }
}
