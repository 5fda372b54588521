import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { reviewRequest } from '../../../../source/dashboard/features/operations/review-request.ts'
import { findRecoveryCard } from '../../../../source/dashboard/features/recovery/recovery.ts'
import type { ApiReading } from '../../../../source/swarm/api/info.ts'
import { clusterOf } from '../../../helpers/builders/cluster.ts'
import { REPORTED_SWARMS } from '../../../helpers/builders/reported-swarms.ts'
import { apiMachine, apiSimulation } from '../../../helpers/builders/simulation.ts'
import { appWith } from '../../../helpers/dashboard/app.ts'
import { readScenario, SCENARIOS_WITH_A_SWARM } from '../../../helpers/simulator/scenario-readings.ts'

/** Delivers the reading, and then stops all managers except the one that it came from. */
function loseManagers(reading: Partial<ApiReading>) {
  const { quorum, snapshot, nodeById } = clusterOf(reading)
  const machines = quorum.members.map(({ nodeId, address }) =>
    apiMachine({
      name: nodeById.get(nodeId)?.node.hostname ?? '',
      address: address.replace(/:\d+$/, ''),
      power: nodeId === snapshot.self.nodeId ? 'on' : 'off',
    }),
  )
  const info = { ...reading.info, Labels: ['swarmtop.simulation=lost'] } as ApiReading['info']
  const app = appWith(
    { ...reading, info },
    { hosts: ['unix:///sim/m1.sock'], controlSockets: ['/sim/control.sock'] },
  ).pass(0)
  const requestId = app.state.swarm.simulation?.lastRequestId ?? -1
  return app.happen({ kind: 'simulation-reported', requestId, simulation: apiSimulation({ machines }) }).refuse(1)
}

function checkCard(moment: string, reading: Partial<ApiReading>): void {
  const { members } = clusterOf(reading).quorum
  if (members.length < 2) return
  const { state } = loseManagers(reading)
  const card = findRecoveryCard(state)
  assert.ok(card?.kind === 'lost', `${moment}: no card`)
  assert.equal(card.choices.length, members.length, `${moment}: a way back for each manager`)
  for (const { text, action } of card.choices) {
    const review = reviewRequest(state, action)
    assert.notEqual(review.kind, 'refused', `${moment}: ${text}`)
  }
  const { survivor, command } = card.recovery
  assert.equal(
    command,
    `docker swarm init --force-new-cluster --advertise-addr ${survivor?.address ?? 'ADDRESS'}`,
    moment,
  )
}

describe('the recovery card offers a possible choice for each manager', () => {
  for (const name of SCENARIOS_WITH_A_SWARM) {
    test(`in the scenario ${name}`, () => {
      for (const { moment, reading } of readScenario(name)) checkCard(moment, reading)
    })
  }
  for (const [name, { reading }] of Object.entries(REPORTED_SWARMS)) {
    test(`in the case ${name}`, () => checkCard(name, reading))
  }
})
