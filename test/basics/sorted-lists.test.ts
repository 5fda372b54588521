import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import {
  applyChanges,
  type ConvertedList,
  convertList,
  diffLists,
  type Groups,
  NOTHING_CONVERTED,
  sortById,
  updateGroups,
} from '../../source/basics/sorted-lists.ts'
import { runToEnd } from '../../source/basics/steps.ts'
import { seeded } from '../helpers/properties.ts'

type Item = { readonly id: string; readonly group: string }

const idOf = ({ id }: Item): string => id
const groupOf = ({ group }: Item): string => group

const ITEMS: readonly Item[] = ['', ...'abcde'].flatMap(id => ['x', 'y'].map(group => ({ id, group })))

/** Versions of a list that share items: in order or not, with empty and repeated IDs or without. */
const versions = fc.array(
  fc.oneof(
    fc.subarray([...ITEMS]),
    fc.shuffledSubarray([...ITEMS]),
    fc.subarray([...ITEMS]).map(list => sortById(list, idOf)),
  ),
  { minLength: 2, maxLength: 6 },
)

const sortSlowly = (list: readonly Item[]): readonly Item[] =>
  [...'abcde'].flatMap(id => list.find(item => item.id === id) ?? [])

test('the changes between two versions turn the list and its groups into the next version', async () => {
  await fc.assert(
    fc.property(versions, lists => {
      let before: readonly Item[] = []
      let groups: Groups<Item> = new Map()
      for (const list of lists) {
        const after = sortById(list, idOf, before)
        const changes = diffLists(before, after, idOf)
        groups = updateGroups(groups, changes, groupOf, idOf).groups
        assert.deepEqual(after, sortSlowly(list))
        assert.ok(changes.every(change => change.before !== change.after))
        assert.deepEqual(applyChanges(before, changes, idOf), after)
        assert.deepEqual(groups, Map.groupBy(after, groupOf))
        before = after
      }
    }),
    seeded(500),
  )
})

test('only new items are converted, and each removed item is reported', async () => {
  const format = (item: Item) => item.id + item.group
  await fc.assert(
    fc.property(versions, lists => {
      let before: ConvertedList<Item, string> = NOTHING_CONVERTED
      for (const list of lists) {
        const converted: Item[] = []
        const removed: string[] = []
        const { sorted, results } = before
        const after: ConvertedList<Item, string> = runToEnd(
          convertList(before, list, {
            idOf,
            convert: (item, previous) => {
              converted.push(item)
              assert.equal(previous, results[sorted.findIndex(({ id }) => id === item.id)])
              return format(item)
            },
            onRemoved: (_, result) => removed.push(result),
          }),
        )
        const expected = sortSlowly(list)
        assert.deepEqual(after.results, expected.map(format))
        assert.deepEqual(
          converted,
          expected.filter(item => !sorted.includes(item)),
        )
        assert.deepEqual(removed, sorted.filter(item => !expected.some(({ id }) => id === item.id)).map(format))
        before = after
      }
    }),
    seeded(500),
  )
})

test('one change in a long list reads few items', () => {
  const before = Array.from({ length: 10_000 }, (_, index) => ({ id: String(10_000 + index), group: 'x' }))
  const after = before.with(5_000, { id: '15000', group: 'y' })
  let count = 0
  const countingIdOf = (item: Item) => {
    count += 1
    return item.id
  }
  const changes = diffLists(before, sortById(after, countingIdOf, before), countingIdOf)
  assert.deepEqual(applyChanges(before, changes, countingIdOf), after)
  assert.ok(count < 50, `${count} items were read`)
})
