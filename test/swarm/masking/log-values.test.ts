import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { maskLogLines } from '../../../source/swarm/logs/tail.ts'
import { createOutputMasker } from '../../../source/swarm/masking/mask-output.ts'

const known = variables => ({ variables: [variables].flat(), secrets: [], names: new Set(['shop_api-eu']) })
const mask = (variables, line) => maskLogLines([line], known(variables)).join('\n')

describe('a part of a secret', () => {
  for (const [variables, line, masked = line] of [
    ['DATABASE_URL=postgres://app:zq10horse9/x7@db:5432/shop', "no integer: 'zq10horse9'", "no integer: '•••'"],
    ['DB_PASSWORD=zq04horse9longer-than-15', "PDO('app', 'zq04horse9longe...')", "PDO('app', '•••...')"],
    ['DB_PASSWORD=zq08horse9longer-than-usual', "'zq08hors...er-than-usual'", "'•••...•••'"],
    ['DB_PASSWORD=zq08horse9longer', 'seven: zq08hor...'],
    ['DB_URL=mysql://app:zq%2Fhorse%409@db/shop', 'got zq/horse@9', 'got •••'],
    ['DB_URL=mysql://app:a@zq1horse9@db/shop', 'no host zq1horse9', 'no host •••'],
    ['DB_URL=postgres://app:4711/x7@db/shop', 'postgresql://app:4711/x7@db', 'postgresql://app:•••@db'],
    ['DB_URL=postgres://app:correcthorsebattery@db/shop', 'got correcthorsebattery', 'got •••'],
    ['DB_URL=postgres://postgres:postgres@db/shop', 'role postgres'],
    ['OPTIONS=-Ddb.password=zq11horse9longer', 'got zq11horse9l', 'got •••'],
    ['API_TOKEN=xKqPzLmWvBnRtYs', 'got xKqPzLmW', 'got •••'],
    ['WEBHOOK_URL=https://TOKEN77.example.net', 'https://db: no TOKEN77.example.net', 'https://db: no •••'],
    ['DB_PASSWORD=mysecretpassword', 'password authentication failed'],
    ['DB_PASSWORD=shop_api-eu-2027', 'shop_api-eu stops'],
    [['DB_PASSWORD=db.internal-77', 'DB_HOST=db.internal'], 'no host db.internal'],
    ['GREETING=good-morning-to-all', 'said good-morning'],
  ])
    test(`${variables} in ${line}`, () => assert.equal(mask(variables, line), masked))

  test('is masked if a command or another line shows the secret', () => {
    assert.deepEqual(maskLogLines(['got zq12horse...'], { variables: [], secrets: ['zq12horse9'] }), ['got •••...'])
    assert.deepEqual(maskLogLines(['password=zq12horse9', 'got zq12horse'], known([])), ['password=•••', 'got •••'])
  })
})

describe('the value of a variable', () => {
  for (const [variable, shown] of [
    ['DB_URL=postgres://talk:Wq7-plum-88@db.internal:5423/talk', 'postgres://•••@db.internal:5423/•••'],
    ['DB_URL=postgres://app:4711/x7@db/shop', 'postgres://•••@db/•••'],
    ['DB_URL=postgres://app:p@ss1@db/shop', 'postgres://•••@db/•••'],
    ['DB_URL=jdbc:postgresql://db:5432/shop?password=x1', 'jdbc:postgresql://db:5432/•••'],
    ['DB_URL=mongodb://app:pw1@one:27017,two:27017', 'mongodb://•••@one:27017,two:27017'],
    ['CACHE=redis://[fd00::1]:6379', 'redis://[fd00::1]:6379'],
    ['DB_HOST=postgres.internal.example', 'postgres.internal.example'],
    ['AUTH_HOST=10.0.1.4:8443', '10.0.1.4:8443'],
    ['DB_PASSWORD_FILE=/run/secrets/db_password', '/run/secrets/db_password'],
    ['LICENSE_SUPPORT=sk9Qw71LmZp0aa83Bn', '•••'],
    ['DB_HOST=sk9Qw71LmZp0aa83Bn', '•••'],
    ['DB_PORT=postgres.internal.example', '•••'],
    ['DB_HOST=app:Xk29@tcp(db:3306)/shop', '•••'],
    ['WEBHOOK_URL=https://TOKEN.example.net', '•••'],
    ['SLACK_HOOK=https://TOKEN.example.net', '•••'],
    ['WEBHOOK_HOST=TOKEN.example.net', '•••'],
    ['TOKEN_URL=https://login.example.net', '•••'],
    ['NOTIFY=pover://user@tokenhere', '•••'],
    ['DB_URL=postgres://db:5432/shop?password=p@ss', '•••'],
    ['API=https://example.net/bot@tokenhere', '•••'],
    ['CONFIG=/run/secrets/a and-more-words', '•••'],
  ])
    test(variable, () => {
      const value = variable.slice(variable.indexOf('=') + 1)
      assert.equal(mask(variable, `cannot open ${value}: no`), `cannot open ${shown}: no`)
      assert.equal(createOutputMasker([], known(variable))(`cannot open ${value}: no`), 'cannot open •••: no')
    })

  test('stays after its name too, unless the text is another value', () => {
    const variables = ['DB_HOST=db', 'DB_PORT=5423', 'DB_URL=postgres://app:4711/x7@db/shop']
    assert.equal(mask(variables, 'DB_HOST="db" DB_PORT=5423, stop'), 'DB_HOST="db" DB_PORT=5423, stop')
    assert.equal(mask(variables, 'DB_URL=postgres://app:4711 DB_HOST=x'), 'DB_URL=••• DB_HOST=•••')
  })

  test('is masked if a secret has the same value', () =>
    assert.equal(mask(['DB_HOST=db.internal', 'DB_PASSWORD=db.internal'], 'no db.internal'), 'no •••'))
})
