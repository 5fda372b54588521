import assert from 'node:assert/strict'
import { explainCase, formatCaseLine } from '../../source/operations/what-if/explain-case.ts'
import { selectOutages } from '../../source/operations/what-if/outage.ts'
import { findCases } from '../../source/planning/what-if/find-cases.ts'
import { buildCluster } from '../../source/swarm/cluster/build-cluster.ts'
import { readSnapshot } from '../../source/swarm/snapshot/snapshot.ts'
import { readingOf } from './planning-builders.ts'
import { type SimulatedSwarm, serviceSpec } from './simulated-swarm.ts'

export const ACCEPTED = { 'swarmtop.accept-risk': 'true' }
export const VOLUME = [{ Type: 'volume', Source: 'dbdata', Target: '/data' }]

/** The report for these nodes and labels, separated by spaces. */
export function whatIf(swarm: SimulatedSwarm, words = '', memoryByTask = new Map()) {
  const reading = readingOf(swarm)
  const outages = selectOutages(words.split(' ').filter(Boolean), buildCluster(readSnapshot(reading)), '')
  if (typeof outages === 'string') assert.fail(outages)
  const parts = [...findCases(reading, { outages, memoryByTask })]
  return { cases: parts.flatMap(({ cases }) => cases), presumptions: parts.at(-1).presumptions }
}

/** `harmful | db stays down: it needs …` */
export const formatCase = one => [one.result, ...explainCase(one).map(line => formatCaseLine(line))].join(' | ')

/** Starts a service. `on`: its tasks start on these nodes, without being tied to them. */
export function runService(swarm: SimulatedSwarm, name: string, { on, labels = {}, container, spec, ...options } = {}) {
  const paused = on === undefined ? [] : swarm.nodes().filter(({ Description }) => !on.includes(Description.Hostname))
  const plain = serviceSpec(name, options)
  const TaskTemplate = { ...plain.TaskTemplate, ContainerSpec: { ...plain.TaskTemplate.ContainerSpec, ...container } }
  for (const { ID } of paused) swarm.changeNode(ID, { Availability: 'pause' })
  swarm.create({ ...plain, Labels: labels, TaskTemplate, ...spec })
  swarm.pass(120_000)
  for (const { ID } of paused) swarm.changeNode(ID, { Availability: 'active' })
}

export function changeTemplate(swarm: SimulatedSwarm, name: string, change: object) {
  swarm.changeService(name, spec => ({ ...spec, TaskTemplate: { ...spec.TaskTemplate, ...change } }))
}

/** One letter for each node, from node1 on. */
export function setZones(swarm: SimulatedSwarm, zones: string) {
  for (const [index, zone] of [...zones].entries()) swarm.changeNode(`node${index + 1}`, { Labels: { zone } })
}
