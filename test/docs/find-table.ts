import assert from 'node:assert/strict'
import { readText } from '../helpers/project-files.ts'
import { readInlineCode } from './markdown.ts'
import { DEVELOPER_PAGES, USER_PAGES } from './pages.ts'

/** The rows below the header of the table between `<!-- NAME: … -->` and `<!-- /NAME -->`, on any page. */
export function findTable(name: string) {
  const pattern = new RegExp(`(?<=<!-- ${name}: .*\\n.*\\n.*\\n)[\\s\\S]*?(?=\\n<!-- /${name} -->)`)
  const page =
    [...USER_PAGES, ...DEVELOPER_PAGES].find(page => pattern.test(readText(page))) ??
    assert.fail(`No page has the table "${name}"`)
  const [body = ''] = pattern.exec(readText(page)) ?? []
  return { page, pattern, rows: body.split('\n').map(row => row.slice(2, -2).split(' | ')) }
}

export const readFirstColumn = (name: string) => findTable(name).rows.map(([cell = '']) => readInlineCode(cell))
