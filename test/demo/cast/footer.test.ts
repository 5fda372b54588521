import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Footer } from '../../../source/demo/cast/footer.ts'
import { findScreenAt } from '../../../source/demo/cast/play-cast.ts'
import { castOf, output } from '../../helpers/builders/cast.ts'

function startFooter(showsKeys = true) {
  const events = []
  const footer = new Footer({
    size: { columns: 40, rows: 2 },
    showsKeys,
    output: async event => void events.push(event),
  })
  const press = async (at, ...keys) => {
    for (const key of keys) await footer.add({ at, kind: 'key', key })
  }
  const rowsAt = async at => (await findScreenAt(castOf(events), at)).text().replace(/ {4,}/g, '___').split('\n')
  return { footer, events, press, rowsAt }
}

test('keys stay for 1.5 s after the last one, and repeats are counted', async () => {
  const { footer, press, rowsAt } = startFooter()
  await footer.add(output(0, 'screen'))
  await press(100, 'down', 'down')
  await press(1599, 'ctrl+d')
  await press(3099, 'y')
  await footer.add(output(9000, ''))
  assert.deepEqual(await rowsAt(100), ['screen', '', '', '___↓ ×2'])
  const later = await Promise.all([3098, 3099, 4599].map(async at => (await rowsAt(at)).at(-1)))
  assert.deepEqual(later, ['___↓ ×2   Ctrl+D', '___y', 'screen'])
})

test('only the last keys that fit are shown', async () => {
  const { press, rowsAt } = startFooter()
  await press(0, 'pageup', 'enter', 'esc', 'tab')
  assert.equal((await rowsAt(0)).at(-1), '___Enter   Esc   Tab')
})

test('a caption takes one or two rows, and is cut after them', async () => {
  const { footer, rowsAt } = startFooter(false)
  const captions = ['short \u001b[2J', `${'a'.repeat(38)} ${'b'.repeat(38)}`, `${'a'.repeat(38)} ${'b'.repeat(39)}`, '']
  const fits = []
  for (const [at, caption] of captions.entries()) fits.push(await footer.setCaption(at, caption))
  assert.deepEqual(fits, [true, true, false, true])
  assert.deepEqual(await rowsAt(0), ['', '', '', ' short ␛[2J'])
  assert.deepEqual((await rowsAt(1)).slice(2), [` ${'a'.repeat(38)}`, ` ${'b'.repeat(38)}`])
  assert.equal((await rowsAt(2)).at(-1), ` ${'b'.repeat(37)}…`)
  assert.deepEqual(await rowsAt(3), [''])
})

test('the footer stays under the screen after a resize', async () => {
  const { footer, press, rowsAt } = startFooter()
  await press(0, 'd')
  await footer.add({ at: 10, kind: 'resize', columns: 30, rows: 3 })
  await footer.add(output(10, '\u001b[H\u001b[2Jscreen'))
  assert.deepEqual(await rowsAt(10), ['screen', '', '', '', '___d'])
})

test('keys that are not shown stay in the cast', async () => {
  const { events, press } = startFooter(false)
  await press(0, 'd')
  assert.deepEqual(events, [{ at: 0, kind: 'key', key: 'd' }])
})
