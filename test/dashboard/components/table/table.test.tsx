import assert from 'node:assert/strict'
import { test } from 'node:test'
import { layOutCells } from '../../../../source/dashboard/components/table/lay-out-cells.ts'
import { MARKER_COLUMNS } from '../../../../source/dashboard/components/table/list-size.ts'
import type { TableColumn } from '../../../../source/dashboard/components/table/place-columns.ts'
import { measureColumns, placeColumns } from '../../../../source/dashboard/components/table/place-columns.ts'
import { Table } from '../../../../source/dashboard/components/table/table.tsx'
import { span } from '../../../../source/text/row.ts'
import { createTypesetter } from '../../../../source/text/typesetter.ts'
import { renderLines } from '../../../helpers/rendering/render-component.tsx'

type Thing = { readonly name: string; readonly count: number; readonly image: string; readonly port: string }

const typesetter = createTypesetter('unicode')

const columns: readonly TableColumn<Thing>[] = [
  { name: 'name', title: 'NAME', rank: 0, minWidth: 6, nameOf: ({ name }) => name, cell: ({ name }) => span(name) },
  { name: 'count', title: 'COUNT', rank: 1, isRight: true, cell: ({ count }) => span(String(count)) },
  { name: 'image', title: 'IMAGE', rank: 2, minWidth: 8, isImage: true, cell: ({ image }) => span(image) },
  { name: 'port', title: 'PORT', rank: 3, isOptional: true, cell: ({ port }) => span(port) },
]

const things: readonly Thing[] = [
  { name: 'api', count: 3, image: 'registry/api:1.9', port: '' },
  { name: 'a-long-name', count: 120, image: 'web:1', port: '' },
]

const drawTable = (width: number, rows = things) =>
  renderLines(<Table columns={columns} rows={rows} idOf={({ name }) => name} />, {
    columns: width + MARKER_COLUMNS,
  }).map(line => line.slice(MARKER_COLUMNS))

test('every column is as wide as its widest cell if all columns fit', () => {
  assert.deepEqual(drawTable(60), [
    'NAME         COUNT  IMAGE',
    'api              3  registry/api:1.9',
    'a-long-name    120  web:1',
  ])
})

test('an image loses its path before its name, and its tag last', () => {
  const imageAt = (width: number) =>
    drawTable(width, [{ name: 'api', count: 3, image: 'reg.lan/checkout:4.1', port: '' }])[1]
  assert.equal(imageAt(27), 'api       3  checkout:4.1')
  assert.equal(imageAt(22), 'api       3  chec…:4.1')
})

test('all images lose their path if one is too long', () => {
  const items = ['shop/storefront:2', 'shop/db:1'].map(image => ({ name: 'api', count: 3, image, port: '' }))
  const imagesAt = width => drawTable(width, items).map(line => line.split(' ').at(-1))
  assert.deepEqual(imagesAt(30), ['IMAGE', 'shop/storefront:2', 'shop/db:1'])
  assert.deepEqual(imagesAt(29), ['IMAGE', 'storefront:2', 'db:1'])
})

test('a minor column is left out before the name of an image is cut', () => {
  const minor = columns.map(column => ({ ...column, isMinor: column.name === 'port' }))
  const items = things.map(thing => ({ ...thing, port: ':80' }))
  const namesAt = (width: number) =>
    placeColumns(measureColumns(typesetter, minor, items), width).map(({ column }) => column.name)
  assert.deepEqual(namesAt(33), ['name', 'count', 'image', 'port'])
  assert.deepEqual(namesAt(32), ['name', 'count', 'image'])
})

test('the less important columns are cut first', () => {
  assert.deepEqual(drawTable(30), [
    'NAME         COUNT  IMAGE',
    'api              3  api:1.9',
    'a-long-name    120  web:1',
  ])
})

test('columns are left out if they do not fit even after a cut', () => {
  assert.deepEqual(drawTable(18), ['NAME         COUNT', 'api              3', 'a-long-name    120'])
  assert.deepEqual(drawTable(14), ['NAME     COUNT', 'api          3', 'a-l…ame    120'])
  assert.deepEqual(drawTable(5), ['NAME', 'api', 'a-…me'])
})

test('columns of the same rank are left out one by one, from the right', () => {
  const equal = columns.slice(0, 3).map(column => ({ ...column, rank: 0 }))
  const names = (width: number) =>
    placeColumns(measureColumns(typesetter, equal, things), width).map(({ column }) => column.name)
  assert.deepEqual([60, 16, 5].map(names), [['name', 'count', 'image'], ['name', 'count'], ['name']])
})

test('the names of all rows are compared once, although each frame has new columns', () => {
  const items = Array.from({ length: 100 }, (_, index) => ({ name: `a-long-name-${index}` }))
  let nameReads = 0
  const draw = () => {
    const nameOf = ({ name }: (typeof items)[0]) => {
      nameReads += 1
      return name
    }
    const column = {
      name: 'name',
      title: 'NAME',
      rank: 0,
      minWidth: 6,
      nameOf,
      cell: (item: (typeof items)[0]) => span(item.name),
    }
    const { rowOf } = layOutCells(typesetter, { columns: [column], rows: items }, 8)
    return items.slice(0, 1).map(rowOf)
  }
  draw()
  const readsOfFirstFrame = nameReads
  draw()
  assert.equal(nameReads - readsOfFirstFrame, readsOfFirstFrame - items.length)
})

test('an optional column is shown only if a row has a value for it', () => {
  const [thing] = things
  assert.match(drawTable(60, thing === undefined ? [] : [{ ...thing, port: '80' }])[0] ?? '', /PORT$/)
  assert.doesNotMatch(drawTable(60)[0] ?? '', /PORT/)
})
