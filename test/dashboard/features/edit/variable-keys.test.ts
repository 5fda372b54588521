import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { maskUserSecrets } from '../../../../source/demo/redact-state.ts'
import { seeded } from '../../../helpers/properties.ts'
import { frameOf } from '../../../helpers/rendering/frame.tsx'
import { startDashboard } from '../../../helpers/start-dashboard.ts'
import { startEditSession } from './edit-session.ts'

/** The form of a service with these variables, with the focus on the field for a new one. */
async function openVariables(variables: readonly string[]) {
  const edit = startEditSession()
  edit.interfere('TaskTemplate.ContainerSpec.Env', variables)
  edit.session.pass(60)
  await edit.press('e', 'tab', 'tab')
  return {
    ...edit,
    paste: (text: string) => edit.app.happen({ kind: 'pasted', text }),
    send: async () => {
      edit.session.pass(2)
      await edit.press('enter', 'y')
      return edit.spec().TaskTemplate.ContainerSpec.Env
    },
  }
}

test('one of 30 variables is found, read, changed, added and removed at 80x24', async t => {
  const { enter, press: pressKey, screen } = await startDashboard(t, 'real-stacks', { columns: 80, rows: 24 })
  const press = async (...keys: string[]) => {
    for (const key of keys) await pressKey(key)
  }
  await enter(':update shop_checkout')
  assert.match(screen(), /BASKET_TTL +•••.*1-8 of 30.*Memory limit.*Ctrl\+O reveal/s)
  await press('tab', 'tab', 'pagedown', 'pagedown', 'pagedown')
  assert.match(screen(), /› +REDIS_URL.*20-27 of 30/s)
  await press('shift+tab')
  await enter('log')
  await press('down', 'ctrl+o')
  assert.match(screen(), /LOG_FORMAT +•••.*› +LOG_LEVEL +info.*CATALOG_URL +•••/s)
  await press('ctrl+u', ...'debug', 'shift+tab')
  await enter('java')
  await press('ctrl+o')
  assert.match(screen(), /-Xms256m.*-Dfile.encoding=UTF-8/s)
  await press('home', 'alt+f', 'alt+f', 'ctrl+w', ...'-Xmx1g', 'up', ...'tz', 'down', 'ctrl+x', 'up')
  await enter('DEBUG=1')
  assert.match(
    screen(),
    /JAVA_OPTS: -Xmx512m → -Xmx1g .*LOG_LEVEL: info → debug.*TZ: removed {2}.*DEBUG: added \(1\).*DEBUG=1/s,
  )
})

for (const [what, keys, expected] of [
  ['typing replaces a masked value, with its spaces', 'down a space b = c', ['B=2', 'A=a b=c']],
  ['Backspace empties a masked value', 'down backspace', ['B=2', 'A=']],
  ['a revealed value is edited', 'down ctrl+o home x ctrl+o', ['B=2', 'A=x1']],
  ['other keys leave a masked value alone', 'down home ctrl+k ctrl+w down 3', ['B=3', 'A=1']],
  ['Ctrl+X twice undoes a change', 'down x ctrl+x ctrl+x down ctrl+x y', ['A=1']],
  ['a new variable gets a row', 'C = 3 down 4 up D = 5 down down ctrl+x', ['B=2', 'A=1', 'C=34']],
  ['Tab passes the rows in both directions, and ends a search', 'b tab shift+tab down x', ['B=2', 'A=x']],
  ['Esc ends a search, and keeps the form', 'b down x esc up y', ['B=x', 'A=y']],
  ['Up enters the rows from below', 'tab up x', ['B=x', 'A=1']],
] as const) {
  test(what, async () => {
    const { press, send } = await openVariables(['B=2', 'A=1'])
    await press(...keys.split(' '))
    assert.deepEqual(await send(), expected)
  })
}

test('a pasted file gives rows, and a damaged one gives none', async () => {
  const { paste, screen, send } = await openVariables(['A=1'])
  paste('C=3\rnonsense\r')
  assert.match(screen(), /Nothing was pasted: line 2 is not NAME=VALUE/)
  paste('\ufeff#OLD=x\r\nA=two words\r\nTOKEN=hunter2\r\n')
  assert.match(screen(), /TOKEN\* +•••.* A\* +two words/s)
  assert.doesNotMatch(screen(), /hunter2/)
  assert.deepEqual(await send(), ['A=two words', 'TOKEN=hunter2'])
})

test('one pasted line sets its own variable, on a row and after a search', async () => {
  const { paste, press, send } = await openVariables(['A=1', 'B=2'])
  await press('b')
  paste('B=3\n')
  await press('down')
  paste('A=4')
  paste('# new\nC=5\n')
  assert.deepEqual(await send(), ['A=4', 'B=3', 'C=5'])
})

test('the present value of a variable does not lead to a new image', async () => {
  const { press, screen } = await openVariables(['A=1'])
  await press(...'A=1', 'enter')
  assert.match(screen(), /▲ No variable differs/)
})

test('a typed password is masked when the focus leaves its row', async () => {
  const { press, screen } = await openVariables(['TOKEN=1'])
  await press('down', ...'hunter2', 'tab')
  assert.match(screen(), /TOKEN\* +•••.*TOKEN=\(•••\)/s)
})

test('a long command leaves room for the rows and for the changes', async () => {
  const { paste, screen, press } = await openVariables([])
  paste(Array.from({ length: 30 }, (_, index) => `URL_${index}=https://shop.example.com/v${index}\n`).join(''))
  assert.match(screen(), /URL_7\*.*Memory limit/s)
  await press('enter')
  assert.match(screen(), /URL_7: added.*more changes/s)
})

test('a pasted value keeps its line breaks', async () => {
  const { paste, press, send } = await openVariables(['A=1'])
  const pem = '-----BEGIN X-----\nYQ==\n-----END X-----'
  await press(...'B=')
  paste(`${pem}\n`)
  await press('down', 'down')
  paste(pem)
  assert.deepEqual(await send(), [`A=${pem}`, `B=${pem}`])
})

test('enclosing quotes in a row get a warning, in the form and in the question', async () => {
  const { press, screen } = await openVariables(['A=1', 'B="kept"'])
  for (const keys of [['down', ...'"x"'], ['enter']]) {
    await press(...keys)
    assert.deepEqual(screen().match(/▲ The quotes.* of \w/g), ['▲ The quotes become part of the value of A'])
  }
})

test('the question masks passwords and unseen values until Ctrl+O', async () => {
  const { app, press, screen } = await openVariables(['LEVEL=info', 'TOKEN=hunter1'])
  app.type('LEVEL=debug TOKEN=hunter2 URL=amqp://shop:hunter3@mq')
  await press('enter')
  app.pass(500)
  assert.match(screen(), /LEVEL: ••• → debug.*TOKEN: changes \(•••\).*Ctrl\+O reveal/s)
  assert.doesNotMatch(screen(), /hunter|info/)
  await press('ctrl+o')
  assert.match(screen(), /LEVEL: info → debug.*TOKEN: hunter1 → hunter2/s)
})

for (const [field, text] of [
  ['Image', '2'],
  ['Variables', 'A=1'],
  ['Secrets', 'cert2'],
]) {
  test(`Esc in the question returns to the filled field ${field}`, async () => {
    const { app, press, fill, screen } = startEditSession()
    await press('e')
    fill(field, text)
    const readCard = () => screen().match(/┏━ Edit api.*┛/s)[0]
    const form = readCard()
    await press('enter')
    app.pass(500)
    assert.match(screen(), /Esc back/)
    await press('esc')
    assert.equal(readCard(), form)
  })
}

test('v reveals the variables on the page of a service, until the user leaves it', async () => {
  const { press, screen } = await openVariables(['MODE=test'])
  await press('esc', 'enter', 'v')
  assert.match(screen(), /v masks the values.*MODE=test/s)
  await press('tab')
  assert.match(screen(), /- environment MODE: prod.*\+ environment MODE: test/s)
  await press('esc', 'enter')
  assert.match(screen(), /v shows the values.*MODE=•••/s)
})

test('untouched values keep each byte, masked or revealed, in the form and in the file', async () => {
  const unit = fc.constantFrom(...' \t\r\n"\'\\#:=$•“é😀\u00a0\u200b\ufeff\u001ba-')
  const property = fc.property(
    fc.array(fc.string({ unit }), { size: 'medium' }),
    fc.boolean(),
    async (values, reveals) => {
      const variables = ['BARE', ...values.map((value, index) => `V${index}=${value}`)]
      const { press, send, run, saves, spec, session } = await openVariables(variables)
      await press(...(reveals ? ['ctrl+o'] : []), ...'NEW=1', ...variables.map(() => 'down'))
      assert.deepEqual(await send(), [...variables, 'NEW=1'])
      session.pass(60)
      saves.push(text => text.replace(/NEW=.*/, 'NEW=2'))
      await press('enter', ...(reveals ? ['v'] : []))
      await run('edit')
      await press('y')
      assert.deepEqual(spec().TaskTemplate.ContainerSpec.Env, [...variables, 'NEW=2'])
    },
  )
  await fc.assert(property, seeded(12))
})

test('a warning names each pasted variable whose value was cut or changed, until it is replaced', async () => {
  const { app, paste, press, screen, send } = await openVariables([])
  paste('PASS=secret #1\nTZ=UTC\nNAME="shop"\n')
  assert.match(screen(), /▲ Comments, quotes or spaces were removed from PASS and NAME\./)
  assert.doesNotMatch(screen(), /secret/)
  const recorded = maskUserSecrets(app.state)
  assert.match(frameOf(recorded), /removed from PASS and NAME/)
  assert.doesNotMatch(JSON.stringify(recorded.ui), /"secret"/)
  await press('down', ...'new', 'tab')
  assert.match(screen(), /removed from NAME\./)
  assert.deepEqual((await send()).toSorted(), ['NAME=shop', 'PASS=new', 'TZ=UTC'])
})

test('the warning names all 30 variables of a file with quotes, at 80x24', async () => {
  const { paste, screen } = await openVariables([])
  paste(
    Array.from({ length: 30 }, (_, index) => `SERVICE_URL_${index}="https://shop.example.com/v${index}"\n`).join(''),
  )
  assert.equal(/removed from .*keeps/s.exec(screen())?.[0].match(/SERVICE_URL/g).length, 30, screen())
})
