import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, test } from 'node:test'
import packageJson from '../../../package.json' with { type: 'json' }
import lock from '../../../package-lock.json' with { type: 'json' }
import { listPackage } from '../../docs/list-package.ts'
import { swarmtop } from '../../helpers/built-program.ts'

const ROOT = join(import.meta.dirname, '../../..')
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

  test('are in allowScripts if they have an install script', () => {
    const withScript = Object.entries(PACKAGES).flatMap(([path, { hasInstallScript }]) =>
      hasInstallScript === true ? [path.replace(/^.*node_modules\//, '')] : [],
    )
    assert.deepEqual(Object.keys(packageJson.allowScripts).toSorted(), withScript.toSorted())
  })
})

describe('the package', () => {
  const { paths, unpackedSize } = listPackage()

  test('contains only the program, its documentation and its licences', () => {
    const expected =
      /^(dist\/[\w-]+\.js|dist\/scenarios\/[\w-]+\.yaml|media\/docs\/[\w-]+\.md|media\/demos\/[\w-]+\.(svg|gif|png|tape|ya?ml))$/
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

  test('contains the files that its tapes read', () => {
    const needed = paths
      .filter(path => path.endsWith('.tape'))
      .flatMap(path => readFileSync(join(ROOT, path), 'utf8').match(/[\w-]+\.(?:ya?ml|jsonl)/g) ?? [])
      .map(name => `media/demos/${name}`)
    assert.ok(needed.length > 0)
    assert.deepEqual(
      needed.filter(path => !paths.includes(path)),
      [],
    )
  })

  test('has the notices of its font, of packages without a licence file, and of SwarmKit', () => {
    const notices = readFileSync(join(ROOT, 'dist/licences.txt'), 'utf8')
    assert.match(notices, /# dejavu-fonts-ttf .*Bitstream/s)
    assert.match(notices, /# @xterm\/headless [^#]*xterm\.js authors[^#]*Permission is hereby granted/)
    assert.match(notices, /moby\/swarmkit[^#]*END OF TERMS AND CONDITIONS/)
  })

  test('is smaller than 8 MB when it is installed', () => {
    assert.ok(unpackedSize < 8e6)
  })

  test('has a program that finds its manual', async () => {
    assert.match((await swarmtop(['manual']).run()).out, /^ +troubleshooting /m)
    const out = readFileSync(join(ROOT, 'media/docs/troubleshooting.md'), 'utf8')
    assert.deepEqual(await swarmtop(['manual', 'troubleshooting']).run(), { code: 0, out, error: '' })
  })
})
