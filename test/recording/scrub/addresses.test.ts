import assert from 'node:assert/strict'
import { BlockList, isIPv4, isIPv6 } from 'node:net'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { createAddressReplacer } from '../../../source/recording/scrub/addresses.ts'
import { seeded } from '../../helpers/properties.ts'

test('addresses are numbered in order, within their networks', () => {
  const replace = createAddressReplacer()
  const replacements = [
    ['192.168.7.30', '10.0.0.1'],
    ['192.168.7.31:2377', '10.0.0.2:2377'],
    ['192.168.7.30', '10.0.0.1'],
    ['192.168.7.0/24', '10.0.0.0/24'],
    ['192.168.7.9/24', '10.0.0.3/24'],
    ['203.0.113.77', '10.1.0.1'],
    ['0.0.0.0:2377', '0.0.0.0:2377'],
    ['127.0.0.1', '127.0.0.1'],
    ['10.0.0.0/8', '10.0.0.0/8'],
    ['fd00:1:2:3::5', '2001:db8:0:0::1'],
    ['[fd00:1:2:3::5]:2377', '[2001:db8:0:0::1]:2377'],
    ['fd00:1:2:3::/64', '2001:db8:0:0::/64'],
    ['::', '::'],
    ['', ''],
    ['node1', ''],
    ['300.1.1.1', ''],
    ['1.2.3.4/33', ''],
    ['1.2.3.4 x', ''],
  ]
  assert.deepEqual(
    replacements.map(([address = '']) => [address, replace(address)]),
    replacements,
  )
})

const octet = fc.integer({ min: 0, max: 255 })
const near = fc.tuple(
  fc.constantFrom(10, 172, 203),
  fc.constantFrom(0, 16, 17),
  octet,
  fc.integer({ min: 1, max: 254 }),
)
const address = near.map(octets => octets.join('.'))

test('replaced addresses are in the same networks as before, and different addresses stay different', async () => {
  await fc.assert(
    fc.property(
      fc.array(address, { minLength: 1, maxLength: 40 }),
      fc.array(fc.tuple(near, fc.integer({ min: 16, max: 24 })), { maxLength: 8 }),
      (addresses, networks) => {
        const replace = createAddressReplacer()
        const cidrs = networks.map(([octets, bits]) => `${baseOf(octets, bits)}/${bits}`)
        const before = new Map(addresses.map(text => [text, replace(text)]))
        const replaced = cidrs.map(replace)
        assert.equal(new Set(before.values()).size, before.size)
        for (const [own, other] of before) {
          assert.ok(isIPv4(other) && other.startsWith('10.'), other)
          for (const [index, cidr] of cidrs.entries()) {
            assert.equal(
              isInside(other, replaced[index] ?? ''),
              isInside(own, cidr),
              `${own} in ${cidr}: ${other} in ${replaced[index]}`,
            )
          }
        }
      },
    ),
    seeded(200),
  )
})

function baseOf(octets: readonly number[], bits: number): string {
  const value = octets.reduce((sum, part) => sum * 256 + part, 0)
  const base = value - (value % 2 ** (32 - bits))
  return [24, 16, 8, 0].map(shift => Math.floor(base / 2 ** shift) % 256).join('.')
}

function isInside(ip: string, cidr: string): boolean {
  const [network = '', bits] = cidr.split('/')
  const list = new BlockList()
  list.addSubnet(network, Number(bits), 'ipv4')
  return list.check(ip, 'ipv4')
}

test('thousands of networks stay different, in private and reserved addresses', () => {
  const replace = createAddressReplacer()
  const made = new Set<string>()
  for (let block = 0; block < 3_000; block++) made.add(replace(`${(block >> 8) + 1}.${block & 255}.3.4`))
  assert.equal(made.size, 3_000)
  for (const text of made) assert.match(text, /^(?:10|24\d|25[0-4])\./)
})

test('all 256 addresses of a network stay different and valid', () => {
  const replace = createAddressReplacer()
  const replaced = new Set(Array.from({ length: 256 }, (_, host) => replace(`192.168.7.${host}`)))
  assert.equal(replaced.size, 256)
  assert.ok([...replaced].every(isIPv4))
})

test('IPv6 addresses become addresses for documentation', async () => {
  await fc.assert(
    fc.property(fc.ipV6(), text => {
      const replaced = createAddressReplacer()(text)
      assert.ok(
        replaced === text ? ['::', '::1'].includes(text) : isIPv6(replaced) && replaced.startsWith('2001:db8:'),
        replaced,
      )
    }),
    seeded(),
  )
})
