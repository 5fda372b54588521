import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { describe, test } from 'node:test'
import packageJson from '../../package.json' with { type: 'json' }
import lock from '../../package-lock.json' with { type: 'json' }

const ROOT = join(import.meta.dirname, '../..')
const PAGE = readFileSync(join(ROOT, 'media', 'development.md'), 'utf8')
const PACKAGES: Readonly<
  Record<string, { readonly name?: string; readonly version?: string; readonly hasInstallScript?: boolean }>
> = lock.packages

describe('the dependencies of swarmtop', () => {
  test('are bundled, so that users install no other package', () => {
    assert.equal('dependencies' in packageJson, false)
  })

  test('have exact versions, as in the lock file', () => {
    const locked = Object.keys(packageJson.devDependencies).map(name => {
      const { name: aliasOf, version } = PACKAGES[`node_modules/${name}`] ?? {}
      return [name, aliasOf === undefined ? version : `npm:${aliasOf}@${version}`]
    })
    assert.deepEqual(packageJson.devDependencies, Object.fromEntries(locked))
    assert.deepEqual(lock.packages[''].devDependencies, packageJson.devDependencies)
  })
})

test('media/development.md lists all dependencies, their number, and those with an install script', () => {
  const names = Object.keys(packageJson.devDependencies)
  assert.deepEqual(namesIn('packages').toSorted(), names.toSorted())
  assert.match(PAGE, new RegExp(`installs ${names.length} packages[^.]*: ${Object.keys(PACKAGES).length - 1} in`))
  const withScript = Object.entries(PACKAGES).flatMap(([path, { hasInstallScript }]) =>
    hasInstallScript === true ? [path.replace(/^.*node_modules\//, '')] : [],
  )
  assert.deepEqual(namesIn('scripts').toSorted(), withScript.toSorted())
  assert.deepEqual(Object.keys(packageJson.allowScripts).toSorted(), withScript.toSorted())
})

/** The names in the first column of a table on the page. */
function namesIn(table: string): readonly string[] {
  const [, rows = ''] = new RegExp(`<!-- ${table}: [^>]*-->\n([\\s\\S]*?)<!-- /${table} -->`).exec(PAGE) ?? []
  const cells = rows.split('\n').map(row => row.split('|')[1] ?? '')
  return cells.flatMap(cell => Array.from(cell.matchAll(/`([^`]+)`/g), ([, name = '']) => name))
}

type File = { readonly path: string; readonly size: number }
type Packed = { readonly size: number; readonly unpackedSize: number; readonly files: readonly File[] }

describe('the package', () => {
  // The scripts would build the program again while other tests use it.
  const output = execFileSync('npm', ['pack', '--dry-run', '--json', '--ignore-scripts'], {
    cwd: ROOT,
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'ignore'],
  })
  // npm 11 prints a list, and npm 12 an object.
  const [packed] = Object.values<Packed>(JSON.parse(output))
  assert.ok(packed)
  const paths = packed.files.map(({ path }) => path)

  test('contains only the program, its documentation and its licences', () => {
    const expected =
      /^(dist\/[\w-]+\.js|dist\/scenarios\/[\w-]+\.yaml|media\/[\w-]+\.md|media\/demos\/[\w-]+\.(svg|gif|tape|ya?ml))$/
    assert.deepEqual(paths.filter(path => !expected.test(path)).toSorted(), [
      'dist/completion/swarmtop.bash',
      'dist/completion/swarmtop.fish',
      'dist/completion/swarmtop.zsh',
      'dist/licences.txt',
      'dist/package.json',
      'dist/swarmtop.1',
      'license',
      'package.json',
      'readme.md',
    ])
  })

  test('contains the tapes and scenarios that its pages name, and the files that its tapes read', () => {
    const findIn = (ending: string, pattern: RegExp) =>
      paths
        .filter(path => path.endsWith(ending))
        .flatMap(path => readFileSync(join(ROOT, path), 'utf8').match(pattern) ?? [])
    const needed = [
      ...findIn('.md', /media\/demos\/[\w-]+\.\w+/g),
      ...findIn('.tape', /[\w-]+\.(?:ya?ml|jsonl)/g).map(name => `media/demos/${name}`),
    ]
    assert.ok(needed.includes('media/demos/first-screen.tape') && needed.includes('media/demos/shop.yaml'))
    assert.deepEqual(
      needed.filter(path => !paths.includes(path)),
      [],
    )
  })

  test('has the licence of its font', () => {
    assert.match(readFileSync(join(ROOT, 'dist/licences.txt'), 'utf8'), /# dejavu-fonts-ttf .*Bitstream/s)
  })

  test('is smaller than 6 MB when it is installed', () => {
    assert.ok(packed.unpackedSize < 6e6)
  })

  test('contains all pages and pictures that its pages link to', () => {
    const missing = paths
      .filter(path => path.endsWith('.md'))
      .flatMap(page =>
        Array.from(readFileSync(join(ROOT, page), 'utf8').matchAll(/\]\((?!https?:)([^)#\s]+)/g), ([, link = '']) =>
          join(dirname(page), link),
        ),
      )
      .filter(path => !paths.includes(path))
    assert.deepEqual(missing, [])
  })
})
