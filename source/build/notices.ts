import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Plugin } from 'rolldown'

/** Writes `licences.txt`, with the packages of all bundles that have used this plugin. */
export function collectNotices(): Plugin {
  // The font is bundled as data, not as a module.
  const folders = new Set([join(import.meta.dirname, '../../node_modules/dejavu-fonts-ttf')])
  return {
    name: 'collect-notices',
    generateBundle(_, bundle) {
      const modules = Object.values(bundle).flatMap(output => (output.type === 'chunk' ? output.moduleIds : []))
      for (const folder of modules.flatMap(id => PACKAGE_FOLDER.exec(id)?.[0] ?? [])) folders.add(folder)
      const notices = [...new Set(Array.from(folders, formatPackageNotice))].toSorted()
      const credits = `# SwarmKit, Moby and others\n\n${readOwnText('credits')}\n\n${readOwnText('Apache-2.0')}\n`
      this.emitFile({ type: 'asset', fileName: 'licences.txt', source: [credits, ...mergeNotices(notices)].join('\n') })
    },
  }
}

/** Packages with exactly the same notice share one copy, below all their titles. */
function mergeNotices(notices: readonly string[]): readonly string[] {
  const byText = Map.groupBy(notices, notice => notice.slice(notice.indexOf('\n')))
  return Array.from(byText, ([text, alike]) => alike.map(notice => notice.slice(0, -text.length)).join('\n') + text)
}

const PACKAGE_FOLDER = /^[^\0]*\/node_modules\/(@[^/]+\/)?[^/]+/

type Manifest = { readonly name: string; readonly version: string; readonly license?: string }

/** Throws if the package has no notice with a copyright and terms: it must not be distributed without one. */
export function formatPackageNotice(folder: string): string {
  const manifest: Manifest = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'))
  const title = `${manifest.name} ${manifest.version}`
  const notice = [readNoticeFiles(folder), composeNotice(manifest)].find(isWholeNotice)
  if (notice === undefined) {
    throw new Error(`${title} has no whole licence notice: add it to MISSING_NOTICES in source/build/notices.ts`)
  }
  return `# ${title}\n\n${notice}\n${formatEmbeddedNotices(manifest.name)}`
}

const isWholeNotice = (text: string): boolean => /copyright/i.test(text) && /warrant/i.test(text)

/** meow bundles other packages itself and lists their licences in a file of its own. */
const BUNDLED_NOTICES = 'build/licenses.md'
const NOTICE_FILE = /^(?:licen[cs]e|notice)/i

function readNoticeFiles(folder: string): string {
  const files = readdirSync(folder).filter(name => NOTICE_FILE.test(name))
  if (existsSync(join(folder, BUNDLED_NOTICES))) files.push(BUNDLED_NOTICES)
  return files
    .toSorted()
    .map(file => readFileSync(join(folder, file), 'utf8').trim())
    .join('\n\n')
}

/** Empty for a package that is not listed, or has changed its licence. */
function composeNotice({ name, license }: Manifest): string {
  const listed = MISSING_NOTICES[name]
  if (listed === undefined || listed.licence !== license) return ''
  const copyright = listed.holders.map(holder => `Copyright (c) ${holder}`).join('\n')
  return `${license} License\n\n${copyright}\n\n${readOwnText(license)}`
}

type MissingNotice = { readonly licence: 'MIT' | 'ISC'; readonly holders: readonly string[] }

/**
 * Packages that only name their licence. The holders are from the headers of their code and the licence of their
 * project. Without these, the holder is the author in their manifest.
 */
const MISSING_NOTICES: Readonly<Record<string, MissingNotice>> = {
  '@xterm/headless': {
    licence: 'MIT',
    holders: [
      '2014-2024 The xterm.js authors',
      '2014-2016, SourceLair Private Company',
      '2012-2013, Christopher Jeffrey',
      '2011 Fabrice Bellard',
      'Microsoft Corporation',
    ],
  },
  'ansi-term': { licence: 'ISC', holders: ['Yaron Naveh'] },
  'drawille-canvas-blessed-contrib': { licence: 'MIT', holders: ['Bence Dányi'] },
  'split-ca': { licence: 'ISC', holders: ['Charles Bushong'] },
  x256: { licence: 'MIT', holders: ['James Halliday'] },
  'yoga-layout': { licence: 'MIT', holders: ['Meta Platforms, Inc. and affiliates'] },
}

function formatEmbeddedNotices(name: string): string {
  const parts = EMBEDDED_CODE.filter(([packageName]) => packageName === name)
  const byLicence = Map.groupBy(parts, ([, , licence]) => licence)
  return Array.from(byLicence, ([licence, alike]) => {
    const copyright = alike.map(([, part, , holder]) => `${part}: Copyright (c) ${holder}`).join('\n')
    return `\n## Parts of other projects, under the ${licence} License\n\n${copyright}\n\n${readOwnText(licence)}\n`
  }).join('')
}

/** Code that a package has copied or ported, but omits from its notice. Lists only code that reaches the bundle. */
const EMBEDDED_CODE: readonly (readonly [packageName: string, part: string, licence: string, holder: string])[] = [
  ['@balena/dockerignore', 'node-ignore', 'MIT', '2013 Kael Zhang, contributors'],
  ['ansi-styles', 'color-convert', 'MIT', '2011-2016 Heather Arthur'],
  ['blessed', 'east-asian-width', 'MIT', '2015 Vangie Du'],
  ['blessed', 'eastasianwidth', 'MIT', '2013, Masaki Komagata'],
  ['blessed', 'String.fromCodePoint, String.prototype.codePointAt', 'MIT', 'Mathias Bynens'],
  ['chalk', 'color-convert', 'MIT', '2011-2016 Heather Arthur'],
  ['docker-modem', 'extend-object', 'MIT', 'Henrik Joreteg'],
  ['docker-modem', 'follow-redirects', 'MIT', '2014-present Olivier Lalonde, James Talmage, Ruben Verborgh'],
  ['dockerode', 'extend-object', 'MIT', 'Henrik Joreteg'],
  ['fflate', 'UZIP.js', 'MIT', '2018 Photopea'],
  ['ink', 'enquirer', 'MIT', '2016-present, Jon Schlinkert'],
  ['opentype.js', 'canvg, through svg-path-bounding-box', 'MIT', '2010-2011 Gabe Lerner'],
  ['opentype.js', 'fontkit', 'MIT', '2014 Devon Govett'],
  ['opentype.js', 'tiny-inflate', 'MIT', '2015-present Devon Govett'],
  ['re2js', "Go's regexp", 'BSD-3-Clause', '2009 The Go Authors. All rights reserved.'],
  ['re2js', 'RE2', 'BSD-3-Clause', '2025 The RE2 Authors. All rights reserved.'],
  ['re2js', 'RE2J', 'BSD-3-Clause', '2010 The Go Authors. All rights reserved.'],
  ['re2js', 'Unicode data', 'Unicode-3.0', '2001-2023 Unicode, Inc.'],
  ['yoga-layout', 'Emscripten', 'MIT', '2010-2014 Emscripten authors'],
]

const readOwnText = (name: string): string =>
  readFileSync(join(import.meta.dirname, 'licences', `${name}.txt`), 'utf8').trimEnd()
