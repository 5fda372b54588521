import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { stripVTControlCharacters } from 'node:util'
import * as fc from 'fast-check'
import { formatStatus } from '../../../../source/cli/commands/status/format-status.ts'
import type { TextOptions } from '../../../../source/cli/printer.ts'
import { judgeCluster } from '../../../../source/operations/remedies/judge-cluster.ts'
import type { Cluster } from '../../../../source/swarm/cluster/cluster.ts'
import { paintRow } from '../../../../source/text/paint.ts'
import { span } from '../../../../source/text/row.ts'
import { DANGER, GOOD, type Look, type Palette, QUIET, WARNING } from '../../../../source/text/theme/theme.ts'
import { apiInfo, apiManager, apiNode, nodeIdOf } from '../../../helpers/builders/api.ts'
import { clusterOf, wellReading } from '../../../helpers/builders/cluster.ts'
import { strangeReading, troubledReading } from '../../../helpers/builders/readings.ts'
import { withContainer } from '../../../helpers/operations/command-plans.ts'
import { readingOf } from '../../../helpers/planning-builders.ts'
import { seeded } from '../../../helpers/properties.ts'
import { expectText } from '../../../helpers/rendering/expect-frame.ts'
import { serviceSpec, simulatedSwarm } from '../../../helpers/simulated-swarm.ts'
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

test('any text from a swarm is printed without control characters', async () => {
  await fc.assert(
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

describe('on a terminal', () => {
  const show = (cluster: Cluster, options: TextOptions): string =>
    formatStatus(cluster, judgeCluster(cluster), 'prod-eu', options)
  const findCells = (text: string, start: string): readonly string[] | undefined =>
    text
      .split('\n')
      .find(line => line.startsWith(start))
      ?.split(/ {2,}/)

  const name = 'customer-analytics_event-stream-consumer'
  const image = 'registry.example.com/pipelines/consumer:4.12.1'
  const swarm = simulatedSwarm()
  swarm.create(withContainer({ Image: image })(serviceSpec(name, { replicas: 2, ports: [8080] })))
  swarm.pass(60_000)
  const healthy = clusterOf(readingOf(swarm))
  const troubled = clusterOf(troubledReading)

  for (const [columns, cells] of [
    [126, [name, 'replicated', '2/2', image, '*:8080->80/tcp']],
    [125, [name, 'replicated', '2/2', image]],
    [110, [name, 'replicated', '2/2', image]],
    [109, [name, '2/2', image]],
    [80, [name, '2/2', '…/consumer:4.12.1']],
    [60, [name, '2/2']],
  ] as const) {
    test(`a service has its whole name and ${cells.length - 1} more cells in ${columns} columns`, () =>
      assert.deepEqual(findCells(show(healthy, { columns }), name), cells))
  }

  test('a node has its whole name, its state and its role', () => {
    const host = 'ip-10-20-130-11.eu-central-1.compute.internal'
    const cluster = clusterOf({
      info: apiInfo({ Swarm: { NodeID: nodeIdOf(host) } }),
      nodes: [apiManager(host, { isLeader: true }), apiNode({ name: host.replace('11', '12') })],
    })
    const cells = [`${host} *`, 'Ready', 'Active', 'Leader']
    assert.deepEqual(findCells(show(cluster, { columns: 100 }), host), [...cells, '0'])
    assert.deepEqual(findCells(show(cluster, { columns: 80 }), host), cells)
  })

  test('no line is wider than the terminal, and the state of an update stays', () => {
    for (const columns of [60, 80, 120]) {
      const text = show(troubled, { columns })
      for (const line of text.split('\n')) assert.ok(line.length <= columns, line)
      assert.match(text, /\bUPDATE\b/)
    }
  })

  const palette: Palette = { theme: 'safe', depth: 256 }
  const paint = (look: Look, text: string): string => paintRow([span(text, look)], palette)

  test('the verdict and the symbols have colours', () => {
    assert.ok(show(healthy, { palette }).startsWith(`${paint({ ...GOOD, bold: true }, 'prod-eu: healthy')}, 5 nodes`))
    const text = show(troubled, { palette })
    assert.equal(stripVTControlCharacters(text), show(troubled, {}))
    assert.ok(text.startsWith(paint({ ...DANGER, bold: true }, 'prod-eu: critical')))
    assert.ok(text.includes(`\n${paint(DANGER, '!! ')}web: 0 of 2 running;`), text)
    assert.ok(text.includes(`\n${paint(WARNING, '!  ')}m3 is down and unreachable: heartbeat failure\n`), text)
    assert.ok(text.includes(`\n${paint(QUIET, '-  ')}w1 is drained`), text)
  })

  test('the verdict is repeated at the end if the prompt would push it out of sight', () => {
    const options = { palette, columns: 80 }
    const text = show(healthy, options)
    const lines = text.trimEnd().split('\n')
    assert.equal(show(healthy, { ...options, rows: lines.length + 1 }), text)
    assert.equal(show(healthy, { ...options, rows: lines.length }), `${text}\n${lines[0]}\n`)
  })
})
