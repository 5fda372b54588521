import assert from 'node:assert/strict'
import { test } from 'node:test'
import { formatWhatIfAsMarkdown, formatWhatIfAsText } from '../../../../source/cli/commands/what-if/format-what-if.ts'
import { simulatedSwarm } from '../../../helpers/simulated-swarm.ts'
import { ACCEPTED, runService, setZones, VOLUME, whatIf } from '../../../helpers/what-if.ts'

const PIPE = { isAscii: false, palette: { theme: 'safe', depth: 1 }, columns: Number.POSITIVE_INFINITY }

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
    'Fixes:',
    '  db: Let another node meet the constraints, or relax them',
    '  To accept a known risk, label the service or the node swarmtop.accept-risk=true',
    '',
    'Assumptions:',
    '  Images need no time to pull, and new tasks start like the present ones',
    '  No service depends on another one',
    '  Only reservations count: the memory in use was not measured',
    '',
    '8 cases: 2 harmful, 6 survived',
    '',
  ])
})

const listRows = (swarm, words = '') =>
  formatWhatIfAsText(whatIf(swarm, words), PIPE)
    .split('\n\n')[0]
    .replace(/\d+ s\b/g, 'N s')
    .split('\n')

test('surprises come first, and the obvious effects share a line for each kind', () => {
  const swarm = simulatedSwarm()
  swarm.changeNode('node4', { Labels: { disk: 'ssd' } })
  runService(swarm, 'db', { constraints: ['node.hostname == node4'], container: { Mounts: VOLUME } })
  runService(swarm, 'queue', { constraints: ['node.labels.disk == ssd'] })
  for (const name of ['api', 'cache']) runService(swarm, name, { on: ['node4'] })
  runService(swarm, 'web', { on: ['node4'], replicas: 2 })
  runService(swarm, 'proxy', { constraints: ['node.hostname == node2'] })
  const expected = [
    '✗ node4  web is down for N s: all its tasks are on node4',
    '         2 services that are tied to one node stay down: db and queue',
    '         2 services with one replica are down for up to N s: api and cache',
  ]
  assert.deepEqual(listRows(swarm, 'node4'), expected)
  assert.deepEqual(listRows(swarm).slice(0, 4), [
    ...expected,
    '✗ node2  proxy stays down: it needs node.hostname == node2',
  ])
  assert.match(formatWhatIfAsMarkdown(whatIf(swarm)), /node4 \| web is down.*<br>2 services that.*\n.*node2/)
})

test('many surprises with one cause share a line', () => {
  const swarm = simulatedSwarm()
  for (const name of 'abcdef')
    runService(swarm, name, {
      on: ['node4'],
      replicas: name === 'c' ? 2 : 1,
      restart: { Condition: 'none' },
      ports: [name.charCodeAt(0)],
    })
  assert.deepEqual(listRows(swarm, 'node4'), [
    '✗ node4  a stays down: its restart condition is none; likewise b, c, d, e and f',
  ])
})

test('the services that need the quorum share a line', () => {
  const swarm = simulatedSwarm({ managers: 1 })
  for (const name of ['api', 'db']) runService(swarm, name, { on: ['node1'] })
  assert.deepEqual(listRows(swarm, 'node1'), [
    '✗ node1  quorum lost (0 of 1 manager): no manager is left to replace tasks',
    '         2 services stay down: api and db',
  ])
})

test('a single node gets one sentence, and its JSON keeps the services', () => {
  const swarm = simulatedSwarm({ managers: 1, workers: 0 })
  for (const name of ['api', 'db']) runService(swarm, name)
  const sentence = 'it is the only node, so all services stay down until it is back'
  for (const words of ['', 'node1'])
    assert.equal(formatWhatIfAsText(whatIf(swarm, words), PIPE), `✗ node1  ${sentence}\n\n1 case: 1 harmful\n`)
  assert.equal(whatIf(swarm).cases[0].services.length, 2)
  swarm.changeNode('node1', { Labels: ACCEPTED })
  assert.deepEqual(listRows(swarm), [`! node1  ${sentence} (accepted)`])
  runService(swarm, 'web', { container: { Labels: ACCEPTED } })
  assert.match(formatWhatIfAsText(whatIf(swarm), PIPE), /deploy.labels: web/)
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
