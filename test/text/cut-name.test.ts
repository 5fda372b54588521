import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createTypesetter } from '../../source/text/typesetter.ts'

const { shorten } = createTypesetter('unicode')

for (const [rule, names, width, expected] of [
  ['the prefix of the stack goes first', ['invoiceninja_mariadb.1'], 14, ['inv…_mariadb.1']],
  ['a long service keeps its end', ['shop_order-confirmation-mailer'], 12, ['shop…-mailer']],
  ['the number of the slot stays', ['a-long-name.7', 'a-long-name.1234'], 9, ['a-…e.7', 'a-…e.1234']],
  [
    'a prefix does not look like another stack',
    ['billing_db', 'billing-staging_cache'],
    17,
    ['billing_db', 'billing-st…_cache'],
  ],
  [
    'a service of two stacks keeps both',
    ['blog_invoice-worker', 'shop_invoice-worker'],
    12,
    ['blog…-worker', 'shop…-worker'],
  ],
  [
    'the start of all names goes by words',
    ['prod-app-fsn1-01', 'prod-db-fsn1-01'],
    13,
    ['…app-fsn1-01', '…db-fsn1-01'],
  ],
  ['a name that fits loses the same words', ['prod-app-01', 'prod-db-01'], 10, ['…app-01', '…db-01']],
  ['no name has a sign if one has no room for it', ['prod-app-01', 'prod-db-01'], 6, ['app-01', 'db-01']],
  [
    'a cut prefix fits only one stack',
    ['billing_postgres', 'billing-staging_postgres', 'shop_postgres'],
    17,
    ['billing_postgres', 'billing-…postgres', 'shop_postgres'],
  ],
] as const) {
  test(`${rule}: ${expected.join(' ')}`, () => assert.deepEqual(names.map(shorten(names, width)), expected))
}
