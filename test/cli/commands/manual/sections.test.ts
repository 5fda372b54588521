import assert from 'node:assert/strict'
import { test } from 'node:test'
import { formatMatches, searchSections, splitSections } from '../../../../source/cli/commands/manual/sections.ts'

const PARTS = [
  '# Nodes\n\nYou can drain them. <!-- hidden -->\n\n',
  '## Reboot\n\nDrain, drain and drain a [manager](quorum.md).\n\n```sh\n# no heading\n```\n\n',
  "### If it's `down`\n\nWait.\n\n",
  '## Drain\n\nTasks move.\n',
]
const SECTIONS = splitSections('nodes', PARTS.join(''))

test('a page is split at its headings', () => {
  assert.deepEqual(
    SECTIONS.map(({ markdown }) => markdown),
    PARTS,
  )
  assert.deepEqual(
    SECTIONS.map(({ anchors }) => anchors.join(' ')),
    ['nodes', 'nodes reboot', 'nodes reboot if-its-down', 'nodes drain'],
  )
})

test('a section matches if it shows all words', () => {
  const table = [
    ['MANAGER drain', ['nodes/reboot']],
    ['nodes wait', ['nodes/if-its-down']],
    ['manager wait', []],
    ['hidden', []],
    ['quorum', []],
    ['.*', []],
  ] as const
  for (const [query, addresses] of table)
    assert.deepEqual(
      searchSections(SECTIONS, query.split(' ')).map(({ address }) => address),
      addresses,
      query,
    )
})

test('headings come first, then the sections with the most hits', () => {
  assert.deepEqual(formatMatches(searchSections(SECTIONS, ['drain'])).split('\n\n'), [
    'To read a section: swarmtop manual nodes/drain',
    'Found in the heading\n  nodes/drain',
    'Found in the text\n  nodes/reboot\n  nodes\n',
  ])
})
