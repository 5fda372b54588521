import assert from 'node:assert/strict'
import { test } from 'node:test'
import fc from 'fast-check'
import { formatStatus } from '../../../../source/cli/commands/status/format-status.ts'
import { judgeCluster } from '../../../../source/operations/remedies/judge-cluster.ts'
import { apiInfo, apiManager, apiNode, nodeIdOf } from '../../../helpers/builders/api.ts'
import { clusterOf, problemsIn, wellReading } from '../../../helpers/builders/cluster.ts'
import { strangeReading, troubledReading } from '../../../helpers/builders/readings.ts'
import { seeded } from '../../../helpers/properties.ts'
import { expectText } from '../../../helpers/rendering/expect-frame.ts'
import { hostileText } from '../../../helpers/texts/hostile-text.ts'
import { readingWithText } from '../../../helpers/texts/state-with-text.ts'

const print = (reading: Parameters<typeof clusterOf>[0]) =>
  formatStatus(clusterOf(reading), judgeCluster(clusterOf(reading)), 'prod-eu').replace(/\n$/, '')

test('the status of a healthy swarm shows its tables', () => expectText('status/status-healthy', print(wellReading)))

test('the status lists problems above the tables', () => expectText('status/status-troubled', print(troubledReading)))

test('names and errors cannot control the terminal', () => {
  const text = print(strangeReading)
  expectText('status/status-strange-names', text)
  assert.doesNotMatch(text.replaceAll('\n', ''), /\p{Cc}/u)
})

test('any text from a swarm is printed without control characters', () => {
  fc.assert(
    fc.property(hostileText, text => {
      const printed = print(readingWithText(text)).replaceAll('\n', '')
      assert.doesNotMatch(printed, /[\p{Cc}\p{Zl}\p{Zp}\p{Bidi_Control}]/u)
    }),
    seeded(50),
  )
})

test('a manager in the swarm state "error" is reported with a solution', () => {
  const reading = { ...wellReading, info: apiInfo({ Swarm: { LocalNodeState: 'error' } }) }
  assert.match(
    print(reading),
    /^- {2}m1 reports the swarm state "error": restart its engine \(use :maintenance m1\)\. Until then /m,
  )
  assert.doesNotMatch(print(wellReading), /swarm state/)
})

test('long node names stay distinct in a terminal, and are complete in a file', () => {
  const names = [11, 12, 13].map(number => `ip-10-20-130-${number}.eu-central-1.compute.internal`)
  const cluster = clusterOf({
    info: apiInfo({ Swarm: { NodeID: nodeIdOf(names[0] ?? '') } }),
    nodes: names.map((name, index) => (index === 0 ? apiManager(name, { isLeader: true }) : apiNode({ name }))),
  })
  const shown = (columns: number | null) =>
    formatStatus(cluster, { problems: problemsIn(cluster), advice: [] }, 'prod-eu', { columns })
      .split('\n')
      .filter(line => line.startsWith('ip-'))
  assert.deepEqual(
    shown(80).map(line => line.split(/ {2}/)[0]),
    ['ip-10-20-130-11 *', 'ip-10-20-130-12', 'ip-10-20-130-13'],
  )
  assert.ok(shown(80).every(line => line.length <= 80))
  assert.deepEqual(
    shown(null).map(line => line.split(/ {2}/)[0]),
    [`${names[0]} *`, names[1], names[2]],
  )
})
