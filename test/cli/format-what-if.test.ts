import assert from 'node:assert/strict'
import { test } from 'node:test'
import { formatWhatIfAsMarkdown, formatWhatIfAsText } from '../../source/cli/format-what-if.ts'
import { simulatedSwarm } from '../helpers/simulated-swarm.ts'
import { runService, setZones, whatIf } from '../helpers/what-if.ts'

const PIPE = { isAscii: false, hasColour: false, columns: Number.POSITIVE_INFINITY }

function createReport(services, zones) {
  const swarm = simulatedSwarm()
  setZones(swarm, zones)
  for (const name of services) runService(swarm, name, { constraints: ['node.hostname == node4'] })
  return whatIf(swarm)
}

test('the text has the cases, then each remedy and presumption once', () => {
  assert.deepEqual(formatWhatIfAsText(createReport(['db'], 'abcab'), PIPE).split('\n'), [
    '✗ node4   db stays down: it needs node.hostname == node4',
    '✗ zone a  db stays down: it needs node.hostname == node4',
    '          quorum kept (2 of 3 managers), with a new leader',
    '✓ node1 node2 node3 node5, zone b, zone c',
    '',
    'Remedies:',
    '  db: Let another node meet the constraints, or relax them',
    '  To accept a known risk, label the service or the node swarmtop.accept-risk=true',
    '',
    'Presumed:',
    '  Images need no time to pull, and new tasks start like the present ones',
    '  No service depends on another one',
    '  Only reservations count: the memory in use was not measured',
    '',
    '8 cases: 2 harmful, 6 survived',
    '',
  ])
})

test('many services with one cause share a line', () => {
  assert.match(
    formatWhatIfAsText(createReport([...'abcdef'], ''), PIPE),
    /^✗ node4 {2}a stays down: .*; likewise b, c, d, e and f\n✓/,
  )
})

test('names from the swarm can neither control the terminal nor add markup', () => {
  const report = createReport(['db'], ['a', 'b', 'c', '\u001b[2J @ops | <b> München-Nord', 'b'])
  for (const line of formatWhatIfAsText(report, { ...PIPE, isAscii: true, columns: 60 }).split('\n'))
    assert.match(line, /^[ -~]{0,60}$/)
  assert.ok(
    formatWhatIfAsMarkdown(report).includes('| `✗` | zone ␛\\[2J `@ops` \\| \\<b\\> München-Nord | db stays down'),
  )
})

test('the Markdown of a large swarm fits into a comment, and counts the rest', () => {
  const { cases, presumptions } = createReport(['db'], '')
  const text = formatWhatIfAsMarkdown({ presumptions, cases: Array.from({ length: 2000 }, () => cases[3]) })
  assert.ok(text.length < 65_536)
  assert.match(text, /\d+ more cases: see `--json`/)
})
