import assert from 'node:assert/strict'
import { test } from 'node:test'
import { drawBelow, seedRandom } from '../../source/simulator/state/random.ts'
import { span } from '../../source/text/row.ts'
import { nodeDomain } from '../../source/text/short-names.ts'
import { createTypesetter } from '../../source/text/typesetter.ts'
import { apiNode } from '../helpers/builders/api.ts'
import { clusterOf } from '../helpers/builders/cluster.ts'
import { listSeeds } from '../helpers/properties.ts'

const DOMAIN = '.eu-central-1.compute.internal'

const CASES: readonly {
  readonly rule: string
  readonly names: readonly string[]
  readonly width: number
  readonly short: readonly string[]
  readonly nodeDomain?: string
}[] = [
  { rule: 'names that fit are not shortened', names: ['w1', 'w2'], width: 2, short: ['w1', 'w2'] },
  {
    rule: 'node names lose their common domain',
    names: [`ip-10-20-130-11${DOMAIN}`, `ip-10-20-130-12${DOMAIN}`],
    width: 15,
    nodeDomain: DOMAIN,
    short: ['ip-10-20-130-11', 'ip-10-20-130-12'],
  },
  {
    rule: 'node names lose their shared start if they do not fit without the domain',
    names: [`ip-10-20-130-11${DOMAIN}`, `ip-10-20-130-12${DOMAIN}`],
    width: 12,
    nodeDomain: DOMAIN,
    short: ['…20-130-11', '…20-130-12'],
  },
  {
    rule: 'names that differ only in the middle keep it',
    names: ['shop_payment-processor-a-canary-v1', 'shop_payment-processor-b-canary-v1'],
    width: 14,
    short: ['…r-a-canary-v1', '…r-b-canary-v1'],
  },
  {
    rule: 'names that differ in two places keep both',
    names: ['1', '2'].flatMap(one => ['1', '2'].map(other => `production-${one}-the-same-for-all-${other}-internal`)),
    width: 12,
    short: ['1-the-…all-1', '1-the-…all-2', '2-the-…all-1', '2-the-…all-2'],
  },
  {
    rule: 'names that would become equal are numbered',
    names: [
      'aXbbbbbbbbbbXbbbbbbbbbbXa',
      'aXbbbbbbbbbbYbbbbbbbbbbXa',
      'aYbbbbbbbbbbXbbbbbbbbbbYa',
      'aYbbbbbbbbbbYbbbbbbbbbbYa',
    ],
    width: 4,
    short: ['a…#1', 'a…#2', 'a…#3', 'a…#4'],
  },
]

for (const { rule, names, width, nodeDomain = '', short } of CASES) {
  test(`${rule}: ${names[0]} in ${width} cells`, () => {
    const result = names.map(createTypesetter('unicode', nodeDomain).shorten(names, width))
    assert.deepEqual(result, short)
    assert.equal(new Set(result).size, names.length)
  })
}

const NAME_PARTS = {
  tasks: [
    ['', 'shop_', 'billing_', 'billing-staging_', 'shop-staging_', 'customer-analytics_', '商店_'],
    ['api', 'postgres', 'postgres-backup', 'invoice-worker', 'order-confirmation-mailer', 'order-cancellation-mailer'],
    ['', '', '.1', '.12', '.prod-app-fsn1-01', '.prod-mgr-fsn1-01'],
  ],
  nodes: [['prod-'], ['db', 'app', 'application-server'], ['-fsn1', '-nbg1'], ['-1', '-01', '-11'], [DOMAIN]],
}

for (const [kind, parts] of Object.entries(NAME_PARTS)) {
  test(`random names of ${kind} fit, differ, and have one cut sign at most`, () => {
    const { shorten, measure } = createTypesetter('unicode', DOMAIN)
    for (const [run, seed] of listSeeds(60).entries()) {
      const random = seedRandom(seed)
      const drawName = () => parts.map(choices => choices[drawBelow(random, choices.length)]).join('')
      const names = [...new Set(Array.from({ length: 1 + (run % 60) }, drawName))]
      for (let width = 6; width <= 30; width++) {
        const short = names.map(shorten(names, width))
        const place = `seed ${seed}, width ${width}: ${short.join(' ')}`
        assert.equal(new Set(short).size, names.length, place)
        assert.deepEqual(
          short.filter(name => measure(name) > width || /….*…/.test(name)),
          [],
          place,
        )
      }
    }
  })
}

const DOMAINS: readonly (readonly [hostnames: readonly string[], domain: string])[] = [
  [['m1.example.com', 'w1.example.com', 'laptop'], '.example.com'],
  [['m1.eu.example.com', 'm1.us.example.com'], '.example.com'],
  [['m1.example.com', 'm1'], ''],
  [['m1.example.com', 'w1.example.org'], ''],
  [['10.0.0.1', '10.1.0.1'], ''],
  [['m1', 'w1'], ''],
]

for (const [hostnames, domain] of DOMAINS) {
  test(`the domain of ${hostnames.join(', ')} is "${domain}"`, () => {
    assert.equal(nodeDomain(clusterOf({ nodes: hostnames.map(name => apiNode({ name })) })), domain)
  })
}

test('node names lose their domain in a text that does not fit', () => {
  const { fitDomain } = createTypesetter('unicode', DOMAIN)
  const row = [span(`web.1 moved from a${DOMAIN} to b${DOMAIN}`)]
  assert.deepEqual(fitDomain(row, 40), [span('web.1 moved from a to b')])
  assert.equal(fitDomain(row, 100), row)
})
