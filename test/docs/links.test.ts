import assert from 'node:assert/strict'
import { existsSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { test } from 'node:test'
import { MANUAL_PAGE_NAMES } from '../../source/cli/parser/commands.ts'
import { findFiles, ROOT, readText, requireSome } from '../helpers/project-files.ts'
import { listPackage } from './list-package.ts'
import { findAll, readAnchors, readLinks } from './markdown.ts'
import { DEVELOPER_PAGES, MANUAL, USER_PAGES } from './pages.ts'

const ALL_PAGES = [...USER_PAGES, ...DEVELOPER_PAGES]

function resolveLinks(pages: readonly string[]) {
  const links = pages.flatMap(page => readLinks(readText(page)).map(link => ({ page, link })))
  return requireSome('links', links).map(({ page, link }) => {
    const [path = '', anchor] = link.split('#')
    return { place: `${page}: ${link}`, file: path === '' ? page : join(dirname(page), path), anchor }
  })
}

test('every link leads to a file, and to a heading in it', () => {
  for (const { place, file, anchor } of resolveLinks(ALL_PAGES)) {
    assert.ok(existsSync(join(ROOT, file)), place)
    if (anchor !== undefined) assert.ok(readAnchors(readText(file)).includes(anchor), place)
  }
})

test('every picture is on a page, with a description', () => {
  const linked = resolveLinks(USER_PAGES).map(({ file }) => file)
  for (const picture of findFiles('media/demos/*.{gif,png,svg}')) assert.ok(linked.includes(picture), picture)
  for (const page of USER_PAGES) assert.ok(!readText(page).includes('![]'), page)
})

test('every path of the project that a page names exists', () => {
  const paths = ALL_PAGES.flatMap(page => findAll(readText(page), /[` ]((?:media|source|test)\/[\w./-]*[\w/])[` ]/g))
  for (const path of requireSome('paths', paths)) assert.ok(existsSync(join(ROOT, path)), path)
})

test('every file of code that a page in the source names exists', () => {
  const files = findFiles('{*.ts,{source,test}/**/*.{ts,tsx}}').map(file => `/${file}`)
  const names = findFiles('source/**/*.md').flatMap(page => findAll(readText(page), /[`( ](\w[\w./-]*\.tsx?)\b/g))
  assert.deepEqual(
    requireSome('files', names).filter(name => !files.some(file => file.endsWith(`/${name}`))),
    [],
  )
})

test('swarmtop manual lists every page', () => {
  assert.deepEqual(MANUAL_PAGE_NAMES.map(name => `media/docs/${name}.md`).toSorted(), MANUAL)
})

test('messages and comments point to pages that exist', () => {
  const code = ['Dockerfile', ...findFiles('source/**/*.{js,ts,tsx,yaml}')].map(readText).join('\n')
  const names = requireSome('pointers to pages', findAll(code, /swarmtop manual (?!lists )([a-z-]+)/g))
  const pages = [...names.map(name => `media/docs/${name}.md`), ...findAll(code, /(media\/[\w/-]+\.md)/g)]
  for (const page of pages) assert.ok(MANUAL.includes(page), page)
})

test('the package contains every page, and the files that they link to or run', () => {
  const { paths } = listPackage()
  const linked = resolveLinks(USER_PAGES).map(({ file }) => file)
  const named = USER_PAGES.flatMap(page => findAll(readText(page), /(media\/demos\/[\w-]+\.\w+)/g))
  // The registry takes the readme's pictures from the repository, and this one would be 7 % of the package.
  const needed = [...USER_PAGES, ...linked, ...named].filter(file => file !== 'media/demos/first-screen.gif')
  for (const file of needed) assert.ok(paths.includes(file), file)
})
