import assert from 'node:assert/strict'
import { existsSync, globSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { describe, test } from 'node:test'
import packageJson from '../../package.json' with { type: 'json' }
import { splitShellCommand } from '../../source/basics/shell-command.ts'
import { readCommandLine } from '../../source/cli/command-line.ts'
import { GLYPHS } from '../../source/dashboard/components/theme/glyphs.ts'
import { COPY_KEY } from '../../source/dashboard/features/forms/form-keys.ts'
import { editLine } from '../../source/dashboard/features/navigation/line-edit.ts'
import { findCommands, splitCommandLine } from '../../source/dashboard/input/commands.ts'
import { FOREIGN_KEYS } from '../../source/dashboard/input/foreign-keys.ts'
import { formatKey } from '../../source/dashboard/state/key-groups.ts'
import { parseTape } from '../../source/demo/tape/parse-tape.ts'
import { SWITCH_KEYS } from '../../source/operations/commands/ask-command.ts'
import { KEYS } from './key-words.ts'
import { readBlocks } from './read-page.ts'

const ROOT = join(import.meta.dirname, '..', '..')
const PAGES = ['readme.md', ...globSync('media/*.md', { cwd: ROOT }).toSorted()]
const PROGRAM = /^(?:on \S+ )?(?:(?:npx )?swarmtop|node dist\/cli\.js|npm (?:run -s swarmtop|start) --)(?= |$)/

for (const page of PAGES) {
  const text = readFileSync(join(ROOT, page), 'utf8')
  const blocks = readBlocks(text)
  const lines = blocks.flatMap(({ language, text }) => text.split('\n').map(line => ({ language, line })))

  describe(page, () => {
    test('what its links and pictures lead to is there', () => {
      const broken = linksOf(text).filter(link => {
        const [path = '', anchor] = link.split('#')
        const file = path === '' ? page : join(dirname(page), path)
        if (!existsSync(join(ROOT, file))) return true
        return anchor !== undefined && !anchorsOf(readFileSync(join(ROOT, file), 'utf8')).includes(anchor)
      })
      assert.deepEqual(broken, [])
    })

    test('every picture says in words what is to be seen', () => {
      const silent = Array.from(text.matchAll(/!\[([^\]]*)\]\((\S+)\)/g)).filter(([, words = '']) => words.length < 20)
      assert.deepEqual(silent, [])
    })

    test('its command lines can be read', () => {
      for (const { line } of lines) {
        const words = withoutRemark(line)
        if (!PROGRAM.test(words)) continue
        const arguments_ = splitShellCommand(words.replace(PROGRAM, '').trim())
          .map(({ value }) => value)
          .filter(Boolean)
        const read = readCommandLine(arguments_, {})
        assert.notEqual(read.kind, 'usage', read.kind === 'usage' ? `${line}: ${read.text}` : '')
      }
    })

    test('what it has npm run is there', () => {
      const scripts = Array.from(text.matchAll(/npm run (?:-s )?([\w-]+)/g), ([, script = '']) => script)
      for (const script of scripts) assert.ok(Object.hasOwn(packageJson.scripts, script), script)
    })

    test('its tapes can be read', () => {
      for (const { text } of blocks.filter(({ language }) => language === 'tape')) {
        const parsed = parseTape(text, page, () => ({ ok: false, text: 'no other tape is at hand' }))
        assert.ok(parsed.ok, parsed.ok ? '' : parsed.text)
      }
    })

    test('the keys and the commands that it names are there', () => {
      const pressed = lines.filter(({ language }) => language === 'keys').map(({ line }) => line)
      const inText = Array.from(withoutBlocks(text).matchAll(/`([^`\n]+)`/g), ([, code = '']) => code)
      for (const line of [...pressed, ...inText]) {
        if (/^:[a-z]/.test(line)) {
          const { word } = splitCommandLine(line.slice(1))
          assert.equal(findCommands(word).length, 1, line)
        } else if (/^(\S|Ctrl\+\S|Shift\+\S+)$/.test(line)) {
          assert.ok(editsText(line) || KEYS.has(line) || OTHER_KEYS.includes(line) || NO_KEYS.includes(line), line)
        }
      }
    })
  })
}

/** The keys of questions and forms, and those of other tools. */
const OTHER_KEYS = [...Object.values(SWITCH_KEYS), COPY_KEY, ...FOREIGN_KEYS.flatMap(({ keys }) => keys)].map(formatKey)

const editsText = (key: string) =>
  key.startsWith('Ctrl+') && editLine({ text: '', caret: 0 }, key.toLowerCase()) !== null

/** Signs and names of one letter that the pages speak of, and the key by which every program is put aside. */
const { states, unknown } = GLYPHS.unicode
const NO_KEYS: readonly string[] = ['…', 'Q', 'Ctrl+Z', ...'+~-=✗!▲─━›★●◐○◆┄░', unknown, ...Object.values(states)]

function linksOf(text: string): readonly string[] {
  return Array.from(withoutBlocks(text).matchAll(/\]\((?!https?:)([^)\s]+)\)/g), ([, link = '']) => link)
}

/** As GitHub makes them of headings. */
function anchorsOf(text: string): readonly string[] {
  return Array.from(withoutBlocks(text).matchAll(/^#+ (.+)$/gm), ([, title = '']) =>
    title
      .toLowerCase()
      .replace(/[^\p{L}\p{N} _-]/gu, '')
      .replaceAll(' ', '-'),
  )
}

const withoutBlocks = (text: string): string => text.replace(/^```[\s\S]*?^```$/gm, '')

/** Without a comment and a redirection to a file. */
const withoutRemark = (line: string): string => line.replace(/ +[#>] .*$/, '').trim()
